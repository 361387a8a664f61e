//! The view of a state, for a page.

use crate::engine::challenge::Outcome;
use crate::model::chapter::Chapter;
use crate::model::intervention::Offer;
use crate::model::lab::Lab;
use crate::model::played::Played;
use crate::model::state::State;
pub use crate::views::picture::Picture;
use crate::views::stage::{Stage, timer_name};
pub use crate::views::verdicts::Judged;
use crate::views::verdicts::judged;
use distsys::draw::pair::{Pair, pair};
use distsys::draw::transcript::Sentence;
use distsys::draw::{Style, Text, Trace, transcript};
use distsys::node::{NodeId, Time};
use distsys::scenarios::Scenario;
use distsys::sim::hand::PendingEvent;
use distsys::sim::{EventId, What};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A state, ready to be shown.
#[derive(Clone, Debug, Serialize)]
pub struct View {
    /// The state itself, for the address and for the next action.
    pub state: State,
    /// The state as an address holds it.
    pub address: String,
    /// The run in words. Its diagram is a question of its own.
    pub transcript: Transcript,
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

/// A run in words.
#[derive(Clone, Debug, Serialize)]
pub struct Transcript {
    /// The sentences, each with the index of its record.
    pub words: Vec<(usize, String)>,
    /// The time of each of these sentences.
    pub times: Vec<Time>,
}

impl Transcript {
    pub(crate) fn of(sentences: Vec<Sentence>, trace: &Trace<Text>, style: &Style) -> Self {
        let mut words: Vec<_> = sentences.into_iter().map(|it| (it.index, it.text)).collect();
        if style.goes_on {
            for (_, text) in &mut words {
                *text = text.replace(", but never delivers it", ", but has not delivered it yet");
            }
        }
        let times = words.iter().map(|(index, _)| trace.records[*index].at).collect();
        Transcript { words, times }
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

/// The run of a state, and the one that it is compared with.
pub(crate) struct Runs<'a> {
    pub(crate) lab: &'a Lab,
    pub(crate) sides: Vec<(Scenario, Rc<Played>)>,
    /// Two runs in one trace, whose numbers of records are those that the page knows.
    pair: Option<Pair>,
}

impl<'a> Runs<'a> {
    pub(crate) fn of(state: &State, chapter: &'a Chapter) -> Result<Self, String> {
        let mut sides = Vec::new();
        for subject in std::iter::once(&*state.run.subject).chain(state.beside.as_deref()) {
            let scenario = state.scenario(subject, chapter)?;
            let played = state.play_as(&scenario, chapter)?;
            sides.push((scenario, played));
        }
        let pair = sides.get(1).map(|(_, beside)| pair(&sides[0].1.trace, &beside.trace));
        Ok(Runs { lab: chapter.lab(&state.lab)?, sides, pair })
    }

    pub(crate) fn trace(&self) -> &Trace<Text> {
        self.pair.as_ref().map_or(&self.sides[0].1.trace, |pair| &pair.trace)
    }

    /// Returns where the records of one of two compared runs are in the trace of both.
    pub(crate) fn places(&self, side: usize) -> Option<&[usize]> {
        let Pair { left, right, .. } = self.pair.as_ref()?;
        [left, right].get(side).map(|it| it.as_slice())
    }

    fn place(&self, side: usize, record: usize) -> Option<usize> {
        self.places(side).map_or(Some(record), |places| places.get(record).copied())
    }

    fn goes_on(&self) -> bool {
        self.sides.iter().any(|(_, played)| played.goes_on)
    }

    pub(crate) fn style(&self) -> Style {
        let (scenario, played) = &self.sides[0];
        let mut style = scenario.style.clone();
        for (side, (_, played)) in self.sides.iter().enumerate() {
            style
                .only
                .extend(drawn(self.lab, played).into_iter().filter_map(|it| self.place(side, it)));
        }
        if style.only.len() == self.trace().records.len() {
            style.only.clear();
        }
        if self.pair.is_some() {
            let names = NodeId::all(played.trace.nodes).map(|node| style.name(node));
            style.names = names.clone().chain(names).collect();
        }
        Style { goes_on: self.goes_on() || played.idles || !played.over, ..style }
    }

    pub(crate) fn verdicts(&self) -> Vec<Judged> {
        let sides = self.sides.iter().enumerate();
        let of_side = |(side, (scenario, played)): (usize, &(Scenario, Rc<Played>))| {
            judged((self.lab, scenario), played, side, |it| self.place(side, it))
        };
        sides.flat_map(of_side).collect()
    }
}

impl State {
    /// Returns the view of this state.
    pub fn view(&self, chapter: &Chapter) -> Result<View, String> {
        let runs = Runs::of(self, chapter)?;
        let (lab, (scenario, played)) = (runs.lab, &runs.sides[0]);
        let (trace, style) = (runs.trace(), runs.style());
        let nodes = match &self.typed {
            None => nodes(&played.trace, &scenario.style),
            Some(_) => nodes(&self.links(played.trace.nodes), &scenario.style),
        };
        let names: Vec<String> = nodes.iter().map(|node| node.name.clone()).collect();
        Ok(View {
            state: self.clone(),
            address: self.address(),
            stages: runs
                .sides
                .iter()
                .map(|(it, played)| Stage::of(&played.trace, &it.style))
                .collect(),
            transcript: Transcript::of(transcript(trace, &style), trace, &style),
            verdicts: runs.verdicts(),
            pending: played.pending.iter().map(|event| pending(event, trace, &style)).collect(),
            controls: lab.controls(scenario, &self.run),
            offers: lab.offers(&names),
            nodes,
            outcomes: self.outcomes(chapter, scenario, played)?,
            times: trace.records.iter().map(|record| record.at).collect(),
            owners: trace.records.iter().map(|record| record.node).collect(),
            begins: match played.trace.records.get(played.first) {
                Some(record) if played.first > 0 => record.at,
                _ => 0,
            },
            goes_on: runs.goes_on(),
            texts: lab.typed.then_some(played.texts.clone()),
            notes: notes(played),
        })
    }

    /// Returns the question of *Predict* for this run, if there is one with several possible answers.
    pub fn prediction(
        &self,
        prefix: &str,
        width: Option<i32>,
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
        let picture = Picture::drawn(prefix, &trace, &style, self.space(width));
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
pub(crate) fn drawn_since(first: usize, trace: &Trace<Text>) -> impl Iterator<Item = usize> {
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
