//! The reader's actions in a lab. Each makes a new state.

use crate::labs::Chapter;
use crate::look::packet;
use crate::play::opened;
use crate::state::{Hand, State};
use distsys::draw::transcript;
use distsys::node::{MILLIS, NodeId, Time};
use distsys::scenarios::AnyWorld;
use distsys::service::Edit;
use distsys::sim::hand::Move;
use distsys::sim::{EventId, Fate, Fault, FaultMenu, PacketId, What};
use serde::Deserialize;

/// Delay of the second copy of a packet.
const LATER: Time = 10 * MILLIS;
/// The most events in which nothing can be seen.
const MOST_STEPS: usize = 60;

/// Something that a reader does.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub enum Action {
    /// As when the page was opened.
    Reset,
    /// Another seed.
    Seed(u64),
    /// Another value of a parameter.
    Parameter(String, u64),
    /// A new value in the menu of faults: `loss`, `20%`; for a flag, `yes` or `no`.
    Fault(String, String),
    /// Another algorithm, or a mutant.
    Scenario(String),
    /// Another algorithm beside it, or none.
    Beside(Option<String>),
    /// The packet that this record is about is to arrive at that time.
    Arrive(usize, Time),
    /// The packet that this record is about is to get lost.
    Lose(usize),
    /// The packet that this record is about is to arrive twice.
    Double(usize),
    /// The lower layers are drawn, or not.
    Everything(bool),
    /// The run is in the reader's hands from here on: after this record, or from the start.
    TakeOver(Option<u64>),
    /// The reader lets something happen.
    Move(Move),
    /// Events happen until one of them can be seen in the picture.
    Step,
    /// The reader lets several things happen, one right after the other.
    Moves(Vec<Move>),
    /// These faults strike at that time, besides what goes wrong in the run anyway.
    Strike(Time, Vec<Fault>),
    /// The link between two nodes is cut, both ways, or works again.
    Link(NodeId, NodeId, bool),
    /// Everything else happens by itself.
    Rest,
    /// The run continues by itself.
    LetGo,
    /// A reader types at a node.
    Type(NodeId, Vec<Edit>),
    /// A node is cut off from all others, or connected again.
    Connect(NodeId, bool),
}

impl State {
    /// Returns the state after this action, or the reason why it is impossible.
    pub fn after(&self, action: Action, chapter: &Chapter) -> Result<State, String> {
        let mut next = self.clone();
        let types = matches!(action, Action::Type(..) | Action::Connect(..));
        match action {
            Action::Reset => next = State::of(chapter.lab(&self.lab)?),
            Action::Move(action) => next.hand.get_or_insert_default().moves.push(action),
            Action::Moves(moves) => next.hand.get_or_insert_default().moves.extend(moves),
            Action::Strike(at, faults) => next.strike(at, faults, chapter)?,
            Action::Link(a, b, up) => {
                let fault = if up { Fault::Heal } else { Fault::Cut };
                let ways = [(a, b), (b, a)].map(|(a, b)| Move::Fault(fault(vec![a], vec![b])));
                next.hand.get_or_insert_default().moves.extend(ways);
            }
            Action::Rest => next.hand.get_or_insert_default().rest = true,
            Action::TakeOver(record) => {
                let after = record.map_or(Ok(0), |record| self.events_until(record, chapter))?;
                next.hand = Some(Hand { after, ..Hand::default() });
            }
            Action::LetGo => next.hand = None,
            Action::Beside(other) => next.beside = other,
            Action::Scenario(name) => {
                let lab = chapter.lab(&self.lab)?;
                // After a run that a search found, readers type again.
                if lab.typed && self.typed.is_none() {
                    next = State::of(lab);
                }
                next.hand = None;
                next.run.subject = name;
            }
            Action::Type(node, edits) => next.typed.get_or_insert_default().edit(node, &edits),
            Action::Connect(node, up) => {
                let scenario = chapter.scenario(&next.run.subject)?;
                let nodes = scenario.parameters(&next.run.parameters)?.nodes();
                next.connect(node, nodes, up);
            }
            Action::Arrive(record, at) => next.send_on(record, &[at], chapter)?,
            Action::Lose(record) => next.send_on(record, &[], chapter)?,
            Action::Double(record) => {
                let first = self.arrival(record, chapter)?;
                next.send_on(record, &[first, first + LATER], chapter)?;
            }
            Action::Everything(all) => next.everything = all,
            Action::Step => {
                let steps = self.steps(chapter)?;
                let moves = std::iter::repeat_n(Move::Next, steps);
                next.hand.get_or_insert_default().moves.extend(moves);
            }
            action => {
                next.hand = None;
                next.change_run(action)?;
            }
        }
        next.check(chapter)?;
        let by_hand = next.hand.as_ref().is_some_and(|hand| !hand.moves.is_empty());
        if by_hand || types { next.settled(chapter) } else { Ok(next) }
    }

