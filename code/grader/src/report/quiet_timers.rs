//! Finds timers that change a node's state without a packet or an indication that the picture shows. Pictures leave such
//! a timer out, or fold it into a repetition, although it may be the cause of a failure.

use distsys::draw::story::{Story, Times};
use distsys::scenarios::{Run, Scenario};
use distsys::sim::Move;
use distsys::sim::trace::{Text, Trace, What};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The greatest number of notes.
const MOST: usize = 4;
/// The greatest size of all states that are compared, in bytes. After that, only a store counts as a change.
const MOST_BYTES: usize = 8 << 20;

/// Returns the record of each such timer's last change, with a line about it. Timers that seldom change anything are
/// preferred.
pub(crate) fn notes(scenario: &Scenario, run: &Run, trace: &Trace<Text>) -> Vec<(usize, String)> {
    let Ok(mut world) = scenario.open(run) else { return Vec::new() };
    let (mut changes, mut bytes) = (BTreeMap::new(), 0);
    let hidden = Story::drawn(trace, &scenario.style).hidden;
    for (index, record) in trace.records.iter().enumerate() {
        let What::Timeout { timer, .. } = &record.what else { continue };
        let later = trace.records.iter().enumerate().skip(index + 1);
        let mut effects = later.take_while(|(_, it)| it.cause == Some(index as u64));
        let mut drawn = effects.clone().filter(|(index, _)| !hidden.contains(index));
        if drawn.any(|(_, it)| {
            matches!(it.what, What::Send { .. } | What::Deliver { .. } | What::Crash { .. })
        }) {
            continue;
        }
        let has_room = bytes < MOST_BYTES;
        let mut state_after = |records| {
            while world.records() < records && world.play(Move::Next).is_ok() {}
            world.state(record.node).inspect(|state| bytes += state.len())
        };
        let stores = effects.any(|(_, it)| matches!(it.what, What::Store { .. }));
        if stores || has_room && state_after(index) != state_after(index + 1) {
            let (count, last) = changes.entry((record.node, timer)).or_insert((0, index));
            (*count, *last) = (*count + 1, index);
        }
    }
    let mut changes: Vec<_> = changes.into_iter().collect();
    changes.sort_by_key(|&(_, (count, last))| (count, Reverse(last)));
    let (times, style) = (Times::of(trace), &scenario.style);
    let wide = trace.records.iter().map(|it| times.ms(it.at).len()).max().unwrap_or(0);
    let notes = changes.into_iter().take(MOST).map(|((node, timer), (_, last))| {
        let (at, timer, node) =
            (times.ms(trace.records[last].at), (style.label)(timer), style.name(node));
        (
            last,
            format!("{at:>wide$}  the timer \"{timer}\" expires at {node}, and changes its state"),
        )
    });
    notes.collect()
}
