//! The state and the effects of the builder's layer in every event of a run, as data and with nothing cut short.

use super::effect::Effect;
use super::history::History;
use super::state::name_of_type;
use super::survey::Survey;
use crate::solution::lines::is_own;
use distsys::layer::NodeId;
use distsys::lines::{Noted, noted};
use distsys::scenarios::AnyWorld;
use std::collections::BTreeSet;

/// What one call of a handler does.
pub(crate) struct Details {
    pub(crate) record: usize,
    pub(crate) node: NodeId,
    /// The state after the event, unless it is the same as before.
    pub(crate) state: Option<String>,
    /// The effects in words, each with its line, or with 0 if that is in the library.
    pub(crate) effects: Vec<(String, u32)>,
}

/// The layers that a reader has edited. They go by the names of their types, which they have in the original too.
#[derive(Default)]
pub(crate) struct Edited {
    names: BTreeSet<&'static str>,
    /// The one whose state is shown; `None` for the topmost layer.
    shown: Option<&'static str>,
    has_several_layers: bool,
}

impl Edited {
    /// Finds the builder's layers in this many records of a new world.
    pub(crate) fn within(world: &mut dyn AnyWorld, records: usize) -> Self {
        let Some(history) = History::of(world, records) else { return Edited::default() };
        let Survey { own, edited, has_several_layers, .. } = Survey::of(&history);
        Edited {
            names: edited.into_iter().map(name_of_type).collect(),
            shown: own,
            has_several_layers,
        }
    }

    /// A layer without any effect is known only by its state, which is then that of the topmost layer.
    fn includes(&self, layer: &str, state: &str) -> bool {
        let name = name_of_type(layer);
        self.names.contains(name)
            || self.names.is_empty() && state.split([' ', '(']).next() == Some(name)
    }

    /// Plays a new world until it has this many records, and then calls each handler again. `around` gets the record of
    /// each event, and the function that repeats it.
    pub(crate) fn details(
        &self,
        world: &mut dyn AnyWorld,
        records: usize,
        mut around: impl FnMut(usize, &mut dyn FnMut()),
    ) -> Vec<Details> {
        let Some(history) = History::of(world, records) else { return Vec::new() };
        let mut hosts = history.hosts();
        let mut states = vec![String::new(); hosts.len()];
        let mut all = Vec::new();
        for event in history.events.iter().take_while(|event| event.record < records) {
            let index = event.node.0 as usize;
            let mut repeat = || _ = history.replay(event, &mut hosts[index]);
            let ((), notes) = noted(|| around(event.record, &mut repeat));
            let now = hosts[index].state(self.shown, self.has_several_layers);
            let own = notes.iter().filter(|note| self.includes(note.layer, &now));
            let effects = own.map(|note| (Effect::in_full(note), line_in_editor(note))).collect();
            let state = (now != states[index]).then(|| now.clone());
            states[index] = now;
            all.push(Details { record: event.record, node: event.node, state, effects });
        }
        all
    }
}

/// A reader may edit only a type that a layer of the library holds, such as a register. That layer's lines are not in the editor.
fn line_in_editor(note: &Noted) -> u32 {
    if is_own(note.layer) { note.line.number } else { 0 }
}
