//! Prints why a step has failed.

use super::stored::{self, FOLDER, StoredFailure};
use crate::report::explain::{self, Explained};
use crate::report::storm;
use crate::report::text::is_coloured;
use crate::verdict::charges::Why;
use crate::verdict::judge::Failure;
use crate::verdict::task::{Answer, Shown, Task};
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
    let explained = match &failure.why {
        Why::Broken(_) => explain::explain(template, pool, failure, is_coloured())?,
        Why::Died(how) => died(pool, &failure.run, how, false).0,
        Why::Unfit(error) => {
            println!("\n  {error}");
            return Ok(());
        }
    };
    let kept = StoredFailure::of(failure, &explained);
    println!("\n{}\n", explained.screen(scenario, &kept.guarantee));
    kept.write()?;
    stored::write("run.svg", &explained.shown.svg)?;
    stored::write("report.txt", &explained.shown.whole)?;
    let replay = format!("cargo run -- --replay {FOLDER}/run.json");
    println!("All events: {FOLDER}/report.txt and run.svg, or {replay} --all");
    println!("In the browser: {replay} --live     A hint: cargo run -- --hint");
    Ok(())
}

/// Explains a run that could not be completed: walks through it again, and shows the events before
/// the last one. Returns their number, too. With `prints_output`, the output of the builder's code is printed.
pub(crate) fn died(
    pool: &mut Pool,
    run: &Run,
    how: &str,
    prints_output: bool,
) -> (Explained, usize) {
    let (end, reports) = pool::follow(&Task::Walk(run.clone()), prints_output);
    let mut walked: Vec<_> = reports
        .iter()
        .filter_map(|report| match report {
            Answer::Next(event) => Some(event.as_str()),
            _ => None,
        })
        .collect();
    let fatal = matches!(end, Answer::Died(..)).then(|| walked.pop().unwrap_or("the nodes start"));
    let (events, guarantee, colour) = (Some(walked.len()), String::new(), is_coloured());
    let show = Task::Show { run: run.clone(), guarantee, events, colour, names_faults: false };
    let mut shown = Shown::default();
    if !walked.is_empty()
        && let Answer::Shown(beginning) = pool.ask(&show)
    {
        shown = *beginning;
    }
    shown.explanation = how.to_string();
    shown.whole.insert_str(0, how);
    let ask = if let Some(event) = fatal {
        shown.ending = format!("It goes wrong at this event:\n  {event}");
        "What does your code repeat, or keep, in that event?"
    } else {
        shown = Shown { svg: shown.svg, ..storm::describe(&walked, how) };
        storm::QUESTION
    };
    (Explained { run: run.clone(), shown, ask }, walked.len())
}
