//! The clock of WebAssembly, which has no processor time: it advances when the nodes' code says that it has done some work.

use std::cell::Cell;
use std::time::Duration;

thread_local! {
    static USED: Cell<Duration> = const { Cell::new(Duration::ZERO) };
    static LIMIT: Cell<Duration> = const { Cell::new(Duration::MAX) };
}

pub(crate) fn used() -> Duration {
    USED.get()
}

/// Lets the nodes work for this many more seconds.
pub(super) fn allow(seconds: u64) {
    LIMIT.set(used() + Duration::from_secs(seconds + 1));
}

/// Advances the clock, and returns whether it is still within its limit.
pub(crate) fn spend(time: Duration) -> bool {
    USED.set(used() + time);
    used() <= LIMIT.get()
}
