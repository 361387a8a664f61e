//! Generated blocks in files that people edit: the text between `<!-- generated: NAME -->` and `<!-- end -->`.
//!
//! A block ends with a checksum of its text. A block that does not match its checksum has been edited by hand, and
//! nothing replaces it.

use std::ops::Range;

use notes::document::{Document, Edits};
use stamp::sha256;

const BEGINNINGS: [&str; 2] = [" generated: ", " measured: "];
const END: &str = " end ";
const CHECKSUM: &str = "<!-- written by cargo book bless, checksum ";

/// The message for a block that was edited by hand.
pub const EDITED: &str = "the generated text below this marker was edited by hand, so it is not replaced: move your \
    text outside the markers, delete all that is left between them, and run `cargo book bless --tables`";

/// A generated block.
#[derive(Debug)]
pub struct Block<'a> {
    /// The name in its opening marker.
    pub name: &'a str,
    /// The line of its first marker.
    pub line: usize,
    /// The bytes between its markers.
    pub bytes: Range<usize>,
    /// The text between its markers.
    pub text: &'a str,
}

impl Block<'_> {
    /// Returns whether replacing the block by `new` would lose text that a person typed.
    pub fn is_edited(&self, new: &str) -> bool {
        let own = essence(self.text);
        !own.is_empty() && own != essence(new) && !self.text.contains(&checksum(self.text))
    }

    /// Returns whether the block is what git has made of two versions of a table, with or without the markers of a conflict.
    pub fn is_merged_table(&self) -> bool {
        const STARTS: [&str; 5] = [CHECKSUM, "|", "<<<<<<<", "=======", ">>>>>>>"];
        let is_generated = |line: &str| STARTS.iter().any(|start| line.starts_with(start));
        self.text.matches(CHECKSUM).count() > 1
            && self.text.lines().all(|line| line.trim().is_empty() || is_generated(line))
    }

    /// Returns whether the block says what `new` says.
    pub fn says(&self, new: &str) -> bool {
        essence(self.text) == essence(new)
    }
}

/// Returns the blocks of a file. A marker without an end begins none.
pub fn blocks(file: &Document) -> Vec<Block<'_>> {
    let (mut blocks, mut open) = (Vec::new(), None);
    for (comment, at) in file.comments() {
        if let Some((name, start)) = open.take_if(|_| comment == END) {
            let bytes = start..at.start;
            blocks.push(Block {
                name,
                line: file.line_at(start),
                text: &file.text()[bytes.clone()],
                bytes,
            });
        } else if let Some(name) = BEGINNINGS.iter().find_map(|it| comment.strip_prefix(it)) {
            open.get_or_insert((name.trim_end(), at.end));
        }
    }
    blocks
}

/// Puts new text into the blocks for which `new` returns some.
pub fn edits(file: &Document, mut new: impl FnMut(&Block<'_>) -> Option<String>) -> Edits {
    let mut edits = Edits::default();
    for block in blocks(file) {
        if let Some(new) = new(&block) {
            edits.replace(block.bytes, format!("\n\n{}\n\n", new.trim()));
        }
    }
    edits
}

/// Returns generated text with its checksum.
pub fn signed(text: &str) -> String {
    format!("{}\n\n{}", text.trim(), checksum(text))
}

fn checksum(text: &str) -> String {
    format!("{CHECKSUM}{} -->", sha256(essence(text), 8))
}

/// Returns the text without its checksum, and without the blanks and rules that a formatter of tables changes.
fn essence(text: &str) -> String {
    let is_checksum = |line: &str| {
        let hash = line.trim().strip_prefix(CHECKSUM).and_then(|rest| rest.strip_suffix(" -->"));
        hash.is_some_and(|hash| hash.chars().all(|c| c.is_ascii_hexdigit()))
    };
    let is_rule = |line: &str| line.chars().all(|c| "|-: ".contains(c));
    let lines = text.lines().filter(|line| !is_checksum(line) && !is_rule(line));
    lines.flat_map(str::split_whitespace).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const TABLE: &str = "| a | b |\n| --- | --- |\n| 1 | 2 |\n";

    fn file(block: &str) -> String {
        format!("a\n<!-- generated: t -->{block}<!-- end -->\nb\n")
    }

    #[test]
    fn only_the_text_between_markers_outside_code_is_replaced() {
        let shown = format!("```\n{}```\n", file("\nold\n"));
        let old = Document::of(&(file("\nold\n") + &shown));
        let written = old.edited(&edits(&old, |_| Some("new".into())));
        assert_eq!(written.text(), file("\n\nnew\n\n") + &shown);
    }

    #[test]
    fn an_edit_by_hand_is_told_from_an_outdated_or_reformatted_table() {
        let is_edited = |block: &str| blocks(&Document::of(&file(block)))[0].is_edited("| newer |");
        let old = format!("\n{}\n", signed(TABLE));
        assert!(!is_edited(&old) && !is_edited("\n\n") && !is_edited("\n| newer |\n"));
        assert!(!is_edited(
            &old.replace("| ", "|   ").replace("| --- ", "|-----").replace('\n', "\r\n")
        ));
        assert!(is_edited(&old.replace("| 1 |", "| 1, mine |")));
        assert!(is_edited(&format!("{old}My note.\n")) && is_edited("\nMy note.\n"));
    }
}
