//! The broadcasts of chapter 4.

use crate::broadcasts::{Word, WordBroadcast, guarantees};
use crate::drawn::{self, adversarial};
use crate::{Definition, Premise};
use contract::service::{
    BestEffortBroadcast, CausalBroadcast, FifoBroadcast, FifoTotalOrderBroadcast, ReliableBroadcast,
};

pub(crate) fn of_words<S: WordBroadcast>(name: &'static str, title: &'static str) -> Definition<S> {
    Definition::new(name, title)
        .drawing(drawn::broadcasts)
        .against(adversarial::broadcasts)
        .at_least(1)
}

/// Direct broadcast.
pub fn direct_broadcast() -> Definition<BestEffortBroadcast<Word>> {
    of_words("direct-broadcast", "Direct broadcast").owing(guarantees::direct())
}

/// Eager reliable broadcast.
pub fn eager_reliable_broadcast() -> Definition<ReliableBroadcast<Word>> {
    of_words("eager-reliable-broadcast", "Eager reliable broadcast").owing(guarantees::reliable())
}

/// Gossip with this fan-out.
pub fn gossip(fan_out: usize) -> Definition<BestEffortBroadcast<Word>> {
    let relay = move |trace: &_| properties::gossip::relay_to(trace, fan_out);
    of_words("gossip", "Gossip").owing(guarantees::gossip()).checking("gossip::relay", relay)
}

/// FIFO broadcast.
pub fn fifo_broadcast() -> Definition<FifoBroadcast<Word>> {
    of_words("fifo-broadcast", "FIFO broadcast").owing(guarantees::fifo())
}

/// Causal broadcast.
pub fn causal_broadcast() -> Definition<CausalBroadcast<Word>> {
    of_words("causal-broadcast", "Causal broadcast").owing(guarantees::causal())
}

/// Total order broadcast by a leader.
pub fn leader_total_order() -> Definition<FifoTotalOrderBroadcast<Word>> {
    total_order("leader-total-order", "Total order broadcast by a leader")
}

/// Total order broadcast by Lamport clocks.
pub fn lamport_total_order() -> Definition<FifoTotalOrderBroadcast<Word>> {
    total_order("lamport-total-order", "Total order broadcast by Lamport clocks")
}

/// A total order broadcast that may stop when a node crashes.
pub(super) fn total_order(
    name: &'static str,
    title: &'static str,
) -> Definition<FifoTotalOrderBroadcast<Word>> {
    let progress = ["total_order::validity_without_crash", "total_order::agreement_without_crash"];
    of_words(name, title).owing(guarantees::total()).given(Premise::NoCrash, &progress)
}
