//! Systematic variations of a run: every possible fault instead of some random ones.
//!
//! Most timing bugs need only one message that is late, lost or duplicated, or one crash (TaxDC:
//! Leesatapornwongsa and others 2016), so all runs with one change are tried before any with two.

mod places;

use contract::model::{Links, Nodes};
use contract::node::{MILLIS, NodeId, Time};
pub use places::crash_points;
use places::{Arrival, gaps_after, sent};
use scenarios::{Run, Scenario};
use simulator::event::{EventId, PacketId};
use simulator::fault::Fault;
use simulator::script::Fate;
use simulator::trace::{Text, Trace};
use std::collections::VecDeque;
use std::fmt;

/// Changes of a run to enumerate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Systematic {
    /// Maximum number of changes in a run, each of a different packet or event.
    pub changes: u32,
    /// Delays every packet that arrives: it arrives after each later event of its receiver.
    pub delays: bool,
    /// Loses every packet; and delivers a second copy of it, at once and after each later event of
    /// its receiver.
    pub losses: bool,
    /// Crashes every node at every point, with a recovery after each of these times; `None` stands
    /// for no recovery.
    pub crashes: Vec<Option<Time>>,
    /// Maximum number of runs.
    pub most: usize,
}

/// Change of a run.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RunChange {
    /// Gives this fate to a packet.
    Packet(PacketId, Fate),
    /// Crashes the node within an event, after this number of effects, with a recovery after this
    /// time.
    Crash(NodeId, EventId, u32, Option<Time>),
}

impl fmt::Display for RunChange {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let ms = properties::ms;
        match self {
            RunChange::Packet(packet, Fate::Lost) => write!(f, "{packet} is lost"),
            RunChange::Packet(packet, Fate::After(times) | Fate::At(times)) => {
                let times: Vec<_> = times.iter().map(|&time| ms(time)).collect();
                let comes = if times.len() == 1 { "is delayed and arrives" } else { "arrives" };
                write!(f, "{packet} {comes} at {}", times.join(" and at "))
            }
            RunChange::Crash(node, event, done, back) => {
                write!(f, "{node} crashes during {event}, after {done} of its effects")?;
                if let Some(back) = back {
                    write!(f, ", and recovers {} later", ms(*back))?;
                }
                Ok(())
            }
        }
    }
}

/// Run with its changes from the original run.
#[derive(Clone, Debug)]
pub struct Variation {
    /// The run.
    pub run: Run,
    /// The changes, in the order in which they happen.
    pub changes: Vec<RunChange>,
    /// Index of the record from which the last change matters.
    onset: Option<usize>,
}

/// Runs that [`Systematic`] enumerates: first the original run, then all with one change, then all
/// with two, and so on.
pub struct Variations<'a> {
    plan: Systematic,
    scenario: &'a Scenario,
    /// The next runs.
    ready: VecDeque<Variation>,
    /// Runs that were returned and will get one more change.
    parents: VecDeque<Variation>,
    given: usize,
    cut_off: bool,
}

/// Maximum number of later events of the receiver by which a packet is delayed.
const MOST_EVENTS: usize = 40;
/// Maximum number of packets to change in one run.
const MOST_PACKETS: usize = 40;

impl Systematic {
    /// Returns all changes within the model of the scenario. If nodes can recover, they do so at
    /// once, before the packets in flight arrive, or half a second later.
    pub fn of(scenario: &Scenario, changes: u32) -> Self {
        let back = [MILLIS, 500 * MILLIS].map(Some);
        Systematic {
            changes,
            delays: true,
            losses: scenario.model.links >= Links::FairLoss,
            crashes: match scenario.model.nodes {
                Nodes::CrashStop => vec![None],
                Nodes::CrashRecovery | Nodes::Byzantine => back.to_vec(),
            },
            most: usize::MAX,
        }
    }

