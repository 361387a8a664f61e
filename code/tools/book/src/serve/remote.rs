//! The handle with which another thread follows and stops a program.

use std::process::ChildStdin;
use std::sync::{Mutex, MutexGuard, PoisonError};

use serde_json::{Value, json};

/// The beginning of a line in which a program reports its progress.
pub(super) const PROGRESS: &str = "@progress ";

#[derive(Default)]
pub(super) struct Remote(Mutex<State>);

#[derive(Default)]
struct State {
    is_stopped: bool,
    /// The helper ends all processes of its program when this input closes.
    input: Option<ChildStdin>,
    progress: Value,
}

impl Remote {
    /// Keeps a helper's input open until the program is stopped.
    pub(super) fn hold(&self, input: ChildStdin) {
        let mut state = self.state();
        state.input = (!state.is_stopped).then_some(input);
    }

    pub(super) fn stop(&self) {
        let mut state = self.state();
        state.is_stopped = true;
        state.input = None;
    }

    pub(super) fn is_stopped(&self) -> bool {
        self.state().is_stopped
    }

    pub(super) fn say(&self, says: &str) {
        self.report(json!({ "says": says }));
    }

    pub(super) fn report(&self, progress: Value) {
        self.state().progress = progress;
    }

    pub(super) fn progress(&self) -> Value {
        self.state().progress.clone()
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
