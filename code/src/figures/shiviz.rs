//! Writes a log for ShiViz (<https://bestchai.bitbucket.io/shiviz/>): each event with the vector clock that follows
//! from the trace.

use super::Style;
use super::story::Story;
use super::transcript::Narrator;
use simulator::trace::{Text, Trace, What};
use std::collections::BTreeMap;

/// The "log parsing regular expression" for the lines of [`shiviz()`]. It is ShiViz's default for files. For pasted text,
/// it must be typed.
pub const PATTERN: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";

/// Returns the run as a ShiViz log: two empty lines, then two lines for each event, one with the event and one with its
/// node and vector clock.
///
/// In a file, ShiViz reads the first line as the pattern and the second as the delimiter between runs. Empty lines
/// select the defaults, and are harmless in pasted text.
pub fn shiviz(trace: &Trace<Text>, style: &Style) -> String {
    let story = Story::of(trace);
    let teller = Narrator::of(&story, style);
    let mut clocks: BTreeMap<u32, BTreeMap<u32, u64>> = BTreeMap::new();
    let mut sent: BTreeMap<usize, BTreeMap<u32, u64>> = BTreeMap::new();
    let mut text = "\n\n".to_owned();
    for (index, record) in trace.records.iter().enumerate() {
        // Events of the network happen at no node and have no vector clock.
        let of_network = matches!(
            record.what,
            What::Lose { .. } | What::Duplicate { .. } | What::Cut { .. } | What::Heal { .. }
        );
        let Some(words) = teller.tell(index).filter(|_| !of_network) else { continue };
        let clock = clocks.entry(record.node.0).or_default();
        if let (What::Receive { .. }, Some(flight)) = (&record.what, story.flight(index)) {
            for (&node, &count) in sent.get(&flight.sent).into_iter().flatten() {
                let known = clock.entry(node).or_default();
                *known = count.max(*known);
            }
        }
        *clock.entry(record.node.0).or_default() += 1;
        if let What::Send { .. } = record.what {
            sent.insert(index, clock.clone());
        }
        let host =
            |node: u32| style.name(contract::node::NodeId(node)).replace([' ', '"', '\\'], "_");
        let entries: Vec<_> =
            clock.iter().map(|(&node, count)| format!("\"{}\": {count}", host(node))).collect();
        let words: String = words.chars().map(|c| if c.is_control() { ' ' } else { c }).collect();
        let time = teller.times.ms(record.at);
        text += &format!("{time}: {words}\n{} {{{}}}\n", host(record.node.0), entries.join(", "));
    }
    text
}
