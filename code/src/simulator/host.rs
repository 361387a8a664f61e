//! A simulated host: a node's state, stable storage, clock and timers.

use crate::Node;
use crate::agenda::Agenda;
use crate::clock::LocalClock;
use crate::pending::{CrashPoint, Pending};
use crate::random::number_of;
use contract::facts::{Fact, FactValue};
use contract::node::{NodeId, Time};
use std::collections::BTreeSet;

/// The number of timers that are found faster by a scan than by their numbers.
const FEW: usize = 32;
/// The number of texts in the facts of a node that are made faster than a copy of its state.
const FEW_TEXTS: usize = 8;

/// One node of a world.
#[derive(Clone, Debug)]
pub(crate) struct Host<N: Node> {
    /// The node as it was first built.
    pub(crate) fresh: N,
    /// State of the node; `None` while it is down.
    pub(crate) state: Option<N>,
    pub(crate) stable: N::Stable,
    pub(crate) clock: LocalClock,
    /// Events that were due during the current pause, each with its time; `None` if the node is not
    /// paused.
    pub(crate) missed: Option<Vec<(Time, Pending<N>)>>,
    /// Whether the node takes no part in the run, or has crashed for ever.
    pub(crate) absent: bool,
    /// Point at which the node crashes within its next event.
    pub(crate) crash_within: Option<CrashPoint>,
    /// Additional delay of its packets and timers.
    pub(crate) lag: Time,
    /// Whether the node is Byzantine.
    pub(crate) traitor: bool,
    facts: Vec<Fact>,
    /// The state that has these facts, if they are long.
    state_of_facts: Option<N>,
    /// Oldest first. A long run can have thousands.
    timers: Vec<Timer<N>>,
    /// The number and the position of each timer after the first [`FEW`].
    later_timers: BTreeSet<(u32, usize)>,
}

/// A timer that has been set at least once.
#[derive(Clone, Debug)]
struct Timer<N: Node> {
    name: N::Timer,
    /// Number of the name, for random draws.
    number: u32,
    /// Number of times that the timer has been set.
    ordinal: u64,
    running: bool,
}

impl<N: Node> Host<N> {
    pub(crate) fn new(node: N) -> Self {
        Host {
            state: Some(node.clone()),
            fresh: node,
            stable: N::Stable::default(),
            clock: LocalClock::default(),
            missed: None,
            absent: false,
            crash_within: None,
            lag: 0,
            traitor: false,
            facts: Vec::new(),
            state_of_facts: None,
            timers: Vec::new(),
            later_timers: BTreeSet::new(),
        }
    }

    /// Starts or restarts the timer. Returns its number for draws and how often it has been set.
    pub(crate) fn set_timer(&mut self, name: &N::Timer) -> (u32, u64) {
        let position = self.position_of(name).unwrap_or_else(|| {
            let number = number_of(name);
            if self.timers.len() >= FEW {
                self.later_timers.insert((number, self.timers.len()));
            }
            self.timers.push(Timer { name: name.clone(), number, ordinal: 0, running: false });
            self.timers.len() - 1
        });
        let timer = &mut self.timers[position];
        timer.running = true;
        timer.ordinal += 1;
        (timer.number, timer.ordinal)
    }

    /// Stops the timer. Returns whether it was running.
    pub(crate) fn stop_timer(&mut self, name: &N::Timer) -> bool {
        let timer = self.position_of(name).map(|position| &mut self.timers[position]);
        timer.is_some_and(|timer| std::mem::take(&mut timer.running))
    }

    /// Returns whether the timer is running and has not been set again since.
    pub(crate) fn is_running(&self, name: &N::Timer, ordinal: u64) -> bool {
        let timer = self.position_of(name).map(|position| &self.timers[position]);
        timer.is_some_and(|timer| timer.running && timer.ordinal == ordinal)
    }

    fn position_of(&self, name: &N::Timer) -> Option<usize> {
        let early = self.timers.iter().take(FEW).position(|timer| timer.name == *name);
        if early.is_some() || self.later_timers.is_empty() {
            return early;
        }
        let number = number_of(name);
        let candidates = self.later_timers.range((number, 0)..=(number, usize::MAX));
        candidates.map(|&(_, position)| position).find(|&it| self.timers[it].name == *name)
    }

    /// Returns the facts about the node if they have changed since the last call.
    ///
    /// Facts are texts, which take long to make. So long ones are made only if the state has
    /// changed.
    pub(crate) fn new_facts(&mut self) -> Option<Vec<Fact>> {
        let state = self.state.as_ref()?;
        if self.state_of_facts.as_ref() == Some(state) {
            return None;
        }
        let facts = state.facts();
        // A few short facts take less time than a copy of the state, which may grow with the run.
        let is_long = facts.iter().map(texts_in).sum::<usize>() > FEW_TEXTS;
        self.state_of_facts = is_long.then(|| state.clone());
        if facts == self.facts {
            return None;
        }
        self.facts = facts;
        Some(self.facts.clone())
    }

    /// Discards the memory and the timers. Events from a pause return to the agenda and find the
    /// node down.
    pub(crate) fn crash(&mut self, agenda: &mut Agenda<Pending<N>>) {
        self.state = None;
        self.crash_within = None;
        self.facts.clear();
        self.state_of_facts = None;
        for timer in &mut self.timers {
            timer.running = false;
        }
        self.resume(agenda);
    }

    /// Ends a pause. Returns whether there was one. The missed events keep their order and come
    /// before events that are due now.
    pub(crate) fn resume(&mut self, agenda: &mut Agenda<Pending<N>>) -> bool {
        let Some(missed) = self.missed.take() else { return false };
        for (due, pending) in missed {
            agenda.enter(due, pending);
        }
        true
    }
}

/// Returns the number of texts in a fact. A long text counts as several.
fn texts_in(fact: &Fact) -> usize {
    /// The length of a word or a name.
    const SHORT: usize = 16;
    match &fact.value {
        FactValue::Number(_) => 0,
        FactValue::Text(text) => text.len().div_ceil(SHORT),
        FactValue::List(texts) => texts.len(),
    }
}

impl<N: Node> crate::World<N> {
    /// Returns a node as it was first built.
    pub fn node_as_built(&self, node: NodeId) -> &N {
        &self.hosts[node.0 as usize].fresh
    }
    /// Returns the clock of a node.
    pub fn clock_of_node(&self, node: NodeId) -> LocalClock {
        self.hosts[node.0 as usize].clock
    }
}
