//! Marks the events that make a run wrong, and ranks the others by how directly they lead to these.

use super::effect::Action;
use super::entry::Entry;
use super::history::History;
use super::state::Change;
use super::survey::Survey;
use distsys::sim::trace::What;
use std::collections::{BTreeMap, BTreeSet};

/// The distance of an entry that leads to no marked one.
const FAR: usize = 24;
/// The number of entries that are shown even if they are far.
const FEWEST: usize = 8;

/// Marks the event that breaks a safety guarantee, and the last earlier one whose result the violation cites.
pub(super) fn mark_conflict(history: &History, cited: &BTreeSet<usize>, entries: &mut [Entry]) {
    let has = |entry: &Entry, record: &usize| {
        entry.event.is_some_and(|it| history.events[it].results.contains(record))
    };
    let mut events = entries.iter_mut().rev().filter(|entry| entry.event.is_some());
    let Some(last) = events.next() else { return };
    if !cited.last().is_some_and(|it| *it == last.record || has(last, it)) {
        last.mark = Some("the last event before the violation");
        return;
    }
    last.mark = Some("the guarantee is broken here");
    if let Some(earlier) = events.find(|entry| cited.iter().any(|it| has(entry, it))) {
        earlier.mark = Some("this conflicts with the final event");
    }
}

/// Marks the last event that a fault affects, because the shrinker has left only the faults that keep something from
/// happening. If there is none, marks the last new change of a state.
pub(super) fn mark_standstill(entries: &mut [Entry]) {
    let last =
        |is_it: fn(&Entry) -> bool| entries.iter().rposition(|it| !it.is_endless && is_it(it));
    let late = Some("the guarantee fails after this late or repeated packet");
    let recovery = last(|it| it.is_recovery).zip(Some("the guarantee fails after this recovery"));
    // The packets of a lower layer are not listed.
    let shows_loss = |it: &Entry| it.loses && it.effects.iter().any(|it| it.is_lost);
    let losses = entries.iter().enumerate().filter(|(_, it)| shows_loss(it) && !it.is_endless);
    let loss = losses.max_by_key(|(_, it)| it.news().count());
    let candidates = [
        recovery.max(last(|it| it.is_out_of_order && it.news().next().is_some()).zip(late)),
        loss.map(|it| it.0).zip(Some("the guarantee fails after this loss of a packet")),
        last(|it| it.is_out_of_order).zip(late),
        last(|it| it.news().next().is_some())
            .or(last(|it| it.event.is_some()))
            .zip(Some("the guarantee fails after this event")),
    ];
    if let Some((place, mark)) = candidates.into_iter().flatten().next() {
        entries[place].mark = Some(mark);
    }
}

/// Returns the entries that are worth a place on the screen, the most telling first. Of similar entries, each further one
/// counts for less.
pub(super) fn ranked<'a>(
    history: &History,
    survey: &Survey,
    cited: &BTreeSet<usize>,
    entries: &'a [Entry],
) -> Vec<&'a Entry> {
    let mut ranks =
        Vec::from_iter(distances(history, cited, entries).into_iter().zip(entries).rev());
    for (rank, entry) in &mut ranks {
        let is_quiet = entry.effects.iter().all(|it| matches!(it.action, Action::SetTimer(_)));
        *rank = match history.what(entry.record) {
            What::Start if entries.len() > history.trace.nodes as usize + 1 => 2 * FAR,
            What::Timeout { .. } if entry.is_endless && is_quiet => FAR,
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
    ranks.sort_by_key(|(rank, entry)| (entry.mark.is_none(), *rank));
    let near = ranks.into_iter().enumerate().filter(|(place, (rank, entry))| {
        entry.mark.is_some() || *rank < if *place < FEWEST { 2 * FAR } else { FAR / 2 }
    });
    near.map(|(_, (_, entry))| entry).collect()
}

/// Returns the distance of each entry from those that are marked or cited. It follows packets and timers to their origins,
/// and the fields of a node to their last changes.
fn distances(history: &History, cited: &BTreeSet<usize>, entries: &[Entry]) -> Vec<usize> {
    let mut distances = vec![FAR; entries.len()];
    for (place, entry) in entries.iter().enumerate().rev() {
        let results = entry.event.iter().flat_map(|&index| &history.events[index].results);
        if entry.mark.is_some() || results.chain([&entry.record]).any(|it| cited.contains(it)) {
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
