//! Checks the buffers on the stage against the states of the nodes.
//!
//! The labs assume that a message waits in a buffer from its arrival until its delivery. Edited code may have discarded
//! it instead, and that difference is often the bug.

use std::collections::BTreeMap;

use distsys::draw::{Text, Trace};
use distsys::sim::What;
use distsys::sim::printed::Printed;
use lab::stage::NodeState;

/// An event, its node, and the `{:?}` of that node's layer after it.
pub(crate) type PrintedState = (usize, u32, String);

/// Returns whether the messages for each node are distinct strings. Only those can be followed through a trace.
pub(crate) fn can_follow_messages(trace: &Trace<Text>) -> bool {
    let mut seen = Vec::new();
    for record in &trace.records {
        let What::Request { request, .. } = &record.what else { continue };
        let message = Printed::parse(request).ok().and_then(|it| it.field("msg")?.string());
        if message.is_none() || seen.contains(&request) {
            return false;
        }
        seen.push(request);
    }
    true
}

/// Removes the waiting messages that their node's state does not contain.
pub(crate) fn confirm(scenes: &mut Vec<NodeState>, trace: &Trace<Text>, states: &[PrintedState]) {
    // A node may discard a message in an event that changes nothing else on the stage.
    for &(record, node, _) in states {
        let place = scenes.partition_point(|scene| scene.record <= record);
        let latest = scenes[..place].iter().rfind(|scene| scene.node == node);
        if let Some(latest) = latest.filter(|scene| !scene.waits.is_empty())
            && let Some(event) = trace.records.get(record)
        {
            scenes.insert(place, NodeState { record, at: event.at, ..latest.clone() });
        }
    }
    for scene in scenes.iter_mut().filter(|scene| !scene.waits.is_empty()) {
        let state =
            states.iter().rfind(|(event, node, _)| *node == scene.node && *event <= scene.record);
        let text = state.map_or("", |(_, _, text)| text);
        scene.waits.retain(|message| text.contains(&format!("{message:?}")));
    }
}

/// Returns the messages that are still in a buffer after the last scene, each with its node.
pub(crate) fn at_the_end(scenes: &[NodeState]) -> Vec<(u32, String)> {
    let last: BTreeMap<u32, &NodeState> = scenes.iter().map(|scene| (scene.node, scene)).collect();
    let waiting =
        last.into_values().flat_map(|scene| scene.waits.iter().map(|it| (scene.node, it.clone())));
    waiting.collect()
}
