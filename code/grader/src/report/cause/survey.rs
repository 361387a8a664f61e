//! Replays a whole run once, to learn which layer is the builder's, which events it notices, and which of them are alike.

use super::history::{Event, History, Host};
use crate::solution::IS_FOREIGN;
use crate::solution::lines::is_own;
use distsys::layer::{Fact, Layer};
use distsys::lines::{Line, Noted, noted};
use distsys::sim::erased::Erased;
use distsys::sim::printed::{Printed, Side, satisfies};
use distsys::sim::trace::What;
use std::collections::{BTreeSet, HashSet};
use std::hash::{DefaultHasher, Hash, Hasher};

/// The type name of a stack begins with this, and goes on with the names of its layers from the top down.
const STACK: &str = "contract::stack::Stack<";

pub(super) struct Survey {
    /// The type name of the builder's layer, if it has ever had an effect. Of several, the one nearest to the network.
    pub(super) own: Option<&'static str>,
    /// The type names of that layer, and of all others of the builder's that have had an effect.
    pub(super) edited: BTreeSet<&'static str>,
    pub(super) has_several_layers: bool,
    /// The type name of the layer that it uses, unless that is the network.
    pub(super) below: Option<&'static str>,
    /// The kind of each event; `None` if the builder's layer does not notice it.
    pub(super) kinds: Vec<Option<Kind>>,
    /// The packets and timeouts that have happened to their node before, in the same state and with the same effects.
    pub(super) repetitions: BTreeSet<usize>,
    /// The length of the largest final state, as text.
    pub(super) size: usize,
    /// The hosts after their last events.
    pub(super) hosts: Vec<Host>,
}

/// What events have in common if they probably take the same path through the builder's code.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Kind {
    /// The words in the request, packet or timer, without its numbers.
    words: BTreeSet<String>,
    /// The lines of its effects, each with the words in that effect.
    lines: BTreeSet<(Line, BTreeSet<String>)>,
    is_change: bool,
    is_at_leader: bool,
}

/// The start of the type that stands for the reader's layer in a stack, in the judge of a published site.
const REMOTE: &str = "page_judge::remote::Remote<";

/// The effects of all layers in one event, in short.
struct Reaction {
    lines: BTreeSet<(Line, BTreeSet<String>)>,
    /// The layers that have indicated something, each with the words in its indication.
    indications: Vec<(&'static str, BTreeSet<String>)>,
    is_change: bool,
    is_at_leader: bool,
}

impl Survey {
    pub(super) fn of(history: &History) -> Survey {
        let (mut hosts, mut layers, mut reactions) = (history.hosts(), BTreeSet::new(), Vec::new());
        let (mut seen, mut repetitions, mut outermost) = (HashSet::new(), BTreeSet::new(), None);
        for (index, event) in history.events.iter().enumerate() {
            let host = &mut hosts[event.node.0 as usize];
            let before = host.node.clone();
            let (_, notes) = noted(|| history.replay(event, host));
            layers.extend(notes.iter().map(|note| note.layer));
            let own = notes.iter().filter(|note| is_own(note.layer));
            // A layer that wraps another one passes its effects on, so it has the last one.
            if let Some(last) = own.clone().next_back()
                && own.clone().any(|it| it.layer != last.layer)
            {
                outermost.get_or_insert(last.layer);
            }
            if fingerprint(history, event, [&before, &host.node], &notes)
                .is_some_and(|it| !seen.insert(it))
            {
                repetitions.insert(index);
            }
            let indications = notes.iter().filter(|note| is_indication(note));
            reactions.push(Reaction {
                lines: own.map(|note| (note.line, words(&note.effect))).collect(),
                indications: indications.map(|note| (note.layer, words(&note.effect))).collect(),
                is_change: host.node != before,
                is_at_leader: before.facts().iter().any(Fact::is_leader),
            });
        }
        let own = outermost.or_else(|| own(&layers));
        let below = below(own, &layers);
        let events = history.events.iter().zip(reactions);
        Survey {
            own,
            edited: layers.iter().copied().filter(|it| is_own(it)).chain(own).collect(),
            has_several_layers: outermost.is_some(),
            below,
            repetitions,
            kinds: events.map(|(event, reaction)| kind(history, event, reaction, below)).collect(),
            size: hosts.iter().map(|host| format!("{:?}", host.node).len()).max().unwrap_or(0),
            hosts,
        }
    }

