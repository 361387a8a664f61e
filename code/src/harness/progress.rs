//! The state of the harness that is running. It is global, because the watchdog and the macros for printing need it.

use crate::journal::Journal;
use crate::report::Report;
use std::sync::{Mutex, MutexGuard};

/// Once a course's harness has played this many records for a page, it tries only one run of each remaining kind. Otherwise
/// a correct edit with short periods would use up the Playground's time.
const RECORDS_FOR_PAGE: usize = 160_000;

pub(crate) struct Progress {
    /// The result of the runs that have ended.
    pub(crate) report: Report,
    /// The current run.
    pub(crate) journal: Journal,
    /// The number of harnesses that have ended.
    pub(crate) harnesses: u64,
    /// The number of runs that have begun.
    pub(crate) runs: u64,
    /// Whether nodes are being created or played, and not judged.
    pub(crate) is_playing: bool,
    /// The file of the program, if it runs for a page.
    pub(crate) page: Option<&'static str>,
    /// The number of bytes printed for a page outside events.
    pub(crate) printed_bytes: usize,
    /// The number of bytes of the verdicts so far.
    pub(crate) verdict_bytes: usize,
}

static PROGRESS: Mutex<Progress> = Mutex::new(Progress {
    report: Report::new(""),
    journal: Journal::EMPTY,
    harnesses: 0,
    runs: 0,
    is_playing: false,
    page: None,
    printed_bytes: 0,
    verdict_bytes: 0,
});

/// Locks the state. No code of the algorithm may run meanwhile, not even its `Debug`, because it may print.
pub(crate) fn progress() -> MutexGuard<'static, Progress> {
    lock(&PROGRESS)
}

/// Waits until no harness runs in another thread, as it may in tests.
pub(crate) fn take_turn() -> MutexGuard<'static, ()> {
    static TURN: Mutex<()> = Mutex::new(());
    lock(&TURN)
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    match mutex.lock() {
        Ok(guard) => guard,
        Err(poisoned) => poisoned.into_inner(),
    }
}

impl Progress {
    /// Returns whether the run with this seed is still to be played, and notes if there is no time for it.
    pub(crate) fn admits(&mut self, seed: u64, about: &'static str) -> bool {
        let report = &mut self.report;
        if report.accident.is_some() {
            return false;
        }
        let is_limited = self.page.is_some() && report.scenario.is_some();
        let is_skipped = is_limited && seed > 0 && report.records > RECORDS_FOR_PAGE;
        if is_skipped && report.first_skipped.is_none() {
            report.first_skipped = Some(about);
        }
        !is_skipped
    }

    /// Returns the journal of the current run, which ends.
    pub(crate) fn take_journal(&mut self) -> Journal {
        self.report.records += self.journal.trace.records.len();
        std::mem::replace(&mut self.journal, Journal::EMPTY)
    }

    /// Returns the report of the current harness, which ends.
    pub(crate) fn take_report(&mut self) -> Report {
        self.harnesses += 1;
        std::mem::replace(&mut self.report, Report::new(""))
    }
}
