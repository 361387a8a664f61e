//! The helper process: compiles and runs one program, and ends every process that it started.
//!
//! A process for each program has three uses. On Linux it becomes the parent of every process that the program leaves
//! behind, even of one that moved to a session of its own, so that none can hide. The limits that it sets for itself
//! hold for the program too. And it ends when its input ends, which the server holds open, so that even a killed server
//! leaves nothing running.
//!
//! This is no protection from a malicious program. The program runs with the reader's rights, may read files and use
//! the network, so only the notebook's own pages may start one. Outside Linux, a process is not found if its parent ends
//! before the next measurement and, on macOS, it has left its group.

use std::fs;
use std::io::{self, BufRead, PipeReader, Read, Write as _};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, Receiver};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, bail};
use process::{End, Running, Usage};
use tempfile::TempDir;

use super::evaluate::{Ending, Job, Limits, Reply};
use super::remote::PROGRESS;

/// Memory that the compiler may use in any case: the reader has no influence on its needs.
const COMPILER_MEMORY: u64 = 2 * 1024 * 1024 * 1024;
const COMPILER_TIME: Duration = Duration::from_secs(300);
const EDITIONS: [&str; 4] = ["2015", "2018", "2021", "2024"];

/// Reads a job from standard input and writes the reply to standard output.
pub fn evaluate_in_this_process() -> Result<()> {
    let mut line = String::new();
    io::stdin().lock().read_line(&mut line).context("no job")?;
    let job: Job = serde_json::from_str(&line).context("not a job")?;
    let cancelled = Arc::new(AtomicBool::new(false));
    cancel_at_end_of_input(Arc::clone(&cancelled));
    let reply = evaluate(&job, &cancelled).unwrap_or_else(|error| Reply::failure(&error));
    println!("{}", serde_json::json!(reply));
    Ok(())
}

/// Passes the progress of the program on to the server. If the server is gone, this process must still clean up.
fn report(progress: &str) {
    let _ = writeln!(io::stdout(), "{PROGRESS}{progress}");
}

/// Sets the flag when the server is gone, or the reader has pressed Stop.
fn cancel_at_end_of_input(cancelled: Arc<AtomicBool>) {
    thread::spawn(move || {
        let _ = io::copy(&mut io::stdin().lock(), &mut io::sink());
        cancelled.store(true, Ordering::SeqCst);
    });
}

/// Compiles the program and, if it compiles, runs it.
fn evaluate(job: &Job, cancelled: &AtomicBool) -> Result<Reply> {
    let deadline = Instant::now() + job.limits.answer;
    limits::adopt_orphans();
    let folder = private_folder(&job.scratch)?;
    fs::write(folder.path().join("snippet.rs"), &job.code).context("cannot write the program")?;

    let memory = job.limits.memory.max(COMPILER_MEMORY);
    let limits = Limits { memory, run: COMPILER_TIME, ..job.limits.clone() };
    let compiler = Watch { who: "the compiler", limits: &limits, deadline, cancelled };
    let compiled = compiler.run(&mut compile(job, folder.path())?)?;
    if !compiled.is_success() {
        return Ok(compiled.into_reply(Ending::Invalid));
    }
    report(r#"{"says":"Running …"}"#);
    limits::limit_memory(job.limits.memory);
    limits::limit_children(job.limits.memory);
    let program = Watch { who: "the program", limits: &job.limits, deadline, cancelled };
    Ok(program.run(&mut run(folder.path()))?.into_reply(Ending::Failed))
}

/// Returns the command that compiles `snippet.rs`. It runs in the file's folder, so that messages show no path.
fn compile(job: &Job, folder: &Path) -> Result<Command> {
    let edition = if job.edition.is_empty() { "2024" } else { &job.edition };
    if !EDITIONS.contains(&edition) {
        bail!("there is no edition {edition:?} of Rust");
    }
    let optimize =
        if matches!(job.optimize.as_str(), "1" | "2" | "3") { &job.optimize } else { "0" };
    let mut command = Command::new(std::env::var_os("RUSTC").unwrap_or_else(|| "rustc".into()));
    command
        .current_dir(folder)
        .args(["snippet.rs", "--crate-name", "snippet", "-o", "snippet.exe"])
        .args(["--edition", edition, "-C"])
        .arg(format!("opt-level={optimize}"))
        .args(&job.crates)
        .args(job.tests.then_some("--test"));
    Ok(command)
}

/// Returns the command that runs the program with a minimal environment.
fn run(folder: &Path) -> Command {
    let mut command = Command::new(folder.join("snippet.exe"));
    command.current_dir(folder).env_clear().env("HOME", folder).env("TMPDIR", folder);
    for name in ["PATH", "SystemRoot", "TEMP", "TMP"] {
        if let Some(value) = std::env::var_os(name) {
            command.env(name, value);
        }
    }
    command
}

/// Output and exit status of a process.
struct Outcome {
    who: &'static str,
    output: String,
    end: End<String>,
}

impl Outcome {
    fn is_success(&self) -> bool {
        matches!(self.end, End::Exited(status) if status.success())
    }

    /// Returns the reply, which ends as `failure` if the process has failed by itself.
    fn into_reply(self, failure: Ending) -> Reply {
        let (end, reason) = match self.end {
            End::Exited(status) if status.success() => (Ending::Exited, None),
            End::Exited(status) => (failure, Some(format!("{} ended with {status}", self.who))),
            End::Stopped(why) => (Ending::Unjudged, Some(format!("stopped: {} {why}", self.who))),
        };
        Reply { end, output: Some(self.output), reason }
    }
}

/// The supervisor of one process.
struct Watch<'a> {
    who: &'static str,
    limits: &'a Limits,
    deadline: Instant,
    cancelled: &'a AtomicBool,
}

