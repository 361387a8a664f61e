//! The templates that builders start from.

use crate::grading::sources;
use distsys::scenarios::{Scenario, scenarios};
use grader::{Answer, Effort, Failure, InProcess, Player, Task, judge, watched};
use std::fmt::Write;
use templates::{Runs, TEMPLATES, Template};
use tests::{effort, golden, sample};
use zoo::Mutant;

fn worked(template: &Template) -> Scenario {
    let found = scenarios().into_iter().find(|scenario| scenario.name == template.scenario);
    found.unwrap_or_else(|| panic!("{} has no worked solution", template.name))
}

pub(crate) fn graded(template: &Template, scenario: Scenario, effort: Effort) -> Option<Failure> {
    let scenario = watched(scenario);
    let mut here = InProcess { scenario: &scenario, threads: 1 };
    judge(template, &scenario, effort, &mut here, &mut |_, _, _| {}).expect("it can be judged")
}

/// A player that plays a sample of the planned runs, and all searches.
struct Sampling<'a>(InProcess<'a>);

impl Player for Sampling<'_> {
    fn play(&mut self, tasks: Vec<Task>, enough: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        let answer = |(index, task)| match task {
            Task::Play { .. } | Task::Steer { .. } if !sample::includes(index) => {
                vec![Answer::breaking(Vec::new())]
            }
            task => self.0.play(vec![task], enough),
        };
        tasks.into_iter().enumerate().flat_map(answer).collect()
    }
}

/// Grades a solution that should pass, and so would go through all runs.
pub(crate) fn graded_by_sample(template: &Template, scenario: Scenario) -> Option<Failure> {
    let effort = if effort::thorough() { Effort::Usual } else { Effort::Quick };
    let scenario = watched(scenario);
    let mut player = Sampling(InProcess { scenario: &scenario, threads: 1 });
    judge(template, &scenario, effort, &mut player, &mut |_, _, _| {}).expect("it can be judged")
}

/// `cargo book new` copies these tables into the README of a project.
#[test]
fn a_project_says_what_is_promised() {
    for (template, scenario) in TEMPLATES.iter().zip(given::all::scenarios()) {
        let mut table = String::from("| guarantee | function that checks it |\n| --- | --- |\n");
        for guarantee in scenario.promises {
            writeln!(table, "| {} | `{}` |", guarantee.says, guarantee.name).unwrap();
        }
        let effect = "This changes the guarantees in the README of new projects.";
        sources::check(&format!("templates/guarantees/{}.md", template.name), &table, effect);
        // Owners' pages may include this copy.
        golden::check(&format!("promises-{}.md", template.name), &table);
    }
}

/// This also checks that the files of the templates compile.
#[test]
fn who_has_written_nothing_fails_the_first_step_and_is_told_why() {
    let mut table = String::new();
    for (template, scenario) in TEMPLATES.iter().zip(given::all::scenarios()) {
        let failure = graded(template, scenario, Effort::Quick);
        let Failure { step, why, .. } = failure.expect("nothing is written yet");
        assert_eq!(step, 0, "{} passes a step without a line written", template.name);
        writeln!(table, "{}: {why:?}", template.name).unwrap();
    }
    golden::check("templates-empty.txt", &table);
}

#[test]
fn sampled_runs_accept_the_worked_solutions() {
    for template in TEMPLATES {
        assert_eq!(graded_by_sample(template, worked(template)), None, "{}", template.name);
    }
}

#[test]
fn the_verdict_does_not_depend_on_the_number_of_threads() {
    for name in ["raft-votes-again-for-the-leader", "two-phase-locks-lost", "fifo-if-for-while"] {
        let mutant = Mutant::named(name).unwrap();
        let template = Template::of_scenario(mutant.scenario).unwrap();
        let scenario = watched(mutant.scenario().unwrap());
        let verdict = |threads| {
            let (mut here, mut steps) = (InProcess { scenario: &scenario, threads }, Vec::new());
            let mut told = |step, runs, passed| steps.push((step, runs, passed));
            let failure = judge(template, &scenario, Effort::Quick, &mut here, &mut told).unwrap();
            (failure.expect("a mutant fails"), steps)
        };
        let alone = verdict(1);
        for threads in [2, 5] {
            assert_eq!(verdict(threads), alone, "{name}, {threads} threads");
        }
    }
}

/// Runs of a class without a step are never played.
#[test]
fn every_class_of_faults_has_a_step() {
    for template in TEMPLATES {
        for class in [Runs::Calm, Runs::Lossy, Runs::Cut, Runs::Crashes] {
            let is_judged = template.steps.iter().any(|step| step.runs == class);
            assert!(is_judged, "{} has no step for {class:?}", template.name);
        }
    }
}
