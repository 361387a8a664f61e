//! The few events of a run that show a violation.

use crate::journal::{Journal, Note};
use crate::words::shortened;
use contract::facts::{Fact, FactValue};
use contract::node::MILLIS;
use simulator::trace::{Record, Text, What};
use std::fmt::Write as _;

/// The greatest number of events in an excerpt, besides crashes and recoveries.
const MOST_EVENTS: usize = 8;

/// The greatest number of effects that are listed for an event, besides those that the violation names and lost packets.
const MOST_EFFECTS: usize = 3;

/// A line is cut off after this many bytes.
const LONGEST_LINE: usize = 150;

/// Returns the events around the marked records, each with its effects. Without such records, they are the last ones.
pub(crate) fn events(Journal { trace, marked, printed, .. }: &Journal) -> String {
    let mut excerpt =
        Excerpt { records: &trace.records, named: marked, printed, chosen: Vec::new() };
    excerpt.choose_all();
    excerpt.text()
}

/// Returns the first events in which something was printed.
pub(crate) fn printing(Journal { trace, printed, .. }: &Journal) -> String {
    let mut excerpt = Excerpt { records: &trace.records, named: &[], printed, chosen: Vec::new() };
    for line in printed {
        if excerpt.chosen.len() < MOST_EVENTS && !excerpt.has(line.event) {
            excerpt.chosen.push(line.event);
        }
    }
    excerpt.text()
}

struct Excerpt<'a> {
    records: &'a [Record<Text>],
    named: &'a [u64],
    printed: &'a [Note],
    /// The indices of the events to show, the most telling ones first.
    chosen: Vec<usize>,
}

impl Excerpt<'_> {
    /// Chooses the named events, then their direct causes and their consequences, and fills up
    /// with earlier events of the same nodes.
    fn choose_all(&mut self) {
        let mut last = if self.named.is_empty() { self.records.len() } else { 0 };
        for &record in self.named.iter().rev() {
            // The effects of an event that panicked are not in the journal.
            let record = (record as usize).min(self.records.len() - 1);
            self.choose(self.event_of(record));
            last = last.max(record);
        }
        let named = self.chosen.len();
        for place in 0..named {
            if let Some(cause) = self.cause_of(self.chosen[place]) {
                self.choose(cause);
            }
        }
        if matches!(self.records.get(last), Some(Record { what: What::Request { .. }, .. })) {
            // Nothing is wrong with a request, so the fault lies in what became of it.
            for index in last..self.records.len() {
                if matches!(self.cause_of(index), Some(cause) if cause >= last && self.has(cause)) {
                    self.choose(index);
                }
            }
            for index in last..self.records.len() {
                if !matches!(self.records[index].what, What::Request { .. })
                    && self.is_involved(index)
                {
                    self.choose(index);
                }
            }
        }
        for index in (0..last).rev() {
            if named == 0 || self.is_involved(index) {
                self.choose(index);
            }
        }
    }

    /// Returns whether a record belongs to a node that has one of the chosen events.
    fn is_involved(&self, index: usize) -> bool {
        self.chosen.iter().any(|&event| self.records[event].node == self.records[index].node)
    }

    fn choose(&mut self, index: usize) {
        if self.chosen.len() < MOST_EVENTS && self.is_event(index) && !self.has(index) {
            self.chosen.push(index);
        }
    }

    fn has(&self, index: usize) -> bool {
        self.chosen.contains(&index)
    }

    /// Returns whether a record is an event. A start counts only if the node does something in it.
    fn is_event(&self, index: usize) -> bool {
        match self.records[index].what {
            What::Request { .. }
            | What::Receive { .. }
            | What::Timeout { .. }
            | What::Crash { .. }
            | What::Recover
            | What::Pause
            | What::Resume => true,
            What::Start => self.records.get(index + 1).is_none_or(Record::is_effect),
            _ => false,
        }
    }

    /// Returns the event to which a record belongs.
    fn event_of(&self, mut index: usize) -> usize {
        while let (false, Some(cause)) = (self.is_event(index), self.records[index].cause) {
            index = cause as usize;
        }
        index
    }

    /// Returns the event that sent the packet or set the timer of this one.
    fn cause_of(&self, event: usize) -> Option<usize> {
        Some(self.event_of(self.records[event].cause? as usize))
    }

    fn is_shown(&self, index: usize) -> bool {
        self.has(index) || matches!(self.records[index].what, What::Crash { .. } | What::Recover)
    }

    /// Returns whether a record sends a packet that is lost at once.
    fn is_lost(&self, index: usize) -> bool {
        let next = self.records.get(index + 1).filter(|next| next.cause == Some(index as u64));
        matches!(next, Some(Record { what: What::Lose { .. }, .. }))
    }

    fn text(&self) -> String {
        let (mut text, mut gap) = (String::new(), Gap::default());
        for index in 0..self.records.len() {
            let Record { at, node, what, cause } = &self.records[index];
            if !self.is_shown(index) {
                let is_listed = matches!(*cause, Some(send) if send as usize + 1 == index && self.is_shown(self.event_of(index)));
                gap.events += usize::from(self.is_event(index));
                gap.losses += usize::from(matches!(what, What::Lose { .. }) && !is_listed);
                continue;
            }
            write_gap(&mut text, std::mem::take(&mut gap));
            let head = format!("{:>6}.{} ms  {node}", at / MILLIS, at % MILLIS * 10 / MILLIS);
            self.write_record(&mut text, &head, index);
            if let Some(note) = self.printed.iter().find(|it| it.event == index) {
                for line in note.text.lines() {
                    let _ = writeln!(text, "{:17} prints: {line}", "");
                }
            }
            self.write_effects(&mut text, index);
        }
        write_gap(&mut text, gap);
        text
    }

    fn write_effects(&self, text: &mut String, event: usize) {
        let mut effects = 0;
        for index in event + 1..self.records.len() {
            let Record { cause, what, .. } = &self.records[index];
            if *cause != Some(event as u64) || self.is_event(index) {
                continue;
            }
            let is_listed =
                matches!(what, What::Send { .. } | What::Deliver { .. } | What::Store { .. });
            let is_vital = self.named.contains(&(index as u64)) || self.is_lost(index);
            effects += usize::from(is_listed && !is_vital);
            if is_vital || is_listed && effects <= MOST_EFFECTS {
                self.write_record(text, "", index);
            }
        }
        if effects > MOST_EFFECTS {
            let _ = writeln!(text, "{:17} and {} more", "", effects - MOST_EFFECTS);
        }
    }

    /// Writes a line, with a mark if the violation names its record.
    fn write_record(&self, text: &mut String, head: &str, index: usize) {
        let mark = if self.named.contains(&(index as u64)) { '>' } else { ' ' };
        let words = shortened(&in_words(&self.records[index].what), LONGEST_LINE);
        let fate = if self.is_lost(index) { ", which is lost" } else { "" };
        let _ = writeln!(text, "  {mark}{head:14} {words}{fate}");
    }
}

