//! The verdict on a run that has killed its worker: an endless loop, endless recursion, or a flood.

use super::Runner;
use super::output::{JudgedRun, Outcome, Verdict};
use super::recording::{FLOOD_SHOWN, Part};
use super::witness::{self, Death, Ending, Question};
use distsys::draw::story::Story;
use distsys::draw::values::Values;
use distsys::draw::{Layers, Style};
use distsys::node::ms;
use distsys::scenarios::Run;
use distsys::sim::{Record, Text, What};
use std::collections::BTreeMap;

/// Plays the run again to find its last event. `how` is the pool's account of the death.
pub(super) fn verdict(runner: &mut dyn Runner, run: &Run, how: &str) -> Result<Verdict, String> {
    let Ending { records, printed, death, .. } = runner.witness(&Question::Follow(run.clone()))?;
    let Some(death) = death else {
        return Err(format!("a run could not be finished, but it could the second time: {how}"));
    };
    match records {
        Some(records) if death == Death::Flood => flood(runner, run, records),
        Some(records) => fatal_event(runner, run, records, (&death, &printed)),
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
    (death, printed): (&Death, &str),
) -> Result<Verdict, String> {
    let mut shown = witness::record(runner, run, Part::UntilFatal(records))?.run;
    let last = shown.trace.records.len() - 1;
    let headline = format!("{} when {}", death.symptom(), in_words(&shown, last));
    shown.printed.extend(printed.lines().map(|line| (last, line.to_owned())));
    shown.about = "the run up to the event that does not end".into();
    let mut verdict = Verdict::new(Outcome::Accident, &headline);
    verdict.remarks.push(
        "Look for a loop or a recursion without end. A handler cannot wait, because nothing else happens until it returns.".into(),
    );
    verdict.run = Some(shown);
    Ok(verdict)
}

fn flood(runner: &mut dyn Runner, run: &Run, records: usize) -> Result<Verdict, String> {
    let mut shown = witness::record(runner, run, Part::Flood(records))?.run;
    let example = most_frequent(&shown.trace.records).ok_or("a run without events does not end")?;
    let event = in_words(&shown, example);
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

/// Describes an event, without the headers of lower layers.
fn in_words(run: &JudgedRun, record: usize) -> String {
    let Record { at, node, what, .. } = &run.trace.records[record];
    let style = Style { names: run.names.clone(), layers: Layers::Packets, ..Style::default() };
    let event = match what {
        What::Request { request, .. } => format!("gets the request `{request}`"),
        What::Receive { id, packet } => format!(
            "receives `{}` from {}",
            Story::unfolded(&run.trace, &style).shown(packet),
            id.from
        ),
        What::Timeout { timer, .. } => format!("handles the timer `{timer}`"),
        What::Recover => "recovers".to_owned(),
        _ => "starts".to_owned(),
    };
    let values = Values::of(&run.trace, std::iter::empty(), &style);
    format!("{}, at {}", values.written(&format!("{node} {event}")), ms(*at))
}
