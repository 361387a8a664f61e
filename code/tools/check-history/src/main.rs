//! `cargo book check` as a program of its own, which needs no notebook:
//! `cargo install --locked --git URL check-history`.

use std::process::ExitCode;

fn main() -> ExitCode {
    let (mut out, mut err) = (std::io::stdout(), std::io::stderr());
    let arguments = std::env::args_os();
    ExitCode::from(check_history::run(
        "check-history",
        arguments,
        std::io::stdin(),
        &mut out,
        &mut err,
    ))
}
