//! Plays a state, and chooses the part of its run that is shown.

use crate::engine::player::Player;
use crate::model::assumptions::Assumptions;
use crate::model::chapter::Chapter;
use crate::model::lab::Lab;
use crate::model::played::{Played, proof};
use crate::model::state::State;
use crate::model::typed::{excerpt, last_shift};
use distsys::node::{MILLIS, Time};
use distsys::scenarios::{Guarantee, Run, RunVerdict, Scenario};
use distsys::sim::{Rate, Text, Trace, What};
use distsys::spec::Violation;
use std::cell::{OnceCell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

thread_local! {
    /// The last runs that were played: a page asks several times about the same run.
    static LAST: RefCell<VecDeque<(State, Rc<Played>)>> = const { RefCell::new(VecDeque::new()) };
}

/// Number of runs to remember: two side by side, and one without the reader's interventions.
const REMEMBERED: usize = 3;

/// The most records that are drawn from the moment shown on.
const DRAWN: usize = 400;
/// The most that are drawn to show where a guarantee is broken.
const DRAWN_IF_BROKEN: usize = 500;
/// The number of records that are drawn before the moment shown. Up to twice as many are drawn if that is all of them.
const DRAWN_BEFORE: usize = 120;

fn remember(state: State, played: &Rc<Played>) {
    LAST.with_borrow_mut(|last| {
        last.push_front((state, Rc::clone(played)));
        last.truncate(REMEMBERED);
    });
}

/// The numbers of records at the moment shown, and at the end of the time that a lab draws after it.
#[derive(Clone, Copy)]
struct Window {
    anchor: usize,
    end: usize,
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
        let played = Rc::new(self.play_anew(scenario, chapter.lab(&self.lab)?)?);
        remember(state, &played);
        Ok(played)
    }

    /// Returns the part of the state on which a run of this scenario depends.
    pub(crate) fn played_as(&self, scenario: &str) -> State {
        let mut state = State { beside: None, everything: false, ..self.clone() };
        state.run.subject = scenario.to_string();
        state
    }

    /// Returns the state at the time at which all typed text has arrived. Text that is typed next comes later.
    pub(crate) fn settled(mut self, chapter: &Chapter) -> Result<State, String> {
        let played = self.play_as(&self.scenario(&self.run.subject, chapter)?, chapter)?;
        if let Some(trouble) = &played.trouble
            && !played.goes_on
            && !played.idles
        {
            return Err(trouble.clone());
        }
        if let (Some(typed), None) = (&mut self.typed, &self.hand) {
            typed.now = played.now;
            remember(self.played_as(&self.run.subject), &played);
        }
        Ok(self)
    }

    fn play_anew(&self, scenario: &Scenario, lab: &Lab) -> Result<Played, String> {
        let run = self.run_of(scenario);
        let mut player = Player::new(self, scenario, lab)?;
        let mut window = Window { anchor: usize::MAX, end: usize::MAX };
        let ended = self.play_through(&run, lab, &mut player, &mut window);
        let edits = self.typed.as_ref().map(|_| excerpt(&mut *player.world, self.is_by_hand()));
        let world = &*player.world;
        let (records, events) = (world.records(), world.moves().len());
        let now = ended.clone().unwrap_or(world.now());
        let trouble = if records > player.most {
            Some(format!("This run is too long for a page, and was stopped after {events} events."))
        } else {
            ended.err()
        };
        let (by_hand, pending) = (self.is_by_hand(), world.pending());
        let by_itself = !by_hand && self.typed.is_none();
        let over = trouble.is_none() && (by_itself || pending.is_empty());
        let circumstances = self.circumstances(&run, scenario, (now, player.since > 0))?;
        let unfinished = (!over).then(|| "the run is not over".to_string());
        let verdict = RunVerdict::of(scenario, run, player.world, unfinished, circumstances);
        let world = &*verdict.world;
        let decided = verdict.before_excuses().into_iter().filter(|(_, it)| !it.is_undecided());
        let mut verdicts: Vec<_> =
            decided.map(|(guarantee, it)| (guarantee, it.violation())).collect();
        let anchor = window.anchor.min(records);
        let (mut trace, places) = edits
            .unwrap_or_else(|| (world.beginning(window.length(anchor, &verdicts)), Vec::new()));
        let skipped = if self.typed.is_some() { records - trace.records.len() } else { 0 };
        let unique = self.retype(&mut trace, &places, &mut verdicts);
        // A violation may lie beyond the part of the trace that is shown.
        let time = |record: usize| match trace.records.get(record) {
            Some(record) => Some(record.at),
            None => Some(world.beginning(record + 1).records.last()?.at),
        };
        let last_intervention = self.interventions.last().map_or(0, |(at, _)| *at);
        let (texts, is_interleaved) =
            if lab.typed { self.texts(world, trace.nodes) } else { Default::default() };
        let planned = world.planned().max(last_intervention);
        let proven_at = verdicts.iter().map(|(_, it)| time(proof(it.as_ref())?)).collect();
        let may_idle = by_itself && !lab.endless && !pending.is_empty();
        let idle =
            if may_idle { idle_from(&trace, planned, world.delivered(), &verdicts) } else { None };
        trace.records.truncate(idle.unwrap_or(usize::MAX));
        let anchor = anchor.min(skipped + trace.records.len());
        let is_cut_short = trace.records.len() < records;
        let shift = if self.typed.is_some() { last_shift(world) } else { None };
        Ok(Played {
            shifted: shift.and_then(|shift| places.iter().position(|place| *place >= shift)),
            places,
            unique,
            first: first_drawn(&trace, anchor - skipped.min(anchor), player.since),
            proven_at,
            texts,
            is_interleaved,
            assumptions: Assumptions::of(scenario, verdict.circumstances),
            idles: idle.is_some(),
            goes_on: by_itself
                && idle.is_none()
                && (is_cut_short || trouble.is_none() && !pending.is_empty()),
            pending: if by_hand { pending } else { Vec::new() },
            planned,
            node_states: OnceCell::new(),
            trace,
            skipped,
            records,
            events,
            verdicts,
            over,
            trouble,
            now,
        })
    }

    /// Plays the run as this state describes it, and returns the time afterwards, or the reason why this is impossible.
    fn play_through(
        &self,
        run: &Run,
        lab: &Lab,
        player: &mut Player,
        window: &mut Window,
    ) -> Result<Time, String> {
        if let Some(hand) = &self.hand {
            player.by_hand(hand)?;
            if !hand.rest {
                return Ok(player.world.now());
            }
        }
        if let Some(typed) = &self.typed {
            return typed.settle(&mut *player.world);
        }
        let now = self.now.max(player.world.now());
        player.advance(now)?;
        window.anchor = player.world.records();
        // The window reaches the next event, however long the nodes wait for it.
        let next = player.world.pending().first().map_or(0, |event| event.due);
        player.advance((now + lab.until).max(next))?;
        window.end = player.world.records();
        if let Some((last, _)) = self.interventions.last() {
            player.advance(last + run.patience())?;
        }
        run.finish(&mut *player.world)?;
        Ok(player.world.now())
    }

    /// Whether nothing happens unless the reader lets it.
    pub(crate) fn is_by_hand(&self) -> bool {
        self.hand.as_ref().is_some_and(|hand| !hand.rest)
    }

    /// The run, of this scenario. Where a reader is the network from the start, it loses and doubles nothing by itself.
    pub(crate) fn run_of(&self, scenario: &Scenario) -> Run {
        let mut run = Run { subject: scenario.name.to_string(), ..self.run.clone() };
        // A rival may lack some parameters of the lab's own algorithm.
        run.parameters.retain(|name, _| {
            distsys::scenarios::drawn::PARAMETERS.contains(&name.as_str())
                || scenario.parameters.iter().any(|it| it.name == name)
        });
        if self.hand.as_ref().is_some_and(|hand| hand.after == 0) {
            let network = &mut run.faults.network;
            (network.loss, network.duplication) = (Rate::NEVER, Rate::NEVER);
        }
        run
    }
}

