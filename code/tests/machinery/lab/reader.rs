//! A reader of a lab, who acts on the run as the page offers it.

use super::{after, opened};
use distsys::node::{MILLIS, NodeId, Time};
use distsys::sim::Fault;
use distsys::sim::hand::Move;
use lab::view::View;
use lab::{Action, Chapter, Outcome, State};

/// A lab in some state. Times are in milliseconds.
#[derive(Clone)]
pub(super) struct Reader {
    pub(super) chapter: &'static Chapter,
    pub(super) state: State,
}

/// Returns the time just after this millisecond, as a page does.
fn time(ms: u64) -> Time {
    ms * MILLIS + 1
}

impl Reader {
    pub(super) fn of(lab: &str) -> Self {
        let (chapter, state) = opened(lab);
        Reader { chapter, state }
    }

    pub(super) fn view(&self) -> View {
        self.state.view(self.chapter).expect("it can be shown")
    }

    pub(super) fn does(&self, action: Action) -> Self {
        Reader { state: after(self.chapter, self.state.clone(), &[action]), ..*self }
    }

    pub(super) fn reaches(&self, ms: u64) -> Self {
        self.does(Action::Reach(time(ms)))
    }

    pub(super) fn strikes(&self, ms: u64, fault: Fault) -> Self {
        self.does(Action::Strike(time(ms), vec![fault]))
    }

    /// Cuts or heals all links of a node.
    pub(super) fn connects(&self, ms: u64, node: NodeId, is_up: bool) -> Self {
        let others: Vec<_> =
            NodeId::all(self.view().nodes.len() as u32).filter(|it| *it != node).collect();
        let fault = if is_up { Fault::Heal } else { Fault::Cut };
        self.does(Action::Strike(
            time(ms),
            vec![fault(vec![node], others.clone()), fault(others, vec![node])],
        ))
    }

    /// Presses a node's button with this text.
    pub(super) fn asks(&self, ms: u64, node: NodeId, says: &str) -> Self {
        let offer =
            self.view().offers.into_iter().find(|it| it.asked.node == node && it.says == says);
        self.does(Action::Ask(time(ms), offer.expect("the lab offers it").asked))
    }

    /// Makes a move with the first packet on this link whose label has this word, just after it is sent.
    fn moves(
        &self,
        (from, to): (NodeId, NodeId),
        says: &str,
        action: impl Fn(distsys::sim::EventId, Time) -> Move,
    ) -> Self {
        let view = self.view();
        let mut trips = view.stages[0].trips.iter();
        let trip = trips.find(|it| {
            (it.from, it.to, it.lost) == (from.0, to.0, false) && it.says.contains(says)
        });
        let trip = trip
            .unwrap_or_else(|| panic!("no {says} from {from} to {to}: {:?}", view.stages[0].trips));
        self.does(Action::At(trip.leaves + 1, action(trip.id.parse().expect("an id"), trip.leaves)))
    }

    pub(super) fn drops(&self, from: NodeId, to: NodeId, says: &str) -> Self {
        self.moves((from, to), says, |id, _| Move::Drop(id))
    }

    pub(super) fn duplicates(&self, from: NodeId, to: NodeId, says: &str) -> Self {
        self.moves((from, to), says, |id, _| Move::Duplicate(id))
    }

    /// Lets the running timer of a node expire.
    pub(super) fn expires(&self, ms: u64, node: NodeId) -> Self {
        let (view, at) = (self.reaches(ms).view(), time(ms));
        let mut timers = view.stages[0].timers.iter();
        let timer = timers
            .find(|it| it.node == node.0 && it.set < at && it.ends.is_none_or(|end| end > at));
        self.does(Action::At(
            at,
            Move::Delay(timer.expect("a timer runs").id.parse().expect("an id"), at),
        ))
    }

    pub(super) fn outcome(&self, goal: &str) -> Option<Outcome> {
        self.view().outcomes.into_iter().find(|outcome| outcome.name == goal)
    }

    /// Returns the sentence about the event that meets a goal.
    pub(super) fn met(&self, goal: &str) -> Option<String> {
        let record = self.outcome(goal)?.record?;
        self.view()
            .transcript
            .words
            .into_iter()
            .rfind(|(index, _)| *index <= record)
            .map(|(_, says)| says)
    }

    /// Returns the verdict on a guarantee, with its explanation.
    pub(super) fn verdict(&self, name: &str) -> (&'static str, String) {
        let judged =
            self.view().verdicts.into_iter().find(|it| it.name == name).expect("a guarantee");
        (judged.verdict, judged.why.unwrap_or_default())
    }
}
