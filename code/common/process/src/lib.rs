//! Runs a program within a limit on the processor time of all its processes, which a busy machine does not use up.

use anyhow::{Context, Result};
use std::collections::BTreeMap;
use std::fs::File;
use std::process::{Command, ExitStatus, Stdio};
use std::time::Duration;
use sysinfo::{Pid, Process, ProcessRefreshKind, ProcessStatus, ProcessesToUpdate, System};

/// The time between two measurements, and the number of checks for the program's end in that time.
const INTERVAL: Duration = Duration::from_millis(500);
const CHECKS: u32 = 25;
/// A program that uses less processor time in an interval is asleep, apart from its watchdogs.
const IDLE: Duration = Duration::from_millis(15);
/// A program may always wait this long, for instance for a slow disk.
const PATIENCE: Duration = Duration::from_secs(30);

/// Runs a program with its output in the report. Returns `None` if it had to be stopped.
pub(super) fn run(
    command: &mut Command,
    report: &File,
    limit: impl Fn() -> Duration,
) -> Result<Option<ExitStatus>> {
    command.stdin(Stdio::null()).stdout(report.try_clone()?).stderr(report.try_clone()?);
    let system = System::new().context("cannot measure processes")?;
    let child = command.spawn();
    let mut child =
        child.with_context(|| format!("cannot start {}", command.get_program().display()))?;
    let (mut family, mut usage) = (Family::of(child.id(), system), Usage::default());
    while !usage.exceeds(limit()) {
        for _ in 0..CHECKS {
            std::thread::sleep(INTERVAL / CHECKS);
            if let Some(status) = child.try_wait()? {
                return Ok(Some(status));
            }
        }
        usage.add(family.measure());
    }
    // The grader ends first, or it would record the end of a worker as a failure.
    child.kill()?;
    for process in family.members() {
        process.kill();
    }
    child.wait()?;
    Ok(None)
}

#[derive(Clone, Copy)]
struct Measurement {
    /// The processor time since the start.
    computed: Duration,
    /// Whether a thread is known to be waiting for a processor, or using one.
    is_runnable: bool,
}

#[derive(Default)]
struct Usage {
    computed: Duration,
    /// Counted in intervals, so that a suspended laptop adds nothing.
    slept: Duration,
}

impl Usage {
    fn add(&mut self, now: Measurement) {
        if !now.is_runnable && now.computed < self.computed + IDLE {
            self.slept += INTERVAL;
        }
        self.computed = now.computed;
    }

    fn exceeds(&self, limit: Duration) -> bool {
        self.computed > limit || self.slept > limit.max(PATIENCE)
    }
}

/// A process with its descendants.
struct Family {
    root: Pid,
    system: System,
    /// The processor time of each member, including those that have ended.
    milliseconds: BTreeMap<Pid, u64>,
}

impl Family {
    fn of(root: u32, system: System) -> Self {
        Family { root: Pid::from_u32(root), system, milliseconds: BTreeMap::new() }
    }

    /// Returns the processes of the last measurement, and on Linux their threads.
    fn members(&self) -> Vec<&Process> {
        let mut members = BTreeMap::new();
        let mut pending = Vec::from_iter(self.system.process(self.root));
        while let Some(parent) = pending.pop() {
            if members.insert(parent.pid(), parent).is_none() {
                // On Windows, an orphan keeps its parent's ID, which a later process may get.
                pending.extend(self.system.processes().values().filter(|it| {
                    it.parent() == Some(parent.pid()) && it.start_time() >= parent.start_time()
                }));
            }
        }
        members.into_values().collect()
    }

    fn measure(&mut self) -> Measurement {
        let wanted = ProcessRefreshKind::nothing().with_cpu().with_tasks();
        self.system.refresh_processes_specifics(ProcessesToUpdate::All, true, wanted);
        let members = self.members();
        // Other systems also report sleeping processes as running.
        let is_runnable =
            cfg!(target_os = "linux") && members.iter().any(|it| it.status() == ProcessStatus::Run);
        let processes = members.iter().filter(|it| it.thread_kind().is_none());
        let times: Vec<_> = processes.map(|it| (it.pid(), it.accumulated_cpu_time())).collect();
        self.milliseconds.extend(times);
        let computed = Duration::from_millis(self.milliseconds.values().sum());
        Measurement { computed, is_runnable }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the number of intervals after which a limit of ten seconds stops a steady program.
    fn intervals(milliseconds_in_each: u64, is_runnable: bool) -> Option<u64> {
        let mut usage = Usage::default();
        (1..100_000).find(|count| {
            let computed = Duration::from_millis(count * milliseconds_in_each);
            usage.add(Measurement { computed, is_runnable });
            usage.exceeds(Duration::from_secs(10))
        })
    }

    #[test]
    fn a_program_gets_the_same_processor_time_under_any_load() {
        assert_eq!(intervals(500, true), Some(21));
        assert_eq!(intervals(1, true), Some(10_001));
        assert_eq!(intervals(20, false), Some(501));
    }

    #[test]
    fn a_sleeping_program_is_stopped() {
        assert_eq!(intervals(1, false), Some(61));
    }

    #[test]
    #[cfg(unix)]
    fn a_worker_is_measured_and_stopped_with_its_parent() {
        let (output, input) = std::io::pipe().unwrap();
        let report = File::from(std::os::fd::OwnedFd::from(input));
        let mut shell = Command::new("sh");
        shell.args(["-c", "(while :; do :; done) & wait"]);
        assert!(run(&mut shell, &report, || Duration::from_millis(50)).unwrap().is_none());
        assert!(run(&mut Command::new("true"), &report, || Duration::MAX).unwrap().is_some());
        drop((shell, report));
        // The pipe ends only when the worker has ended.
        std::io::read_to_string(output).unwrap();
    }
}
