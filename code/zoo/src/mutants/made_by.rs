//! The expressions that put an algorithm into its scenario, where a project and mutants share one.
//! The package `templates` includes this file, so that it need not compile the zoo.
//!
//! `{name}` stands for the scenario's name in quotes, and `{mutant}` for the module with the algorithm.

pub(crate) const EAGER_RELIABLE_BROADCAST: &str =
    "broadcasts::reliable({name}, {mutant}::Eager::new)";
pub(crate) const GOSSIP: &str = "broadcasts::gossip({name}, {mutant}::Gossip::new)";
pub(crate) const FIFO_BROADCAST: &str = "broadcasts::fifo({name}, {mutant}::Fifo::new)";
pub(crate) const CAUSAL_BROADCAST: &str = "broadcasts::causal({name}, {mutant}::Causal::new)";
pub(crate) const LEADER_TOTAL_ORDER: &str =
    "broadcasts::led_with({name}, |_| {mutant}::Leader::new(distsys::node::names::A))";
pub(crate) const LAMPORT_TOTAL_ORDER: &str =
    "broadcasts::total({name}, {mutant}::LamportOrder::new)";
pub(crate) const FIFO_LINK: &str = "links::fifo({name}, {mutant}::Fifo::new, links::retransmit)";
pub(crate) const FIFO_LINK_AT_MOST_ONCE: &str = "links::durable({name}, distsys::link::Boundary::AtMostOnce, |n| {mutant}::DurableFifo::new(n, {mutant}::Boundary::AtMostOnce), links::retransmit)";
pub(crate) const RELIABLE_LINK: &str =
    "links::reliable({name}, |n, window| {mutant}::Retransmit::new(n).with_window(window))";
pub(crate) const KEY_VALUE: &str = "raft::store({name}, {mutant}::KeyValue::<u64>::new)";
pub(crate) const RAFT: &str = "raft::replicated({name}, {mutant}::Raft::new)";
pub(crate) const QUORUM: &str = "quorums::overlapping({name}, {mutant}::Quorum::new)";
pub(crate) const ABD: &str = "registers::abd({name}, {mutant}::Abd::new)";
pub(crate) const COMPARE_AND_SWAP: &str =
    "registers::compare_and_swap({name}, {mutant}::CompareAndSwap::new)";
pub(crate) const ANTI_ENTROPY: &str = "stores::last_writer({name}, {mutant}::AntiEntropy::<char, distsys::replication::LastWriterWins<u64>>::new)";
pub(crate) const OPERATION_MAP: &str =
    "shared_data::map({name}, \"\", shared_data::convergent, {mutant}::OperationMap::new)";
pub(crate) const STATE_MAP: &str =
    "shared_data::map({name}, \"\", shared_data::exchanged, {mutant}::StateMap::new)";
pub(crate) const MULTI_VALUE_MAP: &str =
    "shared_data::map({name}, \"\", shared_data::multi_value, {mutant}::MultiValueMap::new)";
pub(crate) const TEXT: &str =
    "shared_data::text({name}, \"\", shared_data::identified, |_| {mutant}::Text::new())";
pub(crate) const TRANSFORMATION: &str =
    "shared_data::text({name}, \"\", shared_data::ordered, {mutant}::ServerOrder::new)";
pub(crate) const TWO_PHASE_COMMIT: &str = "commit::two_phase_with_data({name}, {mutant}::TwoPhaseCommit::new, |node| node.data().clone())";
