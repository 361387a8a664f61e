//! Rules for a FIFO link over a reliable one. After each arrival, exactly the messages before the first gap must have
//! been delivered.

use super::Clue;
use super::case::{Case, Cause, Event};
use super::source::{Site, only};
use super::state::{numbers, subjects, sums, values};
use std::collections::BTreeMap;

/// The messages from one node to another.
#[derive(Default)]
struct Stream<'a> {
    /// Each message with the numbers in its packet, and with the event in which it arrived.
    sent: Vec<(&'a str, Vec<u64>, Option<&'a Event>)>,
    delivered: usize,
    /// The first event in which no counter advanced by the number of deliveries.
    miscounted: Option<&'a Event>,
}

/// Returns the first event in which a message is misnumbered, dropped, held back or delivered out of turn.
pub(super) fn mishandled_message(case: &Case) -> Option<Clue> {
    (case.scenario.name == "fifo-link").then_some(())?;
    let mut streams: BTreeMap<(String, String), Stream> = BTreeMap::new();
    for event in case.events.iter().filter(|event| event.after.is_some()) {
        let me = format!("{:?}", event.node);
        let peer = |text: &str| values(text).get(1).map(|it| (*it).to_string());
        let clue = match &event.heard[..] {
            [] if event.cause == Cause::Request => {
                streams.entry((me, peer(&event.text)?)).or_default().send(case, event)?
            }
            [] => None,
            [heard] if event.cause != Cause::Request => {
                streams.get_mut(&(peer(heard)?, me))?.receive(case, event, heard)?
            }
            _ => return None,
        };
        let clue = clue.or_else(|| starts_differently(case, event, &streams));
        if clue.is_some() {
            return clue;
        }
    }
    None
}

/// A request gives the first message for one receiver another number than that for another receiver.
fn starts_differently(
    case: &Case,
    event: &Event,
    streams: &BTreeMap<(String, String), Stream>,
) -> Option<Clue> {
    let me = format!("{:?}", event.node);
    let own = streams.iter().filter(|((from, _), _)| *from == me && event.cause == Cause::Request);
    let mut firsts = own.filter_map(|(_, stream)| only(&stream.sent.first()?.1));
    let one = firsts.next()?;
    let other = firsts.find(|other| *other != one)?;
    let evidence = format!(
        "{} numbers its first message for one receiver {one}, and that for another {other}. A receiver cannot know where its numbers begin.",
        case.name(event.node)
    );
    Clue::at(event, counter(case, event), evidence)
}

/// Returns the names of the fields whose numbers change in an event, with the differences.
pub(super) fn counted(event: &Event) -> Vec<(&str, u64)> {
    let before = sums(&event.before.text);
    let after = event.after.iter().flat_map(|after| sums(&after.text));
    let changes =
        after.map(|(name, sum)| (name, sum.wrapping_sub(before.get(name).copied().unwrap_or(0))));
    changes.filter(|(_, by)| *by != 0).collect()
}

fn counter(case: &Case, event: &Event) -> Option<Site> {
    case.writer(event, counted(event).into_iter().map(|(name, _)| name))
}

fn holds(event: &Event, message: &str) -> bool {
    event.after.as_ref().is_some_and(|after| after.text.contains(message))
}

