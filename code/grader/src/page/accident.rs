//! The verdict on a run that has killed its worker: an endless loop, endless recursion, or a flood.

use super::Runner;
use super::output::{Accident, Outcome, Verdict};
use super::recording::{FLOOD_SHOWN, Part};
use super::witness::{self, Death, Ending, Question};
use distsys::scenarios::Run;
use distsys::sim::{Record, Text, What};
use std::collections::BTreeMap;

/// Plays the run again to find its last event. `how` is the pool's account of the death.
pub(super) fn verdict(runner: &mut dyn Runner, run: &Run, how: &str) -> Result<Verdict, String> {
    let Ending { records, printed, handler, death, .. } =
        runner.witness(&Question::Follow(run.clone()))?;
    let Some(death) = death else {
        return Err(format!("a run could not be finished, but it could the second time: {how}"));
    };
    match records {
        Some(records) if death == Death::Flood => flood(runner, run, records),
        Some(records) => fatal_event(runner, run, records, (&death, &printed, handler)),
        None => {
            let headline = format!("{} when a node starts", death.symptom());
            let mut verdict = Verdict::new(Outcome::Accident, &headline);
            verdict.output = printed;
            Ok(verdict)
        }
    }
}

fn fatal_event(
    runner: &mut dyn Runner,
    run: &Run,
    records: usize,
    (death, printed, handler): (&Death, &str, Option<String>),
) -> Result<Verdict, String> {
    let mut shown = witness::record(runner, run, Part::UntilFatal(records))?.run;
    let last = shown.trace.records.len() - 1;
    let handler = handler.unwrap_or_else(|| first_handler(&shown.trace.records[last].what).into());
    let headline = match death {
        Death::Stuck => format!("`{handler}` never returns."),
        _ => format!("{} in `{handler}`.", death.symptom()),
    };
    shown.accident = Some(Accident::Endless);
    shown.printed.extend(printed.lines().map(|line| (last, line.to_owned())));
    shown.about = "the run up to the event that does not end".into();
    let mut verdict = Verdict::new(Outcome::Accident, &headline);
    verdict.handler = Some(handler);
    verdict.remarks.push(
        "Look for a loop or a recursion without end. A handler cannot wait, because nothing else happens until it returns.".into(),
    );
    verdict.run = Some(shown);
    Ok(verdict)
}

fn flood(runner: &mut dyn Runner, run: &Run, records: usize) -> Result<Verdict, String> {
    let mut shown = witness::record(runner, run, Part::Flood(records))?.run;
    let example = most_frequent(&shown.trace.records).ok_or("a run without events does not end")?;
    shown.marked = vec![example];
    shown.accident = Some(Accident::Flood);
    shown.about = "the beginning of the flood".into();
    let mut verdict = Verdict::new(
        Outcome::Accident,
        "the nodes never come to rest, because of a flood of events.",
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

/// Returns the handler with which an event begins.
fn first_handler(event: &What<Text>) -> &'static str {
    match event {
        What::Request { .. } => "on_request",
        What::Receive { .. } => "on_receive",
        What::Timeout { .. } => "on_timeout",
        What::Recover => "on_recovery",
        _ => "on_start",
    }
}
