//! A topic's test gives an edited algorithm the search and its grader. They accept the course's code, and reject every
//! known mistake.

use distsys::scenarios::{Run, Scenario, scenarios};
use distsys::search::{Budget, Method, Search};
use grader::{Effort, InProcess, judge, watched};
use rayon::prelude::*;
use templates::Template;
use tests::strict::Strict;
use zoo::{Mutant, Topic, UNSEEN};

/// Returns the first method that finds a run that goes wrong, and that run.
fn found(scenario: &Scenario) -> Option<(Method, Run)> {
    let mut search = Search::new(scenario).unwrap();
    Method::ALL
        .into_iter()
        .find_map(|method| Some((method, search.play(method, Budget::USUAL).unwrap()?)))
}

#[test]
#[ignore = "slow"]
fn every_algorithm_of_the_course_withstands_the_search() {
    let failure = |scenario: &Scenario| {
        let (method, run) = found(scenario)?;
        let (broken, json) =
            (run.strictly_broken(scenario).unwrap(), serde_json::to_string(&run).unwrap());
        Some(format!("{method:?} finds that {} breaks {broken:?} in {json}", scenario.name))
    };
    let failures: Vec<_> = scenarios().par_iter().with_max_len(1).filter_map(failure).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// The topic's test also replays a stored run of each mutant of `zoo::TOPICS`. These others have none.
#[test]
#[ignore = "slow"]
fn the_mistakes_without_a_stored_run_fail_the_search_or_the_grader() {
    let mutants: Vec<_> =
        Topic::UNMET.iter().chain(UNSEEN).flat_map(|topic| topic.mutants).collect();
    let scenario = |mutant: &Mutant| mutant.scenario().unwrap().for_the_course();
    let missed: Vec<_> =
        mutants.par_iter().with_max_len(1).filter(|it| found(&scenario(it)).is_none()).collect();
    println!("the search alone rejects {} of {}", mutants.len() - missed.len(), mutants.len());
    let passes = |mutant: &&&&Mutant| {
        let (template, mut scenario) =
            (Template::of_scenario(mutant.scenario).unwrap(), scenario(mutant));
        scenario.name = mutant.scenario;
        let scenario = &watched(scenario);
        let player = &mut InProcess { scenario, threads: 2 };
        judge(template, scenario, Effort::Usual, player, &mut |_, _, _| {}).unwrap().is_none()
    };
    let survivors: Vec<_> = missed.iter().filter(passes).map(|it| it.name).collect();
    assert_eq!(survivors, [""; 0]);
}
