//! Texts that readers type: their edits are the requests to the nodes.

mod excerpt;
mod letters;
mod strokes;

pub(crate) use excerpt::excerpt;

use crate::model::chapter::Chapter;
use crate::model::state::State;
use distsys::draw::Layers;
use distsys::node::{MILLIS, NodeId, Time};
use distsys::scenarios::{AnyWorld, Guarantee, Judge, Scenario};
use distsys::service::{Edit, SharedText, Shows};
use distsys::sim::erased::ServiceTerms;
use distsys::sim::{EventId, Fault, Record, Text, Trace, What};
use distsys::spec::{Kind, Verdict, Violation};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// An edit: when, where and what.
type Edited = (Time, NodeId, Edit);

/// The edits so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Typed {
    /// The time now.
    #[serde(default)]
    pub now: Time,
    /// The edits, each with its time and its node.
    #[serde(default, skip_serializing_if = "Vec::is_empty", with = "strokes")]
    pub edits: Vec<(Time, NodeId, Edit)>,
}

/// Time in which a message arrives, or is sent again.
const TICK: Time = 60 * MILLIS;
/// The most edits: each is sent to every node by every node.
const MOST: usize = 3_000;
const _: () = assert!(MOST < letters::ROOM, "each character needs a stand-in");

impl Typed {
    /// The first node has typed a word.
    pub(crate) fn greeting() -> Self {
        let letter = |(index, value)| Edit::Insert { index, value };
        let mut typed = Typed::default();
        typed.edit(NodeId(0), &(0..).zip("hi".chars()).map(letter).collect::<Vec<_>>());
        typed.now += TICK;
        typed
    }

    /// Adds edits at a node, later than everything that is shown.
    pub(crate) fn edit(&mut self, node: NodeId, edits: &[Edit]) {
        self.now += u64::from(self.now > 0);
        self.edits.extend(edits.iter().map(|edit| (self.now, node, *edit)));
    }

    /// Whether it can be shown.
    pub(crate) fn check(&self) -> Result<(), String> {
        if self.edits.len() > MOST {
            return Err(format!(
                "there is room for {MOST} changes: start again with an empty text"
            ));
        }
        let latest = MOST as Time * 10 * TICK;
        if self.now > latest || self.edits.iter().any(|(at, ..)| *at > self.now) {
            return Err("the text was typed at an odd time".to_string());
        }
        Ok(())
    }

    /// Plays the edits until all packets in flight have arrived, and returns the time afterwards.
    pub(crate) fn settle(&self, world: &mut dyn AnyWorld) -> Result<Time, String> {
        let mut now = self.now;
        world.finish(now)?;
        while world.pending().iter().any(|event| matches!(event.id, EventId::Packet(_))) {
            now += TICK;
            world.finish(now)?;
        }
        Ok(now)
    }
}

impl State {
    /// Returns the scenario with this name in this state, with the typed edits as requests if there are any.
    pub fn scenario(&self, name: &str, chapter: &Chapter) -> Result<Scenario, String> {
        let mut scenario = chapter.scenario(name)?;
        if !self.plain {
            scenario.style = (chapter.lab(&self.lab)?.style)(scenario.style);
        }
        if self.everything {
            scenario.style.layers = Layers::All;
        }
        match &self.typed {
            None => Ok(scenario),
            Some(typed) => scenario
                .asked_for(typed.requests())
                .ok_or_else(|| "nobody types anything in this lab".to_string()),
        }
    }

    /// Cuts a node off from all others, or connects it again.
    pub(crate) fn connect(&mut self, node: NodeId, nodes: u32, up: bool) {
        let Some(typed) = &mut self.typed else { return };
        let others: Vec<_> = NodeId::all(nodes).filter(|&other| other != node).collect();
        let fault = if up { Fault::Heal } else { Fault::Cut };
        let faults = self.run.script.faults.get_or_insert_default();
        typed.now += 1;
        faults.push((typed.now, fault(vec![node], others.clone())));
        faults.push((typed.now, fault(others, vec![node])));
        // Leaves time to send lost packets again.
        typed.now += if up { TICK } else { 0 };
    }

