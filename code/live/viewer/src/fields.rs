//! Splits the `{:?}` of a node's state into its fields.

use distsys::draw::values::Values;
use distsys::node::NodeId;
use distsys::sim::printed::{Form, Printed};
use serde::Serialize;

use crate::wording::without_structs;

/// A field of a state. Its value reads `open`, the `items` with commas between them, and `close`.
#[derive(Serialize)]
pub(crate) struct Field {
    /// The path to the field, such as `stable.log`. It is empty for a state that is not a struct.
    name: String,
    open: &'static str,
    /// The items of a collection, or else the whole value.
    items: Vec<String>,
    close: &'static str,
    /// The value as the node prints it, for comparisons.
    printed: String,
}

/// Returns the fields of a state, with their values written for a reader.
pub(crate) fn of(state: &str, values: &Values) -> Vec<Field> {
    let mut fields = split(state);
    for Field { name, items, printed, .. } in &mut fields {
        *printed = items.join(", ");
        let field = name.rsplit('.').next().unwrap_or_default();
        for item in items {
            // An item of a map is no value by itself.
            let map = without_structs(&format!("{{{item}}}"));
            *item = values.in_field(field, &map[1..map.len() - 1]);
        }
    }
    fields
}

/// A text that cannot be parsed is a single field.
fn split(state: &str) -> Vec<Field> {
    let Ok(parsed) = Printed::parse(state) else { return vec![Field::whole("", state)] };
    match parsed.inside(parsed.name()).filter(|inner| is_struct(inner)) {
        // The variant of a node with several roles may change, so it counts as a field.
        Some(inner) => {
            [Field::whole("", parsed.name())].into_iter().chain(below("", inner)).collect()
        }
        None => below("", &parsed),
    }
}

fn is_struct(value: &Printed) -> bool {
    // A comma in the output of a hand-written `Debug` looks like the start of a field without a name.
    let has_names = value.parts().iter().all(|it| !it.key().is_empty() || it.text() == "..");
    value.form() == Form::Braces
        && !value.name().is_empty()
        && !value.parts().is_empty()
        && has_names
}

fn below(path: &str, value: &Printed) -> Vec<Field> {
    if let Some(list) = value.inside("PerNode").filter(|it| it.form() == Form::List) {
        return per_node(path, list.parts());
    }
    // A nested struct without collections fits on a line.
    if !is_struct(value) || (!path.is_empty() && value.parts().iter().all(is_scalar)) {
        return vec![Field::of(path, value)];
    }
    let mut fields = Vec::new();
    // The struct may be a variant, whose name is part of the state.
    if !path.is_empty() {
        fields.push(Field::whole(path, value.name()));
    }
    for field in value.parts().iter().filter(|field| has_content(field)) {
        let dot = if path.is_empty() { "" } else { "." };
        fields.extend(below(&format!("{path}{dot}{}", field.key()), field));
    }
    fields
}

/// Returns the entries of a `PerNode` by node. Structs are split, so that their fields are named only once.
fn per_node(path: &str, entries: &[Printed]) -> Vec<Field> {
    let is_like_all = |first: &&Printed| entries.iter().all(|it| it.name() == first.name());
    let Some(first) = entries.first().filter(|it| is_struct(it)).filter(is_like_all) else {
        return vec![Field::by_node(path.to_string(), entries.iter().map(Printed::text))];
    };
    let columns = first.parts().iter().map(Printed::key).map(|key| {
        let values = entries.iter().map(|entry| entry.field(key).map_or("", Printed::text));
        Field::by_node(format!("{path}.{key}"), values)
    });
    columns.collect()
}

fn is_scalar(value: &Printed) -> bool {
    value.name() != "PerNode" && !matches!(value.form(), Form::List | Form::Braces)
}

fn has_content(field: &Printed) -> bool {
    !field.key().is_empty() && field.text() != "_" && !field.text().starts_with("PhantomData<")
}

impl Field {
    fn whole(name: &str, text: &str) -> Self {
        Field {
            name: name.to_string(),
            open: "",
            items: vec![text.to_string()],
            close: "",
            printed: String::new(),
        }
    }

    fn by_node<'a>(name: String, values: impl Iterator<Item = &'a str>) -> Self {
        let items = (0..).zip(values).map(|(node, value)| format!("{}: {value}", NodeId(node)));
        Field { name, open: "{", items: items.collect(), close: "}", printed: String::new() }
    }

    fn of(name: &str, value: &Printed) -> Self {
        let (open, close) = match (value.form(), value.name()) {
            (Form::List, "") => ("[", "]"),
            (Form::Braces, "") => ("{", "}"),
            _ => return Field::whole(name, value.text()),
        };
        let items = value.parts().iter().map(|item| match item.key() {
            "" => item.text().to_string(),
            key => format!("{key}: {}", item.text()),
        });
        let items: Vec<_> = items.collect();
        if format!("{open}{}{close}", items.join(", ")) != value.text() {
            return Field::whole(name, value.text());
        }
        Field { name: name.to_string(), open, items, close, printed: String::new() }
    }
}
