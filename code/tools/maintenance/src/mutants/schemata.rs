//! One source text with many mutants: each changed function checks which mutant is active.

use std::collections::BTreeMap;
use std::ops::Range;

use super::{Mutant, Place, Span};

/// The function that changed functions call to ask for the active mutant. It goes into the root of the crate.
pub(super) const ACTING: &str = "
/// Which mutant acts.
#[allow(clippy::all, missing_docs)]
pub mod mutant {
    static ACTING: std::sync::LazyLock<usize> = std::sync::LazyLock::new(|| {
        std::env::var(\"MUTANT\").ok().and_then(|number| number.parse().ok()).unwrap_or(0)
    });
    pub fn acting() -> usize {
        *ACTING
    }
}
";

/// A file with its mutants, and where they are.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Schemata {
    pub(super) text: String,
    /// The lines of each mutant, counted from 1.
    pub(super) lines: Vec<(Range<usize>, usize)>,
    /// The mutants that cannot be inserted, because they change a constant or code evaluated at compile time.
    pub(super) left_out: Vec<usize>,
}

/// Puts the mutants, each with its number, into the text of their file.
pub(super) fn with_all(text: &str, mutants: &[(usize, &Mutant)]) -> Schemata {
    let mut made = Schemata::default();
    let mut functions: BTreeMap<Span, Vec<(usize, &Mutant)>> = BTreeMap::new();
    for &(number, mutant) in mutants {
        match &mutant.function {
            Some(function) => functions.entry(function.span).or_default().push((number, mutant)),
            None => made.left_out.push(number),
        }
    }
    let mut copied = 0;
    for (span, mutants) in functions {
        let function = offset(text, span.start)..offset(text, span.end);
        match body(text, &function).filter(|body| body.start >= copied) {
            None => made.left_out.extend(mutants.iter().map(|&(number, _)| number)),
            Some(body) => {
                made.text += &text[copied..body.start];
                made.add(text, &body, &mutants);
                copied = body.end;
            }
        }
    }
    made.text += &text[copied..];
    made
}

impl Schemata {
    /// Appends a function's body once for each mutant, and once unchanged.
    fn add(&mut self, text: &str, body: &Range<usize>, mutants: &[(usize, &Mutant)]) {
        self.text += "match crate::mutant::acting() {\n";
        for &(number, mutant) in mutants {
            let first = self.text.lines().count() + 1;
            let changed = offset(text, mutant.span.start)..offset(text, mutant.span.end);
            let (before, after) = (&text[body.start..changed.start], &text[changed.end..body.end]);
            self.text += &format!("{number} => {{\n{before}{}{after}}}\n", mutant.replacement);
            self.lines.push((first..self.text.lines().count() + 1, number));
        }
        self.text += &format!("_ => {{\n{}}}\n}}\n", &text[body.clone()]);
    }
}

/// Returns the byte offset of a position in the text.
fn offset(text: &str, place: Place) -> usize {
    let line: usize = text.split_inclusive('\n').take(place.line - 1).map(str::len).sum();
    let characters = text[line..].char_indices().nth(place.column - 1);
    line + characters.map_or(text.len() - line, |(at, _)| at)
}

/// Returns the lines between the braces of a function. None if it may run when compiling, or if its type depends on its
/// body.
fn body(text: &str, function: &Range<usize>) -> Option<Range<usize>> {
    let line = text[..function.start].rfind('\n').map_or(0, |at| at + 1);
    let margin = text[line..].len() - text[line..].trim_start().len();
    let mut start = line;
    for line in text[line..function.end].split_inclusive('\n') {
        start += line.len();
        // The last line of a multi-line signature is indented like the first.
        if line.ends_with("{\n") && !line[margin..].starts_with(' ') {
            let head = &text[function.start..start];
            let movable = !head.contains("const fn") && !head.contains("-> impl ");
            return movable
                .then(|| start..text[..function.end - 1].rfind('\n').map_or(start, |at| at + 1));
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "const A: u8 = 1 + 1;\n\nimpl B {\n    fn c(\n        d: u8,\n    ) -> u8 {\n        d + 1\n    }\n}\n";

    /// Returns a mutant as `cargo mutants` lists it, of the characters from `start` to `end` of one line.
    fn mutant(
        function: Option<[usize; 4]>,
        [line, start, end]: [usize; 3],
        replacement: &str,
    ) -> Mutant {
        let place = |line, column| serde_json::json!({ "line": line, "column": column });
        let function = function.map(|[a, b, c, d]| {
            serde_json::json!({ "span": { "start": place(a, b), "end": place(c, d) } })
        });
        let span = serde_json::json!({ "start": place(line, start), "end": place(line, end) });
        let mutant = serde_json::json!({
            "file": "b.rs", "name": "n", "function": function, "replacement": replacement, "span": span
        });
        serde_json::from_value(mutant).expect("a mutant")
    }

    #[test]
    fn a_function_holds_its_mutants_and_itself() {
        let c = Some([4, 5, 8, 6]);
        let mutants = [mutant(c, [7, 11, 12], "-"), mutant(c, [7, 9, 14], "0")];
        let made = with_all(TEXT, &[(1, &mutants[0]), (2, &mutants[1])]);
        let expected = "const A: u8 = 1 + 1;\n\nimpl B {\n    fn c(\n        d: u8,\n    ) -> u8 {\n\
                        match crate::mutant::acting() {\n\
                        1 => {\n        d - 1\n}\n2 => {\n        0\n}\n_ => {\n        d + 1\n}\n}\n    }\n}\n";
        assert_eq!(made.text, expected);
        assert_eq!(made.lines, [(8..11, 1), (11..14, 2)]);
        assert!(made.left_out.is_empty());
    }

    #[test]
    fn what_is_computed_when_compiling_is_left_out() {
        let made = with_all(TEXT, &[(1, &mutant(None, [1, 17, 18], "-"))]);
        assert_eq!((made.text.as_str(), made.left_out), (TEXT, vec![1]));
        let text = "const fn a() -> u8 {\n    1 + 1\n}\n";
        let made = with_all(text, &[(1, &mutant(Some([1, 1, 3, 2]), [2, 7, 8], "-"))]);
        assert_eq!((made.text.as_str(), made.left_out), (text, vec![1]));
    }
}
