// Tries two-phase commit. A is the client, B is the coordinator, and C, D and E are participants.

#[path = "../../src/algorithms/commit/two_phase.rs"]
mod two_phase;

#[path = "shared/commits.rs"]
mod commits;

use distsys::harness::{Harness, Setup, Workload};
use distsys::layer::names::{A, B, C, D, E};
use distsys::layer::{MICROS, MILLIS, NodeId, SECONDS, Time};
use distsys::service::{CommitRequest, Transaction, Write};
use distsys::sim::{Delay, Fault, Network, Rate};
use distsys::*;
use std::collections::BTreeMap;

/// Lets A begin transactions `apart` milliseconds after one another, and ask to commit each 40 ms
/// later. All write the same key at C, so C votes no while an earlier one is open.
fn transactions(count: u32, apart: u64) -> Workload<CommitRequest> {
    let mut requests = Vec::new();
    for number in 0..count {
        let (tx, at) = (Transaction(number + 1), (1 + u64::from(number) * apart) * MILLIS);
        let (own_key, mut work) = (char::from(b'a' + number as u8), BTreeMap::new());
        for &(node, key) in &[(C, 'x'), (D, own_key), (E, own_key)] {
            work.insert(node, vec![Write { key, value: tx.0.into() }]);
        }
        requests.push((at, A, CommitRequest::Begin(tx, work)));
        requests.push((at + 40 * MILLIS, A, CommitRequest::Commit(tx)));
    }
    requests
}

/// Crashes a node during the first commit, in the middle of a step, and restarts it.
fn restart(node: NodeId, seed: u64) -> Vec<(Time, Fault)> {
    let (at, effects) = ((45 + seed / 4 * 5) * MILLIS, 1 + seed as u32 % 4);
    vec![
        (at, Fault::CrashWithin(node, effects)),
        (at + 30 * MILLIS, Fault::Crash(node)),
        (at + 40 * MILLIS, Fault::Recover(node)),
    ]
}

fn main() {
    let nodes = |seed| {
        let node = two_phase::TwoPhaseCommit::new(B, 200 * MILLIS);
        Setup::new(seed, vec![scenarios::commit::Readable::new(node, |it| it.data().clone()); 5])
    };
    Harness::new("Two-phase commit")
        .scenario("two-phase-commit")
        .guarantees(scenarios::commit::strict_guarantees())
        .guarantees(scenarios::commit::data_guarantees())
        .runs(3, "one transaction", move |seed| nodes(seed).with_requests(transactions(1, 0)))
        .runs(12, "two transactions write the same key", move |seed| {
            nodes(seed).with_requests(transactions(2, 15 * seed))
        })
        .runs(1, "the client abandons a transaction, and begins another much later", move |seed| {
            let mut requests = transactions(2, 6_000);
            requests.remove(1);
            nodes(seed).with_requests(requests)
        })
        .runs(40, "the coordinator crashes and recovers", move |seed| {
            nodes(seed).with_requests(transactions(1, 0)).with_faults(restart(B, seed))
        })
        .runs(20, "a participant crashes and recovers", move |seed| {
            nodes(seed).with_requests(transactions(2, 120)).with_faults(restart(C, seed))
        })
        .runs(8, "the coordinator pauses for ten seconds", move |seed| {
            let faults =
                vec![((55 + 5 * seed) * MILLIS, Fault::Pause(B)), (10 * SECONDS, Fault::Resume(B))];
            nodes(seed).with_requests(transactions(2, 5)).with_faults(faults)
        })
        .scripted(
            8,
            "C is cut off after its vote, and a conflicting transaction begins much later",
            move |seed| {
                let (cut, heal) = (Fault::Cut(vec![B], vec![C]), Fault::Heal(vec![B], vec![C]));
                let faults = vec![((55 + 2 * seed) * MILLIS, cut), (6_030 * MILLIS, heal)];
                nodes(seed).with_requests(transactions(2, 6_000)).with_faults(faults)
            },
            commits::begins_while_c_is_ready,
        )
        .runs(20, "packets are lost, duplicated and delayed", move |seed| {
            let (loss, duplication) = (Rate::percent(8), Rate::percent(40));
            nodes(seed).with_requests(transactions(3, 10 * seed)).with_network(Network {
                loss,
                duplication,
                ..Network::fair_loss()
            })
        })
        .runs(5, "copies of packets arrive very late", move |seed| {
            let (delay, stale_duplication) = (Delay::Fixed(95 * MICROS), Rate::percent(100));
            nodes(seed).with_requests(transactions(4, 100)).with_network(Network {
                delay,
                stale_duplication,
                ..Network::reliable()
            })
        })
        .check();
}