/// What happens between two events that are shown.
#[derive(Clone, Copy, Default)]
struct Gap {
    events: usize,
    losses: usize,
}

fn write_gap(text: &mut String, Gap { events, losses }: Gap) {
    for (count, noun, fate) in [(events, "event", "not shown"), (losses, "packet", "lost")] {
        if count > 0 {
            let plural = if count > 1 { "s" } else { "" };
            let _ = writeln!(text, "{:16}({count} {noun}{plural} {fate})", "");
        }
    }
}

/// Returns what a node does in a record.
fn in_words(what: &What<Text>) -> String {
    match what {
        What::Start => "starts".into(),
        What::Request { request, .. } => format!("gets the request {request}"),
        What::Receive { id, packet } => format!("receives {packet} from {}", id.from),
        What::Timeout { timer, .. } => format!("handles the timer {timer}"),
        What::Send { id, packet } => format!("sends {packet} to {}", id.to),
        What::Deliver { indication } => format!("indicates {indication}"),
        What::Store { changes } => format!("stores [{}]", changes.join(", ")),
        What::SetTimer { timer, .. } => format!("sets the timer {timer}"),
        What::CancelTimer { timer } => format!("cancels the timer {timer}"),
        What::Crash { undone, .. } if undone.is_empty() => "crashes".into(),
        What::Crash { undone, .. } => format!("crashes before the effects {undone:?} of its event"),
        What::Recover => "recovers".into(),
        What::Pause => "pauses".into(),
        What::Resume => "resumes".into(),
        What::Facts { facts } => facts_in_words(facts),
        _ => "goes on".into(),
    }
}

fn facts_in_words(facts: &[Fact]) -> String {
    let mut text = String::new();
    for Fact { name, value } in facts {
        text.push_str(if text.is_empty() { "now has" } else { "," });
        let _ = match value {
            FactValue::Number(number) => write!(text, " {name} {number}"),
            FactValue::Text(word) => write!(text, " {name} {word}"),
            FactValue::List(entries) => {
                let _ = write!(text, " {name} [");
                for entry in entries {
                    let _ = write!(text, " {entry}");
                }
                write!(text, " ]")
            }
        };
    }
    text
}
