//! The run of a verdict, cut to fit the Playground's limit on output.

use super::json::Json;
use crate::journal::{Journal, Note};
use crate::report::Report;
use simulator::What;

/// The number of records that are shown after the last one that matters.
const TAIL: usize = 120;

/// Adds the run that a report shows, in about `room` bytes. Each cut gets a sentence in `remarks`.
pub(super) fn add_run(json: &mut Json, report: &Report, room: usize, remarks: &mut Json) {
    let (run, full) = (&report.shown, json.code.len() + room);
    json.begin_object("run").string("about", run.about);
    if let Some(scenario) = report.scenario {
        json.string("scenario", scenario);
    }
    let needed = needed_records(report);
    let shown = add_trace(json, run, needed + TAIL, full - room / 5);
    if shown < needed {
        remarks
            .string("", "The run is too long to be sent in full, so only its beginning is shown.");
    }
    json.plain("omitted", &(run.trace.records.len() - shown));
    json.plain("isStandstill", &report.is_standstill()).begin_list("marked");
    for record in &run.marked {
        if (*record as usize) < shown {
            json.plain("", record);
        }
    }
    json.end_list().begin_list("printed");
    let half_full = json.code.len().midpoint(full);
    if !add_notes(json, run, Notes::Printed, shown, half_full) {
        remarks
            .string("", "The code printed too much, so the output of earlier events is left out.");
    }
    json.end_list().begin_list("states");
    let has_all = add_notes(json, run, Notes::States, shown, full);
    if !has_all || matches!(run.states_end, Some(end) if end < shown) {
        remarks.string(
            "",
            "The nodes' states are too large to be sent for every event, so some are out of date.",
        );
    }
    json.end_list().end_object();
}

/// Returns the number of records up to the violation, or else up to the point from which the run only repeats itself.
fn needed_records(report: &Report) -> usize {
    let (run, mut last) = (&report.shown, 0);
    let records = &run.trace.records;
    for &record in &run.marked {
        last = last.max((record as usize).min(records.len() - 1));
    }
    // Nothing is wrong with a request, so the fault lies in what became of it.
    let is_request = report.broken.is_some() && matches!(records[last].what, What::Request { .. });
    if !run.marked.is_empty() && !report.is_standstill() && !is_request {
        return last + 1;
    }
    if let [.., state] = &*run.states {
        last = last.max(state.event);
    }
    let mut needed = records.len();
    while needed > last + 1 && is_routine(&records[needed - 1].what) {
        needed -= 1;
    }
    needed
}

/// Returns whether nodes that get nowhere may go on with such records for ever.
fn is_routine(what: &What<simulator::Text>) -> bool {
    matches!(
        what,
        What::Send { .. }
            | What::Duplicate { .. }
            | What::Lose { .. }
            | What::Receive { .. }
            | What::SetTimer { .. }
            | What::CancelTimer { .. }
            | What::Timeout { .. }
            | What::Choose { .. }
    )
}

/// Adds the events that begin within `wanted` records, until the JSON has `full` bytes. Returns the number of records.
fn add_trace(json: &mut Json, run: &Journal, wanted: usize, full: usize) -> usize {
    json.begin_object("trace").plain("version", &run.trace.version);
    json.plain("nodes", &run.trace.nodes).begin_list("records");
    let mut shown = 0;
    while shown < run.trace.records.len() && (shown < wanted || !run.is_handled(shown)) {
        let mut record = Json::new();
        record.add_record(&run.trace.records[shown]);
        if json.code.len() + record.code.len() > full {
            break;
        }
        json.plain("", &record.code);
        shown += 1;
    }
    json.end_list().end_object();
    shown
}

#[derive(Clone, Copy)]
enum Notes {
    Printed,
    States,
}

/// Adds the notes on the first `shown` records, until the JSON has `full` bytes. If not all fit, it keeps those on the
/// nodes' starts and on the latest events, and returns false.
fn add_notes(json: &mut Json, run: &Journal, which: Notes, shown: usize, full: usize) -> bool {
    let notes: &[Note] = if let Notes::States = which { &run.states } else { &run.printed };
    let (mut entries, mut remaining) = (Vec::new(), 0);
    for Note { event, node, text } in notes {
        if *event >= shown {
            break;
        }
        let mut entry = Json::new();
        entry.begin_list("").plain("", event);
        if let Notes::States = which {
            entry.plain("", &node.0);
        }
        remaining += entry.string("", text).end_list().code.len() + 1;
        entries.push(entry.code);
    }
    let has_all = json.code.len() + remaining <= full;
    for index in 0..entries.len() {
        let is_start = matches!(run.trace.records[notes[index].event].what, What::Start);
        let bytes = entries[index].len() + 1;
        if json.code.len() + if is_start { bytes } else { remaining } <= full {
            json.plain("", &entries[index]);
        }
        remaining -= bytes;
    }
    has_all
}