impl Window {
    /// Returns the number of records up to the end of the picture, which extends to a violation if that is near.
    fn length(self, anchor: usize, verdicts: &[(Guarantee, Option<Violation>)]) -> usize {
        let first_proof =
            verdicts.iter().filter_map(|(_, violation)| proof(violation.as_ref())).min();
        let needed = first_proof.map_or(0, |last| (last + 1).min(anchor + DRAWN_IF_BROKEN));
        self.end.min(anchor + DRAWN).max(needed)
    }
}

/// Returns the record from which on the nodes only retransmit, if the trace has all `deliveries` and reaches that far.
fn idle_from(
    trace: &Trace<Text>,
    planned: Time,
    deliveries: u64,
    verdicts: &[(Guarantee, Option<Violation>)],
) -> Option<usize> {
    /// The time in which a reader sees that the nodes retransmit.
    const TAIL: Time = 120 * MILLIS;
    let records = &trace.records;
    let delivered = records.iter().filter(|it| matches!(it.what, What::Deliver { .. })).count();
    let is_news = |what: &What<Text>| {
        matches!(what, What::Deliver { .. } | What::Store { .. } | What::Facts { .. })
    };
    let news = records.iter().rfind(|it| is_news(&it.what)).map_or(0, |it| it.at).max(planned);
    let end = records.partition_point(|record| record.at <= news + TAIL);
    let is_proven = verdicts.iter().all(|(_, violation)| proof(violation.as_ref()) < Some(end));
    (delivered as u64 == deliveries && is_proven && records.last()?.at > news + 2 * TAIL)
        .then_some(end)
}

/// Returns the record with which the picture begins: the beginning of an event, and none before the time `since`.
fn first_drawn(trace: &Trace<Text>, anchor: usize, since: Time) -> usize {
    let complete = trace.records.partition_point(|record| record.at < since);
    if complete == 0 && anchor <= 2 * DRAWN_BEFORE {
        return 0;
    }
    let first = anchor.saturating_sub(DRAWN_BEFORE).max(complete);
    let at = trace.records.get(first).map_or(Time::MAX, |record| record.at);
    trace.records.partition_point(|record| record.at < at)
}
