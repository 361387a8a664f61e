//! The search that a topic's test gives an edited algorithm accepts the course's code, and rejects every known mistake.

use distsys::scenarios::{Run, Scenario, scenarios};
use distsys::search::{Budget, Method, Search};
use rayon::prelude::*;
use zoo::{Mutant, Topic, UNSEEN};

/// Returns the first method that finds a run that goes wrong, and that run.
fn found(scenario: &Scenario) -> Option<(Method, Run)> {
    let mut search = Search::new(scenario).unwrap();
    Method::ALL
        .into_iter()
        .find_map(|method| Some((method, search.play(method, Budget::USUAL).unwrap()?)))
}

#[test]
#[ignore = "needs --thorough"]
fn every_algorithm_of_the_course_withstands_it() {
    let failure = |scenario: &Scenario| {
        let (method, run) = found(scenario)?;
        let (broken, json) = (run.broken(scenario).unwrap(), serde_json::to_string(&run).unwrap());
        Some(format!("{method:?} finds that {} breaks {broken:?} in {json}", scenario.name))
    };
    let failures: Vec<_> = scenarios().par_iter().with_max_len(1).filter_map(failure).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// The topic's test also replays a stored run of each mutant of `zoo::TOPICS`. These others have none.
#[test]
#[ignore = "needs --thorough"]
fn it_rejects_the_mistakes_that_only_the_grader_s_tests_know() {
    let mutants: Vec<_> =
        Topic::UNMET.iter().chain(UNSEEN).flat_map(|topic| topic.mutants).collect();
    let survives =
        |mutant: &&&Mutant| found(&mutant.scenario().unwrap().for_the_course()).is_none();
    let survivors: Vec<_> =
        mutants.par_iter().with_max_len(1).filter(survives).map(|it| it.name).collect();
    println!("{} of {} mutants are rejected", mutants.len() - survivors.len(), mutants.len());
    assert_eq!(survivors, [""; 0]);
}
