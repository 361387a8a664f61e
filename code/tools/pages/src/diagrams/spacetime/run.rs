//! Plays the lines of a `spacetime` block in order, and refuses what cannot happen.

use figures::sketch::{Event, Kind, Message, Sketch};

use super::statement::{Fate, Receivers, Statement};
use crate::diagrams::lines::{listed, quoted, split_last};
use crate::diagrams::names::place_of;

/// Greatest number of events. The sending of a message is one event, and so is each receipt or loss.
pub(super) const MOST_EVENTS: usize = 200;
/// Greatest number of arrows.
pub(super) const MOST_MESSAGES: usize = 100;

/// A run up to some line.
pub(super) struct Run {
    pub(super) sketch: Sketch,
    /// Whether each node is down.
    down: Vec<bool>,
}

impl Run {
    pub(super) fn of(nodes: Vec<String>) -> Self {
        Run { down: vec![false; nodes.len()], sketch: Sketch { nodes, ..Sketch::default() } }
    }

    pub(super) fn play(&mut self, statement: &Statement<'_>) -> Result<(), String> {
        match *statement {
            Statement::Send { from, ref to, label, fate } => self.send(from, to, label, fate)?,
            Statement::Receive { node, message } => {
                let message = self.in_flight(message, Some(self.running(node)?))?;
                self.end(message, Kind::Receive);
            }
            Statement::Lose { message } => self.end(self.in_flight(message, None)?, Kind::Loss),
            Statement::Local { node, text } => {
                let what = if text.is_empty() { "a local event" } else { text };
                self.add(self.running(node)?, Kind::Local, text, format!("{node}: {what}"));
            }
            Statement::Deliver { node, label } => {
                let sentence = format!("{node} delivers {}", in_sentence(label));
                self.add(self.running(node)?, Kind::Deliver, &format!("deliver {label}"), sentence);
            }
            Statement::Crash { node: name } => {
                let node = self.running(name)?;
                self.down[node] = true;
                self.add(node, Kind::Crash, "crash", format!("{name} crashes"));
            }
            Statement::Recover { node: name } => {
                let node = place_of(&self.sketch.nodes, name);
                if !std::mem::take(&mut self.down[node]) {
                    return Err(format!(
                        "{name} is not down: write `{name} crashes` before this line"
                    ));
                }
                self.add(node, Kind::Recover, "recovery", format!("{name} recovers"));
            }
        }
        match self.sketch.events.len() > MOST_EVENTS || self.sketch.messages.len() > MOST_MESSAGES {
            true => Err(format!(
                "a diagram has at most {MOST_EVENTS} events and {MOST_MESSAGES} arrows: split it before this line"
            )),
            false => Ok(()),
        }
    }

    /// Returns the node with this name, unless it is down.
    fn running(&self, name: &str) -> Result<usize, String> {
        let node = place_of(&self.sketch.nodes, name);
        match self.down[node] {
            true => Err(format!("{name} has crashed: write `{name} recovers` before this line")),
            false => Ok(node),
        }
    }

    fn add(&mut self, node: usize, kind: Kind, text: &str, sentence: String) {
        let (stamp, text) = (String::new(), text.to_owned());
        self.sketch.events.push(Event { node, kind, stamp, text, sentence });
    }

    fn send(&mut self, from: &str, to: &Receivers, label: &str, fate: Fate) -> Result<(), String> {
        let (sender, nodes) = (self.running(from)?, &self.sketch.nodes);
        let receivers: Vec<usize> = match to {
            Receivers::AllOthers => (0..nodes.len()).filter(|&node| node != sender).collect(),
            Receivers::These(names) => names.iter().map(|name| place_of(nodes, name)).collect(),
        };
        if receivers.is_empty() {
            return Err(format!("there is no other node: list them, as in `nodes: {from}, B, C`"));
        }
        let name = |&node: &usize| if node == sender { "itself" } else { &nodes[node] };
        let names = listed(&receivers.iter().map(name).collect::<Vec<_>>());
        let sent = self.sketch.events.len();
        self.add(sender, Kind::Send, "", format!("{from} sends {} to {names}", in_sentence(label)));
        for to in receivers {
            let message = self.sketch.messages.len();
            self.sketch.messages.push(Message { label: label.to_owned(), sent, to, end: None });
            match fate {
                Fate::InFlight => {}
                Fate::Arrives if self.down[to] => self.end(message, Kind::Miss),
                Fate::Arrives => self.end(message, Kind::Receive),
                Fate::Lost => self.end(message, Kind::Loss),
            }
        }
        Ok(())
    }

