//! Selects the layer of a stack that a picture shows.
//!
//! Each layer wraps the packets of the layer above, and a trace contains the packets as they were on the network. A
//! picture removes these wrappers: the packet of the layer above is the field `msg`, or the result of [`carried`]. It
//! also leaves out packets that only a lower layer needs, such as acknowledgements, and repeated packets of lower
//! layers whose content has already arrived.

use super::story::{End, Story};
use super::{Style, Text};
use contract::node::NodeId;
use simulator::event::PacketId;
use simulator::printed::{Form, Printed, Side, satisfies};
use simulator::trace::{Trace, What};
use std::collections::{BTreeMap, BTreeSet};

/// The layers of a stack that a picture shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Layers {
    /// The top layer. Packets are labelled with the application's message, as in `a1`.
    #[default]
    Messages,
    /// The top layer, including the data that it adds to the message, as in `message 3, a1`.
    Packets,
    /// All layers, as on the network, with repeated packets.
    All,
}

/// Finds the part of a packet that a picture shows.
#[derive(Clone, Debug)]
pub(super) struct Nested<'a> {
    messages: BTreeSet<&'a str>,
    layers: Layers,
}

impl Nested<'_> {
    /// Returns the part of the packet that the picture shows.
    pub(super) fn shown<'b>(&self, packet: &'b str) -> &'b str {
        Nest::of(packet, &self.messages).shown(self.layers)
    }
}

/// Removes the lower layers from the story.
pub(super) fn focus<'a>(story: &mut Story<'a>, style: &Style) -> Nested<'a> {
    let messages = messages(story.trace);
    let nests: Vec<Nest> =
        story.flights.iter().map(|flight| Nest::of(flight.packet, &messages)).collect();
    let carriers: BTreeSet<u64> = nests.iter().flat_map(Nest::carriers).collect();
    let is_left_out = |&flight: &usize| {
        nests[flight].is_of_a_carrier(&carriers) || (style.omit)(&story.flights[flight])
    };
    let mut hidden: BTreeSet<usize> = (0..nests.len()).filter(is_left_out).collect();
    hidden.extend(repeated(story, &nests));
    story.keep_flights(|flight| {
        (!hidden.contains(&flight)).then(|| nests[flight].shown(style.layers))
    });
    hide_events(story, style);
    Nested { messages, layers: style.layers }
}

/// Returns the messages that the application sends or receives.
fn messages(trace: &Trace<Text>) -> BTreeSet<&str> {
    let texts = trace.records.iter().filter_map(|record| match &record.what {
        What::Request { request: text, .. } | What::Deliver { indication: text } => Some(text),
        _ => None,
    });
    texts.filter_map(|text| Some(Printed::parse(text).ok()?.field("msg")?.text())).collect()
}

/// A packet with all packets nested in it, the lowest layer first.
struct Nest<'a> {
    levels: Vec<Level<'a>>,
    /// Whether the innermost level is a message of the application.
    has_message: bool,
}

/// The packet of one layer.
struct Level<'a> {
    /// Encodes the wrappers around it.
    way: u64,
    text: &'a str,
    /// The original sender, if the packet names it.
    sender: Option<&'a str>,
}

impl<'a> Nest<'a> {
    fn of(packet: &'a str, messages: &BTreeSet<&str>) -> Self {
        let Ok(parsed) = Printed::parse(packet) else {
            // The layers in such a text cannot be told apart.
            let levels = vec![Level { way: 1, text: packet, sender: None }];
            return Nest { levels, has_message: messages.contains(packet) };
        };
        let (mut value, mut way, mut levels) = (&parsed, 1, Vec::new());
        loop {
            while let Some((side, inner)) = value.layer() {
                (way, value) = ((way << 2) | (side as u64 + 1), inner);
            }
            let has_message = messages.contains(value.text());
            let sender = value.field("sender").filter(|_| !has_message).map(Printed::text);
            levels.push(Level { way, text: value.text(), sender });
            match value.field("msg").or_else(|| carried(value)) {
                Some(inner) if !has_message => (way, value) = (way << 2, inner),
                _ => return Nest { levels, has_message },
            }
        }
    }

    /// Returns the level of the top layer's packet.
    fn top(&self) -> usize {
        (self.levels.len() - 1).saturating_sub(usize::from(self.has_message))
    }

    /// Returns the wrappers of levels that contain packets of a higher layer.
    fn carriers(&self) -> impl Iterator<Item = u64> {
        self.levels[..self.top()].iter().map(|level| level.way)
    }

    /// Returns whether the packet belongs only to a lower layer, because it is empty where other packets contain one of
    /// the layer above.
    fn is_of_a_carrier(&self, carriers: &BTreeSet<u64>) -> bool {
        let innermost = self.levels.last();
        !self.has_message && innermost.is_some_and(|level| carriers.contains(&level.way))
    }

    fn shown(&self, layers: Layers) -> &'a str {
        let level = if layers == Layers::Messages { self.levels.len() - 1 } else { self.top() };
        self.levels[level].text
    }

    /// Returns the names by which lower layers identify this packet, each with the original sender if the packet names
    /// it.
    fn names(&self) -> impl Iterator<Item = (&'a str, Option<&'a str>)> {
        let below = self.levels[..self.top()].iter().enumerate();
        let named = below.filter(|(place, level)| *place == 0 || level.sender.is_some());
        named.map(|(_, level)| (level.text, level.sender))
    }
}

