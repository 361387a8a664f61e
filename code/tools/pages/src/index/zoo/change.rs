//! The lines in which a mutant differs from the original.

use similar::{Algorithm, ChangeTag};

use super::mutants::Mutant;

/// The number of context lines around a change.
const AROUND: usize = 2;

/// The change that makes an algorithm into a mutant.
pub struct Patch {
    pub(crate) mutant: &'static Mutant,
    /// The page of the zoo with the mutant.
    pub page: &'static str,
    /// The lines that are removed or changed, counted from 1; where lines are only added, the one after them.
    pub lines: Vec<usize>,
    /// The change with the lines around it, as a diff.
    pub(crate) diff: String,
}

impl Patch {
    /// Applies a mutant to its algorithm. Returns `None` if it does not fit.
    pub(crate) fn of(
        algorithm: &Source<'_>,
        mutant: &'static Mutant,
        page: &'static str,
    ) -> Option<Self> {
        changed(algorithm, mutant.old, mutant.new).map(|(lines, diff)| Self {
            mutant,
            page,
            lines,
            diff,
        })
    }
}

/// The file of an algorithm, which is split into lines once for all its mutants.
pub(crate) struct Source<'a> {
    text: &'a str,
    lines: Vec<&'a str>,
}

impl<'a> Source<'a> {
    pub(crate) fn new(text: &'a str) -> Self {
        Self { text, lines: text.lines().collect() }
    }
}

/// Returns the changed lines' numbers and the diff for replacing `old` with `new`.
fn changed(
    Source { text, lines: all }: &Source<'_>,
    old: &str,
    new: &str,
) -> Option<(Vec<usize>, String)> {
    let at = text.find(old)?;
    let end = at + old.len();
    let start_of_line = text[..at].rfind('\n').map_or(0, |newline| newline + 1);
    let end_of_line = text[end..].find('\n').map_or(text.len(), |newline| end + newline);
    let (before, after) = (&text[start_of_line..at], &text[end..end_of_line]);
    let new = format!("{before}{new}{after}");
    let old: Vec<_> = text[start_of_line..end_of_line].lines().collect();
    let steps = steps(&old, &new.lines().collect::<Vec<_>>());
    let first = all.partition_point(|line| line.as_ptr() < text[start_of_line..].as_ptr());
    Some((numbers(&steps, first), diff(all, first, old.len(), &steps)))
}

/// Returns a minimal edit from the old lines to the new ones: ' ' keeps a line, '-' removes it, '+' adds it.
fn steps<'a>(old: &[&'a str], new: &[&'a str]) -> Vec<(char, &'a str)> {
    // If two lines are swapped, this algorithm removes the first, so that it gets the mark.
    let operations = similar::capture_diff_slices(Algorithm::Lcs, old, new);
    let changes = operations.iter().flat_map(|operation| operation.iter_changes(old, new));
    let sign = |tag| match tag {
        ChangeTag::Equal => ' ',
        ChangeTag::Delete => '-',
        ChangeTag::Insert => '+',
    };
    changes.map(|change| (sign(change.tag()), change.value())).collect()
}

/// Returns the lines that the steps remove; if they remove none, the one before which they add.
fn numbers(steps: &[(char, &str)], first: usize) -> Vec<usize> {
    let (mut number, mut removed, mut added) = (first, Vec::new(), None);
    for (step, _) in steps {
        number += usize::from(*step != '+');
        match step {
            '-' => removed.push(number),
            '+' => added = added.or(Some(number + 1)),
            _ => {}
        }
    }
    if removed.is_empty() { added.into_iter().collect() } else { removed }
}

/// Formats the steps, which change `length` lines from `first` on, with context lines and their function's signature.
fn diff(all: &[&str], first: usize, length: usize, steps: &[(char, &str)]) -> String {
    let is_head = |line: &&str| {
        let mut words = line.split_whitespace();
        words.find(|word| !word.starts_with("pub") && *word != "const") == Some("fn")
    };
    let head = all[..=first].iter().rposition(is_head);
    let from = first.saturating_sub(AROUND).max(head.unwrap_or(0));
    let to = (first + length + AROUND).min(all.len());
    let mut lines = Vec::new();
    if let Some(head) = head.filter(|&head| head < from) {
        lines.push((' ', all[head]));
        if head + 1 < from {
            lines.push((' ', "…"));
        }
    }
    lines.extend(all[from..first].iter().map(|line| (' ', *line)));
    lines.extend(steps);
    lines.extend(all[first + length..to].iter().map(|line| (' ', *line)));
    lines.retain(|(_, line)| !line.trim_start().starts_with("// ANCHOR"));
    let is_text = |line: &&(char, &str)| !line.1.trim().is_empty() && line.1 != "…";
    let margin = |line: &(char, &str)| line.1.len() - line.1.trim_start().len();
    let margin = lines.iter().filter(is_text).map(margin).min().unwrap_or(0);
    let line =
        |(step, line): &(char, &str)| format!("{step}{}\n", line.get(margin..).unwrap_or(line));
    lines.iter().map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "struct A;\n\n    fn a(&self) {\n        one();\n        two();\n        three();\n        \
                        if four() {\n            five();\n        }\n    }\n";

    #[test]
    fn a_change_is_shown_with_the_lines_around_it_and_the_head_of_its_function() {
        let (lines, diff) = changed(&Source::new(TEXT), "if four", "if !four").unwrap();
        assert_eq!(lines, [7]);
        let expected = " fn a(&self) {\n …\n     two();\n     three();\n-    if four() {\n+    if !four() {\n         \
                        five();\n     }\n";
        assert_eq!(diff, expected);
    }

    #[test]
    fn lines_that_stay_between_those_that_change_are_not_marked() {
        let (lines, _) = changed(
            &Source::new(TEXT),
            "one();\n        two();\n        three",
            "1();\n        two();\n        3",
        )
        .unwrap();
        assert_eq!(lines, [4, 6]);
    }

    #[test]
    fn where_lines_are_only_added_the_next_one_is_marked() {
        let (lines, diff) =
            changed(&Source::new(TEXT), "        two();", "        zero();\n        two();")
                .unwrap();
        assert_eq!(lines, [5]);
        assert!(diff.contains("\n+    zero();\n     two();\n"), "{diff}");
    }
}
