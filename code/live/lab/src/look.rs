//! A single event: the state of its node before and after, and the events that could have led to it.

use crate::labs::Chapter;
use crate::play::{Played, opened};
use crate::state::State;
use distsys::draw::logs::{self, Log};
use distsys::draw::pair::pair;
use distsys::draw::{Style, Text, Trace};
use distsys::node::{NodeId, Time};
use distsys::scenarios::{AnyWorld, Scenario};
use distsys::sim::hand::Move;
use distsys::sim::{PacketId, What};
use serde::Serialize;
use std::rc::Rc;

/// Details of an event.
#[derive(Clone, Debug, Serialize)]
pub struct Detail {
    /// The node that it came to.
    pub node: String,
    /// The state of the node, line by line.
    pub lines: Vec<Line>,
    /// The records that happened before it: its causal past.
    pub past: Vec<usize>,
    /// The logs of all nodes at that moment, side by side, where they have any: an SVG element.
    pub logs: Option<String>,
    /// The packet, if the event is about one.
    pub packet: Option<Way>,
}

/// The way of a packet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Way {
    /// When it was sent.
    pub sent: Time,
    /// When it arrives, if it does.
    pub arrives: Option<Time>,
}

/// A line of a node's state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Line {
    /// Its text.
    pub text: String,
    /// `same`, `gone` with this event, or `new`.
    pub is: &'static str,
}

/// Where a record of the picture comes from.
pub(crate) struct Place {
    /// The scenario.
    pub(crate) scenario: Scenario,
    /// How it went.
    pub(crate) played: Rc<Played>,
    /// The record of that run.
    pub(crate) record: usize,
    /// Where all its records are in the picture.
    pub(crate) shown: Vec<usize>,
}

impl State {
    /// Returns the details of a record in the picture.
    pub fn look(&self, record: usize, chapter: &Chapter) -> Result<Detail, String> {
        let Place { scenario, played, record, shown } = self.place(record, chapter)?;
        let (scenario, trace) = (&scenario, &played.trace);
        let node = trace.records.get(record).ok_or("there is no such record")?.node;
        let events = self.count_events(scenario, |world| world.records() > record)?;
        let mut world = opened(&self.run_of(scenario), scenario)?;
        let before = match events {
            0 => None,
            events => {
                self.walk(&mut *world, events - 1);
                let before = world.state(node);
                self.step(&mut *world, events - 1);
                before
            }
        };
        let told = |state: Option<String>| match (&self.typed, state) {
            (Some(typed), Some(state)) => lines(Some(typed.debugged(&state))),
            (_, state) => lines(state),
        };
        let lines = changes(&told(before), &told(world.state(node)));
        let past = trace.past(record).into_iter().filter_map(|record| shown.get(record).copied());
        let past = past.collect();
        let logs = logs_after(trace, record, &scenario.style);
        let packet = packet(&trace.records[record].what).map(|id| way(trace, id));
        Ok(Detail { node: scenario.style.name(node), lines, past, logs, packet })
    }

    /// Which run a record of the picture belongs to, and which record of that it is.
    pub(crate) fn place(&self, record: usize, chapter: &Chapter) -> Result<Place, String> {
        let scenario = self.scenario(&self.run.subject, chapter)?;
        let played = self.play_as(&scenario, chapter)?;
        let Some(other) = &self.beside else {
            let shown = (0..played.trace.records.len()).collect();
            return Ok(Place { scenario, played, record, shown });
        };
        let other = self.scenario(other, chapter)?;
        let beside = self.play_as(&other, chapter)?;
        let both = pair(&played.trace, &beside.trace);
        let sides = [(scenario, played, both.left), (other, beside, both.right)];
        let found = sides.into_iter().find_map(|(scenario, played, shown)| {
            let record = shown.iter().position(|&place| place == record)?;
            Some(Place { scenario, played, record, shown })
        });
        found.ok_or_else(|| "there is no such record".to_string())
    }

    /// After how many events this holds.
    fn count_events(
        &self,
        scenario: &Scenario,
        holds: impl Fn(&dyn AnyWorld) -> bool,
    ) -> Result<usize, String> {
        let mut world = opened(&self.run_of(scenario), scenario)?;
        let mut events = 0;
        while !holds(&*world) && self.step(&mut *world, events) {
            events += 1;
        }
        Ok(events)
    }

    fn walk(&self, world: &mut dyn AnyWorld, events: usize) {
        (0..events).all(|event| self.step(world, event));
    }

