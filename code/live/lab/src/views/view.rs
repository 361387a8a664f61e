//! The view of a state, for a page.

use crate::engine::challenge::Outcome;
use crate::model::chapter::Chapter;
use crate::model::intervention::Offer;
use crate::model::lab::Lab;
use crate::model::played::Played;
use crate::model::state::State;
use crate::views::stage::{Stage, timer_name};
pub use crate::views::verdicts::Judged;
use crate::views::verdicts::judged;
use distsys::draw::pair::{Pair, pair};
use distsys::draw::{Style, Text, Trace, svg};
use distsys::node::{NodeId, Time};
use distsys::sim::hand::PendingEvent;
use distsys::sim::{EventId, What};
use serde::Serialize;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

/// Number of letters in a label. Beside a stage, a picture has less room than on a page; the run in words has the full
/// text.
const ROOM: usize = 24;

/// A state, ready to be shown.
#[derive(Clone, Debug, Serialize)]
pub struct View {
    /// The state itself, for the address and for the next action.
    pub state: State,
    /// The state as an address holds it.
    pub address: String,
    /// The run.
    pub picture: Picture,
    /// The same run on a stage, and the one beside it.
    pub stages: Vec<Stage>,
    /// The guarantees of this run, and of the run beside it.
    pub verdicts: Vec<Judged>,
    /// The possible next events, in a run by hand.
    pub pending: Vec<Pending>,
    /// The nodes: their names, and how they are.
    pub nodes: Vec<Node>,
    /// The controls.
    pub controls: Vec<crate::model::controls::Control>,
    /// The requests that a reader can make.
    pub offers: Vec<Offer>,
    /// The answer to each challenge, once the reader has changed the run.
    pub outcomes: Vec<Outcome>,
    /// The time of each record up to the end of the picture.
    pub times: Vec<Time>,
    /// The node of each of these records.
    pub owners: Vec<NodeId>,
    /// The time at which the picture begins.
    pub begins: Time,
    /// Whether more happens by itself after the picture ends.
    pub goes_on: bool,
    /// The text at each node, if readers type a text.
    pub texts: Option<Vec<String>>,
    /// Remarks on the end of the run.
    pub notes: Vec<String>,
}

/// A run, as a diagram and in words.
#[derive(Clone, Debug, Serialize)]
pub struct Picture {
    /// An SVG element without styles or scripts.
    pub svg: String,
    /// Which time is drawn at which height, from the top.
    pub heights: Vec<(i32, Time)>,
    /// The run in words, each sentence with the index of its record.
    pub words: Vec<(usize, String)>,
    /// The time of each of these sentences.
    pub times: Vec<Time>,
}

impl Picture {
    /// Draws a trace from the record `first` on, if possible within this many pixels. Ids in the picture begin with `prefix`.
    pub fn since(
        first: usize,
        prefix: &str,
        trace: &Trace<Text>,
        style: Style,
        width: i32,
    ) -> Self {
        let only = if first == 0 { BTreeSet::new() } else { drawn_since(first, trace).collect() };
        let style = Style { only, ..style };
        Picture::of(svg::live_within(prefix, trace, &style, width), trace, &style)
    }

    fn of(live: svg::Live, trace: &Trace<Text>, style: &Style) -> Self {
        let svg::Live { svg, heights, words } = live;
        let mut words: Vec<_> = words.into_iter().map(|it| (it.index, it.text)).collect();
        if style.goes_on {
            for (_, text) in &mut words {
                *text = text.replace(", but never delivers it", ", but has not delivered it yet");
            }
        }
        let times = words.iter().map(|(index, _)| trace.records[*index].at).collect();
        Picture { svg, heights, words, times }
    }
}

/// A question of *Predict*, with the part of the run before its answer.
#[derive(Clone, Debug, Serialize)]
pub struct Prediction {
    /// Among which the reader chooses, in no telling order.
    pub choices: Vec<String>,
    /// The right answer.
    pub answer: Vec<String>,
    /// The run without the answer.
    pub picture: Picture,
}

