//! The state of each node over time.

use super::waiting::Waiting;
use crate::model::played::NodeState;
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
pub(crate) fn node_states(story: &Story, style: &Style) -> Vec<NodeState> {
    let mut waiting = Waiting::default();
    let first = NodeId::all(story.trace.nodes);
    let mut node_states: Vec<NodeState> =
        first.map(|node| NodeState { node: node.0, is: "up", ..NodeState::default() }).collect();
    let mut now = node_states.clone();
    for (index, record) in story.trace.records.iter().enumerate() {
        let Some(state) = now.get_mut(record.node.0 as usize) else { continue };
        let before = state.clone();
        match &record.what {
            What::Crash { .. } => {
                // Its doubts are in stable storage.
                let doubts = std::mem::take(&mut state.doubts);
                *state = NodeState { node: state.node, is: "down", doubts, ..NodeState::default() }
            }
            What::Pause => state.is = "paused",
            What::Recover | What::Resume => state.is = "up",
            What::Facts { facts } => state.apply_facts(facts),
            What::Store { changes } => {
                state.update_doubts(changes.iter().filter_map(|it| (style.doubt)(it)))
            }
            What::Deliver { indication } => {
                let label = (style.label)(indication);
                let word = label.strip_prefix("deliver ").unwrap_or(&label);
                let parsed = Printed::parse(indication).ok();
                let peer = parsed.as_ref().and_then(|it| it.part(0)).map_or("", Printed::text);
                match parsed.as_ref().map_or("", Printed::name) {
                    // A status in a practice problem replaces the previous one.
                    "Holds" | "Released" | "Open" | "InDoubt" | "Committed" | "Aborted"
                        if parsed.as_ref().is_some_and(|status| status.parts().is_empty()) =>
                    {
                        state.has = vec![word.to_string()];
                    }
                    "Holds" => state.hold(word),
                    "Suspect" => state.has.push(format!("suspects {peer}")),
                    "Restore" => state.has.retain(|it| *it != format!("suspects {peer}")),
                    "Shows" | "Stamped" => state.has = vec![word.to_string()],
                    _ => state.add_message(word),
                }
            }
            _ => {}
        }
        // A node with a log appends or rejects an entry, and buffers none.
        if state.committed.is_none() {
            waiting.update(story, index, &mut state.waits);
        }
        if *state != before {
            (state.record, state.at) = (index, record.at);
            node_states.push(state.clone());
        }
    }
    node_states
}

impl NodeState {
    fn apply_facts(&mut self, facts: &[Fact]) {
        let Log { role, term, entries, commit_length, .. } = Log::of("", facts);
        (self.role, self.term, self.committed) = (role, term, commit_length);
        self.colour = term.filter(|term| *term > 0).map(term_colour);
        if self.committed.is_some() {
            self.has = entries.into_iter().map(|(entry, _)| entry).collect();
        }
    }

    fn update_doubts<'a>(&mut self, changes: impl Iterator<Item = Doubt<'a>>) {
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
    fn add_message(&mut self, word: &str) {
        if self.committed.is_some() {
            return;
        }
        self.has.push(word.to_string());
        let many = self.has.len().saturating_sub(WORDS);
        self.has.drain(..many);
    }
}
