//! Searches in stages: the first one reaches a goal, and the next one starts there.
//!
//! Bugs that show late need long runs, and there are too many of them. Most of these begin alike: a
//! leader is elected, a value is written. So the first search can find such a beginning, and the
//! second one can start from it (as DSLabs does; Michael et al., EuroSys 2019).

use crate::shared::hash;
use crate::{Action, Bound, Condition, Explorable, Explored, GlobalState, Steps};
use stateright::Model;
use std::collections::BTreeSet;
use std::fmt;

/// Start of a search, and the run that leads there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Start<N: Explorable> {
    /// The run from the very beginning, without starts of nodes that make no free choice.
    pub run: Vec<Action<N>>,
    /// The state to which the run leads.
    pub situation: GlobalState<N>,
}

/// Selection of the states from which the search continues, among those that reach a goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goals {
    /// The first: the one with the shortest run, and among equally short runs the first in the
    /// order of actions.
    First,
    /// At most this number of states, in the same order.
    AtMost(u32),
    /// All states that are the first on their runs to reach the goal.
    All,
}

/// Error: no run reaches the goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unreached {
    /// The goal.
    pub goal: &'static str,
    /// Number of states visited.
    pub situations: u64,
    /// Bounds that cut the search off. If there are none, the goal cannot be reached.
    pub cut: Vec<Bound>,
}

impl fmt::Display for Unreached {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let Unreached { goal, situations, cut } = self;
        match cut.as_slice() {
            [] => write!(f, "{goal:?} holds in none of all {situations} states"),
            cut => write!(
                f,
                "{goal:?} holds in none of {situations} states; the search was cut off by {cut:?}"
            ),
        }
    }
}
impl std::error::Error for Unreached {}

impl<N: Explorable> Explored<N> {
    /// Returns the same system, with a search that starts where `holds` first holds. This is one
    /// stage of a search, and more can follow. Properties and bounds of the next stage can be set
    /// afterwards; bounds count from its start. The runs in reports still begin at the very
    /// beginning.
    ///
    /// Fails if no state within the bounds reaches the goal.
    pub fn reach(
        mut self,
        goal: &'static str,
        holds: Condition<N>,
        goals: Goals,
    ) -> Result<Self, Unreached> {
        self.cut.clear();
        let mut search = Breadth { known: BTreeSet::new(), visited: Vec::new(), work: 0 };
        let reached = search.reach(&self, holds, goals);
        if reached.is_empty() {
            let situations = search.visited.len() as u64;
            return Err(Unreached { goal, situations, cut: self.cuts() });
        }
        self.reached = reached;
        self.stages.push(goal);
        Ok(self)
    }

    /// Returns the starts of the search. Packets sent and timers expired are counted from there.
    pub(super) fn starts(&self) -> Vec<Start<N>> {
        let starts = if self.reached.is_empty() { self.beginnings() } else { self.reached.clone() };
        let fresh = |Start { run, situation }| {
            let (sent, timeouts) = (self.bounds.sent.map(|_| 0), self.timeouts);
            let situation = GlobalState { sent, timeouts, steps: Steps(0), ..situation };
            Start { run, situation: self.classed(situation) }
        };
        starts.into_iter().map(fresh).collect()
    }
}

impl<N: Explorable> Start<N> {
    /// Returns the start after one more step.
    pub(super) fn and(&self, explored: &Explored<N>, action: Action<N>) -> Self {
        let situation = explored.after(&self.situation, &action);
        let mut run = self.run.clone();
        run.extend((!action.is_plain_start()).then_some(action));
        Start { run, situation }
    }
}

/// Breadth-first search, in the order of actions.
struct Breadth<N: Explorable> {
    known: BTreeSet<u64>,
    visited: Vec<Visited<N>>,
    work: u64,
}
/// A state, with the index of the previous one and the action that led from there.
struct Visited<N: Explorable> {
    situation: GlobalState<N>,
    from: Option<(usize, Action<N>)>,
}

impl<N: Explorable> Breadth<N> {
    /// Returns the states that reach the goal, with their runs.
    fn reach(
        &mut self,
        explored: &Explored<N>,
        holds: Condition<N>,
        goals: Goals,
    ) -> Vec<Start<N>> {
        let most = match goals {
            Goals::First => 1,
            Goals::AtMost(most) => most as usize,
            Goals::All => usize::MAX,
        };
        let starts = explored.starts();
        for start in &starts {
            self.meet(explored, start.situation.clone(), None);
        }
        let (mut reached, mut place) = (Vec::new(), 0);
        while place < self.visited.len() && reached.len() < most {
            if holds(explored, &self.visited[place].situation) {
                reached.push(self.run(&starts, place));
            } else if explored.bounds.work.is_some_and(|most| self.work >= most) {
                explored.cut_by(Bound::Work);
                break;
            } else {
                self.go_on(explored, place);
            }
            place += 1;
        }
        reached
    }
    fn go_on(&mut self, explored: &Explored<N>, place: usize) {
        let now = self.visited[place].situation.clone();
        for (action, next) in explored.steps(&now) {
            self.work += 1;
            self.meet(explored, next, Some((place, action)));
        }
    }
    fn meet(
        &mut self,
        explored: &Explored<N>,
        situation: GlobalState<N>,
        from: Option<(usize, Action<N>)>,
    ) {
        if explored.within_boundary(&situation) && self.known.insert(hash(&situation)) {
            self.visited.push(Visited { situation, from });
        }
    }
    /// Returns the run that leads to this place.
    fn run(&self, starts: &[Start<N>], place: usize) -> Start<N> {
        let (mut met, mut steps) = (&self.visited[place], Vec::new());
        while let Some((from, action)) = &met.from {
            steps.push(action.clone());
            met = &self.visited[*from];
        }
        steps.reverse();
        let run = [run_to(starts, &met.situation), steps].concat();
        Start { run, situation: self.visited[place].situation.clone() }
    }
}

/// Returns the run that leads to this start.
pub(super) fn run_to<N: Explorable>(starts: &[Start<N>], at: &GlobalState<N>) -> Vec<Action<N>> {
    let start = starts.iter().find(|start| start.situation == *at);
    start.map_or_default(|start| start.run.clone())
}
