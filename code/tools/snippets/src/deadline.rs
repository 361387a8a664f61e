//! Runs a program from a page, and stops it if it hangs.

use std::fs::File;
use std::io::Read as _;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result};

/// The time after which a program is stopped.
const LIMIT: Duration = Duration::from_secs(60);

/// A program that prints more bytes than this is stopped, too.
const MOST_OUTPUT: u64 = 64 << 20;

/// The number of bytes of its output that are kept.
const KEPT: u64 = 1 << 20;

/// A program that has ended, or has been stopped.
pub(crate) struct Ended {
    pub(crate) has_passed: bool,
    /// Both its outputs, and why it was stopped.
    pub(crate) said: String,
}

/// Runs a program without input. Its output goes to a file in `folder`, because a child of it might keep a pipe open.
pub(crate) fn output_in_time(program: &mut Command, folder: &Path) -> Result<Ended> {
    let (path, start) = (folder.join("output.txt"), Instant::now());
    let file = File::create(&path).with_context(|| path.display().to_string())?;
    program.stdin(Stdio::null()).stdout(file.try_clone()?).stderr(file.try_clone()?);
    let mut child = program.spawn().context("cannot start the program")?;
    let mut stopped = String::new();
    while stopped.is_empty() && child.try_wait()?.is_none() {
        std::thread::sleep(Duration::from_millis(5));
        if start.elapsed() > LIMIT {
            stopped = format!("it was stopped after {} s: does it hang?\n", LIMIT.as_secs());
        } else if file.metadata()?.len() > MOST_OUTPUT {
            stopped = format!("it was stopped after printing {} MB\n", MOST_OUTPUT >> 20);
        }
    }
    child.kill()?;
    let (has_passed, mut said) = (child.wait()?.success(), Vec::new());
    File::open(&path)?.take(KEPT).read_to_end(&mut said)?;
    Ok(Ended { has_passed, said: stopped + &String::from_utf8_lossy(&said) })
}
