//! Prints why a step has failed, and where to look.

use crate::failure::{self, FOLDER, StoredFailure};
use crate::judge::{Failure, Why};
use crate::pool::Pool;
use crate::report::{capitalised, is_coloured, paint};
use crate::task::{Answer, Task};
use crate::{Explained, Finding, Shown};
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
    let Explained { run, shown, ask } = match &failure.why {
        Why::Broken(_) => crate::explain(template, pool, failure, is_coloured())?,
        Why::Died(how) => died(pool, &failure.run, how),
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
    println!("\n{}", where_to_look(&shown));
    println!("Ask yourself: {ask}\n");
    println!("  The picture       {FOLDER}/run.svg");
    println!("  The run again     cargo run -- --replay {FOLDER}/run.json");
    println!("  A hint            cargo run -- --hint");
    println!("  The page          {}", page(template));
    Ok(())
}

/// Describes the line to look at with the evidence, or else the event at which the guarantee broke.
fn where_to_look(shown: &Shown) -> String {
    match &shown.finding {
        Some((Finding { function, line, evidence, .. }, event)) => {
            let evidence = capitalised(evidence);
            format!("Look at `{function}` ({}). {evidence}\n  {event}\n", paint("1", line))
        }
        None if shown.wrong_at.is_some() => {
            format!("The run points to no single line. It goes wrong at this event:\n  {}\n", shown.last_event)
        }
        None => "The run points to no single line, because the mistake is that something never happens.\n".to_string(),
    }
}

/// Returns the template's page in the notebook, with the command for its solution.
pub(crate) fn page(template: &Template) -> String {
    format!("{}.html (cargo book solution {})", template.page, template.name)
}

/// Explains a run that could not be completed: walks through it again, and shows the events before
/// the last one.
fn died(pool: &mut Pool, run: &Run, how: &str) -> Explained {
    let (_, walked) = pool.ask(&Task::Walk(run.clone()));
    let last = match walked.last() {
        Some(Answer::Next(event)) => event.clone(),
        _ => "its start".to_string(),
    };
    let events = Some(walked.len().saturating_sub(1));
    let run = run.clone();
    let (guarantee, colour) = (String::new(), is_coloured());
    let show = Task::Show { run: run.clone(), guarantee, events, colour };
    let shown = match pool.ask(&show).0 {
        Answer::Shown(shown) => *shown,
        _ => Shown::default(),
    };
    let explanation = format!("{how} The last event was {last}");
    let ask = "What does your code repeat, or keep, when that event comes?";
    let shown = Shown { explanation, finding: None, ..shown };
    Explained { run, shown, ask }
}
