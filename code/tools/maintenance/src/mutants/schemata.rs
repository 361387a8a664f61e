//! One source text with many mutants: each changed function checks which mutant is active.

use syntax::{Patch, Switched};

use super::{Mutant, Place};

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

/// Puts the mutants, each with its number, into the text of their file.
pub(super) fn with_all(
    text: &str,
    mutants: &[(usize, &Mutant)],
) -> Result<Switched, syntax::Error> {
    let patches = mutants.iter().map(|&(number, Mutant { span, replacement, .. })| Patch {
        number,
        range: offset(text, span.start)..offset(text, span.end),
        text: replacement,
    });
    let patches: Vec<_> = patches.collect();
    Ok(syntax::switch(text, &syntax::parse(text)?, "crate::mutant::acting()", &patches))
}

/// Returns the byte offset of a position in the text.
fn offset(text: &str, place: Place) -> usize {
    let line: usize = text.split_inclusive('\n').take(place.line - 1).map(str::len).sum();
    let characters = text[line..].char_indices().nth(place.column - 1);
    line + characters.map_or(text.len() - line, |(at, _)| at)
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "const A: u8 = 1 + 1;\n\nimpl B {\n    fn c(\n        d: u8,\n    ) -> u8 {\n        d + 1\n    }\n}\n";

    /// Returns a mutant as `cargo mutants` lists it, of the characters from `start` to `end` of one line.
    fn mutant([line, start, end]: [usize; 3], replacement: &str) -> Mutant {
        let place = |line, column| serde_json::json!({ "line": line, "column": column });
        let span = serde_json::json!({ "start": place(line, start), "end": place(line, end) });
        let mutant = serde_json::json!({
            "file": "b.rs", "name": "n", "replacement": replacement, "span": span
        });
        serde_json::from_value(mutant).expect("a mutant")
    }

    #[test]
    fn a_function_holds_its_mutants_and_itself() {
        let mutants = [mutant([7, 11, 12], "-"), mutant([7, 9, 14], "0")];
        let made = with_all(TEXT, &[(1, &mutants[0]), (2, &mutants[1])]).unwrap();
        let expected = "const A: u8 = 1 + 1;\n\nimpl B {\n    fn c(\n        d: u8,\n    ) -> u8 {\n\
                        match crate::mutant::acting() {\n\
                        1 => {\n        d - 1\n}\n2 => {\n        0\n}\n_ => {\n        d + 1\n}\n}\n    }\n}\n";
        assert_eq!(made.text, expected);
        assert_eq!(made.lines, [(8..11, 1), (11..14, 2)]);
        assert!(made.left_out.is_empty());
    }

    #[test]
    fn what_is_computed_when_compiling_is_left_out() {
        let made = with_all(TEXT, &[(1, &mutant([1, 17, 18], "-"))]).unwrap();
        assert_eq!((made.text.as_str(), made.left_out), (TEXT, vec![1]));
        let text = "const fn a() -> u8 {\n    1 + 1\n}\n";
        let made = with_all(text, &[(1, &mutant([2, 7, 8], "-"))]).unwrap();
        assert_eq!((made.text.as_str(), made.left_out), (text, vec![1]));
    }
}
