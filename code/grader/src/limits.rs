//! Limits for a process that runs a builder's code.

use distsys::scenarios::{Run, Scenario};

/// Seconds of CPU time for a run with fewer than [`REQUESTS`] requests, a hundred times what a
/// worked solution needs.
pub(crate) const SECONDS: u64 = 5;
const REQUESTS: u64 = 50;
/// Seconds of CPU time for making a run smaller. If they are not enough, the run stays as it is.
pub(crate) const SECONDS_TO_SHRINK: u64 = 60;

/// Returns the CPU time in seconds that one run may take. Many runs together have no limit.
///
/// A node's work for a request can grow with the number of earlier requests, so the limit grows
/// with the square of the number of requests.
pub(crate) fn seconds_for(scenario: &Scenario, run: &Run) -> u64 {
    let requests = scenario.requests_of(run).map_or(0, u64::from);
    let asked = requests.saturating_sub(run.script.without.len() as u64);
    SECONDS * (1 + asked / REQUESTS).pow(2)
}

/// The memory that a process may take, in bytes.
pub(crate) const MEMORY: u64 = 1 << 30;

#[cfg(unix)]
mod system {
    use super::MEMORY;
    use rlimit::{INFINITY, Resource};
    use std::os::unix::process::ExitStatusExt;
    use std::process::ExitStatus;
    use std::sync::LazyLock;
    use std::time::Instant;

    /// The number of the signal SIGXCPU.
    const COMPUTED_TOO_LONG: i32 = 24;

    /// Limits the memory of this process permanently, and disables core dumps. Some systems ignore
    /// the memory limit.
    pub(crate) fn limit_memory() {
        let _ = Resource::DATA.set(MEMORY, MEMORY);
        let _ = Resource::CORE.set(0, 0);
    }

    /// Lets this process compute for this many more seconds. Then the system ends it.
    pub(crate) fn allow(seconds: u64) {
        limit_to(used() + seconds + 1);
    }

    /// Does the same as `allow`, but never lowers the limit, because another thread may need it.
    pub(crate) fn allow_at_least(seconds: u64) {
        let until = used() + seconds + 1;
        let is_lower = |(current, _)| current == INFINITY || current < until;
        if Resource::CPU.get().is_ok_and(is_lower) {
            limit_to(until);
        }
    }

    /// Returns the seconds of CPU time that this process has used. On systems without `/proc`,
    /// returns the time since the first call. That is not less, unless several threads compute.
    fn used() -> u64 {
        static FIRST_CALL: LazyLock<Instant> = LazyLock::new(Instant::now);
        let passed = FIRST_CALL.elapsed().as_secs();
        std::fs::read_to_string("/proc/self/stat")
            .ok()
            .and_then(|it| seconds(&it))
            .unwrap_or(passed)
    }

    /// Reads the CPU time from a line of `/proc/PID/stat`, where it is given in hundredths of a
    /// second: that of the program, and that of the system for the program.
    fn seconds(stat: &str) -> Option<u64> {
        // The name of the program can contain spaces and brackets.
        let (_, after_name) = stat.rsplit_once(')')?;
        let mut fields = after_name.split_whitespace().skip(11);
        let mut time = || fields.next()?.parse::<u64>().ok();
        Some((time()? + time()?) / 100)
    }

    fn limit_to(seconds: u64) {
        if let Ok((_, maximum)) = Resource::CPU.get() {
            let _ = Resource::CPU.set(seconds, maximum);
        }
    }

    /// Whether the system ended the process because it computed for too long.
    pub(crate) fn computed_too_long(status: ExitStatus) -> bool {
        status.signal() == Some(COMPUTED_TOO_LONG)
    }

    #[cfg(test)]
    mod tests {
        use super::*;

        #[test]
        fn the_processor_time_is_that_of_program_and_system() {
            let stat = "7 (my (own) raft) R 1 7 7 0 -1 4194304 94 0 0 0 250 160 9 9 20 0 1 0 5";
            assert_eq!(seconds(stat), Some(4));
            assert_eq!(seconds("7 (raft) R 1"), None);
        }
    }
}

#[cfg(not(unix))]
mod system {
    use std::process::ExitStatus;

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

pub(crate) use system::{allow, allow_at_least, computed_too_long, limit_memory};
