//! A failing run, event by event: what each node did and held, and what would have happened otherwise.

use super::source::Source;
use super::state::{self, Fields};
use distsys::facts::Fact;
use distsys::lines::{Noted, traced};
use distsys::node::{NodeId, PerNode};
use distsys::scenarios::{AnyWorld, Run, Scenario};
use distsys::sim::printed::Printed;
use distsys::sim::trace::{Record, Text, Trace, What};
use distsys::sim::{Fault, Move, PacketId};
use std::backtrace::Backtrace;
use std::cell::Cell;
use std::ops::Range;
use std::rc::Rc;

/// The greatest number of events that are examined.
const MOST_EVENTS: usize = 4_000;
/// The greatest size of all states together, in bytes.
const MOST_BYTES: usize = 16 << 20;
/// The greatest number of records in all replays together.
const MOST_RECORDS: usize = 200_000;

/// A run that breaks a guarantee.
pub(super) struct Case<'a> {
    pub(super) scenario: &'a Scenario,
    pub(super) run: &'a Run,
    pub(super) guarantee: &'a str,
    /// Whether the violation is that something never happens.
    pub(super) is_never: bool,
    /// The trace up to the violation.
    pub(super) trace: &'a Trace<Text>,
    /// The effects of all nodes at their start.
    pub(super) start: Vec<Effect>,
    pub(super) events: Vec<Event>,
    pub(super) source: Source,
    /// The type of the builder's layer.
    layer: &'static str,
    records_left: Cell<usize>,
}

/// The cause of a handler's call.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Cause {
    Request,
    Packet(PacketId),
    Timer,
    Recovery,
}

/// An event, and the reaction of its node.
pub(super) struct Event {
    /// The number of moves before it.
    pub(super) moves: usize,
    pub(super) records: Range<usize>,
    pub(super) node: NodeId,
    pub(super) cause: Cause,
    /// The request, packet or timer.
    pub(super) text: String,
    /// The effects of the builder's layer, also those that a crash prevented.
    pub(super) effects: Vec<Effect>,
    /// The indications of the layers below it.
    pub(super) heard: Vec<String>,
    pub(super) before: Rc<Snapshot>,
    /// `None` if the node crashed within the event.
    pub(super) after: Option<Rc<Snapshot>>,
}

/// The state of a node.
#[derive(Default)]
pub(super) struct Snapshot {
    /// The builder's layer, as text.
    pub(super) text: String,
    pub(super) facts: Vec<Fact>,
}

pub(super) struct Effect {
    pub(super) noted: Noted,
    pub(super) stack: Backtrace,
    /// The kind of the effect, and the text of its first value. `None` if the effect cannot be parsed.
    parsed: Option<(String, String)>,
}

impl Snapshot {
    pub(super) fn fields(&self) -> Fields {
        state::fields(&self.text)
    }
}

impl Effect {
    fn new(noted: Noted, stack: Backtrace) -> Self {
        let parsed = Printed::parse(&noted.effect).ok().and_then(|effect| {
            Some((effect.name().to_owned(), effect.parts().first()?.text().to_owned()))
        });
        Effect { noted, stack, parsed }
    }

    /// Returns the content of the effect if it is of this kind, such as `Store`.
    pub(super) fn of(&self, kind: &str) -> Option<&str> {
        self.parsed.as_ref().filter(|(name, _)| name == kind).map(|(_, content)| content.as_str())
    }

    /// Returns the timer that the effect sets.
    pub(super) fn timer(&self) -> Option<&str> {
        self.of("SetTimer")
    }
}

impl Event {
    /// Returns the first effect of this kind.
    pub(super) fn first(&self, kind: &str) -> Option<&Effect> {
        self.effects.iter().find(|effect| effect.of(kind).is_some())
    }

    /// Returns the content of all effects of this kind.
    pub(super) fn all(&self, kind: &str) -> Vec<&str> {
        self.effects.iter().filter_map(|effect| effect.of(kind)).collect()
    }

    /// Whether the state of the builder's layer changes.
    pub(super) fn changes_state(&self) -> bool {
        self.after.as_ref().is_some_and(|after| after.text != self.before.text)
    }

