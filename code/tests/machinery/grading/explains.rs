//! Tests the explanations of failures. Their sentences are checked in `grader/solutions`, which has line tables.

use distsys::scenarios::{Run, scenarios};
use distsys::search::shrink_beside;
use grader::{Effort, InProcess, explain, judge, watched};
use templates::Template;
use zoo::UNSEEN;

/// The zoo is compiled without line tables, which only the call stacks need.
#[test]
fn without_line_tables_effects_have_their_lines_but_no_callers() {
    let mut mutants = UNSEEN.iter().flat_map(|topic| topic.mutants);
    let mutant = mutants.find(|it| it.name == "multi-value-keeps-what-is-replaced").unwrap();
    let template = Template::of_scenario(mutant.scenario).unwrap();
    let scenario = watched(mutant.scenario().unwrap());
    let mut here = InProcess { scenario: &scenario, threads: 1 };
    let failure = judge(template, &scenario, Effort::Usual, &mut here, &mut |_, _, _| {});
    let shown = explain(template, &mut here, &failure.unwrap().unwrap(), false).unwrap().shown;
    assert!(!shown.terminal.is_empty());
    let listing = shown.cause.listing;
    assert!(listing.contains(".rs:") && !listing.contains("called from"), "{listing}");
}

/// A run says nothing about a mistake if a correct solution fails in it, too.
#[test]
fn a_run_only_gets_smaller_while_a_correct_solution_keeps_the_guarantee() {
    let mutants = UNSEEN.iter().flat_map(|topic| topic.mutants);
    let mutant = mutants.into_iter().find(|it| it.name == "fifo-counts-after-sending").unwrap();
    let broken = mutant.scenario().unwrap();
    let correct = scenarios().into_iter().find(|it| it.name == mutant.scenario).unwrap();
    let (run, guarantee) = (Run::new(&broken, 0), "reliable_link::delivery");
    let smaller = |correct| shrink_beside(&broken, correct, &run, guarantee).unwrap().run;
    let records = |run: &Run| run.played_trace(&broken).unwrap().records.len();
    assert!(records(&smaller(&correct)) < records(&run));
    assert_eq!(smaller(&broken), run, "the other one fails in all of them");
}