impl<'a> Stream<'a> {
    /// Notes a request. Returns `None` if the link does not send one packet for each of several different messages.
    fn send(&mut self, case: &Case, event: &'a Event) -> Option<Option<Clue>> {
        let (message, packet) = (only(subjects(&event.text))?, only(event.all("Request"))?);
        self.sent.iter().all(|(other, ..)| *other != message).then_some(())?;
        let numbers = numbers(packet);
        let last = self.sent.last().map(|(_, numbers, _)| numbers.clone());
        self.sent.push((message, numbers.clone(), None));
        let (Some(&[last]), &[next]) = (last.as_deref(), &numbers[..]) else { return Some(None) };
        // A smaller number may be one that wraps around.
        if next < last || next - last == 1 {
            return Some(None);
        }
        let is_shared = |(name, _): &(&str, u64)| {
            let mut arrivals = case.at(event.node).filter(|it| !it.heard.is_empty());
            arrivals.any(|it| counted(it).iter().any(|(other, _)| other == name))
        };
        let site =
            counter(case, event).or_else(|| Some(case.source.start(only(case.reachable(event))?)));
        let evidence = format!(
            "{} gives the numbers {last} and {next} to two consecutive messages for the same receiver.",
            case.name(event.node)
        );
        Some(Clue::at(event, site.filter(|_| !counted(event).iter().any(is_shared)), evidence))
    }

    /// Notes an arrival. Returns `None` if its message is unknown.
    fn receive(&mut self, case: &Case, event: &'a Event, heard: &str) -> Option<Option<Clue>> {
        let (message, node) = (only(subjects(heard))?, case.name(event.node));
        self.sent.iter_mut().find(|(it, ..)| *it == message)?.2.get_or_insert(event);
        let (delivered, alone) = (event.all("Indicate"), only(case.reachable(event)));
        let delivery = event.first("Indicate").and_then(|it| case.stack(event, it)?.pop());
        for text in &delivered {
            let got = only(subjects(text))?;
            if self.sent.get(self.delivered).is_none_or(|(next, ..)| *next != got) {
                let site = if alone.is_some() { delivery } else { counter(case, event) };
                let evidence = format!(
                    "The packets are numbered in order, but {node} delivers {got} when it is not its turn."
                );
                return Some(Clue::at(event, site, evidence));
            }
            self.delivered += 1;
        }
        // Numbers that wrap around count modulo a power of two.
        if !counted(event).iter().any(|(_, by)| *by as u8 == delivered.len() as u8)
            && !delivered.is_empty()
        {
            self.miscounted.get_or_insert(event);
        }
        let Some(&(next, _, Some(arrival))) = self.sent.get(self.delivered) else {
            return Some(None);
        };
        Some(if let Some(wrong) = self.miscounted {
            let delivery = || case.stack(wrong, wrong.first("Indicate")?)?.pop();
            let evidence = format!(
                "In this event, no counter of {node} advances by the number of messages that it delivers. Later, {next} is not delivered when its turn has come."
            );
            Clue::at(
                wrong,
                counter(case, wrong).or_else(|| delivery().filter(|_| alone.is_some())),
                evidence,
            )
        } else if self.delivered == 0 {
            // Sender and receiver disagree about the first number, and either may be right.
            Clue::at(event, None, String::new())
        } else if !holds(arrival, next) {
            let evidence = format!(
                "{next} arrives for the first time, and {node} neither delivers nor keeps it."
            );
            Clue::at(arrival, guard(case, arrival), evidence)
        } else {
            let is_once = |site: &Site| alone.is_some() || !case.function(*site).repeats(site.line);
            let site = delivery.filter(is_once).or_else(|| counter(case, event));
            let evidence = format!(
                "After this event it is the turn of {next}, which arrived earlier, but {node} does not deliver it."
            );
            Clue::at(event, site.filter(|_| !delivered.is_empty()), evidence)
        })
    }
}

/// Returns the function that decides whether a message is kept.
fn guard(case: &Case, event: &Event) -> Option<Site> {
    let reachable = case.reachable(event);
    let is_test = |it: &&usize| {
        let function = &case.source.functions[**it];
        !function.takes("mut") && (function.returns("bool") || function.returns("Option"))
    };
    match reachable.iter().filter(is_test).collect::<Vec<_>>()[..] {
        [] => case
            .caller_of(event, &["insert", "push", "push_back"])
            .filter(|it| case.function(*it).decides()),
        [test] => Some(case.source.start(*test)),
        _ => None,
    }
}
