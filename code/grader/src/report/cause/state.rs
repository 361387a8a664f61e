//! Reads the state of the builder's layer from the `{:?}` text of a node, and compares two states.

use super::short::{WIDTH, cut};
use distsys::sim::printed::{Form, Printed};
use std::collections::BTreeMap;
use std::fmt;

/// The greatest length of two values that are shown whole, although only parts of them differ.
const SHORT: usize = 70;

/// A part of the state that has another value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Change {
    /// The way to it, as in `disk.term` or `next[B]`.
    pub(super) path: String,
    pub(super) old: String,
    pub(super) new: String,
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let path = if self.path.is_empty() { "the state" } else { &self.path };
        write!(f, "{path}: {} → {}", cut(&self.old, WIDTH), cut(&self.new, WIDTH))
    }
}

/// Replaces the type in each `PhantomData<…>` by `_`. It is no part of the state, and its commas would look like further fields.
pub(super) fn without_phantom_types(mut text: &str) -> String {
    let mut plain = String::new();
    while let Some((before, after)) = text.split_once(": PhantomData<") {
        let mut depth = 1;
        let end = after.find(|letter| {
            depth += i32::from(letter == '<') - i32::from(letter == '>');
            depth == 0
        });
        let Some(end) = end else { break };
        plain.extend([before, ": PhantomData<_"]);
        text = &after[end..];
    }
    plain + text
}

/// Returns a type name without its path and its parameters.
pub(super) fn name_of_type(name: &str) -> &str {
    let path = name.split_once('<').map_or(name, |(path, _)| path);
    path.rsplit_once("::").map_or(path, |(_, last)| last)
}

/// Returns the part of a node's text that describes the layer with this type name, or else the topmost layer.
pub(super) fn of_layer(node: &str, layer: Option<&str>) -> String {
    let Ok(whole) = Printed::parse(node) else { return node.to_string() };
    let name = layer.map(name_of_type);
    let mut top = &whole;
    while top.name() == "Stack"
        && let Some(upper) = top.field("upper")
    {
        top = upper;
    }
    name.and_then(|name| whole.find_struct(name)).unwrap_or(top).text().to_string()
}

fn is_struct(value: &Printed) -> bool {
    value.form() == Form::Braces && !value.name().is_empty()
}

fn path_to(part: &str, path: &str, whole: &Printed) -> String {
    match path {
        _ if !is_struct(whole) => format!("{path}[{part}]"),
        "" => part.to_string(),
        _ => format!("{path}.{part}"),
    }
}

/// Returns a line for each field of a state, as in `disk.term: 3`.
pub(super) fn fields(state: &str) -> Vec<String> {
    fn lines(value: &Printed, path: &str) -> Vec<String> {
        if !is_struct(value) {
            return vec![[path, value.text()].join(if path.is_empty() { "" } else { ": " })];
        }
        value.parts().iter().flat_map(|it| lines(it, &path_to(it.key(), path, value))).collect()
    }
    Printed::parse(state).map_or_else(|_| vec![state.to_string()], |state| lines(&state, ""))
}

/// Returns the parts in which two states differ.
pub(super) fn changes(old: &str, new: &str) -> Vec<Change> {
    match (Printed::parse(old), Printed::parse(new)) {
        _ if old == new => Vec::new(),
        (Ok(old), Ok(new)) => compare(&old, &new, ""),
        _ => vec![Change { path: String::new(), old: old.to_string(), new: new.to_string() }],
    }
}

fn compare(old: &Printed, new: &Printed, path: &str) -> Vec<Change> {
    let change = |old: &str, new: &str| {
        vec![Change { path: path.to_string(), old: old.to_string(), new: new.to_string() }]
    };
    if old.text() == new.text() {
        return Vec::new();
    }
    let is_short = !is_struct(old) && old.text().len() + new.text().len() <= SHORT;
    if is_short || (old.form(), old.name()) != (new.form(), new.name()) {
        return change(old.text(), new.text());
    }
    match (old.parts(), new.parts()) {
        ([], []) => change(old.text(), new.text()),
        (ours, theirs) if ours.iter().chain(theirs).all(|part| !part.key().is_empty()) => {
            compare_by_key(old, new, path)
        }
        // Wrappers such as `Some` add nothing to the path.
        ([ours], [theirs]) if old.form() == Form::Tuple => compare(ours, theirs, path),
        (ours, theirs) if old.form() != Form::Braces && differ_in_few_places(ours, theirs) => {
            let mut changes = Vec::new();
            for (place, (ours, theirs)) in ours.iter().zip(theirs).enumerate() {
                changes.extend(match (keyword(ours), keyword(theirs)) {
                    (Some((name, ours)), Some((_, theirs))) => {
                        compare(&ours, &theirs, &format!("{path}.{name}"))
                    }
                    _ => compare(ours, theirs, &format!("{path}[{place}]")),
                });
            }
            changes
        }
        _ => change(&differing_parts(old, new), &differing_parts(new, old)),
    }
}

