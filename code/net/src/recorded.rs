//! Merges the journals of all nodes into one trace of the simulator.
//!
//! Each node knows only its own events. Together they show which packet a node received, and which
//! packets were lost: those that were sent and never received. No journal records that a process
//! was killed. Its disk shows which of its last events count: an event whose changes are not on
//! disk never happened, because none of its effects left the node.

use crate::clock::Clock;
use crate::disk::{Disk, DiskOptions};
use crate::journal::{self, Entry};
use crate::server::stores;
use crate::wire::Real;
use contract::layer::{NodeId, Time};
use simulator::trace::Loss;
use simulator::{Fault, PacketId, Record, Trace, What};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// A recorded run of real processes.
#[derive(Debug)]
pub struct Recorded<N: Real> {
    /// Trace of the whole run.
    pub trace: Trace<N>,
    /// Crashes, recoveries and clocks of the nodes.
    pub faults: Vec<(Time, Fault)>,
    /// Node and fingerprint of its state after each event, in the order of the trace.
    pub states: Vec<(NodeId, u64)>,
}

/// One event at a node, or a crash.
struct Happened<N: Real> {
    at: Time,
    node: NodeId,
    /// The event, or nothing for a crash.
    entry: Option<Entry<N>>,
}

impl<N: Real> Recorded<N> {
    /// Reads the run whose nodes kept their files in `folder`.
    pub fn read(folder: &Path) -> Result<Self, String> {
        let nodes = super::cluster::processes::addresses_in(folder)?.len() as u32;
        let mut all = Vec::new();
        for node in NodeId::all(nodes) {
            all.extend(of_node::<N>(&folder.join(node.to_string()), node)?);
        }
        // The events of one node are in order already, each later than the one before.
        all.sort_by_key(|happened| (happened.at, happened.node));
        let cluster = fs::read_to_string(folder.join("cluster")).unwrap_or_default();
        let began = cluster.lines().nth(1).and_then(|began| began.parse().ok());
        let clock = Clock::new(began).local();
        let mut together = Together::new(nodes, &all);
        for node in NodeId::all(nodes) {
            together.record(0, node, None, What::Clock { clock });
            together.run.faults.push((0, Fault::Clock(node, clock)));
        }
        for happened in all {
            together.add(happened)?;
        }
        Ok(together.run)
    }
}

/// Reads the events of one node, without those that a crash undid.
fn of_node<N: Real>(folder: &Path, node: NodeId) -> Result<Vec<Happened<N>>, String> {
    let entries = journal::read::<N>(&folder.join("events"))?;
    let options = DiskOptions { sync: false, room: None };
    let (_, found) =
        Disk::open(&folder.join("stable"), options).map_err(|error| error.to_string())?;
    // For each start, the number of events whose changes are on disk.
    let mut kept: Vec<usize> = Vec::new();
    for entry in found.entries {
        match (stores::<N>(&entry)?, kept.last_mut()) {
            (None, _) => kept.push(0),
            (Some(stores), Some(kept)) => *kept += stores.len(),
            (Some(_), None) => return Err(format!("node {node} stored before it started")),
        }
    }
    let mut all: Vec<Happened<N>> = Vec::new();
    let (mut start, mut lost) = (None, None);
    for entry in entries {
        if start.is_some_and(|start| start < entry.incarnation) {
            let at = all.last().map_or(0, |last| last.at) + 1;
            all.push(Happened { at, node, entry: None });
        }
        start = Some(entry.incarnation);
        if start == lost {
            continue;
        }
        let kept = kept.get_mut(entry.incarnation as usize);
        let kept =
            kept.ok_or_else(|| format!("the disk of {node} does not know all its starts"))?;
        let stored = entry.records.iter().any(|what| matches!(what, What::Store { .. }));
        match kept.checked_sub(usize::from(stored)) {
            Some(rest) => *kept = rest,
            // The changes of this event are not on disk, so neither it nor any later event of this
            // start happened.
            None => {
                lost = start;
                continue;
            }
        }
        all.push(Happened { at: entry.at, node, entry: Some(entry) });
    }
    Ok(all)
}

