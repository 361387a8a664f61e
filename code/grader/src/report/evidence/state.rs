//! Reads the fields of the builder's layer from the `{:#?}` text of a node.

use super::tokens::is_of_a_name;
use distsys::sim::printed::{Form, Printed};
use std::collections::{BTreeMap, BTreeSet};

/// The fields of a layer, by their paths. Structs are opened; collections are not.
pub(super) type Fields = BTreeMap<Vec<String>, Field>;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Field {
    /// The lines of its value.
    pub(super) lines: Vec<String>,
    /// The names of its type and of the structs around it.
    pub(super) within: Vec<String>,
}

impl Field {
    /// Returns the lines that another value of the field lacks.
    pub(super) fn beyond(&self, other: Option<&Field>) -> String {
        let mut others: Vec<&String> = other.iter().flat_map(|it| &it.lines).collect();
        let is_extra = |line: &&String| {
            let at = others.iter().position(|other| other == line);
            at.map(|at| others.remove(at)).is_none()
        };
        self.lines.iter().filter(is_extra).cloned().collect::<Vec<_>>().join(" ")
    }
}

/// Returns the part of a node's text that describes the layer of this type.
pub(super) fn of_layer(node: &str, layer: &str) -> String {
    let path = layer.split('<').next().unwrap_or_default();
    let name = path.rsplit("::").next().unwrap_or_default();
    let text = Printed::parse(node).ok().and_then(|node| Some(node.find_struct(name)?.text()));
    text.unwrap_or_default().to_string()
}

fn is_struct(value: &Printed) -> bool {
    value.form() == Form::Braces && !value.name().is_empty()
}

/// Visits a value and its parts, in the order of the text, each with the fields that lead to it, the outermost first.
/// `visit` returns whether to go on into the parts.
fn walk<'a, 'b>(
    value: &'b Printed<'a>,
    path: &[&'b Printed<'a>],
    visit: &mut dyn FnMut(&Printed<'a>, &[&Printed<'a>]) -> bool,
) {
    if visit(value, path) {
        for part in value.parts() {
            let field = is_struct(value).then_some(part);
            walk(part, &[path, field.as_slice()].concat(), visit);
        }
    }
}

/// Returns the fields of a layer.
pub(super) fn fields(layer: &str) -> Fields {
    let mut fields = Fields::new();
    let Ok(layer) = Printed::parse(layer) else { return fields };
    walk(&layer, &[], &mut |value, path| {
        if !is_struct(value) {
            let lines = value.text().lines().map(|it| it.trim().trim_end_matches(',').to_string());
            let within = path.iter().map(|it| it.name().to_string()).collect();
            let path = path.iter().map(|it| it.key().to_string()).collect();
            fields.insert(path, Field { lines: lines.collect(), within });
        }
        is_struct(value)
    });
    fields
}

/// Returns a line for each field of a layer, as in `disk.term: 3`.
pub(super) fn in_lines(layer: &str) -> Vec<String> {
    let mut lines = Vec::new();
    let Ok(layer) = Printed::parse(layer) else { return vec![layer.to_string()] };
    walk(&layer, &[], &mut |value, path| {
        if !is_struct(value) {
            let path: Vec<_> = path.iter().map(|it| it.key()).collect();
            let mut line = if path.is_empty() { String::new() } else { path.join(".") + ": " };
            for part in value.text().lines().map(str::trim) {
                match (line.ends_with(','), part.starts_with([')', ']', '}'])) {
                    (true, true) => _ = line.pop(),
                    (true, false) => line.push(' '),
                    (false, _) => {}
                }
                line += part;
            }
            lines.push(line);
        }
        is_struct(value)
    });
    lines
}

/// Returns the paths of the fields that differ.
pub(super) fn changed(before: &Fields, after: &Fields) -> BTreeSet<Vec<String>> {
    let paths = before.keys().chain(after.keys());
    paths.filter(|path| before.get(*path) != after.get(*path)).cloned().collect()
}

