//! Nothing in a grading depends on how a solution names its timers, or on what it declares about itself.

use distsys::model::{Links, Nodes};
use distsys::scenarios::{Scenario, scenarios};
use distsys::sim::EventId;
use grader::{Effort, Plan, watched};
use templates::Template;

fn worked() -> impl Iterator<Item = (&'static Template, Scenario)> {
    scenarios().into_iter().filter_map(|it| Some((Template::of_scenario(it.name).ok()?, it)))
}

#[test]
fn every_run_has_fair_timers_and_names_none() {
    for (template, scenario) in worked() {
        let plan = Plan::of(template, &watched(scenario), Effort::Usual).unwrap();
        for run in plan.runs.iter().map(|(_, run)| run).chain(&plan.scenes) {
            let script = &run.script;
            let mut events =
                script.timers.keys().chain(script.crashes.keys()).chain(script.torn.keys());
            assert!(!events.any(|it| matches!(it, EventId::Timer { .. })), "{run:?}");
            assert!(!script.calm && script.choices.is_empty(), "{run:?}");
        }
    }
}

#[test]
fn a_solution_cannot_declare_faults_away() {
    for ((template, honest), (_, mut modest)) in worked().zip(worked()) {
        (modest.model.links, modest.model.nodes) = (Links::Reliable, Nodes::CrashStop);
        let runs = |it| Plan::of(template, &watched(it), Effort::Quick).unwrap().runs;
        assert!(runs(honest) == runs(modest), "{}", template.name);
    }
}
