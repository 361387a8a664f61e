//! Every algorithm keeps its guarantees: in random runs with faults, in small changes of calm runs, and in the runs that
//! reject its mutants. Each topic has a module of its name.

mod broadcast;
mod clock;
mod commit;
mod consensus;
mod crdt;
mod detector;
mod edited;
mod generals;
mod link;
mod quorum;
mod raft;
mod replication;
mod rpc;
mod spanner;
mod transform;

/// Some scenarios are in no topic's trial.
#[test]
fn the_original_survives_the_smallest_run_of_each_mutant() {
    zoo::TOPICS.iter().for_each(tests::mutants::the_originals_survive);
}
