//! The blocks of code on a page that rustdoc takes for Rust.

use notes::include::Expanded;
use notes::page::parser;
use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};

/// A piece of Rust on a page, with the includes in their places.
#[derive(Debug)]
pub struct Snippet {
    /// The name of its page.
    pub page: String,
    /// The line of the page at which the block begins or is included.
    pub line: usize,
    /// The words after the opening fence.
    pub info: String,
    /// The code, without the margin of a list or a quotation.
    pub code: String,
    /// The file and the line from which each line of the code comes.
    pub(super) origins: Vec<(String, usize)>,
}

/// Returns the blocks of a page that may have to be compiled.
pub fn snippets_of(page: &str, expanded: &Expanded) -> Vec<Snippet> {
    let text = expanded.text();
    let mut snippets = Vec::new();
    let mut events = parser(&text).into_offset_iter();
    let (mut row, mut counted) = (0, 0);
    while let Some((event, range)) = events.next() {
        let Event::Start(Tag::CodeBlock(kind)) = event else { continue };
        row += text[counted..range.start].matches('\n').count();
        counted = range.start;
        let (info, first) = match kind {
            CodeBlockKind::Fenced(info) => (info.into_string(), row + 1),
            CodeBlockKind::Indented => (String::new(), row),
        };
        if !may_be_tested(&info) {
            continue;
        }
        let mut code = String::new();
        for (event, _) in events.by_ref() {
            match event {
                Event::Text(text) => code.push_str(&text),
                Event::End(TagEnd::CodeBlock) => break,
                _ => {}
            }
        }
        let lines = expanded.lines.iter().skip(first).take(code.lines().count());
        let origins = lines.map(|line| (line.file.clone(), line.number)).collect();
        let (page, line) = (page.to_owned(), expanded.places[row]);
        snippets.push(Snippet { page, line, info, code, origins });
    }
    snippets
}

/// Returns whether rustdoc may test a block with these words after its fence. In doubtful cases, rustdoc decides.
fn may_be_tested(info: &str) -> bool {
    const OF_RUST: [&str; 7] =
        ["rust", "should_panic", "no_run", "compile_fail", "test_harness", "standalone_crate", "{"];
    let words: Vec<_> = info.split([',', ' ', '\t']).filter(|word| !word.is_empty()).collect();
    let is_of_rust = |word: &&str| {
        OF_RUST.iter().chain(&["edition", "ignore-"]).any(|start| word.starts_with(start))
    };
    (words.is_empty() || words.iter().any(is_of_rust)) && !words.contains(&"ignore")
}
