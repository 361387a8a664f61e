//! Rules about packets that arrive more than once.

use super::Clue;
use super::case::{Case, Cause, Event};
use super::source::Site;
use distsys::sim::PacketId;

/// The number of repetitions from which a sender is taken to repeat for ever.
const OFTEN: usize = 5;

fn packet(event: &Event) -> Option<PacketId> {
    match event.cause {
        Cause::Packet(id) => Some(id),
        _ => None,
    }
}

/// Returns the line that makes an event count: the one that decides on its first store, or else the one that changes
/// the state.
pub(super) fn acts(case: &Case, event: &Event) -> Option<Site> {
    let changed = event.changed();
    let writer =
        || case.writer(event, changed.iter().filter_map(|path| path.last()).map(|it| &**it));
    match event.first("Store").or(event.first("Indicate")) {
        Some(effect) => case.sole_decider(event, effect),
        None => writer().filter(|site| case.conditions(*site).is_empty()),
    }
}

/// The second copy of a packet changes a node's state again.
pub(super) fn repeat_counts(case: &Case) -> Option<Clue> {
    case.events.iter().filter(|event| event.changes_state()).find_map(|event| {
        let id = packet(event)?;
        // Equal heartbeats are separate messages, but a repeated packet about a transaction is not.
        let is_copy = |it: &&Event| {
            let is_same = |it: PacketId| it.ordinal == id.ordinal || case.guarantee.starts_with("atomic_commit");
            it.moves < event.moves && it.text == event.text && packet(it).is_some_and(|it| it.from == id.from && is_same(it))
        };
        let first = case.at(event.node).rfind(is_copy)?;
        let is_again = first.changes_state() && !case.recovers_between(first, event);
        (is_again && !case.is_never && case.is_kept_without(event)).then_some(())?;
        let evidence = format!(
            "{} has already handled this packet, and the second copy changes its state again. Without that copy, the run keeps the guarantee.",
            case.name(event.node)
        );
        Clue::at(event, acts(case, event), evidence)
    })
}

/// A node answers a packet once. The answer is lost, and it ignores all repetitions.
pub(super) fn repeat_ignored(case: &Case) -> Option<Clue> {
    let mut answered = case.events.iter().filter(|it| case.is_never && it.changes_state());
    answered.find_map(|event| {
        let from = packet(event)?.from;
        let to_sender = format!("to: {from:?},");
        let answer = event.effects.iter().find(|it| it.of("Request").is_some_and(|it| it.contains(&to_sender)))?;
        let is_repeat = |it: &&Event| {
            it.moves > event.moves && it.text == event.text && packet(it).is_some_and(|it| it.from == from)
        };
        let repeats: Vec<_> = case.at(event.node).filter(is_repeat).collect();
        let is_ignored = |it: &&Event| it.effects.is_empty() && !it.changes_state();
        (repeats.len() >= OFTEN && repeats.iter().all(is_ignored)).then_some(())?;
        let text = answer.of("Request")?;
        let has_arrived = |it: &Event| it.moves > event.moves && packet(it).is_some() && text.contains(&it.text);
        (!case.at(from).any(has_arrived) && !case.recovers_between(event, repeats[0])).then_some(())?;
        let site = case.gate(event, answer);
        let (node, from) = (case.name(event.node), case.name(from));
        let evidence = format!(
            "This line leads to the answer of {node} to the first copy of this packet, but the answer does not arrive. {from} repeats the packet again and again, and {node} never answers it again."
        );
        Clue::at(repeats[0], site, evidence)
    })
}
