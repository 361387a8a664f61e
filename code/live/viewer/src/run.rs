//! A recorded run, with its sentences and pictures.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use distsys::draw::boxed::Space;
use distsys::draw::story::{Story, Times};
use distsys::draw::values::{Values, abridged};
use distsys::draw::{Layers, Show, Style, Text, Trace, transcript};
use distsys::node::NodeId;
use distsys::sim::printed::{Printed, Side, satisfies};
use distsys::sim::{Record, What};
use lab::catalogue::boards;
use lab::stage::{Stage, Trip};
use lab::view::Picture;
use lab::{Board, InReport};
use serde::{Deserialize, Serialize};

use crate::buffers::{self, PrintedState};
use crate::fields::{self, Field};
use crate::looks;
use crate::wording::without_structs;

type Label = fn(&str) -> String;

thread_local! {
    /// The scenario's labels, and the values of the run that is open. A style's `label` can capture nothing.
    static LABELS: RefCell<Option<(Label, Values)>> = const { RefCell::new(None) };
}

/// Returns the scenario's label of a value, with the same names and times as its full text has.
fn written_label(text: &str) -> String {
    LABELS
        .with_borrow(|it| {
            it.as_ref().map(|(label, values)| abridged(&values.written(&label(text))))
        })
        .unwrap_or_default()
}

/// The part of a `JudgedRun` (`tests/browser/verdict.d.ts`) on which the pictures depend.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct JudgedRun {
    scenario: Option<String>,
    #[serde(default)]
    names: Vec<String>,
    trace: Trace<Text>,
    states: Vec<PrintedState>,
    #[serde(default)]
    marked: Vec<usize>,
    #[serde(default)]
    is_standstill: bool,
    #[serde(default)]
    omitted: u64,
    /// Whether the violation is that the run is not linearizable.
    #[serde(default)]
    is_history: bool,
}

/// The part of a run that a diagram shows, and its box.
#[derive(Deserialize)]
pub(crate) struct Part {
    /// The beginning of the ids in the picture.
    prefix: String,
    start: usize,
    end: usize,
    /// The records to draw between `start` and `end`; all if it is empty.
    #[serde(default)]
    only: BTreeSet<usize>,
    /// The records whose labels are left out last.
    #[serde(default)]
    important: BTreeSet<usize>,
    /// Whether the packets of all layers are drawn.
    everything: bool,
    width: i32,
}

pub(crate) struct Run {
    trace: Trace<Text>,
    states: Vec<PrintedState>,
    style: Style,
    board: Option<Board>,
    stage: Stage,
    violation: InReport,
    pub(crate) values: Values,
    /// Whether the board shows the whole run at every moment.
    is_board_fixed: bool,
    /// Whether nothing more is delivered after the last record.
    is_over: bool,
}

/// The information about a run that does not depend on the moment shown.
#[derive(Serialize)]
pub(crate) struct Overview<'a> {
    names: Vec<String>,
    stage: &'a Stage,
    /// The packets of all layers.
    trips: Vec<Trip>,
    /// The records of lower layers, and the packets that the style leaves out.
    hidden: BTreeSet<usize>,
    /// The time of each record.
    times: Vec<String>,
    /// The sentence of each record, without its time.
    sentences: Vec<Option<String>>,
    /// The request, the packet or the write of each record as the node prints it, without the headers of lower layers.
    contents: Vec<Option<String>>,
    has_board: bool,
    /// The fields of each state.
    fields: Vec<Vec<Field>>,
}

impl Run {
    pub(crate) fn new(
        JudgedRun { scenario, names, trace, states, marked, is_standstill, omitted, is_history }: JudgedRun,
    ) -> Self {
        let scenario = scenario.unwrap_or_default();
        let mut style = looks::style(&scenario, &trace);
        if !names.is_empty() {
            style.names = names;
        }
        let board =
            if is_history { Some(boards::OPERATIONS) } else { looks::board(&scenario, &trace) };
        let values = Values::of(&trace, states.iter().map(|(_, _, state)| state.as_str()), &style);
        LABELS.set(Some((style.label, values.clone())));
        style.label = written_label;
        let mut stage = Stage::of(&trace, &style);
        if board.is_some() {
            buffers::confirm(&mut stage.scenes, &trace, &states);
        } else {
            stage.scenes.iter_mut().for_each(|scene| scene.waits.clear());
        }
        let is_over = is_standstill && omitted == 0;
        let stuck = if is_standstill { buffers::at_the_end(&stage.scenes) } else { Vec::new() };
        Run {
            violation: InReport { marked, stuck, ..InReport::default() },
            trace,
            states,
            style,
            board,
            stage,
            values,
            is_board_fixed: is_history,
            is_over,
        }
    }