    /// Puts the typed letters back into an [`excerpt()`] and into the verdicts, whose records become those of the
    /// excerpt. Returns the records as they were.
    pub(crate) fn retype(
        &self,
        trace: &mut Trace<Text>,
        places: &[usize],
        verdicts: &mut [(Guarantee, Option<Violation>)],
    ) -> Vec<Record<Text>> {
        let Some(typed) = &self.typed else { return Vec::new() };
        let unique = trace.records.clone();
        typed.restore(trace);
        for violation in verdicts.iter_mut().filter_map(|(_, violation)| violation.as_mut()) {
            violation.explanation = typed.debugged(&violation.explanation);
            violation.records.retain_mut(|it| {
                places.binary_search(&(*it as usize)).map(|place| *it = place as u64).is_ok()
            });
        }
        unique
    }

    /// Nothing but the links that were cut and healed, as a run.
    pub(crate) fn links(&self, nodes: u32) -> Trace<Text> {
        let mut trace = Trace::new(nodes);
        for (at, fault) in self.run.script.faults.iter().flatten() {
            let (Fault::Cut(from, to) | Fault::Heal(from, to)) = fault else { continue };
            for (&node, &to) in from.iter().flat_map(|from| to.iter().map(move |to| (from, to))) {
                let what = match fault {
                    Fault::Cut(..) => What::Cut { to },
                    _ => What::Heal { to },
                };
                trace.records.push(Record { at: *at, node, cause: None, what });
            }
        }
        trace
    }

    /// Returns the final text at each node, and whether words that were typed concurrently are interleaved in it.
    pub(crate) fn texts(&self, world: &dyn AnyWorld, nodes: u32) -> (Vec<String>, bool) {
        let last = examine(world, shown).and_then(|it| serde_json::from_str(&it.explanation).ok());
        let texts: BTreeMap<u32, String> = last.unwrap_or_default();
        let text = |node| texts.get(&node).map_or("", String::as_str);
        let plain = |text| self.typed.as_ref().map_or(String::from(text), |it| it.plain(text));
        let faults = self.run.script.faults.as_deref().unwrap_or_default();
        let is_interleaved =
            self.typed.as_ref().is_some_and(|it| it.is_interleaved(text(0), faults));
        ((0..nodes).map(|node| plain(text(node))).collect(), is_interleaved)
    }
}

/// Applies a check to the whole run. Only a property can see its texts.
fn examine(
    world: &dyn AnyWorld,
    check: fn(&Trace<ServiceTerms<SharedText>>) -> Verdict,
) -> Option<Violation> {
    let promise = Guarantee { name: "shown", says: "", kind: Kind::Safety };
    let judge = Judge::of_one::<SharedText>(promise, check);
    world.judged_by(&judge, false).into_iter().find_map(|(_, outcome)| outcome.violation())
}

/// Returns the last record in which a node applies an edit at another index than its author did.
pub(crate) fn last_shift(world: &dyn AnyWorld) -> Option<usize> {
    crate::model::played::proof(examine(world, shifts).as_ref())
}

/// Objects to every run, and names the records of shifted edits.
fn shifts(trace: &Trace<ServiceTerms<SharedText>>) -> Verdict {
    let (mut texts, mut made) = (vec![""; trace.nodes as usize], BTreeSet::new());
    let mut records = Vec::new();
    for (place, record) in (0..).zip(&trace.records) {
        let What::Deliver { indication: Shows { text } } = &record.what else { continue };
        let old = std::mem::replace(&mut texts[record.node.0 as usize], text);
        let index = old.chars().zip(text.chars()).take_while(|(old, new)| old == new).count();
        let inserts = text.len() > old.len();
        let longer = if inserts { text.as_str() } else { old };
        let Some(letter) = longer.chars().nth(index) else { continue };
        let cause = record.cause.map(|cause| &trace.records[cause as usize].what);
        if matches!(cause, Some(What::Request { .. })) {
            made.insert((inserts, letter, index));
        } else if !made.contains(&(inserts, letter, index)) {
            records.push(place);
        }
    }
    Err(Violation { explanation: String::new(), records })
}

/// Objects to every run, and reports the last text of each node.
fn shown(trace: &Trace<ServiceTerms<SharedText>>) -> Verdict {
    let mut last: BTreeMap<u32, &str> = BTreeMap::new();
    for record in &trace.records {
        if let What::Deliver { indication: Shows { text } } = &record.what {
            last.insert(record.node.0, text);
        }
    }
    let explanation = serde_json::to_string(&last).unwrap_or_default();
    Err(Violation { explanation, records: Vec::new() })
}