/// Returns the sum of the numbers in each field, at any depth, by the name of the innermost field.
pub(super) fn sums(layer: &str) -> BTreeMap<&str, u64> {
    let mut sums = BTreeMap::<&str, u64>::new();
    let Ok(layer) = Printed::parse(layer) else { return sums };
    walk(&layer, &[], &mut |value, path| {
        if let (Some(field), Some(number)) = (path.last(), value.number()) {
            let sum = sums.entry(field.key()).or_default();
            *sum = sum.wrapping_add(number);
        }
        true
    });
    sums
}

/// Returns the names of the fields around the first occurrence of this value, the innermost first.
pub(super) fn around<'a>(layer: &'a str, value: &str) -> Vec<&'a str> {
    let (layer, mut names) = (Printed::parse(layer).ok(), Vec::new());
    let mut outer = layer.as_ref();
    while let Some(whole) = outer {
        outer = whole.parts().iter().find(|part| part.text().contains(value));
        names.extend(outer.filter(|_| is_struct(whole)).map(Printed::key));
    }
    names.into_iter().rev().collect()
}

/// Returns the numbers in a text.
pub(super) fn numbers(text: &str) -> Vec<u64> {
    values(text).iter().filter_map(|it| it.parse().ok()).collect()
}

/// Returns the values in a text: literals with their quotation marks, numbers and capitalised names.
pub(super) fn values(mut text: &str) -> Vec<&str> {
    let mut values = Vec::new();
    while let Some(first) = text.chars().next() {
        let word = || text.find(|c| !is_of_a_name(c)).unwrap_or(text.len());
        let (value, rest) = text.split_at(literal(text).unwrap_or_else(word).max(first.len_utf8()));
        if matches!(first, '"' | '\'') || first.is_uppercase() || first.is_ascii_digit() {
            values.push(value);
        }
        text = rest;
    }
    values
}

/// Returns the length of the string or character with which `text` begins.
fn literal(text: &str) -> Option<usize> {
    let mut chars = text.char_indices();
    let (_, quote) = chars.next().filter(|(_, c)| matches!(c, '"' | '\''))?;
    while let Some((at, c)) = chars.next() {
        if c == quote {
            return Some(at + 1);
        } else if c == '\\' {
            chars.next();
        }
    }
    None
}

/// Returns the values that name something of the workload: messages, keys and transactions.
pub(super) fn subjects(text: &str) -> Vec<&str> {
    let is_transaction =
        |it: &str| it.strip_prefix('T').is_some_and(|it| it.parse::<u64>().is_ok());
    values(text)
        .into_iter()
        .filter(|it| it.starts_with(['"', '\'']) || is_transaction(it))
        .collect()
}

/// Whether a text has a number that is too long for anything but a hash.
pub(super) fn has_hash(text: &str) -> bool {
    values(text).iter().any(|it| it.len() > 15 && it.parse::<u64>().is_ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    const NODE: &str = "Stack {\n    upper: Own {\n        disk: Disk {\n            term: 3,\n            log: [\n                \
        \"a\",\n            ],\n        },\n        next: [\n            1,\n            4,\n        ],\n    },\n    lower: 7,\n}";

    #[test]
    fn only_the_fields_of_the_own_layer_are_read() {
        let layer = of_layer(NODE, "mine::Own<alloc::string::String>");
        let paths: Vec<_> = fields(&layer).keys().map(|path| path.join(".")).collect();
        assert_eq!(paths, ["disk.log", "disk.term", "next"]);
        assert_eq!(in_lines(&layer), ["disk.term: 3", "disk.log: [\"a\"]", "next: [1, 4]"]);
        assert_eq!(sums(&layer), BTreeMap::from([("next", 5), ("term", 3)]));
        assert_eq!(around(&layer, "\"a\""), ["log", "disk"]);
        assert_eq!(subjects("Yes(T1, B, \"a b\", 7)"), ["T1", "\"a b\""]);
    }
}
