//! Checks that the screen shows why each marked event happens.

use super::rows::is_stack;
use super::{Checked, Report, require};
use distsys::draw::story::Times;
use distsys::sim::trace::{Record, Text, What};
use std::collections::BTreeSet;

/// `rows` are those of the events on the screen, each with its time.
pub(super) fn check(report: &Report, records: &[Record<Text>], rows: &[(&str, &str)]) -> Checked {
    let run = &report.explained.run;
    let cause = &report.explained.shown.cause;
    let mut trace = run.played_trace(&report.scenario)?;
    trace.records.truncate(records.len());
    let (times, is_stack) = (Times::of(&trace), is_stack(&report.scenario, run));
    for &(marked, _) in &cause.marked {
        let mut earlier =
            std::iter::successors(Some(marked), |it| Some(records[*it].cause? as usize));
        // The timers and packets of a lower layer have no line in the builder's code.
        let words = match &records[marked].what {
            What::Timeout { timer, .. } if !timer.contains("Second(") => ": set timer ",
            What::Receive { .. } if !is_stack => " send ",
            _ => continue,
        };
        let is_effect =
            |it: &usize| matches!(records[*it].what, What::SetTimer { .. } | What::Send { .. });
        let event =
            earlier.find(is_effect).and_then(|it| records[it].cause).ok_or("no cause")? as usize;
        let time = times.number(records[event].at);
        let items = rows.iter().filter(|it| it.0 == time).flat_map(|it| it.1.split("; "));
        let mut items = items.map(|it| it.replace("(inner layer) ", ""));
        require(
            cause.summarised.contains(&event)
                && items.any(|it| it.contains(".rs:") && it.contains(words)),
            &format!("the screen has the effect at {time} ms that causes a marked event"),
        )?;
    }
    check_timers(rows)
}

/// Checks that a reader of the rows sees no cancelled timer expire.
fn check_timers(rows: &[(&str, &str)]) -> Checked {
    let (mut cancelled, mut node) = (BTreeSet::new(), "");
    for item in rows.iter().flat_map(|it| it.1.split("; ")) {
        if let [b'A'..=b'Z', b' ' | b'\'', ..] = item.as_bytes() {
            node = &item[..1];
        }
        let timer_after = |words: &str, end: &str| item.split_once(words)?.1.split(end).next();
        if let Some(timer) = timer_after("cancel timer ", "  (called") {
            cancelled.insert((node, timer));
        } else if let Some(timer) = timer_after("set timer ", " to ") {
            cancelled.remove(&(node, timer));
        } else if let Some(timer) = timer_after("'s timer ", " expires") {
            require(!cancelled.contains(&(node, timer)), &format!("it is cancelled, yet {item}"))?;
        }
    }
    Ok(())
}

#[test]
#[cfg(feature = "raft_alone")]
fn a_timeout_without_its_cause_is_noticed() {
    let name = "raft/paper/own-vote-restarts-timer";
    let mut report = Report::of(solutions::SOLUTIONS.iter().find(|it| it.name == name).unwrap());
    assert_eq!(report.check(), Ok(()));
    let summary = &mut report.explained.shown.cause.summary;
    let others = summary.lines().filter(|row| !row.contains("set timer Election"));
    *summary = others.collect::<Vec<_>>().join("\n");
    let rows = super::screen::timed(summary);
    assert!(check_timers(&rows).is_err());
    assert!(report.check().is_err_and(|it| it.contains("causes a marked event")));
}
