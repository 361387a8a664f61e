//! Arrow labels for shared data.

use super::label::{label_by, short};
use contract::node::MILLIS;
use simulator::clock::EPOCH;
use simulator::printed::{Form, Printed};

/// Returns a short label for a packet, request or indication of a shared map or text.
pub fn shared_label(text: &str) -> String {
    label_by(text, &|value| {
        shows(value).or_else(|| map(value)).or_else(|| edit(value)).or_else(|| state(value))
    })
}

/// Returns the label of a text that a node shows.
fn shows(value: &Printed) -> Option<String> {
    let shown = value.field("text").filter(|_| value.name() == "Shows")?;
    Some(format!("shows {}", shown.text()))
}

/// Returns the label of a map's request, packet or indication, if its key is a string.
fn map(value: &Printed) -> Option<String> {
    let is_string = |it: &&Printed| it.text().starts_with('"');
    let key = short(value.field("key").filter(is_string)?);
    match value.name() {
        "Read" => Some(format!("{key}?")),
        "Holds" => {
            let values: Vec<_> = value.field("values")?.parts().iter().map(short).collect();
            Some(format!("{key}: {}", values.join(", ")))
        }
        "Set" => {
            let mut label = format!("{key} := {}", short(value.field("value").filter(is_string)?));
            for (field, title) in [("t", ""), ("replaces", "replaces: ")] {
                label.extend(value.field(field).map(|it| format!(", {title}{}", stamp(it))));
            }
            Some(label)
        }
        _ => None,
    }
}

/// Returns a timestamp as it prints, or in milliseconds of the run if it is the reading of a physical clock.
fn stamp(value: &Printed) -> String {
    match value.part(0).and_then(Printed::number::<u64>).filter(|&it| it > EPOCH / 2) {
        Some(at) => format!("{} ms", (at / MILLIS).cast_signed() - (EPOCH / MILLIS).cast_signed()),
        None => value.text().to_string(),
    }
}

/// Returns the label of an edit, by index or by the position of a character.
fn edit(value: &Printed) -> Option<String> {
    match (value.name(), value.form()) {
        ("Edited", _) => return edit(value.field("op")?),
        // A lower layer has added its data to the edit.
        ("", Form::Tuple) => return edit(value.part(0)?),
        _ => {}
    }
    if let Some(id) = value.field("id").filter(|it| it.parts().len() == 2) {
        return in_tree(value, id);
    }
    let place = if value.form() == Form::Tuple { value.part(0) } else { value.field("index") }?;
    let is_position = place.form() == Form::List;
    let at = position(if is_position { place.part(0)?.part(0)? } else { place }.text());
    match value.name() {
        "Insert" => {
            let character = value.first(&|it| it.form() == Form::Quoted)?;
            Some(format!("insert {} at {at}", short(character)))
        }
        "Delete" if is_position => Some(format!("delete position {at}")),
        "Delete" => Some(format!("delete at {at}")),
        _ => None,
    }
}

/// Returns the label of a change to a tree of characters. A character is named after its node and its number there.
fn in_tree(change: &Printed, id: &Printed) -> Option<String> {
    let name = |id: &Printed| id.parts().iter().map(Printed::text).collect::<String>();
    let Some(value) = change.field("value") else { return Some(format!("delete {}", name(id))) };
    let parent = change.field("parent")?.inside("Some").map_or("the start".to_string(), name);
    let side = change.field("side")?.name().to_lowercase();
    Some(format!("insert {} as {}, {side} of {parent}", short(value), name(id)))
}

/// Returns the label of a whole map, whose entries are pairs of a timestamp and a value.
fn state(map: &Printed) -> Option<String> {
    let entry = |it: &Printed| match it.parts() {
        [t, value] if it.key().starts_with('"') && it.name().is_empty() => {
            Some(format!("{}: {}, {}", it.key().trim_matches('"'), short(value), t.text()))
        }
        _ => None,
    };
    let entries = map.parts().iter().map(entry).collect::<Option<Vec<_>>>()?;
    (!entries.is_empty()).then(|| entries.join("; "))
}

/// Shortens a position to five decimals. A long fraction prints in binary, and is converted.
fn position(text: &str) -> String {
    if let Some(bits) = text.strip_prefix("0.").and_then(|it| it.strip_suffix(" (binary)")) {
        // Halving from the last digit on rounds down as the exact value would.
        let halve = |sum: u32, bit| (sum + 100_000 * u32::from(bit == '1')) / 2;
        return format!("0.{:05}…", bits.chars().rev().fold(0, halve));
    }
    match text.get(..7) {
        Some(start) if text.len() > 7 && start.starts_with("0.") => format!("{start}…"),
        _ => text.to_string(),
    }
}
