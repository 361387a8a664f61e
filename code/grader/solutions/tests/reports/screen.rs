//! Compares the part of a report that is for the screen with the whole listing, the trace and the nodes.

use super::{Checked, Report, require};
use distsys::layer::NodeId;
use distsys::sim::trace::{Record, Text, What};
use distsys::sim::{EventId, Move};
use distsys::spec::Kind;

/// Returns the number of lines in a terminal of 120 columns, with the two about the step and the three of the footer.
pub(super) fn length(Report { explained, scenario, guarantee, .. }: &Report) -> usize {
    let text = explained.screen(scenario, guarantee);
    5 + text.lines().map(|line| line.chars().count().div_ceil(120).max(1)).sum::<usize>()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty())
}

fn abridges(short: &str, long: &str) -> bool {
    let mut long = words(long);
    words(short).all(|word| long.any(|it| it == word))
}

/// Returns the rows of a listing, each with the time of its event.
pub(super) fn timed(listing: &str) -> Vec<(&str, &str)> {
    let mut time = "";
    let rows = listing.lines().map(str::trim).map(|mut row| {
        (time, row) =
            row.split_once(" ms  ").filter(|it| it.0.parse::<f64>().is_ok()).unwrap_or((time, row));
        (time, row)
    });
    rows.collect()
}

/// `cited` are the records that the violation cites.
pub(super) fn check(report: &Report, records: &[Record<Text>], cited: &[u64]) -> Checked {
    require(length(report) <= 60, "it fits on one screen")?;
    let cause = &report.explained.shown.cause;
    let (state, events) =
        cause.summary.split_once("The main events, in brief:\n").ok_or("no events")?;
    let (state, faults) = state.split_once(super::faults::TITLE).unwrap_or((state, ""));
    super::faults::check(report, faults)?;
    let (state, waits) = state.split_once("What the nodes wait for:\n").unwrap_or((state, ""));
    let is_standstill = report
        .scenario
        .promises
        .iter()
        .any(|it| it.name == report.guarantee && it.kind == Kind::Liveness);
    require(is_standstill != waits.is_empty(), "a standstill shows what the nodes wait for")?;
    require(!is_standstill || !events.contains("^^^"), "no event of a standstill is marked")?;
    check_waits(report, waits)?;
    let (whole, mut marked) = (timed(&cause.listing), cause.marked.iter());
    for (time, row) in timed(events) {
        let is_true = match row.strip_prefix("^^^ ").or(row.strip_prefix("(conflicts ")) {
            Some(mark) => marked.next().is_some_and(|&(event, at)| {
                (at as f64 / 1e6 - time.parse::<f64>().unwrap()).abs() <= 1.0
                    && fits(mark, event, records, cited)
            }),
            None => row
                .replace("(repeats until the end)", "")
                .replace("(does nothing)", "")
                .split("; ")
                .all(|item| whole.iter().any(|it| it.0 == time && abridges(item, it.1))),
        };
        require(is_true, row)?;
        let is_idle = |&event: &usize| {
            (records[event].at as f64 / 1e6 - time.parse::<f64>().unwrap()).abs() <= 1.0
                && !records.iter().any(|it| {
                    it.cause == Some(event as u64) && matches!(it.what, What::Deliver { .. })
                })
        };
        require(!row.contains("(does nothing)") || cause.summarised.iter().any(is_idle), row)?;
    }
    super::origins::check(report, records, &timed(events))?;
    require(!cause.marked.is_empty(), "a debugger has an event to stop at")?;
    let end = report.explained.shown.wrong_at.and(cited.iter().max());
    check_state(report, state, end.map_or(records.len(), |last| *last as usize + 1))
}

fn fits(mark: &str, event: usize, records: &[Record<Text>], cited: &[u64]) -> bool {
    let is_of_it =
        |it: &u64| *it == event as u64 || records[*it as usize].cause == Some(event as u64);
    match mark {
        "the guarantee is broken here" => cited.iter().max().is_some_and(is_of_it),
        "with the final event)" => cited.iter().any(is_of_it),
        _ => false,
    }
}

/// Compares rows such as `A, B  a packet or a timer: Tick` with the end of the run.
fn check_waits(report: &Report, rows: &str) -> Checked {
    for (nodes, wait) in rows.lines().filter_map(|it| it.trim().split_once("  ")) {
        let mut world = report.scenario.open(&report.explained.run)?;
        report.explained.run.finish(&mut *world)?;
        for node in words(nodes).map(|it| NodeId((it.as_bytes()[0] - b'A').into())) {
            let mut timers = world.pending();
            timers.retain(|it| it.node == Some(node) && matches!(it.id, EventId::Timer { .. }));
            let is_true = match wait.split_once("a timer: ") {
                Some((_, names)) => words(names).all(|it| format!("{timers:?}").contains(it)),
                // Those of lower layers do not count.
                None => timers.iter().all(|it| format!("{it:?}").contains("Second(")),
            };
            require(is_true && wait.contains("(down)") == world.state(node).is_none(), wait)?;
        }
    }
    Ok(())
}

/// Checks that the values in the rows of each node are in its facts or its state, once the run has this many records.
fn check_state(report: &Report, rows: &str, records: usize) -> Checked {
    let (mut world, mut node) = (report.scenario.open(&report.explained.run)?, NodeId(0));
    while world.records() < records && world.play(Move::Next).is_ok() {}
    // The table has the facts from before a panic.
    let has_panicked = report.guarantee == grader::NO_PANIC.name;
    for row in rows.lines().filter(|it| it.starts_with("  ")) {
        node = row.as_bytes()[2].checked_sub(b'A').map_or(node, |it| NodeId(it.into()));
        let Some(state) = world.state(node) else {
            require(row.contains("(down)"), row)?;
            continue;
        };
        let facts = format!("{:?}", world.facts(node));
        let is_true = |item: &str| {
            if item.contains("  log") {
                item.split("  ")
                    .all(|it| it.trim().starts_with("log") || has_panicked || abridges(it, &facts))
            } else {
                item.contains('…')
                    || item
                        .rsplit_once(": ")
                        .is_none_or(|it| it.1 == "absent" || abridges(it.1, &state))
            }
        };
        require(row[3..].trim().split("; ").all(is_true), row)?;
    }
    Ok(())
}
