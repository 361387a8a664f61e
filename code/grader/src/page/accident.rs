//! The verdict on a run that has killed its worker: an endless loop, endless recursion, or a flood.

use super::output::{Outcome, Verdict};
use super::recording::{FLOOD_SHOWN, Part};
use super::witness::{self, Ending};
use crate::solution::{limits, watchdog};
use distsys::node::ms;
use distsys::scenarios::Run;
use distsys::sim::{Record, Text, What};
use std::collections::BTreeMap;

/// Plays the run again to find its last event. `how` is the pool's account of the death.
pub(super) fn verdict(index: usize, run: &Run, how: &str) -> Result<Verdict, String> {
    let ending = witness::follow(index, run)?;
    if ending.status.success() {
        return Err(format!("a run could not be finished, but it could the second time: {how}"));
    }
    let is_flood =
        ending.status.code() == Some(watchdog::FLOODED) || limits::computed_too_long(ending.status);
    match ending.records {
        Some(records) if is_flood => flood(index, run, records),
        Some(records) => fatal_event(index, run, records, &ending),
        None => {
            let mut verdict = Verdict::new(
                Outcome::Accident,
                &format!("{} when a node starts", symptom(&ending)),
            );
            verdict.output = ending.printed;
            Ok(verdict)
        }
    }
}

fn symptom(ending: &Ending) -> &'static str {
    // Rust's runtime aborts after both of the later accidents, and only its message tells them apart.
    if ending.status.code() == Some(watchdog::STUCK) {
        "the handler never returns"
    } else if ending.errors.contains("has overflowed its stack") {
        "the stack overflows"
    } else if ending.errors.contains("memory allocation of") {
        "the memory runs out"
    } else {
        "the program ends"
    }
}

fn fatal_event(
    index: usize,
    run: &Run,
    records: usize,
    ending: &Ending,
) -> Result<Verdict, String> {
    let mut shown = witness::record(index, run, Part::UntilFatal(records))?.run;
    let last = shown.trace.records.len() - 1;
    let headline = format!("{} when {}", symptom(ending), in_words(&shown.trace.records[last]));
    shown.printed.extend(ending.printed.lines().map(|line| (last, line.to_owned())));
    shown.about = "the run up to the event that does not end".into();
    let mut verdict = Verdict::new(Outcome::Accident, &headline);
    verdict.remarks.push(
        "Look for a loop or a recursion without end. A handler cannot wait, because nothing else happens until it returns.".into(),
    );
    verdict.run = Some(shown);
    Ok(verdict)
}

fn flood(index: usize, run: &Run, records: usize) -> Result<Verdict, String> {
    let mut shown = witness::record(index, run, Part::Flood(records))?.run;
    let example = most_frequent(&shown.trace.records).ok_or("a run without events does not end")?;
    let event = in_words(&shown.trace.records[example]);
    shown.marked = vec![example];
    shown.about = "the beginning of the flood".into();
    let mut verdict = Verdict::new(
        Outcome::Accident,
        &format!(
            "the nodes never come to rest, because of a flood of events like this one: {event}"
        ),
    );
    verdict.remarks.push(
        "Does every message lead to further messages, or does a timer expire far too often?".into(),
    );
    verdict.run = Some(shown);
    Ok(verdict)
}

/// Returns the last event of the kind that has the most effects towards the end. Events are of one kind if they differ
/// only in their numbers.
fn most_frequent(records: &[Record<Text>]) -> Option<usize> {
    let mut kinds = BTreeMap::<String, (usize, usize)>::new();
    let effects = records.iter().rev().take(FLOOD_SHOWN).filter(|record| record.is_effect());
    for event in effects.filter_map(|effect| effect.cause).map(|event| event as usize) {
        if let What::Receive { packet: text, .. }
        | What::Timeout { timer: text, .. }
        | What::Request { request: text, .. } = &records[event].what
        {
            let (count, _) = kinds.entry(text.replace(char::is_numeric, "")).or_insert((0, event));
            *count += 1;
        }
    }
    kinds.into_values().max().map(|(_, event)| event)
}

fn in_words(Record { at, node, what, .. }: &Record<Text>) -> String {
    let event = match what {
        What::Request { request, .. } => format!("gets the request `{request}`"),
        What::Receive { id, packet } => format!("receives `{packet}` from {}", id.from),
        What::Timeout { timer, .. } => format!("handles the timer `{timer}`"),
        What::Recover => "recovers".to_owned(),
        _ => "starts".to_owned(),
    };
    format!("{node} {event}, at {}", ms(*at))
}
