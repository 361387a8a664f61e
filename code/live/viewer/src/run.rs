//! A recorded run, with its sentences and pictures.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::ops::Range;

use distsys::draw::logs::Log;
use distsys::draw::story::{Story, Times};
use distsys::draw::values::{Values, abridged};
use distsys::draw::{Layers, Show, Style, Text, Trace, transcript};
use distsys::node::NodeId;
use distsys::sim::printed::{Printed, Side, satisfies};
use distsys::sim::{Record, What};
use lab::Board;
use lab::catalogue::boards;
use lab::stage::{Stage, Trip};
use lab::view::Picture;
use serde::{Deserialize, Serialize};

use crate::buffers::{self, PrintedState};
use crate::fields::{self, Field};
use crate::looks;
use crate::wording::without_structs;

/// The number of characters at which a label is cut. Long ones are broken into lines.
const LONGEST_LABEL: usize = 60;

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
    is_standstill: bool,
    #[serde(default)]
    omitted: u64,
    /// Whether the violation is that the run is not linearizable.
    #[serde(default)]
    is_history: bool,
}

pub(crate) struct Run {
    trace: Trace<Text>,
    states: Vec<PrintedState>,
    style: Style,
    board: Option<Board>,
    stage: Stage,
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
        JudgedRun { scenario, names, trace, states, is_standstill, omitted, is_history }: JudgedRun,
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
        Run {
            trace,
            states,
            style,
            board,
            stage,
            values,
            is_board_fixed: is_history,
            is_over: is_standstill && omitted == 0,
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

    pub(crate) fn diagram(
        &self,
        prefix: &str,
        records: Range<usize>,
        everything: bool,
        width: i32,
    ) -> Picture {
        let style = if everything { self.with_all_layers() } else { self.style.clone() };
        let goes_on = !self.is_over || records.end < self.trace.records.len();
        let mut trace = self.trace.clone();
        trace.records.truncate(records.end);
        Picture::since(
            records.start,
            prefix,
            &trace,
            Style { goes_on, width: LONGEST_LABEL, ..style },
            width,
        )
    }

    pub(crate) fn board(&self, records: usize) -> Option<String> {
        let records = if self.is_board_fixed { usize::MAX } else { records };
        if self.has_only_empty_logs(records) {
            return None;
        }
        // Raft's second picture has the roles, which the stage shows as well.
        self.board?.after(records, &self.trace, &self.stage.scenes, &self.style).into_iter().next()
    }

    /// Returns whether the nodes have logs, and none has had an entry within this many records.
    fn has_only_empty_logs(&self, records: usize) -> bool {
        let logs =
            self.trace.records.iter().enumerate().filter_map(|(index, record)| {
                match &record.what {
                    What::Facts { facts } => Some((index, Log::of("", facts)))
                        .filter(|(_, log)| log.commit_length.is_some()),
                    _ => None,
                }
            });
        let mut logs = logs.peekable();
        logs.peek().is_some() && logs.all(|(index, log)| index >= records || log.entries.is_empty())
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

/// Returns a stored change without the wrappers that name its layer.
fn without_layers(change: &str) -> &str {
    let inner = Printed::parse(change).ok().and_then(|it| Some(it.layer()?.1.text()));
    inner.map_or(change, without_layers)
}
