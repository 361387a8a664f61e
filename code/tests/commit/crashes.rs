//! The coordinator crashes at every possible point. The table lists the nodes in doubt while it is
//! down, and the outcome after its recovery.

use distsys::draw::annotations::{Annotations, Events};
use distsys::node::names::B;
use distsys::node::{NodeId, SECONDS};
use distsys::scenarios::{Report, Run, Scenario};
use distsys::search::{RunChange, Systematic};
use distsys::sim::{EventId, Fault, What};
use distsys::spec::atomic_commit;
use std::collections::BTreeSet;
use tests::strict::Strict;
use tests::{golden, mutants};

/// Returns the nodes that have indicated an event whose text starts with `what`, one for each
/// event.
fn nodes_indicating<'a>(report: &'a Report, what: &'a str) -> impl Iterator<Item = NodeId> + 'a {
    report.trace.records.iter().filter_map(move |record| match &record.what {
        What::Deliver { indication } if indication.starts_with(what) => Some(record.node),
        _ => None,
    })
}

/// Returns the nodes that are ready and never learn the outcome.
fn in_doubt(report: &Report) -> BTreeSet<NodeId> {
    let ended: BTreeSet<_> =
        nodes_indicating(report, "Ended").chain(nodes_indicating(report, "WasOver")).collect();
    nodes_indicating(report, "Ready").filter(|node| !ended.contains(node)).collect()
}

/// Returns every run with one transaction in which the coordinator crashes while it handles an
/// event, with that event and the number of effects before the crash. The coordinator recovers
/// after the time `back`, or never.
fn crashing(scenario: &Scenario, back: Option<u64>) -> Vec<(EventId, u32, Run)> {
    let run = scenario.scenes()[0].clone();
    let plan = Systematic {
        changes: 1,
        delays: false,
        losses: false,
        crashes: vec![back],
        most: usize::MAX,
    };
    let variations = plan.of_run(scenario, &run).map(Result::unwrap);
    let of_coordinator = variations.filter_map(|it| match it.changes.as_slice() {
        [RunChange::Crash(node, event, done, _)] if *node == B => {
            Some((event.clone(), *done, it.run))
        }
        _ => None,
    });
    of_coordinator.collect()
}

#[test]
fn wherever_the_coordinator_crashes_those_in_doubt_wait_for_it_and_then_all_agree() {
    let scenario = mutants::scenario("two-phase-commit");
    let (gone, back) = (crashing(&scenario, None), crashing(&scenario, Some(2 * SECONDS)));
    assert_eq!(gone.len(), back.len());
    let mut table = String::from(
        "| event being handled | last step before the crash | in doubt until recovery | outcome after recovery |\n| \
         --- | --- | --- | --- |\n",
    );
    let mut rows: Vec<[String; 4]> = Vec::new();
    for ((event, done, gone), (same, _, back)) in gone.iter().zip(&back) {
        assert_eq!(event, same);
        let (never, report) =
            (gone.strict_report(&scenario).unwrap(), back.strict_report(&scenario).unwrap());
        assert!(report.broken().is_none() && never.broken().is_none(), "{event:?} {done}");
        // Participants in doubt wait while the coordinator is down; after its recovery no node is
        // in doubt.
        assert_eq!(in_doubt(&report), BTreeSet::new());
        let waiting: Vec<_> = in_doubt(&never).iter().map(NodeId::to_string).collect();
        let outcomes: BTreeSet<&str> = report
            .trace
            .records
            .iter()
            .filter_map(|record| match &record.what {
                What::Deliver { indication } if indication.starts_with("Ended") => {
                    Some(if indication.contains("Commit") { "commit" } else { "abort" })
                }
                _ => None,
            })
            .collect();
        assert!(outcomes.len() < 2, "{outcomes:?}");
        let waiting = if waiting.is_empty() { "no node".to_string() } else { waiting.join(", ") };
        let outcome =
            outcomes.first().map_or("none: the coordinator has no record of the request", |it| it);
        rows.push([name(event), effects(&never, *done), waiting, outcome.to_string()]);
    }
    for row in rows {
        table += &format!("| {} |\n", row.join(" | "));
    }
    golden::check("commit-crash-points.md", &table);
}

/// Describes the event in words.
fn name(event: &EventId) -> String {
    match event {
        EventId::Start(_) => "start-up".to_string(),
        EventId::Packet(id) => match (id.from.0, id.ordinal) {
            (0, _) => "the client's request to commit".to_string(),
            (_, 1) => format!("{}'s vote", id.from),
            _ => format!("{}'s acknowledgement", id.from),
        },
        EventId::Timer { .. } => "a timeout".to_string(),
        other => format!("{other:?}"),
    }
}

/// Describes the last effect before the crash in words.
fn effects(report: &Report, done: u32) -> String {
    let crash = report
        .trace
        .records
        .iter()
        .rposition(|record| record.node == B && matches!(record.what, What::Crash { .. }));
    let before = &report.trace.records[..crash.unwrap()];
    let last = before.iter().rev().find(|record| record.node == B && record.is_effect());
    let words = |what: &What<distsys::sim::Text>| match what {
        What::Send { id, packet } => {
            let what = if packet.contains("Prepare") { "prepare" } else { "the decision" };
            format!("sending {what} to {}", id.to)
        }
        What::Store { changes } if changes[0].contains("Asked") => {
            "storing the list of participants".to_string()
        }
        What::Store { changes } if changes[0].contains("Decided") => {
            "writing its decision".to_string()
        }
        What::Store { .. } => "storing the acknowledgement".to_string(),
        What::Deliver { .. } => "announcing its decision".to_string(),
        What::SetTimer { .. } => "setting its timer".to_string(),
        What::CancelTimer { .. } => "cancelling its timer".to_string(),
        other => format!("{other:?}"),
    };
    match last {
        Some(last) if done > 0 => words(&last.what),
        _ => "nothing".to_string(),
    }
}

#[test]
fn recorded_a_participant_in_doubt_stays_so_as_long_as_the_coordinator_is_away() {
    use distsys::lectures::commit::{drawn, two_phase_with};
    // The coordinator crashes while both votes are in flight.
    let gone = two_phase_with(&[(55, Fault::Crash(B))]);
    assert!(atomic_commit::termination(&gone).is_err());
    assert_eq!(atomic_commit::agreement(&gone), Ok(()));
    let back = two_phase_with(&[(55, Fault::Crash(B)), (300, Fault::Recover(B))]);
    assert_eq!(atomic_commit::termination(&back), Ok(()));
    let caption = "A and B have voted yes, so they stay in doubt for as long as the coordinator is down. It \
                   recovers, finds no decision on its disk, and aborts T1.";
    let trace = back.text();
    let run = Events::of(&trace);
    let annotations = Annotations::new()
        .omit(&run.requests())
        .omit(&run.containing("Work"))
        .omit(&run.containing("Ack"))
        .omit(&run.deliveries().containing("Ready"))
        .label(&run.matching(|it| matches!(it.what, What::Recover)), "no decision on disk")
        .label(&run.sends().containing("Vote"), "yes");
    golden::check_figure("commit-in-doubt", caption, &trace, &drawn(), &annotations);
}
