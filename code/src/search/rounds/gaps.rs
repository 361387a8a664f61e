//! The events in which a node sends or answers before it stores. A crash in between makes it forget what it has said.

use simulator::erased::Erased;
use simulator::{Record, What};
use std::collections::BTreeMap;

/// A place between two effects of an event.
#[derive(Clone, Copy)]
pub(super) struct Gap {
    /// The index of the event in the log of its execution.
    pub(super) event: usize,
    /// The number of effects before the store.
    pub(super) effects: u32,
    /// The kind of the event.
    pub(super) kind: u64,
}

/// Returns the number of effects before each store that follows a packet or an indication, in the records of one event.
pub(super) fn places(records: &[Record<Erased>]) -> Vec<u32> {
    let (mut places, mut done, mut has_shown) = (Vec::new(), 0, false);
    for record in records {
        match record.what {
            What::Send { .. } | What::Deliver { .. } => has_shown = true,
            What::Store { .. } => places.extend(std::mem::take(&mut has_shown).then_some(done)),
            What::SetTimer { .. } | What::CancelTimer { .. } => {}
            _ => continue,
        }
        done += 1;
    }
    places
}

/// How often each kind of gap has been seen, and how often a node has crashed in it.
#[derive(Default)]
pub(super) struct Gaps(BTreeMap<(u64, u32), (u64, u64)>);

impl Gaps {
    /// Counts these gaps, and returns the one whose kind has had the fewest crashes, unless all have had their share. Most
    /// gaps are harmless, so the share of a kind shrinks as it is seen again and again.
    pub(super) fn choose(&mut self, seen: &[Gap]) -> Option<Gap> {
        let key = |gap: &Gap| (gap.kind, gap.effects);
        for gap in seen {
            self.0.entry(key(gap)).or_default().0 += 1;
        }
        let gap = *seen.iter().min_by_key(|gap| self.0[&key(gap)].1)?;
        let (sightings, crashes) = self.0.get_mut(&key(&gap))?;
        let is_due = *crashes * *crashes <= 16 * *sightings;
        *crashes += u64::from(is_due);
        is_due.then_some(gap)
    }
}