/// Splits a field as Python prints it, such as `term=3`.
fn keyword<'a>(field: &Printed<'a>) -> Option<(&'a str, Printed<'a>)> {
    let (name, value) = field.text().split_once('=')?;
    if !name.chars().all(|c| c.is_alphanumeric() || c == '_') {
        return None;
    }
    Some((name, Printed::parse(value).ok()?))
}

fn differ_in_few_places(ours: &[Printed], theirs: &[Printed]) -> bool {
    let differing = ours.iter().zip(theirs).filter(|(a, b)| a.text() != b.text());
    ours.len() == theirs.len() && differing.count() <= 5
}

/// Compares two structs, or two maps.
fn compare_by_key(old: &Printed, new: &Printed, path: &str) -> Vec<Change> {
    let mut removed: BTreeMap<_, _> = old.parts().iter().map(|it| (it.key(), it)).collect();
    let mut changes = Vec::new();
    let change = |key, before: &str, after: &str| Change {
        path: path_to(key, path, old),
        old: before.to_string(),
        new: after.to_string(),
    };
    for part in new.parts() {
        match removed.remove(part.key()) {
            Some(before) => changes.extend(compare(before, part, &path_to(part.key(), path, old))),
            None => changes.push(change(part.key(), "absent", part.text())),
        }
    }
    changes.extend(removed.into_iter().map(|(key, part)| change(key, part.text(), "absent")));
    changes
}

/// Prints a list or a set without the first and last parts that it has in common with the other one.
fn differing_parts(value: &Printed, other: &Printed) -> String {
    let (ours, theirs) = (value.parts(), other.parts());
    let is_same = |(a, b): &(&Printed, &Printed)| a.text() == b.text();
    let front = ours.iter().zip(theirs).take_while(is_same).count();
    let from_the_end = ours[front..].iter().rev().zip(theirs[front..].iter().rev());
    let back = from_the_end.take_while(is_same).count();
    let same = |count| (count > 0).then(|| format!("…{count}…"));
    let middle = ours[front..ours.len() - back].iter().map(|part| part.text().to_string());
    let parts = same(front).into_iter().chain(middle).chain(same(back)).collect::<Vec<_>>();
    match value.form() {
        Form::List => format!("[{}]", parts.join(", ")),
        Form::Braces => format!("{}{{{}}}", value.name(), parts.join(", ")),
        _ => format!("{}({})", value.name(), parts.join(", ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn changed(old: &str, new: &str) -> Vec<String> {
        changes(old, new).iter().map(|it| format!("{}: {} → {}", it.path, it.old, it.new)).collect()
    }

    #[test]
    fn only_the_own_layer_is_read() {
        let node =
            "Stack { upper: Own { disk: Disk { term: 3 }, next: [1, 4] }, lower: Link { n: 7 } }";
        for layer in [Some("mine::Own<alloc::string::String>"), None] {
            assert_eq!(fields(&of_layer(node, layer)), ["disk.term: 3", "next: [1, 4]"]);
        }
    }

    #[test]
    fn of_a_long_value_only_the_parts_that_differ_are_shown() {
        let long = "\"a message that is far too long to be repeated\"";
        let old = format!("N {{ term: 1, log: [{long}, 2], map: {{'a': {long}, 'b': 1}} }}");
        let new = format!("N {{ term: 2, log: [{long}, 3, 4], map: {{'a': {long}, 'c': 1}} }}");
        let map = ["map['c']: absent → 1", "map['b']: 1 → absent"];
        let expected = [["term: 1 → 2", "log: […1…, 2] → […1…, 3, 4]"], map].concat();
        assert_eq!(changed(&old, &new), expected);
        let peers = |acked| format!("N {{ peers: [0, P {{ queue: {long}, acked: {acked} }}] }}");
        assert_eq!(changed(&peers(1), &peers(2)), ["peers[1].acked: 1 → 2"]);
        let python = |acked| format!("N {{ peer: P(queue=[{long}], acked={acked}) }}");
        assert_eq!(changed(&python(1), &python(2)), ["peer.acked: 1 → 2"]);
        assert_eq!(changed("3 of (5", "4 of (5"), [": 3 of (5 → 4 of (5"]);
    }

    #[test]
    fn a_layer_is_found_above_one_that_names_a_type_with_several_parameters() {
        let node = "Stack { upper: Map { clock: 0 }, lower: Eager { messages: PhantomData<a::Set<K, V>> } }";
        assert_eq!(
            of_layer(&without_phantom_types(node), Some("own::Map<K, V>")),
            "Map { clock: 0 }"
        );
    }
}