    /// Adds the event that ends the flight of a message.
    fn end(&mut self, index: usize, kind: Kind) {
        let (sketch, message) = (&self.sketch, &self.sketch.messages[index]);
        let (from, to) = (sender(sketch, message), &sketch.nodes[message.to]);
        let sentence = match kind {
            Kind::Receive if from == to => {
                format!("{to} receives {} from itself", in_sentence(&message.label))
            }
            Kind::Receive => format!("{to} receives {} from {from}", in_sentence(&message.label)),
            Kind::Miss => format!("{} is lost, because {to} is down", described(sketch, message)),
            _ => format!("{} is lost", described(sketch, message)),
        };
        self.sketch.messages[index].end = Some(self.sketch.events.len());
        self.add(self.sketch.messages[index].to, kind, "", sentence);
    }

    /// Returns the message in flight that a line names. Of several with the same label, sender and receiver, it is the
    /// oldest.
    fn in_flight(&self, written: &str, receiver: Option<usize>) -> Result<usize, String> {
        let sketch = &self.sketch;
        let is_open = |message: &Message| {
            message.end.is_none() && receiver.is_none_or(|receiver| receiver == message.to)
        };
        let open = || (0..).zip(&sketch.messages).filter(|(_, message)| is_open(message));
        let mut named = open().filter(|(_, message)| is_named(sketch, message, written));
        let Some((index, first)) = named.next() else {
            let labels: Vec<_> =
                open().map(|(_, message)| format!("`{}`", message.label)).collect();
            return Err(self.not_in_flight(written, receiver, &labels));
        };
        let link = |message: &Message| (sender(sketch, message), message.to);
        if named.all(|(_, other)| link(other) == link(first)) {
            return Ok(index);
        }
        let (label, from, to) = (&first.label, sender(sketch, first), &sketch.nodes[first.to]);
        let line = match receiver {
            Some(_) => format!("{to} receives {label} from {from}"),
            None => format!("{label} from {from} to {to} is lost"),
        };
        Err(format!("several messages `{label}` are in flight: say which, as in `{line}`"))
    }

    /// Explains why no message in flight has this name; `labels` are those that are in flight.
    fn not_in_flight(&self, written: &str, receiver: Option<usize>, labels: &[String]) -> String {
        let sketch = &self.sketch;
        let to = receiver.map_or("B", |node| &sketch.nodes[node]);
        let has_ended = sketch.messages.iter().any(|message| {
            receiver.is_none_or(|receiver| receiver == message.to)
                && is_named(sketch, message, written)
        });
        if has_ended {
            return format!(
                "`{written}` has already been received or lost: remove this line, or send the message \
                 with `sends`, because an arrow `->` includes the receipt"
            );
        }
        let whither = receiver.map_or(String::new(), |_| format!(" to {to}"));
        let others = match labels {
            [] => String::new(),
            labels => format!(", or name one of {}", listed(&labels[..labels.len().min(5)])),
        };
        format!(
            "no message `{written}` is in flight{whither}: write a line such as `A sends {written} to {to}` \
             before this one{others}"
        )
    }
}

/// Returns whether a message is meant by `m1`, `m1 from A`, `m1 to B` or `m1 from A to B`.
fn is_named(sketch: &Sketch, message: &Message, written: &str) -> bool {
    let is = |written: &str, name: &str| quoted(written).unwrap_or(written) == name;
    let without = |text, keyword, name| match split_last(text, &[keyword]) {
        Some((before, _, after)) if is(after, name) => before,
        _ => text,
    };
    let (from, short) =
        (sender(sketch, message), without(written, " to ", &sketch.nodes[message.to]));
    let readings =
        [written, short, without(written, " from ", from), without(short, " from ", from)];
    readings.iter().any(|label| is(label, &message.label))
}

fn sender<'a>(sketch: &'a Sketch, message: &Message) -> &'a str {
    &sketch.nodes[sketch.events[message.sent].node]
}

/// Describes a message: `m1 from A to B`.
pub(super) fn described(sketch: &Sketch, message: &Message) -> String {
    let (from, to) = (sender(sketch, message), &sketch.nodes[message.to]);
    format!("{} from {from} to {to}", in_sentence(&message.label))
}

/// Puts quotation marks around a label of several words, which would otherwise mingle with its sentence.
fn in_sentence(label: &str) -> String {
    match label {
        "" => "a message".to_owned(),
        label if label.contains(' ') => format!("\"{label}\""),
        label => label.to_owned(),
    }
}
