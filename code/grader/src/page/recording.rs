//! Turns a run into the data from which a page draws it.

use super::original::without_ignored_parameters;
use super::output::{Accident, JudgedRun, Place};
use super::printing;
use crate::report::cause::{self, Broken, Details, Edited};
use crate::report::shown::{AT_REST, Show, most_telling, waited};
use crate::solution::guard::NO_PANIC;
use crate::verdict::earliest::first_showing;
use distsys::draw::Style;
use distsys::draw::explanation::{in_words_for_report, with_nodes};
use distsys::draw::values::{Values, abridged};
use distsys::layer::NodeId;
use distsys::node::ms;
use distsys::scenarios::{AnyWorld, Run, Scenario};
use distsys::sim::hand::PendingEvent;
use distsys::sim::pending::Pending;
use distsys::sim::{EventId, Fault, Move, Record, Text, Trace, What};
use distsys::spec::Kind;
use serde::{Deserialize, Serialize};
use std::cell::Cell;
use std::panic;
use std::path::Path;

/// The number of records that are shown after the last result, so that a reader sees what repeats.
const AFTER_RESULTS: usize = 150;
/// The greatest number of records that are shown after the last request or fault.
const AFTER_PLAN: usize = 2_000;
/// The number of records that are shown of a flood, and the number among which its start is looked for.
pub(super) const FLOOD_SHOWN: usize = 600;
const FLOOD_SEARCHED: usize = 20_000;

/// The part of a run that is recorded.
#[derive(Clone, Serialize, Deserialize)]
pub(super) enum Part {
    /// All that matters for the guarantee with this name.
    Breaking(String),
    /// All but the repetitions at its end.
    Whole,
    /// The beginning of a flood that was stopped after this many records.
    Flood(usize),
    /// This many records, and the beginning of the next event, whose handler must not be called.
    UntilFatal(usize),
}

#[derive(Serialize, Deserialize)]
pub(super) struct Recording {
    pub(super) run: JudgedRun,
    /// The violation in a sentence.
    pub(super) explanation: String,
    /// The name of the guarantee that it is about.
    pub(super) guarantee: String,
    pub(super) remark: Option<String>,
    /// The reader's line in which a node panics.
    pub(super) panic: Option<Place>,
}

thread_local! {
    static PANIC: Cell<Option<Place>> = const { Cell::new(None) };
}

/// Notes the reader's line in which a node has panicked.
pub fn note_panic(line: Option<u32>) {
    PANIC.set(line.map(|line| Place { line }));
}

pub(super) fn record(scenario: &Scenario, run: &Run, part: &Part) -> Result<Recording, String> {
    panic::set_hook(Box::new(|panic| {
        // The reader's code is one file in the current folder.
        let own = panic.location().filter(|at| Path::new(at.file()).components().count() == 1);
        note_panic(own.map(panic::Location::line));
    }));
    let described =
        |trace, length| described(scenario, &edited(scenario, run, length)?, run, trace, length);
    match *part {
        Part::Breaking(ref guarantee) => breaking(scenario, run, guarantee),
        Part::Whole => {
            let trace = run.played_trace(scenario)?;
            let length = length_without_repetitions(&trace.records);
            described(trace, length)
        }
        Part::Flood(all) => {
            let trace = played(scenario, run, all.min(FLOOD_SEARCHED))?.trace();
            let length = start_of_flood(&trace.records) + FLOOD_SHOWN;
            let mut recording = described(trace, length)?;
            recording.run.omitted = all.saturating_sub(recording.run.trace.records.len());
            Ok(recording)
        }
        Part::UntilFatal(length) => {
            let mut world = played(scenario, run, length)?;
            let mut recording = described(world.trace(), length)?;
            let records = &mut recording.run.trace.records;
            let fatal = world.pending().into_iter().find_map(|next| {
                let node = next.node.or_else(|| recovering(&mut *world, &next.id))?;
                first_record(next, node, records)
            });
            recording.run.marked = vec![records.len()];
            records.push(fatal.ok_or("it went differently the second time")?);
            Ok(recording)
        }
    }
}

