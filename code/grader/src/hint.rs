//! Gives hints about a failure, one at a time: the events that contradict each other, the task of
//! the functions to look at, and the worked solution in the same run.

use crate::explain::functions;
use crate::failed::page;
use crate::failure::{self, FOLDER, StoredFailure};
use crate::focus::{SCREEN, focus};
use crate::limits;
use crate::parting::Parting;
use crate::report::{capitalised, is_coloured};
use crate::shown::{Shown, for_terminal};
use crate::task::{Answer, Task, carry_out};
use crate::watch::SAME_AGAIN;
use distsys::draw::{Style, svg};
use distsys::scenarios::Scenario;
use templates::Template;

/// Prints the next hint about the stored failure.
pub(crate) fn next(scenario: &Scenario) -> Result<(), String> {
    limits::allow(limits::SECONDS_TO_SHRINK);
    let mut kept = StoredFailure::read()?;
    let template = Template::of_scenario(scenario.name)?;
    let step =
        template.steps.get(kept.step).ok_or("the step that failed is gone: run `cargo test`")?;
    println!("{}. {}, hint {} of 3\n", kept.step + 1, step.name, kept.hints.min(2) + 1);
    if kept.guarantee.is_empty() {
        println!(
            "This run has no end, or takes too much. Where does your code go round in circles, or keep"
        );
        println!(
            "what it will never need? The last event that it was given is in {FOLDER}/run.svg."
        );
        return Ok(());
    }
    let shown = show(template, scenario, &kept)?;
    if shown.explanation.is_empty() {
        println!("Your code has changed: this run keeps the guarantee now. Try `cargo test`.");
        return Ok(());
    }
    match kept.hints {
        0 => conflict(&shown),
        1 => wanted(template, &functions(template, &shown, &kept.guarantee, step)),
        _ => worked(template, &shown, &kept)?,
    }
    kept.hints = (kept.hints + 1).min(2);
    kept.write()
}

fn show(template: &Template, scenario: &Scenario, kept: &StoredFailure) -> Result<Shown, String> {
    let (run, guarantee, colour) = (kept.run.clone(), kept.guarantee.clone(), is_coloured());
    let template = template.name.to_string();
    let show = Task::Show { template, run, guarantee, events: None, colour };
    match carry_out(scenario, show, &mut |_| {}) {
        Answer::Shown(shown) => Ok(*shown),
        Answer::Unfit(error) => Err(error),
        _ => Err("the run cannot be shown".to_string()),
    }
}

fn conflict(shown: &Shown) {
    println!("{}", capitalised(&shown.explanation));
    for event in &shown.conflict {
        println!("  {event}");
    }
    match &shown.parting {
        Some((_, event)) if shown.conflict.contains(event) => {
            println!("\nWhat did the node know then?");
        }
        Some((_, event)) if !event.is_empty() => {
            println!("\nIt began with this event. What did the node know then?\n  {event}");
        }
        _ => {
            println!("\nWhat did each node know then? The last event was:\n  {}", shown.last_event);
        }
    }
}

fn wanted(template: &Template, functions: &[String]) {
    println!("This is wanted of the functions to look at:\n");
    let bodies = template.bodies.iter().filter(|(name, _)| functions.iter().any(|it| it == name));
    for (name, wanted) in bodies {
        println!("  `{name}`: {wanted}");
    }
    for name in functions.iter().filter(|name| template.bodies.iter().all(|(it, _)| it != name)) {
        println!("  `{name}`: it helps the others. Does it say what they expect?");
    }
}

fn worked(template: &Template, shown: &Shown, kept: &StoredFailure) -> Result<(), String> {
    let worked = crate::worked(template)?;
    let differs = |parting: &Parting| !(parting.mine.is_empty() && parting.worked.is_empty());
    if let Some((parting, event)) = shown.parting.as_ref().filter(|(it, _)| differs(it)) {
        println!("At this event:\n  {event}");
        let other =
            if kept.guarantee == SAME_AGAIN.name { "the second time" } else { "the worked one" };
        for (who, does) in [("your node", &parting.mine), (other, &parting.worked)] {
            let does = does.iter().map(|effect| in_words(effect, &worked.style));
            let does = does.collect::<Vec<_>>().join("\n    ");
            println!("  only {who}:\n    {}", if does.is_empty() { "nothing" } else { &does });
        }
    }
    let mut trace = kept.run.report(&worked)?.trace;
    // The run ends at the time at which the builder's nodes go wrong.
    trace.records.retain(|record| shown.wrong_at.is_none_or(|at| record.at <= at));
    let parting = shown.parting.iter().map(|(parting, _)| parting.record).collect::<Vec<_>>();
    let style = Style { only: focus(&trace, &worked.style, &parting, SCREEN), ..worked.style };
    println!("\nUnder the same faults, the worked solution does this:\n");
    println!("{}", for_terminal(&trace, is_coloured(), &style));
    failure::write("solution.svg", &svg(&trace, &style))?;
    println!("  The picture       {FOLDER}/solution.svg");
    println!("  How it is done    {}", page(template));
    Ok(())
}

/// Describes an effect as pictures do, followed by its full text in brackets if it is a request or
/// an indication.
fn in_words(effect: &str, style: &Style) -> String {
    let inner = |name: &str| effect.strip_prefix(name)?.strip_suffix(')');
    let asks = inner("Request(").or(inner("Indicate("));
    asks.map_or(effect.to_string(), |asks| format!("{} ({asks})", (style.label)(asks)))
}
