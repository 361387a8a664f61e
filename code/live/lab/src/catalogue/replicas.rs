//! Chapter 7: two-phase commit, and replicas that converge.

use super::observe::{down_since, outages, paused_since, records};
use super::{Chapter, Goal, Lab, Zoo, all, asks, boards};
use crate::catalogue::puzzle::judge;
use crate::model::challenge::Progress;
use crate::model::played::Played;
use crate::model::state::State;
use distsys::commit::TwoPhaseCommit;
use distsys::draw::story::{End, Story};
use distsys::node::names::B;
use distsys::node::{NodeId, SECONDS};
use distsys::scenarios::commit;
use distsys::sim::What;
use distsys::sim::printed::Printed;

/// The labs of chapter 7.
pub const REPLICAS: Chapter = Chapter {
    name: "replicas",
    labs: &[TWO_PHASE],
    explorers: &[],
    scenarios: || all([commit::scenarios]),
    opened: || {
        vec![commit::of_the_course("two-phase-commit", TwoPhaseCommit::new, |it| it.data().clone())]
    },
    judge: None,
    zoo: Some(Zoo::of(&[(zoo::topic("commit"), zoo::broken::commit)])),
};

/// The register of chapter 7 whose operations a reader moves about. By itself, since it needs no simulator.
pub const REGISTER: Chapter = Chapter {
    name: "register",
    labs: &[],
    explorers: &[],
    scenarios: Vec::new,
    opened: Vec::new,
    judge: Some(judge),
    zoo: None,
};

const TWO_PHASE: Lab = Lab {
    name: "two-phase-commit",
    caption: "A transaction must commit at every database or at none, so the coordinator collects their votes before it decides.",
    scenario: "two-phase-commit",
    rivals: &["fault-tolerant-commit"],
    seed: 1,
    parameters: &[
        ("nodes", &[4, 5], 4),
        ("transactions", &[1, 2, 3], 1),
        ("contended", &[0, 1], 0),
    ],
    faults: &[
        ("crashes", &["0", "1", "2"]),
        ("recovery", &["no", "yes"]),
        ("delay", &["1ms..20ms", "10ms", "heavy:10ms"]),
    ],
    first: ["crashes", "transactions"],
    // A crash comes while the transactions are in flight.
    menu: "recovery until=200ms",
    until: 2 * SECONDS,
    asks: asks::COMMITS,
    board: Some(boards::VOTES),
    goals: &[
        Goal {
            name: "commit-in-doubt",
            says: "Crash the coordinator at the worst moment: leave a participant locked and in doubt.",
            hint: "Crash the coordinator after a participant was asked to prepare, but before the decision is sent.",
            learnt: "The participant has promised to commit if it is told to, so it may neither abort nor commit on its own. It waits until it hears from the coordinator.",
            by_settings: false,
            progress: in_doubt,
        },
        Goal {
            name: "commit-aborts",
            says: "Make a transaction abort although every participant votes yes.",
            hint: "The coordinator can only count the votes that reach it. Select the client to start another transaction.",
            learnt: "Voting yes is not enough. The coordinator commits only if it holds every vote when it decides, and here it did not, so it had to abort.",
            by_settings: false,
            progress: aborts,
        },
    ],
    ..Lab::PLAIN
};

/// Returns the writes to stable storage with this name: the record, the node, the transaction, and the rest.
fn stored<'a>(played: &'a Played, name: &str) -> Vec<(usize, NodeId, &'a str, &'a str)> {
    let mut found = Vec::new();
    for (index, record) in records(played) {
        let What::Store { changes } = &record.what else { continue };
        for change in changes.iter().filter_map(|change| Printed::parse(change).ok()) {
            if let ([tx, rest], true) = (change.parts(), change.name() == name) {
                found.push((index, record.node, tx.text(), rest.text()));
            }
        }
    }
    found
}

/// Returns the first of the lasting faults that keep the decision on a transaction from a participant.
fn blocking_fault(played: &Played, story: &Story, node: NodeId, tx: &str) -> Option<usize> {
    let cut = outages(played).into_iter().find(|it| it.link == (B, node) && it.ends.is_none());
    let faults =
        [down_since(played, B, usize::MAX), paused_since(played, B), cut.map(|it| it.begins)];
    let decision = format!("Decision({tx},");
    let is_in_flight = story
        .flights
        .iter()
        .any(|it| it.id.to == node && it.end == End::Open && it.packet.starts_with(&decision));
    faults.into_iter().flatten().filter(|_| !is_in_flight).chain(paused_since(played, node)).min()
}

fn in_doubt(_: &State, played: &Played) -> Progress {
    let (ready, ended) = (stored(played, "Ready"), stored(played, "Ended"));
    let waits = |node: NodeId, tx: &str| {
        down_since(played, node, usize::MAX).is_none()
            && !ended.iter().any(|it| (it.1, it.2) == (node, tx))
    };
    let doubts: Vec<_> = ready.iter().filter(|(_, node, tx, _)| waits(*node, tx)).collect();
    let story = Story::of(&played.trace);
    let blocked = doubts.iter().filter_map(|(voted, node, tx, _)| {
        Some(blocking_fault(played, &story, *node, tx)?.max(*voted))
    });
    // A recovery may be planned after the part that is shown.
    let is_final =
        !played.goes_on || played.trace.records.last().is_some_and(|it| it.at >= played.planned);
    Progress::of(
        blocked.min().filter(|_| is_final),
        &[
            (
                ready.is_empty(),
                "Too early: no participant has voted yes, so none has promised anything.",
            ),
            (
                doubts.is_empty(),
                "Every participant that is up and has voted yes has learnt the decision. Keep the decision from one of them.",
            ),
        ],
        "A participant is in doubt for now, but the coordinator's decision can still reach it.",
    )
}

fn aborts(_: &State, played: &Played) -> Progress {
    let (ready, decided) = (stored(played, "Ready"), stored(played, "Decided"));
    let mut aborted = decided.iter().filter(|(.., outcome)| *outcome == "Abort").peekable();
    let is_aborted = aborted.peek().is_some();
    let met = aborted.find_map(|(record, _, tx, _)| {
        let votes = ready.iter().filter(|it| it.2 == *tx).map(|it| it.0);
        (votes.clone().count() == played.trace.nodes as usize - 2)
            .then(|| votes.fold(*record, usize::max))
    });
    Progress::of(
        met,
        &[(is_aborted, "The transaction aborted, but not every participant voted yes.")],
        "The coordinator has not aborted a transaction. It does so when it gives up waiting for a vote.",
    )
}