    pub(crate) fn overview(&self) -> Overview<'_> {
        let Run { trace, style, .. } = self;
        let format = Times::of(trace);
        let times: Vec<_> = trace.records.iter().map(|record| format.ms(record.at)).collect();
        Overview {
            names: NodeId::all(trace.nodes).map(|node| style.name(node)).collect(),
            stage: &self.stage,
            trips: Stage::of(trace, &self.with_all_layers()).trips,
            hidden: self.hidden(),
            sentences: self.sentences(format),
            times,
            contents: self.contents(),
            has_board: self.board.is_some(),
            fields: self
                .states
                .iter()
                .map(|(_, _, state)| fields::of(state, &self.values))
                .collect(),
        }
    }

    pub(crate) fn diagram(&self, part: &Part) -> Picture {
        let style = if part.everything { self.with_all_layers() } else { self.style.clone() };
        let goes_on = !self.is_over || part.end < self.trace.records.len();
        let mut trace = self.trace.clone();
        trace.records.truncate(part.end);
        let mut only = part.only.clone();
        if !only.is_empty() {
            only.extend(
                (0..trace.records.len()).filter(|&it| shapes_a_lifeline(&trace.records[it].what)),
            );
            only.extend(changes_of_standing(&trace, &style));
        }
        let style = Style { goes_on, only, marked: part.important.clone(), ..style };
        // Routine packets keep their labels where there is room, because the bug may be in an acknowledgement.
        let space = Space { width: part.width, labels_routine: true };
        Picture::since(part.start, &part.prefix, &trace, style, space)
    }

    pub(crate) fn board(&self, records: usize, width: i32) -> Option<String> {
        let records = if self.is_board_fixed { usize::MAX } else { records };
        let report = InReport { width, ..self.violation.clone() };
        let Run { trace, stage, style, .. } = self;
        self.board?.after(records, trace, &stage.scenes, style, Some(&report)).into_iter().next()
    }

    fn contents(&self) -> Vec<Option<String>> {
        let story = Story::unfolded(&self.trace, &self.style);
        let content = |record: &Record<Text>| match &record.what {
            What::Request { request: text, .. } | What::Deliver { indication: text } => {
                Some(text.clone())
            }
            What::Send { packet, .. } | What::Receive { packet, .. } => {
                Some(story.shown(packet).to_owned())
            }
            What::Store { changes } => {
                let changes: Vec<_> = changes.iter().map(|change| without_layers(change)).collect();
                Some(format!("[{}]", changes.join(", ")))
            }
            _ => None,
        };
        self.trace.records.iter().map(content).collect()
    }

    fn hidden(&self) -> BTreeSet<usize> {
        let mut hidden = Story::unfolded(&self.trace, &self.style).hidden;
        for (index, record) in self.trace.records.iter().enumerate() {
            if let What::SetTimer { timer, .. } | What::CancelTimer { timer } = &record.what
                && satisfies(timer, |it| matches!(it.layer(), Some((Side::Second, _))))
            {
                hidden.insert(index);
            }
        }
        hidden
    }

    fn with_all_layers(&self) -> Style {
        let show = Show { timers: true, ..self.style.show };
        Style { layers: Layers::All, show, ..self.style.clone() }
    }

    fn sentences(&self, format: Times) -> Vec<Option<String>> {
        let mut sentences: Vec<_> =
            self.trace.records.iter().map(|it| self.untold(it, format)).collect();
        let show = Show { timers: true, stores: false, choices: false, facts: false };
        // The top layer's sentences come last, so that they replace those with the headers of all layers.
        for layers in [Layers::All, self.style.layers] {
            for sentence in transcript(&self.trace, &Style { layers, show, ..self.style.clone() }) {
                // A remark on repetitions has no time, and describes no record.
                let time = format!("{}: ", format.ms(self.trace.records[sentence.index].at));
                if let Some(text) = sentence.text.strip_prefix(&time) {
                    // A judge may have stopped the run before the delivery.
                    let text = text.trim_end_matches(", but never delivers it");
                    sentences[sentence.index] = Some(text.to_string());
                }
            }
        }
        sentences
    }

    /// Describes a record that transcripts leave out.
    fn untold(&self, record: &Record<Text>, times: Times) -> Option<String> {
        let node = self.style.name(record.node);
        let named = |timer: &str| match (self.style.label)(timer).as_str() {
            "" => "its timer".to_string(),
            name => format!("the timer \"{name}\""),
        };
        Some(match &record.what {
            What::Start => format!("{node} starts"),
            What::SetTimer { timer, due, .. } => {
                format!(
                    "{node} sets {} to {} ms",
                    named(timer),
                    times.rough(due.saturating_sub(record.at))
                )
            }
            // A label leaves out the names of fields, without which a stored state says nothing.
            What::Store { changes } => {
                let changes = changes
                    .iter()
                    .map(|it| self.values.written(&without_structs(without_layers(it))));
                format!("{node} stores {}", changes.collect::<Vec<_>>().join(", "))
            }
            What::CancelTimer { timer } => format!("{node} cancels {}", named(timer)),
            _ => return None,
        })
    }
}

/// Returns whether a picture would be false without this record, because it begins or ends an outage.
fn shapes_a_lifeline(what: &What<Text>) -> bool {
    matches!(
        what,
        What::Crash { .. }
            | What::Recover
            | What::Pause
            | What::Resume
            | What::Cut { .. }
            | What::Heal { .. }
    )
}

/// Returns the records at which a node becomes or ceases to be leader, candidate or in doubt. Without them, the lifeline
/// of a deposed leader would still be that of a leader.
fn changes_of_standing(trace: &Trace<Text>, style: &Style) -> Vec<usize> {
    let mut standings = BTreeMap::new();
    let turns = Story::unfolded(trace, style).turns.into_iter();
    let changes = turns.filter(|(index, turn)| {
        let before = standings.insert(trace.records[*index].node, turn.now);
        before.is_some_and(|before| before != turn.now)
    });
    changes.map(|(index, _)| index).collect()
}

/// Returns a stored change without the wrappers that name its layer.
fn without_layers(change: &str) -> &str {
    let inner = Printed::parse(change).ok().and_then(|it| Some(it.layer()?.1.text()));
    inner.map_or(change, without_layers)
}
