//! The verdict on a run that belongs to no step.

use crate::solution::guard::{ANSWERS, LEADS, is_about_the_code};
use crate::trials::assumptions::excuse;
use crate::verdict::charges::judged;
use crate::verdict::earliest::blamed;
use distsys::scenarios::{Guarantee, Run, RunVerdict, Scenario};
use distsys::spec::{Kind, Violation};
use templates::Template;

/// Returns the first guarantee that a verdict blames and that a project owes in its run.
pub fn first_broken(
    scenario: &Scenario,
    verdict: &RunVerdict,
) -> Result<Option<(Guarantee, Violation)>, String> {
    for guarantee in blamed(verdict) {
        if applies(scenario, &verdict.run, &guarantee)? {
            return Ok(Some(guarantee).zip(verdict.violation(guarantee.name).cloned()));
        }
    }
    Ok(None)
}

/// Whether a run that belongs to no step must keep this guarantee.
fn applies(scenario: &Scenario, run: &Run, guarantee: &Guarantee) -> Result<bool, String> {
    if [ANSWERS, LEADS].contains(guarantee) {
        let steps = Template::of_scenario(scenario.name).map_or(&[][..], |it| it.steps);
        let mut names = steps.iter().flat_map(|step| judged(step, scenario));
        if run.circumstances(scenario)?.has_faults || !names.any(|name| name == guarantee.name) {
            return Ok(false);
        }
    }
    Ok(is_about_the_code(guarantee.name) || excuse(scenario, run, guarantee.kind)?.is_none())
}

/// Returns the verdict on a run that breaks no guarantee which applies to it.
pub fn kept(scenario: &Scenario, run: &Run) -> Result<String, String> {
    Ok(match [excuse(scenario, run, Kind::Safety)?, excuse(scenario, run, Kind::Liveness)?] {
        [Some(reason), _] => format!("No guarantee applies to this run: {reason}."),
        [None, Some(reason)] => {
            format!("All safety guarantees hold. Progress is not judged: {reason}.")
        }
        [None, None] => "All guarantees hold.".to_string(),
    })
}
