//! Questions of a page and their answers, as JSON.

use crate::engine::action::Action;
use crate::model::chapter::Chapter;
use crate::model::explorer::Values;
use crate::model::puzzle::Block;
use crate::model::search::{Aim, Hunt};
use crate::model::state::State;
use crate::views::page::About;
use crate::views::view::View;
use serde::{Deserialize, Serialize};

/// A question of a page about a run.
#[derive(Deserialize)]
enum Question {
    /// Opens a lab with the state in the address, or with its first state.
    Open { lab: String, address: Option<String> },
    /// Carries out an action of the reader.
    Do { state: State, action: Action },
    /// A state again: after an undo, or from a search.
    Show { state: State },
    /// The diagram for a box of this width, with ids that begin with `prefix`. Of two runs, only one `side` may fit.
    Picture {
        state: State,
        prefix: String,
        width: Option<i32>,
        #[serde(default)]
        side: usize,
    },
    /// Asks for the question of *Predict*.
    Predict { state: State, prefix: String, width: Option<i32> },
    /// One event.
    Look { state: State, record: usize },
    /// The board after this many records.
    Board { state: State, records: usize },
    /// The records of the run with this algorithm.
    Records { state: State, subject: String },
    /// The run as a file.
    Save { state: State, form: String },
    /// A run that goes wrong.
    Hunt(Hunt),
    /// A run in which aimed faults do harm.
    Aim(Aim),
    /// A smaller run that breaks the same guarantee.
    Shrink { state: State },
}

/// The first answer to a page.
#[derive(Serialize)]
struct Opened {
    lab: About,
    view: View,
    /// The mistake in the address, if there is one.
    trouble: Option<String>,
}

/// A question of a page that is not about a run.
#[derive(Deserialize)]
enum Simple {
    /// Asks an explorer for its picture with these values.
    Explore { name: String, values: Values },
    /// Asks for the sliders of an explorer.
    Sliders { name: String },
    /// Whether these operations are linearizable.
    Judge { blocks: Vec<Block> },
}

/// Answers a question of a page with the labs of this chapter: `{"ok": …}`, or `{"error": "…"}` with a message for the
/// reader.
pub fn answer(chapter: &Chapter, question: &str) -> String {
    match serde_json::from_str(question) {
        Ok(simple) => response(simply_answered(chapter, simple)),
        Err(_) => response(read(question).and_then(|question| answered(chapter, question))),
    }
}

/// Like [`answer()`], for a chapter that has no labs and needs no simulator.
pub fn answer_simple(chapter: &Chapter, question: &str) -> String {
    response(read(question).and_then(|question| simply_answered(chapter, question)))
}

fn read<'a, Q: Deserialize<'a>>(question: &'a str) -> Result<Q, String> {
    serde_json::from_str(question).map_err(|error| error.to_string())
}

/// Wraps an answer in JSON, or an error, as a page expects it.
pub fn response(answer: Result<String, String>) -> String {
    match answer {
        Ok(answer) => format!("{{\"ok\":{answer}}}"),
        Err(error) => format!("{{\"error\":{}}}", json(&error).unwrap_or_default()),
    }
}

fn simply_answered(chapter: &Chapter, question: Simple) -> Result<String, String> {
    match question {
        Simple::Explore { name, values } => json(&chapter.explorer(&name)?.render(&values)),
        Simple::Sliders { name } => json(chapter.explorer(&name)?),
        Simple::Judge { blocks } => {
            json(&chapter.judge.ok_or("there is no puzzle here")?(&blocks)?)
        }
    }
}

fn answered(chapter: &Chapter, question: Question) -> Result<String, String> {
    match question {
        Question::Open { lab, address } => {
            let lab = chapter.lab(&lab)?;
            let read = address.map(|text| State::from_address(&text, chapter)).transpose();
            let (state, trouble) = match read {
                Ok(state) => (state.unwrap_or_else(|| State::of(lab)), None),
                Err(error) => (State::of(lab), Some(error)),
            };
            let view = state.view(chapter)?;
            json(&Opened { lab: lab.about(chapter)?, view, trouble })
        }
        Question::Do { state, action } => json(&state.after(action, chapter)?.view(chapter)?),
        Question::Show { state } => {
            state.check(chapter)?;
            json(&state.view(chapter)?)
        }
        Question::Picture { state, prefix, width, side } => {
            json(&state.picture(&prefix, width, side, chapter)?)
        }
        Question::Predict { state, prefix, width } => {
            json(&state.prediction(&prefix, width, chapter)?)
        }
        Question::Look { state, record } => json(&state.look(record, chapter)?),
        Question::Board { state, records } => json(&state.board(records, chapter)?),
        Question::Records { state, subject } => state.records(&subject, chapter),
        Question::Save { state, form } => json(&state.saved(&form, chapter)?),
        Question::Hunt(hunt) => json(&(chapter.zoo()?.hunt)(chapter, &hunt)?),
        Question::Aim(aim) => json(&(chapter.zoo()?.aim)(chapter, &aim)?),
        Question::Shrink { state } => json(&(chapter.zoo()?.shrink)(chapter, &state)?),
    }
}

fn json(answer: &impl Serialize) -> Result<String, String> {
    serde_json::to_string(answer).map_err(|error| error.to_string())
}
