//! Rules for links that follow single messages, whichever packets carry them.

use super::Clue;
use super::case::{Case, Cause, Event};
use super::queues::counted;
use super::source::{Site, only};
use super::state::{around, numbers, subjects};
use distsys::sim::printed::Printed;
use distsys::sim::trace::What;

/// A message that a node is asked to send.
struct Message<'a> {
    text: &'a str,
    to: &'a str,
    request: &'a Event,
}

impl<'a> Message<'a> {
    /// Returns all messages of a run in the order of their requests, unless two are equal.
    fn all(case: &'a Case) -> Option<Vec<Self>> {
        let mut all: Vec<Self> = Vec::new();
        for request in case.events.iter().filter(|it| it.cause == Cause::Request) {
            let send = Printed::parse(&request.text).ok().filter(|it| it.name() == "SendTo")?;
            let (text, to) = (only(subjects(&request.text))?, send.field("to")?.text());
            all.iter().all(|it| it.text != text).then_some(())?;
            all.push(Message { text, to, request });
        }
        Some(all)
    }

    /// Whether it was asked for before another message between the same two nodes.
    fn precedes(&self, other: &Self) -> bool {
        (self.request.node, self.to) == (other.request.node, other.to)
            && self.request.moves < other.request.moves
    }

    /// Returns the first event with an effect of this kind that contains it, and the content of the effect.
    fn first(&self, case: &'a Case, kind: &str) -> Option<(&'a Event, &'a str)> {
        case.events.iter().find_map(|event| {
            Some((event, event.all(kind).into_iter().find(|it| it.contains(self.text))?))
        })
    }
}

/// Returns the functions that may change a field, in any event.
fn writers(case: &Case, field: &str) -> Vec<usize> {
    let all = 0..case.source.functions.len();
    all.filter(|&it| case.source.functions[it].changes(field, "").is_some()).collect()
}

/// A receiver releases a message from its buffer although an earlier one with a lower number has not arrived, and one
/// function alone buffers, counts and delivers.
pub(super) fn skips_gap(case: &Case) -> Option<Clue> {
    (case.guarantee == "fifo_link::order").then_some(())?;
    case.events.iter().all(|it| it.cause != Cause::Recovery).then_some(())?;
    let (all, event) = (Message::all(case)?, case.events.last()?);
    let (effect, early, missing) = event.effects.iter().find_map(|effect| {
        let early = all
            .iter()
            .find(|it| effect.of("Indicate").is_some_and(|text| text.contains(it.text)))?;
        let has_arrived =
            |it: &Message| case.at(event.node).any(|event| event.text.contains(it.text));
        Some((effect, early, all.iter().find(|it| it.precedes(early) && !has_arrived(it))?))
    })?;
    // The sender is cleared if one number of its packets rises from the first message to this one, at the gap too.
    let stream = all.iter().filter(|it| it.precedes(early)).chain([early]);
    let mut packets =
        stream.map(|it| Some(it.first(case, "Request")?.1)).collect::<Option<Vec<_>>>()?;
    packets.dedup();
    let packets: Vec<_> = packets.into_iter().map(numbers).collect();
    let rises = |at: usize| packets.windows(2).all(|pair| pair[0].get(at) < pair[1].get(at));
    (packets.len() > 1 && (0..packets[0].len()).any(rises)).then_some(())?;

    let site = case.sole_decider(event, effect)?;
    let mut buffers = around(&event.before.text, early.text).into_iter();
    let buffer = buffers.find(|it| !writers(case, it).is_empty())?;
    // Numbers that another function changes in this event belong to the opposite direction.
    let counters = counted(event).into_iter().map(|(name, _)| writers(case, name));
    let counters: Vec<_> = counters.filter(|it| it.contains(&site.function)).collect();
    let is_alone = !counters.is_empty()
        && counters.iter().chain([&writers(case, buffer)]).all(|it| *it == [site.function]);
    let evidence = format!(
        "The packets are numbered in order, but {} takes {} from `{buffer}` and delivers it, although {} has not arrived.",
        case.name(event.node),
        early.text,
        missing.text
    );
    Clue::at(event, Some(site).filter(|_| is_alone), evidence)
}

/// A sender holds a message back behind others. It learns that they have arrived, and then never does anything again.
pub(super) fn stays_unsent(case: &Case) -> Option<Clue> {
    (case.is_never && case.guarantee.ends_with("link::delivery")).then_some(())?;
    case.events.iter().all(|it| it.cause != Cause::Recovery).then_some(())?;
    let all = Message::all(case)?;
    let unsent = all
        .iter()
        .find(|it| it.first(case, "Request").is_none() && it.first(case, "Indicate").is_none())?;
    let node = unsent.request.node;
    let ack = case.at(node).rfind(|it| it.changes_state())?;
    let Cause::Packet(id) = ack.cause else { return None };
    let mut rest = case.trace.records[ack.records.end..].iter().filter(|it| it.node == node);
    let is_idle = ack.effects.iter().all(|it| it.of("CancelTimer").is_some())
        && !rest.any(|it| matches!(it.what, What::Timeout { .. } | What::Crash { .. }));
    (is_idle && ack.after.as_ref()?.text.contains(unsent.text)).then_some(())?;
    let last = all.iter().rfind(|it| it.precedes(unsent))?;
    let (delivery, sending) = (last.first(case, "Indicate")?.0, case.sending(id)?);
    let is_confirmed = delivery.node == id.from && delivery.moves <= sending.moves;
    (is_confirmed && unsent.request.moves < ack.moves).then_some(())?;

    // The fault is in the function that takes note of the packet only if that does not go on to the one that sends.
    let (event, packet) = last.first(case, "Request")?;
    let effect = event.effects.iter().find(|it| it.of("Request") == Some(packet))?;
    let sends = case.stack(event, effect)?.pop()?.function;
    let noted = case.writer(ack, counted(ack).into_iter().map(|(name, _)| name))?;
    let text = case.handler(ack)?.1;
    let calls = |function: usize| {
        let calls = case.source.calls(function, &text).into_iter();
        let calls =
            calls.filter(|(called, _)| case.source.reachable(*called, &text).contains(&sends));
        calls.collect::<Vec<_>>()
    };
    let goes_on = |(_, line): &(usize, u32)| case.function(noted).leads(noted.line, *line);
    let is_left_to_caller = case.source.callers(noted.function).iter().any(|caller| {
        calls(caller.function)
            .iter()
            .any(|(called, line)| *called != noted.function && *line > caller.line)
    });
    let is_sure = noted.function != sends
        && case.function(noted).takes("Context")
        && !is_left_to_caller
        && !calls(noted.function).iter().any(goes_on);
    let line = calls(noted.function).first().map_or(noted.line, |it| it.1);
    let evidence = format!(
        "All earlier messages have been delivered when {} takes note of this packet. It still holds {}, but neither sends it nor has a timer to do so.",
        case.name(node),
        unsent.text
    );
    Clue::at(ack, Some(Site { line, ..noted }).filter(|_| is_sure), evidence)
}
