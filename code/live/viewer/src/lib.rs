//! Turns a run that a judge has recorded into the diagram and the boards of the labs.
//!
//! The module contains no algorithm and plays nothing, so it can show any code. `code/web/edit/run-view.js` starts an
//! instance for each run, opens the run once, and then asks for the pictures of single moments.

mod buffers;
mod fields;
mod looks;
mod run;
mod wording;

use std::cell::RefCell;

use serde::{Deserialize, Serialize};

use run::{JudgedRun, Part, Run};

lab::exports!(respond);

thread_local! {
    /// A run can have a megabyte, which is too much to send with each question.
    static OPENED: RefCell<Option<Run>> = const { RefCell::new(None) };
}

#[derive(Deserialize)]
enum Question {
    /// Opens the run to which the other questions refer.
    Open(JudgedRun),
    /// The space-time diagram of a part of the run.
    Diagram(Part),
    /// These values or sentences, with the run's names and with times as durations.
    Written(Vec<String>),
    /// The parts in which these two values differ, written in the same way.
    Contrast(String, String),
    /// The board after this many records, for a box of this width.
    Board { records: usize, width: i32 },
}

fn respond(question: &str) -> String {
    let question = serde_json::from_str(question).map_err(|error| error.to_string());
    lab::response(OPENED.with_borrow_mut(|opened| answered(question?, opened)))
}

fn answered(question: Question, opened: &mut Option<Run>) -> Result<String, String> {
    match (question, opened) {
        (Question::Open(run), opened) => json(&opened.insert(Run::new(run)).overview()),
        (Question::Diagram(part), Some(run)) => json(&run.diagram(&part)),
        (Question::Written(texts), Some(run)) => {
            json(&Vec::from_iter(texts.iter().map(|text| run.values.written(text))))
        }
        (Question::Contrast(one, other), Some(run)) => {
            let written = |[field, one, other]: [String; 3]| {
                [run.values.in_field(&field, &one), run.values.in_field(&field, &other), field]
            };
            json(&Vec::from_iter(wording::contrast(&one, &other).into_iter().map(written)))
        }
        (Question::Board { records, width }, Some(run)) => json(&run.board(records, width)),
        (_, None) => Err("no run is open".to_string()),
    }
}

fn json(answer: &impl Serialize) -> Result<String, String> {
    serde_json::to_string(answer).map_err(|error| error.to_string())
}