/// Something that can happen next.
#[derive(Clone, Debug, Serialize)]
pub struct Pending {
    /// Its name, for moves.
    pub id: String,
    /// When it is due.
    pub due: Time,
    /// Its text.
    pub says: String,
    /// The record that began it, if it is a packet in flight.
    pub record: Option<usize>,
    /// Whether it only keeps things going: a timer, or a packet that is drawn faintly.
    pub quiet: bool,
}

/// The state of a node at the end of the picture.
#[derive(Clone, Debug, Serialize)]
pub struct Node {
    /// Its name.
    pub name: String,
    /// `up`, `down` or `paused`.
    pub is: &'static str,
    /// To which others its links are cut.
    pub cut: Vec<String>,
}

impl State {
    /// Returns the view of this state. Ids in the picture begin with `prefix`.
    pub fn view(&self, prefix: &str, chapter: &Chapter) -> Result<View, String> {
        let lab = chapter.lab(&self.lab)?;
        let scenario = self.scenario(&self.run.subject, chapter)?;
        let played = self.play_as(&scenario, chapter)?;
        let other = self.beside.as_deref().map(|name| self.scenario(name, chapter)).transpose()?;
        let beside = match &other {
            Some(other) => Some((other, self.play_as(other, chapter)?)),
            None => None,
        };
        let nodes = match &self.typed {
            None => nodes(&played.trace, &scenario.style),
            Some(_) => nodes(&self.links(played.trace.nodes), &scenario.style),
        };
        let names: Vec<String> = nodes.iter().map(|node| node.name.clone()).collect();
        let mut style = scenario.style.clone();
        let (trace, verdicts) = match &beside {
            None => {
                style.only = drawn(lab, &played);
                (Cow::Borrowed(&played.trace), judged((lab, &scenario), &played, 0, Some))
            }
            Some((other, beside)) => {
                let Pair { trace, left, right } = pair(&played.trace, &beside.trace);
                let mut verdicts = judged((lab, &scenario), &played, 0, |it| left.get(it).copied());
                verdicts.extend(judged((lab, other), beside, 1, |it| right.get(it).copied()));
                style.only = drawn(lab, &played).into_iter().map(|it| left[it]).collect();
                style.only.extend(drawn(lab, beside).into_iter().map(|it| right[it]));
                style.names = [names.clone(), names.clone()].concat();
                (Cow::Owned(trace), verdicts)
            }
        };
        if style.only.len() == trace.records.len() {
            style.only.clear();
        }
        let goes_on = played.goes_on || beside.as_ref().is_some_and(|(_, it)| it.goes_on);
        let style = Style {
            goes_on: goes_on || played.idles || !played.over,
            width: style.width.min(ROOM),
            ..style
        };
        let mut stages = vec![Stage::of(&played.trace, &scenario.style)];
        if let Some((other, beside)) = &beside {
            stages.push(Stage::of(&beside.trace, &other.style));
        }
        Ok(View {
            state: self.clone(),
            address: self.address(),
            stages,
            picture: Picture::of(svg::live(prefix, &trace, &style), &trace, &style),
            verdicts,
            pending: played.pending.iter().map(|event| pending(event, &trace, &style)).collect(),
            controls: lab.controls(&scenario, &self.run),
            offers: lab.offers(&names),
            nodes,
            outcomes: self.outcomes(chapter, &scenario, &played)?,
            times: trace.records.iter().map(|record| record.at).collect(),
            owners: trace.records.iter().map(|record| record.node).collect(),
            begins: match played.trace.records.get(played.first) {
                Some(record) if played.first > 0 => record.at,
                _ => 0,
            },
            goes_on,
            texts: lab.typed.then_some(played.texts.clone()),
            notes: notes(&played),
        })
    }

    /// Returns the question of *Predict* for this run, if there is one with several possible answers.
    pub fn prediction(
        &self,
        prefix: &str,
        chapter: &Chapter,
    ) -> Result<Option<Prediction>, String> {
        let Some(question) = chapter.lab(&self.lab)?.question else { return Ok(None) };
        let scenario = self.scenario(&self.run.subject, chapter)?;
        let played = State { now: 0, ..self.clone() }.play_as(&scenario, chapter)?;
        let answer = (question.answer)(&played);
        let mut choices = (question.choices)(&played);
        choices.sort();
        choices.dedup();
        let mut trace = played.trace.clone();
        (question.hide)(&mut trace);
        let style = Style { goes_on: played.goes_on || !played.over, ..scenario.style.clone() };
        let picture = Picture::of(svg::live(prefix, &trace, &style), &trace, &style);
        if answer.is_empty() || choices.len() < 2 {
            return Ok(None);
        }
        Ok(Some(Prediction { choices, answer, picture }))
    }
}

