//! The grader accepts every correct solution, and rejects every mistake without `--thorough`, with
//! a true report. There is a test for each.

use crate::shortcuts::Candidate;
use grader::{Effort, Failure, Grade, Why, watched};
use solutions::{SOLUTIONS, Solution};
use std::collections::BTreeMap;
use std::sync::{LazyLock, OnceLock};
use templates::Template;
use tests::strict::Strict;

include!(concat!(env!("OUT_DIR"), "/tests.rs"));

/// Grades a solution, but only once in a process, because other tests need the same failures.
pub(crate) fn graded(solution: &Solution) -> &'static Grade {
    static GRADES: LazyLock<BTreeMap<&str, OnceLock<Grade>>> =
        LazyLock::new(|| SOLUTIONS.iter().map(|it| (it.name, OnceLock::new())).collect());
    GRADES[solution.name].get_or_init(|| {
        let template = Template::named(solution.template).expect("it has a template");
        let scenario = watched((solution.scenario)());
        let candidate = Candidate { template, scenario: &scenario };
        if solution.faulty.is_some() {
            return candidate.grade_mistake(solution.name);
        }
        // A correct solution goes through all runs, which takes long.
        candidate.grade_correct(match std::env::var("DISTSYS_THOROUGH").as_deref() {
            Err(_) => Effort::Quick,
            Ok("grader") => Effort::Thorough,
            Ok(_) => Effort::Usual,
        })
    })
}

fn check(name: &str) {
    let solution = SOLUTIONS.iter().find(|it| it.name == name).expect("it is listed");
    let Grade { failure, situations, undecided, .. } = graded(solution).clone();
    if solution.faulty.is_some() {
        let Failure { step, why, .. } = failure.expect("a mistake is rejected");
        println!("{name}: step {}, {why:?}", step + 1);
        assert!(matches!(why, Why::Broken(_)), "{why:?}");
        return crate::reports::check_report_on(solution);
    }
    if let Some(Failure { step, run, why }) = failure {
        let report = run.strict_report(&watched((solution.scenario)())).expect("it can be run");
        panic!("step {} rejects it: {why:?}\n{:?}\n{run:?}", step + 1, report.broken());
    }
    assert!(undecided.is_empty(), "it lacks the marks of {undecided:?}");
    let unreached: Vec<_> = situations.iter().filter(|(_, is_reached)| !is_reached).collect();
    assert_eq!(unreached.iter().map(|(it, _)| it.name).collect::<Vec<_>>(), solution.unreached);
    assert!(unreached.iter().all(|(it, _)| !it.unless.is_empty()), "all designs can get there");
}
