//! `cargo run -- --hint`: prints the next hint about the stored failure.

use super::stored::{self, FOLDER, StoredFailure};
use crate::report::hint::{Hint, Stuck};
use crate::report::storm;
use crate::report::text::is_coloured;
use crate::solution::limits;
use crate::trials::watched::worked;
use crate::verdict::task::{Answer, Shown, Task};
use crate::workers::pool::Pool;
use distsys::scenarios::Scenario;
use templates::Template;

/// Prints the next hint about the stored failure.
pub(crate) fn next(scenario: &Scenario) -> Result<(), String> {
    limits::allow_each_run(limits::SECONDS_TO_SHRINK);
    let mut kept = StoredFailure::read()?;
    let template = Template::of_scenario(scenario.name)?;
    let step =
        template.steps.get(kept.step).ok_or("the step that failed is gone: run `cargo test`")?;
    println!("{}. {}, hint {} of 3\n", kept.step + 1, step.name, kept.hints.min(2) + 1);
    if kept.guarantee.is_empty() {
        println!("{}", storm::HINT);
        println!("`cargo run -- --replay {FOLDER}/run.json` shows what your code prints.");
        return Ok(());
    }
    let shown = show(&kept)?;
    if shown.explanation.is_empty() {
        println!("Your code has changed: this run keeps the guarantee now. Try `cargo test`.");
        return Ok(());
    }
    let (guarantee, run) = (&kept.guarantee, &kept.run);
    let stuck = Stuck { template, step, scenario, guarantee, run, shown: &shown };
    let Hint { text, svg } = stuck.hint(kept.hints, worked(template)?)?;
    println!("{text}");
    if let Some(svg) = svg {
        stored::write("solution.svg", &svg)?;
        println!("  The picture       {FOLDER}/solution.svg");
        println!(
            "  How it is done    {}.html (cargo book solution {})",
            template.page, template.name
        );
    }
    kept.hints = (kept.hints + 1).min(2);
    kept.write()
}

fn show(kept: &StoredFailure) -> Result<Shown, String> {
    let (run, guarantee, colour) = (kept.run.clone(), kept.guarantee.clone(), is_coloured());
    let mut pool = Pool::new();
    if let Answer::Died(how, _) = pool.ask(&Task::Play { run: run.clone(), twice: false }) {
        return Err(format!(
            "your code has changed, so run `cargo test` again. In this run, {how}"
        ));
    }
    match pool.ask(&Task::Show { run, guarantee, events: None, colour, names_faults: false }) {
        Answer::Shown(shown) => Ok(*shown),
        Answer::Unfit(error) => Err(error),
        _ => Err("the run cannot be shown".to_string()),
    }
}