    /// Returns only crashes, with a recovery after the time `back`.
    pub fn crashes(changes: u32, back: Time) -> Self {
        let (delays, losses, crashes) = (false, false, vec![Some(back)]);
        Systematic { changes, delays, losses, crashes, most: usize::MAX }
    }

    /// Limits the number of runs to `most`.
    pub fn at_most(self, most: usize) -> Self {
        Systematic { most, ..self }
    }

    /// Returns the variations of this run, in a fixed order, each once.
    ///
    /// The second change applies to the run with the first change, and happens later. A packet is
    /// changed only once, and only if it would arrive exactly once. Faults aimed at a leader strike
    /// the nodes that were leaders in the given run.
    pub fn of_run<'a>(&self, scenario: &'a Scenario, run: &Run) -> Variations<'a> {
        let first = Variation { run: run.clone(), changes: Vec::new(), onset: None };
        Variations {
            plan: self.clone(),
            scenario,
            ready: [first].into(),
            parents: VecDeque::new(),
            given: 0,
            cut_off: false,
        }
    }

    /// Returns the runs with one more change than this one, and whether some were left out. After the first `needed`
    /// runs, some may be missing.
    fn expand(
        &self,
        scenario: &Scenario,
        parent: &Variation,
        needed: usize,
    ) -> Result<Expanded, String> {
        let nodes = scenario.parameters(&parent.run.parameters)?.nodes();
        let (run, trace, is_finished) = settled(scenario, &parent.run, nodes)?;
        let parent = &Variation { run, ..parent.clone() };
        let mut expanded = Expanded { runs: VecDeque::new(), cut_off: !is_finished };
        if expanded.cut_off {
            return Ok(expanded);
        }
        // Changes are added in order of time, so that each combination is enumerated once.
        let is_new = |onset: usize| parent.onset.is_none_or(|last| onset > last);
        let decided = &parent.run.script;
        let mut changes: Vec<(usize, RunChange)> = Vec::new();
        let sent = sent(&trace, |id| !decided.fates.contains_key(&id));
        let sent = sent.filter(|(index, _)| is_new(*index) && (self.delays || self.losses));
        for (i, (index, id)) in sent.enumerate() {
            if i == MOST_PACKETS || changes.len() > needed {
                expanded.cut_off = true;
                break;
            }
            let (of_packet, cut_off) = self.of_packet(scenario, &parent.run, &trace, id)?;
            expanded.cut_off |= cut_off;
            changes.extend(of_packet.into_iter().map(|fate| (index, RunChange::Packet(id, fate))));
        }
        for (index, event, node, done) in crash_points(&trace, &parent.run.plan(nodes)) {
            if is_new(index) && !decided.crashes.contains_key(&event) {
                let crash = |&back| (index, RunChange::Crash(node, event.clone(), done, back));
                changes.extend(self.crashes.iter().map(crash));
            }
        }
        changes.sort_by_key(|(onset, _)| *onset);
        for (onset, change) in changes {
            let at = trace.records[onset].at;
            expanded.runs.push_back(parent.with(change, onset, at, nodes));
        }
        Ok(expanded)
    }

    /// Returns all possible fates of a packet, and whether some were left out.
    fn of_packet(
        &self,
        scenario: &Scenario,
        run: &Run,
        trace: &Trace<Text>,
        id: PacketId,
    ) -> Result<(Vec<Fate>, bool), String> {
        let Some(arrival) = Arrival::of(trace, id) else { return Ok((Vec::new(), false)) };
        let (mut fates, mut cut_off) = (Vec::new(), false);
        if self.losses && arrival.is_received {
            fates.push(Fate::Lost);
        }
        if self.delays {
            // Until it arrives, a late packet has the same effect as a lost one.
            let mut lost = run.clone();
            lost.script.fates.insert(id, Fate::Lost);
            let mut world = scenario.open(&lost)?;
            // A run without end has gaps, too.
            let _ = lost.finish(&mut *world);
            let gaps = gaps_after(&world.trace(), id.to, arrival.at);
            // Arriving in the first gap makes no difference, unless another event comes in between.
            let other = gaps.iter().skip(usize::from(!arrival.is_followed_at_once));
            fates.extend(other.take(MOST_EVENTS).flatten().map(|&at| Fate::At(vec![at])));
            cut_off |= gaps.len() > MOST_EVENTS;
        }
        if self.losses && arrival.is_received {
            let gaps = gaps_after(trace, id.to, arrival.at);
            let again = gaps.iter().take(MOST_EVENTS).flatten();
            fates.extend(again.map(|&at| Fate::At(vec![arrival.at, at])));
            cut_off |= gaps.len() > MOST_EVENTS;
        }
        Ok((fates, cut_off))
    }
}

