//! Faults of nodes and links.

use crate::clock::LocalClock;
use crate::synchrony::Synchrony;
use contract::model::{Links, Model, Nodes, Timing};
use contract::node::{NodeId, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A fault, or the end of a fault.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Fault {
    /// The node crashes and loses its memory.
    Crash(NodeId),
    /// The node crashes in its next event, after this number of effects.
    CrashWithin(NodeId, u32),
    /// The node crashes in its next event with a write to stable storage that can be torn, and only
    /// the beginning of the write survives. The number selects the position among
    /// [`Stable::tears`](contract::layer::Stable::tears), modulo their number.
    CrashTearing(NodeId, u32),
    /// The node recovers if it has crashed. If it is up, a planned crash is cancelled. If it is
    /// down, a `CrashWithin` planned meanwhile happens during the recovery.
    Recover(NodeId),
    /// The node pauses without noticing.
    Pause(NodeId),
    /// The node resumes if it was paused.
    Resume(NodeId),
    /// From now on, packets from and to this node and its timers take this much longer; 0 ends it.
    Slow(NodeId, Time),
    /// The node has these clocks. Only allowed at time 0, before the node starts.
    Clock(NodeId, LocalClock),
    /// The node's time of day jumps forward by this number of nanoseconds, or back if it is
    /// negative.
    Step(NodeId, i64),
    /// From now on the node is Byzantine: its packets may be changed, sent again or not sent at
    /// all.
    Betray(NodeId),
    /// From now on, packets from the first group to the second are lost. Packets already in flight still
    /// arrive.
    Cut(Vec<NodeId>, Vec<NodeId>),
    /// Ends one cut between these groups.
    Heal(Vec<NodeId>, Vec<NodeId>),
    /// These faults happen after the given times, with the node that leads now and the node named
    /// here swapped. Without a leader, they happen as they are.
    AtLeader(NodeId, Vec<(Time, Fault)>),
    /// All nodes except a bare majority crash for ever. The first nodes of this list that are up
    /// survive.
    LeaveMajority(Vec<NodeId>),
}

impl Fault {
    /// Returns the nodes named in the fault.
    pub fn nodes(&self) -> Vec<NodeId> {
        match self {
            Fault::Crash(node)
            | Fault::CrashWithin(node, _)
            | Fault::CrashTearing(node, _)
            | Fault::Recover(node)
            | Fault::Pause(node)
            | Fault::Resume(node)
            | Fault::Slow(node, _)
            | Fault::Clock(node, _)
            | Fault::Step(node, _)
            | Fault::Betray(node) => vec![*node],
            Fault::Cut(from, to) | Fault::Heal(from, to) => [from.as_slice(), to].concat(),
            Fault::AtLeader(node, faults) => {
                let mut nodes = vec![*node];
                for (_, fault) in faults {
                    nodes.extend_from_slice(&fault.nodes());
                }
                nodes
            }
            Fault::LeaveMajority(nodes) => nodes.clone(),
        }
    }

    /// Returns the same fault with `a` and `b` swapped.
    pub(crate) fn swapped(&self, a: NodeId, b: NodeId) -> Fault {
        let one = |node: &NodeId| match *node {
            node if node == a => b,
            node if node == b => a,
            node => node,
        };
        let all = |nodes: &[NodeId]| nodes.iter().map(one).collect();
        match self {
            Fault::Crash(node) => Fault::Crash(one(node)),
            Fault::CrashWithin(node, effects) => Fault::CrashWithin(one(node), *effects),
            Fault::CrashTearing(node, place) => Fault::CrashTearing(one(node), *place),
            Fault::Recover(node) => Fault::Recover(one(node)),
            Fault::Pause(node) => Fault::Pause(one(node)),
            Fault::Resume(node) => Fault::Resume(one(node)),
            Fault::Slow(node, lag) => Fault::Slow(one(node), *lag),
            Fault::Clock(node, clock) => Fault::Clock(one(node), *clock),
            Fault::Step(node, ahead) => Fault::Step(one(node), *ahead),
            Fault::Betray(node) => Fault::Betray(one(node)),
            Fault::Cut(from, to) => Fault::Cut(all(from), all(to)),
            Fault::Heal(from, to) => Fault::Heal(all(from), all(to)),
            Fault::AtLeader(node, faults) => {
                let faults = faults.iter().map(|(after, fault)| (*after, fault.swapped(a, b)));
                Fault::AtLeader(one(node), faults.collect())
            }
            Fault::LeaveMajority(nodes) => Fault::LeaveMajority(all(nodes)),
        }
    }
}

/// Returns the faults in order of time. Faults aimed at a leader are replaced by their parts, for
/// the node that they name.
pub fn in_order(faults: &[(Time, Fault)]) -> Vec<(Time, &Fault)> {
    fn add<'a>(begin: Time, faults: &'a [(Time, Fault)], all: &mut Vec<(Time, &'a Fault)>) {
        for (after, fault) in faults {
            let at = begin.saturating_add(*after);
            match fault {
                Fault::AtLeader(_, later) => add(at, later, all),
                _ => all.push((at, fault)),
            }
        }
    }
    let mut all = Vec::new();
    add(0, faults, &mut all);
    all.sort_by_key(|(at, _)| *at);
    all
}

/// Returns whether no time of day is set further off than its node assumes. Nodes that assume no
/// limit are ignored, and so is drift.
pub fn keeps_clocks(faults: &[(Time, Fault)]) -> bool {
    let mut clocks = BTreeMap::new();
    for (_, fault) in in_order(faults) {
        let clock = match *fault {
            Fault::Clock(node, clock) => {
                let known = clocks.entry(node).or_insert(clock);
                *known = clock;
                known
            }
            Fault::Step(node, ahead) => {
                let Some(clock) = clocks.get_mut(&node) else { continue };
                clock.offset = clock.offset.saturating_add(ahead);
                clock
            }
            _ => continue,
        };
        if clock.uncertainty > 0 && clock.offset.unsigned_abs() > clock.uncertainty {
            return false;
        }
    }
    true
}

/// Returns whether no node pauses or lags longer than this timing model allows.
pub fn keeps(faults: &[(Time, Fault)], synchrony: Synchrony) -> bool {
    let mut paused = BTreeMap::new();
    for (at, fault) in in_order(faults) {
        match fault {
            Fault::Pause(node) => {
                paused.entry(node).or_insert(at);
            }
            Fault::Resume(node)
                if paused.remove(node).is_some_and(|begin| at > synchrony.latest(begin, at)) =>
            {
                return false;
            }
            Fault::Slow(_, lag) if *lag > synchrony.longest_lag() => return false,
            _ => {}
        }
    }
    paused.is_empty() || synchrony == Synchrony::Asynchronous
}

/// Returns the weakest system model that allows these faults, each of which has a time.
///
/// A link that stays cut is arbitrary, because not even a message that is resent for ever gets
/// through.
pub fn model(faults: &[(Time, Fault)]) -> Model {
    let mut model =
        Model { links: Links::Reliable, nodes: Nodes::CrashStop, timing: Timing::Synchronous };
    let mut cuts: BTreeMap<(NodeId, NodeId), u32> = BTreeMap::new();
    for (_, fault) in in_order(faults) {
        match fault {
            Fault::Recover(_) => model.nodes = model.nodes.max(Nodes::CrashRecovery),
            Fault::Betray(_) => model.nodes = Nodes::Byzantine,
            Fault::Cut(from, to) => {
                model.links = Links::FairLoss;
                links(from, to).for_each(|link| *cuts.entry(link).or_default() += 1);
            }
            Fault::Heal(from, to) => links(from, to).for_each(|link| {
                let cuts = cuts.entry(link).or_default();
                *cuts = cuts.saturating_sub(1);
            }),
            _ => {}
        }
    }
    if cuts.values().any(|&cuts| cuts > 0) {
        model.links = Links::Arbitrary;
    }
    model
}

/// Iterates over the links from the first group to the second.
fn links(from: &[NodeId], to: &[NodeId]) -> impl Iterator<Item = (NodeId, NodeId)> {
    let pairs = from.iter().flat_map(move |&from| to.iter().map(move |&to| (from, to)));
    pairs.filter(|(from, to)| from != to)
}
