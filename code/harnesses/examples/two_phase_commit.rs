// Tries two-phase commit. A is the client, B is the coordinator, and C, D and E are participants.

#[path = "../../src/algorithms/commit/two_phase.rs"]
mod two_phase;

#[path = "../../src/algorithms/commit/workspace.rs"]
mod workspace;

#[path = "shared/commits.rs"]
mod commits;

use distsys::harness::{Harness, Setup, Workload};
use distsys::layer::MILLIS;
use distsys::layer::names::{A, B, C, D, E};
use distsys::scenarios::definitions;
use distsys::service::{CommitRequest, Transaction, Write};
use distsys::sim::Fault;
use distsys::*;
use std::collections::BTreeMap;

/// Makes `two_phase` use the workspace above in place of the library's.
mod commit {
    pub(crate) use super::workspace::Workspace;
}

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

fn main() {
    let nodes = |n: u32, seed| {
        let node = two_phase::TwoPhaseCommit::new(B, 200 * MILLIS);
        Setup::new(
            seed,
            vec![scenarios::commit::Readable::new(node, |it| it.data().clone()); n as usize],
        )
    };
    Harness::of(definitions::two_phase_commit())
        .runs(3, "one transaction", move |seed| nodes(5, seed).with_requests(transactions(1, 0)))
        .runs(12, "two transactions write the same key", move |seed| {
            nodes(5, seed).with_requests(transactions(2, 15 * seed))
        })
        .runs(1, "the client abandons a transaction, and begins another much later", move |seed| {
            let mut requests = transactions(2, 6_000);
            requests.remove(1);
            nodes(5, seed).with_requests(requests)
        })
        .scripted(
            8,
            "C is cut off after its vote, and a conflicting transaction begins much later",
            move |seed| {
                let (cut, heal) = (Fault::Cut(vec![B], vec![C]), Fault::Heal(vec![B], vec![C]));
                let faults = vec![((55 + 2 * seed) * MILLIS, cut), (6_030 * MILLIS, heal)];
                nodes(5, seed).with_requests(transactions(2, 6_000)).with_faults(faults)
            },
            commits::begins_while_c_is_ready,
        )
        .drawn_runs(160, nodes)
        .check();
}
