//! Runs with fixed scripts for Raft with pre-votes, reads, snapshots and changes of the members.

use super::plan::Plan;
use crate::{Run, Scenario};
use contract::layer::{MILLIS, NodeId, Time};
use contract::node::names::{A, B, C, D, E};
use simulator::{Fault, Synchrony};

impl Plan {
    /// Sets the duration of these nodes' election timers, however often they are set.
    fn always_waits(self, nodes: &[(NodeId, Time)]) -> Self {
        let times = (1..=100).flat_map(|ordinal| nodes.iter().map(move |it| (ordinal, it)));
        times.fold(self, |plan, (ordinal, &(node, millis))| plan.waits(node, ordinal, millis))
    }
    /// Lets the node send, receive and wait this much longer.
    fn slow(mut self, node: NodeId, lag: Time, (start, end): (Time, Time)) -> Self {
        self.faults.push((start, Fault::Slow(node, lag * MILLIS)));
        self.faults.push((end, Fault::Slow(node, 0)));
        self
    }
}

/// A adds E to A, B, C and D, and only E hears of it. B is elected, cannot reach
/// D, and removes A. If B did so before an entry of its own term was committed, B and C would be a
/// majority for it, and A, D and E for another leader.
pub(super) fn early_change(scenario: &Scenario) -> Run {
    let plan = Plan::default().waits(B, 1, 999).waits(C, 1, 999).waits(D, 1, 999);
    let plan = plan.apart(&[A], &[B, C, D], (602, 1_145)).down(A, 1_200, 1_210);
    // B, C and D miss A at the same time, and only B is heard. C and D vote for it.
    let plan = plan.cut(&[C, D], &[A, B, E], (1_105, 1_115));
    let plan = plan.apart(&[B, C], &[A, D, E], (1_145, 4_500));
    Run { parameters: [].into(), ..plan.run(scenario, 5) }
}

/// B leads five members, and reaches only C while it removes A and then E. If it
/// removed both at once, B and C would be a majority for it, and A, D and E for another leader.
pub(super) fn two_changes(scenario: &Scenario) -> Run {
    let plan = Plan::default().waits(A, 1, 999).waits(C, 1, 999).waits(D, 1, 999);
    let plan = plan.apart(&[B, C], &[A, D, E], (1_895, 4_500));
    // A, D and E miss B at the same time, and only A is heard.
    let plan = plan.cut(&[D], &[A, E], (2_305, 2_315)).cut(&[E], &[A, D], (2_305, 2_315));
    // Later, B and C stand for election after the other nodes.
    let plan = (28..70).fold(plan, |plan, times| plan.waits(B, times, 999).waits(C, times, 999));
    Run { parameters: [].into(), ..plan.run(scenario, 5) }
}

/// A and B stand in term 1, and from then on only D hears A. D is no member. If its vote counted, A would
/// lead beside B, for which C has voted.
pub(super) fn vote_of_a_stranger(scenario: &Scenario) -> Run {
    let plan = Plan::default().patient(&[C]).waits(B, 1, 505).waits(D, 1, 999);
    plan.cut(&[A], &[B, C], (515, 1_000)).run(scenario, 4)
}

/// A leads, and is cut off. The others elect B, and commit further messages. Then A reads, and C and D
/// hear it again before they can tell it that its term is over. They are in B's term, so their answers do not count for A.
pub(super) fn read_of_an_old_leader(scenario: &Scenario) -> Run {
    // B stands last, because C and D refuse a pre-vote while they still expect to hear from A.
    let plan = Plan::default().always_waits(&[(A, 500), (C, 560), (D, 620), (B, 680)]);
    let plan = plan.apart(&[A], &[C, D], (700, 1_950)).apart(&[A], &[B], (700, 2_500));
    plan.run(scenario, 4).with("messages", 2)
}

/// B votes for A in term 2, and gets a snapshot from it. Then C, which stands in the same term, asks for
/// B's vote. If the snapshot had made B forget its vote, A and C would both lead.
pub(super) fn vote_after_a_snapshot(scenario: &Scenario) -> Run {
    let plan = Plan::default().always_waits(&[(A, 500), (B, 999), (C, 570)]);
    let plan = plan.apart(&[B], &[A, C], (0, 2_100)).apart(&[A], &[C], (1_900, 4_000));
    let plan = plan.down(A, 1_900, 1_910).slow(C, 40, (2_300, 2_600));
    // Of A's entries, B gets only those in the snapshot, so C's log is no shorter.
    members_stay(plan.cut(&[A], &[B], (2_475, 4_000)), scenario)
}

/// A leads in term 1, and its snapshot reaches B only after B has voted for C in term 2. If B went back
/// to term 1, it would vote for A in term 2 as well.
pub(super) fn snapshot_of_an_old_term(scenario: &Scenario) -> Run {
    let plan = Plan::default().always_waits(&[(A, 660), (B, 540), (C, 560)]).waits(A, 1, 500);
    let plan = plan.apart(&[B], &[A, C], (0, 1_990)).apart(&[A], &[C], (2_025, 4_500));
    let plan = plan.slow(A, 600, (2_015, 2_025)).down(A, 2_030, 2_040);
    let plan = plan.cut(&[C], &[B], (2_605, 4_500)).cut(&[B], &[A], (2_605, 2_650));
    let mut run = members_stay(plan, scenario);
    run.faults.synchrony =
        Synchrony::PartiallySynchronous { bound: 600 * MILLIS, stable_from: 6_000 * MILLIS };
    run
}

/// A run in which nobody asks for a change of the members A, B and C.
fn members_stay(plan: Plan, scenario: &Scenario) -> Run {
    plan.without(&[0, 1, 2, 3, 4, 5]).run(scenario, 4).with("messages", 2)
}
