//! Runs in which each set of nodes stays down for ever. A guarantee itself knows which of these sets it has to survive.

use super::draft::Draft;
use super::probe::{MOMENT, by_kind};
use super::{Source, range_of_nodes, usual_nodes};
use contract::layer::{MILLIS, NodeId, Time};
use scenarios::{Run, Scenario, drawn};
use simulator::{Allowed, Fate, Fault};

/// A larger cluster has too many sets.
const MOST_NODES: u32 = 5;
/// Each further request would be retransmitted to the lost nodes until the run ends.
const MOST_REQUESTS: usize = 6;

/// What the nodes that remain know when the others stop.
#[derive(Clone, Copy)]
enum Way {
    /// Nothing, because no link has worked.
    Apart,
    /// One of them has heard from the lost nodes, and has to tell the others.
    Heir,
    /// Some of them have got the last packets of the lost nodes.
    Halfway,
    /// The same, and they restart before they can tell each other.
    HalfwayAndRestart,
}

/// One run: a number of nodes, and the set of those that are lost, as bits.
#[derive(Clone, Copy)]
pub(super) struct Loss {
    nodes: u32,
    set: u32,
    way: Way,
}

/// Lists each set with each way for the usual number of nodes, and with the first way for the greatest.
pub(super) fn all(scenario: &Scenario, allowed: Allowed) -> Vec<Loss> {
    let (usual, most) = (usual_nodes(scenario), range_of_nodes(scenario).1.min(MOST_NODES));
    let mut rounds = vec![(usual, Way::Apart), (usual, Way::Halfway), (usual, Way::Heir)];
    rounds.extend(allowed.recovery.then_some((usual, Way::HalfwayAndRestart)));
    rounds.extend((most > usual).then_some((most, Way::Apart)));
    let mut all = Vec::new();
    for (nodes, way) in rounds.into_iter().filter(|(nodes, _)| *nodes <= MOST_NODES) {
        let sets = (1..(1_u32 << nodes) - 1).filter(|set| set.count_ones() <= allowed.crashes);
        all.extend(sets.map(|set| Loss { nodes, set, way }));
    }
    all
}

pub(super) fn run(source: &Source, on_run: &mut dyn FnMut(&Run)) -> Result<Run, String> {
    let mut base = source.any();
    let all = all(source.scenario, (source.allow)(&base));
    let Some(&Loss { nodes, set, way }) = all.get(source.number as usize % all.len().max(1)) else {
        return Ok(Draft::new(source, &base, on_run)?.run);
    };
    if source.is_sized_freely() {
        base = source.among(base, nodes);
    }
    if matches!(way, Way::Apart | Way::Heir) && drawn::has_collisions(source.scenario) {
        base = base.with(drawn::COLLISIONS, drawn::TIES);
    }
    let mut draft = Draft::new(source, &base, on_run)?;
    draft.keep_requests(MOST_REQUESTS);
    let is_lost = |node: &NodeId| node.0 < nodes && set >> node.0 & 1 == 1;
    let lost: Vec<_> = draft.nodes.iter().copied().filter(is_lost).collect();
    draft.allowed.crashes = draft.allowed.crashes.saturating_sub(set.count_ones());
    let end = match way {
        Way::Apart => keep_apart(&mut draft),
        Way::Heir => leave_to_one(&mut draft, &lost)?,
        Way::Halfway => stop_halfway(&mut draft, &lost, false)?,
        Way::HalfwayAndRestart => stop_halfway(&mut draft, &lost, true)?,
    };
    for node in lost {
        draft.fault(end, Fault::Crash(node));
    }
    Ok(draft.run)
}

/// Cuts all links until the last request is made, and returns that time. Without cuts, the nodes stop before the first.
fn keep_apart(draft: &mut Draft) -> Time {
    if !draft.allowed.cuts {
        return 1;
    }
    let end = draft.end() + 1;
    for node in draft.nodes.clone() {
        draft.cut(&[node], &draft.others_than(&[node]), (0, end + 1));
    }
    end
}

/// Lets the lost nodes reach only one of the others. Returns a time at which that one has heard all they have to say.
fn leave_to_one(draft: &mut Draft, lost: &[NodeId]) -> Result<Time, String> {
    let end = draft.end() + draft.probe(draft.end() + MOMENT)?.settling_time();
    let mut strangers = draft.others_than(lost);
    if draft.allowed.cuts && !strangers.is_empty() {
        strangers.swap_remove(draft.rng.index(strangers.len()));
        draft.cut(lost, &strangers, (0, end + 1));
    }
    Ok(end)
}

/// Returns a time just after a lost node has sent a packet. Of what the lost nodes have in flight then, half is lost.
fn stop_halfway(draft: &mut Draft, lost: &[NodeId], others_restart: bool) -> Result<Time, String> {
    let probe = draft.probe(draft.end() + MOMENT)?;
    let theirs = || probe.packets.iter().copied().filter(|packet| lost.contains(&packet.id.from));
    let kinds = by_kind(theirs().filter(|it| it.sent <= probe.last_work), |packet| packet.shape);
    let kind = kinds.get(draft.rng.index(kinds.len()));
    let end = 1 + kind.and_then(|packets| draft.rng.pick(packets)).map_or(0, |it| it.sent);
    let mut last_arrival = end;
    for packet in theirs().filter(|packet| packet.sent < end) {
        let Some(arrival) = packet.arrived.filter(|at| *at >= end) else { continue };
        if draft.allowed.loss && draft.rng.one_in(2) {
            draft.run.script.fates.insert(packet.id, Fate::Lost);
        } else {
            last_arrival = last_arrival.max(arrival);
        }
    }
    if others_restart {
        let (others, at) = (draft.others_than(lost), last_arrival + 1);
        if draft.allowed.cuts {
            draft.cut(&others, &others, (end, at + 1));
        }
        for node in others {
            draft.restart(node, (at, at + MILLIS));
        }
    }
    Ok(end)
}
