//! Raft as a scenario.

#[cfg(feature = "raft")]
mod extended;
#[cfg(feature = "raft")]
mod extended_scripts;
mod hubs;
mod hunts;
mod labels;
#[cfg(feature = "raft")]
mod partitions;
mod plan;
#[cfg(feature = "raft")]
mod practical;
mod scripts;

#[cfg(feature = "raft")]
pub(crate) use extended::log_guarantees;
#[cfg(feature = "raft")]
pub use extended::{key_value, members, snapshots, store, store_guarantees};
pub use labels::style;
#[cfg(feature = "raft")]
#[doc(hidden)]
pub use partitions::with_check_quorum;
#[cfg(feature = "raft")]
pub use practical::{log_calls, practical, practical_as_built, practical_guarantees};
pub use scripts::{
    doubled_refusal, figure_8, forgotten_vote, isolated_node, late_request, longer_log, lost_entry,
    request_of_an_old_term, two_candidates, unshared_entry, unwritten_vote, vote_of_an_old_term,
};

use crate::{Parameter, Parameters, Property, Scenario, Workload, definitions};
use algorithms::raft::course::Raft;
use contract::layer::{Layer, MILLIS, NodeId};
use contract::service::{Broadcast, FifoTotalOrderBroadcast};
use properties::{raft, reliable_broadcast, total_order};
use simulator::Node;

/// Message of the examples.
type Word = String;

/// Returns the scenarios of the course's Raft and of its extensions.
pub fn scenarios() -> Vec<Scenario> {
    let raft = replicated("raft", Raft::new);
    #[cfg(feature = "raft")]
    let raft = std::iter::once(raft).chain(extended::scenarios());
    #[cfg(not(feature = "raft"))]
    let raft = std::iter::once(raft);
    raft.collect()
}

/// Builds the scenario of Raft. `node` creates a node, given the number of nodes.
pub fn replicated<N>(name: &'static str, node: fn(u32) -> N) -> Scenario
where
    N: Node + Layer<Implements = FifoTotalOrderBroadcast<Word>>,
{
    of_nodes(name, PARAMETERS, move |p| node(p.nodes()))
}

fn of_nodes<N>(
    name: &'static str,
    parameters: &'static [Parameter],
    node: impl Fn(&Parameters) -> N + Send + Sync + 'static,
) -> Scenario
where
    N: Node + Layer<Implements = FifoTotalOrderBroadcast<Word>>,
{
    let nodes = move |p: &Parameters| vec![node(p); p.nodes() as usize];
    Scenario::of(definitions::raft().called(name), parameters, nodes, |p| Ok(workload::<N>(p)))
        .with_hunts(hunts::scenes, hunts::hunts)
        .with_style(style())
        .for_any_design()
}

/// Returns the guarantees of Raft.
pub fn guarantees() -> Vec<Property<FifoTotalOrderBroadcast<Word>>> {
    let progresses = "in the end, a node leads and has every message whose sender stayed up, and all nodes have committed and delivered its log, if this log ends with an entry of its term";
    let mut guarantees = guarantees_of_logs();
    guarantees.extend([
        property!(
            Safety,
            raft::deliveries,
            "a node delivers only committed messages, and skips none that another node delivers"
        ),
        property!(
            Safety,
            raft::fifo,
            "the messages of each node are delivered in the order in which it broadcast them"
        ),
        property!(
            Safety,
            total_order::same_order,
            "all nodes deliver the messages in the same order"
        ),
        property!(
            Safety,
            reliable_broadcast::no_creation,
            "every message that is delivered was broadcast before"
        ),
        property!(Safety, reliable_broadcast::no_duplication, "no message is delivered twice"),
        property!(
            Safety,
            raft::no_needless_election,
            "while nothing goes wrong, a leader stays, and a node that has lost an election waits before it stands again"
        ),
        property!(Liveness, raft::progress, progresses),
    ]);
    guarantees
}

/// Returns the guarantees of leaders and logs, which do not depend on the messages.
fn guarantees_of_logs() -> Vec<Property<FifoTotalOrderBroadcast<Word>>> {
    vec![
        property!(Safety, raft::election_safety, "a term has at most one leader"),
        property!(
            Safety,
            raft::log_matching,
            "if two logs have an entry with the same index and term, they are equal up to that entry"
        ),
        property!(
            Safety,
            raft::leader_completeness,
            "every later leader has all committed entries"
        ),
        property!(
            Safety,
            raft::state_machine_safety,
            "all nodes commit the same entry at each index"
        ),
        property!(
            Safety,
            raft::committed_stays,
            "the entries that a node has committed never change"
        ),
        property!(Safety, raft::committed_is_kept, "a committed entry stays on a majority"),
    ]
}

/// Parameters of a run of Raft.
pub const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 3 in 1..=9, "how many nodes"),
    parameter!(messages = 2 in 1..=100, "how many messages each sender broadcasts"),
    parameter!(senders = 0 in 0..=9, "how many nodes broadcast; 0: all"),
    parameter!(gap = 400 in 0..=10_000, "milliseconds between the messages of a node"),
    parameter!(apart = 50 in 0..=10_000, "milliseconds between the first messages of two nodes"),
    parameter!(late = 0 in 0..=100_000, "after how many milliseconds each sender broadcasts once more; 0: it does not"),
];

/// Each sender broadcasts its words, one after the other; the senders begin one after the other
/// too.
fn workload<N>(p: &Parameters) -> Workload<N>
where
    N: Layer<Implements = FifoTotalOrderBroadcast<Word>>,
{
    let (messages, gap, apart, late) =
        (p.get("messages"), p.get("gap"), p.get("apart"), p.get("late"));
    let senders = p.some_nodes("senders");
    let mut times: Vec<_> = (0..messages).map(|number| 1 + number * gap).collect();
    times.extend((late > 0).then_some(late));
    let mut workload = Vec::new();
    for (number, at) in (1..).zip(times) {
        for node in NodeId::all(senders) {
            let msg = format!("{}{number}", node.to_string().to_lowercase());
            workload.push(((at + u64::from(node.0) * apart) * MILLIS, node, Broadcast { msg }));
        }
    }
    workload
}
