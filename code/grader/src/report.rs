//! Grades a builder's scenario, and prints the results.

use crate::own_build::{self, Caller};
use crate::player::Player;
use crate::pool::Pool;
use crate::task::{Answer, Task};
use crate::{Effort, Grade, Situation, budget, failed, failure};
use distsys::scenarios::Scenario;
use lexopt::{Arg, Parser, ValueExt};
use shell::Progress;
use std::cell::Cell;
use std::io::{IsTerminal, stdout};
use templates::{Step, Template, note_steps};

const HELP: &str = "\
Usage: cargo test -- [OPTION…]

Options:
  --thorough    twenty times as many runs
  --help        this text";

/// Grades the scenario, and returns whether it passes all steps.
pub(crate) fn grade(scenario: &Scenario, caller: Caller) -> Result<bool, String> {
    let Some(effort) = effort().map_err(|error| format!("{error}\n\n{HELP}"))? else {
        println!("{HELP}");
        return Ok(true);
    };
    if shell::selected_tests(&["grade"], std::env::args_os().skip(1)).is_empty() {
        return Ok(true);
    }
    own_build::ensure(caller)?;
    let template = Template::of_scenario(scenario.name)?;
    let mut pool = Pool::new();
    println!("\n{}, in {} steps\n", template.title, template.steps.len());
    let (all, grade) = steps(template, scenario, effort, &mut pool)?;
    let Some(failure) = &grade.failure else {
        failure::forget();
        println!("\n{}", passed(all, &grade, &crate::worked(template)?, |task| pool.ask(task))?);
        if let Some(note) = unchecked(template, scenario) {
            println!("\n{note}");
        }
        if effort != Effort::Thorough {
            println!("To try twenty times as many runs: cargo test -- --thorough");
        }
        return Ok(true);
    };
    failed::explain(template, scenario, &mut pool, failure)?;
    Ok(false)
}

/// Describes a grading in which all of this many runs have passed. `ask` carries out a task with the builder's nodes.
pub fn passed(
    runs: usize,
    grade: &Grade,
    worked: &Scenario,
    ask: impl FnOnce(&Task) -> Answer,
) -> Result<String, String> {
    let mut text = format!(
        "Your solution kept every guarantee in {runs} runs. That is no proof: some mistakes show only in rare runs.\n"
    );
    if let Some(tried) = &grade.tried {
        text += &format!("\nIn the last step, a search aimed faults at your nodes.\n{tried}");
    }
    Ok(format!("{text}{}\n{}", reach(&grade.situations), budget::compared(worked, ask)?))
}

/// Tries the steps, and prints the result of each. Returns the number of runs, too.
fn steps(
    template: &Template,
    scenario: &Scenario,
    effort: Effort,
    pool: &mut Pool,
) -> Result<(usize, Grade), String> {
    let (mut all, running) = (0, Cell::new(0));
    let mut told = |step, runs, passed: bool| {
        println!("{}", result(template, step, passed.then_some(runs), &mut all));
        running.set(step + 1);
    };
    let mut player = WithProgress { pool, template, step: &running };
    let grade = crate::grade(template, scenario, effort, &mut player, &mut told)?;
    let passed = grade.failure.as_ref().map_or(template.steps.len(), |failure| failure.step);
    note_steps(&failure::project(), passed, template.steps.len());
    Ok((all, grade))
}

/// Returns the line about a step, given the number of its runs if it has passed. Adds that number to `all`, unless an
/// earlier step has judged the same runs.
pub fn result(template: &Template, step: usize, runs: Option<usize>, all: &mut usize) -> String {
    let Step { name, runs: class, .. } = template.steps[step];
    let Some(runs) = runs else { return format!("{} {}. {name}", paint("31", "✗"), step + 1) };
    let head = format!("{} {}. {name:<28}", paint("32", "✓"), step + 1);
    if let Some(earlier) = template.steps[..step].iter().position(|it| it.runs == class) {
        return format!("{head}   the runs of step {}", earlier + 1);
    }
    *all += runs;
    format!("{head} {runs:>5} runs")
}

/// Lists the situations that the nodes have come through, and those into which no script brought them.
fn reach(situations: &[(&Situation, bool)]) -> String {
    let (reached, missed): (Vec<_>, Vec<_>) = situations.iter().partition(|(_, reached)| *reached);
    let mut text = String::new();
    if !reached.is_empty() {
        text += "\nIt was steered into these situations, and showed no sign of a mistake there:\n";
        text.extend(reached.iter().map(|(situation, _)| format!("  {}\n", situation.name)));
    }
    if !missed.is_empty() {
        text += "\nThese situations were not reached. That is no failure, but nothing is known about them:\n";
        text.extend(missed.iter().map(|(Situation { name, unless, .. }, _)| match *unless {
            "" => format!("  {name}\n"),
            unless => format!("  {name} (this cannot happen {unless})\n"),
        }));
    }
    text
}

