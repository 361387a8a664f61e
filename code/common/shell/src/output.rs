//! Output that is closed early, as by `| head -1`.

use std::io::{self, Write as _};
use std::{panic, process};

/// The status that shells report for a program that a closed pipe has ended. It is not 0, because the program has not
/// reached its verdict.
const CLOSED: i32 = 141;
/// The status of a panic.
const FAILED: i32 = 101;

/// Makes the program end without a message if `println!` or `eprintln!` finds its output closed, and with a plain
/// message if the output fails otherwise. Both macros panic then, and restoring SIGPIPE would need unsafe code.
pub fn end_when_output_closes() {
    let usual = panic::take_hook();
    panic::set_hook(Box::new(move |panic| {
        match panic.payload().downcast_ref::<String>().and_then(|message| cause(message)) {
            Some(error) if error.kind() == io::ErrorKind::BrokenPipe => process::exit(CLOSED),
            Some(error) => {
                let _ = writeln!(io::stderr(), "error: cannot write the output: {error}");
                process::exit(FAILED)
            }
            None => usual(panic),
        }
    }));
}

/// Returns the error of the system, if this is the message with which printing panics.
fn cause(message: &str) -> Option<io::Error> {
    let (_, code) = message.strip_prefix("failed printing to std")?.rsplit_once("(os error ")?;
    Some(io::Error::from_raw_os_error(code.strip_suffix(')')?.parse().ok()?))
}