/// Records the original in a run for which the reader's code has this many records. Its run may need more to get as far.
pub(super) fn of_original(
    (scenario, original): (&Scenario, &Scenario),
    run: &Run,
    records: usize,
    guarantee: &str,
) -> Result<Recording, String> {
    let run = &without_ignored_parameters(scenario, run, records)?;
    let until = played(scenario, run, records)?.now();
    let report = run.verdict(original)?.report_as_planned(original);
    let remark = report
        .breaks(guarantee)
        .map(|_| "The original breaks this guarantee in this run, too.".into());
    let all = &report.trace.records;
    let wanted = all.partition_point(|it| it.at <= until).max(length_without_repetitions(all));
    let length = wanted.min(2 * records + AFTER_PLAN);
    let mut recording =
        described(original, &edited(scenario, run, records)?, run, report.trace, length)?;
    let verdict = if remark.is_some() { "breaks the guarantee too" } else { "keeps the guarantee" };
    recording.run.about =
        format!("the original code, with the same requests and faults. It {verdict}");
    // The lines of the library mean nothing in the editor.
    for (_, _, place) in &mut recording.run.effects {
        place.line = 0;
    }
    Ok(Recording { remark, ..recording })
}

/// Finds the reader's layers within this many records of a run.
fn edited(scenario: &Scenario, run: &Run, records: usize) -> Result<Edited, String> {
    Ok(Edited::within(&mut *scenario.open(run)?, records))
}

fn breaking(scenario: &Scenario, run: &Run, guarantee: &str) -> Result<Recording, String> {
    let report = run.verdict(scenario)?.report_as_planned(scenario);
    let guarantee = most_telling(&report, guarantee).map_or(guarantee, |(it, _)| it.name);
    let (mut trace, mut violation) =
        Show { run, guarantee, events: None, colour: false, names_faults: false }
            .played(scenario)?;
    let last_cited =
        violation.iter().flat_map(|it| &it.records).max().map_or(0, |&last| last as usize);
    if let Some(shorter) = first_showing(scenario, run, guarantee, last_cited) {
        trace = shorter.trace();
        violation = shorter.breaks(guarantee, false);
    }
    let violation = violation.ok_or("it went differently the second time")?;
    let panic = PANIC.take();
    let is_liveness =
        scenario.promises.iter().any(|it| it.name == guarantee && it.kind == Kind::Liveness);
    let cited: Vec<_> = violation.records.iter().map(|&record| record as usize).collect();
    let proven = cited.iter().max().map(|last| last + 1);
    let mut length = length_without_repetitions(&trace.records).max(proven.unwrap_or(0));
    if let Some(proven) = proven.filter(|_| !is_liveness) {
        length = end_of_event(&trace.records, proven);
        trace.records.truncate(length);
    }
    let explanation = match report.error.as_ref().zip(trace.records.last()) {
        Some((message, last)) if guarantee == NO_PANIC.name => {
            format!(
                "at {}, node {} panics: {}",
                ms(last.at),
                scenario.style.name(last.node),
                abridged(message)
            )
        }
        _ => explained(&violation.explanation, &trace, &scenario.style),
    };
    let cause = cause::find(
        scenario,
        run,
        &trace,
        &Broken { guarantee, cited: &cited, is_liveness, needed: &[] },
    );
    let mut shown = described(scenario, &edited(scenario, run, length)?, run, trace, length)?.run;
    shown.main = cause.unwrap_or_default().main().to_vec();
    shown.main.retain(|&record| record < length);
    shown.marked = cited;
    shown.is_standstill = is_liveness;
    shown.is_history = guarantee.ends_with("::linearizable");
    shown.accident = (guarantee == NO_PANIC.name).then_some(Accident::Panic);
    let remark = if is_liveness {
        shown.waited = waited(scenario, run)?;
        shown.waited.is_none().then_some(AT_REST)
    } else {
        run.has_late_timers()
            .then_some("Some nodes are slow in this run, so their timers can be late.")
    };
    let (guarantee, remark) = (guarantee.into(), remark.map(str::to_owned));
    Ok(Recording { run: shown, explanation, guarantee, remark, panic })
}

