//! Explains why a step fails: the smallest run that shows the failure, a question for the builder,
//! and the line to look at, if the run has evidence against one.

use super::shown::is_unwritten;
use crate::solution::guard::{SAME_AGAIN, is_about_the_code};
use crate::verdict::judge::{Failure, Why};
use crate::verdict::task::{Answer, Player, Shown, Task};
use distsys::scenarios::Run;
use templates::{Step, Template, question};

/// An explanation of a failure.
#[derive(Clone, Debug, PartialEq)]
pub struct Explained {
    /// The smallest run found that breaks the guarantee.
    pub run: Run,
    /// The description of this run.
    pub shown: Shown,
    /// A question that leads the builder to the mistake.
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
    let show = Task::Show { run, guarantee: guarantee.clone(), events: None, colour };
    let (Task::Show { run, guarantee, .. }, answer) = (show.clone(), ask(player, show)) else {
        return Err("the run that fails cannot be shown".to_string());
    };
    let Some(Answer::Shown(shown)) = answer else {
        return Err(format!("the run that fails cannot be shown: {answer:?}"));
    };
    let step = &template.steps[failure.step];
    let ask = question_for(template, &guarantee, step, &shown);
    Ok(Explained { run, shown: *shown, ask })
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

/// Returns the question for a builder whose nodes break this guarantee.
pub(crate) fn question_for(
    template: &Template,
    guarantee: &str,
    step: &Step,
    shown: &Shown,
) -> &'static str {
    if is_unwritten(&shown.explanation) {
        return step.ask;
    }
    if guarantee == SAME_AGAIN.name {
        return "Which part of your node has a different order each time? A `HashMap` and a `HashSet` do; a `BTreeMap` and a `BTreeSet` do not. Other causes are clocks, addresses and random numbers of its own.";
    }
    if is_about_the_code(guarantee) {
        return "What did the node hold when that line was reached, and which of it did you not expect?";
    }
    question(template.name, guarantee).unwrap_or(step.ask)
}
