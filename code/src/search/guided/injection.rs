//! The faults that the search aims at a node that has just handled an event. Each stays within the run's menu.

use super::live::Live;
use super::observer::{Step, records};
use super::plan::Outage;
use crate::rng::Rng;
use contract::node::{MILLIS, NodeId, Time};
use simulator::pending::Pending;
use simulator::{Fault, Partitions, Rate};

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FaultKind {
    /// The node crashes, and is back before the packets in flight arrive.
    Restart,
    /// The node, another one or all crash, for any time.
    Crash,
    /// The node is cut off before its packets leave, and all other partitions end.
    Isolate,
    /// The node restarts, and the sender of its packet is cut off, so that it cannot repair what the node has forgotten.
    RestartAndCutSender,
    /// Any other partition begins, perhaps in one direction only.
    Cut,
    /// The node pauses.
    Pause,
    /// Timers expire early or late.
    Timer,
}

/// The links from each node of a group to each node of another.
type Direction = (Vec<NodeId>, Vec<NodeId>);

/// The way in which a fault has changed a run.
#[derive(PartialEq, Eq)]
pub(super) enum Changed {
    Future,
    /// The run must be played again up to here.
    Past,
}

/// One fault in the making.
pub(super) struct Injection<'a> {
    pub(super) live: &'a mut Live,
    pub(super) rng: &'a mut Rng,
    pub(super) step: &'a Step,
    /// The time at which it begins, a moment after the step.
    pub(super) begin: Time,
    /// The time at which it ends, unless it is ended sooner.
    pub(super) end: Time,
}

/// The number of recent packets among which those in flight are looked for.
const RECENT: usize = 24;

/// Takes one fault from those that are left. Returns false if there is none.
fn spend(left: &mut u32) -> bool {
    if *left == 0 {
        return false;
    }
    *left -= 1;
    true
}

