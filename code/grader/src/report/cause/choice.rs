//! Chooses the events to list, and a title that is true of them.

use super::history::History;
use super::slice::{Slice, slice};
use super::survey::Survey;
use distsys::layer::Time;
use distsys::scenarios::AnyWorld;
use distsys::sim::trace::{Loss, What};
use std::collections::{BTreeMap, BTreeSet};

/// The greatest number of events in a slice.
const MOST_EVENTS: usize = 1_000;
/// Of the events of one kind at one node, this many of the first and of the last are listed.
const ALIKE: usize = 6;

pub(super) const OF_A_SLICE: &str = "The events on which this depends:";

pub(super) struct Choice {
    /// The indexes of the events.
    pub(super) events: BTreeSet<usize>,
    pub(super) title: &'static str,
    /// Whether the violation depends on each of them.
    pub(super) is_slice: bool,
    /// Those of them that stand for events which go on until the end of the run.
    pub(super) endless: BTreeSet<usize>,
}

/// Returns the events on which a violation of safety depends, if they break the guarantee without the others. They do not
/// if a part of the violation is that a node ignores a packet.
pub(super) fn confirmed_slice(
    history: &History,
    survey: &Survey,
    cited: &BTreeSet<usize>,
    world: &mut dyn AnyWorld,
    guarantee: &str,
) -> Option<Choice> {
    let whole = violation(history, &(0..history.events.len()).collect(), world, guarantee)?;
    // A stale read cites only itself, and depends on no packet of the write that it misses.
    let is_visible =
        |it: &usize| matches!(history.what(*it), What::Request { .. } | What::Deliver { .. });
    let visible = (0..*cited.last()?).filter(is_visible).collect();
    for records in [cited, &(cited | &visible)] {
        let Slice { events, is_whole } = slice(history, records, survey.size);
        if survey.noticed(&events).len() <= MOST_EVENTS
            && is_whole
            && violation(history, &events, world, guarantee).as_ref() == Some(&whole)
        {
            return Some(Choice {
                events,
                title: OF_A_SLICE,
                is_slice: true,
                endless: BTreeSet::new(),
            });
        }
    }
    None
}

/// Judges a trace that has only these events, and returns the explanation of its violation.
fn violation(
    history: &History,
    events: &BTreeSet<usize>,
    world: &mut dyn AnyWorld,
    guarantee: &str,
) -> Option<String> {
    let mut trace = history.trace.clone();
    for (index, event) in history.events.iter().enumerate() {
        if !events.contains(&index) && !matches!(history.what(event.record), What::Start) {
            for &record in event.results.iter().chain([&event.record]) {
                trace.records[record].what = match *history.what(record) {
                    What::Receive { id, .. } => What::Lose { id, why: Loss::Network },
                    // An empty store has no effect, and the other records keep their numbers.
                    _ => What::Store { changes: Vec::new() },
                };
            }
        }
    }
    world.simulator()?.trace = Some(trace);
    Some(world.breaks(guarantee, false)?.explanation)
}

/// Returns examples of each kind of event at each node, because the mistake may be something that an event omits. Events
/// after the time `late` are taken to go on for ever.
pub(super) fn overview(
    history: &History,
    survey: &Survey,
    cited: &BTreeSet<usize>,
    late: Time,
) -> Choice {
    let all = survey.noticed(&(0..history.events.len()).collect());
    let (mut events, mut endless, mut alike) =
        (BTreeSet::new(), BTreeSet::new(), BTreeMap::<_, Vec<_>>::new());
    for &index in &all {
        let event = &history.events[index];
        alike.entry((event.node, &survey.kinds[index])).or_default().push(index);
        let is_cited = event.results.iter().chain([&event.record]).any(|it| cited.contains(it));
        events.extend(is_cited.then_some(index));
    }
    let is_early = |index: &usize| history.trace.records[history.events[*index].record].at <= late;
    for mut series in alike.into_values() {
        let early = series.partition_point(is_early);
        if series.len() >= early + 2 {
            endless.insert(series[early]);
            series.truncate(early.min(2 * ALIKE));
        }
        series.retain(|index| !survey.repetitions.contains(index));
        events.extend(series.iter().take(ALIKE).chain(series.iter().rev().take(ALIKE)));
    }
    events.extend(&endless);
    let title =
        if events == all { "All events of your nodes:" } else { "A selection of the events:" };
    Choice { events, title, is_slice: false, endless }
}