/// Returns the packets that repeat earlier content: sent again on the same link, or forwarded by another node.
fn repeated(story: &Story, nests: &[Nest]) -> Vec<usize> {
    let mut arrived = Arrived::default();
    // `first`: packets whose content was not sent before on their link. `late`: packets sent when their content had
    // already arrived.
    let (mut first, mut late) = (BTreeSet::new(), BTreeSet::new());
    let mut repeated = Vec::new();
    for (index, record) in story.trace.records.iter().enumerate() {
        if let What::Crash { .. } = record.what {
            *arrived.lives.entry(record.node).or_default() += 1;
        }
        let Some(number) = story.flight_number(index) else { continue };
        let (nest, id) = (&nests[number], story.flights[number].id);
        let is_sent = matches!(record.what, What::Send { .. });
        if is_sent && arrived.sent.insert((id.from, id.to, nest.levels[0].text)) {
            first.insert(number);
        }
        let again = arrived.again(id, nest, first.contains(&number));
        match record.what {
            What::Send { .. } | What::Duplicate { .. } if again => _ = late.insert(number),
            What::Receive { .. } if again => repeated.push(number),
            What::Receive { .. } => arrived.add(id, nest),
            What::Lose { .. } if late.contains(&number) => repeated.push(number),
            _ => {}
        }
    }
    let is_open = |number: &usize| story.flights[*number].end == End::Open;
    repeated.extend(late.into_iter().filter(is_open));
    repeated
}

/// Content that has arrived at each node, as identified by the lower layers.
#[derive(Default)]
struct Arrived<'a> {
    /// Number of the packet and life of the receiver, by receiver and text. If the text is unique only on one link, the
    /// key also contains the sender.
    packets: BTreeMap<(NodeId, Option<NodeId>, &'a str), (u64, u32)>,
    /// Number of crashes of each node.
    lives: BTreeMap<NodeId, u32>,
    /// All texts sent on each link.
    sent: BTreeSet<(NodeId, NodeId, &'a str)>,
}

impl<'a> Arrived<'a> {
    /// Returns whether the content of the packet had already arrived. Content that its own sender sends for the first
    /// time is new.
    fn again(&self, id: PacketId, nest: &Nest, is_first: bool) -> bool {
        let (from, to) = (id.from.to_string(), id.to.to_string());
        let is_own = |sender: &Option<&str>| is_first && *sender == Some(from.as_str());
        nest.names().filter(|(_, sender)| !is_own(sender)).any(|(text, sender)| {
            let link = sender.is_none().then_some(id.from);
            let known = self.packets.get(&(id.to, link, text));
            let has =
                |&(ordinal, life): &(u64, u32)| life == self.life(id.to) && ordinal != id.ordinal;
            known.is_some_and(has) || sender == Some(to.as_str())
        })
    }

    fn add(&mut self, id: PacketId, nest: &Nest<'a>) {
        let life = self.life(id.to);
        for (text, sender) in nest.names() {
            let link = sender.is_none().then_some(id.from);
            self.packets.insert((id.to, link, text), (id.ordinal, life));
        }
    }

    fn life(&self, node: NodeId) -> u32 {
        self.lives.get(&node).copied().unwrap_or(0)
    }
}

/// Hides stores of lower layers and timers without a visible effect. If the reader can continue the run, the timers of
/// the top layer remain visible.
fn hide_events(story: &mut Story, style: &Style) {
    let records = &story.trace.records;
    let effects = records.iter().enumerate().filter(|(index, record)| {
        let is_shown = match record.what {
            What::Send { .. } | What::Deliver { .. } => !story.hidden.contains(index),
            What::Store { .. } => style.show.stores,
            _ => false,
        };
        is_shown || story.turns.contains_key(index)
    });
    let causes: BTreeSet<u64> = effects.filter_map(|(_, record)| record.cause).collect();
    let is_lower =
        |text: &String| satisfies(text, |it| matches!(it.layer(), Some((Side::Second, _))));
    let hidden = (0..).zip(records).filter(|(index, record)| match &record.what {
        What::Timeout { timer, .. } => {
            !causes.contains(index) && (is_lower(timer) || !style.goes_on)
        }
        What::Store { changes } => changes.iter().all(is_lower),
        _ => false,
    });
    let hidden: Vec<usize> = hidden.map(|(index, _)| index as usize).collect();
    story.hidden.extend(hidden);
}

/// Returns the name of a timer or a stored change without the wrappers of its layers.
pub(super) fn bare(text: &str) -> &str {
    let Ok(parsed) = Printed::parse(text) else { return text };
    let mut value = &parsed;
    while let Some((_, inner)) = value.layer() {
        value = inner;
    }
    value.text()
}

/// Returns the content for the layer above in a packet without field names, if there is any: the last part of `Data(…)`
/// or `Message(…)`, or the first part of a tuple whose other parts are only numbers and names of nodes.
fn carried<'a, 'b>(packet: &'b Printed<'a>) -> Option<&'b Printed<'a>> {
    match (packet.form(), packet.name(), packet.parts()) {
        (Form::Tuple, "Data" | "Message", [_, .., last]) if !is_bookkeeping(last) => Some(last),
        (Form::Tuple, "", [first, rest @ ..])
            if !rest.is_empty() && rest.iter().all(is_bookkeeping) =>
        {
            Some(first)
        }
        _ => None,
    }
}

/// Returns whether the value consists only of numbers and names of nodes.
fn is_bookkeeping(value: &Printed) -> bool {
    match (value.form(), value.name()) {
        (Form::Word, _) => value.number::<u64>().is_some() || value.is_node(),
        (Form::Tuple | Form::List, "" | "PerNode") => value.parts().iter().all(is_bookkeeping),
        _ => false,
    }
}
