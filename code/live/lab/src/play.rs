//! What happens in a state.

use crate::labs::Chapter;
use crate::state::{Hand, State};
use distsys::node::Time;
use distsys::scenarios::{AnyWorld, Guarantee, Run, Scenario};
use distsys::sim::hand::{Move, PendingEvent};
use distsys::sim::{Fault, Rate, Text, Trace};
use distsys::spec::Violation;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

/// A run that has more records than this is broken off, so that no address keeps a page busy. It bounds the events, too: each
/// leaves a record, but for those that a paused node misses, and they come again.
const MOST_RECORDS: usize = 8_000;
/// The same for labs in which readers type: their text is part of the run, and must not be lost.
const MOST_RECORDS_TYPED: usize = 200_000;

thread_local! {
    /// The last runs that were played: a page asks several times about the same run.
    static LAST: RefCell<VecDeque<(State, Rc<Played>)>> = const { RefCell::new(VecDeque::new()) };
}

/// Number of runs to remember, because two can stand side by side.
const REMEMBERED: usize = 2;

fn remember(state: State, played: &Rc<Played>) {
    LAST.with_borrow_mut(|last| {
        last.push_front((state, Rc::clone(played)));
        last.truncate(REMEMBERED);
    });
}

/// A state, played.
#[derive(Clone, Debug)]
pub struct Played {
    /// The part of the trace that is shown.
    pub trace: Trace<Text>,
    /// The whole trace; of a text that readers type, only the beginning.
    pub whole: Trace<Text>,
    /// The final text at each node, if readers type a text.
    pub texts: Vec<String>,
    /// How many records the whole run has.
    pub records: usize,
    /// How many events it took.
    pub events: usize,
    /// The guarantees, each with where it is broken.
    pub verdicts: Vec<(Guarantee, Option<Violation>)>,
    /// Whether the run has ended, so that liveness was judged.
    pub over: bool,
    /// The possible next events, in a run by hand.
    pub pending: Vec<PendingEvent>,
    /// Whether anything is guaranteed: the run stayed within the model of the algorithm.
    pub promised: bool,
    /// Why the run could not be finished, if so.
    pub trouble: Option<String>,
    /// The time at the end.
    pub now: Time,
}

impl State {
    /// Plays the state, or says why it cannot be.
    pub fn play(&self, chapter: &Chapter) -> Result<Played, String> {
        let played = self.play_as(&self.scenario(&self.run.subject, chapter)?, chapter)?;
        Ok(Rc::unwrap_or_clone(played))
    }

    /// Plays the run with this scenario in the place of its own, unless that was done just now.
    pub(crate) fn play_as(
        &self,
        scenario: &Scenario,
        chapter: &Chapter,
    ) -> Result<Rc<Played>, String> {
        let state = self.played_as(scenario.name);
        let known = LAST.with_borrow(|last| {
            last.iter().find(|(known, _)| *known == state).map(|(_, played)| Rc::clone(played))
        });
        if let Some(played) = known {
            return Ok(played);
        }
        let played = Rc::new(self.play_anew(scenario, chapter)?);
        remember(state, &played);
        Ok(played)
    }

    /// Returns the part of the state on which a run of this scenario depends.
    fn played_as(&self, scenario: &str) -> State {
        let mut state = State { beside: None, everything: false, ..self.clone() };
        state.run.subject = scenario.to_string();
        state
    }

    /// Returns the state at the time at which all typed text has arrived. Text that is typed next comes later.
    pub(crate) fn settled(mut self, chapter: &Chapter) -> Result<State, String> {
        let played = self.play_as(&self.scenario(&self.run.subject, chapter)?, chapter)?;
        if let Some(trouble) = &played.trouble {
            return Err(trouble.clone());
        }
        if let (Some(typed), None) = (&mut self.typed, &self.hand) {
            typed.now = played.now;
            remember(self.played_as(&self.run.subject), &played);
        }
        Ok(self)
    }

