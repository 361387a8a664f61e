//! The programs behind the live labs of `{{#run}}`, and of edited algorithms whose run a reader takes over.

use std::collections::VecDeque;
use std::process::Command;
use std::sync::{Arc, Mutex, PoisonError};

use anyhow::Result;
use loopback::{Engine, MARK};

use super::server::Setup;

/// The number of programs that stay running. The oldest one is stopped, and starts again when it is asked.
const MOST: usize = 8;

/// A function that compiles the program for the words of a `{{#run}}`, and returns its command.
pub type CompileRun = dyn Fn(&str) -> Result<Command> + Send + Sync;

/// The running programs, by the names of their labs.
pub(super) struct Labs {
    compile: Arc<CompileRun>,
    running: Mutex<VecDeque<(String, Arc<Engine>)>>,
}

impl Labs {
    pub(super) fn new(setup: &Setup) -> Self {
        let Setup { compile_run, judge, scratch, port, .. } = setup.clone();
        let folder = scratch.join(format!("lab-of-port-{port}"));
        // An edited program comes as JSON, which the words of a directive never are.
        let compile = Arc::new(move |run: &str| match (&judge, serde_json::from_str(run)) {
            (Some(judge), Ok(edited)) => judge.lab(&edited, &folder),
            _ => compile_run(run),
        });
        Labs { compile, running: Mutex::default() }
    }

    /// Returns the answer of a lab's program. Labs with the same name have the same `run`.
    pub(super) fn ask(&self, lab: &str, run: &str, question: &str) -> String {
        self.engine(lab, run).ask(question)
    }

    /// Stops all programs, so that the next question is answered by the code on disk.
    pub(super) fn stop(&self) {
        self.running.lock().unwrap_or_else(PoisonError::into_inner).clear();
    }

    fn engine(&self, lab: &str, run: &str) -> Arc<Engine> {
        let mut running = self.running.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, engine)) = running.iter().find(|(name, _)| name == lab) {
            return Arc::clone(engine);
        }
        let (compile, name, run) = (Arc::clone(&self.compile), lab.to_owned(), run.to_owned());
        let engine = Arc::new(Engine::new(move || {
            let mut program = compile(&run).map_err(|error| format!("{error:#}"))?;
            program.env("NOTEBOOK_LAB", &name).env("NOTEBOOK_ANSWER", MARK);
            Ok(program)
        }));
        running.push_front((lab.to_owned(), Arc::clone(&engine)));
        running.truncate(MOST);
        engine
    }
}
