//! The blocks of code on a page that rustdoc takes for Rust.

use std::collections::BTreeSet;

use front::course::is_of_the_course;
use notes::document::Document;
use notes::include::with_literal_hashes;
use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};

use crate::bundle::tokens::tokens_of_piece;
use crate::continued;
use crate::passes::{Key, Passes, Test};
use crate::program::{count_tests, escaped, for_playground, unhidden, without_statements};

/// A piece of Rust on a page, with the includes in their places.
#[derive(Clone, Debug)]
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

impl Snippet {
    /// Gives an owner's snippet the `[rust] edition` of book.toml, unless it names its own. Without that key, the edition is
    /// 2015, as in a stock book. The course's snippets keep the one that they were written for.
    pub fn in_edition(mut self, of_book: Option<&str>) -> Self {
        if !is_of_the_course(&self.page) && !self.info.contains("edition") {
            self.info = format!("{},edition{}", self.info, of_book.unwrap_or("2015"));
        }
        self
    }

    /// Returns whether it has an `extern crate` that only a search path can provide. `crates` are the compiler's arguments.
    pub fn needs_search_path(&self, crates: &[String]) -> bool {
        let is_known = |name: &str| {
            ["alloc", "core", "proc_macro", "self", "std", "test"].contains(&name)
                || crates.iter().any(|it| it.starts_with(&format!("--extern={name}=")))
        };
        let tokens = tokens_of_piece(&self.code);
        tokens.windows(3).any(|it| it[0].is("extern") && it[1].is("crate") && !is_known(it[2].text))
    }

    /// Returns the key under which its pass is remembered. An included file counts as a whole, because its tests run too.
    pub fn key(&self, passes: &Passes) -> Key {
        let files: BTreeSet<_> = self.origins.iter().map(|(file, _)| file.as_str()).collect();
        let files = files.into_iter().filter(|file| !file.ends_with(".md")).collect();
        passes.key(&Test { page: &self.page, text: &self.block(), files })
    }

    /// Returns it as Markdown.
    pub fn block(&self) -> String {
        let Self { info, code, .. } = self;
        let longest = code.split(|c| c != '~').map(str::len).max().unwrap_or(0);
        let fence = "~".repeat(longest + 3);
        format!("{fence} {info}\n{code}{fence}\n")
    }

    /// Returns the program that rustdoc makes of it.
    pub fn program(&self) -> String {
        for_playground(&unhidden(&self.code), "")
    }

    /// Returns a block with which rustdoc runs its `#[test]` functions, if it has any.
    pub fn block_of_tests(&self) -> Option<String> {
        let code = escaped(&without_statements(&unhidden(&self.code)));
        let is_wanted = count_tests(&code) > 0 && self.is_meant_to_pass();
        is_wanted.then(|| {
            Self { info: format!("{},test_harness", self.info), code, ..self.clone() }.block()
        })
    }

    /// Returns whether its tests should pass, and rustdoc would not run them by itself.
    pub(super) fn is_meant_to_pass(&self) -> bool {
        !["compile_fail", "no_run", "test_harness"].iter().any(|it| self.info.contains(it))
    }
}

/// Returns the blocks of a page that may have to be compiled.
pub fn snippets_of(page: &Document) -> Vec<Snippet> {
    // rustdoc also hides lines in a block that does not say `rust`. The page has dealt with those that do.
    let page = &with_literal_hashes(page, |fence| fence.language() != "rust");
    let (page, mut snippets) = (page.edited(&continued::edits(page)), Vec::new());
    for (index, (event, bytes)) in page.events().iter().enumerate() {
        let Event::Start(Tag::CodeBlock(kind)) = event else { continue };
        let (info, first) = match kind {
            CodeBlockKind::Fenced(info) => {
                (continued::for_rustdoc(info), page.line_at(bytes.start) + 1)
            }
            CodeBlockKind::Indented => (String::new(), page.line_at(bytes.start)),
        };
        if may_be_tested(&info) {
            let (_, code) = page.contents(index, TagEnd::CodeBlock);
            let lines =
                (first..).take(code.lines().count()).map(|it| page.origin(page.line(it).start));
            let origins = lines.map(|it| (it.file.to_owned(), it.line)).collect();
            let line = page.origin(bytes.start).line_of_page;
            snippets.push(Snippet { page: page.name().to_owned(), line, info, code, origins });
        }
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
