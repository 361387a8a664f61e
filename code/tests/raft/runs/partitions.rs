//! Partial partitions, with and without pre-vote and CheckQuorum.

use distsys::draw::logs::{Log, Step, steps};
use distsys::draw::{board, figure::framed};
use distsys::layer::{Layer, SECONDS};
use distsys::lectures::raft::Word;
use distsys::lectures::raft::partitions::{CUT, deaf_leader, one_follower, world};
use distsys::node::names::{A, B, C, D, E};
use distsys::raft::{Options, Raft};
use distsys::service::Broadcast;
use distsys::sim::Fault;
use tests::golden;

fn plain() -> Raft<Word> {
    Raft::new(5)
}

fn pre_vote() -> Raft<Word> {
    plain().with(Options { pre_vote: true, ..Options::default() })
}

/// Returns the logs of the running nodes, 20 s after the faults.
fn logs(seed: u64, node: Raft<Word>, faults: Vec<Fault>) -> Vec<Log> {
    let mut world = world(seed, node, faults).untraced();
    world.run_until(CUT + 20 * SECONDS).unwrap();
    let log = |id| Some(Log::of(&format!("{id}"), &Layer::facts(world.node(id)?)));
    world.nodes().filter_map(log).collect()
}

/// Describes what happens to a message that B broadcasts 10 s after the faults, and to B's term from then on.
fn outcome(seed: u64, node: Raft<Word>, faults: Vec<Fault>) -> &'static str {
    let mut world = world(seed, node, faults).untraced();
    world.request_at(CUT + 10 * SECONDS, B, Broadcast { msg: "c" });
    let [before, after] = [10, 20].map(|seconds| {
        world.run_until(CUT + seconds * SECONDS).unwrap();
        Log::of("B", &Layer::facts(world.node(B).unwrap()))
    });
    match (after.commit_length > Some(1), after.term == before.term) {
        (false, _) => "stalls",
        (true, false) => "commits between elections",
        (true, true) => "commits",
    }
}

#[test]
fn recorded_only_both_options_give_a_stable_leader_in_both_partitions() {
    for seed in 0..20 {
        let both = |node: Raft<Word>| {
            [deaf_leader(), one_follower()].map(|faults| outcome(seed, node.clone(), faults))
        };
        let [deaf, one] = both(plain());
        assert!(deaf == "stalls" && one != "stalls", "seed {seed}: {deaf}, {one}");
        assert_eq!(both(pre_vote()), ["stalls"; 2], "seed {seed}");
        let [deaf, one] = both(plain().with_check_quorum());
        assert!(
            deaf == "commits between elections" && one != "stalls",
            "seed {seed}: {deaf}, {one}"
        );
    }
}

#[test]
fn both_options_give_a_stable_leader_in_both_partitions() {
    for seed in 0..20 {
        for faults in [deaf_leader(), one_follower()] {
            assert_eq!(
                outcome(seed, pre_vote().with_check_quorum(), faults),
                "commits",
                "seed {seed}"
            );
        }
    }
}

#[test]
fn a_leader_with_a_bare_quorum_stays() {
    let logs = logs(0, plain().with_check_quorum(), vec![Fault::Crash(C), Fault::Crash(E)]);
    assert!(logs.iter().all(|log| (log.term, log.commit_length) == (Some(1), Some(2))));
}

#[test]
fn recorded_a_leader_that_steps_down_keeps_its_term_and_its_vote() {
    let faults = [A, B, C].map(Fault::Crash).to_vec();
    let mut world = world(0, pre_vote().with_check_quorum(), faults);
    world.run_until(CUT + 3 * SECONDS).unwrap();
    let state = format!("{:?}", world.node(D).unwrap());
    assert!(state.contains(&format!("current_term: 1, voted_for: Some({D:?})")), "{state}");
    assert!(state.contains("current_role: Follower"), "{state}");
}

/// Draws the links of a partition, and then the logs twice: with `node`, which stalls, and with both options.
fn draw(name: &str, node: Raft<Word>, faults: &[Fault], says: [&str; 2], cut: &str) {
    let runs =
        [(node, says[0], "leader", 1), (pre_vote().with_check_quorum(), says[1], "follower", 2)];
    let both = runs.map(|(node, says, role_of_d, committed)| {
        let logs = logs(0, node, faults.to_vec());
        assert_eq!(
            (logs[3].role.as_deref(), logs[1].commit_length),
            (Some(role_of_d), Some(committed))
        );
        Step { says: says.to_string(), logs, marked: Vec::new() }
    });
    let mut world = world(0, plain(), faults.to_vec());
    world.run_until(CUT + 1).unwrap();
    let links = framed(&format!("{name}-links"), &board::links(&world.trace().text(), D), cut);
    let logs =
        steps(name, "The logs 20 seconds later: only with the quorum check is b committed.", &both);
    golden::check(&format!("{name}.html"), &(links + &logs));
}

#[test]
fn recorded_a_leader_that_hears_nothing_must_step_down() {
    let says = [
        "In basic Raft, D is still the leader. B's message b has reached no log.",
        "With the quorum check and pre-vote, D has stepped down, and its successor has committed b.",
    ];
    let caption = "Every link towards D has failed. Its heartbeats prevent elections, but it hears no acknowledgements.";
    draw("raft-deaf-leader", plain(), &deaf_leader(), says, caption);
}

#[test]
fn recorded_pre_vote_protects_a_leader_without_a_quorum() {
    let says = [
        "With pre-vote alone, no election starts, and b is stuck on two of the five nodes.",
        "With the quorum check as well, D has stepped down, and its successor has committed b.",
    ];
    let caption = "E has crashed, and D has lost its links to A and C. The leader reaches only B, which is no quorum.";
    draw("raft-one-follower", pre_vote(), &one_follower(), says, caption);
}
