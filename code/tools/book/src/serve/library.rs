//! The compiled crates that snippets use, kept up to date with their sources.

use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use anyhow::{Result, bail};

/// A function that compiles the crates and returns the compiler arguments that name them.
pub type CompileCrates = dyn Fn() -> Result<Vec<String>> + Send + Sync;

/// The compiler's arguments by which a snippet finds the crates.
#[derive(Clone)]
pub(super) struct Library {
    shared: Arc<Shared>,
}

struct Shared {
    compile: Arc<CompileCrates>,
    state: Mutex<State>,
    changed: Condvar,
}

#[derive(Default)]
struct State {
    /// The number of unfinished builds.
    builds: usize,
    arguments: Option<Result<Vec<String>>>,
}

impl Library {
    /// Creates a library in which nothing is compiled yet.
    pub(super) fn new(compile: Arc<CompileCrates>) -> Self {
        let (state, changed) = (Mutex::default(), Condvar::new());
        Library { shared: Arc::new(Shared { compile, state, changed }) }
    }

    /// Compiles changed crates in the background.
    pub(super) fn rebuild(&self) {
        self.shared.state().builds += 1;
        let shared = Arc::clone(&self.shared);
        std::thread::spawn(move || {
            let arguments = (shared.compile)();
            let mut state = shared.state();
            state.builds -= 1;
            state.arguments = Some(arguments);
            shared.changed.notify_all();
        });
    }

    /// Returns the arguments for the up-to-date crates, waiting for any running build.
    pub(super) fn arguments(&self, deadline: Instant) -> Result<Vec<String>> {
        let state = self.shared.state();
        let left = deadline.saturating_duration_since(Instant::now());
        let (state, _) = self
            .shared
            .changed
            .wait_timeout_while(state, left, |state| state.builds > 0)
            .unwrap_or_else(PoisonError::into_inner);
        match &state.arguments {
            Some(Ok(arguments)) if state.builds == 0 => Ok(arguments.clone()),
            Some(Err(error)) if state.builds == 0 => bail!("{error:#}"),
            _ => bail!("The crate distsys is being compiled: run again in a moment."),
        }
    }
}

impl Shared {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
