//! Liveness of Raft once faults are over (notes, section 6.2).

use crate::logs::{Moment, State, at_every_change};
use crate::raft_deliveries::all_delivered;
use crate::{Verdict, Violation, ms};
use contract::layer::Value;
use contract::node::{MILLIS, NodeId, PerNode, SECONDS, Time};
use contract::service::{Broadcast, Deliver};
use simulator::PacketId;
use simulator::trace::{Record, Terms, Trace, What};
use std::collections::BTreeMap;

/// Time that a node must have led before anything is expected of it, and the longest time without a
/// leader.
const LONG: Time = 5 * SECONDS;

/// Time that is shorter than any election timeout.
const AT_ONCE: Time = 100 * MILLIS;

/// Progress: if a majority is up at the end, one of these nodes leads. Its log contains every
/// message that was broadcast by a node that has not crashed since. If the log ends with an entry of the
/// leader's own term, all of it is committed. What it has committed is delivered at every node that is up.
///
/// It excuses a run that ends without a majority. It excuses entries of earlier terms that the leader
/// has not committed, because it may commit them only together with a new one. It also excuses a
/// leader that was elected in the last five seconds, unless leaders keep changing while a message waits.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn progress<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let end = End::of(trace)?;
    if 2 * end.up().count() <= trace.nodes as usize {
        return Ok(());
    }
    if end.last_led + LONG < end.at {
        return Err(Violation { explanation: end.without_leader(), records: Vec::new() });
    }
    let Some((leader, since)) = end.leader().filter(|(_, since)| since + LONG < end.at) else {
        return end.no_endless_elections();
    };
    let (State { log, term, .. }, since) = (&end.states[leader], ms(since));
    for (record, node, msg) in &end.broadcast {
        if !end.paused[*node] && !log.iter().any(|entry| entry.message == msg) {
            let explanation = format!(
                "node {leader} has been the leader since {since}, but its log lacks {msg}, which {node} broadcast"
            );
            return Err(Violation { explanation, records: vec![*record] });
        }
    }
    let is_due = log.last().is_some_and(|entry| entry.term == *term);
    let due = if is_due { log } else { end.states[leader].committed() };
    for node in end.up() {
        let state = &end.states[node];
        if !state.committed().starts_with(due) {
            let explanation = format!(
                "node {leader} has been the leader since {since} and its log has length {}, but the commit length at node {node} is still {} at the end",
                log.len(),
                state.committed().len()
            );
            return Err(Violation { explanation, records: vec![state.record] });
        }
    }
    let is_in_log = |text: String| due.iter().any(|entry| entry.message == text);
    let is_committed = |msg: &M| is_due || is_in_log(format!("{msg:?}"));
    all_delivered(trace, &end.up().collect::<Vec<_>>(), &is_committed)
}

/// No needless election: a candidate that hears from the leader of its term becomes a follower. It
/// does not copy the leader's log and remain a candidate, and it does not stand again at once because
/// of a timer that it had set before. As long as there are no faults, no node stands for election once
/// there has been a leader for five seconds.
pub fn no_needless_election<V: Terms>(trace: &Trace<V>) -> Verdict {
    // Candidates that became followers in the same term.
    let mut lost: PerNode<Option<State>> = PerNode::new(trace.nodes, None);
    let mut calm = Calm::default();
    at_every_change(trace, |moment| {
        calm.judge(trace, moment)?;
        let (node, before, now) = (moment.node, &moment.before, moment.now());
        let stands = now.role == "candidate";
        if let Some(then) = lost[node].take()
            && stands
            && now.at < then.at + AT_ONCE
            && waited_since(trace, node, &now).is_some_and(|since| since < then.at)
        {
            return Err(Violation {
                explanation: format!(
                    "node {node} learns at {} that it has lost the election in term {}, yet starts another one at {}",
                    ms(then.at),
                    then.term,
                    ms(now.at)
                ),
                records: vec![then.record, now.record],
            });
        }
        if before.role == "candidate" && now.term == before.term {
            if stands && !moment.keeps_log() && comes_from_leader(trace, moment) {
                return Err(Violation {
                    explanation: format!(
                        "node {node} copies a leader's log at {}, but is still a candidate in term {}",
                        ms(now.at),
                        now.term
                    ),
                    records: vec![before.record, now.record],
                });
            }
            if now.role == "follower" {
                lost[node] = Some(now);
            }
        }
        Ok(())
    })
}

