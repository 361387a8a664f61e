//! Runs of Raft with fixed scripts. Each reaches a state in which a single mistake breaks a
//! guarantee.

use super::plan::Plan;
use crate::{Run, Scenario};
use contract::layer::{MILLIS, Time};
use contract::node::names::{A, B, C, D, E};
use simulator::{Fate, Fault};

/// Returns all of these runs.
pub(super) fn scripts(scenario: &Scenario) -> Vec<Run> {
    let all = [
        two_candidates,
        late_request,
        forgotten_vote,
        unwritten_vote,
        vote_of_an_old_term,
        request_of_an_old_term,
        longer_log,
        isolated_node,
        figure_8,
        doubled_refusal,
        lost_entry,
        unshared_entry,
        restarted_sender,
    ];
    all.iter().map(|script| script(scenario)).collect()
}

/// Returns runs in which nodes crash in the middle of a step, after different numbers of effects,
/// because solutions do not carry out the same effects in the same order.
pub(super) fn crashes_within(scenario: &Scenario) -> Vec<Run> {
    let voting = (2..=4).map(|effects| crash_while_voting(scenario, effects));
    voting.chain([crashes_while_committing(scenario)]).collect()
}

/// A and C stand in the same term, and ask each other too.
pub fn two_candidates(scenario: &Scenario) -> Run {
    Plan::default().patient(&[B]).waits(C, 1, 505).run(scenario, 3)
}

/// B votes for A and hears that A leads. C, which does not hear it, asks for B's vote in the same
/// term.
pub fn late_request(scenario: &Scenario) -> Run {
    let plan = Plan::default().patient(&[B]).waits(C, 1, 505);
    let plan = plan.packet(C, B, 1, Fate::At(vec![560 * MILLIS])).without(&[0, 1, 2]);
    plan.cut(&[A], &[C], (490, 700)).run(scenario, 3)
}

/// B votes for A, crashes and comes back, and then C asks for its vote in the same term.
pub fn forgotten_vote(scenario: &Scenario) -> Run {
    let plan = Plan::default().patient(&[B]).waits(C, 1, 505);
    plan.cut(&[A], &[C], (490, 700)).down(B, 512, 513).run(scenario, 3)
}

/// As [`forgotten_vote`], but B crashes after the first effect of its vote for A.
pub fn unwritten_vote(scenario: &Scenario) -> Run {
    crash_while_voting(scenario, 1)
}

/// As [`unwritten_vote`], after this number of effects.
fn crash_while_voting(scenario: &Scenario, effects: u32) -> Run {
    let mut plan = Plan::default().patient(&[B]).waits(C, 1, 505);
    plan.faults = vec![(505, Fault::CrashWithin(B, effects)), (513, Fault::Recover(B))];
    plan.cut(&[A], &[C], (490, 700)).run(scenario, 3)
}

/// A stands in terms 1 and 2, C wins term 2, and then the vote comes that B gave A in term 1.
pub fn vote_of_an_old_term(scenario: &Scenario) -> Run {
    let plan = Plan::default().patient(&[B]).waits(C, 1, 999).waits(C, 2, 505);
    let plan = plan.packet(C, A, 1, Fate::Lost).packet(B, A, 1, Fate::At(vec![1_040 * MILLIS]));
    plan.cut(&[A], &[B, C], (1_005, 1_200)).run(scenario, 3)
}

/// B wins term 1 and D term 2. C, which did not vote in term 2, is asked by A for its vote in
/// term 1.
pub fn request_of_an_old_term(scenario: &Scenario) -> Run {
    let plan = Plan::default().patient(&[A, C, D, E]).waits(A, 1, 500).waits(B, 1, 505);
    let plan = plan.waits(D, 3, 505).without(&[0, 1, 2, 3, 4]);
    let plan = plan.packet(A, B, 1, Fate::Lost).packet(A, E, 1, Fate::Lost);
    let plan = plan.packet(A, C, 1, Fate::At(vec![1_100 * MILLIS])).packet(D, C, 1, Fate::Lost);
    let plan = plan.cut(&[B], &[A], (520, 1_500)).cut(&[B], &[D], (540, 1_045));
    plan.cut(&[D], &[A], (1_035, 1_500)).run(scenario, 5)
}

/// A has two entries of term 1 that no other node has. B and C commit an entry of term 2, B crashes
/// for good, and A stands for election.
pub fn longer_log(scenario: &Scenario) -> Run {
    let plan = Plan::default().patient(&[C]).without(&[2, 4, 5]).crash(B, 1_060);
    let run = plan.apart(&[A], &[B, C], (515, 1_070)).run(scenario, 3);
    run.with("messages", 2).with("gap", 30)
}

/// C is cut off, and its term rises with each election that it loses, while A goes on. When C is
/// connected again, its term is too high for A, and its log is too short for a vote.
pub fn isolated_node(scenario: &Scenario) -> Run {
    let plan = Plan::default().patient(&[B]).waits(C, 1, 999).without(&[1, 2, 4, 5]);
    let run = plan.apart(&[C], &[A, B], (540, 3_100)).run(scenario, 3);
    run.with("messages", 2).with("gap", 900)
}

