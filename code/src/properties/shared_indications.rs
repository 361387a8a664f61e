//! Guarantees about single indications of a map or a text: what they list, and when they come.

use crate::Verdict;
use crate::shared_outcomes::{OfMap, OfText, broken};
use contract::layer::{PerNode, Value};
use contract::service::{Edit, Holds, MapRequest, Shows};
use simulator::trace::What;

/// Checks that a key has at most one value.
pub fn has_one_value<K: Value + Ord, V: Value>(trace: &OfMap<K, V>) -> Verdict {
    for (index, record) in (0..).zip(&trace.records) {
        if let What::Deliver { indication: Holds { key, values } } = &record.what
            && values.len() > 1
        {
            let (node, count) = (record.node, values.len());
            return broken(format!("node {node} indicates {count} values for {key:?}"), [index]);
        }
    }
    Ok(())
}

/// Checks that no value is listed more often than it was set.
pub fn is_listed_once<K: Value + Ord, V: Value + Ord>(trace: &OfMap<K, V>) -> Verdict {
    for (index, record) in (0..).zip(&trace.records) {
        let What::Deliver { indication: Holds { key, values } } = &record.what else { continue };
        for value in values {
            let listed = values.iter().filter(|it| *it == value).count();
            if listed > 1 && (1..listed).contains(&times_set(trace, index, (key, value))) {
                let what = format!("lists {value:?} for {key:?} more often than it was set");
                return broken(format!("node {} {what}", record.node), [index]);
            }
        }
    }
    Ok(())
}

/// Counts the requests before a record that set a key to a value.
fn times_set<K: Value + Ord, V: Value>(trace: &OfMap<K, V>, before: u64, entry: (&K, &V)) -> usize {
    let mut count = 0;
    for record in &trace.records[..before as usize] {
        if let What::Request { request: MapRequest::Set { key, value }, .. } = &record.what {
            count += usize::from((key, value) == entry);
        }
    }
    count
}

/// Checks that a node does not wait for other nodes before it shows its own edit.
pub fn shows_at_once(trace: &OfText) -> Verdict {
    let mut shown = PerNode::new(trace.nodes, "");
    for (number, record) in trace.records.iter().enumerate() {
        let node = record.node;
        let length = || shown[node].chars().count() as u64;
        match &record.what {
            What::Request { request: Edit::Insert { index, .. }, .. } if *index <= length() => {}
            What::Request { request: Edit::Delete { index }, .. } if *index < length() => {}
            What::Deliver { indication: Shows { text } } => {
                shown[node] = text;
                continue;
            }
            _ => continue,
        }
        let now = trace.records[number..].iter().take_while(|it| it.at == record.at);
        let mut own = now.filter(|it| it.node == node).map(|it| &it.what);
        if !own.any(|it| matches!(it, What::Deliver { .. } | What::Crash { .. } | What::Pause)) {
            let explanation = format!("node {node} gets an edit, but does not show it at once");
            return broken(explanation, [number as u64]);
        }
    }
    Ok(())
}
