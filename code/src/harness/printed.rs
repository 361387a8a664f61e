//! What an algorithm prints while it runs. The lines of hundreds of runs would bury the report, so they are collected,
//! and the report shows those of one run.

use std::sync::{Mutex, MutexGuard, PoisonError};

/// The lines of the event that is being handled; `None` outside events.
static LINES: Mutex<Option<Vec<String>>> = Mutex::new(None);

/// A line, and the index of the event in which it was printed.
pub(crate) struct Printed {
    pub(crate) event: usize,
    pub(crate) text: String,
}

/// Prints a line. From within a handler, it appears in the report below its event. In the editor of a page,
/// `println!` and `dbg!` call this function.
pub fn print_line(text: String) {
    match &mut *lines() {
        Some(lines) => lines.push(text),
        None => std::println!("{text}"),
    }
}

/// Begins to collect lines.
pub(crate) fn collect() {
    *lines() = Some(Vec::new());
}

/// Stops collecting, and returns the lines.
pub(crate) fn collected() -> Vec<String> {
    lines().take().unwrap_or_default()
}

fn lines() -> MutexGuard<'static, Option<Vec<String>>> {
    LINES.lock().unwrap_or_else(PoisonError::into_inner)
}
