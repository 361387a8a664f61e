//! Guarantees of a text of which every node has a copy (notes, sections 7.3 and 8.1).
//!
//! The properties that follow single characters require that all characters inserted in a run
//! differ.

use crate::shared_data::{correct, has_crash};
use crate::{Verdict, Violation, ms};
use contract::node::{NodeId, PerNode};
use contract::service::{Edit, Shows};
use simulator::trace::{Record, Terms, Trace, What};
use std::collections::{BTreeMap, BTreeSet};

/// Returns the last text that each correct node shows, which is empty if it shows none.
fn finally<V: Terms<Indication = Shows>>(trace: &Trace<V>) -> Vec<(NodeId, &str)> {
    let mut last = PerNode::new(trace.nodes, "");
    for record in &trace.records {
        if let What::Deliver { indication: Shows { text } } = &record.what {
            last[record.node] = text;
        }
    }
    correct(trace).map(|node| (node, last[node])).collect()
}

/// Convergence: eventually all correct nodes show the same text.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn convergence<V: Terms<Indication = Shows>>(trace: &Trace<V>) -> Verdict {
    let finally = finally(trace);
    let Some((first, text)) = finally.first() else { return Ok(()) };
    match finally.iter().find(|(_, other)| other != text) {
        None => Ok(()),
        Some((node, other)) => Err(Violation {
            explanation: format!(
                "in the end node {first} shows {text:?}, and node {node} shows {other:?}"
            ),
            records: Vec::new(),
        }),
    }
}

/// [Convergence](convergence), checked only in runs without a crash.
pub fn convergence_without_crash<V: Terms<Indication = Shows>>(trace: &Trace<V>) -> Verdict {
    if has_crash(trace) { Ok(()) } else { convergence(trace) }
}

/// Own edits: the first text that a node shows after its own edit is the previous text with that
/// edit, and without any other change.
pub fn own_edits<V: Terms<Request = Edit, Indication = Shows>>(trace: &Trace<V>) -> Verdict {
    let mut shown: PerNode<Vec<char>> = PerNode::new(trace.nodes, Vec::new());
    let mut wanted: PerNode<Option<(Edit, Vec<char>)>> = PerNode::new(trace.nodes, None);
    for (index, Record { at, node, what, .. }) in (0..).zip(&trace.records) {
        let now = &mut shown[*node];
        match what {
            What::Request { request, .. } => {
                if let Some(text) = edited(now, request) {
                    wanted[*node] = Some((*request, text));
                }
            }
            What::Deliver { indication: Shows { text } } => {
                let before = std::mem::replace(now, text.chars().collect());
                let Some((edit, wanted)) = wanted[*node].take() else { continue };
                if *now != wanted {
                    let [before, wanted] = [before, wanted].map(String::from_iter);
                    let explanation = format!(
                        "at {} node {node} had {before:?} and was asked to {}, which should give {wanted:?}, but it shows {text:?}",
                        ms(*at),
                        describe(edit)
                    );
                    return Err(Violation { explanation, records: vec![index] });
                }
            }
            _ => {}
        }
    }
    Ok(())
}

/// Describes an edit, such as `insert h at 1`.
fn describe(edit: Edit) -> String {
    match edit {
        Edit::Insert { index, value } => format!("insert {value} at {index}"),
        Edit::Delete { index } => format!("delete at {index}"),
    }
}

/// Returns the text with the edit applied, if its index exists.
fn edited(text: &[char], edit: &Edit) -> Option<Vec<char>> {
    let mut text = text.to_vec();
    match *edit {
        Edit::Insert { index, value } if index as usize <= text.len() => {
            text.insert(index as usize, value);
        }
        Edit::Delete { index } if (index as usize) < text.len() => _ = text.remove(index as usize),
        _ => return None,
    }
    Some(text)
}

