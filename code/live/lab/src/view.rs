//! The view of a state, for a page.

use crate::labs::{Chapter, Goal, Lab};
use crate::play::Played;
use crate::stage::Stage;
use crate::state::State;
use distsys::draw::pair::{Pair, pair};
use distsys::draw::{Style, Text, Trace};
use distsys::draw::{label, svg};
use distsys::node::Time;
use distsys::scenarios::{Guarantee, Scenario};
use distsys::sim::hand::PendingEvent;
use distsys::sim::{EventId, Record, What};
use serde::Serialize;
use std::borrow::Cow;

/// Number of letters in a label. Beside a stage, a picture has less room than on a page; the run in words has the full
/// text.
const ROOM: usize = 20;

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
    pub controls: Vec<crate::labs::Control>,
    /// The names of the goals that this state reaches.
    pub reached: Vec<&'static str>,
    /// The text at each node, if readers type a text.
    pub texts: Option<Vec<String>>,
    /// Further messages: that the picture ends before the run, or why the run ends.
    pub notes: Vec<String>,
}

/// A run, drawn and told.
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
    fn of(prefix: &str, trace: &Trace<Text>, style: &Style) -> Self {
        let svg::Live { svg, heights, words } = svg::live(prefix, trace, style);
        let told = |text: String| match style.goes_on {
            true => text.replace(", and never delivers it", ", and has not delivered it yet"),
            false => text,
        };
        let words: Vec<_> = words.into_iter().map(|it| (it.index, told(it.text))).collect();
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

/// The verdict on one guarantee.
#[derive(Clone, Debug, Serialize)]
pub struct Judged {
    /// The name of the property in `spec`.
    pub name: &'static str,
    /// Its text.
    pub says: &'static str,
    /// `kept`, `broken`, or `open` as long as the run is not over.
    pub verdict: &'static str,
    /// The explanation, if it is broken.
    pub why: Option<String>,
    /// The records that show it.
    pub records: Vec<usize>,
    /// Whose guarantee it is, if two runs are shown: 0 or 1.
    pub side: usize,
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
        let beside = other
            .as_ref()
            .map(|it| Ok::<_, String>((it, self.play_as(it, chapter)?)))
            .transpose()?;
        let nodes = match &self.typed {
            None => nodes(&played.whole, &scenario.style),
            Some(_) => nodes(&self.links(played.whole.nodes), &scenario.style),
        };
        let mut verdicts = judged(&scenario, &played, 0, Some);
        let (trace, style) = match &beside {
            None => (Cow::Borrowed(&played.trace), scenario.style.clone()),
            Some((other, beside)) => {
                let Pair { trace, left, right } = pair(&played.trace, &beside.trace);
                let place = |places: &[usize], record: usize| places.get(record).copied();
                verdicts = judged(&scenario, &played, 0, |record| place(&left, record));
                verdicts.extend(judged(other, beside, 1, |record| place(&right, record)));
                let names = (0..2).flat_map(|_| nodes.iter().map(|node| node.name.clone()));
                (Cow::Owned(trace), Style { names: names.collect(), ..scenario.style.clone() })
            }
        };
        let style = Style { goes_on: !played.over, width: style.width.min(ROOM), ..style };
        let both = [Some((&played, &scenario)), beside.as_ref().map(|(it, played)| (played, *it))];
        let stages = both.into_iter().flatten();
        Ok(View {
            state: self.clone(),
            address: self.address(),
            stages: stages.map(|(it, of)| Stage::of(&it.trace, &of.style)).collect(),
            picture: Picture::of(prefix, &trace, &style),
            verdicts,
            pending: played.pending.iter().map(|event| pending(event, &trace, &style)).collect(),
            nodes,
            controls: lab.controls(&scenario, &self.run),
            reached: reached(lab, self, &played),
            texts: lab.typed.then_some(played.texts.clone()),
            notes: notes(&played, &scenario),
        })
    }

    /// Returns the question of *Predict* for this run, if there is one.
    pub fn prediction(
        &self,
        prefix: &str,
        chapter: &Chapter,
    ) -> Result<Option<Prediction>, String> {
        let Some(question) = chapter.lab(&self.lab)?.question else { return Ok(None) };
        let scenario = self.scenario(&self.run.subject, chapter)?;
        let played = self.play_as(&scenario, chapter)?;
        let answer = (question.answer)(&played);
        let mut choices = (question.choices)(&played);
        choices.sort();
        choices.dedup();
        let mut trace = played.trace.clone();
        (question.hide)(&mut trace);
        let style = Style { goes_on: !played.over, ..scenario.style.clone() };
        let picture = Picture::of(prefix, &trace, &style);
        Ok((!answer.is_empty()).then_some(Prediction { choices, answer, picture }))
    }
}

