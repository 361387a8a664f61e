//! The state of each node over time.

use super::waiting::Waiting;
use crate::model::played::Scene;
use distsys::draw::logs::{Log, term_colour};
use distsys::draw::story::Story;
use distsys::draw::{Doubt, Style};
use distsys::layer::Fact;
use distsys::node::NodeId;
use distsys::sim::What;
use distsys::sim::printed::Printed;

/// Number of latest messages that are shown at a node.
const WORDS: usize = 4;

/// Returns the state of each node at the start and after each change.
pub(crate) fn scenes(story: &Story, style: &Style) -> Vec<Scene> {
    let mut waiting = Waiting::default();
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
            What::Deliver { indication } => {
                let told = (style.label)(indication);
                let word = told.strip_prefix("deliver ").unwrap_or(&told);
                let parsed = Printed::parse(indication).ok();
                let peer = parsed.as_ref().and_then(|it| it.part(0)).map_or("", Printed::text);
                match parsed.as_ref().map_or("", Printed::name) {
                    "Holds" => scene.hold(word),
                    "Suspect" => scene.has.push(format!("suspects {peer}")),
                    "Restore" => scene.has.retain(|it| *it != format!("suspects {peer}")),
                    "Shows" | "Stamped" => scene.has = vec![word.to_string()],
                    _ => scene.tell(word),
                }
            }
            _ => {}
        }
        // A node with a log appends or rejects an entry, and buffers none.
        if scene.committed.is_none() {
            waiting.update(story, index, &mut scene.waits);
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
        let Log { role, term, entries, commit_length, .. } = Log::of("", facts);
        (self.role, self.term, self.committed) = (role, term, commit_length);
        self.colour = term.filter(|term| *term > 0).map(term_colour);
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

    /// Adds a message to those of the node.
    fn tell(&mut self, word: &str) {
        if self.committed.is_some() {
            return;
        }
        self.has.push(word.to_string());
        let many = self.has.len().saturating_sub(WORDS);
        self.has.drain(..many);
    }
}