fn notes(played: &Played) -> Vec<String> {
    let idles = "From here on, the nodes only retransmit unacknowledged messages.";
    let mut notes = Vec::new();
    if played.idles {
        notes.push(idles.to_string());
    }
    if played.is_interleaved {
        notes.push(INTERLEAVED.to_string());
    }
    notes.extend(played.trouble.clone());
    notes
}

const INTERLEAVED: &str = "The words that were typed at the same place are interleaved. Convergence does not rule that \
    out: it only promises that all editors show the same text.";

/// Returns the records that a lab's picture draws.
pub(crate) fn drawn(lab: &Lab, played: &Played) -> BTreeSet<usize> {
    let is_shown = |&index: &usize| !(lab.hides)(&played.trace.records[index].what);
    drawn_since(played.first, &played.trace).filter(is_shown).collect()
}

/// Returns the records from `first` on, and the earlier ones that still shape a lifeline:
/// each node's last role, and the faults that last.
fn drawn_since(first: usize, trace: &Trace<Text>) -> impl Iterator<Item = usize> {
    let records = &trace.records;
    let mut lasting = BTreeMap::new();
    for (index, record) in records.iter().take(first).enumerate() {
        // A node has one role, one state of its own, and one for each link.
        let (role, own) = ((record.node, -2), (record.node, -1));
        match record.what {
            What::Facts { .. } => lasting.insert(role, index),
            What::Crash { .. } | What::Pause => lasting.insert(own, index),
            What::Recover | What::Resume => lasting.remove(&own),
            What::Cut { to } => lasting.insert((record.node, i64::from(to.0)), index),
            What::Heal { to } => lasting.remove(&(record.node, i64::from(to.0))),
            _ => None,
        };
    }
    lasting.into_values().chain(first..records.len())
}

fn pending(event: &PendingEvent, trace: &Trace<Text>, style: &Style) -> Pending {
    let what = (style.label)(&event.what);
    let name = |node| style.name(node);
    let says = match (&event.id, event.node) {
        (EventId::Packet(id), _) => format!("{} → {}: {what}", name(id.from), name(id.to)),
        (EventId::Timer { node, timer, .. }, _) => {
            let timer = timer_name(timer, style).unwrap_or_else(|| "next timer".to_string());
            format!("{}: the {timer} expires", name(*node))
        }
        (EventId::Request(_), Some(node)) => format!("{} gets the request \"{what}\"", name(node)),
        (_, Some(node)) => format!("{}: {what}", name(node)),
        (_, None) => what,
    };
    let began = |what: &What<Text>| match (what, &event.id) {
        (What::Send { id, .. } | What::Duplicate { id }, EventId::Packet(packet)) => id == packet,
        _ => false,
    };
    let record = trace.records.iter().position(|record| began(&record.what));
    let quiet = match event.id {
        EventId::Timer { .. } => true,
        EventId::Packet(_) => (style.quiet)(&event.what),
        _ => false,
    };
    Pending { id: event.id.to_string(), due: event.due, says, record, quiet }
}

/// Returns the state of each node at the end of the trace.
pub(crate) fn nodes(trace: &Trace<Text>, style: &Style) -> Vec<Node> {
    let all = NodeId::all(trace.nodes);
    let mut nodes: Vec<_> =
        all.map(|node| Node { name: style.name(node), is: "up", cut: Vec::new() }).collect();
    for record in &trace.records {
        let Some(node) = nodes.get_mut(record.node.0 as usize) else { continue };
        match &record.what {
            What::Crash { .. } => node.is = "down",
            What::Recover | What::Resume => node.is = "up",
            What::Pause => node.is = "paused",
            What::Cut { to } => node.cut.push(style.name(*to)),
            What::Heal { to } => {
                let to = style.name(*to);
                if let Some(place) = node.cut.iter().position(|cut| *cut == to) {
                    node.cut.remove(place);
                }
            }
            _ => {}
        }
    }
    nodes
}
