//! Limits for a process that runs a builder's code.

use super::fuel;
use distsys::scenarios::{Run, Scenario};
pub(crate) use limits::{allow_at_least, computed_too_long, used};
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

/// The seconds that were allowed last, until [`take_allowance`] is called.
static ALLOWED: AtomicU64 = AtomicU64::new(0);

/// Returns the seconds that this process has been allowed since the last call, for nodes in another process.
pub fn take_allowance() -> Option<u64> {
    Some(ALLOWED.swap(0, Ordering::Relaxed)).filter(|seconds| *seconds > 0)
}

fn allow(seconds: u64) {
    ALLOWED.store(seconds, Ordering::Relaxed);
    limits::allow(seconds);
    fuel::allow(seconds);
}

/// The memory that a process may take, in bytes.
pub(crate) const MEMORY: u64 = 1 << 30;

/// Limits the memory of this process for good.
pub(crate) fn limit_memory() {
    limits::limit_memory(MEMORY);
}
