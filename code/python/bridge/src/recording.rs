//! Records the run that a page draws. `judged_run.py` adds the states and the lines.

use crate::projects::Project;
use distsys::scenarios::Run;
use distsys::sim::Move;
use distsys::spec::Kind;
use grader::foreign::{length_without_repetitions, most_telling, steps_in_run};
use serde_json::{Value, json};

/// Returns the parts of a `JudgedRun` (`tests/browser/verdict.d.ts`) that only the simulator knows.
pub(crate) fn record(project: Project, run: &Run, guarantee: &str) -> Result<Value, String> {
    let scenario = &project.own();
    let verdict = run.verdict(scenario)?;
    if let (Some(error), "") = (&verdict.error, guarantee) {
        // A flood is too long to draw, so the page shows its summary.
        return Err(error.clone());
    }
    let report = verdict.report_as_planned(scenario);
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
    let trace = world.trace();
    Ok(json!({
        "steps": steps_in_run(project.template, &trace.records),
        "scenario": scenario.name,
        "trace": trace,
        "omitted": omitted.saturating_sub(world.records()),
        "marked": marked,
        "isStandstill": is_standstill,
        "isHistory": guarantee.ends_with("::linearizable"),
    }))
}
