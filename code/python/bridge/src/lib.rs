//! The grader as a WebAssembly module, for nodes that are written in Python. `../README.md` explains the design.

mod designs;
mod grading;
mod host;
mod node;
mod pickled;
mod projects;
mod reaction;
mod recording;
mod stage;
mod tasks;

use distsys::scenarios::Run;
use grader::Effort;
use grader::foreign::{Steps, needed_faults};
use projects::Project;
use serde::Deserialize;
use serde_json::Value;

/// A question of the host about a project.
#[derive(Deserialize)]
enum Question {
    /// Lists the tasks of a grading. It must come before the next two.
    Plan { thorough: bool, all_steps: bool },
    /// Plays the task with this index. If an earlier worker has been stopped in one of its large runs, that follows as JSON.
    Play(usize, Option<String>),
    /// Judges the answers to the first tasks.
    Judge(Vec<String>),
    /// Plays the run of an earlier failure.
    Retry { step: usize, guarantee: String, run: String },
    /// Plays this run, given as JSON, and describes it.
    Replay(String),
    /// Records a run for the page, as far as it matters for the guarantee. The name is empty if the run passes.
    Record { guarantee: String, run: String },
    /// Finds the faults that a run needs to break the guarantee.
    Faults { guarantee: String, run: String },
    /// Gives the hint with this index about a failure.
    Hint { index: usize, step: usize, guarantee: String, run: String },
    /// Passes a question to the lab of the run that was described last.
    Lab(String),
}

/// The module's only export: gets a question from the host, and gives it the answer.
#[allow(unsafe_code, reason = "the host calls it by this name")]
#[unsafe(no_mangle)]
pub extern "C" fn enter() {
    let (project, question): (String, Question) = host::ask(&["question"], &[]);
    let answer = Project::named(&project).and_then(|project| answer(project, question));
    host::tell(&("answer", answer));
}

fn answer(project: Project, question: Question) -> Result<Value, String> {
    let read = |text: &str| {
        let run: Run = serde_json::from_str(text).map_err(|it| format!("this is no run: {it}"))?;
        match run.subject == project.template.scenario {
            true => Ok(run),
            false => Err(format!("this is a run of {}, not of this project", run.subject)),
        }
    };
    match question {
        Question::Plan { thorough, all_steps } => {
            let effort = if thorough { Effort::Thorough } else { Effort::Usual };
            tasks::plan(project, effort, if all_steps { Steps::All } else { Steps::UntilFailure })
        }
        Question::Play(index, fatal) => tasks::play(index, fatal.as_deref().map(read).transpose()?),
        Question::Judge(answers) => tasks::judge(project, &answers),
        Question::Retry { step, guarantee, run } => {
            grading::retry(project, step, &guarantee, read(&run)?)
        }
        Question::Replay(run) => grading::replay(project, &read(&run)?),
        Question::Record { guarantee, run } => recording::record(project, &read(&run)?, &guarantee),
        Question::Faults { guarantee, run } => {
            needed_faults(&project.own(), &read(&run)?, &guarantee).map(Value::from)
        }
        Question::Hint { index, step, guarantee, run } => {
            grading::hint(project, index, step, &guarantee, &read(&run)?)
        }
        Question::Lab(question) => stage::answer(&question).map(Value::from),
    }
}
