//! Transactions over several nodes.

use crate::{Judged, Runs, Template, step};

pub(crate) const TWO_PHASE: Template = Template {
    name: "two-phase-commit",
    scenario: "two-phase-commit",
    title: "Two-phase commit",
    page: "ch07-replica-consistency/7.1-two-phase-commit",
    sources: &["src/algorithms/commit/two_phase.rs"],
    service: None,
    bodies: &[
        (
            "on_request",
            "As a client: to begin, remember the participants and send each its work; to commit, send the coordinator the list of them.",
        ),
        (
            "on_commit",
            "As the coordinator: keep whom you ask, ask each participant whether it can commit, and wait for the votes. You may be asked twice.",
        ),
        (
            "on_prepare",
            "As a participant: if you can commit, keep what you would write, indicate `Ready`, and say yes; from then on you must be able to do either. If not, abort at once, and say no.",
        ),
        (
            "on_vote",
            "Count who says yes. One no is enough to abort, and all must say yes to commit.",
        ),
        (
            "decide",
            "Keep the decision before anybody hears of it. Then indicate `Decided`, and tell the participants.",
        ),
        (
            "tell",
            "Send the decision to whoever has not acknowledged it, and come back to it until all have.",
        ),
        (
            "end",
            "As a participant: do as decided, once. Keep it, free the locks, and indicate `Ended`.",
        ),
        (
            "on_timeout",
            "Votes that have not come count as no. A decision that is not acknowledged is told again.",
        ),
        (
            "on_recovery",
            "Go on from what was kept. A participant still holds the locks of what it has voted yes on: it indicates `Ready` again for that, and `WasOver` for what has ended. A coordinator repeats what it had decided, and aborts what it had not.",
        ),
    ],
    steps: &[
        step(
            "commits",
            "If all participants can commit and nothing goes wrong, the transaction commits.",
            (Runs::Calm, Judged::All),
            &["on_request", "on_commit", "on_prepare", "on_vote", "decide", "tell", "end"],
            "Follow one transaction: who asks whom, who votes, who decides, and who is told?",
        ),
        step(
            "all or nothing",
            "No node commits a transaction that another aborts, even if packets are lost or late. Every participant that has voted learns the decision.",
            (Runs::Lossy, Judged::All),
            &["on_vote", "on_timeout"],
            "What if a vote is lost? What if the decision is? What if a vote comes after the decision?",
        ),
        step(
            "waits for silent nodes",
            "A participant that has voted yes keeps its locks until it learns the decision, however long that takes.",
            (Runs::Cut, Judged::All),
            &[],
            "May a participant decide by itself, and when?",
        ),
        step(
            "keeps its word",
            "After a crash, a participant that has voted yes can still commit, and a decision never changes.",
            (Runs::Crashes, Judged::All),
            &["on_recovery"],
            "What has been said to others before the crash, and is it on disk? What about a transaction that the coordinator had not decided?",
        ),
        step(
            "whatever happens",
            "The guarantees hold in many variants of a short run, in which a packet is late, lost or duplicated, or a node crashes. They also hold when a search aims faults at the nodes.",
            (Runs::Changes(150), Judged::All),
            &[],
            "Between which two effects did the crash come? Who knew what by then?",
        ),
    ],
    seeds: 90,
};

pub(crate) const COMMIT_WAIT: Template = Template {
    name: "commit-wait",
    scenario: "commit-wait",
    title: "Commit wait",
    page: "ch08-case-studies/8.2-spanner",
    sources: &["src/algorithms/spanner/commit_wait.rs"],
    service: None,
    bodies: &[
        ("on_request", "An update waits for the lock. A snapshot begins at once."),
        ("prepare", "If the lock is free, start the commit wait of the next update."),
        (
            "start_commit_wait",
            "Give the update a timestamp that is not before any clock's now, and read for it. Then wait until that time has passed on every clock.",
        ),
        ("take_timestamp", "Return a timestamp that is greater than all that this node has used."),
        (
            "wait_out",
            "Set the timer, so that more than this time passes even if the clock is fast.",
        ),
        ("commit", "The wait is over: write, return, and release the lock."),
        ("release_lock", "Go on with the snapshots that waited, and with the next update."),
        (
            "snapshot",
            "Choose the time, if none is given, and ask the homes of all keys what was in them then.",
        ),
        (
            "on_read",
            "No later update may get a timestamp that is not after this time. If one that is committing has such a timestamp, the question waits for it; else answer.",
        ),
        ("on_answer", "Collect the answers. With all of them, return the snapshot."),
        (
            "on_timeout",
            "Commit. Only snapshots of the future need `resume`, and the grader asks for none.",
        ),
    ],
    steps: &[
        step(
            "commits and reads",
            "Updates and snapshots end, and read the values of their time.",
            (Runs::Calm, Judged::All),
            &[
                "on_request",
                "prepare",
                "start_commit_wait",
                "take_timestamp",
                "wait_out",
                "commit",
                "release_lock",
                "snapshot",
                "on_read",
                "on_answer",
                "on_timeout",
            ],
            "Who returns the result of an update, and who that of a snapshot?",
        ),
        step(
            "in the order of real time",
            "A transaction that begins after another has ended gets the greater timestamp, although no two clocks agree.",
            (Runs::Lossy, Judged::All),
            &["start_commit_wait", "on_read"],
            "The clock says that now is between two times. Which of them is safe for the timestamp, and which for the end of the wait?",
        ),
        step(
            "waits for silent nodes",
            "Cut links and paused nodes delay transactions, but do no other harm.",
            (Runs::Cut, Judged::All),
            &[],
            "What if a node sleeps through the end of its wait?",
        ),
        step(
            "nothing wrong if somebody dies",
            "If a node crashes, its transactions are lost, and no other transaction reads only a part of their writes.",
            (Runs::Crashes, Judged::All),
            &[],
            "Can a snapshot see a part of an update?",
        ),
        step(
            "whatever happens",
            "The guarantees hold in many variants of a short run, in which a packet is late. They also hold when a search aims faults at the nodes.",
            (Runs::Changes(100), Judged::All),
            &[],
            "Which snapshot was answered too early?",
        ),
    ],
    seeds: 90,
};
