//! Configurations that a search has met.

use super::part::SetSizes;
use super::tables::{Counts, Index, NONE, hash};

/// Configuration of a search, except for its set of open operations, which [`Seen`] stores.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Configuration {
    /// Number of returns passed.
    pub(super) level: u32,
    /// Number of the state.
    pub(super) state: u32,
    /// Number of the entry in [`Counts`] for the pending operations used.
    pub(super) used: u32,
    /// Last entry in the log of operations that took effect.
    pub(super) tail: u32,
}

/// All configurations met, except those that are in no respect better than an earlier one.
pub(super) struct Seen {
    words: SetSizes,
    configurations: Vec<Configuration>,
    /// For each configuration, the previous one that differs only in its reads and in the pending
    /// operations used.
    before: Vec<u32>,
    /// For each configuration, the open operations that took effect: first those that change the
    /// state, then the reads.
    sets: Vec<u64>,
    /// The last of all configurations that differ only in these two respects.
    last: Index,
}

impl Seen {
    /// Creates an empty table with room for `likely` configurations.
    pub(super) fn new(words: SetSizes, likely: usize) -> Self {
        Seen {
            words,
            configurations: Vec::with_capacity(likely),
            before: Vec::with_capacity(likely),
            sets: Vec::with_capacity(likely * (words.changes + words.looks)),
            last: Index::with_room_for(likely),
        }
    }

    /// Adds a configuration and returns its number, or `None` if one at least as good was met
    /// before.
    pub(super) fn enter(&mut self, it: Configuration, set: &[u64], counts: &Counts) -> Option<u32> {
        let (changes, looks) = set.split_at(self.words.changes);
        let (configurations, sets) = (&self.configurations, &self.sets);
        let width = set.len();
        let set_of = |number: u32| &sets[number as usize * width..][..width];
        let equal = |number: u32| {
            let other = &configurations[number as usize];
            (other.level, other.state) == (it.level, it.state)
                && set_of(number)[..changes.len()] == *changes
        };
        let last = self.last.at(hash(&(it.level, it.state, changes)), equal);
        let mut other = *last;
        while other != NONE {
            let looked = &set_of(other)[changes.len()..];
            let has_looked = looks.iter().zip(looked).all(|(new, old)| new & !old == 0);
            if has_looked && counts.at_most(configurations[other as usize].used, it.used) {
                return None;
            }
            other = self.before[other as usize];
        }
        let number = self.configurations.len() as u32;
        self.before.push(std::mem::replace(last, number));
        self.configurations.push(it);
        self.sets.extend_from_slice(set);
        Some(number)
    }

    pub(super) fn get(&self, number: u32) -> (Configuration, &[u64]) {
        let width = self.words.changes + self.words.looks;
        let set = &self.sets[number as usize * width..][..width];
        (self.configurations[number as usize], set)
    }

    pub(super) fn all(&self) -> &[Configuration] {
        &self.configurations
    }

    pub(super) fn bytes(&self) -> u64 {
        // The index has at most 2⅔ slots of 8 bytes for each configuration.
        let each = size_of::<Configuration>() + size_of::<u32>() + 24;
        (self.configurations.len() * each + size_of_val(&*self.sets)) as u64
    }
}
