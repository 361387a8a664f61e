//! A process that plays the run to be shown. It reports as it goes, so that its last event is known if it dies.

use super::recording::{self, Part, Recording};
use super::{output, printing};
use crate::solution::{limits, watchdog};
use distsys::scenarios::{Run, Scenario};
use serde::{Deserialize, Serialize};
use std::io::{Write as _, stdin};
use std::process::{Command, ExitCode, ExitStatus, Stdio};

#[derive(Serialize, Deserialize)]
enum Question {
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

/// The last that is known of a run.
pub(super) struct Ending {
    /// The number of records before its last event; `None` if the nodes were still starting.
    pub(super) records: Option<usize>,
    /// What that event printed.
    pub(super) printed: String,
    pub(super) status: ExitStatus,
    /// The standard error of the process.
    pub(super) errors: String,
    recording: Option<Result<Box<Recording>, String>>,
}

/// Plays a run of the scenario with this index, until it ends or kills its process.
pub(super) fn follow(index: usize, run: &Run) -> Result<Ending, String> {
    ask(index, &Question::Follow(run.clone()))
}

/// Records a part of a run of the scenario with this index.
pub(super) fn record(index: usize, run: &Run, part: Part) -> Result<Recording, String> {
    let Ending { recording, status, .. } = ask(index, &Question::Record(run.clone(), part))?;
    let recording = recording.ok_or_else(|| format!("its process ended with {status}"))?;
    Ok(*recording?)
}

fn ask(index: usize, question: &Question) -> Result<Ending, String> {
    let output = output_for(index, question)
        .map_err(|error| format!("cannot start this program again: {error}"))?;
    let errors = String::from_utf8_lossy(&output.stderr).into_owned();
    let mut ending = Ending {
        records: None,
        printed: String::new(),
        status: output.status,
        errors,
        recording: None,
    };
    let said = String::from_utf8_lossy(&output.stdout);
    let lines = said.lines().filter_map(|line| line.strip_prefix("@news "));
    for news in lines.filter_map(|json| serde_json::from_str(json).ok()) {
        match news {
            News::Event(records) => {
                ending.records = Some(records);
                ending.printed.clear();
            }
            News::Printed(text) => ending.printed += &text,
            News::Recorded(recording) => ending.recording = Some(recording),
        }
    }
    Ok(ending)
}

fn output_for(index: usize, question: &Question) -> std::io::Result<std::process::Output> {
    let mut command = Command::new(std::env::current_exe()?);
    command.args(["--witness", &index.to_string()]);
    let mut child =
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    if let Some(mut input) = child.stdin.take() {
        input.write_all(&serde_json::to_vec(question)?)?;
    }
    child.wait_with_output()
}

/// Answers the question on standard input.
pub(super) fn work(scenario: &Scenario) -> ExitCode {
    limits::limit_memory();
    match serde_json::from_reader(stdin()) {
        Ok(Question::Follow(run)) => {
            limits::allow_in_all(limits::seconds_for(scenario, &run));
            printing::begin_event(tell_printed);
            watchdog::start(Some(tell_event));
            let _ = run.permanently_broken(scenario);
        }
        Ok(Question::Record(run, part)) => {
            limits::allow_in_all(limits::SECONDS_TO_SHRINK);
            let recording = recording::record(scenario, &run, &part);
            output::say("news", &News::Recorded(recording.map(Box::new)));
        }
        Err(_) => return ExitCode::FAILURE,
    }
    ExitCode::SUCCESS
}

fn tell_event(records: usize) {
    output::say("news", &News::Event(records));
    printing::begin_event(tell_printed);
}

fn tell_printed(text: &str) {
    output::say("news", &News::Printed(text.to_owned()));
}
