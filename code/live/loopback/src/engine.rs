//! The process that runs the nodes of a live lab on this machine. It reads questions of the page as lines and
//! answers each with a line. A process that does not answer in time is replaced. It reads with `shell::questions`, so that
//! it ends with the server, even in an endless loop.

use std::env;
use std::io::{BufRead, BufReader, Write};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::sync::{Mutex, PoisonError};
use std::thread;
use std::time::Duration;

/// Prefix of each answer. All other lines are output of the nodes' code.
pub const MARK: &str = "\u{1}live ";

/// Returns the time after which a run counts as endless. Tests set a shorter one.
fn patience() -> Duration {
    let seconds = env::var("LIVE_PATIENCE").ok().and_then(|seconds| seconds.parse().ok());
    Duration::from_secs(seconds.unwrap_or(20))
}

/// Answers questions of the page with the help of the process.
pub struct Engine {
    program: Box<dyn Fn() -> Result<Command, String> + Send + Sync>,
    process: Mutex<Option<Process>>,
}

struct Process {
    child: Child,
    questions: ChildStdin,
    answers: Receiver<String>,
}

impl Engine {
    /// Creates the engine. The process starts with the first question, from the command that `program` returns.
    pub fn new(program: impl Fn() -> Result<Command, String> + Send + Sync + 'static) -> Self {
        Engine { program: Box::new(program), process: Mutex::default() }
    }

    /// Ends the process, so that the next question starts the latest build.
    pub fn restart(&self) {
        self.process.lock().unwrap_or_else(PoisonError::into_inner).take();
    }

    /// Returns the answer to a question, as JSON without line breaks.
    pub fn ask(&self, question: &str) -> String {
        let mut known = self.process.lock().unwrap_or_else(PoisonError::into_inner);
        let started = known.take().map_or_else(|| Process::start((self.program)()?), Ok);
        let answered = started.and_then(|mut process| {
            let answer = process.ask(question)?;
            *known = Some(process);
            Ok(answer)
        });
        answered.unwrap_or_else(|error| serde_json::json!({ "error": error }).to_string())
    }
}

impl Process {
    fn start(mut command: Command) -> Result<Self, String> {
        command.env(shell::WITH_PARENT, "1").stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = command.spawn().map_err(|error| {
            format!("the program that runs your nodes cannot be started: {error}")
        })?;
        let (Some(questions), Some(output)) = (child.stdin.take(), child.stdout.take()) else {
            return Err("no way to talk to the program that runs your nodes".to_string());
        };
        let (answered, answers) = channel();
        thread::spawn(move || {
            for line in BufReader::new(output).lines().map_while(Result::ok) {
                match line.split_once(MARK) {
                    Some((_, answer)) if answered.send(answer.to_string()).is_err() => return,
                    Some(_) => {}
                    None => println!("{line}"),
                }
            }
        });
        Ok(Process { child, questions, answers })
    }

    fn ask(&mut self, question: &str) -> Result<String, String> {
        // A process that has ended is noticed when its answer is missing.
        let _ = writeln!(self.questions, "{question}");
        self.answers.recv_timeout(patience()).map_err(|error| match error {
            RecvTimeoutError::Timeout => format!(
                "Your code did not come back within {} seconds. Does it loop for ever?",
                patience().as_secs()
            ),
            RecvTimeoutError::Disconnected => {
                "Your code ended the program that runs it: the terminal may say why. Does it keep more and more, or call itself for ever?".to_string()
            }
        })
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
