//! Grades the worked solutions and the broken variants of the chosen topics, for those who change their runs.

use grader::{Effort, Here, judge, watched};
use std::time::Instant;
use templates::Template;

#[test]
fn the_worked_solutions_pass_and_their_variants_fail() {
    let only = std::env::var("ONLY").unwrap_or_default();
    let worked = distsys::scenarios::scenarios().into_iter().map(|it| (it.name, it.name, it, true));
    let built = |mutant: &'static zoo::Mutant| {
        Some((mutant.name, mutant.scenario, mutant.scenario().ok()?, false))
    };
    let mut wrong = Vec::new();
    for (name, of, scenario, is_correct) in worked.chain(zoo::mutants().filter_map(built)) {
        let Ok(template) = Template::of_scenario(of) else { continue };
        if name == "raft-never-backs-off"
            || !only.split(',').any(|it| format!("{}:{name}:", template.name).contains(it))
        {
            continue;
        }
        let (scenario, began) = (watched(scenario), Instant::now());
        let mut here = Here { scenario: &scenario, threads: 1 };
        let failure = judge(template, &scenario, Effort::Usual, &mut here, &mut |_, _, _| {});
        let failure = failure.expect("it can be graded").map(|it| (it.step + 1, it.why));
        println!("{}:{name}: {failure:?} {:.1?}", template.name, began.elapsed());
        wrong.extend((failure.is_none() != is_correct).then_some(name));
    }
    assert_eq!(wrong, [""; 0]);
}
