//! Explains why a step fails: the smallest run that shows the failure, its cause, and a question that fits it.

use super::shown::is_unwritten;
use super::text::{capitalised, paint};
use crate::solution::guard::{NO_PANIC, SAME_AGAIN};
use crate::verdict::charges::Why;
use crate::verdict::judge::Failure;
use crate::verdict::task::{Answer, Player, Shown, Task};
use distsys::scenarios::{Run, Scenario};
use templates::{Runs, Step, Template};

/// An explanation of a failure.
#[derive(Clone, Debug, PartialEq)]
pub struct Explained {
    /// The smallest run found that breaks the guarantee.
    pub run: Run,
    /// The description of this run.
    pub shown: Shown,
    /// A question that leads the builder to the mistake; empty if none fits the run.
    pub ask: &'static str,
}

impl Explained {
    /// Returns the report for a terminal: the symptom, the guarantee, and the state and the events that show the cause.
    pub fn screen(&self, scenario: &Scenario, guarantee: &str) -> String {
        let Explained { shown, ask, .. } = self;
        let mut text = paint("1", &capitalised(&shown.explanation));
        if let Some(it) =
            scenario.promises.iter().chain([&SAME_AGAIN]).find(|it| it.name == guarantee)
        {
            text += &format!("\nThe broken guarantee: {} ({guarantee})", it.says);
        }
        let ask = if ask.is_empty() { String::new() } else { format!("Ask yourself: {ask}") };
        let events =
            if shown.cause.summary.is_empty() { &shown.terminal } else { &shown.cause.summary };
        let end = format!("{}\n{ask}", shown.ending);
        let mut parts = vec![&*text, events.trim_end(), end.trim()];
        parts.retain(|part| !part.is_empty());
        parts.join("\n\n")
    }
}

/// Explains a failure in which a guarantee is broken. Returns an error for any other failure.
pub fn explain(
    template: &'static Template,
    player: &mut dyn Player,
    failure: &Failure,
    colour: bool,
) -> Result<Explained, String> {
    let Why::Broken(guarantee) = &failure.why else {
        return Err("no guarantee is broken".to_string());
    };
    let Shrunk { run, .. } = shrunk(player, &failure.run, guarantee);
    let show = |names_faults| {
        let (run, guarantee) = (run.clone(), guarantee.clone());
        Task::Show { run, guarantee, events: None, colour, names_faults }
    };
    let mut answer = ask(player, show(true));
    if let Some(Answer::Died(..)) = answer {
        // Without one of the faults, the nodes may get into an endless loop.
        answer = ask(player, show(false));
    }
    match answer {
        Some(Answer::Shown(shown)) => {
            let ask = question(guarantee, &template.steps[failure.step], &shown);
            Ok(Explained { run, shown: *shown, ask })
        }
        answer => Err(format!("the run that fails cannot be shown: {answer:?}")),
    }
}

/// The result of an attempt to shrink a run.
pub(crate) struct Shrunk {
    pub(crate) run: Run,
    /// Whether shrinking has finished. Only then may a report call the run the smallest.
    pub(crate) is_smallest: bool,
}

/// Shrinks a run. If that fails, the run stays as it is.
pub(crate) fn shrunk(player: &mut dyn Player, run: &Run, guarantee: &str) -> Shrunk {
    if guarantee == SAME_AGAIN.name {
        return Shrunk { run: run.clone(), is_smallest: false };
    }
    match ask(player, Task::Shrink { run: run.clone(), guarantee: guarantee.to_string() }) {
        Some(Answer::Smallest(run)) => Shrunk { run, is_smallest: true },
        Some(Answer::PartlyShrunk(run)) => Shrunk { run, is_smallest: false },
        _ => Shrunk { run: run.clone(), is_smallest: false },
    }
}

fn ask(player: &mut dyn Player, task: Task) -> Option<Answer> {
    player.play(vec![task], &|_| false).pop()
}

/// Returns a question if one is known to fit the failure.
pub fn question(guarantee: &str, step: &Step, shown: &Shown) -> &'static str {
    if is_unwritten(&shown.explanation) {
        // The questions of later steps are about mistakes in code that has been written.
        return if step.runs <= Runs::Calm { step.ask } else { "" };
    }
    if guarantee == SAME_AGAIN.name {
        return "Which part of your node has a different order each time? A `HashMap` and a `HashSet` do; a `BTreeMap` and a `BTreeSet` do not. Other causes are clocks, addresses and random numbers of its own.";
    }
    if guarantee == NO_PANIC.name {
        return "What did the node hold when that line was reached, and which of it did you not expect?";
    }
    ""
}
