//! Labels in pictures of stores.

use figures::label::{label_by, short};
use simulator::printed::Printed;

/// Returns the label of a record in words: `a is 4 (t1)` is a write with its timestamp.
pub(super) fn short_label(text: &str) -> String {
    label_by(text, &sentence)
}

fn sentence(value: &Printed) -> Option<String> {
    Some(match (value.name(), value.parts()) {
        ("Write", _) => record(value)?,
        ("Hashes", _) => format!("hashes of {}", part(value)?),
        ("Ours", [_, ours]) => format!("ours, {}: {}", part(value)?, records(ours)?),
        ("Theirs", [theirs]) => format!("theirs: {}", records(theirs)?),
        ("Set", [key, new]) if new.name() == "None" => format!("remove {}", short(key)),
        ("Set", [key, new]) => format!("set {} to {}", short(key), version(new)),
        ("Holds", [key, values]) => {
            let values: Vec<_> = values.parts().iter().map(version).collect();
            format!("{} is {}", short(key), values.join(", "))
        }
        _ => return None,
    })
}

/// Returns a value with its timestamp behind it, or concurrent values, each with its vector before it. A timestamp has
/// the form "t1", and names the node only if it is not the first.
fn version(value: &Printed) -> String {
    match (value.name(), value.parts()) {
        ("None", []) => "removed".to_string(),
        ("Some", [present]) => version(present),
        ("LastWriterWins", [stamp, value]) => {
            let stamp = stamp.parts().iter().map(Printed::text).filter(|part| *part != "A");
            format!("{} (t{})", version(value), stamp.collect::<String>())
        }
        ("MultiValue", [siblings]) => {
            let sibling = |it: &Printed| format!("{}: {}", it.key(), version(it));
            siblings.parts().iter().map(sibling).collect::<Vec<_>>().join(", ")
        }
        _ => value.text().to_string(),
    }
}

/// Returns the part of the keys that a packet is about.
fn part(packet: &Printed) -> Option<String> {
    let path: Vec<_> = packet.find("Part")?.part(0)?.parts().iter().map(Printed::text).collect();
    Some(if path.is_empty() {
        "all parts".to_string()
    } else {
        format!("part {}", path.join(", "))
    })
}

/// Returns a list of records: `a is 4 (t1), b is removed (t2)`.
fn records(list: &Printed) -> Option<String> {
    let records = list.parts().iter().map(record).collect::<Option<Vec<_>>>()?;
    Some(if records.is_empty() { "nothing".to_string() } else { records.join(", ") })
}

fn record(pair: &Printed) -> Option<String> {
    let [key, value] = pair.parts() else { return None };
    Some(format!("{} is {}", short(key), version(value)))
}
