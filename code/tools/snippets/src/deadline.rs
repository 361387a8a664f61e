//! Runs a program or the tests from a page, and stops them if they hang.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::num::NonZero;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, thread};

use anyhow::{Context as _, Result};
use process::{End, Usage};

/// The environment variable that gives a program or a test more seconds than [`MINUTE`].
const VARIABLE: &str = "DISTSYS_TEST_TIMEOUT";

/// The time after which Rust's test harness prints [`OVERDUE`].
const MINUTE: Duration = Duration::from_secs(60);
const OVERDUE: &str = " has been running for over 60 seconds";

/// A program that prints more bytes than this is stopped, too.
const MOST_OUTPUT: u64 = 64 << 20;

/// So is a program on a page whose processes occupy more bytes than this.
const MOST_MEMORY: u64 = 2 << 30;

/// The number of bytes of a program's output that are kept.
const KEPT: usize = 1 << 20;

/// A program that has ended, or has been stopped.
pub struct Ended {
    /// Whether it has ended with the status 0.
    pub has_passed: bool,
    /// Why it was stopped, and both its outputs.
    pub said: String,
    /// Whether it has exceeded a limit.
    pub was_stopped: bool,
    /// The name of the test that has taken too long.
    pub(crate) hanging: Option<String>,
}

/// Returns the time that a program, a test or the run of a page may take.
pub fn limit() -> Result<Duration> {
    let Ok(text) = env::var(VARIABLE) else { return Ok(MINUTE) };
    let seconds = text.trim().parse();
    let seconds =
        seconds.with_context(|| format!("{VARIABLE} is a number of seconds, not {text:?}"))?;
    Ok(Duration::from_secs(seconds).max(MINUTE))
}

/// Returns the message for something that has taken too long.
pub fn too_long(what: &str) -> Result<String> {
    let seconds = limit()?.as_secs();
    Ok(format!(
        "{what} was stopped after {seconds} s: does it hang? If not, set {VARIABLE} to more seconds."
    ))
}

/// Runs a program without input, and keeps the start of its output.
pub(crate) fn output_in_time(program: &mut Command, folder: &Path) -> Result<Ended> {
    let mut ended = whole_output_in_time(program, None, folder)?;
    ended.said = ended.said.chars().take(KEPT).collect();
    Ok(ended)
}

/// Runs a program with this file as its `input`, or with none. Its output passes through a file in `folder`.
pub fn whole_output_in_time(
    program: &mut Command,
    input: Option<&Path>,
    folder: &Path,
) -> Result<Ended> {
    let limit = limit()?;
    let open = |file: &Path| File::open(file).with_context(|| file.display().to_string());
    program.stdin(input.map(open).transpose()?.map_or_else(Stdio::null, Stdio::from));
    watched(program, folder, MOST_MEMORY, |_, spent| (spent > limit).then(|| "it".to_owned()))
}

/// Runs a command that runs Rust's test harness. Each test has its own time, and compiling them does not count.
pub(crate) fn tests_in_time(tests: &mut Command, folder: &Path) -> Result<Ended> {
    // With a single thread, the harness does not notice that a test takes long.
    let threads = thread::available_parallelism().map_or(2, NonZero::get).max(2);
    if env::var_os("RUST_TEST_THREADS").is_none() {
        tests.env("RUST_TEST_THREADS", threads.to_string());
    }
    let (limit, mut readings, mut began) = (limit()?, Vec::new(), BTreeMap::new());
    watched(tests.stdin(Stdio::null()), folder, u64::MAX, |said, spent| {
        readings.push((Instant::now(), spent));
        // A test that has just become overdue began a minute ago.
        let earlier = readings.iter().rfind(|(at, _)| at.elapsed() >= MINUTE);
        let at_start = earlier.map_or(Duration::ZERO, |(_, spent)| *spent);
        let mut late = overdue(said).map(str::to_owned);
        late.find(|test| spent - *began.entry(test.clone()).or_insert(at_start) >= limit)
    })
}

/// Returns the tests that have taken more than a minute, and have no result yet.
fn overdue(said: &str) -> impl Iterator<Item = &str> {
    let late = said.lines().filter_map(|it| it.strip_prefix("test ")?.strip_suffix(OVERDUE));
    late.filter(|test| {
        let start = format!("test {test} ");
        said.lines().rfind(|line| line.starts_with(&start)).is_some_and(|it| it.ends_with(OVERDUE))
    })
}

/// Runs a program until it ends, or until `what_hangs` names something in its output and its time so far. The output goes to a file in
/// `folder`, because a child of the program might keep a pipe open.
fn watched(
    program: &mut Command,
    folder: &Path,
    most_memory: u64,
    mut what_hangs: impl FnMut(&str, Duration) -> Option<String>,
) -> Result<Ended> {
    let path = folder.join("output.txt");
    let file = File::create(&path).with_context(|| path.display().to_string())?;
    let output = || fs::read(&path).map(|bytes| String::from_utf8_lossy(&bytes).into_owned());
    program.stdout(file.try_clone()?).stderr(file.try_clone()?);
    let (mut hanging, mut looked) = (None, Instant::now());
    let hang = too_long("")?;
    let reason_to_stop = |usage: &Usage| {
        if file.metadata()?.len() > MOST_OUTPUT {
            return Ok(Some(format!("it was stopped after printing {} MB", MOST_OUTPUT >> 20)));
        }
        if usage.memory > most_memory {
            return Ok(Some(format!(
                "it was stopped after using {} GB of memory",
                most_memory >> 30
            )));
        }
        // The output may be long, so it is read only once a second.
        if looked.elapsed() > Duration::from_secs(1) {
            hanging = what_hangs(&output()?, usage.spent());
            looked = Instant::now();
        }
        Ok(hanging.as_ref().map(|what| format!("{what}{hang}")))
    };
    let (has_passed, was_stopped, said) =
        match process::run(program.env_remove("RUST_BACKTRACE"), reason_to_stop)? {
            End::Exited(status) => (status.success(), false, output()?),
            End::Stopped(why) => (false, true, format!("{why}\n{}", output()?)),
        };
    Ok(Ended { has_passed, said, was_stopped, hanging })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slow_test_that_has_ended_does_not_hang() {
        let said = format!(
            "test a{OVERDUE}\ntest b{OVERDUE}\ntest a - should panic ... ok\ntest bc ... ok\n"
        );
        assert_eq!(overdue(&said).collect::<Vec<_>>(), ["b"]);
    }
}
