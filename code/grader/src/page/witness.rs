//! Plays the run to be shown. The witness reports as it goes, so that its last event is known if it dies.

use super::recording::{self, Part, Recording};
use super::{Runner, output, printing};
use crate::solution::limits;
use distsys::scenarios::{Run, Scenario};
use serde::{Deserialize, Serialize};

#[derive(Clone, Serialize, Deserialize)]
pub(super) enum Question {
    /// Plays a run that has killed a worker.
    Follow(Run),
    Record(Run, Part),
}

#[derive(Serialize, Deserialize)]
enum News {
    /// The run has this many records, and its next event begins.
    Event(usize),
    Printed(String),
    Recorded(Result<Box<Recording>, String>),
}

/// The way in which the reader's code has killed a worker or a witness.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Death {
    /// A handler has not returned.
    Stuck,
    /// A run has had too many events, or has taken too long.
    Flood,
    /// The stack has overflowed.
    Stack,
    /// The memory has run out.
    Memory,
    /// Anything else, as the system describes it.
    Other(String),
}

impl Death {
    pub(super) fn symptom(&self) -> &'static str {
        match self {
            Death::Stuck => "the handler never returns",
            Death::Stack => "the stack overflows",
            Death::Memory => "the memory runs out",
            Death::Flood | Death::Other(_) => "the program ends",
        }
    }
}

/// The last that is known of a run.
pub(super) struct Ending {
    /// The number of records before its last event; `None` if the nodes were still starting.
    pub(super) records: Option<usize>,
    /// What that event printed.
    pub(super) printed: String,
    pub(super) death: Option<Death>,
    recording: Option<Result<Box<Recording>, String>>,
}

impl Ending {
    /// Reads what a witness has said.
    pub(super) fn read(said: &str, death: Option<Death>) -> Self {
        let mut ending = Ending { records: None, printed: String::new(), death, recording: None };
        for news in output::heard("news", said).rev() {
            match news {
                News::Event(records) => {
                    ending.records = Some(records);
                    ending.printed.clear();
                }
                News::Printed(text) => ending.printed += &text,
                News::Recorded(recording) => ending.recording = Some(recording),
            }
        }
        ending
    }
}

/// Has a witness record a part of a run.
pub(super) fn record(runner: &mut dyn Runner, run: &Run, part: Part) -> Result<Recording, String> {
    let Ending { recording, death, .. } = runner.witness(&Question::Record(run.clone(), part))?;
    let why_not = || death.as_ref().map_or("the witness says nothing", Death::symptom).to_owned();
    Ok(*recording.ok_or_else(why_not)??)
}

/// Answers a question as the witness. `watch` starts the watchdog, which calls its argument before each event.
pub(super) fn answer(scenario: &Scenario, question: Question, watch: fn(fn(usize))) {
    match question {
        Question::Follow(run) => {
            limits::allow_in_all(limits::seconds_for(scenario, &run));
            printing::begin_event(tell_printed);
            watch(tell_event);
            let _ = run.permanently_broken(scenario);
        }
        Question::Record(run, part) => {
            limits::allow_in_all(limits::SECONDS_TO_SHRINK);
            let recording = recording::record(scenario, &run, &part);
            output::say("news", &News::Recorded(recording.map(Box::new)));
        }
    }
}

fn tell_event(records: usize) {
    output::say("news", &News::Event(records));
    printing::begin_event(tell_printed);
}

fn tell_printed(text: &str) {
    output::say("news", &News::Printed(text.to_owned()));
}
