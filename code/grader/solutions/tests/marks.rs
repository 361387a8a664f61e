//! In every project, correct designs get full marks, harmful mistakes fewer, and the starter none.
//! The tests in `verdicts` check the first two for each solution, with the usual timers.
//! `python/tests/test_marks.py` requires the same of Python.

use distsys::scenarios::{AnyWorld, OpenWorld, Scenario};
use distsys::sim::EventId;
use distsys::sim::clock::LocalClock;
use grader::foreign::{Steps, grade_steps};
use grader::{Effort, Grade, InProcess, grade, watched};
use solutions::{SOLUTIONS, Solution};
use templates::{TEMPLATES, Template};

type Scale = fn(&OpenWorld) -> Result<Box<dyn AnyWorld>, String>;

/// Scales all timers but those of `on_start`, by the rate of the clocks.
fn scaled<const PERCENT: i32>(open: &OpenWorld) -> Result<Box<dyn AnyWorld>, String> {
    let mut world = open()?;
    let simulator = world.simulator().unwrap();
    let drift_ppm = 100_000_000 / PERCENT - 1_000_000;
    for node in simulator.nodes() {
        simulator.set_clock(node, LocalClock { drift_ppm, ..LocalClock::default() });
    }
    // The searches write true durations into a script, but the simulator reads them on the node's clock.
    for (event, span) in &mut simulator.script.timers {
        if let EventId::Timer { .. } = event {
            *span = (u128::from(*span) * (1_000_000 + drift_ppm) as u128 / 1_000_000) as u64;
        }
    }
    Ok(world)
}

/// Returns the shortest and the longest timers within the advice of a project's README.
fn scales(template: &str) -> Vec<Scale> {
    match template {
        "raft" => vec![scaled::<50>, scaled::<160>],
        "two-phase-commit" => vec![scaled::<75>, scaled::<200>],
        "eventual-consistency" => vec![scaled::<30>, scaled::<200>],
        _ => Vec::new(),
    }
}

/// Grades all steps, and returns the numbers of those that earn their mark.
fn ticks(template: &Template, scenario: Scenario) -> Vec<usize> {
    let (scenario, mut ticks) = (watched(scenario), Vec::new());
    let player = &mut InProcess { scenario: &scenario, threads: 1 };
    let grade = grade_steps(template, &scenario, Effort::Quick, Steps::All, player, &mut |it| {
        ticks.retain(|step| *step != it.step + 1);
        ticks.extend(it.has_tick().then_some(it.step + 1));
    });
    assert_eq!(has_full_marks(&grade.unwrap()), ticks.len() == template.steps.len());
    ticks
}

fn has_full_marks(grade: &Grade) -> bool {
    grade.failure.is_none() && grade.undecided.is_empty()
}

fn is_ranked_wrongly(solution: &Solution, grade: &Grade) -> bool {
    has_full_marks(grade) == solution.faulty.is_some()
}

#[test]
fn no_starter_earns_a_mark() {
    for (template, starter) in TEMPLATES.iter().zip(given::all::scenarios()) {
        assert_eq!(ticks(template, starter), [0; 0], "the starter of {}", template.name);
    }
}

#[test]
#[ignore = "slow"]
fn the_ranking_holds_at_each_scale_of_timers() {
    let mut wrong = Vec::new();
    // The others are at a limit already.
    for solution in SOLUTIONS.iter().filter(|it| !it.name.ends_with("-timeouts")) {
        let template = Template::named(solution.template).unwrap();
        let effort = if solution.faulty.is_some() { Effort::Usual } else { Effort::Quick };
        for (scale, timers) in scales(template.name).into_iter().zip(["short", "long"]) {
            let scenario = watched((solution.scenario)().with_worlds(&[], scale));
            let mut player = InProcess { scenario: &scenario, threads: 1 };
            let grade = grade(template, &scenario, effort, &mut player, &mut |_, _, _| {}).unwrap();
            if is_ranked_wrongly(solution, &grade) {
                wrong.push((solution.name, timers, grade.failure.map(|it| it.why)));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn a_link_that_keeps_the_order_ranks_above_one_that_only_passes_messages_on() {
    let link = Template::named("fifo-link").unwrap();
    let of = |name| ticks(link, zoo::Mutant::named(name).unwrap().scenario().unwrap());
    assert_eq!(of("fifo-on-arrival"), [0; 0]);
    assert_eq!(of("fifo-if-for-while"), [1]);
}