/// Figure 8 of the paper: an entry of term 1 is copied to a majority in term 3, and yet E wins
/// term 4 without it.
pub fn figure_8(scenario: &Scenario) -> Run {
    let plan = Plan::default().patient(&[B, C, D]).without(&[1, 2, 3]);
    // A leads in term 1: its entry reaches only B.
    let plan = plan.cut(&[A], &[C, D, E], (515, 600)).down(A, 560, 900);
    // E leads in term 2: its entry reaches no other node.
    let plan = plan.apart(&[E], &[A, B, C, D], (1_025, 2_055)).down(E, 1_045, 1_060);
    // A leads in term 3, copies its entry to B, C and D, and crashes for good.
    plan.crash(A, 1_480).run(scenario, 5).with("apart", 200)
}

/// C has an entry of term 2 where the others have one of term 3. In term 4 it refuses the end of
/// A's log, and its refusal arrives twice, so that A goes back further than necessary.
pub fn doubled_refusal(scenario: &Scenario) -> Run {
    let plan = Plan::default().patient(&[B]).without(&[1, 2, 4, 5, 6, 7, 10, 11]);
    // A leads in term 1, then C in term 2, whose entry reaches no other node.
    let plan = plan.apart(&[A], &[B, C], (620, 1_140));
    let plan = plan.cut(&[C], &[A, B], (1_125, 2_370)).cut(&[A, B], &[C], (1_135, 2_370));
    // A leads in term 3, and again in term 4.
    let plan = plan.down(A, 1_850, 1_860).cut(&[A], &[C], (2_399, 2_401));
    let twice = Fate::After(vec![10 * MILLIS, 12 * MILLIS]);
    let run = plan.packet(C, A, 19, twice).run(scenario, 3);
    run.with("messages", 3).with("gap", 450).with("apart", 25).with("late", 1_750)
}

/// A has copied an entry only to B. Then B hears no more from A and is elected. C lacks the entries
/// before the first one that B sends.
pub fn lost_entry(scenario: &Scenario) -> Run {
    let plan = Plan::default().patient(&[C]).waits(B, 1, 999).without(&[1, 2, 3, 5]);
    plan.lost(A, C, 2..=6).lost(A, B, 4..=6).run(scenario, 3).with("late", 1_500)
}

/// A has an entry of term 1 that no other node has, and B leads in term 2. If A acknowledged one
/// entry, B would consider its own first entry to be on a majority.
pub fn unshared_entry(scenario: &Scenario) -> Run {
    let plan = Plan::default().patient(&[C]).without(&[1, 2]);
    plan.apart(&[A], &[B, C], (515, 1_070)).run(scenario, 3)
}

/// B restarts before it learns that its first message is in A's log, and then broadcasts two more.
fn restarted_sender(scenario: &Scenario) -> Run {
    let plan = Plan::default().patient(&[B, C]).without(&[0, 2, 3, 5, 6, 8]);
    let run = plan.cut(&[A], &[B], (535, 650)).down(B, 600, 610).run(scenario, 3);
    run.with("messages", 3).with("gap", 100).with("apart", 539)
}

/// A has three entries that all have, and does not know it, and then two that nobody else has. B leads twice, and commits
/// others in their place. If it sends its log in parts, the first of them may end before the logs differ.
pub(super) fn short_request(scenario: &Scenario) -> Run {
    let plan = Plan::default().patient(&[C]).waits(B, 1, 999).down(B, 2_600, 2_700);
    let plan = plan.cut(&[B, C], &[A], (545, 5_000)).cut(&[A], &[B, C], (620, 5_000));
    plan.run(scenario, 3).with("messages", 5).with("gap", 210).with("apart", 0)
}

/// B and C crash in turn while they hear from A.
fn crashes_while_committing(scenario: &Scenario) -> Run {
    let mut plan = Plan::default().patient(&[B, C]);
    for crash in 0..18 {
        let (node, at) = (if crash % 2 == 0 { B } else { C }, 1_000 + 237 * Time::from(crash));
        plan.faults.push((at, Fault::CrashWithin(node, crash / 2 % 6)));
        plan.faults.push((at + 180, Fault::Recover(node)));
    }
    plan.run(scenario, 3).with("messages", 45).with("gap", 100).with("apart", 30)
}

/// Whenever A stands for election, its own request arrives only after it has been elected. If it then waited for a leader,
/// it would stand again and again.
pub(super) fn late_own_request(scenario: &Scenario) -> Run {
    let plan = (1..=20).fold(Plan::default().patient(&[B, C]), |plan, ordinal| {
        plan.packet(A, A, ordinal, Fate::After(vec![40 * MILLIS]))
    });
    // With an early message in its log, A would refuse its own request.
    plan.without(&[0, 1, 2]).run(scenario, 3).with("late", 7_000)
}
