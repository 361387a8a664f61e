//! What an algorithm prints while it runs. The lines of hundreds of runs would bury the report, so they are collected,
//! and the report shows those of one run.

use crate::progress::progress;
use crate::words::shortened;
use simulator::Record;

/// The number of bytes that a page gets of what is printed outside events.
const MOST_OUTSIDE_EVENTS: usize = 16_000;

/// Prints a line. From within a handler, it appears in the report below its event.
pub fn print_line(text: String) {
    print_text(&(text + "\n"));
}

/// Like [`print_line`], but ends no line. In the editor of a page, `print!`, `dbg!` and similar macros call this function.
pub fn print_text(text: &str) {
    let progress = &mut *progress();
    if let Some(Record { node, .. }) = progress.journal.handling {
        progress.journal.print(node, text);
    } else if progress.page.is_none() {
        std::print!("{text}");
    } else if progress.printed_bytes <= MOST_OUTSIDE_EVENTS {
        std::print!("{}", shortened(text, MOST_OUTSIDE_EVENTS - progress.printed_bytes));
        progress.printed_bytes += text.len();
    }
}