/// Returns the run with its trace, and whether it could be finished. Faults aimed at a leader are replaced by those that
/// they became. Only then does every recovery have a name, and further changes do not move the faults to other nodes.
fn settled(scenario: &Scenario, run: &Run, nodes: u32) -> Result<(Run, Trace<Text>, bool), String> {
    let (plan, mut run) = (run.plan(nodes), run.clone());
    if plan.iter().any(|(_, fault)| matches!(fault, Fault::AtLeader(..))) {
        run.script = run.script.settled(&run.played_trace(scenario)?, plan);
    }
    let mut world = scenario.open(&run)?;
    let is_finished = run.finish(&mut *world).is_ok();
    Ok((run, world.trace(), is_finished))
}

/// Runs with one more change.
struct Expanded {
    runs: VecDeque<Variation>,
    cut_off: bool,
}

impl Variation {
    /// Returns the run with one more change, which matters from the record `onset` at time `at`.
    fn with(&self, change: RunChange, onset: usize, at: Time, nodes: u32) -> Variation {
        let mut run = self.run.clone();
        match &change {
            RunChange::Packet(packet, fate) => {
                run.script.fates.insert(*packet, fate.clone());
            }
            RunChange::Crash(node, event, done, back) => {
                let mut faults = run.plan(nodes);
                faults.extend(back.map(|back| (at.saturating_add(back), Fault::Recover(*node))));
                run.script.faults = Some(faults);
                run.script.crashes.insert(event.clone(), *done);
            }
        }
        let changes = self.changes.iter().cloned().chain([change]).collect();
        Variation { run, changes, onset: Some(onset) }
    }
}

impl Variations<'_> {
    /// Returns whether runs were left out: there were more than the maximum, one of them had too
    /// many packets or events to change each, or one did not end.
    pub fn cut_off(&self) -> bool {
        self.cut_off
    }

    /// Returns the number of runs with at most one change, including the original run. It is known
    /// before they are executed, whereas the number of runs with more changes is not.
    pub fn with_one_change(&self) -> Result<usize, String> {
        let first = self.ready.iter().chain(&self.parents).find(|run| run.changes.is_empty());
        if let Some(first) = first
            && self.plan.changes > 0
        {
            return Ok(1 + self.plan.expand(self.scenario, first, usize::MAX)?.runs.len());
        }
        Ok(self.ready.len())
    }
}

impl Iterator for Variations<'_> {
    type Item = Result<Variation, String>;

    fn next(&mut self) -> Option<Self::Item> {
        while self.ready.is_empty() {
            let parent = self.parents.pop_front()?;
            match self.plan.expand(self.scenario, &parent, self.plan.most - self.given) {
                Ok(Expanded { runs, cut_off }) => {
                    self.ready = runs;
                    self.cut_off |= cut_off;
                }
                Err(error) => return Some(Err(error)),
            }
        }
        if self.given == self.plan.most {
            self.cut_off = true;
            return None;
        }
        let next = self.ready.pop_front()?;
        self.given += 1;
        if next.changes.len() < self.plan.changes as usize {
            self.parents.push_back(next.clone());
        }
        Some(Ok(next))
    }
}
