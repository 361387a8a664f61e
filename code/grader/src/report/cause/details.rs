//! The state and the effects of the builder's layer in every event of a run, as data and with nothing cut short.

use super::effect::Effect;
use super::history::History;
use super::survey::Survey;
use crate::solution::lines::is_own;
use distsys::layer::NodeId;
use distsys::lines::noted;
use distsys::scenarios::AnyWorld;

/// What one call of a handler does.
pub(crate) struct Details {
    pub(crate) record: usize,
    pub(crate) node: NodeId,
    /// The state after the event, unless it is the same as before.
    pub(crate) state: Option<String>,
    /// The effects in words, each with its line.
    pub(crate) effects: Vec<(String, u32)>,
}

/// Plays a new world until it has this many records, and then calls each handler again. `around` gets the record of
/// each event, and the function that repeats it.
pub(crate) fn details(
    world: &mut dyn AnyWorld,
    records: usize,
    mut around: impl FnMut(usize, &mut dyn FnMut()),
) -> Vec<Details> {
    let Some(history) = History::of(world, records) else { return Vec::new() };
    let survey = Survey::of(&history);
    let mut hosts = history.hosts();
    let mut states = vec![String::new(); hosts.len()];
    let mut all = Vec::new();
    for event in history.events.iter().take_while(|event| event.record < records) {
        let index = event.node.0 as usize;
        let mut repeat = || _ = history.replay(event, &mut hosts[index]);
        let ((), notes) = noted(|| around(event.record, &mut repeat));
        let own = notes.iter().filter(|note| is_own(note.layer));
        let effects = own.map(|note| (Effect::in_full(note), note.line.number)).collect();
        let now = survey.state(&hosts[index]);
        let state = (now != states[index]).then(|| now.clone());
        states[index] = now;
        all.push(Details { record: event.record, node: event.node, state, effects });
    }
    all
}
