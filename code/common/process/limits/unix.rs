//! The limits of Linux and macOS.

use std::os::unix::process::ExitStatusExt as _;
use std::process::ExitStatus;
use std::time::Duration;

use rustix::process::{Pid, Resource, Rlimit, Signal, getrlimit, kill_process_group, setrlimit};
use rustix::time::{ClockId, clock_gettime};

pub(crate) fn limit_memory(bytes: u64) {
    limit(Resource::Data, bytes);
    limit(Resource::Core, 0);
}

pub(crate) fn limit_children(largest_file: u64) {
    limit(Resource::Fsize, largest_file);
    #[cfg(target_os = "linux")]
    {
        /// Only a bound for a program that starts threads faster than they are counted. The system
        /// counts all threads of the user, and does not limit root.
        const NEW_THREADS: u64 = 1024;
        if let Some(threads) = threads_on_this_machine() {
            limit(Resource::Nproc, threads + NEW_THREADS);
        }
        // A child that changed its user through a set-uid program could not be killed.
        let _ = rustix::thread::set_no_new_privs(true);
    }
}

#[cfg(target_os = "linux")]
fn threads_on_this_machine() -> Option<u64> {
    let load = std::fs::read_to_string("/proc/loadavg").ok()?;
    let (_, total) = load.split(' ').nth(3)?.split_once('/')?;
    total.parse().ok()
}

fn limit(resource: Resource, amount: u64) {
    let _ = setrlimit(resource, Rlimit { current: Some(amount), maximum: Some(amount) });
}

pub(crate) fn allow(more_seconds: u64, may_lower: bool) {
    let seconds = most_charged(used()) + more_seconds;
    let old = getrlimit(Resource::Cpu);
    if may_lower || old.current.is_none_or(|current| current < seconds) {
        let _ = setrlimit(Resource::Cpu, Rlimit { current: Some(seconds), ..old });
    }
}

/// Returns the most seconds that the system may have charged against the limit of a process that has used this time.
///
/// Linux charges each tick of its timer to the process that happens to run. On a busy machine, this count has been a
/// twelfth ahead of the true time, which after a minute is all that a run is allowed.
fn most_charged(used: Duration) -> u64 {
    (used + used / 4).as_secs() + 1
}

pub(crate) fn used() -> Duration {
    clock_gettime(ClockId::ProcessCPUTime).try_into().unwrap_or_default()
}

pub(crate) fn computed_too_long(status: ExitStatus) -> bool {
    status.signal() == Some(Signal::XCPU.as_raw())
}

pub(crate) fn end_as_too_long() {
    let _ = rustix::process::kill_process(rustix::process::getpid(), Signal::XCPU);
}

pub(crate) fn adopt_orphans() {
    #[cfg(target_os = "linux")]
    let _ = rustix::process::set_child_subreaper(Some(rustix::process::getpid()));
}

pub(crate) fn kill_group(leader: u32) {
    if let Some(group) = i32::try_from(leader).ok().and_then(Pid::from_raw) {
        let _ = kill_process_group(group, Signal::KILL);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_processor_time_includes_other_threads() {
        let work = Duration::from_millis(20);
        let compute = move || while thread_time() < work {};
        let before = used();
        std::thread::spawn(compute).join().unwrap();
        assert!(used() - before >= work);
    }

    /// Both times were read from one worker of the judge, on two busy cores.
    #[test]
    fn a_count_that_runs_ahead_takes_nothing_from_the_next_run() {
        let (used, charged) = (Duration::from_millis(47_800), Duration::from_millis(51_700));
        assert!(Duration::from_secs(most_charged(used)) >= charged);
        assert_eq!(most_charged(Duration::from_millis(300)), 1, "a new process gets no more");
    }

    fn thread_time() -> Duration {
        clock_gettime(ClockId::ThreadCPUTime).try_into().unwrap()
    }
}
