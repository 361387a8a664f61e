//! The progress of long work, on standard error: one line that is redrawn on a terminal, and plain lines elsewhere.

use std::io::{self, IsTerminal as _, Write as _};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

/// The shortest time between two drawings on a terminal.
const REDRAW: Duration = Duration::from_millis(100);
/// The shortest time between two plain lines. Work that ends sooner prints nothing.
const PLAIN: Duration = Duration::from_secs(10);
/// The width of the bar, in characters.
const BAR: u64 = 20;

/// Shows how many pieces of some work are done. On a terminal, its line disappears when it is dropped.
pub struct Progress {
    start: Instant,
    state: Mutex<State>,
}

impl Progress {
    /// Begins work of `total` pieces. With a total of 0, only the label is shown, and only on a terminal.
    pub fn new(label: &str, total: u64) -> Self {
        let is_dumb = std::env::var_os("TERM").is_some_and(|name| name == "dumb");
        let mut state = State::new(label, total, io::stderr().is_terminal() && !is_dumb);
        write(&state.first());
        Self { start: Instant::now(), state: Mutex::new(state) }
    }

    /// Counts one piece as done. Several threads may call it.
    pub fn advance(&self) {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        write(&state.advance(self.start.elapsed()));
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        write(&self.state.get_mut().unwrap_or_else(PoisonError::into_inner).last());
    }
}

/// Writes to standard error. A failure is ignored, because the work does not depend on it.
fn write(text: &str) {
    let _ = io::stderr().write_all(text.as_bytes());
}

/// The count, and the texts that show it.
struct State {
    label: String,
    done: u64,
    total: u64,
    is_terminal: bool,
    /// The time of the last output, from the start of the work.
    shown: Duration,
    /// The width of the line on the terminal, which never shrinks.
    width: usize,
}

impl State {
    fn new(label: &str, total: u64, is_terminal: bool) -> Self {
        Self {
            label: label.to_owned(),
            done: 0,
            total,
            is_terminal,
            shown: Duration::ZERO,
            width: 0,
        }
    }

    fn first(&mut self) -> String {
        if self.is_terminal { self.draw() } else { String::new() }
    }

    fn advance(&mut self, elapsed: Duration) -> String {
        self.done += 1;
        if elapsed < self.shown + if self.is_terminal { REDRAW } else { PLAIN } {
            return String::new();
        }
        self.shown = elapsed;
        if self.is_terminal {
            return self.draw();
        }
        format!("{}: {} of {} after {} s\n", self.label, self.done, self.total, elapsed.as_secs())
    }

    fn last(&self) -> String {
        if self.is_terminal { " ".repeat(self.width) + "\r" } else { String::new() }
    }

    /// Returns the line for a terminal. The cursor goes back to its start, so that other output overwrites it.
    fn draw(&mut self) -> String {
        let Self { label, done, total, .. } = &*self;
        let line = match (done * BAR).checked_div(*total) {
            None => format!("… {label}"),
            Some(filled) => {
                let bar: String = (0..BAR).map(|at| if at < filled { '=' } else { ' ' }).collect();
                format!("… {label} [{bar}] {done}/{total}")
            }
        };
        self.width = line.chars().count();
        line + "\r"
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns all output of work whose pieces end at these milliseconds.
    fn output(total: u64, is_terminal: bool, times: &[u64]) -> Vec<String> {
        let mut state = State::new("runs", total, is_terminal);
        let mut texts = vec![state.first()];
        texts.extend(times.iter().map(|time| state.advance(Duration::from_millis(*time))));
        texts.push(state.last());
        texts.into_iter().filter(|text| !text.is_empty()).collect()
    }

    #[test]
    fn a_terminal_gets_one_line_that_is_redrawn_and_then_erased() {
        let lines = [
            "… runs [                    ] 0/4\r",
            "… runs [==========          ] 2/4\r",
            "… runs [====================] 4/4\r",
            "                                 \r",
        ];
        assert_eq!(output(4, true, &[50, 100, 150, 200]), lines);
        assert_eq!(output(0, true, &[]), ["… runs\r", "      \r"]);
    }

    #[test]
    fn a_log_gets_a_plain_line_now_and_then_and_nothing_for_short_work() {
        let lines = ["runs: 2 of 4 after 11 s\n", "runs: 4 of 4 after 21 s\n"];
        assert_eq!(output(4, false, &[9_000, 11_000, 20_000, 21_000]), lines);
        assert_eq!(output(2, false, &[1_000, 9_999]), [""; 0]);
    }
}
