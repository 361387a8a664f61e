//! The command `cargo book exercise 14`: which clock for which task.
//! The answer that the page shows is `main.rs`.

#[path = "main.rs"]
mod answer;

use std::process::ExitCode;

const HELP: &str = "\
Exercise 14: which clock for which task. Compares two clocks for each task.

Options:
  --full        print every detail, without the conclusion
  --help        this text
Exit status: 0, or 2 if the options are wrong.";

pub(crate) fn main() -> ExitCode {
    let option = notebook::arguments().value().ok();
    match option.as_ref().map(|option| option.to_string_lossy()).as_deref() {
        None => {}
        Some("--help" | "-h") => {
            println!("{HELP}");
            return ExitCode::SUCCESS;
        }
        Some(other) => {
            eprintln!("error: there is no option {other}\n\n{HELP}");
            return ExitCode::from(2);
        }
    }
    answer::main();
    notebook::conclude(
        "Use a monotonic clock for scheduling and I/O timeouts, a logical clock for the file system, the time of day \
         for certificates, and a vector clock for a database with concurrent updates.",
    );
    ExitCode::SUCCESS
}