    /// Returns the paths of the fields that change.
    pub(super) fn changed(&self) -> Vec<Vec<String>> {
        let Some(after) = self.after.as_ref().filter(|_| self.changes_state()) else {
            return Vec::new();
        };
        state::changed(&self.before.fields(), &after.fields()).into_iter().collect()
    }
}

/// Whether an effect comes from a layer of the builder, not from one of the notebook.
pub(crate) fn is_own(note: &Noted) -> bool {
    let given = ["algorithms", "contract", "scenarios", "simulator"];
    !given.iter().any(|name| note.layer.starts_with(&format!("{name}::")))
}

/// Returns the effects of the builder's layer, and the indications of the notebook's algorithms.
fn split(notes: Vec<(Noted, Backtrace)>) -> (Vec<Effect>, Vec<String>) {
    let all = notes.into_iter().map(|(noted, stack)| Effect::new(noted, stack));
    let (own, others): (Vec<_>, Vec<_>) = all.partition(|effect| is_own(&effect.noted));
    let below = others.iter().filter(|effect| effect.noted.layer.starts_with("algorithms::"));
    (own, below.filter_map(|effect| effect.of("Indicate")).map(str::to_string).collect())
}

fn cause(record: &Record<Text>) -> Option<(NodeId, Cause, String)> {
    let (cause, text) = match &record.what {
        What::Request { request, .. } => (Cause::Request, request.clone()),
        What::Receive { id, packet } => (Cause::Packet(*id), packet.clone()),
        What::Timeout { timer, .. } => (Cause::Timer, timer.clone()),
        What::Recover => (Cause::Recovery, String::new()),
        _ => return None,
    };
    Some((record.node, cause, text))
}

