//! Requests in words, for the explanations of violations.

use simulator::printed::{Form, Printed};
use std::fmt::Debug;

/// Describes a request as the lessons write it: `Set('x', 1)` becomes `set(x, 1)`, and
/// `Cas { key: 'x', old: None, new: 1 }` becomes `cas(x, nothing, 1)`.
pub(crate) fn call(request: &impl Debug) -> String {
    let text = format!("{request:?}");
    match Printed::parse(&text) {
        Ok(call) if call.form() == Form::Word => text.to_lowercase(),
        Ok(call) if !call.name().is_empty() => {
            let values: Vec<String> = call.parts().iter().filter_map(argument).collect();
            format!("{}({})", call.name().to_lowercase(), values.join(", ").replace('\'', ""))
        }
        _ => text,
    }
}

/// Describes a value of a request. Only a set or a map keeps the name of its field.
fn argument(value: &Printed) -> Option<String> {
    Some(match (value.key(), value.name()) {
        ("at", "None") => return None,
        (_, "None") => "nothing".to_string(),
        (field, "") if !field.is_empty() && value.form() == Form::Braces => {
            format!("{field} {}", value.text())
        }
        _ => value.inside("Some").unwrap_or(value).text().to_string(),
    })
}
