//! The start of a program that runs for a page.

use crate::progress::progress;
use crate::watchdog::spawn;
use std::panic::{self, Location, PanicHookInfo};
use std::process::{ExitCode, exit};

/// The size of the program's stack. An overflow would end the process without a verdict, so the stack is larger than the
/// memory that the watchdog allows.
const STACK: usize = 512 << 20;

/// The status with which Rust ends a program whose main thread panics.
const PANICKED: i32 = 101;

/// Makes the harnesses of this program print their verdicts as data. The editor of a page inserts a call at the start
/// of `main`. That call runs `main` anew, on a larger stack, and there it returns at once.
#[doc(hidden)]
#[track_caller]
pub fn run_for_page(main: fn() -> ExitCode) {
    if progress().page.is_some() {
        return;
    }
    progress().page = Some(Location::caller().file());
    panic::set_hook(Box::new(note_panic));
    let run = move || exit(i32::from(main() != ExitCode::SUCCESS));
    if let Ok(thread) = spawn(STACK, Box::new(run)) {
        let _ = thread.join();
        exit(PANICKED);
    }
}

/// Notes the line at which a node panics, and prints any other panic.
fn note_panic(panic: &PanicHookInfo) {
    let progress = &mut *progress();
    if !progress.is_playing {
        std::eprintln!("thread 'main' {panic}");
    } else if let (Some(place), Some(file)) = (panic.location(), progress.page)
        && place.file() == file
    {
        progress.report.place = Some((place.line(), place.column()));
    }
}
