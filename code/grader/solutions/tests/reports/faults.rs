//! Checks that the screen has each fault that the failure needs, and calls no other one needed.

use super::{Checked, Report, require};
use distsys::sim::trace::{Record, Text, What};
use grader::foreign::needed_faults;
use std::iter::successors;

pub(super) const TITLE: &str = "The failure needs these faults, besides any below:\n";

/// `rows` are those below the title.
pub(super) fn check(report: &Report, rows: &str) -> Checked {
    let (run, shown) = (&report.explained.run, &report.explained.shown.cause.summarised);
    let records = run.played_trace(&report.scenario)?.records;
    let needed = needed_faults(&report.scenario, run, &report.guarantee)?;
    let rows: Vec<_> = rows.trim().lines().flat_map(|it| it.trim().split("; at ")).collect();
    for row in &rows {
        require(needed.iter().any(|&fault| names(row, &records, fault)), row)?;
    }
    for fault in needed {
        let Record { ref what, at, cause, .. } = records[fault];
        let shows = |&event: &usize| match what {
            // Links that are cut together share an entry.
            What::Cut { .. } => records[event].at == at && records[event].event().is_none(),
            What::Crash { .. } => event == fault || Some(event as u64) == cause,
            _ => event == fault,
        };
        let is_named = rows.iter().any(|row| names(row, &records, fault));
        require(is_named || shown.iter().any(shows), &format!("the screen has {what:?}"))?;
    }
    Ok(())
}

/// Returns whether a row has the time, the nodes and the kind of a fault.
fn names(row: &str, records: &[Record<Text>], fault: usize) -> bool {
    let Record { ref what, node, .. } = records[fault];
    let words = match what {
        What::Lose { id, .. } => [format!("{}'s packet", id.from), format!("to {} is lost", id.to)],
        What::Duplicate { id } => [format!("{}'s packet", id.from), format!("to {} is dup", id.to)],
        What::Receive { id, .. } => {
            [format!("{}'s packet", id.from), format!("to {} takes", id.to)]
        }
        What::Cut { to } => ["links are cut".into(), format!("{node}→{to}")],
        What::Crash { .. } => [node.to_string(), "crashes".into()],
        What::Recover => [node.to_string(), "recovers".into()],
        What::Pause => [node.to_string(), "pauses".into()],
        _ => [node.to_string(), "clock".into()],
    };
    // The time of a packet's fault is that of its sending.
    let mut causes = successors(Some(&records[fault]), |it| records.get(it.cause? as usize));
    let sending = causes.find(|it| matches!(it.what, What::Send { .. }));
    let at = sending.filter(|_| words[0].ends_with("packet")).unwrap_or(&records[fault]).at;
    let time =
        row.trim_start_matches("at ").split(' ').next().and_then(|it| it.parse::<f64>().ok());
    time.is_some_and(|it| (at as f64 / 1e6 - it).abs() <= 1.0)
        && words.iter().all(|it| row.contains(it))
}

#[test]
#[cfg(feature = "replication")]
fn a_screen_without_a_lost_answer_is_noticed() {
    let name = "eventual-consistency/copies/one-request-at-a-time";
    let mut report = Report::of(solutions::SOLUTIONS.iter().find(|it| it.name == name).unwrap());
    assert_eq!(report.check(), Ok(()));
    let summary = &mut report.explained.shown.cause.summary;
    let others = summary.lines().filter(|row| !row.ends_with("is lost"));
    *summary = others.collect::<Vec<_>>().join("\n");
    assert!(report.check().is_err_and(|it| it.contains("the screen has Lose")));
}
