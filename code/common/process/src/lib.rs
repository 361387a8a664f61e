//! Starts a program, measures all its processes, and ends them.
//!
//! The caller decides on the limits, by looking at the [`Usage`]. No verdict may depend on how busy
//! the machine is, so the time in which a program waits for a processor never counts.
//!
//! The package `limits`, in the folder beside this one, lets a process limit itself. It is separate
//! because every student's project compiles it, and needs nothing of this one.

mod family;
mod usage;

use std::io;
use std::process::{Child, Command, ExitStatus};
use std::thread::sleep;
use std::time::{Duration, Instant};

use family::Family;
pub use usage::Usage;

/// The time between two looks for the program's end.
const LOOK: Duration = Duration::from_millis(5);
/// The time between two measurements, each of which lists all processes of the machine.
const INTERVAL: Duration = Duration::from_millis(100);

/// The way in which a program has ended.
#[derive(Debug)]
pub enum End<R> {
    /// By itself.
    Exited(ExitStatus),
    /// For this reason of the caller's.
    Stopped(R),
}

/// Runs a program until it ends, or until there is a `reason_to_stop` it and all its descendants.
pub fn run<R>(
    command: &mut Command,
    reason_to_stop: impl FnMut(&Usage) -> io::Result<Option<R>>,
) -> io::Result<End<R>> {
    Running::start(command)?.wait(reason_to_stop)
}

/// A program. Unless it has ended by itself, it is stopped when this value is dropped.
pub struct Running {
    child: Child,
    family: Family,
}

impl Running {
    /// Starts a program.
    pub fn start(command: &mut Command) -> io::Result<Self> {
        let system = sysinfo::System::new().map_err(io::Error::other)?;
        let name = command.get_program().display().to_string();
        let cannot_start = |error: io::Error| {
            io::Error::new(error.kind(), format!("cannot start {name}: {error}"))
        };
        let child = command.spawn().map_err(cannot_start)?;
        Ok(Self { family: Family::of(child.id(), system), child })
    }

    /// Counts all children of this process as the program's, for a caller that adopts orphans.
    #[must_use]
    pub fn with_orphans(mut self) -> Self {
        self.family.adopt_children_of(std::process::id());
        self
    }

    /// Returns the ID of its first process.
    pub fn id(&self) -> u32 {
        self.child.id()
    }

    /// Waits until the program has ended, or until there is a reason to stop it.
    pub fn wait<R>(
        &mut self,
        mut reason_to_stop: impl FnMut(&Usage) -> io::Result<Option<R>>,
    ) -> io::Result<End<R>> {
        let mut usage = Usage::default();
        let mut measured = Instant::now();
        loop {
            // The status comes first, so that the caller sees all output before it is returned.
            let status = self.child.try_wait()?;
            if status.is_none() && measured.elapsed() >= INTERVAL {
                usage.add(measured.elapsed(), self.family.measure());
                measured = Instant::now();
            }
            match (reason_to_stop(&usage)?, status) {
                (Some(reason), _) => return Ok(End::Stopped(reason)),
                (None, Some(status)) => return Ok(End::Exited(status)),
                (None, None) => sleep(LOOK),
            }
        }
    }

    /// Ends all its processes. Failures are ignored, because some may just have ended.
    pub fn stop(&mut self) {
        self.family.kill();
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        if !matches!(self.child.try_wait(), Ok(Some(_))) {
            self.stop();
        }
    }
}

#[cfg(test)]
#[cfg(target_os = "linux")]
mod tests {
    use super::*;

    /// Runs a shell command until its usage is `enough`, and waits until all its processes have ended.
    fn usage_of(script: &str, enough: impl Fn(&Usage) -> bool) -> Usage {
        let (output, input) = io::pipe().unwrap();
        let mut shell = Command::new("sh");
        shell.args(["-c", script]).stdout(input);
        let end = run(&mut shell, |usage| Ok(enough(usage).then(|| usage.clone()))).unwrap();
        drop(shell);
        // The pipe ends only when the last process has ended.
        io::read_to_string(output).unwrap();
        let End::Stopped(usage) = end else { panic!("{end:?}") };
        usage
    }

    fn has_spent_a_while(usage: &Usage) -> bool {
        usage.spent() >= 5 * INTERVAL
    }

    #[test]
    fn a_loop_is_charged_its_processor_time_and_a_sleeper_its_sleep() {
        assert_eq!(usage_of("while :; do :; done", has_spent_a_while).asleep, Duration::ZERO);
        assert!(usage_of("exec sleep 1000", has_spent_a_while).computed < INTERVAL);
    }

    #[test]
    fn a_worker_is_measured_and_stopped_with_its_parent() {
        let usage = usage_of("(while :; do :; done) & wait", |usage| usage.computed > INTERVAL);
        assert!(usage.processes == 2 && usage.memory > 0, "{usage:?}");
    }

    #[test]
    fn a_loop_of_short_lived_children_reaches_a_limit() {
        usage_of("while :; do sh -c :; done", has_spent_a_while);
    }

    #[test]
    fn a_program_that_ends_has_its_status_and_one_that_is_missing_is_named() {
        let end = run(&mut Command::new("false"), |_| Ok(None::<()>));
        assert!(matches!(end, Ok(End::Exited(status)) if status.code() == Some(1)));
        let error = run(&mut Command::new("no-such-program"), |_| Ok(None::<()>)).unwrap_err();
        assert!(error.to_string().starts_with("cannot start no-such-program"));
    }
}
