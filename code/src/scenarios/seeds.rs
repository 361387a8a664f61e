//! Tries a run with several seeds and endings.

use crate::{Report, Run, Scenario};

/// Returns the first run with one of these seeds, and with any ending, whose report is `wanted`,
/// for example because it breaks a guarantee.
pub fn search(
    scenario: &Scenario,
    run: &Run,
    seeds: impl IntoIterator<Item = u64>,
    wanted: impl Fn(&Report) -> bool,
) -> Result<Option<(Run, Report)>, String> {
    for seed in seeds {
        let found = with_either_end(scenario, &run.with_seed(seed), &wanted)?;
        if found.is_some() {
            return Ok(found);
        }
    }
    Ok(None)
}

/// Returns this run with the first ending for which its report is `wanted`.
pub fn with_either_end(
    scenario: &Scenario,
    run: &Run,
    wanted: impl Fn(&Report) -> bool,
) -> Result<Option<(Run, Report)>, String> {
    let nodes = scenario.parameters(&run.parameters)?.nodes();
    for run in run.endings(nodes) {
        let report = run.verdict(scenario)?.report_as_planned(scenario);
        if wanted(&report) {
            return Ok(Some((run, report)));
        }
    }
    Ok(None)
}
