//! Keeps a submission, and its compiler, away from the teacher's files and from the network.
//!
//! There are two levels. A compiler or a grader gets an [`Access`]. The grader then starts the submission's code
//! through [`launch`], which also keeps it from the grader's processes and from the marks.

#[cfg(target_os = "linux")]
mod calls;
#[cfg(target_os = "linux")]
mod linux;

use super::limit::{DISK, MEMORY_OF_A_PROCESS};
use anyhow::{Context as _, Result};
use lexopt::Parser;
use process::Running;
use std::path::PathBuf;
use std::process::Command;
use std::{env, thread};

/// The beginnings of the environment variables that a compiler or an interpreter needs. Others may
/// be secrets.
const VARIABLES: [&str; 9] =
    ["CARGO", "HOME", "LANG", "LC_", "LD_LIBRARY_PATH", "PATH", "PYTHON", "RUST", "TERM"];

/// The variable that tells a grader which program has the command `launch`.
pub(super) const LAUNCHER: &str = "NOTEBOOK_LAUNCHER";
/// The variable that tells that command to set only the limits.
const WAIVED: &str = "NOTEBOOK_UNCONFINED";

/// What a program may use besides the system's own files. A folder stands for all that is below it.
#[derive(Default)]
#[cfg_attr(not(target_os = "linux"), expect(dead_code, reason = "only Linux confines"))]
pub(super) struct Access {
    /// It may read and execute these.
    pub(super) reads: Vec<PathBuf>,
    /// It may see the names in these folders.
    pub(super) lists: Vec<PathBuf>,
    /// It may also change these. The first is its temporary folder.
    pub(super) writes: Vec<PathBuf>,
    /// It may create and write files in these folders, but not read them.
    pub(super) reports_to: Vec<PathBuf>,
}

/// The way in which programs are started.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Confinement {
    /// The system enforces their [`Access`].
    Enforced,
    /// The teacher has said that the machine holds nothing of value.
    Waived,
}

impl Confinement {
    /// Fails if the machine is not `disposable`, and the system cannot confine.
    pub(super) fn choose(is_disposable: bool) -> Result<Self> {
        if is_disposable {
            return Ok(Self::Waived);
        }
        confined(&Access::default(), || Ok(())).context(
            "the students' code cannot be kept from your files here, because that needs Linux 6.2 or newer with \
             Landlock. Grade there, or in a virtual machine that holds nothing else, and add --disposable-machine",
        )?;
        Ok(Self::Enforced)
    }

    pub(super) fn start(self, command: &mut Command, access: &Access) -> Result<Running> {
        if self == Self::Waived {
            return Ok(Running::start(command.env(WAIVED, "1"))?);
        }
        hide_variables(command);
        command.envs(access.writes.first().map(|folder| ("TMPDIR", folder)));
        confined(access, || Ok(Running::start(command)?))
    }
}

/// Replaces this process by the program in the arguments, which may run a submission's code, and write only to the
/// current folder.
pub(crate) fn launch(mut arguments: Parser) -> Result<()> {
    let mut words = arguments.raw_args()?;
    let mut program = Command::new(words.next().context("which program?")?);
    program.args(words);
    limits::limit_memory(MEMORY_OF_A_PROCESS);
    // A file that meets this limit exceeds that of the folder, which has a note.
    limits::limit_children(DISK + 1);
    if env::var_os(WAIVED).is_none() {
        restrict_submission()?;
    }
    Err(shell::replace_process(&mut program).into())
}

fn hide_variables(command: &mut Command) {
    for (name, _) in env::vars_os() {
        let text = name.to_string_lossy();
        let is_needed = VARIABLES.iter().any(|it| text.starts_with(it)) && !text.contains("TOKEN");
        if !is_needed && command.get_envs().all(|(set, _)| set != name) {
            command.env_remove(name);
        }
    }
}

/// Does a job on a thread that is confined for good, and with it every process that it starts.
fn confined<T: Send>(access: &Access, job: impl FnOnce() -> Result<T> + Send) -> Result<T> {
    let ended = thread::scope(|scope| scope.spawn(|| restrict(access).and_then(|()| job())).join());
    ended.unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

#[cfg(target_os = "linux")]
use linux::{restrict, restrict_submission};

#[cfg(not(target_os = "linux"))]
fn restrict(_: &Access) -> Result<()> {
    anyhow::bail!("this system is not Linux")
}

#[cfg(not(target_os = "linux"))]
fn restrict_submission() -> Result<()> {
    restrict(&Access::default())
}