/// The part of a run before the first fault.
#[derive(Default)]
struct Calm<'a> {
    /// State of the first leader.
    leader: Option<State<'a>>,
    /// Highest term so far.
    term: u64,
    /// Whether there has been a fault.
    is_over: bool,
}

impl<'a> Calm<'a> {
    fn judge<V: Terms>(&mut self, trace: &Trace<V>, moment: &Moment<'a>) -> Verdict {
        let now = moment.now();
        let is_new = now.term > self.term;
        self.term = self.term.max(now.term);
        if self.leader.is_none() && now.leads {
            self.leader = Some(now.clone());
        }
        let Some(leader) = &self.leader else { return Ok(()) };
        if self.is_over || !is_new || now.at <= leader.at + LONG {
            return Ok(());
        }
        self.is_over = !is_calm(&trace.records[..now.record as usize]);
        if self.is_over {
            return Ok(());
        }
        let explanation = format!(
            "node {} is elected in term {} at {} and no fault occurs, yet more than {} s later, at {}, node {} starts term {}",
            trace.records[leader.record as usize].node,
            leader.term,
            ms(leader.at),
            LONG / (1_000 * MILLIS),
            ms(now.at),
            moment.node,
            now.term
        );
        Err(Violation { explanation, records: vec![leader.record, now.record] })
    }
}

/// Time after which a packet counts as late.
const QUICK: Time = 50 * MILLIS;

/// Returns whether all nodes were up, and every packet arrived once and in time.
fn is_calm<V: Terms>(records: &[Record<V>]) -> bool {
    (0..records.len()).all(|index| match records[index].what {
        What::Receive { id, .. } => was_just_sent(&records[..index], id, records[index].at),
        What::Duplicate { .. }
        | What::Lose { .. }
        | What::Forge { .. }
        | What::Crash { .. }
        | What::Pause
        | What::Cut { .. }
        | What::Slow { .. }
        | What::Betray => false,
        _ => true,
    })
}

/// Returns whether the records send a packet shortly before this time.
fn was_just_sent<V: Terms>(mut records: &[Record<V>], packet: PacketId, now: Time) -> bool {
    while let [earlier @ .., last] = records
        && now <= last.at + QUICK
    {
        if matches!(last.what, What::Send { id, .. } if id == packet) {
            return true;
        }
        records = earlier;
    }
    false
}

/// Returns whether the node changed because of a packet from the leader of the same term.
fn comes_from_leader<V: Terms>(trace: &Trace<V>, moment: &Moment) -> bool {
    let Some(What::Receive { id, .. }) = cause(trace, moment.node, &moment.now()) else {
        return false;
    };
    let sender = &moment.states[id.from];
    sender.leads && sender.term == moment.now().term
}

/// Returns when the timer was set that led to this state, if a timer did.
fn waited_since<V: Terms>(trace: &Trace<V>, node: NodeId, now: &State) -> Option<Time> {
    let What::Timeout { timer, ordinal } = cause(trace, node, now)? else { return None };
    let set = trace.records[..now.record as usize].iter().rev().find(|record| {
        let What::SetTimer { timer: name, ordinal: setting, .. } = &record.what else {
            return false;
        };
        record.node == node && (name, setting) == (timer, ordinal)
    });
    set.map(|record| record.at)
}

/// Returns the event that led the node into this state.
fn cause<'a, V: Terms>(trace: &'a Trace<V>, node: NodeId, now: &State) -> Option<&'a What<V>> {
    let before = trace.records[..now.record as usize].iter().rev();
    let mut own = before.filter(|record| record.node == node).map(|record| &record.what);
    own.find(|what| {
        matches!(what, What::Request { .. } | What::Receive { .. } | What::Timeout { .. })
    })
}

/// Returns whether a timer is still running at this time, at the end of the run.
fn has_timer<V: Terms>(trace: &Trace<V>, at: Time) -> bool {
    let mut timers = Vec::new();
    for Record { node, what, .. } in &trace.records {
        match what {
            What::SetTimer { timer, due, .. } if *due > at => timers.push((node, timer)),
            What::CancelTimer { timer } => timers.retain(|it| *it != (node, timer)),
            What::Crash { .. } => timers.retain(|it| it.0 != node),
            _ => {}
        }
    }
    !timers.is_empty()
}

