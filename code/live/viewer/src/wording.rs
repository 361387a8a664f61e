//! Values as a report writes them where a label would leave out too much.

use distsys::draw::label::words;
use distsys::sim::printed::{Form, Printed};

/// The greatest number of parts in which two values are said to differ.
const MOST_PARTS: usize = 3;

/// Writes each struct in a value without Rust's syntax: `Entry { term: 1 }` as `entry (term: 1)`.
pub(crate) fn without_structs(text: &str) -> String {
    Printed::parse(text).map_or_else(|_| text.to_owned(), |value| reworded(&value))
}

fn reworded(value: &Printed) -> String {
    let part = |part: &Printed| match part.key() {
        "" => reworded(part),
        key => format!("{}: {}", without_structs(key), reworded(part)),
    };
    let parts = || joined(value.parts().iter().map(part));
    match (value.form(), value.name()) {
        // `Values` has a short form for it.
        (Form::Word | Form::Quoted | Form::Other, _) | (_, "OpId") => value.text().to_owned(),
        (Form::List, _) => format!("[{}]", parts()),
        (Form::Braces, "") => format!("{{{}}}", parts()),
        (Form::Braces, name) => format!("{} ({})", words(name), parts()),
        (Form::Tuple, _) if only_wraps_its_namesake(value) => parts(),
        (Form::Tuple, "PerNode") => parts(),
        (Form::Tuple, name @ ("" | "Some")) => format!("{name}({})", parts()),
        (Form::Tuple, name) if value.parts().len() == 1 => format!("{} {}", words(name), parts()),
        (Form::Tuple, name) => format!("{} ({})", words(name), parts()),
    }
}

/// Returns whether a variant holds only a struct of its own name, as `Vote(Vote { term: 1 })` does.
fn only_wraps_its_namesake(value: &Printed) -> bool {
    let name = value.name();
    value.inside(name).is_some_and(|inner| inner.form() == Form::Braces && inner.name() == name)
        && !name.is_empty()
}

/// Lists parts. The parser splits a vector timestamp such as `⟨1,2⟩` at its commas, which get no space.
fn joined(parts: impl Iterator<Item = String>) -> String {
    let mut text = String::new();
    let mut separator = "";
    for part in parts {
        text.push_str(separator);
        text.push_str(&part);
        let is_in_vector = match (part.rfind('⟨'), part.rfind('⟩')) {
            (None, None) => separator == ",",
            (start, end) => start > end,
        };
        separator = if is_in_vector { "," } else { ", " };
    }
    text
}

/// Returns the smallest parts in which two values differ, each as the name of its field and the two texts.
pub(crate) fn contrast(one: &str, other: &str) -> Vec<[String; 3]> {
    let mut parts = Vec::new();
    match (Printed::parse(one), Printed::parse(other)) {
        (Ok(one), Ok(other)) => add_differences("", &one, &other, &mut parts),
        _ => parts.push(["", one, other].map(str::to_owned)),
    }
    parts.truncate(MOST_PARTS);
    parts
}

fn add_differences(field: &str, one: &Printed, other: &Printed, all: &mut Vec<[String; 3]>) {
    let keys = |value: &Printed| {
        value.parts().iter().map(|part| part.key().to_owned()).collect::<Vec<_>>()
    };
    if one.text() == other.text() {
        return;
    }
    if one.parts().is_empty()
        || (one.name(), keys(one)) != (other.name(), keys(other))
        || one.name() == "OpId"
        || one.parts().iter().any(|part| part.text().starts_with('⟨'))
    {
        return all.push([field.to_owned(), reworded(one), reworded(other)]);
    }
    for (part, counterpart) in one.parts().iter().zip(other.parts()) {
        let field = if part.key().starts_with(char::is_lowercase) { part.key() } else { field };
        add_differences(field, part, counterpart, all);
    }
}
