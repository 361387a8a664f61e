//! How runs of registers are drawn.

use contract::layer::NodeId;
use figures::label::{label_by, short_with};
use figures::{Show, Style};
use simulator::printed::{Form, Printed};

/// Returns the style in which runs of registers are drawn.
pub fn style() -> Style {
    let show = Show { timers: true, stores: false, choices: false, facts: false };
    Style { show, label: short_label, quiet: |_| false, ..Style::default() }
}

/// Returns the label of a record: without the names of operations, and with short timestamps, which
/// name the node only if it is not the first.
fn short_label(text: &str) -> String {
    label_by(text, &|value| Some(of_register(value)))
}

/// Returns the label of a parsed record.
pub(crate) fn of_register(value: &Printed) -> String {
    sentence(value).unwrap_or_else(|| compact(value))
}

/// Writes an operation, a question or an answer in words: `Set('x', 4)` as `set x to 4`.
fn sentence(value: &Printed) -> Option<String> {
    if let Some((_, inner)) = value.layer() {
        return sentence(inner);
    }
    let parts: Vec<_> = value.parts().iter().filter(|part| part.name() != "OpId").collect();
    Some(match (value.name(), &parts[..]) {
        ("OpId", _) => "ask again".to_string(),
        ("Invoke" | "", [call]) if value.form() != Form::List => sentence(call)?,
        ("Update", [key, stamp, new]) => {
            format!("{} is {} ({})", compact(key), compact(new), compact(stamp))
        }
        ("Get", [key]) => format!("get {}", compact(key)),
        ("Set", [key, new]) => format!("set {} to {}", compact(key), dated(new)),
        ("Cas", [key, old, new]) => {
            format!("set {} to {} if it is {}", compact(key), compact(new), compact(old))
        }
        ("Answer", [answer]) => dated(answer),
        ("Own", [_, ..]) => "own message".to_string(),
        ("Return", [result]) => match result.inside("Got").or(result.inside("Swapped"))? {
            result if result.name() == "None" => "return nothing".to_string(),
            result => format!("return {}", compact(result)),
        },
        _ => return None,
    })
}

/// Puts the timestamp behind the value, as in `4 (t1)`. A value without one stays as it is.
fn dated(value: &Printed) -> String {
    match (value.field("value"), value.field("stamp")) {
        (Some(value), Some(stamp)) => format!("{} ({})", compact(value), compact(stamp)),
        _ => compact(value),
    }
}

/// Returns the usual label, but without the names of operations, and with short timestamps.
fn compact(value: &Printed) -> String {
    short_with(value, &|it| {
        let parts = || it.parts().iter().map(compact).collect::<Vec<_>>();
        Some(match (it.key(), it.name()) {
            ("stamp", _) => timestamp(it),
            ("value" | "old", "None") => "nothing".to_string(),
            (_, "OpId") => String::new(),
            (_, "Stamped") => parts().join(" "),
            (_, "Cas") => format!("Cas({})", parts().join(", ")),
            (_, "Done") if it.parts().is_empty() => "ok".to_string(),
            (_, "Ok") if it.inside("Ok")?.name() == "OpId" => "ok".to_string(),
            _ => return None,
        })
    })
}

/// Shortens a timestamp to the form `t1`, or `t1C` if the node is not the first.
fn timestamp(stamp: &Printed) -> String {
    let [number, node] = stamp.parts() else { return format!("t{}", stamp.text()) };
    let node = node.number().map_or(node.text().to_string(), |node| NodeId(node).to_string());
    format!("t{}{}", number.text(), if node == "A" { "" } else { &node })
}
