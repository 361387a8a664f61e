//! A thread that ends the program with a report if an event never ends or fills the memory.
//!
//! On Linux, and so on the Playground, it does not count the time in which the harness waits for a processor.

use crate::accident::Accident;
use crate::progress::progress;
use std::thread::{self, JoinHandle};
use std::time::Duration;
use std::{fs, io};

/// The milliseconds between two inspections.
const TICK: u64 = 10;

/// The limits of one event. The Playground has 512 MB, and a vector doubles its size when it grows.
const MOST_IN_EVENT: Usage = Usage { millis: 1_000, megabytes: 128 };

/// The limits of a whole run for a page.
const MOST_IN_RUN: Usage = Usage { millis: 2_500, megabytes: 300 };

const STACK: usize = 1 << 20;

#[derive(Clone, Copy)]
struct Usage {
    millis: u64,
    megabytes: u64,
}

/// Measures a thread.
struct Meter {
    /// The file in which Linux describes the thread.
    file: String,
    /// The milliseconds that count although no processor time was measured for them.
    waited: u64,
}

/// Starts a thread. All callers pass one type of function, because the code for each type takes long to compile.
pub(crate) fn spawn(stack: usize, run: Box<dyn FnOnce() + Send>) -> io::Result<JoinHandle<()>> {
    thread::Builder::new().stack_size(stack).spawn(run)
}

/// Watches the harness that has begun in this thread, until it ends.
pub(crate) fn start() {
    let thread = number(&read("/proc/thread-self/stat"), 0);
    let meter = Meter { file: format!("/proc/self/task/{thread}/stat"), waited: 0 };
    let harness = progress().harnesses;
    // Without threads, a harness still judges all code that returns.
    let _ = spawn(STACK, Box::new(move || watch(meter, harness)));
}

fn watch(mut meter: Meter, harness: u64) {
    let (mut run, mut event) = (0, 0);
    let mut before_run = meter.read();
    let mut before_event = before_run;
    loop {
        #[expect(clippy::disallowed_methods, reason = "the watchdog is no node")]
        thread::sleep(Duration::from_millis(TICK));
        let (now, progress) = (meter.read(), &mut *progress());
        if progress.harnesses != harness {
            return;
        }
        if progress.runs != run || !progress.is_playing {
            (run, before_run, before_event) = (progress.runs, now, now);
        }
        if progress.journal.trace.records.len() != event {
            (event, before_event) = (progress.journal.trace.records.len(), now);
        }
        let accident = if now.megabytes > before_event.megabytes + MOST_IN_EVENT.megabytes {
            Accident::fills_memory(&mut progress.journal)
        } else if now.millis > before_event.millis + MOST_IN_EVENT.millis {
            Accident::never_returns(&mut progress.journal)
        } else if progress.page.is_some() && now.exceeds(before_run, MOST_IN_RUN) {
            Accident::too_long(&mut progress.journal)
        } else {
            continue;
        };
        let journal = progress.take_journal();
        progress.report.add_run(journal, None, Some(accident));
        crate::conclude(progress);
    }
}

impl Usage {
    fn exceeds(self, before: Usage, most: Usage) -> bool {
        self.millis > before.millis + most.millis
            || self.megabytes > before.megabytes + most.megabytes
    }
}

impl Meter {
    /// Returns the time that the thread has computed or slept, and the memory of the process. Call it once in each tick.
    fn read(&mut self) -> Usage {
        // The positions of the fields after the thread's name, and their units: see proc_pid_stat(5).
        const USER_TIME: usize = 11;
        const SYSTEM_TIME: usize = 12;
        const PAGES: usize = 21;
        const MILLIS_PER_UNIT: u64 = 10;
        const PAGES_PER_MEGABYTE: u64 = 256;

        let line = read(&self.file);
        let fields = after_name(&line);
        self.waited += match fields {
            [b'S', ..] => TICK,
            // Other systems do not say whether the thread had a processor, so it gets twice the time.
            [] => TICK / 2,
            _ => 0,
        };
        let computed = (number(fields, USER_TIME) + number(fields, SYSTEM_TIME)) * MILLIS_PER_UNIT;
        let megabytes = number(fields, PAGES) / PAGES_PER_MEGABYTE;
        Usage { millis: computed + self.waited, megabytes }
    }
}

fn read(file: &str) -> Vec<u8> {
    fs::read(file).unwrap_or_default()
}

/// Returns what follows the name of a thread, which stands in parentheses and may contain any character.
fn after_name(mut line: &[u8]) -> &[u8] {
    let mut fields = line;
    while let [_, rest @ ..] = line {
        if let [b')', b' ', after @ ..] = line {
            fields = after;
        }
        line = rest;
    }
    fields
}

/// Returns the number at a position among fields that spaces separate, or 0. `split` and `parse` are slow to compile.
fn number(fields: &[u8], position: usize) -> u64 {
    let (mut spaces, mut number) = (0, 0);
    for &byte in fields {
        match byte {
            b' ' => spaces += 1,
            b'0'..=b'9' if spaces == position => number = 10 * number + u64::from(byte - b'0'),
            _ => {}
        }
    }
    number
}