/// Returns a note if the project's `main.rs`, as an earlier release wrote it, leaves something unchecked.
fn unchecked(template: &Template, scenario: &Scenario) -> Option<String> {
    let (guarantee, what) = match template.name {
        "two-phase-commit" => ("committed_data::readable", "The committed data were"),
        "quorum-register" => ("quorums::no_stale_read", "Gets of other nodes' values were"),
        "commit-wait" => ("transactions::as_requested", "Needless aborts were"),
        _ => return None,
    };
    let call = template.made_of("mine");
    let advice = "To check them, change the line with `grader::run` in src/main.rs to";
    let is_checked = scenario.promises.iter().any(|it| it.name == guarantee);
    (!is_checked).then(|| format!("{what} not checked. {advice}\n  grader::run({call})\n"))
}

/// Reads the effort from the options; `None` if they ask for help.
fn effort() -> Result<Option<Effort>, lexopt::Error> {
    let (mut parser, mut effort) = (Parser::from_env(), Effort::Usual);
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("thorough") => effort = Effort::Thorough,
            Arg::Long("help") | Arg::Short('h') => return Ok(None),
            // A project's tests pass the first of these to its program. The others are options of
            // Rust's usual tests, which people and test runners pass.
            Arg::Long(
                "grade" | "nocapture" | "no-capture" | "show-output" | "quiet" | "list" | "exact"
                | "ignored" | "include-ignored",
            )
            | Arg::Short('q')
            | Arg::Value(_) => {}
            Arg::Long("test-threads" | "format" | "color" | "skip") => {
                parser.value()?.string()?;
            }
            other => return Err(other.unexpected()),
        }
    }
    Ok(Some(effort))
}

/// A player that shows which step is running, and how many of its runs are done.
struct WithProgress<'a> {
    pool: &'a mut Pool,
    template: &'a Template,
    /// The index of the step that is running.
    step: &'a Cell<usize>,
}

impl Player for WithProgress<'_> {
    fn play(&mut self, tasks: Vec<Task>, enough: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        let step = self.step.get();
        let label = format!("{}. {}", step + 1, self.template.steps[step].name);
        let progress = Progress::new(&label, tasks.len() as u64);
        self.pool.play(tasks, &|answer| {
            progress.advance();
            enough(answer)
        })
    }
}

/// Returns the text in this colour, if the output shows colours.
pub(crate) fn paint(colour: &str, text: &str) -> String {
    match is_coloured() {
        true => format!("\x1b[{colour}m{text}\x1b[0m"),
        false => text.to_string(),
    }
}

pub(crate) fn is_coloured() -> bool {
    stdout().is_terminal() && std::env::var_os("NO_COLOR").is_none()
}

/// Prints a text with an indent.
pub(crate) fn print_indented(text: &str) {
    text.lines().for_each(|line| println!("  {line}"));
}

/// Turns a clause into a sentence.
pub fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().map(|c| c.to_uppercase().collect::<String>()).unwrap_or_default();
    first + letters.as_str() + if text.ends_with(['.', '?']) { "" } else { "." }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trials::Trials;

    #[test]
    fn the_runs_of_the_steps_add_up_to_the_total() {
        let (raft, mut all) = (Template::named("raft").unwrap(), 0);
        let text: String =
            (0..raft.steps.len()).map(|step| result(raft, step, Some(70), &mut all)).collect();
        assert!(text.contains("the runs of step"), "{text}");
        assert_eq!(70 * text.matches("70 runs").count(), all);
        assert!(!result(raft, 8, None, &mut all).contains("runs"));
    }

    #[test]
    fn no_sign_of_a_mistake_is_claimed_only_for_situations_that_were_reached() {
        let [first, .., last] = Trials::of("raft").situations else { panic!("Raft has some") };
        let text = reach(&[(first, true), (last, false)]);
        let (reached, missed) = text.split_once("were not reached").unwrap();
        assert!(reached.contains("no sign") && reached.contains(first.name), "{text}");
        assert!(missed.contains(last.name) && missed.contains(last.unless), "{text}");
        assert!(!reach(&[(last, false)]).contains("no sign"));
    }
}
