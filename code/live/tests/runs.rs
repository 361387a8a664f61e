//! Every algorithm that a project can implement has a lab, which can show every run of the grader.

#![allow(clippy::unwrap_used, reason = "a helper of a test may fail as the test does")]

use distsys::scenarios::{Run, Scenario, scenarios};
use grader::{Effort, Plan};
use lab::{Chapter, State};
use std::cell::Cell;
use templates::TEMPLATES;

thread_local! {
    /// The scenario that is being tried. Each question makes it again, which takes too long for all.
    static TRIED: Cell<&'static str> = const { Cell::new("") };
}

/// Returns this scenario with the parameters that the grader adds.
fn graded() -> Vec<Scenario> {
    let all = scenarios().into_iter().filter(|it| it.name == TRIED.get());
    all.map(grader::watched).collect()
}

#[test]
fn every_run_of_the_grader_can_be_shown() {
    let known = include_str!("../../grader/known-runs.jsonl").lines();
    let known: Vec<Run> = known.map(|line| serde_json::from_str(line).unwrap()).collect();
    let mut wrong = Vec::new();
    for template in TEMPLATES {
        TRIED.set(template.scenario);
        let own = graded().remove(0);
        let labs = Box::leak(Box::new([live::lab_of(&own)]));
        let chapter = Chapter {
            name: "own",
            labs,
            explorers: &[],
            scenarios: graded,
            opened: graded,
            judge: None,
            zoo: None,
        };
        let first = State::of(&labs[0]);
        let of_template = known.iter().filter(|run| run.subject == own.name).cloned();
        let mut planned = Plan::of(template, &own, Effort::Quick).unwrap().runs;
        planned.sort_by(|a, b| a.1.parameters.cmp(&b.1.parameters));
        planned.dedup_by(|a, b| a.1.parameters == b.1.parameters);
        let runs = of_template.chain(own.hunts()).chain(own.scenes()).chain([first.run.clone()]);
        let runs = runs.chain(planned.into_iter().map(|(_, run)| run));
        let states = runs.map(|run| State { run, typed: None, ..first.clone() });
        for state in states.chain([first.clone()]) {
            if let Err(error) = state.check(&chapter) {
                wrong.push(format!("{}: {error}", template.name));
            }
        }
        let played = first.play(&chapter).unwrap();
        let broken = played.verdicts.iter().filter(|(_, broken)| broken.is_some());
        wrong.extend(
            broken.map(|(it, _)| format!("{}: {} is broken at first", template.name, it.name)),
        );
        wrong.extend(played.trouble.map(|trouble| format!("{}: {trouble}", template.name)));
        if played.assumptions.safety.is_some() {
            wrong.push(format!(
                "{}: nothing is guaranteed of the run that is shown first",
                template.name
            ));
        }
    }
    wrong.sort();
    wrong.dedup();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
