//! Prints why a step has failed, and where to look.

use crate::failure::{self, FOLDER, StoredFailure};
use crate::judge::{Failure, Why};
use crate::pool::Pool;
use crate::report::{capitalised, is_coloured, paint};
use crate::task::{Answer, Task};
use crate::{Explained, Parting, SAME_AGAIN, Shown};
use distsys::scenarios::{Run, Scenario};
use templates::Template;

/// Explains the failure, and stores it for hints and replays.
pub(crate) fn explain(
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
            "  The broken guarantee: {} ({guarantee})\n",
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
