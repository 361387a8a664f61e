//! Gives hints about a failure, one at a time: the events that contradict each other, the task of
//! the step, and the worked solution with the same requests and faults.

use crate::assumptions::fair;
use crate::evidence::present;
use crate::failed::page;
use crate::failure::{self, FOLDER, StoredFailure};
use crate::focus::{SCREEN, focus};
use crate::limits;
use crate::report::{capitalised, is_coloured};
use crate::shown::{Shown, for_terminal};
use crate::task::{Answer, Task, carry_out};
use distsys::draw::{Style, svg};
use distsys::scenarios::{Run, Scenario};
use distsys::sim::trace::{Text, Trace, What};
use templates::{Step, Template};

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
    let shown = show(scenario, &kept)?;
    if shown.explanation.is_empty() {
        println!("Your code has changed: this run keeps the guarantee now. Try `cargo test`.");
        return Ok(());
    }
    match kept.hints {
        0 => conflict(&shown),
        1 => wanted(template, step, &shown),
        _ => worked(template, scenario, &shown, &kept.run)?,
    }
    kept.hints = (kept.hints + 1).min(2);
    kept.write()
}

fn show(scenario: &Scenario, kept: &StoredFailure) -> Result<Shown, String> {
    let (run, guarantee, colour) = (kept.run.clone(), kept.guarantee.clone(), is_coloured());
    let show = Task::Show { run, guarantee, events: None, colour };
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
    match &shown.finding {
        Some((_, event)) if shown.conflict.contains(event) => {
            println!("\nWhat did the node know then?");
        }
        Some((_, event)) if !event.is_empty() => {
            println!("\nIt began with this event. What did the node know then?\n  {event}");
        }
        _ if shown.wrong_at.is_none() => {
            println!("\nWhat should have happened after that, and which node had to do it?");
        }
        _ => {
            println!("\nWhat did each node know then? The last event was:\n  {}", shown.last_event);
        }
    }
}

/// Prints the task of the step, and that of the function to look at, or else of the step's functions that the file has.
fn wanted(template: &Template, step: &Step, shown: &Shown) {
    println!("This step requires: {}", step.wanted);
    let named = shown.finding.as_ref().map(|(finding, _)| vec![&*finding.function]);
    let functions = named.unwrap_or_else(|| present(step.write));
    let mut tasks = template.bodies.iter().filter(|(name, _)| functions.contains(name)).peekable();
    if tasks.peek().is_some() {
        println!(
            "\nThe template describes the work like this. You may have divided it in another way.\n"
        );
    }
    for (name, wanted) in tasks {
        println!("  `{name}`: {wanted}");
    }
    println!("\nAsk yourself: {}", step.ask);
}

fn worked(
    template: &Template,
    scenario: &Scenario,
    shown: &Shown,
    run: &Run,
) -> Result<(), String> {
    let worked = crate::worked(template)?;
    let (mine, mut report) = (run.report(scenario)?.trace, run.report(&worked)?);
    let is_same = report.broken().is_none() && decided(run, &mine) == decided(run, &report.trace);
    if is_same {
        // The run ends at the time at which the builder's nodes go wrong.
        report.trace.records.retain(|record| shown.wrong_at.is_none_or(|at| record.at <= at));
        println!("Under the same faults, the worked solution does this:\n");
    } else {
        let mut run = fair(run.clone());
        run.script.fates.clear();
        run.script.crashes.clear();
        run.script.torn.clear();
        report = run.report(&worked)?;
        println!(
            "The worked solution has other packets and timers than yours, so it cannot repeat your run, and may"
        );
        println!(
            "never get into the same situation. With the same requests, and only those faults that do not depend"
        );
        println!("on a packet or a timer, the worked solution does this:\n");
    }
    let trace = report.trace;
    let last = trace.records.iter().rposition(|it| matches!(it.what, What::Deliver { .. }));
    let decisive: Vec<_> =
        last.filter(|_| !is_same || shown.wrong_at.is_none()).into_iter().collect();
    let style = Style { only: focus(&trace, &worked.style, &decisive, SCREEN), ..worked.style };
    println!("{}", for_terminal(&trace, is_coloured(), &style));
    failure::write("solution.svg", &svg(&trace, &style))?;
    println!("  The picture       {FOLDER}/solution.svg");
    println!("  How it is done    {}", page(template));
    Ok(())
}

/// Returns the packets and timers of a trace about which the run's script decides.
fn decided<'a>(run: &Run, trace: &'a Trace<Text>) -> Vec<&'a What<Text>> {
    let script = &run.script;
    let is_decided = |record: &&'a distsys::sim::trace::Record<Text>| match &record.what {
        What::Send { id, .. } => script.fates.contains_key(id),
        _ => record.event().is_some_and(|it| {
            [&script.crashes, &script.torn].iter().any(|crashes| crashes.contains_key(&it))
                || script.timers.contains_key(&it)
        }),
    };
    trace.records.iter().filter(is_decided).map(|record| &record.what).collect()
}
