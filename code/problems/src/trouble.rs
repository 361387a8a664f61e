//! Finds the times at which something holds the nodes up.
//!
//! A run is finite, so "eventually" needs a deadline. A student chooses timers freely, so chance must not make a correct
//! design miss it: only time without any loss, outage or long delay counts.

use distsys::layer::{NodeId, SECONDS, Time};
use distsys::scenarios::SLOW;
use distsys::sim::trace::{Loss, Terms};
use distsys::sim::{PacketId, Record, Trace, What};
use std::collections::BTreeMap;

/// The time at the end of a run that must be free of trouble. It is less than that for which every run goes on.
const LAST_CHANCE: Time = 8 * SECONDS;
/// The least [`settling_time`]. The generator widens a longer gap between requests if the timers are slow.
pub(crate) const SETTLING: Time = 25 * SECONDS;

/// Returns the time without trouble in which news must reach every node: 25 seconds, or a dozen of the longest timers.
pub(crate) fn settling_time<V: Terms>(trace: &Trace<V>) -> Time {
    let timers = trace.records.iter().filter_map(|record| match record.what {
        What::SetTimer { due, .. } => Some(due - record.at),
        _ => None,
    });
    SETTLING.max(timers.max().unwrap_or(0).saturating_mul(12))
}

/// Something that has begun, and holds the nodes up if it lasts.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Open {
    Packet(PacketId),
    /// A timer, by the place of its name in [`Reader::timers`].
    Timer(NodeId, usize),
    Cut(NodeId, NodeId),
    Pause(NodeId),
}

/// A time of trouble, with the node that it stops, if it is not the network's.
struct Span {
    from: Time,
    to: Time,
    node: Option<NodeId>,
}

/// All trouble in a run.
pub(crate) struct Trouble {
    spans: Vec<Span>,
    /// The time of the last record, or of the next timeout if the nodes are only waiting for a slow timer.
    pub(crate) end: Time,
    /// Whether no packet is in flight and no timer is set, so that nothing more can happen.
    pub(crate) is_still: bool,
}

/// Goes through the records of a trace whose timers have the type `T`.
struct Reader<'a, T> {
    spans: Vec<Span>,
    /// The time from which each of these is trouble.
    open: BTreeMap<Open, Time>,
    sent: BTreeMap<PacketId, Time>,
    timers: Vec<&'a T>,
    /// The longest delay of a packet that is no trouble.
    slow: Time,
}

impl<'a, T: PartialEq> Reader<'a, T> {
    fn read<V: Terms<Timer = T>>(&mut self, &Record { at, node, ref what, .. }: &'a Record<V>) {
        match what {
            What::Send { id, .. } => {
                self.sent.insert(*id, at);
                self.begin(Open::Packet(*id), at + self.slow);
            }
            What::Lose { id, why } => {
                self.close(&Open::Packet(*id), at);
                // A node that stays down loses packets for ever. Each guarantee says which nodes must be up.
                if !matches!(why, Loss::Down) {
                    self.spans.push(Span { from: at, to: at, node: None });
                }
            }
            What::Receive { id, .. } => self.receive(*id, at),
            What::SetTimer { timer, due, .. } => {
                let timer = self.timer(node, timer);
                self.close(&timer, at);
                self.begin(timer, *due);
            }
            What::Timeout { timer, .. } | What::CancelTimer { timer } => {
                let timer = self.timer(node, timer);
                self.close(&timer, at);
            }
            What::Cut { to } => self.begin(Open::Cut(node, *to), at),
            What::Heal { to } => self.close(&Open::Cut(node, *to), at),
            What::Pause => self.begin(Open::Pause(node), at),
            What::Resume => self.close(&Open::Pause(node), at),
            // Any timer of a node that is slow at some point may be late, and the trace does not say which.
            What::Slow { .. } => self.spans.push(Span { from: 0, to: Time::MAX, node: Some(node) }),
            What::Crash { .. } => {
                self.open.retain(|it, _| !matches!(it, Open::Timer(its, _) if *its == node));
                self.interrupt(node, at);
            }
            What::Recover => self.interrupt(node, at),
            _ => {}
        }
    }

    fn begin(&mut self, it: Open, from: Time) {
        self.open.entry(it).or_insert(from);
    }

    fn close(&mut self, it: &Open, to: Time) {
        let from = self.open.remove(it).filter(|from| *from < to);
        self.spans.extend(from.map(|from| Span { from, to, node: it.node() }));
    }

    fn receive(&mut self, id: PacketId, to: Time) {
        self.close(&Open::Packet(id), to);
        let from = self.sent.get(&PacketId { copy: 0, ..id }).copied().unwrap_or(to);
        self.spans.extend((to - from > self.slow).then_some(Span { from, to, node: None }));
    }

    fn interrupt(&mut self, node: NodeId, at: Time) {
        self.close(&Open::Pause(node), at);
        self.spans.push(Span { from: at, to: at, node: Some(node) });
    }

    fn timer(&mut self, node: NodeId, name: &'a T) -> Open {
        let known = self.timers.iter().rposition(|it| *it == name);
        let place = known.unwrap_or(self.timers.len());
        self.timers.extend(known.is_none().then_some(name));
        Open::Timer(node, place)
    }
}

impl Trouble {
    /// Reads a trace. A packet is trouble if it takes longer than `slow`.
    pub(crate) fn of<V: Terms<Timer: PartialEq>>(trace: &Trace<V>, slow: Time) -> Self {
        let (open, sent) = (BTreeMap::new(), BTreeMap::new());
        let mut reader = Reader { spans: Vec::new(), open, sent, timers: Vec::new(), slow };
        for record in &trace.records {
            reader.read(record);
        }
        let Reader { mut spans, open, .. } = reader;
        let end = trace.records.last().map_or(0, |it| it.at);
        let lasting = open.iter().filter(|(_, from)| **from <= end);
        spans.extend(lasting.map(|(it, &from)| Span { from, to: end, node: it.node() }));
        // Otherwise a design with slow timers would never be judged. A verdict waits for these timers.
        let next = open.values().copied().min().filter(|next| *next > end + SLOW);
        Trouble { spans, end: next.unwrap_or(end), is_still: open.is_empty() }
    }

    /// Returns whether there is no trouble between these times.
    pub(crate) fn is_calm(&self, from: Time, to: Time) -> bool {
        self.spans.iter().all(|it| it.to < from || it.from > to)
    }

    /// Returns the time from which a node has run without trouble of its own, up to the time `to`.
    pub(crate) fn is_running_since(&self, node: NodeId, to: Time) -> Time {
        let own = self.spans.iter().filter(|it| it.node == Some(node) && it.from <= to);
        own.map(|it| it.to.min(to)).max().unwrap_or(0)
    }

    /// Returns whether more time would not help nodes that have yet to do something at the end of the run.
    pub(crate) fn has_left_time(&self) -> bool {
        let from = self.end.checked_sub(LAST_CHANCE);
        self.is_still || from.is_some_and(|from| self.is_calm(from, self.end))
    }
}

impl Open {
    fn node(&self) -> Option<NodeId> {
        match *self {
            Open::Timer(node, _) | Open::Pause(node) => Some(node),
            Open::Packet(_) | Open::Cut(..) => None,
        }
    }
}
