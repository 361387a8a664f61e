//! Runs that are drawn as a sequence of states: figure 8 of the paper, and the bugs of the lecture notes.

use distsys::draw::logs::{Log, Step, steps};
use distsys::layer::{MILLIS, NodeId};
use distsys::scenarios::raft::figure_8;
use distsys::sim::{Text, Trace, What};
use tests::{golden, mutants};

/// Returns the state that each node has last reported by this time.
fn states(trace: &Trace<Text>, millis: u64) -> Vec<Log> {
    let mut logs: Vec<_> =
        NodeId::all(trace.nodes).map(|it| Log::of(&it.to_string(), &[])).collect();
    for record in trace.records.iter().take_while(|record| record.at <= millis * MILLIS) {
        let log = &mut logs[record.node.0 as usize];
        match &record.what {
            What::Facts { facts } => *log = Log::of(&log.name, facts),
            What::Crash { .. } => log.role = Some("down".to_string()),
            _ => {}
        }
    }
    logs
}

/// Returns the smallest run in which the mutant breaks its guarantee.
fn run_of(name: &str) -> Trace<Text> {
    let has = |topic: &&zoo::Topic| topic.mutants.iter().any(|it| it.name == name);
    let topic = zoo::TOPICS.iter().find(has).unwrap();
    let mut runs = topic.mutants.iter().zip(mutants::smallest_runs(topic));
    let (mutant, run) = runs.find(|(mutant, _)| mutant.name == name).unwrap();
    run.played_trace(&mutant.scenario().unwrap()).unwrap()
}

/// A step: its time in milliseconds, its sentence, and the places to mark.
type Told<'a> = (u64, &'a str, &'a [(usize, Option<usize>)]);

/// Compares the figure with its golden file, and returns the logs of the last step.
fn draw(name: &str, caption: &str, trace: &Trace<Text>, told: &[Told]) -> Vec<Log> {
    let step = |&(at, says, marked): &Told| Step {
        says: says.to_string(),
        logs: states(trace, at),
        marked: marked.to_vec(),
    };
    let mut all: Vec<Step> = told.iter().map(step).collect();
    golden::check(&format!("{name}.html"), &steps(name, caption, &all));
    all.pop().unwrap().logs
}

#[test]
fn recorded_figure_8_step_by_step() {
    let raft = mutants::scenario("raft");
    let trace = figure_8(&raft).played_trace(&raft).unwrap();
    let told: [Told; 4] = [
        (530, "A is the leader in term 1, and copies a1 only to B.", &[]),
        (
            1_030,
            "A has crashed and recovered. C and D elect E, which appends e1 but does not replicate it.",
            &[],
        ),
        (1_460, "A is elected in term 3, and copies a1 to C and D. It does not commit a1.", &[]),
        (2_130, "A crashes again. E is elected in term 4, and replaces a1 with e1.", &[]),
    ];
    let caption = "Four of five nodes have the entry a1, and yet it is overwritten. No node has delivered it.";
    let last = draw("raft-figure-8", caption, &trace, &told);
    assert_eq!((last[0].commit_length, &last[1].entries), (Some(0), &last[4].entries));
}

#[test]
fn recorded_bug_1_commits_two_entries_at_one_index() {
    let told: [Told; 4] = [
        (1_130, "C is the leader of term 2. It appends c3, but cannot replicate it.", &[]),
        (1_810, "A wins term 3, and commits a4 at the same index. C is cut off.", &[]),
        (
            2_400,
            "C follows A in term 4, and forwards c3 to it. A backs up too far, and sends C all entries from index 1 on.",
            &[],
        ),
        (
            2_412,
            "C finds term 1 at index 1 in both logs, so it does not truncate its log. It commits c3, where A has committed a4.",
            &[(0, Some(2)), (2, Some(2))],
        ),
    ];
    let caption = "A and C commit different entries at index 2. Committed entries are shaded.";
    let last = draw("raft-bug-1", caption, &run_of("raft-compares-the-first-entry"), &told);
    assert!(last[0].entries[2] != last[2].entries[2] && last[2].commit_length == Some(3));
}

#[test]
fn recorded_bug_2_replaces_a_committed_entry() {
    let told: [Told; 4] = [
        (
            1_030,
            "A and B have a1, from term 1. E is the leader in term 2, and is the only node with e1.",
            &[],
        ),
        (
            1_460,
            "A is elected in term 3, and copies a1 to C and D. It counts four copies, and commits a1.",
            &[],
        ),
        (
            2_090,
            "A crashes. E is elected in term 4, because its last log term, 2, is higher than 1.",
            &[],
        ),
        (
            2_130,
            "E replaces a1 on all running nodes, and commits e1.",
            &[(0, Some(0)), (4, Some(0))],
        ),
    ];
    let caption =
        "A commits a1 at index 0, and E later commits e1 there. Committed entries are shaded.";
    let last = draw("raft-bug-2", caption, &run_of("raft-commits-old-terms"), &told);
    assert_ne!(last[0].entries, last[4].entries);
    assert_eq!([last[0].commit_length, last[4].commit_length], [Some(1); 2]);
}

#[test]
fn recorded_bug_3_elects_no_leader() {
    let told: [Told; 4] = [
        (
            1_730,
            "A starts an election for term 3. C refuses, because A's last entry is older than its own, and stays in term 2.",
            &[],
        ),
        (
            2_050,
            "C then also starts an election for term 3. A refuses, because it has voted for itself in this term.",
            &[],
        ),
        (2_250, "A starts an election for term 4. C refuses again, and stays a term behind.", &[]),
        (
            20_600,
            "After 20 seconds, C is still behind, and no node has been elected.",
            &[(0, None), (2, None)],
        ),
    ];
    let caption =
        "Only C could win, but whenever it becomes a candidate, A has already voted in that term.";
    let last = draw("raft-bug-3", caption, &run_of("raft-refusal-keeps-term"), &told);
    assert_eq!([last[0].term, last[2].term], [Some(40), Some(39)]);
}

#[test]
fn recorded_bug_4_never_forwards_a_message() {
    let told: [Told; 3] = [
        (60, "B is asked to broadcast b1. There is no leader yet, so B keeps the message.", &[]),
        (
            1_300,
            "C is elected. B accepts its entries, but was never a candidate, and so does not record the leader.",
            &[],
        ),
        (
            25_000,
            "B has answered every heartbeat for more than 20 seconds, and b1 is still not in any log.",
            &[(1, None)],
        ),
    ];
    let caption = "B follows the leader C, but does not know where to forward b1.";
    let trace = run_of("raft-only-candidates-follow");
    let last = draw("raft-bug-4", caption, &trace, &told);
    assert_eq!(last[2].role.as_deref(), Some("leader"));
    assert!(last.iter().flat_map(|log| &log.entries).all(|(message, _)| message != "b1"));
}

#[test]
fn recorded_bug_5_deposes_a_working_leader() {
    let told: [Told; 4] = [
        (525, "A and B are both candidates in term 1, and B wins.", &[]),
        (1_010, "A hears from B, and becomes a follower. Its election timer keeps running.", &[]),
        (
            1_060,
            "Only 50 ms later, the timer expires, and A starts an election for term 2.",
            &[(0, None)],
        ),
        (1_080, "B adopts term 2 and steps down, although it has not failed.", &[]),
    ];
    let caption = "A starts an election although it has just heard from the leader.";
    let last = draw("raft-bug-5", caption, &run_of("raft-timer-goes-on"), &told);
    assert_eq!(
        [last[0].role.as_deref(), last[1].role.as_deref()],
        [Some("leader"), Some("follower")]
    );
}
