//! A run as the builder's nodes see it, if they use another algorithm, such as Raft below a key-value store. The
//! pictures show the packets of that algorithm, which the builder's nodes never get.

use super::evidence::is_own;
use super::focus::{END, SCREEN};
use distsys::draw::{Layers, Style, transcript};
use distsys::layer::MILLIS;
use distsys::lines::{Noted, noted};
use distsys::scenarios::{Run, Scenario};
use distsys::sim::hand::PendingEvent;
use distsys::sim::printed::Printed;
use distsys::sim::trace::{Text, Trace};
use distsys::sim::{EventId, Move};
use std::collections::BTreeMap;

/// The beginning of the type name of a stack.
const STACK: &str = "contract::stack::Stack<";

/// An event that the builder's layer notices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Heard {
    /// The index of its record in the trace.
    record: usize,
    /// The event with its time, as in `571 ms: A gets: deliver x, 5`.
    event: String,
    /// The node's reaction; `None` for a fault.
    does: Option<String>,
}

/// Returns the events of a run that the builder's layer notices, up to the end of its trace. Returns none if this layer
/// gets the packets that the pictures show.
pub(crate) fn heard(scenario: &Scenario, run: &Run, trace: &Trace<Text>) -> Vec<Heard> {
    let style = &scenario.style;
    if !matches!(style.layers, Layers::Packets) {
        return Vec::new();
    }
    let Ok(mut world) = scenario.open(run) else { return Vec::new() };
    let mut moments = Vec::new();
    while world.records() < trace.records.len() {
        let Some(next) = world.pending().into_iter().next() else { break };
        let record = world.records();
        let (played, notes) = noted(|| world.play(Move::Next));
        // A node that is down notices nothing.
        if world.records() > record {
            moments.push((record, next, notes));
        }
        if played.is_err() {
            break;
        }
    }
    // The name of a stack contains the names of its two layers.
    let mut layers = moments.iter().flat_map(|(_, _, notes)| notes).map(|note| note.layer);
    let Some(stack) = layers.find(|layer| layer.starts_with(STACK)) else { return Vec::new() };
    let told = transcript(trace, style).into_iter().map(|it| (it.index, it.text)).collect();
    let events = moments.into_iter().filter_map(|(record, next, mut notes)| {
        notes.retain(|note| stack.contains(note.layer) && note.layer != stack);
        Heard::of(record, &next, notes, (&told, style))
    });
    events.collect()
}

impl Heard {
    /// Describes an event, given the effects of the builder's layer and of the one below, and the sentences about all
    /// records. Returns `None` if the builder's layer does not notice the event.
    fn of(
        record: usize,
        next: &PendingEvent,
        notes: Vec<Noted>,
        (told, style): (&BTreeMap<usize, String>, &Style),
    ) -> Option<Self> {
        let (own, below): (Vec<_>, Vec<_>) = notes.into_iter().partition(is_own);
        let event = match next.id {
            EventId::Fault(_) | EventId::Request(_) => told.get(&record)?.clone(),
            _ => {
                let heard = effects(&below, "Indicate", style);
                let who = next.node.filter(|_| !heard.is_empty()).map(|node| style.name(node))?;
                format!("{} ms: {who} gets: {}", next.due / MILLIS, heard.join(", "))
            }
        };
        let does = [effects(&own, "Indicate", style), effects(&own, "Request", style)].concat();
        let does = if does.is_empty() { "nothing".to_string() } else { does.join(", ") };
        let does = Some(does).filter(|_| !matches!(next.id, EventId::Fault(_)));
        Some(Heard { record, event, does })
    }
}

/// Returns the effects of this kind in short, without the states that they contain.
fn effects(notes: &[Noted], kind: &str, style: &Style) -> Vec<String> {
    let short = |note: &Noted| {
        let effect = Printed::parse(&note.effect).ok()?;
        let label = (style.label)(&without_state(effect.inside(kind)?));
        Some(label.replace("()", "").replace("((", "(").replace("))", ")"))
    };
    notes.iter().filter_map(short).collect()
}

/// Returns the text of a value without its field `state`.
fn without_state(value: &Printed) -> String {
    if value.field("state").is_none() {
        return value.text().to_string();
    }
    let others = value.parts().iter().filter(|part| part.key() != "state");
    let others: Vec<_> = others.map(|part| format!("{}: {}", part.key(), part.text())).collect();
    format!("{} {{ {} }}", value.name(), others.join(", "))
}

/// Describes the last event up to a record.
pub(crate) fn event(events: &[Heard], record: usize) -> Option<String> {
    events.iter().rev().find(|event| event.record <= record).map(|it| it.event.clone())
}

/// Formats the events for a terminal. If there are many, only the last and those near the decisive records are shown.
pub(crate) fn for_terminal(events: &[Heard], decisive: &[usize]) -> String {
    let distance =
        |&place: &usize| decisive.iter().map(|record| record.abs_diff(events[place].record)).min();
    let mut near: Vec<usize> = (0..events.len()).collect();
    near.sort_by_key(|place| (place + END < events.len(), distance(place)));
    near.truncate(SCREEN);
    near.sort_unstable();
    let left_out = |count: usize| match count {
        0 => String::new(),
        1 => "… 1 more event\n".to_string(),
        many => format!("… {many} more events\n"),
    };
    let (mut text, mut from) = (String::new(), 0);
    for place in near {
        let Heard { event, does, .. } = &events[place];
        let (time, event) = event.split_once(": ").unwrap_or(("", event));
        let does = does.as_ref().map_or(String::new(), |does| format!("  →  {does}"));
        text += &(left_out(place - from) + &format!("{time:>9}  {event}{does}\n"));
        from = place + 1;
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_many_events_the_decisive_ones_are_shown() {
        let event = |record| {
            let event = format!("{record} ms: A gets: deliver x, {record}");
            Heard { record, event, does: (record != 70).then(|| "return ok".to_string()) }
        };
        let events: Vec<_> = (0..100).map(event).collect();
        let text = for_terminal(&events, &[70]);
        assert_eq!(text.lines().count(), SCREEN + 2);
        assert!(
            text.starts_with("… 56 more events\n    56 ms  A gets: deliver x, 56  →  return ok\n"),
            "{text}"
        );
        assert!(text.contains("\n    70 ms  A gets: deliver x, 70\n"), "{text}");
        assert!(text.ends_with("deliver x, 99  →  return ok\n"), "{text}");
        assert_eq!(super::event(&events, 70).as_deref(), Some("70 ms: A gets: deliver x, 70"));
    }
}
