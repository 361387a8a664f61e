//! A recorded run, with its sentences and pictures.

use std::collections::BTreeSet;
use std::ops::Range;

use distsys::draw::story::{Story, Times};
use distsys::draw::{Layers, Show, Style, Text, Trace, transcript};
use distsys::node::NodeId;
use distsys::sim::printed::{Side, satisfies};
use distsys::sim::{Record, What};
use lab::Board;
use lab::stage::{Stage, Trip};
use lab::view::Picture;
use serde::{Deserialize, Serialize};

use crate::buffers::{self, PrintedState};
use crate::fields::{self, Field};
use crate::looks;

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
}

pub(crate) struct Run {
    trace: Trace<Text>,
    states: Vec<PrintedState>,
    style: Style,
    board: Option<Board>,
    stage: Stage,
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
    /// The fields of each state.
    fields: Vec<Vec<Field>>,
}

impl Run {
    pub(crate) fn new(
        JudgedRun { scenario, names, trace, states, is_standstill, omitted }: JudgedRun,
    ) -> Self {
        let scenario = scenario.unwrap_or_default();
        let mut style = looks::style(&scenario, &trace);
        if !names.is_empty() {
            style.names = names;
        }
        let board = looks::board(&scenario, &trace);
        let mut stage = Stage::of(&trace, &style);
        if board.is_some() {
            buffers::confirm(&mut stage.scenes, &trace, &states);
        } else {
            stage.scenes.iter_mut().for_each(|scene| scene.waits.clear());
        }
        Run { trace, states, style, board, stage, is_over: is_standstill && omitted == 0 }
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
            fields: self.states.iter().map(|(_, _, state)| fields::of(state)).collect(),
        }
    }

    pub(crate) fn diagram(&self, prefix: &str, records: Range<usize>, everything: bool) -> Picture {
        let style = if everything { self.with_all_layers() } else { self.style.clone() };
        let goes_on = !self.is_over || records.end < self.trace.records.len();
        let mut trace = self.trace.clone();
        trace.records.truncate(records.end);
        Picture::since(records.start, prefix, &trace, Style { goes_on, ..style })
    }

    pub(crate) fn board(&self, records: usize) -> Option<String> {
        // Raft's second picture has the roles, which the stage shows as well.
        self.board?.after(records, &self.trace, &self.stage.scenes, &self.style).into_iter().next()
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
        let show = Show { timers: true, stores: true, choices: false, facts: false };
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
            What::CancelTimer { timer } => format!("{node} cancels {}", named(timer)),
            _ => return None,
        })
    }
}
