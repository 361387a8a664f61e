//! Arrow labels for shared data.

use super::label::{label_by, short};
use simulator::printed::{Form, Printed};

/// Returns a short label for a packet, request or indication of a shared map or text.
pub fn shared_label(text: &str) -> String {
    label_by(text, &|value| shows(value).or_else(|| map(value)).or_else(|| edit(value)))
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
                label.extend(value.field(field).map(|it| format!(", {title}{}", it.text())));
            }
            Some(label)
        }
        _ => None,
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
    let place = if value.form() == Form::Tuple { value.part(0) } else { value.field("index") }?;
    let is_position = place.form() == Form::List;
    let at = if is_position { place.part(0)?.part(0)? } else { place }.text();
    match value.name() {
        "Insert" => {
            let character = value.first(&|it| it.form() == Form::Quoted)?;
            Some(format!("insert {} at {at}", short(character)))
        }
        "Delete" if is_position => Some(format!("delete what is at {at}")),
        "Delete" => Some(format!("delete at {at}")),
        _ => None,
    }
}
