//! Live labs: the notebook's own code runs in the page.
//!
//! A lab shows a function of its [`State`], a value that fits into an address. An action of the reader makes another
//! state ([`Action`]), and a [`View`](view::View) shows it. So undo returns to the previous state, a link contains the
//! state, and the terminal shows the same run as the browser.
//!
//! The folders are `model`, `engine`, `views` and `catalogue`. Each uses only those before it.
//!
//! The page asks in JSON and gets answers in JSON ([`answer()`]). Only `exports.rs` depends on WebAssembly.

// Without the zoo, its names lead to empty ones here.
#[cfg(not(feature = "zoo"))]
extern crate self as zoo;

mod answer;
pub mod catalogue;
mod engine;
mod exports;
mod model;
#[cfg(not(feature = "zoo"))]
mod no_zoo;
mod views;

pub use answer::{answer, answer_simple, response};
pub use catalogue as labs;
pub use catalogue::puzzle::{judge, page as puzzle_page};
pub use catalogue::{CHAPTERS, chapter_of};
pub use engine::action::Action;
pub use engine::challenge::Outcome;
pub use engine::look::Detail;
pub use model::assumptions::Assumptions;
pub use model::board::{Board, InReport};
pub use model::challenge::Progress;
pub use model::chapter::Chapter;
pub use model::explorer::{Explorer, Rendering};
pub use model::intervention::{Ask, Asked, Intervention, Offer};
pub use model::lab::Lab;
pub use model::played::Played;
pub use model::puzzle::{Block, Judge, Judgement};
pub use model::search::Zoo;
pub use model::state::{Hand, State};
pub use model::typed::Typed;
#[cfg(not(feature = "zoo"))]
pub use no_zoo::{Maker, Mutant, Topic, broken, topic};
pub use views::{stage, view};
