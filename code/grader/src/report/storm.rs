//! Describes a run that has too many events, although each of its handlers returns.

use super::cause::cut;
use crate::solution::guard::FLOOD;
use crate::verdict::task::Shown;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The number of final events that are counted, and the number of their kinds that are shown.
const COUNTED: usize = 500;
const KINDS: usize = 6;

/// The question for the builder.
pub const QUESTION: &str =
    "Do your nodes answer every packet with another one, or does a timer expire far too often?";
/// The hint about a run that cannot be finished.
pub const HINT: &str = "This run has no end, or takes too much. Where does your code go round in circles, or keep\nwhat it will never need?";

/// Lists the exchange that repeats at the end of a walk. Each event is a text such as `5 ms: the timer Tick at node A`.
/// `how` is the reason why the run could not be finished.
pub fn describe(events: &[&str], how: &str) -> Shown {
    let last = &events[events.len().saturating_sub(COUNTED)..];
    let mut alike = BTreeMap::<Vec<&str>, Vec<&str>>::new();
    for event in last {
        let words = event.split(|it: char| !it.is_alphabetic()).filter(|it| !it.is_empty());
        // The sender and the name of the packet or timer, and the node that gets it.
        let kind = words.clone().take(6).chain(words.rev().take(1)).collect();
        alike.entry(kind).or_default().push(event);
    }
    let mut kinds: Vec<_> = alike.into_values().collect();
    kinds.sort_by_key(|events| Reverse(events.len()));
    let mut terminal = format!("The most frequent of {} events in a row:\n", last.len());
    for events in kinds.iter().take(KINDS) {
        terminal += &format!("  {:>3} like the one at {}\n", events.len(), cut(events[0], 95));
    }
    let explanation = match how {
        FLOOD => how.to_string(),
        _ => format!(
            "the run takes too much time or memory, although its first {} handlers return",
            events.len()
        ),
    };
    let whole = format!("{explanation}\n\n{}\n", events.join("\n"));
    Shown { explanation, terminal, whole, ..Shown::default() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_storm_is_summed_up_by_the_exchange_that_repeats() {
        let event = |at: usize| match at % 5 {
            0 => format!("{at} ms: node A's packet Append {{ term: {at} }} at node B"),
            _ => format!("{at} ms: node B's packet Refuse {{ term: {at} }} at node A"),
        };
        let events: Vec<_> = (0..9_000).map(event).collect();
        let shown = describe(&events.iter().map(String::as_str).collect::<Vec<_>>(), FLOOD);
        let [_, first, second] = shown.terminal.lines().collect::<Vec<_>>()[..] else {
            panic!("{}", shown.terminal)
        };
        assert!(first.starts_with("  400 like") && first.contains("Refuse"), "{first}");
        assert!(second.starts_with("  100 like") && second.contains("Append"), "{second}");
    }
}