    fn strike(&mut self, at: Time, faults: Vec<Fault>, chapter: &Chapter) -> Result<(), String> {
        let scenario = chapter.scenario(&self.run.subject)?;
        let mut plan = self.run.plan(scenario.parameters(&self.run.parameters)?.nodes());
        plan.extend(faults.into_iter().map(|fault| (at, fault)));
        self.run.script.faults = Some(plan);
        Ok(())
    }

    fn change_run(&mut self, action: Action) -> Result<(), String> {
        let run = &mut self.run;
        // Text that was typed while an editor was cut off fits no other plan.
        if self.typed.is_none() {
            run.script.faults = None;
        }
        match action {
            Action::Seed(seed) => {
                run.seed = seed;
                run.script.fates.clear();
            }
            Action::Parameter(name, value) => drop(run.parameters.insert(name, value)),
            Action::Fault(name, value) => run.faults = with_knob(&run.faults, &name, &value)?,
            _ => {}
        }
        Ok(())
    }

    /// When the packet that this record is about arrives; if it does not, soon after it was sent.
    fn arrival(&self, record: usize, chapter: &Chapter) -> Result<Time, String> {
        let way = self.look(record, chapter)?.packet.ok_or("this is no packet")?;
        Ok(way.arrives.unwrap_or(way.sent + LATER))
    }

    /// Returns the number of events until the next visible change. A timer that only restarts is not visible.
    fn steps(&self, chapter: &Chapter) -> Result<usize, String> {
        let scenario = self.scenario(&self.run.subject, chapter)?;
        let mut world = opened(&self.run_of(&scenario), &scenario)?;
        self.hand.as_ref().map_or(Ok(()), |hand| hand.play(&mut *world))?;
        let sentences = |world: &dyn AnyWorld| transcript(&world.trace(), &scenario.style).len();
        let before = sentences(&*world);
        for step in 1..MOST_STEPS {
            world.play(Move::Next)?;
            if sentences(&*world) > before || world.pending().is_empty() {
                return Ok(step);
            }
        }
        Ok(MOST_STEPS)
    }

    /// Lets a packet arrive at these times, or never: by hand if it is still in flight, else in the script of the run.
    fn send_on(&mut self, record: usize, at: &[Time], chapter: &Chapter) -> Result<(), String> {
        let place = self.place(record, chapter)?;
        let record = place.played.trace.records.get(place.record);
        let packet = record.and_then(|record| packet(&record.what)).ok_or("this is no packet")?;
        let id = EventId::Packet(packet);
        if let Some(hand) = &mut self.hand
            && place.played.pending.iter().any(|event| event.id == id)
        {
            hand.moves.push(match at {
                [] => Move::Drop(id),
                [at] => Move::Delay(id, *at),
                _ => Move::Duplicate(id),
            });
            return Ok(());
        }
        let original = PacketId { copy: 0, ..packet };
        let sent = place.played.trace.records.iter().find_map(|record| match &record.what {
            What::Send { id, .. } if *id == original => Some(record.at),
            _ => None,
        });
        let in_flight = |at: &Time| at.saturating_sub(sent.unwrap_or(0));
        let fate = match at {
            [] => Fate::Lost,
            at => Fate::After(at.iter().map(in_flight).collect()),
        };
        self.run.script.fates.insert(original, fate);
        Ok(())
    }

    /// How many events have to come so that the trace has this record.
    fn events_until(&self, record: u64, chapter: &Chapter) -> Result<u32, String> {
        let mut world = opened(&self.run, &self.scenario(&self.run.subject, chapter)?)?;
        let mut events = 0;
        while world.records() as u64 <= record && world.play(Move::Next).is_ok() {
            events += 1;
        }
        Ok(events)
    }
}

/// The menu with one knob turned.
fn with_knob(menu: &FaultMenu, name: &str, value: &str) -> Result<FaultMenu, String> {
    let line = menu.to_string();
    let others = line.split_whitespace().filter(|word| {
        *word != "none" && word.split_once('=').map_or(*word, |(name, _)| name) != name
    });
    let knob = match value {
        "no" => String::new(),
        "yes" => name.to_string(),
        value => format!("{name}={value}"),
    };
    others.chain([knob.as_str()]).collect::<Vec<_>>().join(" ").parse()
}
