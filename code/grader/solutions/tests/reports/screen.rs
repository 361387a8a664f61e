//! Compares the part of a report that is for the screen with the whole listing, the trace and the nodes.

use super::{Checked, Report, require};
use distsys::layer::NodeId;
use distsys::sim::Move;
use distsys::sim::trace::{Record, Text, What};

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
fn timed(listing: &str) -> Vec<(&str, &str)> {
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
    let (whole, mut marked) = (timed(&cause.listing), cause.marked.iter());
    for (time, row) in timed(events) {
        let is_true = match row.strip_prefix("^^^ ") {
            Some(mark) => marked.next().is_some_and(|&(event, at)| {
                (at as f64 / 1e6 - time.parse::<f64>().unwrap()).abs() <= 1.0
                    && fits(mark, event, records, cited)
            }),
            None => row
                .replace("(repeats until the end)", "")
                .split("; ")
                .all(|item| whole.iter().any(|it| it.0 == time && abridges(item, it.1))),
        };
        require(is_true, row)?;
    }
    require(marked.next().is_none() && !cause.marked.is_empty(), "an event is marked")?;
    let end = report.explained.shown.wrong_at.and(cited.iter().max());
    check_state(report, state, end.map_or(records.len(), |last| *last as usize + 1))
}

fn fits(mark: &str, event: usize, records: &[Record<Text>], cited: &[u64]) -> bool {
    let is_of_it =
        |it: &u64| *it == event as u64 || records[*it as usize].cause == Some(event as u64);
    match (mark.trim_start_matches("the guarantee fails after this "), &records[event].what) {
        ("the guarantee is broken here", _) => cited.iter().max().is_some_and(is_of_it),
        ("this conflicts with the final event", _) => cited.iter().any(is_of_it),
        ("recovery", What::Recover) | ("event" | "the last event before the violation", _) => true,
        ("late or repeated packet", What::Receive { id, .. }) => records[..event].iter().any(|it| {
            matches!(it.what, What::Receive { id: it, .. } if (it.from, it.to) == (id.from, id.to) && it.ordinal >= id.ordinal)
        }),
        ("loss of a packet", _) => records.iter().any(|it| matches!(it.what, What::Lose { .. }) && it.cause.as_ref().is_some_and(is_of_it)),
        _ => false,
    }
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
        let (facts, timers) =
            (format!("{:?}", world.facts(node)), format!("{:?}", world.pending()));
        let is_true = |item: &str| match item.split_once(": ") {
            Some(("timers set", names)) => words(names).all(|it| timers.contains(it)),
            _ if item.contains("  log") => item
                .split("  ")
                .all(|it| it.trim().starts_with("log") || has_panicked || abridges(it, &facts)),
            _ => {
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
