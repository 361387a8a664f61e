//! Grades a builder's scenario, and prints the results.

use crate::failure::{self, FOLDER, StoredFailure};
use crate::judge::{Failure, Why, judge_again, order};
use crate::pool::Pool;
use crate::task::{Answer, Task};
use crate::{Effort, Explained, Parting, SAME_AGAIN, Shown, budget};
use distsys::scenarios::{Run, Scenario};
use lexopt::{Arg, Parser, ValueExt};
use std::collections::BTreeSet;
use std::io::{IsTerminal, Write, stdout};
use templates::{Template, note_steps};

const HELP: &str = "\
Usage: cargo test -- [OPTION…]

Options:
  --thorough    twenty times as many runs
  --help        this text";

/// The maximum number of lines to print of a run. The picture shows more.
const LINES: usize = 60;

/// Grades the scenario, and returns whether it passes all steps.
pub(crate) fn grade(scenario: &Scenario) -> Result<bool, String> {
    let Some(effort) = effort().map_err(|error| format!("{error}\n\n{HELP}"))? else {
        println!("{HELP}");
        return Ok(true);
    };
    if shell::selected_tests(&["grade"], std::env::args_os().skip(1)).is_empty() {
        return Ok(true);
    }
    crate::own_build::ensure(&[])?;
    let template = Template::of_scenario(scenario.name)?;
    let mut pool = Pool::new();
    println!("\n{}, in {} steps\n", template.title, template.steps.len());
    let (all, failure) = steps(template, scenario, effort, &mut pool)?;
    let Some(failure) = failure else {
        failure::forget();
        println!("\nYour solution kept every guarantee in {all} runs.");
        if let Some((runs, bug)) = luck(scenario.name) {
            println!(
                "That is no proof: some mistakes show only in rare runs. Of those that we know, chance needs the most runs, \
                 {runs}, for this one: \"{bug}\". These runs show no sign of it in your solution."
            );
        }
        println!("{}", budget::compared(scenario, |task| pool.ask(task).0)?);
        if effort != Effort::Thorough {
            println!("To try twenty times as many runs: cargo test -- --thorough");
        }
        return Ok(true);
    };
    explain(template, scenario, &mut pool, &failure)?;
    Ok(false)
}

/// Tries the steps, and prints the result of each. Returns the number of runs and the failure.
fn steps(
    template: &Template,
    scenario: &Scenario,
    effort: Effort,
    pool: &mut Pool,
) -> Result<(usize, Option<Failure>), String> {
    // A builder who works on a step that has failed needs its result first.
    let last = StoredFailure::read().ok().map(|kept| (kept.step, kept.run));
    let order = order(template, last.as_ref().map(|(step, _)| *step));
    if let Some((step, _)) = last.as_ref().filter(|_| !order.is_sorted()) {
        println!("Step {} failed last time, so it does not wait for its turn.\n", step + 1);
    }
    let (mut all, mut counted, mut tried) = (0, BTreeSet::new(), 0);
    announce(template, &order, tried);
    let mut told = |step: usize, runs, passed| {
        // Steps that judge the same runs count them only once.
        if counted.insert(template.steps[step].runs) {
            all += runs;
        }
        let mark = if passed { paint("32", "✓") } else { paint("31", "✗") };
        println!("{mark} {}. {:<28} {runs:>5} runs", step + 1, template.steps[step].name);
        tried += 1;
        if passed {
            announce(template, &order, tried);
        }
    };
    let failure = judge_again(template, scenario, effort, last.as_ref(), pool, &mut told)?;
    let passed = failure.as_ref().map_or(template.steps.len(), |failure| failure.step);
    note_steps(&failure::project(), passed, template.steps.len());
    Ok((all, failure))
}

