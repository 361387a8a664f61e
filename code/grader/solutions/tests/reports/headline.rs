//! Compares the first sentence of a report, which a property writes, with the trace.

use distsys::sim::trace::{Text, Trace, What};

/// Returns whether the nodes and quoted values of an explanation occur in the run, and a replica has what it is said to have.
pub(super) fn is_true(explanation: &str, trace: &Trace<Text>) -> bool {
    let mut quoted = explanation
        .split('"')
        .skip(1)
        .step_by(2)
        .filter(|it| !explanation.contains(&format!("should give {it:?}")));
    let occurs = |value| trace.records.iter().any(|it| format!("{:?}", it.what).contains(value));
    // A long explanation has lost its middle, so the text on each side of that gap must occur.
    quoted.all(|value| value.split(" … ").all(occurs))
        && explanation.split("node ").skip(1).all(|it| is_true_of_node(it, explanation, trace))
}

/// Checks a clause such as `B ends up with 2`.
fn is_true_of_node(clause: &str, explanation: &str, trace: &Trace<Text>) -> bool {
    let [letter @ b'A'..=b'Z', b' ', ..] = clause.as_bytes() else { return true };
    let node = u32::from(letter - b'A');
    let value = clause[2..].strip_prefix("has ").or(clause[2..].strip_prefix("ends up with "));
    let indications = trace.records.iter().filter_map(|it| match &it.what {
        What::Deliver { indication } => {
            Some((it.node.0, indication.strip_prefix("Holds { key: ")?))
        }
        _ => None,
    });
    let (Some(value), Some(_)) = (value, indications.clone().next()) else {
        return node < trace.nodes;
    };
    let own = indications.filter(|it| it.0 == node).filter_map(|it| it.1.split_once(", values: "));
    let held = own.rev().find(|(key, _)| explanation.contains(key)).map_or("[]", |it| it.1);
    match value.split([' ', ',', ':']).next().unwrap() {
        "nothing" => held.starts_with("[]"),
        "a" => held.starts_with("[None]"),
        value => held.contains(value),
    }
}
