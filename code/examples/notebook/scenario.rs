//! Shows one of the course's scenarios, as in `scenario fifo-link --seed 3`. It uses no broken variant, so `{{#run}}`
//! can compile it without the zoo if an edit of an algorithm has broken that.

use std::process::ExitCode;

fn main() -> ExitCode {
    notebook::own::show_scenario()
}
