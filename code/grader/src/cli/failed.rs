//! Prints why a step has failed, and where to look.

use super::stored::{self, FOLDER, StoredFailure};
use crate::report::explain::{self, Explained};
use crate::report::text::{capitalised, is_coloured, paint, print_indented};
use crate::verdict::judge::{Failure, Why};
use crate::verdict::task::{Answer, Finding, Shown, Task};
use crate::workers::pool::{self, Pool};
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
        Why::Broken(_) => explain::explain(template, pool, failure, is_coloured())?,
        Why::Died(how) => died(pool, &failure.run, how, false).0,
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
    print_indented(&shown.terminal);
    StoredFailure::of(failure, run).write()?;
    stored::write("run.svg", &shown.svg)?;
    if !shown.ending.is_empty() {
        println!("\n{}", shown.ending);
    }
    println!("\n{}", where_to_look(&shown));
    println!("Ask yourself: {ask}\n");
    println!("  The picture       {FOLDER}/run.svg");
    println!("  The whole run     cargo run -- --replay {FOLDER}/run.json --all");
    println!("  A hint            cargo run -- --hint");
    println!("  The page          {}", page(template));
    Ok(())
}

/// Describes the line to look at with the evidence, or else the event at which the guarantee broke.
pub(crate) fn where_to_look(shown: &Shown) -> String {
    match &shown.finding {
        Some((Finding { function, line, evidence, .. }, event)) => {
            let evidence = capitalised(evidence);
            format!("Look at `{function}` ({}). {evidence}\n  {event}\n", paint("1", line))
        }
        None if shown.wrong_at.is_some() => {
            format!(
                "The run points to no single line. It goes wrong at this event:\n  {}\n",
                shown.last_event
            )
        }
        None => "The run points to no single line.\n".to_string(),
    }
}

/// Returns the template's page in the notebook, with the command for its solution.
pub(crate) fn page(template: &Template) -> String {
    format!("{}.html (cargo book solution {})", template.page, template.name)
}

/// Explains a run that could not be completed: walks through it again, and shows the events before
/// the last one. Returns their number, too. With `is_aloud`, the output of the builder's code is printed.
pub(crate) fn died(pool: &mut Pool, run: &Run, how: &str, is_aloud: bool) -> (Explained, usize) {
    let (end, mut walked) = pool::follow(&Task::Walk(run.clone()), is_aloud);
    // If the walk reaches the end, no event is to blame.
    let fatal = matches!(end, Answer::Died(..)).then(|| match walked.pop() {
        Some(Answer::Next(event)) => event,
        _ => "the nodes start".to_string(),
    });
    let (events, guarantee, colour) = (Some(walked.len()), String::new(), is_coloured());
    let show = Task::Show { run: run.clone(), guarantee, events, colour };
    let shown = match (!walked.is_empty()).then(|| pool.ask(&show)) {
        Some(Answer::Shown(shown)) => *shown,
        _ => Shown::default(),
    };
    let wrong_at = fatal.is_some().then(|| shown.wrong_at.unwrap_or(0));
    let (explanation, last_event) = (how.to_string(), fatal.unwrap_or_default());
    let ask = "What does your code repeat, or keep, when that event comes?";
    let shown = Shown { explanation, last_event, wrong_at, ..shown };
    (Explained { run: run.clone(), shown, ask }, walked.len())
}
