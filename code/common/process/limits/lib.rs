//! The limits that a process sets for itself, which its children inherit and the system enforces.
//!
//! A system that lacks a limit still has the others. Windows has none, because they would need unsafe code.

#[cfg(unix)]
mod unix;
#[cfg(unix)]
use unix as system;

use std::process::ExitStatus;
use std::time::Duration;

/// Limits the memory for good, and disables core dumps. macOS refuses the limit.
pub fn limit_memory(bytes: u64) {
    system::limit_memory(bytes);
}

/// Limits the size of files and the number of new threads for good, and forbids changing the user.
pub fn limit_children(largest_file: u64) {
    system::limit_children(largest_file);
}

/// Lets this process compute for this many more seconds, and about a quarter of the time that it has used. Then the
/// system ends it.
pub fn allow(seconds: u64) {
    system::allow(seconds, true);
}

/// Like [`allow`], but never lowers the limit, because another thread may need it.
pub fn allow_at_least(seconds: u64) {
    system::allow(seconds, false);
}

/// Returns the processor time that all threads of this process have used. On Windows, it is wall time.
pub fn used() -> Duration {
    system::used()
}

/// Returns whether the system has ended a process because it computed for too long.
pub fn computed_too_long(status: ExitStatus) -> bool {
    system::computed_too_long(status)
}

/// Ends this process as a child has ended, so that [`computed_too_long`] says the same of both.
pub fn end_like(child: ExitStatus) -> ! {
    if computed_too_long(child) {
        system::end_as_too_long();
    }
    std::process::exit(child.code().unwrap_or(1))
}

/// On Linux, makes this process the parent of every descendant whose own parent ends.
pub fn adopt_orphans() {
    system::adopt_orphans();
}

/// Kills a group of processes at once, so that even those that keep forking cannot escape.
pub fn kill_group(leader: u32) {
    system::kill_group(leader);
}

#[cfg(not(unix))]
mod system {
    use std::process::ExitStatus;
    use std::sync::OnceLock;
    use std::time::{Duration, Instant};

    pub(crate) fn limit_memory(_: u64) {}
    pub(crate) fn limit_children(_: u64) {}
    /// WebAssembly calls this too, and would panic if it read a clock.
    pub(crate) fn allow(_: u64, _: bool) {}
    pub(crate) fn end_as_too_long() {}
    pub(crate) fn adopt_orphans() {}
    pub(crate) fn kill_group(_: u32) {}

    pub(crate) fn used() -> Duration {
        static START: OnceLock<Instant> = OnceLock::new();
        START.get_or_init(Instant::now).elapsed()
    }

    pub(crate) fn computed_too_long(_: ExitStatus) -> bool {
        false
    }
}
