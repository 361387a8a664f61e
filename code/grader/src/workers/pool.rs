//! Worker processes that run the builder's code. Each is another instance of this program, and exchanges tasks and
//! answers as lines of JSON. Workers report their progress, so the last step of one that dies is known. A new worker
//! replaces it.

use super::execute::carry_out_within_limits;
use super::large;
use super::player::share;
use crate::solution::{guard, limits};
use crate::trials::Trials;
use crate::verdict::task::{Answer, Player, Task};
use distsys::scenarios::{Run, Scenario};
use std::env;
use std::io::{BufRead, BufReader, Read, Write};
use std::process::{Child, ChildStdin, Command, ExitCode, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::thread;
use std::time::Duration;

/// The argument with which a program becomes a worker.
const WORKER: &str = "--work-for-the-grader";
/// The prefix of each answer, which distinguishes it from the output of the builder's code.
const MARK: &str = "\u{1}grader ";
/// The wall-clock limit for an answer, needed because a blocked worker uses no processor time.
const PATIENCE: Duration = Duration::from_secs(180);

/// Returns whether this process was started as a worker.
pub fn is_worker() -> bool {
    env::args_os().nth(1).is_some_and(|argument| argument == WORKER)
}

/// Carries out tasks from standard input until the input ends.
pub(crate) fn work(scenario: &Scenario) -> ExitCode {
    limits::limit_memory();
    guard::keep_panics_quiet();
    let say = |answer: &Answer| {
        if let Ok(answer) = serde_json::to_string(answer) {
            println!("{MARK}{answer}");
        }
    };
    for line in std::io::stdin().lines().map_while(Result::ok) {
        say(&match serde_json::from_str::<Task>(&line) {
            Ok(task) => match carry_out_within_limits(scenario, task, &say) {
                // A steered run is large, and is read only if it fails.
                Answer::Steered { is_reached, judgement, .. } if judgement.broken.is_empty() => {
                    Answer::Steered { run: Run::new(scenario, 0), is_reached, judgement }
                }
                answer => answer,
            },
            Err(error) => Answer::Unfit(format!("not a task: {error}")),
        });
    }
    ExitCode::SUCCESS
}

/// A pool with one worker for each core.
pub(crate) struct Pool {
    workers: Vec<Worker>,
}

impl Pool {
    /// Creates the pool. Workers start on first use.
    pub(crate) fn new() -> Self {
        let cores = thread::available_parallelism().map_or(1, usize::from);
        Pool { workers: (0..cores).map(|_| Worker::default()).collect() }
    }

    /// Creates a pool whose workers get a further argument.
    pub(crate) fn with_argument(argument: &str) -> Self {
        let mut pool = Pool::new();
        for worker in &mut pool.workers {
            worker.argument = Some(argument.to_owned());
        }
        pool
    }

    /// Plays the tasks of a grading of this scenario. Unlike [`Player::play`], it makes a [`large`] run smaller if need be.
    pub(crate) fn grade(
        &mut self,
        scenario: &Scenario,
        tasks: &[Task],
        enough: &(dyn Fn(&Answer) -> bool + Sync),
    ) -> Vec<Answer> {
        let answer = |worker: &mut Worker, task: &Task| {
            large::answer(scenario, task, |task| worker.ask_confirmed(task))
        };
        share(&mut self.workers, answer, tasks, enough)
    }

    /// Returns the answer to one task.
    pub(crate) fn ask(&mut self, task: &Task) -> Answer {
        self.workers[0].ask(task, &mut |_| {})
    }
}

/// Returns the answer of a new worker to one task, and the progress reports before it. With `prints_output`, the output of
/// the builder's code is printed.
pub(crate) fn follow(task: &Task, prints_output: bool) -> (Answer, Vec<Answer>) {
    let mut said = Vec::new();
    let mut worker = Worker { process: Process::start(prints_output, None).ok(), argument: None };
    let answer = worker.ask(task, &mut |answer| said.push(answer));
    (answer, said)
}

impl Player for Pool {
    fn play(&mut self, tasks: Vec<Task>, enough: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        share(&mut self.workers, Worker::ask_confirmed, &tasks, enough)
    }
}

/// Returns the answer to a task. If the worker dies during a search, its last run is blamed only if that run also
/// kills a worker by itself.
pub(crate) fn confirmed(task: &Task, mut ask: impl FnMut(&Task) -> Answer) -> Answer {
    let mut answer = ask(task);
    if matches!(answer, Answer::Died(..)) {
        // Reporting each run is slow, so the searches do that only after a death.
        let mut again = task.clone();
        if let Task::Aim { is_aloud: reports_runs, .. } | Task::Reorder { reports_runs, .. } =
            &mut again
        {
            *reports_runs = true;
            answer = ask(&again);
        } else if let (Task::Steer { template, situation, is_aloud, .. }, Answer::Died(_, None)) =
            (&mut again, &answer)
            && *situation >= Trials::of(template).situations.len()
        {
            *is_aloud = true;
            answer = ask(&again);
        }
    }
    let Answer::Died(how, Some(run)) = &answer else { return answer };
    match ask(&Task::Play { run: run.clone(), twice: false }) {
        Answer::Died(..) => answer,
        _ => Answer::Unfit(format!(
            "This step has no verdict, because the grader's search stopped between two runs. The cause may be in the grader or in your code: {how}"
        )),
    }
}

/// One process, started when it is needed.
#[derive(Default)]
struct Worker {
    process: Option<Process>,
    argument: Option<String>,
}

struct Process {
    child: Child,
    tasks: ChildStdin,
    answers: Receiver<Answer>,
    /// The start of the process's standard error, sent when that stream closes.
    errors: Receiver<String>,
}

impl Worker {
    /// Returns the answer to a task. A death must be [`confirmed`].
    fn ask_confirmed(&mut self, task: &Task) -> Answer {
        confirmed(task, |task| self.ask(task, &mut |_| {}))
    }

    fn ask(&mut self, task: &Task, on_progress: &mut dyn FnMut(Answer)) -> Answer {
        let start = || Process::start(false, self.argument.as_deref());
        let mut process = match self.process.take().map_or_else(start, Ok) {
            Ok(process) => process,
            Err(error) => {
                return Answer::Unfit(format!("cannot start this program again: {error}"));
            }
        };
        let line = match serde_json::to_string(task) {
            Ok(line) => line,
            Err(error) => return Answer::Unfit(error.to_string()),
        };
        // A dead process is detected below, when it fails to answer.
        let _ = writeln!(process.tasks, "{line}");
        let mut trying = None;
        loop {
            match process.answers.recv_timeout(PATIENCE) {
                Ok(answer) if answer.is_progress() => {
                    if let Answer::Trying(run) = &answer {
                        trying = Some(run.clone());
                    }
                    on_progress(answer);
                }
                Ok(answer) => {
                    self.process = Some(process);
                    return answer;
                }
                Err(error) => return Answer::Died(process.end(error), trying),
            }
        }
    }
}

impl Process {
    fn start(prints_output: bool, argument: Option<&str>) -> Result<Self, String> {
        let program = env::current_exe().map_err(|error| error.to_string())?;
        let mut command = Command::new(program);
        command.arg(WORKER).args(argument).stdin(Stdio::piped()).stdout(Stdio::piped());
        command.stderr(if prints_output { Stdio::inherit() } else { Stdio::piped() });
        let mut child = command.spawn().map_err(|error| error.to_string())?;
        let pipes = (child.stdin.take(), child.stdout.take(), child.stderr.take());
        let (Some(tasks), Some(output), errors) = pipes else {
            return Err("no way to talk to it".to_string());
        };
        let (answered, answers) = channel();
        thread::spawn(move || {
            for line in BufReader::new(output).lines().map_while(Result::ok) {
                let (printed, answer) = line.split_once(MARK).unwrap_or((&line, ""));
                if prints_output && !printed.is_empty() {
                    println!("{printed}");
                }
                let Ok(answer) = serde_json::from_str(answer) else { continue };
                if answered.send(answer).is_err() {
                    return;
                }
            }
        });
        let (complained, complaints) = channel();
        thread::spawn(move || {
            let Some(mut errors) = errors else { return };
            let mut text = Vec::new();
            // Keeps only the start, but drains the pipe so that the worker never blocks on it.
            let _ = errors.by_ref().take(1 << 16).read_to_end(&mut text);
            let _ = std::io::copy(&mut errors, &mut std::io::sink());
            let _ = complained.send(String::from_utf8_lossy(&text).into_owned());
        });
        Ok(Process { child, tasks, answers, errors: complaints })
    }

    /// Waits for the process to end, killing it after a timeout, and describes why it ended.
    fn end(mut self, error: RecvTimeoutError) -> String {
        if error == RecvTimeoutError::Timeout {
            let _ = self.child.kill();
            let _ = self.child.wait();
            return format!("it did not answer for {} seconds: does it wait?", PATIENCE.as_secs());
        }
        let status = self.child.wait();
        let errors = self.errors.recv_timeout(Duration::from_secs(1)).unwrap_or_default();
        let gigabytes = limits::MEMORY >> 30;
        if status.as_ref().is_ok_and(|&status| limits::computed_too_long(status)) {
            "it computed without end: an endless loop?".to_string()
        } else if errors.contains("memory allocation of") {
            format!("it took more than {gigabytes} GB of memory.")
        } else if errors.contains("has overflowed its stack") {
            "a function called itself without end".to_string()
        } else {
            let status = status.map_or_else(|error| error.to_string(), |status| status.to_string());
            format!("the program ended: {status} {}", errors.trim())
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use distsys::scenarios::scenarios;

    #[test]
    fn a_run_is_blamed_for_a_death_only_if_it_dies_alone() {
        let run = Run::new(&scenarios()[0], 0);
        let died = Answer::Died(String::new(), Some(run.clone()));
        let search = Task::Vary { run, most: 1, judged: Vec::new() };
        assert_eq!(confirmed(&search, |_| died.clone()), died);
        let only_the_search =
            |it: &Task| if *it == search { died.clone() } else { Answer::breaking(Vec::new()) };
        assert!(matches!(confirmed(&search, only_the_search), Answer::Unfit(_)));
    }
}
