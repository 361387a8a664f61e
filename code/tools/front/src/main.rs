//! The program `cargo book`.

use std::process::ExitCode;

fn main() -> ExitCode {
    shell::end_when_output_closes();
    front::main(std::env::args_os().skip(1).collect())
}
