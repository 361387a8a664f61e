//! All executions of a broadcast up to a small size, for any algorithm. An execution says which
//! messages each node broadcasts and delivers, and in which order.
//!
//! They accompany a proof (exercise 15): a statement about all executions can be checked on all
//! small ones.

use contract::layer::Never;
use contract::node::{MILLIS, NodeId};
use contract::service::{Broadcast, Deliver};
use simulator::{PacketId, Record, Trace, What, trace::Terms};
use std::collections::BTreeMap;

/// One step of a node. Messages are numbered from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum NodeStep {
    /// The node broadcasts this message.
    Broadcast(usize),
    /// The node delivers this message.
    Deliver(usize),
}

/// A set of executions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Which {
    /// Every node delivers every message, once.
    Complete,
    /// Every node delivers a subset of the messages, each at most once.
    Partial,
    /// The last node crashes and delivers any subset of the messages. The other nodes all deliver
    /// the same messages, including all of their own.
    LastCrashes,
}

/// One execution.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Execution {
    /// Broadcaster of each message.
    pub senders: Vec<NodeId>,
    /// Steps of each node.
    pub nodes: Vec<Vec<NodeStep>>,
    /// Node that crashes after its last step.
    pub crashed: Option<NodeId>,
}

/// Calls `see` with every possible execution of this number of nodes and messages, up to renaming.
///
/// Messages are numbered by broadcaster, and those of one broadcaster by time. Among the nodes that
/// do not crash, a node broadcasts at least as many messages as the next one.
pub fn each(nodes: u32, messages: usize, which: Which, mut see: impl FnMut(&Execution)) {
    let crashed = (which == Which::LastCrashes).then(|| NodeId(nodes - 1));
    for counts in counts(nodes as usize, messages, crashed.is_some()) {
        let senders: Vec<NodeId> =
            NodeId::all(nodes).zip(&counts).flat_map(|(node, &n)| vec![node; n]).collect();
        for delivered in sets(&senders, crashed) {
            let choices: Vec<Vec<Vec<NodeStep>>> = NodeId::all(nodes)
                .map(|node| steps_of(node, &senders, &delivered, which, crashed))
                .collect();
            each_product(&choices, |nodes| {
                let execution = Execution { senders: senders.clone(), nodes, crashed };
                if execution.in_some_order().is_some() {
                    see(&execution);
                }
            });
        }
    }
}

/// Returns the possible numbers of messages that each node broadcasts.
fn counts(nodes: usize, messages: usize, last_is_apart: bool) -> Vec<Vec<usize>> {
    fn extend(
        counts: &mut Vec<usize>,
        left: usize,
        nodes: usize,
        free: usize,
        out: &mut Vec<Vec<usize>>,
    ) {
        if counts.len() == nodes {
            if left == 0 {
                out.push(counts.clone());
            }
            return;
        }
        let most = match counts.last() {
            Some(&last) if counts.len() < free => last.min(left),
            _ => left,
        };
        for count in (0..=most).rev() {
            counts.push(count);
            extend(counts, left - count, nodes, free, out);
            counts.pop();
        }
    }
    let mut out = Vec::new();
    let free = if last_is_apart { nodes - 1 } else { nodes };
    extend(&mut Vec::new(), messages, nodes, free, &mut out);
    out
}

/// Returns the possible sets of messages that the nodes without a crash deliver. If a node crashes,
/// some of its messages may be missing.
fn sets(senders: &[NodeId], crashed: Option<NodeId>) -> Vec<Vec<usize>> {
    let all: Vec<usize> = (0..senders.len()).collect();
    if crashed.is_none() {
        return vec![all];
    }
    let may_miss = |message: usize| Some(senders[message]) == crashed;
    let subsets = subsets(&all).into_iter();
    subsets.filter(|set| all.iter().all(|&it| may_miss(it) || set.contains(&it))).collect()
}

/// Returns all possible sequences of steps of this node.
fn steps_of(
    node: NodeId,
    senders: &[NodeId],
    delivered: &[usize],
    which: Which,
    crashed: Option<NodeId>,
) -> Vec<Vec<NodeStep>> {
    let own: Vec<usize> = (0..senders.len()).filter(|&it| senders[it] == node).collect();
    let sets = match which {
        Which::Partial => subsets(delivered),
        _ if crashed == Some(node) => subsets(&(0..senders.len()).collect::<Vec<_>>()),
        _ => vec![delivered.to_vec()],
    };
    let mut out = Vec::new();
    for set in sets {
        arrange(&mut Vec::new(), &own, &set, &mut out);
    }
    out
}

/// Adds all sequences of these broadcasts, in this order, and these deliveries, in any order.
fn arrange(
    steps: &mut Vec<NodeStep>,
    own: &[usize],
    deliver: &[usize],
    out: &mut Vec<Vec<NodeStep>>,
) {
    if own.is_empty() && deliver.is_empty() {
        out.push(steps.clone());
    }
    if let [next, rest @ ..] = own {
        steps.push(NodeStep::Broadcast(*next));
        arrange(steps, rest, deliver, out);
        steps.pop();
    }
    // A node cannot deliver its own message before it has broadcast it.
    for &message in deliver.iter().filter(|message| !own.contains(message)) {
        let rest: Vec<usize> = deliver.iter().copied().filter(|&it| it != message).collect();
        steps.push(NodeStep::Deliver(message));
        arrange(steps, own, &rest, out);
        steps.pop();
    }
}

