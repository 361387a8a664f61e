//! Four state machines, one for each kind of broadcast: with each, the updates have just the
//! properties that this broadcast needs.

use crate::replication::updates::{Banking, Pinning};
use crate::service::{
    BestEffortBroadcast, CausalBroadcast, Machine, ReliableBroadcast, TotalOrderBroadcast,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

// ANCHOR: account
/// An account with interest. The order matters: a deposit before the interest earns interest.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Account {
    /// The balance, which stops growing at `u64::MAX`.
    pub pence: u64,
}

impl Machine for Account {
    type Update = Banking;
    type Needs = TotalOrderBroadcast<Banking>;
    fn apply(&mut self, update: &Banking) {
        let gain = match update {
            Banking::Deposit(pence) => u128::from(*pence),
            Banking::Interest(percent) => u128::from(self.pence) * u128::from(*percent) / 100,
        };
        self.pence = u64::try_from(u128::from(self.pence) + gain).unwrap_or(u64::MAX);
    }
}
// ANCHOR_END: account

// ANCHOR: board
/// A board with notes. Concurrent updates commute, because a note is taken down only after it has
/// been seen, and is never put up twice.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Board(pub BTreeSet<u32>);

impl Machine for Board {
    type Update = Pinning;
    type Needs = CausalBroadcast<Pinning>;
    fn apply(&mut self, update: &Pinning) {
        match update {
            Pinning::Pin(note) => self.0.insert(*note),
            Pinning::Unpin(note) => self.0.remove(note),
        };
    }
}
// ANCHOR_END: board

// ANCHOR: sum
/// A sum: all updates commute, but none may be lost or counted twice.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Sum(pub u64);

impl Machine for Sum {
    type Update = u64;
    type Needs = ReliableBroadcast<u64>;
    fn apply(&mut self, more: &u64) {
        self.0 += more;
    }
}
// ANCHOR_END: sum

// ANCHOR: highest
/// The highest number so far. Updates commute, repetitions change nothing, and a higher number
/// makes up for a lost one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Highest(pub u64);

impl Machine for Highest {
    type Update = u64;
    type Needs = BestEffortBroadcast<u64>;
    fn apply(&mut self, number: &u64) {
        self.0 = self.0.max(*number);
    }
}
// ANCHOR_END: highest