/// Rewrites the explanation of a violation with the words of the picture.
fn explained(explanation: &str, trace: &Trace<Text>, style: &Style) -> String {
    let explanation = style.as_drawn(&abridged(&in_words_for_report(explanation)));
    Values::of(trace, std::iter::empty(), style).pronounceable(&with_nodes(
        &explanation,
        trace,
        style,
    ))
}

/// Describes the events that begin within the first `length` records of a trace.
fn described(
    scenario: &Scenario,
    edited: &Edited,
    run: &Run,
    mut trace: Trace<Text>,
    length: usize,
) -> Result<Recording, String> {
    let length = end_of_event(&trace.records, length);
    let omitted = trace.records.drain(length..).count();
    let mut shown = JudgedRun {
        scenario: scenario.name.to_owned(),
        about: String::new(),
        // The viewer knows the names in the course's scenarios.
        names: if scenario.setting().named.is_some() {
            scenario.style.names.clone()
        } else {
            Vec::new()
        },
        trace,
        omitted,
        states: Vec::new(),
        printed: Vec::new(),
        marked: Vec::new(),
        is_standstill: false,
        waited: None,
        is_history: false,
        accident: None,
        needed: Vec::new(),
        main: Vec::new(),
        effects: Vec::new(),
    };
    let events = edited.details(&mut *scenario.open(run)?, length, |record, event| {
        shown
            .printed
            .extend(printing::collected(event).lines().map(|line| (record, line.to_owned())));
    });
    for Details { record, node, state, effects } in events {
        shown.states.extend(state.map(|state| (record, node.0, state)));
        shown
            .effects
            .extend(effects.into_iter().map(|(text, line)| (record, text, Place { line })));
    }
    Ok(Recording {
        run: shown,
        explanation: String::new(),
        guarantee: String::new(),
        remark: None,
        panic: None,
    })
}

fn played(scenario: &Scenario, run: &Run, records: usize) -> Result<Box<dyn AnyWorld>, String> {
    let mut world = scenario.open(run)?;
    while world.records() < records && world.play(Move::Next).is_ok() {}
    Ok(world)
}

/// Returns the least number of records from `length` on that leaves no event without its effects.
fn end_of_event(records: &[Record<Text>], length: usize) -> usize {
    let continues = |index: &usize| {
        let Record { at, cause, what, .. } = &records[*index];
        let is_event = matches!(what, What::Receive { .. } | What::Timeout { .. });
        !is_event && cause.is_some_and(|cause| records[cause as usize].at == *at)
    };
    (length..records.len()).find(|index| !continues(index)).unwrap_or(records.len())
}

/// Returns the number of records after which a run only goes on with heartbeats, retransmissions or futile elections.
pub fn length_without_repetitions(records: &[Record<Text>]) -> usize {
    let is_result = |it: &Record<Text>| {
        matches!(it.what, What::Deliver { .. } | What::Store { .. } | What::Facts { .. })
    };
    let is_planned =
        |it: &Record<Text>| it.cause.is_none() || matches!(it.what, What::Crash { .. });
    let last_planned = records.iter().rposition(is_planned).unwrap_or(0);
    let last_result = records.iter().rposition(is_result).unwrap_or(0).max(last_planned);
    (last_result + AFTER_RESULTS).min(last_planned + AFTER_PLAN)
}