    /// Lets the event of that number happen, by itself or by hand; false if there is none.
    fn step(&self, world: &mut dyn AnyWorld, event: usize) -> bool {
        let by_hand = self.hand.as_ref().and_then(|hand| {
            let own = event.checked_sub(hand.after as usize)?;
            hand.moves.get(own).cloned()
        });
        world.play(by_hand.unwrap_or(Move::Next)).is_ok()
    }
}

/// The packet that a record is about.
pub(crate) fn packet(what: &What<Text>) -> Option<PacketId> {
    match what {
        What::Send { id, .. } | What::Duplicate { id } | What::Receive { id, .. } => Some(*id),
        _ => None,
    }
}

/// When this packet was sent, or copied, and when it arrives.
fn way(trace: &Trace<Text>, id: PacketId) -> Way {
    let of_it = || trace.records.iter().filter(|record| packet(&record.what) == Some(id));
    let arrival = of_it().find(|record| matches!(record.what, What::Receive { .. }));
    Way {
        sent: of_it().map(|record| record.at).next().unwrap_or(0),
        arrives: arrival.map(|it| it.at),
    }
}

/// The logs of all nodes just after this record, as a picture.
fn logs_after(trace: &Trace<Text>, record: usize, style: &Style) -> Option<String> {
    let mut logs: Vec<Log> =
        NodeId::all(trace.nodes).map(|node| Log::of(&style.name(node), &[])).collect();
    // The changes that an event causes are recorded after it.
    let after = trace.records.iter().skip(record + 1).take_while(|it| !begins(&it.what)).count();
    for it in trace.records.iter().take(record + 1 + after) {
        if let (What::Facts { facts }, Some(log)) = (&it.what, logs.get_mut(it.node.0 as usize)) {
            *log = Log::of(&style.name(it.node), facts);
        }
    }
    let any = logs.iter().any(|log| !log.entries.is_empty());
    any.then(|| logs::figure("lab-logs", "", &logs))
}

/// Whether an event begins with this record, so that earlier records belong to other events.
fn begins(what: &What<Text>) -> bool {
    let follows = matches!(
        what,
        What::Send { .. }
            | What::Lose { .. }
            | What::Duplicate { .. }
            | What::Deliver { .. }
            | What::Store { .. }
            | What::SetTimer { .. }
            | What::CancelTimer { .. }
            | What::Choose { .. }
            | What::Facts { .. }
    );
    !follows
}

/// The lines of what `{:#?}` wrote, with short values on one line.
fn lines(state: Option<String>) -> Vec<String> {
    /// The longest line that is made.
    const ROOM: usize = 64;
    let mut lines: Vec<String> = Vec::new();
    // Fields that never change are left out.
    let says = |line: &&str| !line.ends_with(": _,") && !line.contains(": PhantomData<");
    for line in state.unwrap_or_default().lines().filter(says) {
        lines.push(line.to_string());
        let (indent, closing) = (line.len() - line.trim_start().len(), line.trim_start());
        if !closing.starts_with([')', ']', '}']) {
            continue;
        }
        let opens = |line: &String| line.len() - line.trim_start().len() == indent;
        let Some(start) = lines[..lines.len() - 1].iter().rposition(opens) else { continue };
        let parts: Vec<&str> =
            lines[start + 1..lines.len() - 1].iter().map(|it| it.trim()).collect();
        let inner = parts.join(" ");
        let inner = inner.strip_suffix(',').unwrap_or(&inner);
        let gap = if closing.starts_with('}') { " " } else { "" };
        let whole = format!("{}{gap}{inner}{gap}{closing}", lines[start]);
        if whole.trim_start().len() <= ROOM {
            lines.truncate(start);
            lines.push(whole);
        }
    }
    lines
}

/// Merges both texts line by line, with common lines only once (longest common subsequence).
fn changes(old: &[String], new: &[String]) -> Vec<Line> {
    let mut common = vec![vec![0_u32; new.len() + 1]; old.len() + 1];
    for (i, gone) in old.iter().enumerate().rev() {
        for (j, come) in new.iter().enumerate().rev() {
            common[i][j] = match gone == come {
                true => common[i + 1][j + 1] + 1,
                false => common[i + 1][j].max(common[i][j + 1]),
            };
        }
    }
    let (mut i, mut j, mut lines) = (0, 0, Vec::new());
    while i < old.len() || j < new.len() {
        let line = |text: &String, is| Line { text: text.clone(), is };
        if i < old.len() && j < new.len() && old[i] == new[j] {
            lines.push(line(&old[i], "same"));
            (i, j) = (i + 1, j + 1);
        } else if j == new.len() || (i < old.len() && common[i + 1][j] >= common[i][j + 1]) {
            lines.push(line(&old[i], "gone"));
            i += 1;
        } else {
            lines.push(line(&new[j], "new"));
            j += 1;
        }
    }
    lines
}
