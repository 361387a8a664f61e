//! Describes a run in words, with a sentence for each event.

use super::Style;
use super::layers::bare;
use super::standing::Turn;
use super::story::{End, Story, Times};
use contract::facts::{Fact, FactValue};
use contract::node::NodeId;
use contract::node::ms;
use simulator::clock::LocalClock;
use simulator::event::PacketId;
use simulator::forge::Forgery;
use simulator::trace::{Loss, Text, Trace, What};
use std::collections::BTreeMap;

/// One sentence of a transcript.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    /// Index of the record in the trace.
    pub index: usize,
    /// The time and the event: `5 ms: A sends m1 to B`.
    pub text: String,
}

/// Returns a sentence for each relevant event of the run, in order.
pub fn transcript(trace: &Trace<Text>, style: &Style) -> Vec<Sentence> {
    Narrator::of(&Story::drawn(trace, style), style).sentences()
}

/// Describes individual records of a story.
pub(crate) struct Narrator<'a> {
    pub(crate) story: &'a Story<'a>,
    pub(crate) style: &'a Style,
    pub(crate) times: Times,
    /// Turns the name of a node into its form within a sentence.
    mention: fn(String) -> String,
}

impl<'a> Narrator<'a> {
    pub(crate) fn of(story: &'a Story<'a>, style: &'a Style) -> Self {
        Narrator { mention: with_article, ..Narrator::terse(story, style) }
    }

    /// Creates a narrator for the short lines of a terminal, where names have no articles.
    pub(crate) fn terse(story: &'a Story<'a>, style: &'a Style) -> Self {
        Narrator { story, style, times: Times::of(story.trace), mention: |name| name }
    }

    /// Returns the sentences for all relevant records, in order.
    pub(super) fn sentences(&self) -> Vec<Sentence> {
        let mut sentences = Vec::new();
        // A repetition is mentioned where it begins, because other events may happen before it ends.
        let folds: BTreeMap<_, _> = self.story.folds.values().map(|it| (it.first, it)).collect();
        for index in 0..self.story.trace.records.len() {
            if let Some(fold) = folds.get(&index) {
                let text = format!("this repeats {}", fold.text());
                sentences.push(Sentence { index, text });
            }
            if !self.story.hidden.contains(&index) {
                sentences.extend(self.sentence(index).map(|text| Sentence { index, text }));
            }
        }
        sentences
    }

    /// Returns the sentence for a record, with its time.
    pub(super) fn sentence(&self, index: usize) -> Option<String> {
        let at = self.times.ms(self.story.trace.records.get(index)?.at);
        Some(format!("{at}: {}", self.tell(index)?))
    }

    /// Describes the record without its time. Returns `None` for records without a sentence.
    pub(crate) fn tell(&self, index: usize) -> Option<String> {
        let record = self.story.trace.records.get(index)?;
        let node = self.name(record.node);
        Some(match &record.what {
            What::Request { request, .. } => format!("{node} {}", asked(&self.label(request))),
            What::Send { id, packet } => {
                format!("{node} sends {} to {}", self.content(packet), self.name(id.to))
            }
            What::Duplicate { id } => {
                format!(
                    "the network duplicates {}",
                    self.packet(index, PacketId { copy: 0, ..*id })
                )
            }
            What::Lose { id, why } => {
                format!("{} {}", self.packet(index, *id), self.loss(*id, *why))
            }
            What::Receive { id, packet } => self.receipt(index, *id, packet),
            What::Deliver { indication } => self.delivery(index, indication),
            What::Forge { id, forgery, packet } => {
                format!(
                    "the packet from {} to {} is replaced by {} ({})",
                    self.name(id.from),
                    self.name(id.to),
                    self.content(packet),
                    forgery_text(*forgery)
                )
            }
            What::Cut { to } => format!("the link from {node} to {} is cut", self.name(*to)),
            What::Heal { to } => format!("the link from {node} to {} is healed", self.name(*to)),
            What::Facts { .. }
                if let Some(Turn { says: Some(says), .. }) = self.story.turns.get(&index) =>
            {
                match says.split_once(", ") {
                    Some(("leader", term)) => format!("{node} is elected for {term}"),
                    Some((role, term)) => format!("{node} becomes a {role} in {term}"),
                    None => format!("{node} is in {says}"),
                }
            }
            what => return self.tell_of_node(&node, what),
        })
    }