/// State at the end of a run.
struct End<'a> {
    at: Time,
    nodes: u32,
    /// Last observed state of each node.
    states: PerNode<State<'a>>,
    /// For each node that ever led, when it last became the leader.
    since: PerNode<Time>,
    /// Number of leaders that were elected after the last request or fault.
    elections: u32,
    /// Last time at which any node was seen to lead.
    last_led: Time,
    /// The number of candidates in each term since then.
    candidates: BTreeMap<u64, u32>,
    /// Broadcasts since the last crash of their node: the record, the node, and the message.
    broadcast: Vec<(u64, NodeId, String)>,
    /// Nodes that are down at the end.
    down: PerNode<bool>,
    /// Nodes that are paused at the end.
    paused: PerNode<bool>,
}

impl<'a> End<'a> {
    fn new(at: Time, nodes: u32) -> Self {
        End {
            at,
            nodes,
            states: PerNode::new(nodes, State::default()),
            since: PerNode::new(nodes, 0),
            elections: 0,
            last_led: 0,
            candidates: BTreeMap::new(),
            broadcast: Vec::new(),
            down: PerNode::new(nodes, false),
            paused: PerNode::new(nodes, false),
        }
    }

    fn of<V, M: Value>(trace: &'a Trace<V>) -> Result<Self, Violation>
    where
        V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
    {
        let at = trace.records.last().map_or(0, |record| record.at);
        // Without a timer, everything stays as it is.
        let at = if has_timer(trace, at) { at } else { at + 2 * LONG };
        let mut end = End::new(at, trace.nodes);
        let disturbed = trace.records.iter().rposition(|it| {
            matches!(
                it.what,
                What::Request { .. }
                    | What::Recover
                    | What::Resume
                    | What::Heal { .. }
                    | What::Slow { .. }
            )
        });
        at_every_change(trace, |moment| {
            let (node, before, now) = (moment.node, &moment.before, moment.now());
            if now.leads && !(before.leads && before.term == now.term) {
                end.since[node] = now.at;
                end.elections += u32::from(Some(now.record as usize) > disturbed);
            }
            if now.leads || before.leads {
                end.last_led = now.at;
                end.candidates.clear();
            }
            if now.role == "candidate" && now.term > before.term {
                *end.candidates.entry(now.term).or_default() += 1;
            }
            end.states[node] = now;
            Ok(())
        })?;
        for (index, record) in (0..).zip(&trace.records) {
            end.note(index, record.node, &record.what);
        }
        if end.leader().is_some() {
            end.last_led = at;
        }
        Ok(end)
    }

    fn note<V, M: Value>(&mut self, index: u64, node: NodeId, what: &What<V>)
    where
        V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
    {
        match what {
            What::Crash { .. } => {
                self.broadcast.retain(|(_, by, _)| *by != node);
                self.down[node] = true;
                self.paused[node] = false;
            }
            What::Recover => self.down[node] = false,
            What::Pause => self.paused[node] = true,
            What::Resume => self.paused[node] = false,
            What::Request { request: Broadcast { msg }, .. } => {
                self.broadcast.push((index, node, format!("{msg:?}")));
            }
            _ => {}
        }
    }

    /// Says since when no node has led, and whether split votes are the reason.
    fn without_leader(&self) -> String {
        let since = ms(self.last_led);
        let are_all_split =
            self.candidates.len() > 1 && self.candidates.values().all(|&count| count > 1);
        let reason = ". In every election, several nodes stand at once and split the votes";
        let reason = if are_all_split { reason } else { "" };
        format!("a majority is up, but no node leads from {since} until the end of the run{reason}")
    }

    /// Checks that a message has reached a log if many leaders have had the chance to append it.
    fn no_endless_elections(&self) -> Verdict {
        let entries = || self.states.0.iter().flat_map(|state| state.log.iter());
        for (record, node, msg) in self.broadcast.iter().filter(|_| self.elections > 5) {
            if !self.paused[*node] && entries().all(|entry| entry.message != msg) {
                let explanation =
                    format!("leaders keep changing, and none appends {msg} from {node}");
                return Err(Violation { explanation, records: vec![*record] });
            }
        }
        Ok(())
    }

    /// Returns the nodes that are up and not paused.
    fn up(&self) -> impl Iterator<Item = NodeId> {
        NodeId::all(self.nodes).filter(|node| !self.down[*node] && !self.paused[*node])
    }

    /// Returns the leader in the highest term among the nodes that are up, and when it became the
    /// leader.
    fn leader(&self) -> Option<(NodeId, Time)> {
        let leads = |node: &NodeId| self.states[*node].leads;
        let leader = self.up().filter(leads).max_by_key(|&node| self.states[node].term)?;
        Some((leader, self.since[leader]))
    }
}
