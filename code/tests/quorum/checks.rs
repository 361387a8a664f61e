//! Small systems of quorums, explored exhaustively.

use distsys::node::names::{A, B};
use distsys::quorum::Quorum;
use distsys::service::{Invoke, OpId, RegisterOp, RegisterResult};
use distsys::sim::What;
use distsys::spec::quorums::read_after_write;
use model_checker::{Explored, GlobalState, Packets};
use model_checks::explore;
use tests::{effort, golden};

/// Returns a system of two replicas in which A sets x and gets it. If `b_sets`, B sets x too.
fn system(quorum: &Quorum<u64>, b_sets: bool) -> Explored<Quorum<u64>> {
    let op = |client| OpId { client, number: 0 };
    let mut system = Explored::new(vec![quorum.clone(); 2]);
    system.packets = Packets::FairLoss;
    system = system
        .asking(A, Invoke { op: op(0), call: RegisterOp::Set('x', 1) })
        .asking(A, Invoke { op: op(1), call: RegisterOp::Get('x') });
    if b_sets {
        system = system.asking(B, Invoke { op: op(2), call: RegisterOp::Set('x', 2) });
    }
    system
        .always("read-after-write", |_, now| read_after_write(&now.seen).is_ok())
        .sometimes("its own", |_, now| gets_its_own(now))
}

/// Returns whether a get has returned 1.
fn gets_its_own(now: &GlobalState<Quorum<u64>>) -> bool {
    let got = RegisterResult::Got(Some(1));
    let mut all = now.seen.records.iter();
    all.any(|it| matches!(&it.what, What::Deliver { indication } if indication.result == got))
}

fn quorums(w: usize, r: usize) -> Quorum<u64> {
    Quorum::new([A, B], 1).with_quorums(w, r)
}

#[test]
fn quorums_that_meet_show_a_client_its_own_set() {
    let mut sizes = Vec::new();
    for (w, r, b_sets) in [(2, 1, false), (1, 2, false), (2, 2, false)] {
        sizes.push(explore(system(&quorums(w, r), b_sets)));
    }
    golden::pin(sizes, [280, 308, 376]);
    if effort::thorough() {
        golden::pin(explore(system(&quorums(2, 2), true)), 46_888);
    }
}

#[test]
fn one_replica_each_is_not_enough() {
    let found = system(&quorums(1, 1), false).shortest("read-after-write");
    golden::pin(found.expect("a run in which the client does not see its set").len(), 6);
}