/// Trace while it is merged. Packets and timers are renamed as in the simulator, which counts them
/// through all starts of a node.
struct Together<N: Real> {
    run: Recorded<N>,
    /// Number of times that each packet was received.
    came: BTreeMap<PacketId, u32>,
    /// For each packet that was sent: its new name, the records that caused its copies, and the
    /// number of copies received so far.
    sent: BTreeMap<PacketId, (PacketId, Vec<u64>, u32)>,
    links: BTreeMap<(NodeId, NodeId), u64>,
    /// For each timer: how often it was set, and the record of the last time.
    timers: BTreeMap<(NodeId, String), (u64, Option<u64>)>,
    requests: u32,
}

impl<N: Real> Together<N> {
    fn new(nodes: u32, all: &[Happened<N>]) -> Self {
        let mut came = BTreeMap::new();
        for entry in all.iter().filter_map(|happened| happened.entry.as_ref()) {
            if let Some(What::Receive { id, .. }) = entry.records.first() {
                *came.entry(*id).or_default() += 1;
            }
        }
        let run = Recorded { trace: Trace::new(nodes), faults: Vec::new(), states: Vec::new() };
        let (sent, links, timers) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        Together { run, came, sent, links, timers, requests: 0 }
    }

    fn record(&mut self, at: Time, node: NodeId, cause: Option<u64>, what: What<N>) -> u64 {
        self.run.trace.records.push(Record { at, node, cause, what });
        self.run.trace.records.len() as u64 - 1
    }

    fn add(&mut self, Happened { at, node, entry }: Happened<N>) -> Result<(), String> {
        let Some(entry) = entry else {
            self.record(at, node, None, What::Crash { after_effects: None, undone: Vec::new() });
            self.run.faults.push((at, Fault::Crash(node)));
            return Ok(());
        };
        let mut records = entry.records.into_iter();
        let Some(event) = records.next() else { return Ok(()) };
        if let What::Recover = event {
            self.run.faults.push((at, Fault::Recover(node)));
        }
        let (cause, event) = self.event(node, event)?;
        let event = self.record(at, node, cause, event);
        for what in records {
            self.effect(at, node, event, what);
        }
        self.run.states.push((node, entry.state));
        Ok(())
    }

    /// Returns the event with its new name, and the record that caused it.
    fn event(&mut self, node: NodeId, event: What<N>) -> Result<(Option<u64>, What<N>), String> {
        Ok(match event {
            What::Request { request, .. } => {
                self.requests += 1;
                (None, What::Request { ordinal: self.requests - 1, request })
            }
            What::Receive { id, packet } => {
                let (id, causes, copies) = self.sent.get_mut(&id).ok_or_else(|| {
                    format!(
                        "{node} has a packet of {} before that was sent: the clocks of their machines differ",
                        id.from
                    )
                })?;
                let copy = *copies;
                *copies += 1;
                let cause = causes.get(copy as usize).copied();
                (cause, What::Receive { id: PacketId { copy, ..*id }, packet })
            }
            What::Timeout { timer, .. } => {
                let (ordinal, cause) = self.timer(node, &timer);
                (*cause, What::Timeout { timer, ordinal: *ordinal })
            }
            other => (None, other),
        })
    }

    fn effect(&mut self, at: Time, node: NodeId, event: u64, what: What<N>) {
        match what {
            What::Send { id: old, packet } => {
                let ordinal = self.links.entry((node, old.to)).or_default();
                *ordinal += 1;
                let id = PacketId { ordinal: *ordinal, ..old };
                let sent = self.record(at, node, Some(event), What::Send { id, packet });
                let copies = self.came.get(&old).copied().unwrap_or(0);
                if copies == 0 {
                    self.record(at, node, Some(sent), What::Lose { id, why: Loss::Network });
                }
                let mut causes = vec![sent];
                for copy in 1..copies {
                    let what = What::Duplicate { id: PacketId { copy, ..id } };
                    causes.push(self.record(at, node, Some(sent), what));
                }
                self.sent.insert(old, (id, causes, 0));
            }
            What::SetTimer { timer, due, .. } => {
                let (ordinal, _) = self.timer(node, &timer);
                *ordinal += 1;
                let ordinal = *ordinal;
                let what = What::SetTimer { timer: timer.clone(), ordinal, due };
                let set = self.record(at, node, Some(event), what);
                self.timer(node, &timer).1 = Some(set);
            }
            other => {
                self.record(at, node, Some(event), other);
            }
        }
    }

    fn timer(&mut self, node: NodeId, name: &N::Timer) -> &mut (u64, Option<u64>) {
        self.timers.entry((node, format!("{name:?}"))).or_default()
    }
}
