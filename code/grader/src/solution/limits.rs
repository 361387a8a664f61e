//! Limits for a process that runs a builder's code.

use super::fuel;
use distsys::scenarios::{Run, Scenario};
use std::sync::atomic::{AtomicU64, Ordering};

/// Seconds of CPU time for a run with fewer than [`REQUESTS`] requests, a hundred times what a
/// worked solution needs.
pub(crate) const SECONDS: u64 = 5;
const REQUESTS: u64 = 50;
/// The most that any run gets. A large run that needs more is played with fewer requests.
const MOST_SECONDS: u64 = 60;
/// Seconds of CPU time for making a run smaller. If they are not enough, the run stays as it is.
pub(crate) const SECONDS_TO_SHRINK: u64 = 60;

/// Returns the CPU time in seconds that one run may take. Many runs together have no limit.
///
/// A node's work for a request can grow with the number of earlier requests, so the limit grows
/// with the square of the number of requests.
pub(crate) fn seconds_for(scenario: &Scenario, run: &Run) -> u64 {
    (SECONDS * (1 + requests(scenario, run) / REQUESTS).pow(2)).min(MOST_SECONDS)
}

/// Returns whether a run has so many requests that correct nodes may meet a limit in it.
pub fn is_large(scenario: &Scenario, run: &Run) -> bool {
    requests(scenario, run) >= REQUESTS
}

/// Returns the number of requests that a run makes.
pub(crate) fn requests(scenario: &Scenario, run: &Run) -> u64 {
    let all = scenario.requests_of(run).map_or(0, u64::from);
    all.saturating_sub(run.script.without.len() as u64)
}

/// The seconds of CPU time that each new run gets; 0 if all runs share one limit.
static EACH_RUN: AtomicU64 = AtomicU64::new(0);

/// Lets this process compute for this many more seconds, however many runs it plays.
pub(crate) fn allow_in_all(seconds: u64) {
    EACH_RUN.store(0, Ordering::Relaxed);
    allow(seconds);
}

/// Lets this process compute for this many seconds from now, and from the start of each run. A search plays further
/// runs to choose the next one, and their time must not count against the run before them.
pub(crate) fn allow_each_run(seconds: u64) {
    EACH_RUN.store(seconds, Ordering::Relaxed);
    allow(seconds);
}

/// Renews the limit of [`allow_each_run`], if it is in force.
pub(crate) fn begin_run() {
    if let seconds @ 1.. = EACH_RUN.load(Ordering::Relaxed) {
        allow(seconds);
    }
}

fn allow(seconds: u64) {
    system::allow(seconds);
    fuel::allow(seconds);
}

/// The memory that a process may take, in bytes.
pub(crate) const MEMORY: u64 = 1 << 30;

#[cfg(unix)]
mod system {
    use super::MEMORY;
    use rustix::process::{Resource, Rlimit, Signal, getrlimit, setrlimit};
    use rustix::time::{ClockId, clock_gettime};
    use std::os::unix::process::ExitStatusExt;
    use std::process::ExitStatus;
    use std::time::Duration;

    /// Limits the memory of this process permanently, and disables core dumps. macOS refuses the
    /// memory limit.
    pub(crate) fn limit_memory() {
        for (resource, limit) in [(Resource::Data, MEMORY), (Resource::Core, 0)] {
            let _ = setrlimit(resource, Rlimit { current: Some(limit), maximum: Some(limit) });
        }
    }

    /// Lets this process compute for this many more seconds. Then the system ends it.
    pub(crate) fn allow(seconds: u64) {
        limit_to(used().as_secs() + seconds + 1);
    }

    /// Does the same as `allow`, but never lowers the limit, because another thread may need it.
    pub(crate) fn allow_at_least(seconds: u64) {
        let until = used().as_secs() + seconds + 1;
        if getrlimit(Resource::Cpu).current.is_none_or(|current| current < until) {
            limit_to(until);
        }
    }

    /// Returns the CPU time that all threads of this process have used.
    pub(crate) fn used() -> Duration {
        clock_gettime(ClockId::ProcessCPUTime).try_into().unwrap_or_default()
    }

    fn limit_to(seconds: u64) {
        let limit = Rlimit { current: Some(seconds), ..getrlimit(Resource::Cpu) };
        let _ = setrlimit(Resource::Cpu, limit);
    }

    /// Whether the system ended the process because it computed for too long.
    pub(crate) fn computed_too_long(status: ExitStatus) -> bool {
        status.signal() == Some(Signal::XCPU.as_raw())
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

        fn thread_time() -> Duration {
            clock_gettime(ClockId::ThreadCPUTime).try_into().unwrap()
        }
    }
}

#[cfg(not(unix))]
mod system {
    use std::process::ExitStatus;
    use std::sync::OnceLock;
    use std::time::{Duration, Instant};

    /// Returns the wall time since the first call, because reading the CPU time would need unsafe code.
    pub(crate) fn used() -> Duration {
        static START: OnceLock<Instant> = OnceLock::new();
        START.get_or_init(Instant::now).elapsed()
    }

    /// Does nothing, because a limit would need unsafe code.
    pub(crate) fn limit_memory() {}

    /// Does nothing, because a limit would need unsafe code. The process that waits for an answer
    /// gives up after a while.
    pub(crate) fn allow(_: u64) {}

    /// Does nothing, like `allow`.
    pub(crate) fn allow_at_least(_: u64) {}

    /// Returns `false`, because this system sets no limit.
    pub(crate) fn computed_too_long(_: ExitStatus) -> bool {
        false
    }
}

pub(crate) use system::{allow_at_least, computed_too_long, limit_memory, used};