/// Nothing lost: at the end every correct node shows each character that a correct node inserted
/// and no node deleted, and none that a correct node deleted.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn nothing_lost<V: Terms<Request = Edit, Indication = Shows>>(trace: &Trace<V>) -> Verdict {
    let finally = finally(trace);
    let is_correct = |node: &NodeId| finally.iter().any(|(it, _)| it == node);
    let mut shown: PerNode<Vec<char>> = PerNode::new(trace.nodes, Vec::new());
    let (mut inserted, mut deleted, mut gone) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    for Record { node, what, .. } in &trace.records {
        let now = &mut shown[*node];
        match what {
            What::Deliver { indication: Shows { text } } => *now = text.chars().collect(),
            What::Request { request, .. } if edited(now, request).is_some() => match request {
                Edit::Insert { value, .. } if is_correct(node) => {
                    inserted.insert(*value);
                }
                Edit::Insert { .. } => {}
                Edit::Delete { index } => {
                    deleted.insert(now[*index as usize]);
                    if is_correct(node) {
                        gone.insert(now[*index as usize]);
                    }
                }
            },
            _ => {}
        }
    }
    for (node, text) in &finally {
        let lost =
            inserted.iter().find(|&&value| !deleted.contains(&value) && !text.contains(value));
        let back = gone.iter().find(|&&value| text.contains(value));
        let wrong =
            lost.map(|value| format!("{value:?} is missing, but no node was asked to delete it"));
        let wrong = wrong
            .or_else(|| back.map(|value| format!("{value:?} was deleted, but is still present")));
        if let Some(wrong) = wrong {
            let explanation = format!("in the end node {node} shows {text:?}: {wrong}");
            return Err(Violation { explanation, records: Vec::new() });
        }
    }
    Ok(())
}

/// [Nothing lost](nothing_lost), checked only in runs without a crash.
pub fn nothing_lost_without_crash<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Edit, Indication = Shows>,
{
    if has_crash(trace) { Ok(()) } else { nothing_lost(trace) }
}

/// One order: if any node ever showed one character before another, no node ever shows them the
/// other way round.
pub fn one_order<V: Terms<Indication = Shows>>(trace: &Trace<V>) -> Verdict {
    if follows_an_order(trace) {
        return Ok(());
    }
    let mut before: BTreeMap<(char, char), (NodeId, &str)> = BTreeMap::new();
    for (index, Record { node, what, .. }) in (0..).zip(&trace.records) {
        let What::Deliver { indication: Shows { text } } = what else { continue };
        for (i, first) in text.char_indices() {
            for second in text[i..].chars().skip(1) {
                if let Some((other, earlier)) = before.get(&(second, first)) {
                    let explanation = format!(
                        "node {other} showed {earlier:?}, and node {node} shows {text:?}, where {first:?} and \
                         {second:?} have changed places"
                    );
                    return Err(Violation { explanation, records: vec![index] });
                }
                before.entry((first, second)).or_insert((*node, text));
            }
        }
    }
    Ok(())
}

/// Returns whether all texts agree with one order of all characters, so that no two characters ever
/// change places. Fast for long texts, because it looks only at neighbours, and only where a text
/// changes.
fn follows_an_order<V: Terms<Indication = Shows>>(trace: &Trace<V>) -> bool {
    let mut shown: PerNode<Vec<char>> = PerNode::new(trace.nodes, Vec::new());
    let mut neighbours: BTreeSet<(char, char)> = BTreeSet::new();
    for Record { node, what, .. } in &trace.records {
        let What::Deliver { indication: Shows { text } } = what else { continue };
        let now: Vec<char> = text.chars().collect();
        let before = std::mem::replace(&mut shown[*node], now.clone());
        let start = now.iter().zip(&before).take_while(|(a, b)| a == b).count();
        let end = now[start..].iter().rev().zip(before[start..].iter().rev());
        let end = now.len() - end.take_while(|(a, b)| a == b).count();
        let changed = &now[start.saturating_sub(1)..(end + 1).min(now.len())];
        neighbours.extend(changed.windows(2).map(|pair| (pair[0], pair[1])));
    }
    has_no_cycle(&neighbours)
}

/// Returns whether the steps contain no cycle. Removes characters without incoming steps until none
/// is left.
fn has_no_cycle(steps: &BTreeSet<(char, char)>) -> bool {
    let mut arriving: BTreeMap<char, usize> = BTreeMap::new();
    for (from, to) in steps {
        arriving.entry(*from).or_default();
        *arriving.entry(*to).or_default() += 1;
    }
    let mut free: Vec<char> =
        arriving.iter().filter(|(_, count)| **count == 0).map(|(&value, _)| value).collect();
    let mut left = arriving.len();
    while let Some(from) = free.pop() {
        left -= 1;
        for (_, to) in steps.range((from, char::MIN)..=(from, char::MAX)) {
            if let Some(count) = arriving.get_mut(to) {
                *count -= 1;
                free.extend((*count == 0).then_some(*to));
            }
        }
    }
    left == 0
}
