//! Explains why a step fails: the smallest run that shows the failure, its cause, and a question that fits it.

use super::shown::is_unwritten;
use crate::solution::guard::{NO_PANIC, SAME_AGAIN};
use crate::verdict::judge::{Failure, Why};
use crate::verdict::task::{Answer, Circumstance, Player, Shown, Task};
use distsys::scenarios::Run;
use templates::{Step, Template};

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
    let run = smallest(player, &failure.run, guarantee);
    let show = Task::Show { run: run.clone(), guarantee: guarantee.clone(), events: None, colour };
    match ask(player, show) {
        Some(Answer::Shown(shown)) => {
            let ask = question(guarantee, &template.steps[failure.step], &shown);
            Ok(Explained { run, shown: *shown, ask })
        }
        answer => Err(format!("the run that fails cannot be shown: {answer:?}")),
    }
}

fn smallest(player: &mut dyn Player, run: &Run, guarantee: &str) -> Run {
    if guarantee == SAME_AGAIN.name {
        return run.clone();
    }
    match ask(player, Task::Shrink { run: run.clone(), guarantee: guarantee.to_string() }) {
        Some(Answer::Smallest(run)) => run,
        _ => run.clone(),
    }
}

fn ask(player: &mut dyn Player, task: Task) -> Option<Answer> {
    player.play(vec![task], &|_| false).pop()
}

/// Returns a question about something that the run shows. General questions are left to the hints.
pub fn question(guarantee: &str, step: &Step, shown: &Shown) -> &'static str {
    if is_unwritten(&shown.explanation) {
        return step.ask;
    }
    if guarantee == SAME_AGAIN.name {
        return "Which part of your node has a different order each time? A `HashMap` and a `HashSet` do; a `BTreeMap` and a `BTreeSet` do not. Other causes are clocks, addresses and random numbers of its own.";
    }
    if guarantee == NO_PANIC.name {
        return "What did the node hold when that line was reached, and which of it did you not expect?";
    }
    match shown.cause.circumstance {
        Some(Circumstance::LateStore) => {
            "A node crashes after it has sent or indicated something, and before it has stored. Which of the two must come first?"
        }
        Some(Circumstance::Recovery) => {
            "A node recovers from a crash. What does it have afterwards, and what should it have?"
        }
        Some(Circumstance::Duplicate) => {
            "A node receives the same packet twice. What may the second one change?"
        }
        Some(Circumstance::Overtaken) => {
            "A packet arrives after one that was sent later. Does its receiver allow for that?"
        }
        None => "",
    }
}