fn reached(lab: &Lab, state: &State, played: &Played) -> Vec<&'static str> {
    let goals = lab.goals.iter().filter(|goal| (goal.reached)(state, played));
    goals.map(|Goal { name, .. }| *name).collect()
}

fn judged(
    scenario: &Scenario,
    played: &Played,
    side: usize,
    place: impl Fn(usize) -> Option<usize>,
) -> Vec<Judged> {
    let judged = played.verdicts.iter().map(|(guarantee, violation)| {
        let records = violation.iter().flat_map(|violation| &violation.records);
        let why = violation.as_ref().map(|violation| violation.explanation.clone());
        let empty = why.is_none().then(|| asks_nothing(guarantee, &played.whole, &scenario.style));
        Judged {
            name: guarantee.name,
            says: guarantee.says,
            verdict: match (&why, &empty) {
                (Some(_), _) => "broken",
                (None, Some(Some(_))) => "open",
                _ => "kept",
            },
            why: why.or(empty.flatten()),
            records: records.filter_map(|&record| place(record as usize)).collect(),
            side,
        }
    });
    let is_open =
        |it: &&Guarantee| played.verdicts.iter().all(|(guarantee, _)| guarantee.name != it.name);
    let open = scenario.promises.iter().filter(is_open).map(|guarantee| Judged {
        name: guarantee.name,
        says: guarantee.says,
        verdict: "open",
        why: Some("to be judged at the end, when no node is cut off or paused".to_string()),
        records: Vec::new(),
        side,
    });
    judged.chain(open).collect()
}

/// Why a guarantee asks for nothing in this run, if so: some hold only if nodes are up, as the end of their names says.
fn asks_nothing(guarantee: &Guarantee, trace: &Trace<Text>, style: &Style) -> Option<String> {
    match guarantee.name.rsplit("::").next()?.rsplit('_').next()? {
        "recovery" => {
            let down = nodes(trace, style).into_iter().find(|node| node.is == "down")?;
            Some(format!("guaranteed only once {} is up again", down.name))
        }
        "crash" => {
            let crash = |record: &&Record<Text>| matches!(record.what, What::Crash { .. });
            let crashed = trace.records.iter().find(crash)?.node;
            Some(format!("not guaranteed, because {} crashed", style.name(crashed)))
        }
        _ => None,
    }
}

fn pending(event: &PendingEvent, trace: &Trace<Text>, style: &Style) -> Pending {
    let what = (style.label)(&event.what);
    let name = |node| style.name(node);
    let says = match (&event.id, event.node) {
        (EventId::Packet(id), _) => format!("{} → {}: {what}", name(id.from), name(id.to)),
        (EventId::Timer { node, timer, .. }, _) => {
            format!("{}: timer {} runs out", name(*node), label(timer))
        }
        (EventId::Request(_), Some(node)) => format!("{} is asked: {what}", name(node)),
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
fn nodes(trace: &Trace<Text>, style: &Style) -> Vec<Node> {
    let all = distsys::node::NodeId::all(trace.nodes);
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

fn notes(played: &Played, scenario: &Scenario) -> Vec<String> {
    let mut notes = Vec::new();
    let drawn = played.trace.records.len();
    if drawn < played.records {
        notes.push("The run goes on after the end of the picture; it is judged as a whole.".into());
    }
    if !played.promised {
        notes.push(format!(
            "More goes wrong here than {} is made for: nothing was guaranteed.",
            scenario.title
        ));
    }
    notes.extend(played.trouble.clone());
    notes
}