    /// Describes a local event of a node.
    fn tell_of_node(&self, node: &str, what: &What<Text>) -> Option<String> {
        let show = self.style.show;
        Some(match what {
            What::Store { changes } if show.stores => {
                let changes: Vec<_> =
                    changes.iter().map(|change| quoted(self.label(bare(change)))).collect();
                format!("{node} stores {}", changes.join(", "))
            }
            What::Timeout { timer, .. } if show.timers => {
                // A timer of the type `()` has no name.
                format!("the timer \"{}\" expires at {node}", self.label(bare(timer)))
                    .replace(" \"\"", "")
            }
            What::Choose { choice } if show.choices => {
                format!(
                    "{node} draws a random number below {} and gets {}",
                    choice.bound, choice.answer
                )
            }
            What::Facts { facts } if show.facts => format!("{node}: {}", facts_text(facts)),
            What::Crash { after_effects: None, .. } => format!("{node} crashes"),
            What::Crash { after_effects: Some(0), .. } => {
                format!("{node} crashes before this event has any effect")
            }
            What::Crash { after_effects: Some(n), .. } => {
                format!("{node} crashes while handling this event, after {n} of its effects")
            }
            What::Recover => format!("{node} recovers"),
            What::Pause => format!("{node} pauses"),
            What::Resume => format!("{node} resumes"),
            What::Slow { lag: 0 } => format!("{node} is back to normal speed"),
            What::Slow { lag } => format!("{node} slows down by {}", ms(*lag)),
            What::Clock { clock } => format!("the clock at {node} is {}", clock_text(*clock)),
            What::Betray => format!("{node} turns traitor"),
            What::Aim => format!("the next fault hits the leader, {node}"),
            What::Endless => {
                format!("the layers of {node} call each other endlessly, so the run fails")
            }
            _ => return None,
        })
    }

    fn label(&self, text: &str) -> String {
        (self.style.label)(text)
    }

    /// Returns the label of a packet's content within a sentence.
    fn content(&self, packet: &str) -> String {
        quoted(self.label(self.story.shown(packet)))
    }

    fn name(&self, node: NodeId) -> String {
        (self.mention)(self.style.name(node))
    }

    /// Describes a packet, such as `the packet m1 from A to B`.
    fn packet(&self, index: usize, id: PacketId) -> String {
        let what = self.story.flight(index).map_or(String::new(), |f| quoted(self.label(f.packet)));
        let copy = if id.copy > 0 { "the copy of" } else { "the packet" };
        format!("{copy} {what} from {} to {}", self.name(id.from), self.name(id.to))
    }

    fn loss(&self, id: PacketId, why: Loss) -> String {
        match why {
            Loss::Network => "is lost".to_string(),
            Loss::Cut => "is lost because the link is cut".to_string(),
            Loss::Down => format!("is lost because {} is down", self.name(id.to)),
            Loss::Dropped => "is dropped".to_string(),
            Loss::Adversary => "is intercepted by the adversary".to_string(),
        }
    }

    fn receipt(&self, index: usize, id: PacketId, packet: &str) -> String {
        let copy = if id.copy > 0 { "a copy of " } else { "" };
        let (node, from) = (self.name(id.to), self.name(id.from));
        let fate = match self.story.held_until(index) {
            Some(_) if self.story.has_buffers() => " and buffers it",
            None if self.story.never.contains(&index) => ", but never delivers it",
            _ => "",
        };
        format!("{node} receives {copy}{} from {from}{fate}", self.content(packet))
    }

    fn delivery(&self, index: usize, indication: &str) -> String {
        let node = self.name(self.story.trace.records[index].node);
        let label = self.label(indication);
        let mut text = format!("{node} {}", predicate(&label));
        let Some(held) = self.story.held.get(&index) else { return text };
        let since = self.times.ms(self.story.trace.records[held.received].at);
        text += ", which has been waiting";
        if let Some(What::Deliver { indication }) =
            held.awaited.map(|awaited| &self.story.trace.records[awaited].what)
        {
            let label = self.label(indication);
            text += &format!(" for {}", label.strip_prefix("deliver ").unwrap_or(&label));
        }
        // A node's own message waits from its request, and not from a receipt that the picture omits.
        if self.story.hidden.contains(&held.received) {
            text
        } else {
            format!("{text} since {since}")
        }
    }
}

/// Puts an article before a name that is a common noun.
fn with_article(name: String) -> String {
    const NOUNS: &str = "broker client coordinator hub leader lock monitor pier server service shop station store till";
    let is_noun = NOUNS.split(' ').any(|noun| name.rsplit(' ').next() == Some(noun));
    if is_noun && !name.starts_with("the ") { format!("the {name}") } else { name }
}

