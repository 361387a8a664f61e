//! Tests the explanations for mutants that were not used to develop the grader.

use distsys::scenarios::{Run, Scenario, scenarios};
use distsys::search::shrink_beside;
use grader::{Effort, Explained, Failure, InProcess, NO_PANIC, Why, explain, judge, watched};
use rayon::prelude::*;
use templates::{TEMPLATES, Template, question};
use zoo::{Mutant, UNSEEN};

/// The number of lines of a run that fit on a screen.
const SCREEN: usize = 45;

/// The grader's result for a mutant.
struct Row {
    text: String,
    /// Whether the grader rejects the mutant, and names no other function than that with the mistake.
    is_right: bool,
}

fn graded(template: &'static Template, scenario: &Scenario) -> Option<(Failure, Explained)> {
    let mut here = InProcess { scenario, threads: 1 };
    let failure = judge(template, scenario, Effort::Usual, &mut here, &mut |_, _, _| {});
    let failure = failure.expect("it can be judged")?;
    let explained = explain(template, &mut here, &failure, false).expect("a guarantee is broken");
    Some((failure, explained))
}

fn look(mutant: &Mutant) -> Row {
    let template = Template::of_scenario(mutant.scenario).expect("it has a template");
    let scenario = watched(mutant.scenario().expect("it is built"));
    let Some((failure, explained)) = graded(template, &scenario) else {
        return Row { text: format!("{}: passes", mutant.name), is_right: false };
    };
    let Explained { run, shown, .. } = explained;
    // SHOW=FOLDER prints the whole explanation, and writes the pictures to this folder.
    if let Some(folder) = std::env::var_os("SHOW") {
        let file = std::path::Path::new(&folder).join(mutant.name).with_extension("svg");
        std::fs::write(file, &shown.svg).expect("the folder is there");
        let run = serde_json::to_string(&run).expect("a run is plain data");
        eprintln!("=== {}: {failure:?}\n{run}\n{}", mutant.name, shown.explanation);
        eprintln!("{:#?}\n{:#?}\n{}", shown.finding, shown.conflict, shown.terminal);
    }
    let lines = shown.terminal.lines().count();
    assert!(lines <= SCREEN, "{}: {lines} lines", mutant.name);
    let (step, function) = (failure.step + 1, mutant.breaks);
    let Why::Broken(guarantee) = failure.why else { panic!("{}: {:?}", mutant.name, failure.why) };
    // A panic may come long after the mistake.
    let named = shown.finding.map(|(it, _)| it.function).filter(|_| guarantee != NO_PANIC.name);
    let is_right = named.as_ref().is_none_or(|name| name == function);
    let text =
        format!("{}: {guarantee} at step {step}, in {function}; named: {named:?}", mutant.name);
    Row { text, is_right }
}

/// Grades the mutants on all cores.
fn look_at_all(mutants: &[&'static Mutant]) -> Vec<Row> {
    let row = |mutant: &&Mutant| {
        let row = look(mutant);
        eprintln!("{} {}", if row.is_right { "+" } else { "-" }, row.text);
        row
    };
    mutants.par_iter().with_max_len(1).map(row).collect()
}

/// The zoo is compiled without line tables, so its call stacks are no evidence.
#[test]
fn without_line_tables_the_run_is_shown_and_no_wrong_function_is_named() {
    let only = std::env::var_os("ONLY").unwrap_or_default().to_string_lossy().into_owned();
    let all = UNSEEN.iter().flat_map(|topic| topic.mutants);
    let rows = look_at_all(&all.filter(|it| it.name.contains(&only)).collect::<Vec<_>>());
    let missed = rows.iter().filter(|row| !row.is_right).map(|row| &*row.text);
    let missed = missed.collect::<Vec<_>>();
    assert!(missed.is_empty(), "of {}, these are missed:\n{}", rows.len(), missed.join("\n"));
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
    let records = |run: &Run| run.report(&broken).unwrap().trace.records.len();
    assert!(records(&smaller(&correct)) < records(&run));
    assert_eq!(smaller(&broken), run, "the other one fails in all of them");
}

/// The question depends on the broken guarantee, not on the step that fails.
#[test]
fn every_guarantee_has_a_question() {
    for template in TEMPLATES {
        let scenario = scenarios().into_iter().find(|it| it.name == template.scenario).unwrap();
        for guarantee in scenario.promises {
            let question = question(template.name, guarantee.name);
            assert!(question.is_some(), "{}: {}", template.name, guarantee.name);
        }
    }
}
