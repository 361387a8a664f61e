//! The judge of *Edit and run* on a published site. `../README.md` explains the design.

mod assemble;
mod described;
mod guest;
mod handle;
mod host;
#[path = "../../guest/operation.rs"]
#[allow(unreachable_pub, reason = "the package `guest` exports it")]
mod operation;
mod places;
mod remote;

use grader::page::instances::{self, Judge, Order};
use live::TakenOver;
use serde::Deserialize;
use serde_json::{Value, json};
use std::cell::{Cell, RefCell};

/// A question of the host.
#[derive(Deserialize)]
enum Question {
    /// Names the file and the scenario of each placement in the reader's module. It comes first.
    Declare(Vec<(String, String)>),
    /// Lists the tasks of the placements with these indexes. It comes before the next two.
    Plan { chosen: Vec<usize>, compares: bool },
    /// Has the task with this index played.
    Play(usize),
    /// Judges the answers to the first tasks. The result is `null` if more are needed.
    Judge(Vec<String>),
    /// Carries out an order of another instance.
    Work(Box<Order>),
    /// Opens a lab with this name, for a run in the placement with this index.
    TakeOver { lab: String, placement: usize, run: String, is_exercise: bool },
    /// Passes a question to that lab.
    Lab(String),
}

thread_local! {
    static JUDGE: RefCell<Option<Judge>> = const { RefCell::new(None) };
    static LAB: RefCell<Option<TakenOver>> = const { RefCell::new(None) };
    static TAKEN_OVER: Cell<usize> = const { Cell::new(0) };
}

/// Answers the question that the host has written. The last line that it emits is `{"ok": …}` or `{"error": …}`.
#[allow(unsafe_code, reason = "the host calls it by this name")]
#[unsafe(no_mangle)]
pub extern "C" fn enter() {
    let question = serde_json::from_str(&host::input()).map_err(|error| error.to_string());
    host::say(&match question.and_then(answer) {
        Ok(json) => format!("{{\"ok\":{json}}}"),
        Err(error) => json!({ "error": error }).to_string(),
    });
}

/// Assembles the text that the host has written, and emits the module. Returns 0 if it emits an error instead.
#[allow(unsafe_code, reason = "the host calls it by this name")]
#[unsafe(no_mangle)]
pub extern "C" fn assemble() -> u32 {
    let module = assemble::assemble(&host::input());
    host::output(module.as_ref().map_or_else(|error| error.as_bytes(), Vec::as_slice));
    module.is_ok().into()
}

/// Returns the answer as JSON.
fn answer(question: Question) -> Result<String, String> {
    let with_judge = |ask: &dyn Fn(&Judge) -> Result<String, String>| {
        JUDGE.with_borrow(|judge| ask(judge.as_ref().ok_or("nothing is planned")?))
    };
    match question {
        Question::Declare(placements) => {
            host::reserve_memory();
            places::declare(placements);
            instances::begin(host::say);
        }
        Question::Plan { chosen, compares } => {
            let judge = Judge::new(&chosen, compares, places::scenario, host::order)?;
            let plan = json!({ "ends": judge.ends() });
            JUDGE.set(Some(judge));
            return Ok(plan.to_string());
        }
        Question::Play(index) => return with_judge(&|judge| judge.play(index)),
        Question::Judge(answers) => return with_judge(&|judge| judge.judge(&answers)),
        Question::Work(order) => order.carry_out_beside(places::scenario, places::original)?,
        Question::TakeOver { lab, placement, run, is_exercise } => {
            let lab = take_over(lab, placement, &run)?;
            LAB.set(Some(if is_exercise { lab.without_rivals() } else { lab }));
        }
        Question::Lab(question) => {
            instances::allow_time_for_lab();
            let answer = LAB.with_borrow(|lab| Some(lab.as_ref()?.answer(question)));
            return answer.ok_or_else(|| "no run has been taken over".to_owned());
        }
    }
    Ok(Value::Null.to_string())
}

fn take_over(lab: String, placement: usize, run: &str) -> Result<TakenOver, String> {
    places::scenario(placement)?;
    TAKEN_OVER.set(placement);
    let own = || places::scenario(TAKEN_OVER.get()).unwrap_or_else(|_| std::process::abort());
    TakenOver::new(own, lab, run)
}