    fn play_anew(&self, scenario: &Scenario, chapter: &Chapter) -> Result<Played, String> {
        let lab = chapter.lab(&self.lab)?;
        let run = self.run_of(scenario);
        let mut world = opened(&run, scenario)?;
        if self.typed.is_some() {
            world.limit(MOST_RECORDS_TYPED);
        }
        let by_hand = self.hand.as_ref().is_some_and(|hand| !hand.rest);
        let (now, trouble) = match self.go_on(&run, &mut *world) {
            Ok(now) => (now, None),
            Err(trouble) => (world.now(), Some(trouble)),
        };
        let ended = !by_hand && self.typed.is_none();
        let apart = self.hand.as_ref().is_some_and(Hand::keeps_apart);
        let over = trouble.is_none() && !apart && (ended || world.pending().is_empty());
        let mut verdicts = world.verdicts(over);
        let pending = if by_hand { world.pending() } else { Vec::new() };
        let mut whole = match self.typed {
            None => world.trace(),
            Some(_) => world.beginning(DRAWN_IF_BROKEN),
        };
        if let Some(typed) = &self.typed {
            typed.restore(&mut whole);
            for violation in verdicts.iter_mut().filter_map(|(_, violation)| violation.as_mut()) {
                violation.explanation = typed.debugged(&violation.explanation);
            }
        }
        Ok(Played {
            trace: shown(&whole, lab.until, by_hand, &verdicts),
            texts: if lab.typed { self.texts(&*world, whole.nodes) } else { Vec::new() },
            whole,
            records: world.records(),
            events: world.moves().len(),
            verdicts,
            over,
            pending,
            promised: self.healed(run).stays_within(scenario)?,
            trouble,
            now,
        })
    }

    /// Plays the run as this state describes it, and returns the time afterwards, or the reason why this is impossible.
    fn go_on(&self, run: &Run, world: &mut dyn AnyWorld) -> Result<Time, String> {
        if let Some(hand) = &self.hand {
            hand.play(world)?;
            if !hand.rest {
                return Ok(world.now());
            }
        }
        let ended = match &self.typed {
            Some(typed) => typed.settle(world),
            None => run.finish(world).map(|()| world.now()),
        };
        let most = if self.typed.is_some() { MOST_RECORDS_TYPED } else { MOST_RECORDS };
        if world.records() <= most {
            return ended;
        }
        let events = world.moves().len();
        Err(format!("This run is too long for a page, and was broken off after {events} events."))
    }

    /// The run, of this scenario. Where a reader is the network from the start, it loses and doubles nothing by itself.
    pub(crate) fn run_of(&self, scenario: &Scenario) -> Run {
        let mut run = Run { subject: scenario.name.to_string(), ..self.run.clone() };
        if self.hand.as_ref().is_some_and(|hand| hand.after == 0) {
            let network = &mut run.faults.network;
            (network.loss, network.duplication) = (Rate::NEVER, Rate::NEVER);
        }
        run
    }
}

/// The world of a run, before anything has happened.
pub(crate) fn opened(run: &Run, scenario: &Scenario) -> Result<Box<dyn AnyWorld>, String> {
    let mut world = scenario.open(run)?;
    world.limit(MOST_RECORDS);
    Ok(world)
}

impl Hand {
    /// Repeats the reader's moves. A move that is no longer possible ends this with an error.
    pub(crate) fn play(&self, world: &mut dyn AnyWorld) -> Result<(), String> {
        for _ in 0..self.after {
            if world.play(Move::Next).is_err() || world.records() > MOST_RECORDS {
                break;
            }
        }
        self.moves.iter().try_for_each(|action| world.play(action.clone()))
    }

    /// Whether the reader has left a link cut or a node paused. Guarantees about the end of a run hold only after that
    /// is over.
    fn keeps_apart(&self) -> bool {
        let mut apart = Vec::new();
        for action in &self.moves {
            let Move::Fault(fault) = action else { continue };
            let ended = match fault {
                Fault::Cut(..) | Fault::Pause(_) => {
                    apart.push(fault.clone());
                    continue;
                }
                Fault::Heal(from, to) => Fault::Cut(from.clone(), to.clone()),
                Fault::Resume(node) | Fault::Crash(node) => Fault::Pause(*node),
                _ => continue,
            };
            if let Some(place) = apart.iter().position(|begun| *begun == ended) {
                apart.remove(place);
            }
        }
        !apart.is_empty()
    }
}

/// The most records that are drawn of a run that was not played by hand.
const DRAWN: usize = 400;
/// The most that are drawn to show where a guarantee is broken.
const DRAWN_IF_BROKEN: usize = 500;

/// The beginning of the run, as far as the lab shows it; and on to where a guarantee is broken.
fn shown(
    whole: &Trace<Text>,
    until: u64,
    by_hand: bool,
    verdicts: &[(Guarantee, Option<Violation>)],
) -> Trace<Text> {
    let most = if by_hand { 2 * DRAWN_IF_BROKEN } else { DRAWN_IF_BROKEN };
    let records = whole.records.iter().take(most).cloned().collect();
    let mut trace = Trace { version: whole.version, nodes: whole.nodes, records };
    if by_hand {
        return trace;
    }
    let in_time = trace.records.partition_point(|record| record.at <= until).min(DRAWN);
    let proofs = verdicts.iter().filter_map(|(_, violation)| violation.as_ref());
    let proof = proofs.filter_map(|violation| violation.records.iter().max()).min();
    let needed = proof.map_or(0, |&last| last as usize + 1);
    trace.records.truncate(in_time.max(needed));
    trace
}