impl Watch<'_> {
    /// Runs the command until it ends or exceeds a limit, and then ends all processes that it started.
    fn run(&self, command: &mut Command) -> Result<Outcome> {
        let failed = || format!("cannot start {}", self.who);
        // One pipe for both outputs, so that they keep their order.
        let (reader, writer) = io::pipe().with_context(failed)?;
        let errors = writer.try_clone().with_context(failed)?;
        command.stdin(Stdio::null()).stdout(writer).stderr(errors);
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(command, 0);
        let mut running = Running::start(command).with_context(failed)?.with_orphans();
        // The pipe ends when all its writing ends are closed, and the command holds two.
        command.stdout(Stdio::null()).stderr(Stdio::null());
        let output = Output::collect(reader, self.limits.output);
        let start = Instant::now();
        let end = running.wait(|usage| Ok(self.reason_to_stop(start, usage, &output)));
        limits::kill_group(running.id());
        running.stop();
        let output = output.finish();
        Ok(Outcome { who: self.who, output, end: end.context("lost a process")? })
    }

    fn reason_to_stop(&self, start: Instant, usage: &Usage, output: &Output) -> Option<String> {
        let Limits { run, memory, processes, .. } = *self.limits;
        Some(if output.is_full.load(Ordering::SeqCst) {
            format!("wrote more than {} bytes", self.limits.output)
        } else if self.cancelled.load(Ordering::SeqCst) {
            "was left alone by the notebook's server".to_owned()
        } else if usage.spent() > run {
            format!("was not done after {} s of processor time or sleep", run.as_secs_f32())
        } else if Instant::now() >= self.deadline {
            format!("was not done after {:.1} s", start.elapsed().as_secs_f32())
        } else if usage.processes > processes {
            format!("had more than {processes} processes")
        } else if usage.memory > memory {
            format!("used more than {} MiB of memory", memory / (1024 * 1024))
        } else {
            return None;
        })
    }
}

/// The output of a process while it is being written, up to a limit.
struct Output {
    kept: Arc<Mutex<Vec<u8>>>,
    is_full: Arc<AtomicBool>,
    ended: Receiver<()>,
}

impl Output {
    /// Starts to read, and reports each line of progress. Output beyond the limit is read and dropped.
    fn collect(mut reader: PipeReader, limit: usize) -> Self {
        let (end, ended) = mpsc::channel();
        let output = Output { kept: Arc::default(), is_full: Arc::default(), ended };
        let (kept, is_full) = (Arc::clone(&output.kept), Arc::clone(&output.is_full));
        thread::spawn(move || {
            let mut chunk = [0; 8192];
            let mut line_start = 0;
            while let Ok(length @ 1..) = reader.read(&mut chunk) {
                let mut kept = kept.lock().unwrap_or_else(PoisonError::into_inner);
                let room = limit - kept.len();
                for piece in chunk[..length.min(room)].split_inclusive(|&byte| byte == b'\n') {
                    kept.extend_from_slice(piece);
                    if piece.ends_with(b"\n") {
                        if let Some(progress) = kept[line_start..].strip_prefix(PROGRESS.as_bytes())
                        {
                            report(String::from_utf8_lossy(progress).trim_end());
                        }
                        line_start = kept.len();
                    }
                }
                if length > room {
                    is_full.store(true, Ordering::SeqCst);
                }
            }
            let _ = end.send(());
        });
        output
    }

    /// Returns the output up to the limit. All writers have ended by now, except that on some systems a process that
    /// was not found may hold the pipe open. So the wait for the end of the pipe is bounded.
    fn finish(self) -> String {
        let _ = self.ended.recv_timeout(Duration::from_secs(1));
        let kept = self.kept.lock().unwrap_or_else(PoisonError::into_inner);
        String::from_utf8_lossy(&kept).into_owned()
    }
}

/// Creates the folder of one program, which other users cannot read.
fn private_folder(scratch: &Path) -> Result<TempDir> {
    let builder = &mut tempfile::Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    builder.tempdir_in(scratch).context("cannot create a folder for the program")
}
