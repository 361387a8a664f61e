//! The server side of the Run button: hands code to a helper process and waits for the result.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context as _, Error, Result, bail};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::library::Library;
use super::remote::{PROGRESS, Remote};
use super::server::Setup;

/// How long an edited program waits for the library, and then for its result. Its page shows why, and has a button to stop it.
const WAIT_FOR_LIBRARY: Duration = Duration::from_secs(3_600);
/// Bytes of output of an edited program, whose verdict contains a whole run.
const OUTPUT_OF_EDIT: usize = 32 * 1024 * 1024;
/// The processor time of the grader's workers together. Each of them also limits that of a run.
const TIME_OF_JUDGE: Duration = Duration::from_secs(1_200);
/// The memory of the grader's workers together. Each of them also limits its own.
const MEMORY_OF_JUDGE: u64 = 4 * 1024 * 1024 * 1024;

/// Limits of a program. The page waits longer than all of them together (`run.js`).
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Limits {
    /// The total wall time for queueing, compiling and running.
    pub answer: Duration,
    /// The time for running alone, as [`process::Usage::spent`] counts it.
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

impl Limits {
    /// Returns the limits of an edited program. The grader limits each of its runs, and has a worker for each core.
    fn for_edit(&self, is_judged: bool) -> Limits {
        let answer = self.answer.max(WAIT_FOR_LIBRARY);
        let mut limits = Limits { output: OUTPUT_OF_EDIT, answer, ..self.clone() };
        if is_judged {
            limits.run = TIME_OF_JUDGE;
            limits.memory = MEMORY_OF_JUDGE;
            limits.processes += std::thread::available_parallelism().map_or(1, usize::from);
        }
        limits
    }
}

/// A page's request, in the form of the Playground. Its `version` is ignored: there is one compiler.
#[derive(Debug, Default, Deserialize)]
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

/// The way in which a program has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Ending {
    Exited,
    Failed,
    /// It does not compile.
    Invalid,
    /// It was stopped, or never started.
    Unjudged,
}

/// The result of a program.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Reply {
    pub(super) end: Ending,
    /// All output in order; `None` if nothing was started.
    pub(super) output: Option<String>,
    /// What went wrong.
    pub(super) reason: Option<String>,
}

impl Reply {
    /// Creates a reply that contains only an error.
    pub(super) fn failure(reason: &Error) -> Self {
        Reply { end: Ending::Unjudged, output: None, reason: Some(format!("{reason:#}")) }
    }

    /// Returns the reply in the form of the Playground: the output with the error below it, and the error.
    pub(super) fn as_of_playground(&self) -> Value {
        let result = match (self.output.as_deref(), self.reason.as_deref()) {
            (Some(""), Some(error)) => format!("[{error}]"),
            (Some(output), Some(error)) => format!("{}\n[{error}]", output.trim_end()),
            (output, error) => output.or(error).unwrap_or_default().to_owned(),
        };
        json!({ "result": result, "error": self.reason })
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
    /// The library with the grader, for which plain snippets should not wait.
    with_grader: Library,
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
        let Setup { helper, scratch, limits, compile_crates, judge, .. } = setup;
        fs::create_dir_all(&scratch).with_context(|| scratch.display().to_string())?;
        let scratch = fs::canonicalize(&scratch).with_context(|| scratch.display().to_string())?;
        let library = Library::new(compile_crates);
        let first = library.clone();
        let with_grader = Library::new(Arc::new(move || {
            first.arguments(Instant::now() + WAIT_FOR_LIBRARY)?;
            Ok(judge.as_ref().context("this server has no judge")?.crates()?.arguments())
        }));
        let queue = Mutex::default();
        Ok(Evaluator { helper, scratch, limits, library, with_grader, queue, turn: Condvar::new() })
    }

    pub(super) fn prepare_library(&self) {
        self.library.rebuild();
        self.with_grader.rebuild();
    }

    /// Compiles and runs a snippet, when it is its turn.
    pub(super) fn evaluate(&self, question: Question) -> Reply {
        let deadline = Instant::now() + self.limits.answer;
        let crates = self.crates_for(&question, deadline);
        let reply = crates.and_then(|crates| {
            self.run(question, crates, &self.limits, deadline, &Remote::default())
        });
        reply.unwrap_or_else(|error| Reply::failure(&error))
    }

    /// Compiles and runs a program of *Edit and run*. One that `is_judged` calls the grader.
    pub(super) fn run_edit(&self, code: String, is_judged: bool, remote: &Remote) -> Reply {
        let question = Question { code, ..Question::default() };
        let limits = self.limits.for_edit(is_judged);
        remote
            .say("Waiting for the library to compile. The first time, this takes a few minutes …");
        let deadline = Instant::now() + WAIT_FOR_LIBRARY;
        let crates = if is_judged {
            self.with_grader.arguments(deadline)
        } else {
            self.crates_for(&question, deadline)
        };
        let deadline = Instant::now() + limits.answer;
        let reply = crates.and_then(|crates| self.run(question, crates, &limits, deadline, remote));
        reply.unwrap_or_else(|error| Reply::failure(&error))
    }

    fn crates_for(&self, question: &Question, deadline: Instant) -> Result<Vec<String>> {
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
        Ok(crates)
    }

    fn run(
        &self,
        question: Question,
        crates: Vec<String>,
        limits: &Limits,
        deadline: Instant,
        remote: &Remote,
    ) -> Result<Reply> {
        anyhow::ensure!(!remote.is_stopped(), "Stopped.");
        remote.say("Waiting for other programs to end …");
        let _turn = self.wait_for_turn(deadline)?;
        remote.say("Compiling …");
        let answer = deadline.saturating_duration_since(Instant::now());
        let Question { code, edition, optimize, tests } = question;
        let job = Job {
            code,
            edition,
            optimize,
            tests,
            crates,
            scratch: self.scratch.clone(),
            limits: Limits { answer, ..limits.clone() },
        };
        self.run_in_helper(&job, remote)
    }

    /// Starts this program anew as the helper for one job.
    ///
    /// The helper's standard input stays open until it is done: when the server ends, however it
    /// ends, the input does too, and the helper stops its program.
    fn run_in_helper(&self, job: &Job, remote: &Remote) -> Result<Reply> {
        let mut command = Command::new(&self.helper);
        command.arg(super::EVALUATE).stdin(Stdio::piped()).stdout(Stdio::piped());
        // A Ctrl-C in the terminal is for the server; the helper has to outlive it to clean up.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        let lost = "the process that runs programs failed";
        let mut helper = Running(command.spawn().context(lost)?);
        let mut job = serde_json::to_string(job)?;
        job.push('\n');
        let mut input = helper.0.stdin.take().context("the helper has no input")?;
        input.write_all(job.as_bytes()).context(lost)?;
        let output = helper.0.stdout.as_mut().context("the helper has no output")?;
        remote.hold(input);
        let mut reply = None;
        for line in BufReader::new(output).lines().map_while(Result::ok) {
            match line.strip_prefix(PROGRESS) {
                Some(progress) => remote.report(serde_json::from_str(progress).unwrap_or_default()),
                None => reply = serde_json::from_str(&line).ok(),
            }
        }
        reply.context("the process that runs programs died")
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
        let _ = self.0.wait();
    }
}
