//! Removes the parts of a worked algorithm that only the notebook needs.

use std::ops::Range;
use syntax::Item;

/// Returns the source without its module documentation, pseudocode, anchors, expected lints and unit tests.
pub(super) fn for_builders(source: &str) -> Result<String, syntax::Error> {
    let source = &without_pseudocode(source);
    let items = syntax::parse(source)?;
    let is_unwanted = |item: &&Item| item.has_attribute("cfg(test)");
    let attributes = syntax::with_members(&items).into_iter().flat_map(|item| &item.attributes);
    let lints =
        attributes.filter(|it| it.content.starts_with("expect(")).map(|it| it.range.clone());
    let code = without(source, items.iter().filter(is_unwanted).map(Item::whole).chain(lints));
    let is_shown =
        |line: &&str| !["//!", "// ANCHOR"].iter().any(|it| line.trim_start().starts_with(it));
    Ok(code.split_inclusive('\n').filter(is_shown).collect())
}

/// Returns the source without its comments of pseudocode, which may describe the part that a builder is to write.
fn without_pseudocode(source: &str) -> String {
    let comment = |(start, _): (usize, &str)| {
        let (text, _) = source[start..].split_once("*/")?;
        text.contains("ANCHOR: pseudocode").then(|| start..start + text.len() + "*/".len())
    };
    without(source, source.match_indices("/*").filter_map(comment))
}

/// Returns the source without these ranges. Lines that become empty go too, and so does the blank line before a
/// paragraph that becomes empty.
pub(super) fn without(source: &str, ranges: impl Iterator<Item = Range<usize>>) -> String {
    let mut ranges: Vec<_> = ranges.collect();
    ranges.sort_by_key(|range| range.start);
    let (mut text, mut copied) = (String::new(), 0);
    for range in ranges {
        text += &source[copied..range.start.max(copied)];
        copied = copied.max(range.end);
        let margin = text.trim_end_matches([' ', '\t']);
        if (margin.is_empty() || margin.ends_with('\n')) && source[copied..].starts_with('\n') {
            text.truncate(margin.len());
            copied += 1;
            let rest = &source[copied..];
            if text.ends_with("\n\n") && (rest.is_empty() || rest.starts_with('\n')) {
                text.pop();
            }
        }
    }
    text + &source[copied..]
}

#[cfg(test)]
mod tests {
    use super::for_builders;

    #[test]
    fn only_the_algorithm_remains() {
        let source = "\
//! # A thing
/*
ANCHOR: pseudocode
no state
ANCHOR_END: pseudocode
*/
use std::fmt;

impl Thing {
    // ANCHOR: new
    /// Makes a thing.
    #[expect(
        clippy::new_without_default,
    )]
    fn new() {}
    // ANCHOR_END: new
}

#[cfg(test)]
mod tests {
    #[expect(unused)]
    fn helper() {}
}
";
        let expected =
            "use std::fmt;\n\nimpl Thing {\n    /// Makes a thing.\n    fn new() {}\n}\n";
        assert_eq!(for_builders(source).unwrap(), expected);
    }
}
