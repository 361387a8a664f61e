//! Live labs: the notebook's own code runs in the page.
//!
//! A lab shows a function of its [`State`], a value that fits into an address. An action of the reader makes another
//! state ([`Action`]), and a [`View`](view::View) shows it. So undo returns to the previous state, a link contains the
//! state, and the terminal shows the same run as the browser.
//!
//! The page asks in JSON and gets answers in JSON ([`answer()`]). Only `exports.rs` depends on WebAssembly.

// Without the zoo, its names lead to empty ones here.
#[cfg(not(feature = "zoo"))]
extern crate self as zoo;

mod action;
mod address;
mod answer;
mod assumptions;
mod board;
mod challenge;
mod explore;
mod exports;
mod hunt;
mod intervention;
pub mod labs;
mod look;
#[cfg(not(feature = "zoo"))]
mod no_zoo;
mod pin;
mod play;
mod player;
mod puzzle;
mod records;
mod saved;
pub mod stage;
mod state;
mod typed;
mod verdicts;
pub mod view;

pub use action::Action;
pub use address::chapter_of;
pub use answer::{answer, answer_simple};
pub use assumptions::Assumptions;
pub use board::Board;
pub use challenge::{Outcome, Progress};
pub use explore::{Explorer, Scene};
pub use hunt::Zoo;
pub use intervention::{Ask, Asked, Intervention, Offer};
pub use labs::{CHAPTERS, Chapter, Lab};
pub use look::Detail;
#[cfg(not(feature = "zoo"))]
pub use no_zoo::{Maker, Mutant, Topic, broken, topic};
pub use play::Played;
pub use puzzle::{Block, Judge, Judgement, judge, page as puzzle_page};
pub use state::{Hand, State};
pub use typed::Typed;
