//! Raft, step by step.

use crate::{Judged, Runs, Step, Template};

/// The guarantees that no committed entry is lost.
const COMMITS: &[&str] = &[
    "raft::leader_completeness",
    "raft::state_machine_safety",
    "raft::committed_is_kept",
    "raft::committed_stays",
];

pub(crate) const RAFT: Template = Template {
    name: "raft",
    scenario: "raft",
    title: "Raft",
    page: "ch06-consensus/6.2-raft-in-nine-parts",
    sources: &[
        "src/algorithms/raft/course/mod.rs",
        "src/algorithms/raft/course/election.rs",
        "src/algorithms/raft/course/log.rs",
        "src/algorithms/raft/course/messages.rs",
        "src/algorithms/raft/course/stable.rs",
    ],
    service: Some("FifoTotalOrderBroadcast<String>"),
    bodies: &[
        ("on_start", "Set both timers."),
        ("on_recovery", "Build the node from its state on stable storage, and start it."),
        (
            "start_election",
            "Begin a new term, vote for yourself, and ask all nodes for their votes. Set the election timer, because the election can fail.",
        ),
        (
            "step_down",
            "Adopt the term, in which you have not voted yet, and follow. `on_receive` calls this for every packet with a higher term. Mind that a leader has stopped its election timer.",
        ),
        (
            "on_vote_request",
            "Grant your vote if the term is yours, your vote is still free or was given to this candidate, and its log is no less up to date than yours. Store the vote before you answer.",
        ),
        (
            "on_vote_response",
            "If this is a vote for you in this term, and you are still a candidate, count the nodes that have voted. With a quorum you lead.",
        ),
        (
            "lead",
            "Become the leader. Assume that each node has your whole log, and that it has acknowledged nothing. Send your log to all others, so that they know who leads. Your own waiting messages can go into it now.",
        ),
        (
            "broadcast",
            "Give the message the next number, store it with the waiting messages, and forward it.",
        ),
        (
            "on_forward",
            "As the leader, extend the log by the entries that `in_order` returns, if any, and see whether they can be committed.",
        ),
        (
            "in_order",
            "Return an entry for the message if it is the next one of that node. Keep a message that arrives early in `buffer`, and return it when its turn comes.",
        ),
        (
            "extend_log",
            "Append the entries, acknowledge them yourself, and send them to all others.",
        ),
        (
            "on_heartbeat",
            "As the leader, send every follower the entries that it lacks, even if there are none. Forward your waiting messages again, too, and set the timer again.",
        ),
        (
            "replicate_log",
            "Send the entries after those that the follower is assumed to have, with the number of entries before them and the term of the last of these.",
        ),
        (
            "on_log_request",
            "If this is the leader of your term, follow it. If the entries before the suffix are the same in your log, adopt the suffix, and say how many entries you share with the leader now. Otherwise refuse.",
        ),
        (
            "follow",
            "Become a follower of this leader, and wait again for its silence. If it is new to you, forward your waiting messages.",
        ),
        (
            "append_entries",
            "Discard entries that contradict the leader's, append missing ones, and commit the entries that the leader has committed. An old request must not cut off later entries.",
        ),
        (
            "discard_conflicts",
            "Truncate the log at the first entry whose term differs from the suffix's.",
        ),
        (
            "on_log_response",
            "If the follower has accepted, remember the length that it acknowledged, and check whether more entries can be committed. If not, go back by one entry and try again. For a real service, ignore an acknowledgement that is outdated, or it can start a flood of requests.",
        ),
        (
            "commit_log_entries",
            "Find the greatest length that a quorum has acknowledged, and commit up to there, if that is allowed in this term.",
        ),
        (
            "commit",
            "Store the new commit length. Then deliver the newly committed entries, in order. Your own messages among them no longer wait.",
        ),
    ],
    steps: &[
        Step {
            name: "elects a leader",
            wanted: "After a while, one of the nodes leads, and goes on leading.",
            runs: Runs::Idle,
            judged: Judged::These(&["raft::progress", "raft::no_needless_election"]),
            write: &[
                "on_start",
                "start_election",
                "on_vote_request",
                "on_vote_response",
                "lead",
                "step_down",
                "on_heartbeat",
                "replicate_log",
                "on_log_request",
                "follow",
            ],
            ask: "Which messages does a node need before it may lead, and which timer begins an election? And how do the others learn that there is a leader, before they stand for election themselves?",
        },
        Step {
            name: "one leader a term",
            wanted: "Two nodes never lead in the same term, even if votes arrive late or several times.",
            runs: Runs::Lossy,
            judged: Judged::These(&["raft::election_safety"]),
            write: &["on_vote_request", "on_vote_response"],
            ask: "Can a node vote for two others in one term? Can one vote count twice, or in another term than the one in which it was given?",
        },
        Step {
            name: "replicates",
            wanted: "Every message that is broadcast is delivered by all nodes, once and in the same order.",
            runs: Runs::Calm,
            judged: Judged::All,
            write: &[
                "broadcast",
                "on_forward",
                "in_order",
                "extend_log",
                "on_log_request",
                "append_entries",
                "on_log_response",
                "commit_log_entries",
                "commit",
            ],
            ask: "Follow one message: who gives it a number, who appends it, who acknowledges it, and who tells the followers that it is committed?",
        },
        Step {
            name: "backs off",
            wanted: "Packets are lost, duplicated and late, and leaders change. If logs differ, they become equal again.",
            runs: Runs::Lossy,
            judged: Judged::All,
            write: &["append_entries", "discard_conflicts", "on_log_response"],
            ask: "What does a follower answer when it lacks what comes before the entries, and what does the leader send next? What does an old request do to a log that has grown since?",
        },
        Step {
            name: "survives partitions",
            wanted: "A leader that is cut off commits nothing new, and no committed entry is lost.",
            runs: Runs::Cut,
            judged: Judged::Chiefly(COMMITS),
            write: &["on_vote_request", "step_down"],
            ask: "Whose log is good enough for your vote? What does a leader do when it hears of a higher term, and which timer wakes it up later?",
        },
        Step {
            name: "recovers from disk",
            wanted: "After a crash, a node still has its term, its vote and its log, and delivers nothing again.",
            runs: Runs::Crashes,
            judged: Judged::These(&[
                "raft::election_safety",
                "raft::term_is_kept",
                "raft::log_is_kept",
                "raft::log_matching",
                "raft::fifo",
                "reliable_broadcast::no_duplication",
            ]),
            write: &["on_recovery"],
            ask: "Has the node stored everything that it has told the others? A crash can come between any two effects of one handler.",
        },
        Step {
            name: "commits only what it may",
            wanted: "Every committed entry is in the log of every later leader.",
            runs: Runs::Crashes,
            judged: Judged::These(COMMITS),
            write: &["commit_log_entries"],
            ask: "An entry of an old term is on a majority. Can a node without it still be elected? And does every node still have the entries that it has acknowledged?",
        },
        Step {
            name: "keeps going",
            wanted: "When the faults are over, a node leads, and all nodes deliver every message whose sender has not crashed since.",
            runs: Runs::Crashes,
            judged: Judged::All,
            write: &[],
            ask: "Which timer of which node has to run out for things to go on? Is it set in every state?",
        },
        Step {
            name: "whatever happens",
            wanted: "The guarantees hold in many variants of a short run, in which a packet is late, lost or duplicated, or a node crashes. They also hold when a search aims faults at the nodes.",
            runs: Runs::Changes(40),
            judged: Judged::Safety,
            write: &[],
            ask: "The run is short: go through it event by event. After which event is a node wrong about something?",
        },
    ],
    seeds: 50,
};
