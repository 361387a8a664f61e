//! Records the run that a page draws. `judged_run.py` adds the states and the lines.

use distsys::scenarios::{Run, Scenario};
use distsys::sim::{Move, Record, Text, What};
use distsys::spec::Kind;
use grader::foreign::most_telling;
use serde_json::{Value, json};

/// The number of records that are shown after the last result, so that a reader sees what repeats.
const AFTER_RESULTS: usize = 150;
/// The greatest number of records that are shown after the last request or fault.
const AFTER_PLAN: usize = 2_000;

/// Returns the parts of a `JudgedRun` (`tests/browser/verdict.d.ts`) that only the simulator knows.
pub(crate) fn record(scenario: &Scenario, run: &Run, guarantee: &str) -> Result<Value, String> {
    let report = run.verdict(scenario)?.report_as_planned(scenario);
    let broken = most_telling(&report, guarantee);
    let marked = broken.map_or(&[][..], |(_, violation)| &violation.records[..]);
    let is_standstill = broken.is_some_and(|(it, _)| it.kind == Kind::Liveness);
    let proven = marked.iter().max().map(|&last| last as usize + 1);
    let all = &report.trace.records;
    let length = match proven {
        Some(proven) if !is_standstill => proven,
        _ => length_without_repetitions(all).max(proven.unwrap_or(0)).min(all.len()),
    };
    // Playing it again leaves no event without its effects.
    let mut world = scenario.open(run)?;
    while world.records() < length && world.play(Move::Next).is_ok() {}
    let omitted = if is_standstill || proven.is_none() { all.len() } else { 0 };
    Ok(json!({
        "scenario": scenario.name,
        "trace": world.trace(),
        "omitted": omitted.saturating_sub(world.records()),
        "marked": marked,
        "isStandstill": is_standstill,
        "isHistory": guarantee.ends_with("::linearizable"),
    }))
}

/// Returns the number of records after which a run only goes on with heartbeats, retransmissions or futile elections.
fn length_without_repetitions(records: &[Record<Text>]) -> usize {
    let is_result = |it: &Record<Text>| {
        matches!(it.what, What::Deliver { .. } | What::Store { .. } | What::Facts { .. })
    };
    let is_planned =
        |it: &Record<Text>| it.cause.is_none() || matches!(it.what, What::Crash { .. });
    let last_planned = records.iter().rposition(is_planned).unwrap_or(0);
    let last_result = records.iter().rposition(is_result).unwrap_or(0).max(last_planned);
    (last_result + AFTER_RESULTS).min(last_planned + AFTER_PLAN)
}
