//! Pairs each handler of an algorithm's pseudocode with its Rust, for the two columns of `web/theme/paired.js`.
//!
//! The Rust names its handler by the first words of that handler's heading, in a line such as
//! `// ANCHOR: beside on receiving Vote`. As an anchor, this line appears in no listing and in no editor.

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;

use anyhow::{Result, bail};
use front::course::is_of_the_course;
use notes::document::{Document, Edits, Fence};
use tokens::{Kind, tokens_of_piece};

const ANCHOR: &str = "// ANCHOR";
const BESIDE: &str = "// ANCHOR: beside ";
/// The lines at the margin of the pseudocode that begin no handler.
const NO_HANDLERS: [&str; 3] = ["--", "initially", "no state"];
/// The greatest number of lines in a function that needs no handler.
const SMALL_HELPER: usize = 16;

/// A handler with some of its Rust. All numbers count from 0.
struct Pair {
    /// The heading's line in the pseudocode.
    heading: usize,
    listing: usize,
    line: usize,
}

/// Gives each algorithm with pairs the attribute `data-pairs`. `is_edited` tells whether the owner has changed a file.
pub(super) fn edits(
    page: &Document,
    root: &Path,
    is_edited: &dyn Fn(&str) -> bool,
) -> Result<Edits> {
    let (mut edits, fences) = (Edits::default(), page.fences());
    for algorithm in page.divs("algorithm") {
        let Some(inner) = algorithm.inner() else { continue };
        let inside = || fences.iter().filter(|fence| inner.contains(&fence.bytes.start));
        let Some(pseudocode) = inside().find(|fence| fence.says("pseudocode")) else { continue };
        let listings: Vec<_> = inside().filter(|fence| fence.language() == "rust").collect();
        let pairs = pairs(page, root, pseudocode, &listings);
        if pairs.is_empty() {
            continue;
        }
        // An owner may print any part of an algorithm, and may rewrite it.
        let file = |fence: &Fence| page.origin(page.line(fence.lines().start).start).file;
        if is_of_the_course(page.name())
            && !listings.iter().any(|listing| is_edited(file(listing)))
            && let Some(what) = unpaired(pseudocode, &listings, &pairs)
        {
            bail!("{}", page.problem(algorithm.open.start, &what));
        }
        let numbers = |pair: &Pair| format!("{}:{}:{}", pair.heading, pair.listing, pair.line);
        let pairs: Vec<_> = pairs.iter().map(numbers).collect();
        edits.insert(algorithm.open.end - 1, format!(" data-pairs=\"{}\"", pairs.join(" ")));
    }
    Ok(edits)
}

/// Returns the headings of the handlers, by their lines.
fn headings(pseudocode: &Fence) -> impl Iterator<Item = (usize, &str)> {
    pseudocode.code.lines().enumerate().filter(|(_, line)| {
        let is_at_margin = line.starts_with(|letter: char| !letter.is_whitespace());
        is_at_margin && !NO_HANDLERS.iter().any(|start| line.starts_with(start))
    })
}

/// Returns the pairs in the order of the Rust.
fn pairs(page: &Document, root: &Path, pseudocode: &Fence, listings: &[&Fence]) -> Vec<Pair> {
    let (mut pairs, mut sources) = (Vec::new(), BTreeMap::new());
    for (listing, fence) in listings.iter().enumerate() {
        for (line, number) in fence.lines().enumerate() {
            let origin = page.origin(page.line(number).start);
            // The page includes this file, so the cache already depends on it.
            let source: &Vec<String> = sources.entry(origin.file).or_insert_with(|| {
                let text = shell::read_text(root.join(origin.file)).unwrap_or_default();
                text.lines().map(|line| line.trim().to_owned()).collect()
            });
            let above = source.iter().take(origin.line.saturating_sub(1)).rev();
            let anchors = above.take_while(|line| line.starts_with(ANCHOR));
            let names: Vec<_> = anchors.filter_map(|line| line.strip_prefix(BESIDE)).collect();
            for (heading, text) in headings(pseudocode) {
                if names.iter().any(|name| begins_with_words(text, name)) {
                    pairs.push(Pair { heading, listing, line });
                }
            }
        }
    }
    pairs
}

fn begins_with_words(heading: &str, words: &str) -> bool {
    let is_in_a_word = |letter: char| letter.is_alphanumeric() || letter == '_';
    heading.strip_prefix(words).is_some_and(|rest| !rest.starts_with(is_in_a_word))
}

/// Describes the first handler without Rust, or the first long function without a handler.
fn unpaired(pseudocode: &Fence, listings: &[&Fence], pairs: &[Pair]) -> Option<String> {
    let has_rust = |heading: usize| pairs.iter().any(|pair| pair.heading == heading);
    if let Some((_, text)) = headings(pseudocode).find(|&(heading, _)| !has_rust(heading)) {
        return Some(format!(
            "the handler `{text}` has no Rust: include it, with `{BESIDE}` and the handler's first words above it"
        ));
    }
    for (listing, fence) in listings.iter().enumerate() {
        for (name, lines) in functions(&fence.code) {
            let has_handler =
                pairs.iter().any(|pair| pair.listing == listing && lines.contains(&pair.line));
            if lines.len() > SMALL_HELPER && !has_handler {
                return Some(format!(
                    "`fn {name}` belongs to no handler: write `{BESIDE}` and the handler's first words above it"
                ));
            }
        }
    }
    None
}

