//! The run for the stage: nodes in a circle, the packets between them, and the state of each node over time.

use distsys::draw::label::cut;
use distsys::draw::story::{End, Story};
use distsys::draw::{Doubt, Style, Text, Trace};
use distsys::layer::Fact;
use distsys::node::{NodeId, Time};
use distsys::sim::What;
use distsys::sim::printed::{Form, Printed, satisfies};
use serde::Serialize;

/// A run on the stage.
#[derive(Clone, Debug, Serialize)]
pub struct Stage {
    /// The packets, in order of sending.
    pub trips: Vec<Trip>,
    /// The states of the nodes, with one entry for each change.
    pub scenes: Vec<Scene>,
}

/// The way of a packet.
#[derive(Clone, Debug, Serialize)]
pub struct Trip {
    /// The record that began it.
    pub record: usize,
    /// From which node …
    pub from: u32,
    /// … to which.
    pub to: u32,
    /// When it was sent.
    pub leaves: Time,
    /// When it arrived or got lost, if it did.
    pub ends: Option<Time>,
    /// Whether it got lost.
    pub lost: bool,
    /// The messages in the packet, or else its kind.
    pub says: String,
    /// Whether it only serves others: an acknowledgement, say.
    pub quiet: bool,
}

/// A node from some record on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Scene {
    /// The record.
    pub record: usize,
    /// Its time.
    pub at: Time,
    /// Which node it is.
    pub node: u32,
    /// `up`, `down` or `paused`.
    pub is: &'static str,
    /// Its role, such as `leader`.
    pub role: Option<String>,
    /// Its term.
    pub term: Option<u64>,
    /// The messages that it has delivered, decided or shown, with the latest last. For nodes with logs, the entries.
    pub has: Vec<String>,
    /// How many of those are committed, if it is a log.
    pub committed: Option<u64>,
    /// The messages that wait for their turn.
    pub waits: Vec<String>,
    /// The transactions whose outcome it does not know yet.
    pub doubts: Vec<String>,
}

/// Number of latest messages that are shown at a node.
const WORDS: usize = 4;
/// Number of letters for which a packet has room.
const ROOM: usize = 16;

impl Stage {
    /// Puts a run on the stage.
    pub fn of(trace: &Trace<Text>, style: &Style) -> Self {
        let story = Story::drawn(trace, style);
        let messages = messages(trace);
        let trips = story.flights.iter().map(|flight| {
            let (end, lost) = match flight.end {
                End::Received(end) => (Some(end), false),
                End::Lost(end, _) => (Some(end), true),
                End::Open => (None, false),
            };
            Trip {
                record: flight.began,
                from: flight.id.from.0,
                to: flight.id.to.0,
                leaves: trace.records[flight.began].at,
                ends: end.map(|end| trace.records[end].at),
                lost,
                says: carried(flight.packet, &messages, style),
                quiet: (style.quiet)(flight.packet),
            }
        });
        Stage { trips: trips.collect(), scenes: scenes(&story, &messages, style) }
    }
}

/// The strings that the nodes were asked to send.
fn messages(trace: &Trace<Text>) -> Vec<Printed<'_>> {
    let asked = trace.records.iter().filter_map(|record| match &record.what {
        What::Request { request, .. } => Printed::parse(request).ok()?.field("msg").cloned(),
        _ => None,
    });
    asked.filter(|message| message.form() == Form::Quoted).collect()
}

/// Returns the messages in a packet, without the headers of the layers.
fn carried(packet: &str, messages: &[Printed], style: &Style) -> String {
    let parsed = Printed::parse(packet).ok();
    let is_inside = |message: &&Printed| {
        parsed.as_ref().and_then(|packet| packet.first(&|it| it.text() == message.text())).is_some()
    };
    let inside: Vec<_> = messages.iter().filter(is_inside).filter_map(Printed::string).collect();
    let says = if inside.is_empty() { (style.label)(packet) } else { inside.join(" ") };
    cut(&says, ROOM)
}

/// Returns the state of each node at the start and after each change.
fn scenes(story: &Story, messages: &[Printed], style: &Style) -> Vec<Scene> {
    let first = NodeId::all(story.trace.nodes);
    let mut scenes: Vec<Scene> =
        first.map(|node| Scene { node: node.0, is: "up", ..Scene::default() }).collect();
    let mut now = scenes.clone();
    for (index, record) in story.trace.records.iter().enumerate() {
        let Some(scene) = now.get_mut(record.node.0 as usize) else { continue };
        let before = scene.clone();
        match &record.what {
            What::Crash { .. } => {
                // Its doubts are in stable storage.
                let doubts = std::mem::take(&mut scene.doubts);
                *scene = Scene { node: scene.node, is: "down", doubts, ..Scene::default() }
            }
            What::Pause => scene.is = "paused",
            What::Recover | What::Resume => scene.is = "up",
            What::Facts { facts } => scene.know(facts),
            What::Store { changes } => {
                scene.doubt(changes.iter().filter_map(|it| (style.doubt)(it)))
            }
            What::Receive { packet, .. }
                if story.never.contains(&index) || story.held_until(index).is_some() =>
            {
                scene.waits.push(carried(packet, messages, style));
            }
            What::Deliver { indication } => {
                let told = (style.label)(indication);
                let word = told.strip_prefix("deliver ").unwrap_or(&told);
                scene.waits.retain(|waiting| waiting != word);
                if satisfies(indication, |it| it.name() == "Holds") {
                    scene.hold(word);
                } else {
                    scene.tell(word);
                }
            }
            _ => {}
        }
        if *scene != before {
            (scene.record, scene.at) = (index, record.at);
            scenes.push(scene.clone());
        }
    }
    scenes
}

impl Scene {
    fn know(&mut self, facts: &[Fact]) {
        use distsys::draw::logs::Log;
        let Log { role, term, entries, commit_length, .. } = Log::of("", facts);
        (self.role, self.term, self.committed) = (role, term, commit_length);
        if self.committed.is_some() {
            self.has = entries.into_iter().map(|(entry, _)| entry).collect();
        }
    }

    fn doubt<'a>(&mut self, changes: impl Iterator<Item = Doubt<'a>>) {
        for change in changes {
            match change {
                Doubt::Begins(about) => self.doubts.push(about.to_string()),
                Doubt::Ends(about) => self.doubts.retain(|doubt| doubt != about),
            }
        }
    }

    /// Puts the values of a key, such as `title: a1`, in the place of its previous ones.
    fn hold(&mut self, word: &str) {
        let key = |word: &str| word.split_once(':').map(|(key, _)| key.to_string());
        self.has.retain(|held| key(held) != key(word));
        self.has.push(word.to_string());
        self.has.sort();
    }

    /// Adds a message to those of the node. The text of a shared document replaces the previous one.
    fn tell(&mut self, word: &str) {
        if self.committed.is_some() {
            return;
        }
        if word.starts_with("shows ") {
            self.has.clear();
        }
        self.has.push(word.to_string());
        let many = self.has.len().saturating_sub(WORDS);
        self.has.drain(..many);
    }
}
