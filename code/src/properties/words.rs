//! Requests in words, for the explanations of violations.

use std::fmt::Debug;

/// Describes a request as the lessons write it: `Set('x', 1)` becomes `set(x, 1)`, and
/// `Cas { key: 'x', old: None, new: 1 }` becomes `cas(x, nothing, 1)`.
pub(crate) fn call(request: &impl Debug) -> String {
    let text = format!("{request:?}").replace('\'', "");
    let Some((name, values)) = text.split_once(['(', ' ']) else { return text.to_lowercase() };
    let values = values.strip_prefix('{').unwrap_or(values);
    let values = values.strip_suffix([')', '}']).unwrap_or(values).trim();
    let values: Vec<String> = values_of(values).into_iter().filter_map(value).collect();
    format!("{}({})", name.to_lowercase(), values.join(", "))
}

/// Splits the values of a request at the commas between them.
fn values_of(text: &str) -> Vec<&str> {
    let mut depth = 0;
    let is_between = |c: char| {
        match c {
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' => depth -= 1,
            _ => {}
        }
        c == ',' && depth == 0
    };
    text.split(is_between).map(str::trim).collect()
}

/// Describes a value of a request. Only a set or a map keeps the name of its field.
fn value(text: &str) -> Option<String> {
    match text.split_once(": ") {
        Some(("at", "None")) => None,
        Some((field, values)) if values.starts_with('{') => Some(format!("{field} {values}")),
        Some((_, value)) => Some(optional(value)),
        None => Some(optional(text)),
    }
}

fn optional(value: &str) -> String {
    let inside = value.strip_prefix("Some(").and_then(|rest| rest.strip_suffix(')'));
    if value == "None" { "nothing".to_string() } else { inside.unwrap_or(value).to_string() }
}