/// Returns the known mistake for which random runs take longest to show it, after the number of
/// runs that this takes. The tests measure both.
fn luck(scenario: &str) -> Option<(&'static str, &'static str)> {
    let mut lines = include_str!("../../tests/golden/grader-luck.txt").lines();
    lines.find_map(|line| line.strip_prefix(scenario)?.strip_prefix('|')?.split_once('|'))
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

/// Prints on a terminal which step is running. Its result overwrites this line.
fn announce(template: &Template, order: &[usize], place: usize) {
    if let Some(&step) = order.get(place).filter(|_| stdout().is_terminal()) {
        print!("… {}. {}\r", step + 1, template.steps[step].name);
        let _ = stdout().flush();
    }
}

/// Returns the text in this colour, if the output shows colours.
fn paint(colour: &str, text: &str) -> String {
    match is_coloured() {
        true => format!("\x1b[{colour}m{text}\x1b[0m"),
        false => text.to_string(),
    }
}

pub(crate) fn is_coloured() -> bool {
    stdout().is_terminal() && std::env::var_os("NO_COLOR").is_none()
}

fn explain(
    template: &'static Template,
    scenario: &Scenario,
    pool: &mut Pool,
    failure: &Failure,
) -> Result<(), String> {
    let step = &template.steps[failure.step];
    println!("\n{}. {}: {}", failure.step + 1, step.name, step.wanted);
    let Explained { run, shown, ask, functions } = match &failure.why {
        Why::Broken(_) => crate::explain(template, pool, failure, is_coloured())?,
        Why::Died(how) => died(template, pool, &failure.run, how),
        Why::Unfit(error) => {
            println!("\n  {error}");
            return Ok(());
        }
    };
    println!("\n  {}\n", paint("1", &capitalised(&shown.explanation)));
    if let Why::Broken(guarantee) = &failure.why {
        let says = scenario.promises.iter().find(|it| it.name == guarantee).map(|it| it.says);
        println!(
            "  Guaranteed was: {} ({guarantee})\n",
            says.unwrap_or("the same run is the same again")
        );
    }
    for line in shown.terminal.lines() {
        println!("  {line}");
    }
    StoredFailure::of(failure, run).write()?;
    failure::write("run.svg", &shown.svg)?;
    let is_wavering = failure.why == Why::Broken(SAME_AGAIN.name.to_string());
    println!("\n{}", where_to_look(&shown, &functions, is_wavering));
    println!("Ask yourself: {ask}\n");
    println!("  The picture       {FOLDER}/run.svg");
    println!("  The run again     cargo run -- --replay {FOLDER}/run.json");
    println!("  A hint            cargo run -- --hint");
    println!("  The page          {}", page(template));
    Ok(())
}

/// Describes the line and the functions to look at.
fn where_to_look(shown: &Shown, functions: &[String], is_wavering: bool) -> String {
    let names: Vec<_> = functions.iter().map(|name| format!("`{name}`")).collect();
    let names = names.join(" or ");
    let Some((Parting { line, mine, worked, .. }, event)) = &shown.parting else {
        return match names.is_empty() {
            true => format!("The last event before that: {}", shown.last_event),
            false => format!("Most mistakes of this kind are in {names}."),
        };
    };
    let line = if line.is_empty() { String::new() } else { format!(" ({})", paint("1", line)) };
    let why = match mine.is_empty() && worked.is_empty() {
        true => "This was the last event",
        false if is_wavering => "Here your node did something else the second time",
        false => "Here your node does something else than the worked solution, for the first time",
    };
    format!("Look at {names}{line}. {why}:\n  {event}\n")
}

/// Returns the template's page in the notebook, with the command for its solution.
pub(crate) fn page(template: &Template) -> String {
    format!("{}.html (cargo book solution {})", template.page, template.name)
}

/// Explains a run that could not be completed: walks through it again, and shows the events before
/// the last one.
fn died(template: &Template, pool: &mut Pool, run: &Run, how: &str) -> Explained {
    let (_, walked) = pool.ask(&Task::Walk(run.clone()));
    let last = match walked.last() {
        Some(Answer::Next(event)) => event.clone(),
        _ => "its start".to_string(),
    };
    let events = Some(walked.len().saturating_sub(1));
    let (template, run) = (template.name.to_string(), run.clone());
    let (guarantee, colour) = (String::new(), is_coloured());
    let show = Task::Show { template, run: run.clone(), guarantee, events, colour };
    let shown = match pool.ask(&show).0 {
        Answer::Shown(shown) => *shown,
        _ => Shown::default(),
    };
    let explanation = format!("{how} The last event was {last}");
    let ask = "What does your code repeat, or keep, when that event comes?";
    let shown = Shown { explanation, parting: None, ..shown };
    Explained { run, shown, ask, functions: Vec::new() }
}

/// Prints the run. If it is long, prints only its end if something goes wrong there, and otherwise
/// only its beginning.
pub(crate) fn print_run(drawn: &str, goes_wrong: bool) {
    let lines: Vec<_> = drawn.lines().collect();
    let Some((header, events)) = lines.split_first() else { return };
    println!("  {header}");
    let skipped = events.len().saturating_sub(LINES);
    let from = if goes_wrong { skipped } else { 0 };
    if from > 0 {
        println!("  … {skipped} lines before that: see the picture");
    }
    for line in events[from..].iter().take(LINES) {
        println!("  {line}");
    }
    if skipped > from {
        println!("  … {skipped} lines after that");
    }
}

pub(crate) fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().map(|c| c.to_uppercase().collect::<String>()).unwrap_or_default();
    first + letters.as_str() + if text.ends_with('.') { "" } else { "." }
}
