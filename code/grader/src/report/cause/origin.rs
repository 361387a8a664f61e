//! Finds the event and the effect that cause an event in focus: the setting of its timer, the sending of its packet, or the
//! crash before its recovery.

use super::effect::{Action, Effect};
use super::entry::Entry;
use super::history::History;
use distsys::sim::trace::What;
use std::collections::BTreeSet;

/// Returns the record of the event that sets the timer, or sends the packet, of the event with this record.
fn origin(history: &History, record: usize) -> Option<usize> {
    let records = &history.trace.records;
    let effect = match history.what(record) {
        What::Timeout { .. } => records[record].cause? as usize,
        _ => history.sending(record)?,
    };
    Some(records[effect].cause? as usize)
}

/// Returns the records of the events that cause those in focus, and have no entry.
pub(super) fn missing(history: &History, entries: &[Entry]) -> BTreeSet<usize> {
    let in_focus = entries.iter().filter(|it| it.focus.is_some());
    let origins = in_focus.filter_map(|it| origin(history, it.record));
    origins.filter(|record| entries.iter().all(|it| it.record != *record)).collect()
}

/// Marks the entries and the effects that cause those in focus.
pub(super) fn mark(history: &History, entries: &mut [Entry]) {
    for place in 0..entries.len() {
        let (earlier, later) = entries.split_at_mut(place);
        let entry = &later[0];
        if entry.focus.is_none() {
            continue;
        }
        if entry.is_recovery {
            let crashes = |it: &Entry| {
                it.crash.is_some() || matches!(history.what(it.record), What::Crash { .. })
            };
            if let Some(crash) = earlier.iter_mut().rfind(|it| it.node == entry.node && crashes(it))
            {
                crash.is_origin = true;
            }
        }
        let record = origin(history, entry.record);
        let Some(source) = earlier.iter_mut().find(|it| Some(it.record) == record) else {
            continue;
        };
        // A timer that is set twice in one event expires as it was set last.
        let effect = source.effects.iter().rposition(|it| causes(history, it, entry));
        // Above another layer, the packet may be that layer's own.
        if let Some(effect) = effect {
            source.causes.push(effect);
            source.is_origin = true;
        }
    }
}

/// Returns whether the effect sets the timer of this entry, or sends its packet.
fn causes(history: &History, effect: &Effect, entry: &Entry) -> bool {
    let receives = |packet: &str| entry.head.contains(&format!("{packet} from "));
    match (&effect.action, &entry.timer) {
        (Action::SetTimer { timer, .. }, Some(expired)) => timer == expired,
        (Action::Send(packet), None) => {
            receives(packet) && effect.receivers.contains(&history.name(entry.node))
        }
        (Action::Other(text), None) => text.strip_prefix("broadcast ").is_some_and(receives),
        _ => false,
    }
}