impl<'a> Case<'a> {
    /// Replays the run up to the end of its trace. Returns `None` if the builder's layer never has an effect.
    pub(super) fn of(
        scenario: &'a Scenario,
        run: &'a Run,
        (guarantee, is_never): (&'a str, bool),
        trace: &'a Trace<Text>,
    ) -> Option<Self> {
        let (world, start) = traced(|| scenario.open(run));
        let (mut world, (start, _)) = (world.ok()?, split(start));
        let layer = start.first().map(|it| it.noted.layer).or_else(|| own_layer(scenario, run))?;
        let (source, records_left) = (Source::default(), Cell::new(MOST_RECORDS));
        let events = Vec::new();
        let mut case = Case {
            scenario,
            run,
            guarantee,
            is_never,
            trace,
            start,
            events,
            source,
            layer,
            records_left,
        };
        case.follow(&mut *world);
        let effects = case.start.iter().chain(case.events.iter().flat_map(|it| &it.effects));
        case.source = Source::of(effects.map(|effect| effect.noted.line.file));
        Some(case)
    }

    fn follow(&mut self, world: &mut dyn AnyWorld) {
        let states = NodeId::all(self.trace.nodes).map(|node| self.snapshot(world, node));
        let mut states = PerNode(states.map(Option::unwrap_or_default).collect());
        let mut bytes = 0;
        for moves in 0..MOST_EVENTS {
            let from = world.records();
            if from >= self.trace.records.len() || bytes > MOST_BYTES {
                return;
            }
            let (played, notes) = traced(|| world.play(Move::Next));
            let records = from..world.records().min(self.trace.records.len());
            if let Some((node, cause, text)) =
                self.trace.records[records.clone()].iter().find_map(cause)
            {
                let (before, after) = (Rc::clone(&states[node]), self.snapshot(world, node));
                states[node] = after.clone().unwrap_or_else(|| Rc::clone(&before));
                bytes += before.text.len();
                let (effects, heard) = split(notes);
                self.events.push(Event {
                    moves,
                    records,
                    node,
                    cause,
                    text,
                    effects,
                    heard,
                    before,
                    after,
                });
            }
            if played.is_err() {
                return;
            }
        }
    }

    fn snapshot(&self, world: &dyn AnyWorld, node: NodeId) -> Option<Rc<Snapshot>> {
        let text = state::of_layer(&world.state(node)?, self.layer);
        Some(Rc::new(Snapshot { text, facts: world.facts(node) }))
    }

    /// Returns the name of a node, as pictures show it.
    pub(super) fn name(&self, node: NodeId) -> String {
        self.scenario.style.name(node)
    }

    /// Returns the events of a node.
    pub(super) fn at(&self, node: NodeId) -> impl DoubleEndedIterator<Item = &Event> + Clone {
        self.events.iter().filter(move |event| event.node == node)
    }

    /// Returns the event that contains a record.
    pub(super) fn around(&self, record: usize) -> Option<&Event> {
        let at = self.events.partition_point(|event| event.records.end <= record);
        self.events.get(at).filter(|event| event.records.contains(&record))
    }

    /// Returns the event in which a packet was sent.
    pub(super) fn sending(&self, packet: PacketId) -> Option<&Event> {
        let original = PacketId { copy: 0, ..packet };
        let is_it = |it: &Record<Text>| matches!(it.what, What::Send { id, .. } if id == original);
        self.around(self.trace.records.iter().position(is_it)?)
    }

    /// Whether the node of two events has recovered between them.
    pub(super) fn recovers_between(&self, first: &Event, second: &Event) -> bool {
        let is_between = |it: &Event| (first.moves + 1..=second.moves).contains(&it.moves);
        self.at(first.node).any(|it| it.cause == Cause::Recovery && is_between(it))
    }

    /// Pays for a replay with this many records. Returns `None` if the budget is used up.
    fn pay(&self, records: usize) -> Option<()> {
        self.records_left.set(self.records_left.get().checked_sub(records)?);
        Some(())
    }

    fn after_moves(&self, moves: usize) -> Option<Box<dyn AnyWorld>> {
        let mut world = self.scenario.open(self.run).ok()?;
        (0..moves).try_for_each(|_| world.play(Move::Next)).ok()?;
        Some(world)
    }

    /// Returns the fields with which a node would come back from a crash right after this event.
    pub(super) fn recovered(&self, event: &Event) -> Option<Fields> {
        self.pay(event.records.end)?;
        let mut world = self.after_moves(event.moves + 1)?;
        for fault in [Fault::Crash(event.node), Fault::Recover(event.node)] {
            world.play(Move::Fault(fault)).ok()?;
        }
        Some(self.snapshot(&*world, event.node)?.fields())
    }

    /// Returns the fields of a node at the time of this event in another run.
    pub(super) fn fields_in(&self, run: &Run, event: &Event) -> Option<Fields> {
        self.pay(event.records.end)?;
        let mut world = self.scenario.open(run).ok()?;
        world.finish(self.trace.records[event.records.start].at).ok()?;
        Some(self.snapshot(&*world, event.node)?.fields())
    }

    fn is_kept_in(&self, run: &Run, world: impl FnOnce() -> Option<Box<dyn AnyWorld>>) -> bool {
        let Some(mut world) = self.pay(self.trace.records.len()).and_then(|()| world()) else {
            return false;
        };
        world.limit(2 * self.trace.records.len() + MOST_RECORDS / 4);
        let is_over = run.finish(&mut *world).is_ok();
        self.records_left.set(self.records_left.get().saturating_sub(world.records()));
        is_over && world.breaks(self.guarantee, true).is_none()
    }

    /// Whether another run keeps the guarantee.
    pub(super) fn is_kept(&self, run: &Run) -> bool {
        self.is_kept_in(run, || self.scenario.open(run).ok())
    }

    /// Whether the guarantee is kept if the packet of this event is lost.
    pub(super) fn is_kept_without(&self, event: &Event) -> bool {
        let Cause::Packet(id) = event.cause else { return false };
        self.is_kept_in(self.run, || {
            let mut world = self.after_moves(event.moves)?;
            world.play(Move::Drop(distsys::sim::EventId::Packet(id))).ok()?;
            Some(world)
        })
    }
}

/// Returns the type of the first layer of the builder that has an effect.
pub(super) fn own_layer(scenario: &Scenario, run: &Run) -> Option<&'static str> {
    let mut world = scenario.open(run).ok()?;
    for _ in 0..MOST_EVENTS {
        let (played, notes) = distsys::lines::noted(|| world.play(Move::Next));
        if let Some(note) = notes.into_iter().find(is_own) {
            return Some(note.layer);
        }
        played.ok()?;
    }
    None
}
