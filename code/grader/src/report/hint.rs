//! Gives hints about a failure, one at a time: the state of the nodes, the tasks of their functions, and the worked
//! solution with the same requests and faults.

use super::cause;
use super::focus::{SCREEN, focus};
use super::shown::{event_of, for_terminal, is_unwritten};
use super::text::is_coloured;
use crate::verdict::task::Shown;
use distsys::draw::{Style, svg};
use distsys::node::NodeId;
use distsys::scenarios::{Run, Scenario};
use distsys::sim::trace::{Text, Trace, What};
use serde::Serialize;
use templates::{Step, Template};

/// The greatest number of characters that are printed of a field.
const WIDTH: usize = 300;

/// A failure about which a builder wants a hint.
#[derive(Clone, Copy)]
pub struct Stuck<'a> {
    /// The project's template.
    pub template: &'a Template,
    /// The step that fails.
    pub step: &'a Step,
    /// The scenario with the builder's nodes.
    pub scenario: &'a Scenario,
    /// The name of the broken guarantee.
    pub guarantee: &'a str,
    /// The run that breaks it.
    pub run: &'a Run,
    /// The description of that run.
    pub shown: &'a Shown,
}

/// A hint.
#[derive(Serialize)]
pub struct Hint {
    /// Its text, for a terminal.
    pub text: String,
    /// The picture of the worked solution's run, in the last hint.
    pub svg: Option<String>,
}

impl Stuck<'_> {
    /// Returns the hint with this index, from 0 to 2.
    pub fn hint(self, index: usize, solution: Scenario) -> Result<Hint, String> {
        match index {
            0 => Ok(Hint { text: states(self)?, svg: None }),
            1 => Ok(Hint { text: wanted(self), svg: None }),
            _ => worked(self, solution),
        }
    }
}

/// Describes the state of the node that goes wrong, or else the final states of the nodes.
fn states(Stuck { scenario, guarantee, run, shown, .. }: Stuck) -> Result<String, String> {
    let report = run.verdict(scenario)?.report_as_planned(scenario);
    let records = &report.trace.records;
    let last = shown.wrong_at.and(report.breaks(guarantee)).and_then(|it| it.records.iter().max());
    if let Some(record) = last.and_then(|&last| event_of(&report.trace, last as usize)) {
        let node = records[record].node;
        let states = cause::states(scenario, run, record);
        let state = states.get(node.0 as usize).map_or(&[][..], Vec::as_slice);
        let state = listed(&format!("The state of {node} before this event:"), state);
        return Ok(format!("{}\n\n{state}", shown.last_event));
    }
    let mut text = String::new();
    for (node, state) in (0..).map(NodeId).zip(cause::states(scenario, run, records.len())) {
        text += &listed(&format!("The state of {node} after its last event:"), &state);
    }
    Ok(text)
}

fn listed(title: &str, fields: &[String]) -> String {
    let mut text = format!("{title}{}\n", if fields.is_empty() { " none" } else { "" });
    for field in fields {
        let more = if field.chars().count() > WIDTH { " …" } else { "" };
        text += &format!("  {field:.WIDTH$}{more}\n");
    }
    text + "\n"
}

/// Describes the tasks of all functions that can have a part in the run, or those of the step if one is still unwritten.
fn wanted(Stuck { template, step, shown, .. }: Stuck) -> String {
    let is_of_the_step = is_unwritten(&shown.explanation) && !step.write.is_empty();
    let has_a_part = |name| name != "on_recovery" || shown.cause.listing.contains(" recovers, ");
    let mut text =
        "The template describes the work like this. You may have divided it in another way.\n"
            .to_string();
    for (name, wanted) in template.bodies {
        if has_a_part(*name) && (!is_of_the_step || step.write.contains(name)) {
            text += &format!("\n  `{name}`: {wanted}");
        }
    }
    text
}

fn worked(Stuck { scenario, run, shown, .. }: Stuck, worked: Scenario) -> Result<Hint, String> {
    let mine = run.played_trace(scenario)?;
    let mut report = run.verdict(&worked)?.report_as_planned(&worked);
    let is_same = report.broken().is_none() && decided(run, &mine) == decided(run, &report.trace);
    let opening = if is_same {
        // The run ends at the time at which the builder's nodes go wrong.
        report.trace.records.retain(|record| shown.wrong_at.is_none_or(|at| record.at <= at));
        "Under the same faults, the worked solution does this:"
    } else {
        let mut run = Run::with_fair_timers(run.clone());
        run.script.fates.clear();
        run.script.crashes.clear();
        run.script.torn.clear();
        report.trace = run.played_trace(&worked)?;
        "The worked solution has other packets and timers than yours, so it cannot repeat your run, and may\n\
         never get into the same situation. With the same requests, and only those faults that do not depend\n\
         on a packet or a timer, the worked solution does this:"
    };
    let trace = report.trace;
    let last = trace.records.iter().rposition(|it| matches!(it.what, What::Deliver { .. }));
    let is_cut_off = is_same && shown.wrong_at.is_some();
    let decisive = if is_cut_off { Vec::new() } else { Vec::from_iter(last) };
    let style = Style { only: focus(&trace, &worked.style, &decisive, SCREEN), ..worked.style };
    let text = format!("{opening}\n\n{}", for_terminal(&trace, is_coloured(), &style));
    Ok(Hint { text, svg: Some(svg(&trace, &style)) })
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
