//! Repeats a recorded run in the simulator.

use crate::journal::fingerprint;
use crate::recorded::Recorded;
use crate::wire::Real;
use contract::layer::{NodeId, RequestOf, Time};
use serde::{Deserialize, Serialize};
use simulator::{Script, Text, Trace, What, World};

/// Description of a recorded run that the simulator can repeat.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(bound = "")]
pub struct Play<N: Real> {
    /// Number of nodes.
    pub nodes: u32,
    /// Requests to the nodes, with their times.
    pub requests: Vec<(Time, NodeId, RequestOf<N>)>,
    /// All decisions of the real run: when packets arrived, how long timers ran, and which nodes
    /// crashed.
    pub script: Script,
}

impl<N: Real> Play<N> {
    /// Describes a recorded run.
    pub fn of(run: &Recorded<N>) -> Self {
        let asked = run.trace.records.iter().filter_map(|record| match &record.what {
            What::Request { request, .. } => Some((record.at, record.node, request.clone())),
            _ => None,
        });
        let script = Script::default().recorded(&run.trace.text(), run.faults.clone());
        Play { nodes: run.trace.nodes, requests: asked.collect(), script }
    }

    /// Builds the world that repeats the run. `fresh` is a node in its initial state.
    pub fn world(&self, fresh: &N) -> World<N> {
        let nodes = vec![fresh.clone(); self.nodes as usize];
        let mut world = World::new(0, nodes).with_script(self.script.clone());
        world.stores_at_once = true;
        for (at, node, request) in &self.requests {
            world.request_at(*at, *node, request.clone());
        }
        world
    }
}

/// Result of repeating a run.
#[derive(Clone, Debug)]
pub struct Replay {
    /// Trace as text. If the simulator repeated the run exactly, it is the simulator's, which
    /// includes the observable facts of the nodes.
    pub trace: Trace<Text>,
    /// The [`Play`] from which the simulator repeats the run, as JSON.
    pub play: String,
    /// Number of events after which the states were compared.
    pub events: usize,
    /// First difference between the two runs, if any.
    pub difference: Option<String>,
}

/// Repeats the run, and compares all records and the state of the node after each event. `fresh` is
/// a node in its initial state.
pub fn replay<N: Real>(run: &Recorded<N>, fresh: &N) -> Result<Replay, String> {
    let real = run.trace.text();
    let play = Play::of(run);
    let mut world = play.world(fresh);
    let last = run.trace.records.last().map_or(0, |record| record.at);
    let mut states = Vec::new();
    while world.step().map_err(|error| error.to_string())? && world.now() <= last {
        let now = world.now();
        let state = |node| Some((now, node, fingerprint(world.node(node)?)));
        let up = world.nodes().filter_map(state);
        states.extend(up);
    }
    let mut again = world.trace().text();
    again.records.retain(|record| record.at <= last);
    let difference = difference(run, &states, &real, &again);
    let trace = if difference.is_none() { again } else { real };
    let play = serde_json::to_string(&play).map_err(|error| error.to_string())?;
    Ok(Replay { trace, play, events: run.states.len(), difference })
}

/// Returns the first difference at a node. The order of events at different nodes in the same
/// nanosecond does not matter.
fn difference<N: Real>(
    run: &Recorded<N>,
    states: &[(Time, NodeId, u64)],
    real: &Trace<Text>,
    again: &Trace<Text>,
) -> Option<String> {
    let is_fact = |what: &What<Text>| matches!(what, What::Facts { .. });
    NodeId::all(run.trace.nodes).find_map(|node| {
        let records = |trace: &Trace<Text>| -> Vec<_> {
            let records = trace.records.iter().filter(|it| it.node == node && !is_fact(&it.what));
            records.map(|it| (it.at, it.what.clone())).collect()
        };
        let (real, mut again) = (records(real), records(again));
        // At the end of a real run the nodes are killed one after the other, while in the simulator
        // they go on.
        let end = real.last().map_or(0, |(at, _)| *at);
        again.retain(|(at, _)| *at <= end);
        let same = real.iter().zip(&again).take_while(|(real, again)| real == again).count();
        if same < real.len().max(again.len()) {
            let (real, again) = (real.get(same), again.get(same));
            return Some(format!("{node}: for real {real:?}, in the simulator {again:?}"));
        }
        // The simulator's states were also taken after events of other nodes, so compare them
        // without repetitions.
        let of_node = run.states.iter().filter(|(it, _)| *it == node);
        let mut real: Vec<_> = of_node.map(|(_, state)| *state).collect();
        let until = states.iter().filter(|(at, it, _)| *it == node && *at <= end);
        let mut again: Vec<_> = until.map(|(.., state)| *state).collect();
        real.dedup();
        again.dedup();
        (real != again).then(|| format!("{node} does the same, and its state is another"))
    })
}
