//! Reads the fields of the builder's layer from the `{:#?}` text of a node.

use super::tokens::{is_of_a_name, literal};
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
    let head = format!("{} {{", path.rsplit("::").next().unwrap_or_default());
    let mut lines = node.lines().skip_while(|line| !line.ends_with(&head));
    let depth = lines.next().map_or(0, indent);
    lines.take_while(|line| indent(line) > depth).collect::<Vec<_>>().join("\n")
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

/// Splits a line such as `term: 3,` into name and value.
fn named(line: &str) -> Option<(&str, &str)> {
    let (name, value) = line.trim().trim_end_matches(',').split_once(": ")?;
    let is_name = name.starts_with(char::is_lowercase) && name.chars().all(is_of_a_name);
    is_name.then_some((name, value))
}

/// Returns the fields of a layer.
pub(super) fn fields(layer: &str) -> Fields {
    let (mut fields, mut lines) = (Fields::new(), layer.lines().peekable());
    let mut open: Vec<(usize, &str, &str)> = Vec::new();
    while let Some(line) = lines.next() {
        let Some((name, value)) = named(line) else { continue };
        open.retain(|(depth, ..)| *depth < indent(line));
        open.push((indent(line), name, value.trim_end_matches([' ', '{', '('])));
        if value.ends_with(" {") {
            continue;
        }
        let mut all = vec![value.to_string()];
        while let Some(inner) = lines.next_if(|it| indent(it) > indent(line)) {
            all.push(inner.trim().trim_end_matches(',').to_string());
        }
        let within = open.iter().map(|(.., of)| (*of).to_string()).collect();
        let path = open.iter().map(|(_, name, _)| (*name).to_string()).collect();
        fields.insert(path, Field { lines: all, within });
    }
    fields
}

/// Returns the paths of the fields that differ.
pub(super) fn changed(before: &Fields, after: &Fields) -> BTreeSet<Vec<String>> {
    let paths = before.keys().chain(after.keys());
    paths.filter(|path| before.get(*path) != after.get(*path)).cloned().collect()
}

/// Returns the sum of the numbers in each field, at any depth, by the name of the innermost field.
pub(super) fn sums(layer: &str) -> BTreeMap<&str, u64> {
    let (mut sums, mut open) = (BTreeMap::new(), Vec::new());
    for line in layer.lines() {
        open.retain(|(depth, _)| *depth < indent(line));
        open.extend(named(line).map(|(name, _)| (indent(line), name)));
        let value = line.trim_end_matches(',').rsplit(' ').next().unwrap_or_default();
        if let (Some((_, name)), Ok(number)) = (open.last(), value.parse::<u64>()) {
            let sum: &mut u64 = sums.entry(*name).or_default();
            *sum = sum.wrapping_add(number);
        }
    }
    sums
}

/// Returns the names of the fields around the first line with this value, the innermost first.
pub(super) fn around<'a>(layer: &'a str, value: &str) -> Vec<&'a str> {
    let mut open = Vec::new();
    for line in layer.lines() {
        open.retain(|(depth, _)| *depth < indent(line));
        open.extend(named(line).map(|(name, _)| (indent(line), name)));
        if line.contains(value) {
            return open.into_iter().rev().map(|(_, name)| name).collect();
        }
    }
    Vec::new()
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
        assert_eq!(sums(&layer), BTreeMap::from([("next", 5), ("term", 3)]));
        assert_eq!(around(&layer, "\"a\""), ["log", "disk"]);
        assert_eq!(subjects("Yes(T1, B, \"a b\", 7)"), ["T1", "\"a b\""]);
    }
}