/// Returns the predicate for a request with this label, such as `is asked to broadcast m1`.
fn asked(label: &str) -> String {
    const VERBS: &str = "add append attack begin broadcast call charge delete deposit get insert pay propose put read remove retreat save send set write";
    if VERBS.split(' ').any(|verb| label.split(' ').next() == Some(verb)) {
        format!("is asked to {label}")
    } else {
        format!("gets the request \"{label}\"")
    }
}

/// Returns what a node does when it gives an indication with this label, such as `delivers m1`.
fn predicate(label: &str) -> String {
    const VERBS: &str = "abort charge commit decide deliver execute marshal refund restore return suspect unmarshal";
    let (verb, rest) = label.split_at(label.find(' ').unwrap_or(label.len()));
    match verb {
        "attacks" | "charges" | "continues" | "dispatches" | "finds" | "shows" | "stays"
        | "waits" => label.to_string(),
        "aborted" => "aborts".to_string(),
        "called" => label.replacen("called", "calls", 1),
        "ready" => format!("is {label}"),
        _ if VERBS.split(' ').any(|it| it == verb) => format!("{verb}s{rest}"),
        _ => format!("reports {}", quoted(label.to_string())),
    }
}

/// Puts quotation marks around a label of several words, which would otherwise mingle with the sentence around it.
fn quoted(label: String) -> String {
    if label.contains(' ') { format!("\"{label}\"") } else { label }
}

/// Summarises the run in one or two sentences, for readers who cannot see the picture.
pub(super) fn summary(story: &Story, style: &Style) -> String {
    let trace = story.trace;
    let names: Vec<String> =
        NodeId::all(trace.nodes.min(super::layout::COLUMNS)).map(|n| style.name(n)).collect();
    let count =
        |wanted: fn(&What<Text>) -> bool| trace.records.iter().filter(|r| wanted(&r.what)).count();
    let received = story.flights.iter().filter(|f| matches!(f.end, End::Received(_))).count();
    let lost = story.flights.iter().filter(|f| matches!(f.end, End::Lost(..))).count();
    let mut text = format!(
        "Space-time diagram, time flowing down, with the nodes {} as columns: {} sent, {} received",
        names.join(", "),
        counted(story.flights.len(), "packet"),
        received
    );
    for (n, what) in [
        (lost, "lost"),
        (count(|what| matches!(what, What::Deliver { .. })), "delivered to the application"),
        (story.held.len(), "held for a while"),
        (story.never.len(), "received but never delivered"),
    ] {
        if n > 0 {
            text += &format!(", {n} {what}");
        }
    }
    for (n, what) in [
        (count(|what| matches!(what, What::Crash { .. })), "crash"),
        (count(|what| matches!(what, What::Recover)), "recovery"),
    ] {
        if n > 0 {
            text += &format!("; {}", counted(n, what));
        }
    }
    text + "."
}

fn counted(n: usize, what: &str) -> String {
    match (n, what) {
        (1, _) => format!("1 {what}"),
        (_, "crash") => format!("{n} crashes"),
        (_, "recovery") => format!("{n} recoveries"),
        _ => format!("{n} {what}s"),
    }
}

/// Describes a clock, such as `3 ms ahead, 20 ppm fast`.
pub(crate) fn clock_text(clock: LocalClock) -> String {
    // From a millisecond on, one decimal is enough.
    let rough =
        |off: u64| ms(if off < 1_000_000 { off } else { (off + 50_000) / 100_000 * 100_000 });
    let offset = match clock.offset {
        0 => "correct".to_string(),
        off if off > 0 => format!("{} ahead", rough(off.unsigned_abs())),
        off => format!("{} behind", rough(off.unsigned_abs())),
    };
    match clock.drift_ppm {
        0 => offset,
        drift if drift > 0 => format!("{offset}, {drift} ppm fast"),
        drift => format!("{offset}, {} ppm slow", drift.unsigned_abs()),
    }
}

/// Describes a forgery, such as `tampered with, as if from C`.
pub(crate) fn forgery_text(forgery: Forgery) -> String {
    let tampered = forgery.tampered.map(|_| "tampered with".to_string());
    let sender = forgery.sender.map(|sender| format!("as if from {sender}"));
    tampered.into_iter().chain(sender).collect::<Vec<_>>().join(", ")
}

/// Lists facts, such as `role leader, term 3`.
pub(crate) fn facts_text(facts: &[Fact]) -> String {
    let one = |fact: &Fact| match &fact.value {
        FactValue::Number(n) => format!("{} {n}", fact.name),
        FactValue::Text(text) => format!("{} {text}", fact.name),
        FactValue::List(values) => format!("{} [{}]", fact.name, values.join(", ")),
    };
    facts.iter().map(one).collect::<Vec<_>>().join(", ")
}
