//! Plays the run to be shown. The witness reports as it goes, so that its last event is known if it dies.

use super::original::{Original, same_runs};
use super::recording::{self, Part, Recording};
use super::{Runner, output, printing};
use crate::report::needed;
use crate::solution::limits;
use crate::trials::watched::watched;
use distsys::scenarios::{Run, Scenario};
use serde::{Deserialize, Serialize};
use std::cell::Cell;

/// The number of calls of handlers that are reported within one event. Two layers may call each other without end.
const MOST_HANDLERS: usize = 200;

thread_local! {
    static HANDLERS_LEFT: Cell<usize> = const { Cell::new(0) };
}

#[derive(Clone, Serialize, Deserialize)]
pub(super) enum Question {
    /// Plays a run that has killed a worker.
    Follow(Run),
    Record(Run, Part),
    /// Records the original in a run for which the reader's code has this many records.
    RecordOriginal {
        run: Run,
        records: usize,
        guarantee: String,
    },
    /// Finds the faults that a run needs to break the guarantee with this name.
    Faults(Run, String),
    /// Compares the reader's code with the original in many runs.
    Compare,
}

#[derive(Serialize, Deserialize)]
enum News {
    /// The run has this many records, and its next event begins.
    Event(usize),
    /// A stack calls this handler within the current event.
    Handler(String),
    Printed(String),
    Needed(Vec<usize>),
    Recorded(Result<Box<Recording>, String>),
    /// The reader's code has behaved as the original in all of this many runs.
    Same(usize),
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
    /// The last handler that it called, unless that is the one with which it began.
    pub(super) handler: Option<String>,
    pub(super) death: Option<Death>,
    pub(super) needed: Vec<usize>,
    recording: Option<Result<Box<Recording>, String>>,
    pub(super) same_runs: Option<usize>,
}

impl Ending {
    /// Reads what a witness has said.
    pub(super) fn read(said: &str, death: Option<Death>) -> Self {
        let mut ending = Ending {
            records: None,
            printed: String::new(),
            handler: None,
            death,
            needed: Vec::new(),
            recording: None,
            same_runs: None,
        };
        for news in output::heard("news", said).rev() {
            match news {
                News::Event(records) => {
                    ending.records = Some(records);
                    ending.printed.clear();
                    ending.handler = None;
                }
                News::Handler(name) => ending.handler = Some(name),
                News::Needed(records) => ending.needed = records,
                News::Printed(text) => ending.printed += &text,
                News::Recorded(recording) => ending.recording = Some(recording),
                News::Same(runs) => ending.same_runs = Some(runs),
            }
        }
        ending
    }
}

/// Has a witness record a part of a run.
pub(super) fn record(runner: &mut dyn Runner, run: &Run, part: Part) -> Result<Recording, String> {
    recorded(runner, &Question::Record(run.clone(), part))
}

/// Asks a witness a question whose answer is a recording.
pub(super) fn recorded(runner: &mut dyn Runner, question: &Question) -> Result<Recording, String> {
    let Ending { recording, death, .. } = runner.witness(question)?;
    let why_not = || death.as_ref().map_or("the witness says nothing", Death::symptom).to_owned();
    Ok(*recording.ok_or_else(why_not)??)
}

/// Answers a question as the witness. `watch` starts the watchdog, which calls its argument before each event.
pub(super) fn answer(
    scenario: &Scenario,
    original: Original,
    question: Question,
    watch: fn(fn(usize)),
) {
    let original = || original(scenario).map(watched).ok_or("there is no original");
    let tell = |recording: Result<Recording, String>| {
        output::say("news", &News::Recorded(recording.map(Box::new)));
    };
    limits::allow_in_all(limits::SECONDS_TO_SHRINK);
    match question {
        Question::Follow(run) => {
            limits::allow_in_all(limits::seconds_for(scenario, &run));
            printing::begin_event(tell_printed);
            distsys::lines::follow_handlers(tell_handler);
            watch(tell_event);
            let _ = run.verdict(scenario);
        }
        Question::Record(run, part) => tell(recording::record(scenario, &run, &part)),
        Question::RecordOriginal { run, records, guarantee } => {
            let record = |it| recording::of_original((scenario, &it), &run, records, &guarantee);
            tell(original().map_err(str::to_owned).and_then(record));
        }
        Question::Faults(run, guarantee) => {
            let records = needed::faults(scenario, &run, &guarantee).unwrap_or_default();
            output::say("news", &News::Needed(records));
        }
        Question::Compare => {
            if let Ok(Ok(Some(runs))) = original().map(|it| same_runs(scenario, &it)) {
                output::say("news", &News::Same(runs));
            }
        }
    }
}

fn tell_event(records: usize) {
    output::say("news", &News::Event(records));
    HANDLERS_LEFT.set(MOST_HANDLERS);
    printing::begin_event(tell_printed);
}

fn tell_printed(text: &str) {
    output::say("news", &News::Printed(text.to_owned()));
}

fn tell_handler(name: &'static str) {
    if let Some(left) = HANDLERS_LEFT.get().checked_sub(1) {
        HANDLERS_LEFT.set(left);
        output::say("news", &News::Handler(name.to_owned()));
    }
}
