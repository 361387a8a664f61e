//! TrueTime and the transactions of section 8.2.

use crate::{Definition, Premise, drawn, spanner, transactions};
use algorithms::clock::ReadClock;
use contract::layer::{Reading, Service};
use contract::service::Transactions;

const ENDS_WITHOUT_CRASH: [&str; 1] = ["registers::termination_without_crash"];

/// TrueTime. A is a time server with an exact clock, and B has a quartz clock that drifts.
pub fn true_time<S: Service<Request = ReadClock, Indication = Reading>>() -> Definition<S> {
    Definition::new("true-time", "TrueTime")
        .owing(crate::true_time::guarantees())
        .of_the_course(vec![crate::true_time::becomes_narrow()])
        .given(Premise::NoFaults, &["transactions::interval_becomes_narrow"])
}

/// Commit wait and snapshots. Each node has keys of its own.
pub fn commit_wait() -> Definition<Transactions> {
    Definition::new("commit-wait", "Commit wait, and snapshots")
        .owing(transactions::committing_guarantees())
        .checking("transactions::as_requested", transactions::as_requested_of_owners)
        .of_the_course(transactions::strict_guarantees())
        .given(Premise::NoCrash, &ENDS_WITHOUT_CRASH)
        .drawing(drawn::updates_and_snapshots)
        .allowing(|allowed| allowed.drift_ppm = 1_000)
        .at_least(1)
}

/// The small Spanner, over two broadcasts of which A orders one and B the other.
pub fn small_spanner() -> Definition<Transactions> {
    Definition::new("small-spanner", "A small Spanner, over broadcasts that a leader orders")
        .owing(spanner::small_guarantees())
        .given(Premise::NoCrash, &ENDS_WITHOUT_CRASH)
        .drawing(drawn::across_shards)
        .at_least(1)
}

/// The small Spanner over Raft.
pub(crate) fn small_spanner_raft() -> Definition<Transactions> {
    Definition::new("small-spanner-raft", "A small Spanner, over Raft")
        .owing(spanner::raft_guarantees())
        .given(Premise::NoCrash, &ENDS_WITHOUT_CRASH)
        .drawing(drawn::across_shards)
        .at_least(1)
}