    /// Returns those of these events that the builder's layer notices.
    pub(super) fn noticed(&self, events: &BTreeSet<usize>) -> BTreeSet<usize> {
        events.iter().copied().filter(|&index| self.kinds[index].is_some()).collect()
    }

    /// Returns the builder's part of a node's state, as text.
    pub(super) fn state(&self, host: &Host) -> String {
        host.state(self.own, self.has_several_layers)
    }
}

/// Hashes a receipt or a timeout with the states before and after it, and with its effects.
fn fingerprint(
    history: &History,
    event: &Event,
    states: [&Erased; 2],
    notes: &[Noted],
) -> Option<u64> {
    let input = match history.what(event.record) {
        What::Receive { id, packet } => (Some(id.from), packet),
        What::Timeout { timer, .. } => (None, timer),
        _ => return None,
    };
    let effects: Vec<_> = notes.iter().map(|note| &note.effect).collect();
    let mut hasher = DefaultHasher::new();
    (event.node, input, states).hash(&mut hasher);
    (effects, history.crashes(event)).hash(&mut hasher);
    Some(hasher.finish())
}

pub(super) fn is_indication(note: &Noted) -> bool {
    satisfies(&note.effect, |effect| effect.name() == "Indicate")
}

fn own(layers: &BTreeSet<&'static str>) -> Option<&'static str> {
    let own = layers.iter().copied().find(|layer| is_own(layer));
    if own.is_none() && !layers.iter().any(|layer| layer.starts_with(STACK)) {
        // The builder has written only a part of a layer of the library, such as its register.
        return layers.iter().copied().find(|layer| layer.starts_with("algorithms::"));
    }
    own
}

/// Returns the layer that follows the builder's in the name of the whole stack.
fn below(own: Option<&str>, layers: &BTreeSet<&'static str>) -> Option<&'static str> {
    let stack = layers.iter().filter(|it| it.starts_with(STACK)).max_by_key(|it| it.len())?;
    let top = stack.len() - stack.trim_start_matches(STACK).len();
    let own = own.and_then(|own| stack.find(own)).or_else(|| stack.find(REMOTE)).unwrap_or(top);
    let places = layers.iter().filter_map(|layer| Some((stack.find(layer)?, *layer)));
    places.filter(|(place, _)| *place > own).min().map(|(_, layer)| layer)
}

fn kind(history: &History, event: &Event, reaction: Reaction, below: Option<&str>) -> Option<Kind> {
    let Reaction { lines, indications, is_change, is_at_leader } = reaction;
    let heard = indications.into_iter().find(|(layer, _)| Some(*layer) == below);
    let words = match (history.what(event.record), heard) {
        (What::Start, _) => words("start"),
        (What::Recover, _) => words("recover"),
        (What::Request { request, .. }, _) => words(&format!("request {request:?}")),
        (_, Some((_, words))) => words,
        (What::Receive { packet, .. }, _) if below.is_none() => words(&format!("{packet:?}")),
        (What::Timeout { timer, .. }, _) => {
            let timer = format!("{timer:?}");
            if below.is_some() && lines.is_empty() && satisfies(&timer, is_of_a_lower_layer) {
                return None;
            }
            words(&format!("timer {timer}"))
        }
        _ => return None,
    };
    Some(Kind { words, lines, is_change, is_at_leader })
}

pub(super) fn is_of_a_lower_layer(timer: &Printed) -> bool {
    timer.layer().is_some_and(|(side, inner)| side == Side::Second || is_of_a_lower_layer(inner))
}

/// Returns the words of a text, without the names of nodes, keys and messages.
fn words(text: &str) -> BTreeSet<String> {
    // Messages are strings, but in other languages so are whole packets.
    let parts = text.split('"').step_by(if IS_FOREIGN { 1 } else { 2 });
    let words = parts.flat_map(|part| part.split(|c: char| !c.is_alphabetic()));
    let words: BTreeSet<&str> = words.filter(|word| word.len() > 1).collect();
    words.into_iter().map(str::to_string).collect()
}
