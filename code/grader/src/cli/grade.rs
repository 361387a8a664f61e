//! Grades a builder's scenario, and prints the results.

use super::own_build::{self, Caller};
use super::{failed, stored};
use crate::report::steps::{passed, result};
use crate::solution::project;
use crate::trials::plan::Effort;
use crate::trials::watched::worked;
use crate::verdict::judge::{self, Grade, StepResult};
use crate::verdict::task::{Answer, Player, Task};
use crate::workers::pool::Pool;
use distsys::scenarios::Scenario;
use lexopt::{Arg, Parser, ValueExt};
use shell::Progress;
use std::cell::Cell;
use templates::{Template, note_steps};

const HELP: &str = "\
Usage: cargo test -- [OPTION…]

Options:
  --thorough    twenty times as many runs
  --help        this text";

/// Grades the scenario, and returns whether it passes all steps.
pub(crate) fn grade(scenario: &Scenario) -> Result<bool, String> {
    let Some(effort) = effort().map_err(|error| format!("{error}\n\n{HELP}"))? else {
        println!("{HELP}");
        return Ok(true);
    };
    if shell::selected_tests(&["grade"], std::env::args_os().skip(1)).is_empty() {
        return Ok(true);
    }
    own_build::ensure(Caller::Program)?;
    let template = Template::of_scenario(scenario.name)?;
    let mut pool = Pool::new();
    println!("\n{}, in {} steps\n", template.title, template.steps.len());
    let (all, grade) = steps(template, scenario, effort, &mut pool)?;
    let Some(failure) = &grade.to_explain() else {
        stored::forget();
        println!("\n{}", passed(all, &grade, Some(&worked(template)?), |task| pool.ask(task))?);
        if effort != Effort::Thorough {
            println!("To try twenty times as many runs: cargo test -- --thorough");
        }
        return Ok(true);
    };
    failed::explain(template, scenario, &mut pool, failure)?;
    Ok(false)
}

/// Tries the steps, and prints the result of each. Returns the number of runs, too.
fn steps(
    template: &Template,
    scenario: &Scenario,
    effort: Effort,
    pool: &mut Pool,
) -> Result<(usize, Grade), String> {
    let (mut all, running) = (0, Cell::new(0));
    let mut on_step = |done: &StepResult| {
        println!("{}", result(template, done, &mut all));
        super::marks::note(done);
        running.set(done.step + 1);
    };
    let mut player = WithProgress { pool, scenario, template, step: &running };
    let grade = judge::grade_steps(
        template,
        scenario,
        effort,
        super::marks::steps(),
        &mut player,
        &mut on_step,
    )?;
    let passed = grade.failure.as_ref().map_or(template.steps.len(), |failure| failure.step);
    note_steps(&project(), passed, template.steps.len());
    Ok((all, grade))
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
    scenario: &'a Scenario,
    template: &'a Template,
    /// The index of the step that is running.
    step: &'a Cell<usize>,
}

impl Player for WithProgress<'_> {
    fn play(&mut self, tasks: Vec<Task>, enough: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        let step = self.step.get().min(self.template.steps.len() - 1);
        let label = format!("{}. {}", step + 1, self.template.steps[step].name);
        let progress = Progress::new(&label, tasks.len() as u64);
        let answers = self.pool.grade(self.scenario, &tasks, &|answer| {
            progress.advance();
            enough(answer)
        });
        super::marks::note_limit(&answers);
        answers
    }
}
