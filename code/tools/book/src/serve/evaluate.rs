//! The server side of the Run button: hands code to a helper process and waits for the result.

use std::fs;
use std::io::{Read, Write};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::{Condvar, Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context as _, Error, Result, anyhow, bail};
use serde::{Deserialize, Serialize};

use super::library::Library;
use super::server::Setup;

/// Limits of a program. The page waits longer than all of them together (`run.js`).
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Limits {
    /// The total time for queueing, compiling and running.
    pub answer: Duration,
    /// The time for running alone.
    pub run: Duration,
    /// Bytes of output.
    pub output: usize,
    /// Bytes of memory, the program and its children together.
    pub memory: u64,
    /// Processes at a time.
    pub processes: usize,
    /// Programs that run at once.
    pub running: usize,
    /// Programs that may wait for their turn.
    pub waiting: usize,
}

impl Default for Limits {
    fn default() -> Self {
        Limits {
            // The limit leaves a slow or busy machine time to compile the library.
            answer: Duration::from_secs(300),
            run: Duration::from_secs(10),
            output: 64 * 1024,
            memory: 512 * 1024 * 1024,
            processes: 64,
            running: 2,
            waiting: 8,
        }
    }
}

/// A page's request, in the form of the Playground. Its `version` is ignored: there is one compiler.
#[derive(Debug, Deserialize)]
pub(super) struct Question {
    code: String,
    #[serde(default)]
    edition: String,
    #[serde(default)]
    optimize: String,
    /// Whether to run the code's tests instead of `main`.
    #[serde(default)]
    tests: bool,
}

/// The reply to a page, in the form of the Playground: all output in order, and the error.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Reply {
    pub(super) result: String,
    pub(super) error: Option<String>,
}

impl Reply {
    /// Creates a reply that contains only an error.
    pub(super) fn failure(reason: &Error) -> Self {
        let error = format!("{reason:#}");
        Reply { result: error.clone(), error: Some(error) }
    }
}

/// A program for the helper process to compile and run.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Job {
    pub(super) code: String,
    pub(super) edition: String,
    pub(super) optimize: String,
    #[serde(default)]
    pub(super) tests: bool,
    /// The compiler's arguments that name the crates.
    pub(super) crates: Vec<String>,
    pub(super) scratch: PathBuf,
    pub(super) limits: Limits,
}

/// A runner of programs, a few at a time.
pub(super) struct Evaluator {
    helper: PathBuf,
    scratch: PathBuf,
    limits: Limits,
    library: Library,
    queue: Mutex<Queue>,
    turn: Condvar,
}

#[derive(Default)]
struct Queue {
    running: usize,
    waiting: usize,
}

impl Evaluator {
    pub(super) fn new(setup: Setup) -> Result<Self> {
        let Setup { helper, scratch, limits, compile_crates, .. } = setup;
        fs::create_dir_all(&scratch).with_context(|| scratch.display().to_string())?;
        let scratch = fs::canonicalize(&scratch).with_context(|| scratch.display().to_string())?;
        let library = Library::new(compile_crates);
        let queue = Mutex::default();
        Ok(Evaluator { helper, scratch, limits, library, queue, turn: Condvar::new() })
    }

    pub(super) fn prepare_library(&self) {
        self.library.rebuild();
    }

    /// Compiles and runs a program, when it is its turn.
    pub(super) fn evaluate(&self, question: Question) -> Reply {
        let deadline = Instant::now() + self.limits.answer;
        self.try_evaluate(question, deadline).unwrap_or_else(|error| Reply::failure(&error))
    }

    fn try_evaluate(&self, question: Question, deadline: Instant) -> Result<Reply> {
        let mut crates = self.library.arguments(deadline)?;
        // This crate is compiled only once a page uses it.
        if question.code.contains("notebook::") && !crates.concat().contains("--extern=notebook=") {
            self.library.rebuild();
            crates = self.library.arguments(deadline)?;
        }
        anyhow::ensure!(
            !question.code.contains("my_code::") || crates.concat().contains("--extern=my_code="),
            "Your crate my_code does not compile: the server's terminal has the errors."
        );
        let _turn = self.wait_for_turn(deadline)?;
        let answer = deadline.saturating_duration_since(Instant::now());
        let Question { code, edition, optimize, tests } = question;
        let job = Job {
            code,
            edition,
            optimize,
            tests,
            crates,
            scratch: self.scratch.clone(),
            limits: Limits { answer, ..self.limits.clone() },
        };
        self.run_in_helper(&job)
    }

    /// Starts this program anew as the helper for one job.
    ///
    /// The helper's standard input stays open until it is done: when the server ends, however it
    /// ends, the input does too, and the helper stops its program.
    fn run_in_helper(&self, job: &Job) -> Result<Reply> {
        let mut command = Command::new(&self.helper);
        command.arg(super::EVALUATE).stdin(Stdio::piped()).stdout(Stdio::piped());
        // A Ctrl-C in the terminal is for the server; the helper has to outlive it to clean up.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        let lost = "the process that runs programs failed";
        let mut helper = Running(command.spawn().context(lost)?);
        let mut job = serde_json::to_string(job)?;
        job.push('\n');
        let input = helper.0.stdin.as_mut().context("the helper has no input")?;
        input.write_all(job.as_bytes()).context(lost)?;
        let mut reply = String::new();
        let output = helper.0.stdout.as_mut().context("the helper has no output")?;
        output.read_to_string(&mut reply).context(lost)?;
        serde_json::from_str(&reply).map_err(|_| anyhow!("the process that runs programs died"))
    }

    /// Waits for a free slot. Fails if too many programs are already waiting.
    fn wait_for_turn(&self, deadline: Instant) -> Result<Turn<'_>> {
        let mut queue = self.queue();
        let is_busy = queue.running >= self.limits.running;
        if is_busy && queue.waiting >= self.limits.waiting {
            bail!("Too many programs are waiting: try again in a moment.");
        }
        queue.waiting += 1;
        let left = deadline.saturating_duration_since(Instant::now());
        let (mut queue, _) = self
            .turn
            .wait_timeout_while(queue, left, |queue| queue.running >= self.limits.running)
            .unwrap_or_else(PoisonError::into_inner);
        queue.waiting -= 1;
        if queue.running >= self.limits.running {
            bail!("Other programs are running: try again in a moment.");
        }
        queue.running += 1;
        Ok(Turn(self))
    }

    fn queue(&self) -> std::sync::MutexGuard<'_, Queue> {
        self.queue.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The right to run one program, given back when dropped.
struct Turn<'a>(&'a Evaluator);

impl Drop for Turn<'_> {
    fn drop(&mut self) {
        self.0.queue().running -= 1;
        self.0.turn.notify_one();
    }
}

/// A helper process that is waited for when dropped.
struct Running(Child);

impl Drop for Running {
    fn drop(&mut self) {
        drop(self.0.stdin.take());
        let _ = self.0.wait();
    }
}
