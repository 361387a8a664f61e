//! Parts that the notebook's servers on 127.0.0.1 share: access control, headers of responses,
//! the process behind a live lab, watching files, and opening the browser.

mod answer;
mod browser;
mod engine;
mod guard;
mod watch;

pub use answer::{Answer, answer, json_of, refuse, secure, set, text};
pub use browser::open_browser;
pub use engine::{Engine, MARK};
pub use guard::{Guard, Refusal, random_hex};
pub use watch::Snapshot;
