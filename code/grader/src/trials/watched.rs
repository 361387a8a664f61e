//! The scenario in which a solution is graded.

use super::Trials;
use crate::solution::guard::guarded;
use distsys::scenarios::{Scenario, scenarios};
use templates::{Runs, Template};

/// Catches the panics of a scenario's nodes, and adds the grader's own workloads.
/// The faults to be tolerated are those of the template, whichever model the nodes declare.
pub fn watched(mut scenario: Scenario) -> Scenario {
    // An owner's algorithm belongs to no project, whatever it is called.
    if scenario.setting().named.is_some() {
        return guarded(scenario, false);
    }
    let all = scenarios();
    let worked = all.iter().find(|worked| worked.name == scenario.name);
    if let Some(worked) = worked {
        scenario.model = worked.model;
    }
    // A mutant has a name of its own, but the title of its original, or none and the same guarantees.
    let template = |it: &Scenario| Template::of_scenario(it.name).ok();
    let is_original = |it: &&Scenario| match scenario.title {
        "" => it.promises == scenario.promises && it.parameters == scenario.parameters,
        title => it.title == title,
    };
    let original = || all.iter().filter(is_original).find_map(template);
    match worked.map_or_else(original, template) {
        Some(template) => watched_as(template, scenario),
        None => guarded(scenario, false),
    }
}

/// Does the same as [`watched`] for a scenario of this template that already has the template's model.
pub fn watched_as(template: &Template, scenario: Scenario) -> Scenario {
    let mut scenario = (Trials::of(template.name).graded)(scenario).with_safety_as_planned();
    // The nodes of a project keep the letters of its README, because a node can have several roles in the grader's runs.
    if Template::of_problem(template.name).is_none() {
        scenario.style.names.clear();
    }
    guarded(scenario, template.steps.iter().any(|step| step.runs == Runs::Idle))
}

/// The worked solution of a template.
pub(crate) fn worked(template: &Template) -> Result<Scenario, String> {
    let worked = scenarios().into_iter().find(|it| it.name == template.scenario);
    worked.map(watched).ok_or_else(|| format!("there is no scenario {}", template.scenario))
}

#[cfg(test)]
mod tests {
    use super::*;
    use distsys::scenarios::Run;

    #[test]
    fn an_algorithm_without_elections_needs_no_leader() {
        let detector = scenarios().into_iter().find(|it| it.name == "failure-detector").unwrap();
        let detector = watched(detector);
        assert_eq!(Run::new(&detector, 1).verdict(&detector).unwrap().blamed(), None);
    }
}
