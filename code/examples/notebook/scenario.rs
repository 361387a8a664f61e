//! Shows one of the course's scenarios, as in `scenario fifo-link --seed 3`. `{{#run}}` compiles it without the broken
//! variants, which an edit of an algorithm may keep from compiling.

use std::process::ExitCode;

fn main() -> ExitCode {
    notebook::own::show_scenario()
}
