//! `rust,continue`: a block that is compiled together with the block of Rust before it.

use notes::document::{Document, Edits, Fence};

use crate::program::{escaped, has_main, unhidden, without_main, without_statements};

/// The word after the fence of such a block.
const WORD: &str = "continue";
/// The words of the blocks that do not run to their end, so that nothing can continue them.
const SKIPPED: [&str; 4] = ["ignore", "compile_fail", "should_panic", "no_run"];

/// Puts the earlier code at the start of each block that continues it.
pub(crate) fn edits(page: &Document) -> Edits {
    let (mut edits, mut earlier) = (Edits::default(), String::new());
    for fence in page.fences().iter().filter(|it| it.says("rust") && !it.says("ignore")) {
        let code = unhidden(&fence.code);
        let mut start = String::new();
        if fence.says(WORD) {
            start = without_main(&earlier);
            // Statements cannot stand beside a `main`.
            if has_main(&code) {
                start = without_statements(&start);
            }
            prepend(page, fence, &start, &mut edits);
        }
        if !SKIPPED.iter().any(|word| fence.says(word)) {
            earlier = start + &code;
        }
    }
    edits
}

/// Returns the words after a fence without ours, because rustdoc skips a block in which its own words follow an unknown one.
pub(crate) fn for_rustdoc(info: &str) -> String {
    info.replace(&format!(",{WORD}"), "").replace(&format!(" {WORD}"), "")
}

fn prepend(page: &Document, fence: &Fence, code: &str, edits: &mut Edits) {
    let Some(length) = page.text()[fence.bytes.clone()].find('\n') else { return };
    // The bullet of a list stands only before the opening fence.
    let margin = page.margin(fence.bytes.start).replace(|c| !matches!(c, '>' | '\t'), " ");
    // mdBook's editor cannot hide a line.
    let (hiding, code) =
        if fence.says("editable") { ("", escaped(code)) } else { ("# ", code.to_owned()) };
    let lines: String = code.lines().map(|line| format!("{margin}{hiding}{line}\n")).collect();
    // Replacing the line break leaves room for the words that others add after the fence.
    let line_break = fence.bytes.start + length;
    edits.replace(line_break..line_break + 1, format!("\n{lines}"));
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;

    use super::*;
    use crate::run_buttons::{self, Button};

    #[test]
    fn a_block_is_tested_with_the_blocks_that_it_continues() {
        let blocks = [
            ("rust", "fn quorum(n: u8) -> u8 { n / 2 + 1 }\n#[inline]\nfn main() { panic!() }"),
            ("rust,ignore", "half an idea"),
            ("rust,continue", "# let nodes = 4;"),
            ("rust,continue,should_panic", "assert_eq!(quorum(nodes), 2);"),
            ("rust,continue", "assert_eq!(quorum(nodes), 3);"),
            ("rust,continue", "fn main() { assert_eq!(quorum(5), 3) }"),
            ("rust", "quorum(1);"),
        ];
        let page = blocks.map(|(info, code)| format!("```{info}\n{code}\n```\n")).concat();
        let fixture = Fixture::new(&[("src/a.md", &page)]);
        let outcome = crate::test(fixture.project(), &fixture.pages(), &[]).unwrap();
        let lines: Vec<_> = outcome.problems.iter().filter_map(|it| it.line).collect();
        assert_eq!((outcome.passed, lines), (4, vec![1, 21]), "{:?}", outcome.problems);
        assert!(outcome.problems[1].what.contains("`rust,continue`"));
    }

    #[test]
    fn a_run_button_gets_the_earlier_code_which_only_an_editor_shows() {
        let page = Document::of(
            "```rust\nlet a = 1;\n```\n\n> - ```rust,continue\n>   let b = a;\n>   ```\n\n\
             ```rust,continue,editable\ndbg!(b);\n```\n",
        );
        let mut sent = Vec::new();
        let edits = run_buttons::edits(&page, None, &mut |code| {
            sent.push(code.to_owned());
            Ok(Button { words: ",word".into(), ..Button::default() })
        });
        let shown = page.edited(&edits.unwrap()).fences();
        assert_eq!(sent[1..], ["let a = 1;\nlet b = a;\n", "let a = 1;\nlet b = a;\ndbg!(b);\n"]);
        assert_eq!(shown[1].info, "rust,continue,word");
        assert_eq!([&shown[1].code, &shown[2].code], ["# let a = 1;\nlet b = a;\n", &sent[2]]);
    }
}
