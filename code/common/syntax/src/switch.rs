//! One source with many patches: each patched function asks which patch is active, and continues with that patch's
//! body or with the original one. So a patch costs the compiler a function, not a copy of the source.

use crate::{Item, Kind, functions};
use std::collections::BTreeMap;
use std::ops::Range;

/// The replacement of a part of a source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Patch<'a> {
    /// The value of the selector that activates it.
    pub number: usize,
    /// The bytes that it replaces.
    pub range: Range<usize>,
    /// Their replacement.
    pub text: &'a str,
}

/// A source with its patches.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Switched {
    /// The new source.
    pub text: String,
    /// The lines of each patch's body, counted from 1, with the patch's number.
    pub lines: Vec<(Range<usize>, usize)>,
    /// The numbers of the patches that are in no [`switchable_body`].
    pub left_out: Vec<usize>,
}

/// Returns the body of the function that contains `range`, unless the function may run at compile time or its type
/// depends on its body. `items` are those of `source`.
pub fn switchable_body(source: &str, items: &[Item], range: &Range<usize>) -> Option<Range<usize>> {
    let is_switchable = |function: &&Item| match &function.kind {
        Kind::Function { is_const: false, returns } => {
            returns.iter().flatten().all(|token| token != "impl")
        }
        _ => false,
    };
    let mut bodies = functions(items).filter(is_switchable).filter_map(|it| it.body_lines(source));
    bodies.find(|body| body.start <= range.start && range.end <= body.end)
}

/// Puts the patches into the source, whose items are `items`. The expression `selector` gives the number of the active
/// patch.
pub fn switch(source: &str, items: &[Item], selector: &str, patches: &[Patch]) -> Switched {
    let mut made = Switched::default();
    let mut bodies: BTreeMap<_, Vec<&Patch>> = BTreeMap::new();
    for patch in patches {
        match switchable_body(source, items, &patch.range) {
            Some(body) => bodies.entry((body.start, body.end)).or_default().push(patch),
            None => made.left_out.push(patch.number),
        }
    }
    let (mut copied, mut line) = (0, 1);
    // Appends a text, and returns its lines.
    let mut append = |text: &str| {
        made.text += text;
        let first = line;
        line += text.matches('\n').count();
        first..line
    };
    for ((start, end), patches) in bodies {
        append(&format!("{}match {selector} {{\n", &source[copied..start]));
        for Patch { number, range, text } in patches {
            let (before, after) = (&source[start..range.start], &source[range.end..end]);
            let lines = append(&format!("{number} => {{\n{before}{text}{after}}}\n"));
            made.lines.push((lines, *number));
        }
        append(&format!("_ => {{\n{}}}\n}}\n", &source[start..end]));
        copied = end;
    }
    append(&source[copied..]);
    made
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse;

    /// Applies patches that are given as an old and a new text, and numbered from 1.
    fn switched(source: &str, changes: &[(&str, &'static str)]) -> Switched {
        let patch = |(number, &(old, text)): (usize, &(&str, &'static str))| {
            let start = source.find(old).unwrap();
            Patch { number, range: start..start + old.len(), text }
        };
        let patches: Vec<_> = (1..).zip(changes).map(patch).collect();
        switch(source, &parse(source).unwrap(), "active()", &patches)
    }

    #[test]
    fn a_function_has_a_body_for_each_patch_and_its_own() {
        let source = "impl B {\n  fn c(\n    d: u8,\n  ) -> u8 {\n    d + 1\n  }\n}\n";
        let made = switched(source, &[("+", "-"), ("d + 1", "0")]);
        let expected = "impl B {\n  fn c(\n    d: u8,\n  ) -> u8 {\nmatch active() {\n\
                        1 => {\n    d - 1\n}\n2 => {\n    0\n}\n_ => {\n    d + 1\n}\n}\n  }\n}\n";
        assert_eq!(made.text, expected);
        assert_eq!(made.lines, [(6..9, 1), (9..12, 2)]);
        assert!(made.left_out.is_empty());
    }

    #[test]
    fn patches_in_and_after_a_nested_function_share_the_outer_body() {
        let made =
            switched("fn a() -> u8 { fn b() -> u8 { 7 } b() }", &[("7", "9"), ("b() }", "0}")]);
        assert_eq!(made.left_out, [2], "it replaces the closing brace");
        let made = switched("fn a() { fn b() { 7; } 5; }", &[("7", "9"), ("5", "6")]);
        let expected = "fn a() {match active() {\n1 => {\n fn b() { 9; } 5; }\n\
                        2 => {\n fn b() { 7; } 6; }\n_ => {\n fn b() { 7; } 5; }\n}\n}";
        assert_eq!(made.text, expected);
    }

    #[test]
    fn what_cannot_be_chosen_at_run_time_is_left_out() {
        for source in [
            "fn a() {\n}\nconst A: u8 = 1 + 1;\n",
            "pub const unsafe fn a() -> u8 {\n    1 + 1\n}\n",
            "fn a() -> Option<(u8, impl Copy)> {\n    Some((0, 1 + 1))\n}\n",
            "fn a(b: [u8; 1 + 1]) {\n}\n",
        ] {
            let made = switched(source, &[("+", "-")]);
            assert_eq!((made.text.as_str(), made.left_out), (source, vec![1]));
        }
    }
}
