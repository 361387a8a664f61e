//! Bounds of a search, and a record of those that cut it off.

use crate::{Condition, Explorable, Explored, GlobalState};
use contract::facts::{FactValue, TERM};
use contract::layer::*;
use std::fmt;
use std::sync::atomic::{AtomicU32, Ordering};

/// Bounds of a search. States beyond them are not explored, and the [`Report`](super::Report)
/// says so.
///
/// The number of crashes is no bound but part of the question: it is in [`Explored`].
#[derive(Clone, Debug)]
pub struct Bounds<N: Explorable> {
    /// Maximum length of a run, from the start of the search.
    pub steps: Option<u32>,
    /// Maximum number of packets sent; over fair-loss links, only different ones count.
    pub sent: Option<u32>,
    /// Maximum number of packets in flight at a time; over fair-loss links, all that were sent
    /// count.
    pub under_way: Option<u32>,
    /// Highest [`TERM`] of any node that is up.
    pub term: Option<u64>,
    /// Maximum number of steps taken from all states together. The search ends soon after.
    pub work: Option<u64>,
    /// Other limits, with their names: the search continues only from states in which all of
    /// them hold.
    pub within: Vec<(&'static str, Condition<N>)>,
}

impl<N: Explorable> Default for Bounds<N> {
    fn default() -> Self {
        Bounds { steps: None, sent: None, under_way: None, term: None, work: None, within: vec![] }
    }
}

/// Bound that cut a search off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Bound {
    /// [`Bounds::steps`].
    Steps,
    /// [`Bounds::sent`].
    Sent,
    /// [`Bounds::under_way`].
    UnderWay,
    /// [`Bounds::term`].
    Term,
    /// [`Explored::timeouts`].
    Timeouts,
    /// [`Bounds::work`].
    Work,
    /// [`Explored::ticks`].
    Time,
    /// One of [`Bounds::within`].
    Within(&'static str),
}

impl fmt::Display for Bound {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(match self {
            Bound::Steps => "steps",
            Bound::Sent => "packets sent",
            Bound::UnderWay => "packets in flight",
            Bound::Term => "terms",
            Bound::Timeouts => "timeouts",
            Bound::Work => "work",
            Bound::Time => "time",
            Bound::Within(name) => name,
        })
    }
}

/// All bounds without a name of their own.
const PLAIN: [Bound; 7] = [
    Bound::Steps,
    Bound::Sent,
    Bound::UnderWay,
    Bound::Term,
    Bound::Timeouts,
    Bound::Work,
    Bound::Time,
];

/// Bounds that have cut the search off, as bits: those of `PLAIN`, then those of
/// [`Bounds::within`]. Bits are only ever added, so the order of the threads does not matter.
#[derive(Debug, Default)]
pub(super) struct Cut(AtomicU32);

impl Cut {
    pub(super) fn clear(&self) {
        self.0.store(0, Ordering::Relaxed);
    }
    fn add(&self, bit: usize) {
        self.0.fetch_or(1 << bit.min(31), Ordering::Relaxed);
    }
}

impl<N: Explorable> Explored<N> {
    /// Records that this bound cut the search off.
    pub(super) fn cut_by(&self, bound: Bound) {
        let bit = PLAIN.iter().position(|&plain| plain == bound);
        self.cut.add(bit.unwrap_or(PLAIN.len()));
    }
    /// Returns the bounds that have cut the search off so far.
    pub(super) fn cuts(&self) -> Vec<Bound> {
        let bits = self.cut.0.load(Ordering::Relaxed);
        let named = self.bounds.within.iter().map(|(name, _)| Bound::Within(name));
        let all = PLAIN.into_iter().chain(named).enumerate();
        all.filter(|(bit, _)| bits & 1 << (*bit).min(31) != 0).map(|(_, bound)| bound).collect()
    }
    /// Returns whether the search continues from here; if not, records the bound that cut it off.
    pub(super) fn is_within(&self, now: &GlobalState<N>) -> bool {
        let bounds = &self.bounds;
        if now.sent > bounds.sent {
            self.cut_by(Bound::Sent);
            return false;
        }
        if bounds.under_way.is_some_and(|most| now.packets.total() > u64::from(most)) {
            self.cut_by(Bound::UnderWay);
            return false;
        }
        if bounds.term.is_some_and(|most| now.hosts.nodes().any(|node| now.term(node) > most)) {
            self.cut_by(Bound::Term);
            return false;
        }
        let beyond = bounds.within.iter().position(|(_, holds)| !holds(self, now));
        if let Some(beyond) = beyond {
            self.cut.add(PLAIN.len() + beyond);
        }
        beyond.is_none()
    }
}

impl<N: Explorable> GlobalState<N> {
    /// Returns the [`TERM`] that the node reports, or 0 if it is down or reports none.
    pub fn term(&self, node: NodeId) -> u64 {
        let facts = self.hosts[node].state.as_ref().map_or_default(Layer::facts);
        let terms = facts.into_iter().filter(|fact| fact.name == TERM);
        let number = |fact: Fact| match fact.value {
            FactValue::Number(term) => term,
            _ => 0,
        };
        terms.map(number).max().unwrap_or(0)
    }
}