/// Returns the name and the lines of each function with a body, from the first of its comments on.
fn functions(code: &str) -> Vec<(&str, Range<usize>)> {
    let (tokens, lines) = (tokens_of_piece(code), code.lines().collect::<Vec<_>>());
    let line_of = |token: usize| code[..tokens[token].offset_in(code)].matches('\n').count();
    let mut functions = Vec::new();
    for (keyword, [first, name]) in tokens.array_windows().enumerate() {
        if !first.is("fn") || name.kind != Kind::Word {
            continue;
        }
        // The parameters may have braces of their own.
        let mut at = keyword;
        while let Some(token) = tokens.get(at).filter(|token| !token.is("{") && !token.is(";")) {
            at = if token.kind == Kind::Open { token.close.max(at) + 1 } else { at + 1 };
        }
        if let Some(body) = tokens.get(at).filter(|token| token.is("{") && token.close > at) {
            let above = lines[..line_of(keyword)].iter().rev();
            let comments =
                above.take_while(|line| line.trim_start().starts_with(['/', '#'])).count();
            functions.push((name.text, line_of(keyword) - comments..line_of(body.close) + 1));
        }
    }
    functions
}

#[cfg(test)]
mod tests {
    use front::project::Project;
    use notes::fixture::Fixture;
    use notes::page::Page;

    use super::*;

    const LESSON: &str = "src/ch05-replication/5.2-quorums.md";
    const PSEUDOCODE: &str = "initially\n    x ← 0\non receiving Vote(v)\n    x ← v\non receiving VoteAgain\n    x ← 0\n";
    const RUST: &str = "// ANCHOR: all\n// ANCHOR: beside on receiving VoteAgain\n/// Again.\nfn again() {}\n\
        fn helper() {}\n// ANCHOR: beside on receiving Vote\nfn vote() {}\n// ANCHOR_END: all\n";

    /// Returns the opening tag of the algorithm, or the refusal.
    fn laid_out(page: &str, rust: &str, is_edited: bool) -> String {
        let text = format!(
            "<div class=\"algorithm\">\n\n```text,pseudocode\n{PSEUDOCODE}```\n\n\
             ```rust,ignore\n{{{{#include ../../code/a.rs:all}}}}\n```\n\n</div>\n"
        );
        let fixture = Fixture::new(&[(page, &text), ("code/a.rs", rust)]);
        let page = fixture.pages()[0].with_includes(fixture.project());
        match edits(&page, fixture.project().root(), &|_| is_edited) {
            Ok(edits) => page.edited(&edits).text().lines().next().unwrap().to_owned(),
            Err(error) => error.to_string(),
        }
    }

    #[test]
    fn the_anchors_decide_the_pairs_whatever_the_names_and_the_order() {
        let expected = "<div class=\"algorithm\" data-pairs=\"4:0:0 2:0:3\">";
        assert_eq!(laid_out(LESSON, RUST, false), expected);
    }

    #[test]
    fn a_lesson_fails_for_a_handler_without_rust_and_for_a_long_function_without_a_handler() {
        let without_rust = RUST.replace("beside on receiving Vote\n", "other\n");
        let body = "    step();\n".repeat(SMALL_HELPER);
        let without_handler =
            RUST.replace("helper() {}", &format!("helper(A {{ a }}: A) {{\n{body}}}"));
        for (rust, named) in
            [(without_rust, "`on receiving Vote(v)`"), (without_handler, "`fn helper`")]
        {
            assert!(laid_out(LESSON, &rust, false).contains(named), "{named}");
            assert!(laid_out(LESSON, &rust, true).starts_with("<div"), "an owner's edit");
            assert!(laid_out("src/mine/a.md", &rust, false).starts_with("<div"), "an owner's page");
        }
    }

    #[test]
    fn an_algorithm_without_anchors_gets_plain_columns() {
        let rust = RUST.replace("beside", "other");
        assert_eq!(laid_out(LESSON, &rust, false), "<div class=\"algorithm\">");
    }

    #[test]
    fn every_algorithm_of_the_course_has_pairs() {
        let project = Project::find().unwrap();
        let pages = Page::all(&project).unwrap();
        let (mut all, mut problems) = (0, Vec::new());
        for page in pages.iter().filter(|page| is_of_the_course(&page.name)) {
            let page = page.with_includes(&project);
            let algorithms = page.divs("algorithm").len();
            match edits(&page, project.root(), &|_| false) {
                Ok(edits) => assert_eq!(edits.starts().count(), algorithms, "{}", page.name()),
                Err(error) => problems.push(error.to_string()),
            }
            all += algorithms;
        }
        assert_eq!(problems, [""; 0]);
        assert!(all > 100, "{all}");
    }
}