/// Returns the index from which records follow each other at least a tenth as quickly as at the end.
fn start_of_flood(records: &[Record<Text>]) -> usize {
    let mut spans = records.windows(FLOOD_SHOWN).map(|it| it[FLOOD_SHOWN - 1].at - it[0].at);
    let last = spans.next_back().unwrap_or(0);
    spans.position(|span| span <= 10 * last).unwrap_or(0)
}

/// Returns the node that a pending event recovers. No other fault has a handler.
fn recovering(world: &mut dyn AnyWorld, id: &EventId) -> Option<NodeId> {
    let (_, pending) = world.simulator()?.agenda.iter().find(|(_, pending)| pending.id() == *id)?;
    let Pending::Fault { fault, .. } = pending else { return None };
    if let Fault::Recover(node) = **fault { Some(node) } else { None }
}

/// Returns the record with which a pending event at a node would begin, unless the node is paused.
fn first_record(
    event: PendingEvent,
    node: NodeId,
    records: &[Record<Text>],
) -> Option<Record<Text>> {
    let PendingEvent { id, due, what: text, .. } = event;
    if is_paused(node, records) {
        return None;
    }
    let what = match id {
        EventId::Start(_) => What::Start,
        EventId::Packet(id) => What::Receive { id, packet: text },
        EventId::Timer { timer, ordinal, .. } => What::Timeout { timer, ordinal },
        EventId::Request(ordinal) => What::Request { ordinal, request: text },
        EventId::Fault(_) => What::Recover,
    };
    let cause = records.iter().rposition(|earlier| match (&earlier.what, &what) {
        (What::Send { id: sent, .. } | What::Duplicate { id: sent }, What::Receive { id, .. }) => {
            sent == id
        }
        (What::SetTimer { timer: set, .. }, What::Timeout { timer, .. }) => {
            earlier.node == node && set == timer
        }
        _ => false,
    });
    Some(Record { at: due, node, cause: cause.map(|cause| cause as u64), what })
}

fn is_paused(node: NodeId, records: &[Record<Text>]) -> bool {
    let mut own = records.iter().filter(|it| it.node == node).map(|it| &it.what);
    own.rfind(|what| matches!(what, What::Pause | What::Resume | What::Crash { .. }))
        == Some(&What::Pause)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::of_the_course;
    use distsys::raft::{Extended, Options};
    use distsys::scenarios::raft::practical_as_built;

    const RECORDS: usize = 300;

    /// Checks that the original is recorded exactly as a scenario without any edit is.
    fn assert_same_as_original(unedited: &Scenario, run: &Run) {
        let original = of_the_course(unedited).unwrap();
        let trace = run.played_trace(unedited).unwrap();
        let edited = edited(unedited, run, RECORDS).unwrap();
        let own = described(unedited, &edited, run, trace, RECORDS).unwrap().run;
        let other = of_original((unedited, &original), run, RECORDS, "").unwrap().run;
        assert!(!own.states.is_empty());
        assert!(other.states.starts_with(&own.states), "the states differ");
        assert!(other.trace.records.starts_with(&own.trace.records), "the traces differ");
    }

    #[test]
    fn the_original_ignores_the_parameters_that_the_placement_ignores() {
        let as_built = practical_as_built("raft-practical", |n, members| {
            let options = Options { window: 2, batch: 3, ..Options::all() };
            Extended::new(n).with_members(members).with(options)
        });
        let run = Run::new(&as_built, 1).with("window", 0).with("batch", 0).with("prevote", 0);
        assert_same_as_original(&as_built, &run.with("members", 2).with("workload", 1));
    }

    #[test]
    fn the_original_obeys_the_parameters_that_the_placement_obeys() {
        let all = distsys::scenarios::scenarios();
        let scenario = all.iter().find(|it| it.name == "raft-practical").unwrap();
        let run = Run::new(scenario, 1).with("window", 0).with("batch", 0).with("prevote", 0);
        assert_same_as_original(scenario, &run.with("nodes", 2).with("workload", 1));
    }
}