impl Injection<'_> {
    /// Applies a fault, unless the menu or the step rules it out.
    pub(super) fn apply(&mut self, kind: FaultKind) -> Option<Changed> {
        let is_applied = match kind {
            FaultKind::Restart => return self.crash(vec![self.step.node], true),
            FaultKind::Crash => return self.crash_any(),
            FaultKind::Timer => return self.timer(),
            FaultKind::RestartAndCutSender => return self.restart_and_cut_sender(),
            FaultKind::Isolate => self.isolate(),
            FaultKind::Cut => self.cut(),
            FaultKind::Pause => self.pause(),
        };
        is_applied.then_some(Changed::Future)
    }

    fn begin(&mut self, outage: Outage) {
        self.live.plan().outages.push(Outage { begin: self.begin, end: self.end, ..outage });
    }

    fn is_lossy(&self) -> bool {
        self.live.plan.left.network.loss > Rate::NEVER
    }

    fn others(&mut self) -> Vec<NodeId> {
        self.live.simulator().nodes().filter(|it| *it != self.step.node).collect()
    }

    fn crash_any(&mut self) -> Option<Changed> {
        let (own, others) = (vec![self.step.node], self.others());
        let victims = match self.rng.below(5) {
            0 => [own, others].concat(),
            1 | 2 => vec![self.rng.pick(&others)?],
            _ => own,
        };
        let is_brief = self.rng.one_in(2);
        self.crash(victims, is_brief)
    }

    fn crash(&mut self, mut victims: Vec<NodeId>, is_brief: bool) -> Option<Changed> {
        victims.retain(|it| self.live.simulator().node(*it).is_some());
        if is_brief {
            self.end = self.end.min(self.begin + MILLIS / 2);
        }
        let (mut changed, mut endings) = (None, Vec::new());
        for node in victims.into_iter().take(self.live.plan.left.crashes as usize) {
            self.live.plan().left.crashes -= 1;
            if node == self.step.node
                && self.step.effects > 1
                && (self.step.exposed.is_some() || self.rng.one_in(5))
            {
                self.interrupt();
                changed = Some(Changed::Past);
            }
            self.live.fault(self.begin, Fault::Crash(node));
            changed.get_or_insert(Changed::Future);
            if self.live.plan.left.recovery {
                endings.push(self.live.fault(self.end, Fault::Recover(node)));
            }
        }
        if changed.is_some() {
            self.begin(Outage { endings, ..Outage::default() });
        }
        changed
    }

    /// Crashes the node between two effects of the step, or within its write.
    fn interrupt(&mut self) {
        let (plan, event) = (self.live.plan(), self.step.event.id());
        if self.rng.one_in(4) && spend(&mut plan.left.torn_writes) {
            plan.run.script.torn.insert(event, self.rng.below(16) as u32);
        } else {
            let random = 1 + self.rng.below(u64::from(self.step.effects) - 1);
            // A crash does most harm when the node has announced something that it has not stored yet.
            let done = match self.step.exposed {
                Some(exposed) if !self.rng.one_in(3) => exposed,
                _ => random as u32,
            };
            plan.run.script.crashes.insert(event, done);
        }
    }

    fn isolate(&mut self) -> bool {
        let (own, others) = (vec![self.step.node], self.others());
        if others.is_empty() {
            return false;
        }
        self.live.end_outages(self.begin - 1, |it| !it.links.is_empty());
        self.block(vec![(own.clone(), others.clone()), (others, own)], true);
        true
    }

    fn restart_and_cut_sender(&mut self) -> Option<Changed> {
        let Pending::Packet { from, .. } = self.step.event else { return None };
        if from == self.step.node {
            return None;
        }
        // The restart shortens `self.end`, but the partition needs the whole duration.
        let end = self.end;
        let changed = self.crash(vec![self.step.node], true)?;
        let others: Vec<_> = self.live.simulator().nodes().filter(|it| *it != from).collect();
        self.end = end;
        self.live.end_outages(self.begin - 1, |it| !it.links.is_empty());
        self.block(vec![(vec![from], others.clone()), (others, vec![from])], false);
        // The answer still reaches the sender, but its other packets do not arrive.
        let all = self.live.observer.packets.len();
        self.live.block(all.saturating_sub(RECENT)..self.step.sent.start);
        Some(changed)
    }

    fn cut(&mut self) -> bool {
        let (mut near, mut far) = (vec![self.step.node], self.others());
        let Some(one) = self.rng.pick(&far) else { return false };
        match self.rng.below(4) {
            0 => far = vec![one],
            1 => {}
            _ => {
                for _ in 0..(1 + self.rng.index(far.len())).min(far.len() - 1) {
                    near.push(far.remove(self.rng.index(far.len())));
                }
            }
        }
        let mut directions = vec![(near.clone(), far.clone()), (far, near)];
        if self.rng.one_in(4) {
            directions.remove(self.rng.index(2));
        }
        if self.rng.one_in(2) {
            self.live.end_outages(self.begin - 1, |it| !it.links.is_empty());
        }
        let is_at_once = !self.rng.one_in(3);
        self.block(directions, is_at_once);
        true
    }

    /// Blocks links, and if `is_at_once`, even the packets of the step. If the menu has no such partition left, a lossy
    /// network loses each packet instead, and a reliable one holds it for as long as the timing model allows.
    fn block(&mut self, directions: Vec<Direction>, is_at_once: bool) {
        let is_whole =
            directions[0].0.len() + directions[0].1.len() == self.live.simulator().nodes().count();
        let is_cut =
            is_whole && spend_partition(&mut self.live.plan().left.partitions, &directions);
        let mut outage = Outage { holds: !self.is_lossy(), ..Outage::default() };
        for (from, to) in directions {
            outage.links.extend(from.iter().flat_map(|a| to.iter().map(|b| (*a, *b))));
            if is_cut {
                self.live.fault(self.begin, Fault::Cut(from.clone(), to.clone()));
                outage.endings.push(self.live.fault(self.end, Fault::Heal(from, to)));
            }
        }
        self.begin(outage);
        if is_at_once {
            self.live.block(self.step.sent.clone());
        }
    }

    fn pause(&mut self) -> bool {
        if self.live.plan.left.pauses == 0 {
            return false;
        }
        self.live.plan().left.pauses -= 1;
        self.end = self.live.plan.left.synchrony.latest(self.begin, self.end);
        self.live.fault(self.begin, Fault::Pause(self.step.node));
        let endings = vec![self.live.fault(self.end, Fault::Resume(self.step.node))];
        self.begin(Outage { endings, ..Outage::default() });
        true
    }

    /// Moves running timers to the beginning or the end of the fault. The simulator keeps each within its range.
    fn timer(&mut self) -> Option<Changed> {
        let world = &*self.live.simulator();
        let running = world.agenda.iter().filter_map(|(_, it)| match it {
            Pending::Timer { cause, .. } if world.is_alive(it) => {
                Some((it.id(), records(world)[(*cause)? as usize].at))
            }
            _ => None,
        });
        let timers = self.rng.some(running.collect());
        if timers.is_empty() {
            return None;
        }
        let due = if self.rng.one_in(4) { self.end } else { self.begin };
        let spans = timers.into_iter().zip(due..).map(|((timer, set), due)| (timer, due - set));
        self.live.plan().run.script.timers.extend(spans);
        Some(Changed::Past)
    }
}

/// Takes a partition that cuts in these directions from those that are left.
fn spend_partition(left: &mut Partitions, directions: &[Direction]) -> bool {
    match directions {
        [(from, _)] if from.len() == 1 && left.cannot_send > 0 => spend(&mut left.cannot_send),
        [(_, to)] if to.len() == 1 && left.cannot_receive > 0 => spend(&mut left.cannot_receive),
        [_] => spend(&mut left.one_way),
        _ => spend(&mut left.symmetric) || spend(&mut left.flapping),
    }
}
