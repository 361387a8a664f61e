//! Chooses the events on which a report focuses, and ranks the others by how directly they lead to these.

use super::Broken;
use super::effect::Action;
use super::entry::{Entry, Focus};
use super::history::History;
use super::state::Change;
use super::survey::Survey;
use distsys::sim::trace::What;
use std::collections::{BTreeMap, BTreeSet};

/// The distance of an entry that leads to none in focus.
const FAR: usize = 24;
/// The number of entries that are shown even if they are far.
const FEWEST: usize = 8;

/// Focuses on the event that breaks a safety guarantee, and the last earlier one whose result the violation cites.
pub(super) fn focus_on_conflict(history: &History, cited: &BTreeSet<usize>, entries: &mut [Entry]) {
    let has = |entry: &Entry, record: &usize| {
        entry.event.is_some_and(|it| history.events[it].results.contains(record))
    };
    let mut events = entries.iter_mut().rev().filter(|entry| entry.event.is_some());
    let Some(last) = events.next() else { return };
    if !cited.last().is_some_and(|it| *it == last.record || has(last, it)) {
        last.focus = Some(Focus::Last);
        return;
    }
    last.focus = Some(Focus::Breaks);
    if let Some(earlier) = events.find(|entry| cited.iter().any(|it| has(entry, it))) {
        earlier.focus = Some(Focus::Conflicts);
    }
}

/// Focuses on the last event in which a node reacts to a fault, because the shrinker has left only the faults that keep
/// something from happening, or else on the last change of a state. No event of a standstill is known to be wrong.
pub(super) fn focus_on_standstill(entries: &mut [Entry]) {
    let last =
        |is_it: fn(&Entry) -> bool| entries.iter().rposition(|it| !it.is_endless && is_it(it));
    let place = last(|it| it.is_recovery || it.is_out_of_order && it.news().next().is_some())
        .or(last(|it| it.news().next().is_some()))
        .or(last(|it| it.event.is_some()));
    if let Some(place) = place {
        entries[place].focus = Some(Focus::Last);
    }
}

/// Returns the entries that are worth a place on the screen, the most telling first. Of similar entries, each further one
/// counts for less. In a standstill, the exchange that repeats and the last timer that did nothing come first. So does
/// an exchange whose loss the violation needs.
pub(super) fn ranked<'a>(
    history: &History,
    survey: &Survey,
    cited: &BTreeSet<usize>,
    entries: &'a [Entry],
    broken: &Broken,
) -> Vec<&'a Entry> {
    let is_standstill = broken.is_liveness;
    let before_losses: BTreeSet<_> =
        broken.needed.iter().flat_map(|it| it.events(history)).collect();
    let mut ranks: Vec<_> =
        distances(history, cited, entries).into_iter().zip(entries).rev().collect();
    let is_idle_timer =
        |it: &&Entry| matches!(history.what(it.record), What::Timeout { .. }) && it.does_nothing();
    let idle_timer =
        entries.iter().rfind(is_idle_timer).filter(|_| is_standstill).map(|it| it.record);
    for (rank, entry) in &mut ranks {
        let is_quiet = entry.effects.iter().all(|it| matches!(it.action, Action::SetTimer { .. }));
        *rank = match history.what(entry.record) {
            What::Start if entries.len() > history.trace.nodes as usize + 1 => 2 * FAR,
            _ if before_losses.contains(&entry.record) => 0,
            What::Timeout { .. } if entry.is_endless && is_quiet => FAR,
            _ if entry.is_endless => usize::from(!entry.does_nothing()),
            _ if Some(entry.record) == idle_timer => 0,
            What::Pause | What::Resume => 2,
            _ if entry.event.is_none() => (*rank).min(7),
            _ if entry.is_recovery || entry.crash.is_some() || entry.is_out_of_order => {
                rank.div_ceil(3)
            }
            _ => *rank,
        };
    }
    ranks.sort_by_key(|it| it.0);
    let mut seen = BTreeMap::new();
    for (rank, entry) in &mut ranks {
        let kind = entry.event.map(|index| &survey.kinds[index]);
        let earlier = seen.entry((kind, entry.is_out_of_order)).or_insert(0);
        *rank += *earlier * if entry.is_endless { 6 } else { 1 };
        *earlier += 1;
    }
    ranks.sort_by_key(|(rank, entry)| (entry.focus.is_none(), !entry.is_origin, *rank));
    let near = ranks.into_iter().enumerate().filter(|(place, (rank, entry))| {
        entry.focus.is_some()
            || entry.is_origin
            || *rank < if *place < FEWEST { 2 * FAR } else { FAR / 2 }
    });
    near.map(|(_, (_, entry))| entry).collect()
}

/// Returns the distance of each entry from those that are in focus or cited. It follows packets and timers to their origins,
/// and the fields of a node to their last changes.
fn distances(history: &History, cited: &BTreeSet<usize>, entries: &[Entry]) -> Vec<usize> {
    let mut distances = vec![FAR; entries.len()];
    for (place, entry) in entries.iter().enumerate().rev() {
        let results = entry.event.iter().flat_map(|&index| &history.events[index].results);
        if entry.focus.is_some() || results.chain([&entry.record]).any(|it| cited.contains(it)) {
            distances[place] = 0;
        } else if entry.is_endless {
            distances[place] = distances[place].min(4);
        }
        let (own, earlier) = (distances[place], entries[..place].iter().enumerate().rev());
        let earlier = earlier.filter(|(_, it)| it.event.is_some());
        if let Some(origin) = history.sending(entry.record).or(history.setting(entry.record))
            && let node = history.trace.records[origin].node
            && let Some((at, _)) =
                earlier.clone().find(|(_, it)| it.node == node && it.record < origin)
        {
            distances[at] = distances[at].min(own + 2);
        }
        let earlier = earlier.filter(|(_, it)| it.node == entry.node);
        // An event that has taken back a change explains why the field can change again.
        for Change { path, .. } in entry.news().filter(|it| it.old.parse::<u64>().is_err()) {
            let mut changes = earlier
                .clone()
                .filter_map(|(at, it)| Some((at, it.news().find(|it| it.path == *path)?)));
            if let Some(((at, last), (_, before))) = changes.next().zip(changes.next())
                && last.new == before.old
            {
                distances[at] = distances[at].min(own + 1);
            }
        }
        let (mut changed, mut steps) = (BTreeSet::new(), 1);
        for (at, other) in earlier {
            let known = changed.len();
            changed.extend(other.news().map(|it| &it.path));
            if changed.len() > known {
                steps += 1;
                distances[at] = distances[at].min(own + steps);
            }
        }
    }
    distances
}
