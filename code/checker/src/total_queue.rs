//! A queue that may deliver in any order, and more than once, but must not lose an element:
//! Jepsen's checker `total-queue`.

use crate::{Judgement, some_of};
use histories::formats::{Clients, Completion, Datum, FormatError, Log};
use std::collections::BTreeMap;

/// Counts of the operations on one element.
#[derive(Default)]
struct Thing {
    line: u64,
    attempts: u64,
    enqueued: u64,
    dequeued: u64,
}

/// Checks that every element that went in also came out.
pub(crate) fn judge(log: &Log, clients: &Clients) -> Result<Judgement, FormatError> {
    let mut things: BTreeMap<&Datum, Thing> = BTreeMap::new();
    let mut out = 0;
    for pair in log.pairs_of(clients)? {
        let invoke = pair.invoke;
        let answer = match pair.completion {
            Completion::Ok(event, _) => Some(event),
            _ => None,
        };
        let took = match (invoke.f.to_ascii_lowercase().as_str(), answer) {
            ("enqueue", answer) => {
                let thing = things.entry(&invoke.value).or_default();
                thing.line = if thing.attempts == 0 { invoke.line } else { thing.line };
                thing.attempts += 1;
                thing.enqueued += u64::from(answer.is_some());
                continue;
            }
            ("drain", None) if pair.completion == Completion::Unknown => {
                let reason = "the elements of this drain are unknown, and so are the lost ones";
                return Err(FormatError::new(invoke.line, reason));
            }
            ("dequeue" | "drain", None) => continue,
            ("dequeue", Some(event)) => std::slice::from_ref(&event.value),
            ("drain", Some(event)) => event.value.list().unwrap_or_default(),
            (f, _) => {
                let reason = format!(
                    "a queue has no operation {f}, only enqueue, dequeue and drain: is it another model?"
                );
                return Err(FormatError::new(invoke.line, reason));
            }
        };
        let line = answer.map_or(invoke.line, |event| event.line);
        for value in took.iter().filter(|value| **value != Datum::Nil) {
            let thing = things.entry(value).or_default();
            thing.line = if thing.attempts + thing.dequeued == 0 { line } else { thing.line };
            thing.dequeued += 1;
            out += 1;
        }
    }
    Ok(told(&things, out))
}

/// Returns the verdict for these counts.
fn told(things: &BTreeMap<&Datum, Thing>, out: u64) -> Judgement {
    let named = |is: &dyn Fn(&Thing) -> bool| {
        let these = things.iter().filter(|(_, thing)| is(thing));
        these.map(|(value, thing)| format!("{value} (line {})", thing.line)).collect::<Vec<_>>()
    };
    let lost = named(&|thing| thing.dequeued < thing.enqueued);
    let unexpected = named(&|thing| thing.attempts == 0);
    let twice = named(&|thing| thing.attempts > 0 && thing.dequeued > thing.attempts);
    let mut lines = String::new();
    for (what, all) in [
        ("lost: went in, but never came out", &lost),
        ("came out, but never went in", &unexpected),
        ("came out more often than it went in, which is allowed", &twice),
    ] {
        if !all.is_empty() {
            lines += &format!("  {what}: {}\n", some_of(all.iter().cloned(), all.len()));
        }
    }
    let all = things.values().filter(|thing| thing.enqueued > 0).count();
    if !lost.is_empty() || !unexpected.is_empty() {
        Judgement::of(
            format!("not kept: the elements taken out are not those put in\n{lines}"),
            false,
        )
    } else if all == 0 || out == 0 {
        Judgement::undecided("nothing went in and came out, so nothing was tested")
    } else {
        Judgement::of(format!("kept: all {all} things that went in came out\n{lines}"), true)
    }
}