fn subsets(of: &[usize]) -> Vec<Vec<usize>> {
    let mut subsets = vec![Vec::new()];
    for &next in of {
        let with = subsets.iter().map(|set| [set.as_slice(), &[next]].concat());
        let with: Vec<_> = with.collect();
        subsets.extend(with);
    }
    subsets
}

/// Calls `see` with every combination of one element from each list.
fn each_product<T: Clone>(choices: &[Vec<T>], mut see: impl FnMut(Vec<T>)) {
    let mut places = vec![0; choices.len()];
    loop {
        see(places.iter().zip(choices).map(|(&place, choice)| choice[place].clone()).collect());
        let next = (0..choices.len()).rev().find(|&it| places[it] + 1 < choices[it].len());
        let Some(next) = next else { return };
        places[next] += 1;
        places[next + 1..].fill(0);
    }
}

/// Types of the records in an execution's trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ExecutionTerms;
impl Terms for ExecutionTerms {
    type Request = Broadcast<&'static str>;
    type Indication = Deliver<&'static str>;
    type Packet = &'static str;
    type Timer = Never;
    type Change = Never;
}

const NAMES: [&str; 6] = ["m1", "m2", "m3", "m4", "m5", "m6"];

impl Execution {
    /// Returns all steps in an order in which every message is broadcast before it is delivered, or
    /// `None` if messages wait for each other in a cycle.
    pub(crate) fn in_some_order(&self) -> Option<Vec<(NodeId, NodeStep)>> {
        let mut next = vec![0; self.nodes.len()];
        let mut sent = vec![false; self.senders.len()];
        let mut order = Vec::new();
        loop {
            let can = |(node, steps): &(usize, &Vec<NodeStep>)| match steps.get(next[*node]) {
                Some(NodeStep::Broadcast(_)) => true,
                Some(NodeStep::Deliver(message)) => sent[*message],
                None => false,
            };
            let Some((node, steps)) = self.nodes.iter().enumerate().find(can) else { break };
            let step = steps[next[node]];
            if let NodeStep::Broadcast(message) = step {
                sent[message] = true;
            }
            next[node] += 1;
            order.push((NodeId(node as u32), step));
        }
        let all = next.iter().zip(&self.nodes).all(|(&next, steps)| next == steps.len());
        all.then_some(order)
    }

    /// Returns the execution as a trace for the properties: one step every 10 ms, without packets.
    pub fn trace(&self) -> Trace<ExecutionTerms> {
        self.as_trace(false)
    }
    /// Returns the execution as a trace for a drawing: with a packet from each broadcast to each
    /// delivery.
    pub fn picture(&self) -> Trace<ExecutionTerms> {
        self.as_trace(true)
    }

    fn as_trace(&self, packets: bool) -> Trace<ExecutionTerms> {
        let mut trace = Trace::new(self.nodes.len() as u32);
        let mut sends = BTreeMap::new();
        let mut at = 0;
        for (node, step) in self.in_some_order().into_iter().flatten() {
            let mut record = |cause, what| {
                trace.records.push(Record { at, node, cause, what });
                Some(trace.records.len() as u64 - 1)
            };
            match step {
                NodeStep::Broadcast(message) => {
                    let request = Broadcast { msg: NAMES[message] };
                    let cause = record(None, What::Request { ordinal: message as u32, request });
                    for to in self.receivers(message).filter(|_| packets) {
                        let id = PacketId { from: node, to, ordinal: message as u64 + 1, copy: 0 };
                        let send = record(cause, What::Send { id, packet: NAMES[message] });
                        sends.insert((message, to), (id, send));
                    }
                }
                NodeStep::Deliver(message) => {
                    let (from, msg) = (self.senders[message], NAMES[message]);
                    let came = sends
                        .get(&(message, node))
                        .map(|&(id, send)| record(send, What::Receive { id, packet: msg }));
                    let indication = Deliver { from, msg };
                    record(came.flatten(), What::Deliver { indication });
                }
            }
            at += 10 * MILLIS;
        }
        if let Some(node) = self.crashed {
            let what = What::Crash { after_effects: None, undone: Vec::new() };
            trace.records.push(Record { at, node, cause: None, what });
        }
        trace
    }

    /// Returns the other nodes that deliver the message.
    fn receivers(&self, message: usize) -> impl Iterator<Item = NodeId> {
        let has = move |steps: &[NodeStep]| steps.contains(&NodeStep::Deliver(message));
        let sender = self.senders[message];
        let nodes = (0..).map(NodeId).zip(&self.nodes);
        nodes.filter(move |(node, steps)| *node != sender && has(steps)).map(|(node, _)| node)
    }
}
