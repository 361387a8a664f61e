//! Describes a run for people: in words, for a terminal, and as a picture.

use super::cause::{self, Needed};
use super::focus::{PICTURE, SCREEN, focus};
use super::needed;
use super::text::capitalised;
use crate::solution::guard::{ANSWERS, LEADS, SAME_AGAIN};
use crate::verdict::task::{Answer, Cause, Shown};
use distsys::draw::explanation::with_nodes;
use distsys::draw::story::Story;
use distsys::draw::{Layers, Style, svg, terminal, terminal_lines, transcript};
use distsys::facts::{Fact, FactValue};
use distsys::layer::MILLIS;
use distsys::scenarios::{Guarantee, Report, Run, Scenario};
use distsys::sim::Move;
use distsys::sim::trace::{Text, Trace, What};
use distsys::spec::{Kind, Violation};
use std::collections::BTreeSet;

/// The greatest number of characters of an explanation on the screen.
const LONGEST: usize = 440;

/// The options for describing a run.
pub(crate) struct Show<'a> {
    pub(crate) run: &'a Run,
    pub(crate) guarantee: &'a str,
    /// The number of events after which to stop, if the run cannot be completed.
    pub(crate) events: Option<usize>,
    pub(crate) colour: bool,
    /// Whether the summary names the faults that the violation needs.
    pub(crate) names_faults: bool,
}

impl Show<'_> {
    pub(crate) fn answer(&self, scenario: &Scenario) -> Result<Answer, String> {
        let (mut trace, violation) = self.played(scenario)?;
        // If something never happens, the cause may come after the last of these records.
        let is_liveness = scenario
            .promises
            .iter()
            .any(|it| it.name == self.guarantee && it.kind == Kind::Liveness);
        let cited = violation.iter().flat_map(|violation| &violation.records);
        let cited: Vec<usize> = cited.map(|&record| record as usize).collect();
        let last = cited.iter().max().copied();
        let ends_early = if is_liveness { None } else { last };
        let mut needed = Vec::new();
        if self.names_faults && violation.is_some() && self.guarantee != SAME_AGAIN.name {
            let records = needed::faults(scenario, self.run, self.guarantee)?.into_iter();
            needed.extend(records.filter_map(|it| Needed::of(&trace.records, it, &scenario.style)));
        }
        if let Some(last) = ends_early {
            trace.records.truncate(last + 1);
        }
        let (trace, style) = (&trace, &scenario.style);
        let mut shown = Shown { last_event: event(trace, style, last), ..Shown::default() };
        if ends_early.is_some() || self.events.is_some() {
            shown.wrong_at = trace.records.last().map(|record| record.at);
        }
        if let Some(Violation { explanation, .. }) = violation {
            shown.explanation = with_nodes(&style.as_drawn(&explanation), trace, style);
            let broken = cause::Broken {
                guarantee: self.guarantee,
                cited: &cited,
                is_liveness,
                needed: &needed,
            };
            shown.cause = cause::find(scenario, self.run, trace, &broken).unwrap_or_default();
            if is_liveness {
                shown.ending = ending(scenario, self.run)?;
            } else if self.run.has_late_timers() {
                shown.ending =
                    "Some nodes are slow in this run, so their timers can be late.".into();
            }
        }
        let conflict = transcript(trace, style).into_iter().filter(|it| cited.contains(&it.index));
        shown.conflict = conflict.map(|sentence| sentence.text).collect();
        let decisive = [cited, shown.cause.records.clone()].concat();
        let part = |most| Style { only: focus(trace, style, &decisive, most), ..style.clone() };
        shown.terminal = for_terminal(trace, self.colour, &part(SCREEN));
        let (Cause { title, listing, .. }, run) = (&shown.cause, terminal(trace, false, style));
        let symptom = capitalised(&shown.explanation);
        shown.whole = format!("{symptom}\n\n{title}\n\n{listing}\nThe whole run:\n\n{run}");
        shown.explanation = cause::cut(&shown.explanation, LONGEST);
        shown.svg = svg(trace, &part(PICTURE));
        Ok(Answer::Shown(Box::new(shown)))
    }

    /// Returns the trace of the run, and the violation of the guarantee.
    pub(crate) fn played(
        &self,
        scenario: &Scenario,
    ) -> Result<(Trace<Text>, Option<Violation>), String> {
        if self.guarantee == SAME_AGAIN.name {
            return differs(scenario, self.run);
        }
        let Some(events) = self.events else {
            let report = self.run.verdict(scenario)?.report_as_planned(scenario);
            let violation = most_telling(&report, self.guarantee).map(|(_, it)| it.clone());
            return Ok((report.trace, violation));
        };
        Ok((beginning(scenario, self.run, events)?, None))
    }
}

/// Returns the violation of a guarantee, or another one that says the same more plainly.
pub fn most_telling<'a>(
    report: &'a Report,
    guarantee: &str,
) -> Option<(&'a Guarantee, &'a Violation)> {
    let broken = |name: &str| report.violations().find(|(it, _)| it.name == name);
    let own = broken(guarantee)?;
    if guarantee == ANSWERS.name {
        // The service's own guarantee names the message or the operation.
        let is_of_service =
            |it: &Guarantee| it.kind == Kind::Liveness && ![ANSWERS, LEADS].contains(it);
        return report.violations().find(|(it, _)| is_of_service(it)).or(Some(own));
    }
    // If no node even stands for election although nothing goes wrong, that says more than a violation without events.
    let simpler = broken(LEADS.name).filter(|_| own.1.records.is_empty() && !has_election(report));
    Some((own.0, simpler.unwrap_or(own).1))
}

