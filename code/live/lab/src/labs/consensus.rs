//! Chapter 6: Raft.

use super::observe::{everybody, last_term, two_leaders, until_a_vote, winner};
use super::{Chapter, Goal, Lab, Question, Zoo, all};
use distsys::node::SECONDS;
use distsys::raft::course::Raft;
use distsys::scenarios::raft;

/// The labs of chapter 6.
pub const CONSENSUS: Chapter = Chapter {
    name: "consensus",
    labs: &[RAFT],
    explorers: &[],
    scenarios: || all([raft::scenarios]),
    opened: || vec![raft::replicated("raft", Raft::new)],
    judge: None,
    zoo: Some(Zoo::of(&[
        (zoo::topic("raft"), zoo::broken::raft),
        (zoo::topic("raft-logs"), zoo::broken::raft_logs),
    ])),
};

const RAFT: Lab = Lab {
    name: "raft",
    caption: "Raft: a leader is elected, and replicates its log.",
    scenario: "raft",
    rivals: &[],
    seed: 1,
    parameters: &[
        ("nodes", &[3, 4, 5], 3),
        ("messages", &[1, 2, 4], 1),
        ("senders", &[1, 2, 3], 1),
    ],
    faults: &[
        ("crashes", &["0", "1", "2"]),
        ("partitions", &["0", "1", "2"]),
        ("loss", &["0%", "20%", "40%"]),
        ("delay", &["1ms..20ms", "10ms", "heavy:10ms"]),
        ("aimed", &["0%", "100%"]),
    ],
    first: ["crashes", "partitions"],
    menu: "timing=partial:100ms@2s until=2s",
    until: 3 * SECONDS,
    goals: &[
        Goal {
            name: "raft-second-term",
            says: "Let there be a second leader.",
            hint: "Something has to go wrong with the first: a crash, a cut link, or votes that are split.",
            learnt: "A new leader means a new term. Whoever hears of a higher term steps down.",
            reached: |_, played| last_term(played) >= 2,
        },
        Goal {
            name: "raft-two-leaders",
            says: "Let two nodes believe at the same time that they lead. Can it be in the same term?",
            hint: "The first leader must not hear that there is another: cut its links, or pause it.",
            learnt: "Two leaders at once are possible, but never in one term: each needs the votes of a majority, nobody votes twice in a term, and two majorities share a node.",
            reached: |_, played| two_leaders(played),
        },
    ],
    question: Some(Question {
        asks: "Who wins the first election?",
        answer: winner,
        choices: everybody,
        hide: until_a_vote,
    }),
    typed: false,
};
