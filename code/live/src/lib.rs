//! Shows the nodes of a project in the browser: the stage of the live labs, served on 127.0.0.1.
//!
//! The page uses the scripts of the notebook. There they ask a WebAssembly module; here they ask
//! this program (`code/web/lab/program.js`), with the same questions and answers. The nodes run in a process of
//! their own (`engine.rs`), because unfinished code may loop forever.

#[cfg(not(target_family = "wasm"))]
mod engine;
#[cfg(not(target_family = "wasm"))]
mod options;
#[cfg(not(target_family = "wasm"))]
mod page;
#[cfg(not(target_family = "wasm"))]
mod programs;
#[cfg_attr(target_family = "wasm", allow(dead_code))]
mod project;
#[cfg(not(target_family = "wasm"))]
mod server;
mod take_over;
mod view;
#[cfg(not(target_family = "wasm"))]
mod watch;

#[cfg(not(target_family = "wasm"))]
pub use programs::run;
#[cfg(not(target_family = "wasm"))]
#[doc(hidden)]
pub use programs::take_over;
pub use project::lab_of;
#[doc(hidden)]
pub use take_over::TakenOver;
