//! Changes of the members together with snapshots, under the search in rounds and the model checker.

use distsys::draw::logs::Log;
use distsys::facts::Fact;
use distsys::layer::{Layer, NodeId};
use distsys::node::names::{A, B};
use distsys::raft::{Extended, Options};
use distsys::scenarios::{Run, Scenario};
use distsys::search::Rounds;
use distsys::service::{LogCall, LogEvent, MemberChange, ReplicatedLog};
use distsys::sim::What;
use distsys::spec::replicated_log;
use model_checker::{Bounds, Explorable, Explored, GlobalState, Goals, Order};
use model_checks::{assert_holds, search};
use tests::strict::Strict;
use tests::{effort, mutants};
use zoo::Mutant;
use zoo::broken::raft_old_members_commit;

/// Returns the guarantees that the first bad run breaks. Members leave and return, and A compacts its log.
fn in_rounds(scenario: &Scenario) -> Option<Vec<&'static str>> {
    let events = if effort::thorough() { 2_000_000 } else { 40_000 };
    let run = Run::new(scenario, 0).with_faults(scenario.hunts()[3].faults.clone());
    let runs = [run.clone().with("nodes", 2).with("members", 1), run];
    let found = Rounds::new(scenario, runs, 0).unwrap().search(events).unwrap();
    found.map(|run| run.strictly_broken(scenario).unwrap())
}

#[test]
fn recorded_the_search_in_rounds_finds_a_wrong_quorum_in_the_mutant() {
    let mutant = Mutant::named("raft-old-members-commit").unwrap();
    assert!(in_rounds(&mutant.scenario().unwrap()).unwrap().contains(&mutant.breaks));
}

fn facts<N: Explorable>(now: &GlobalState<N>, node: NodeId) -> Vec<Fact> {
    now.hosts[node].state.iter().flat_map(Layer::facts).collect()
}

/// Whether each leader that has committed its whole log shares it with a majority of its members.
fn quorums_of_members<N: Explorable>(_: &Explored<N>, now: &GlobalState<N>) -> bool {
    let log = |node| Log::of("", &facts(now, node));
    [A, B].into_iter().filter(|node| facts(now, *node).iter().any(Fact::is_leader)).all(|leader| {
        let members = facts(now, leader).iter().find_map(|fact| fact.members(2)).unwrap();
        let length = log(leader).entries.len();
        let copies = members.iter().filter(|node| log(**node).entries.len() >= length).count();
        log(leader).commit_length < Some(length as u64) || 2 * copies > members.len()
    })
}

fn a_snapshot<N: Explorable + Layer<Implements = ReplicatedLog<char, ()>>>(
    _: &Explored<N>,
    now: &GlobalState<N>,
) -> bool {
    now.seen
        .records
        .iter()
        .any(|it| matches!(it.what, What::Deliver { indication: LogEvent::Restore { .. } }))
}

/// A leads alone, compacts its log, adds B and leaves.
fn handover<N: Explorable + Layer<Implements = ReplicatedLog<char, ()>>>(node: N) -> Explored<N> {
    let mut system = Explored::new(vec![node; 2])
        .asking(A, LogCall::Compact { length: 1, state: () })
        .asking(A, LogCall::Change(MemberChange::Add(B)))
        .asking(A, LogCall::Change(MemberChange::Remove(A)))
        .bounded(Bounds { term: Some(2), ..Bounds::default() })
        .always("one log", |_, now| replicated_log::one_log(&now.seen).is_ok())
        .always("each change once", |_, now| replicated_log::changes_once(&now.seen).is_ok())
        .always("quorums of members", quorums_of_members)
        .sometimes("a snapshot", a_snapshot);
    system.ignoring = false;
    let leads = |_: &Explored<N>, now: &GlobalState<N>| facts(now, A).iter().any(Fact::is_leader);
    let mut system = system.reach("a leader", leads, Goals::First).unwrap();
    system.bounds.steps = Some(if effort::thorough() { 14 } else { 11 });
    system
}

#[test]
fn recorded_the_model_checker_finds_a_wrong_quorum_in_the_mutant() {
    let mutant =
        raft_old_members_commit::Extended::new(2).with_members([A]).with(Default::default());
    let mut system = handover(mutant);
    system.bounds.steps = Some(4);
    assert!(system.search_by(Order::BreadthFirst, 2).broken.contains_key("quorums of members"));
}

#[test]
fn a_handover_keeps_every_guarantee_for_some_steps() {
    let node = Extended::new(2).with_members([A]).with(Options::default());
    let report = search(handover(node));
    println!("{report}");
    assert_holds(&report);
}

#[test]
fn the_search_in_rounds_finds_nothing_while_members_change() {
    assert_eq!(in_rounds(&mutants::scenario("raft-practical")), None);
}