fn has_election(report: &Report) -> bool {
    let stands = |fact: &Fact| matches!(&fact.value, FactValue::Text(role) if role == "candidate");
    let mut records = report.trace.records.iter();
    records.any(|record| matches!(&record.what, What::Facts { facts } if facts.iter().any(stands)))
}

pub(crate) const AT_REST: &str = "In the end, no packet is in flight and no timer is set.";

/// Says how a run ends in which something never happens.
pub(crate) fn ending(scenario: &Scenario, run: &Run) -> Result<String, String> {
    Ok(waited(scenario, run)?.unwrap_or_else(|| AT_REST.to_string()))
}

/// Says how long the grader waits in such a run, unless the nodes come to rest.
pub(crate) fn waited(scenario: &Scenario, run: &Run) -> Result<Option<String>, String> {
    let mut world = scenario.open(run)?;
    run.finish(&mut *world)?;
    let (end, reason) = match run.wait_in_vain(&mut *world) {
        Ok(end) => (end, ""),
        Err(_) => (world.now(), ", and then the run had too many events or a node failed"),
    };
    let says = || format!("The grader let the run go on until {} ms{reason}.", end / MILLIS);
    Ok((!world.pending().is_empty()).then(says))
}

/// Returns the trace of the first events of a run.
pub fn beginning(scenario: &Scenario, run: &Run, events: usize) -> Result<Trace<Text>, String> {
    let mut world = scenario.open(run)?;
    let _ = (0..events).try_for_each(|_| world.play(Move::Next));
    Ok(world.trace())
}

/// Whether a node has panicked because the builder has not written the function yet: it calls `todo!`.
pub(crate) fn is_unwritten(explanation: &str) -> bool {
    explanation.contains("not yet implemented")
}

/// Runs the nodes twice. If the two traces differ, returns the first difference as a violation.
fn differs(scenario: &Scenario, run: &Run) -> Result<(Trace<Text>, Option<Violation>), String> {
    let (first, second) = (run.played_trace(scenario)?, run.played_trace(scenario)?);
    let pairs = first.records.iter().zip(&second.records);
    let Some(at) = pairs.clone().position(|(a, b)| a != b) else { return Ok((first, None)) };
    let [once, again] = [&first, &second].map(|trace| {
        let sentences = transcript(trace, &Style { layers: Layers::All, ..Style::default() });
        let next = sentences.into_iter().find(|sentence| sentence.index >= at);
        next.map_or("nothing more".to_string(), |sentence| sentence.text)
    });
    let explanation = format!(
        "the same run went differently the second time: first came \"{once}\", and then \"{again}\""
    );
    Ok((first, Some(Violation { explanation, records: vec![at as u64] })))
}

/// Formats the run for a terminal, and notes where events are left out.
pub(crate) fn for_terminal(trace: &Trace<Text>, colour: bool, style: &Style) -> String {
    let lines = terminal_lines(trace, colour, style);
    let all = Style { only: BTreeSet::new(), ..style.clone() };
    let sentences = if style.only.is_empty() { Vec::new() } else { transcript(trace, &all) };
    let sends = |from: usize, to: usize| {
        let records = trace.records.iter().take(to).skip(from);
        records.filter(|it| matches!(it.what, distsys::sim::What::Send { .. })).count()
    };
    let left_out = |from: usize, to: usize| match sentences
        .iter()
        .filter(|sentence| (from..to).contains(&sentence.index))
        .count()
    {
        0 => String::new(),
        // The transcript folds repetitions.
        count if sends(from, to) > count => {
            format!("… more events, in which {} packets are sent\n", sends(from, to))
        }
        1 => "… 1 more event\n".to_string(),
        many => format!("… {many} more events\n"),
    };
    let (mut text, mut from) = (lines.header + "\n", 0);
    for (index, line) in lines.events {
        text += &(left_out(from, index) + &line + "\n");
        from = index + 1;
    }
    text + &left_out(from, usize::MAX)
}

/// Returns the record of the last event that a record's node has handled up to that record.
pub(crate) fn event_of(trace: &Trace<Text>, record: usize) -> Option<usize> {
    let node = trace.records.get(record)?.node;
    trace.records[..=record].iter().rposition(|it| {
        it.node == node
            && matches!(
                it.what,
                What::Request { .. } | What::Receive { .. } | What::Timeout { .. } | What::Recover
            )
    })
}

/// Describes the last event that a node handled up to this record, or else up to the end of the
/// trace, in the words of the picture.
fn event(trace: &Trace<Text>, style: &Style, record: Option<usize>) -> String {
    let record = record.unwrap_or(trace.records.len().saturating_sub(1));
    let Some(node) = trace.records.get(record).map(|record| record.node) else {
        return String::new();
    };
    let Some(event) = event_of(trace, record) else {
        return format!("node {} starts", style.name(node));
    };
    // The picture may leave the event out, as a timer, a repetition or a packet of a lower layer.
    let mut style = style.clone();
    let is_timer = matches!(trace.records[event].what, What::Timeout { .. });
    if is_timer || Story::drawn(trace, &style).hidden.contains(&event) {
        (style.layers, style.show.timers) = (Layers::All, true);
    }
    let sentence = transcript(trace, &style).into_iter().find(|sentence| sentence.index == event);
    sentence.map_or_default(|sentence| sentence.text)
}
