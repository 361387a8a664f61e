//! The result of each step, for the table that `cargo book grade` makes of a class.

use crate::solution::limits::MEMORY;
use crate::verdict::judge::{StepResult, Steps};
use crate::verdict::known::smaller;
use crate::verdict::task::Answer;
use std::fs::File;
use std::io::Write as _;

const FILE: &str = "NOTEBOOK_MARKS";

/// Returns the steps to grade: all of them if marks are wanted.
pub(crate) fn steps() -> Steps {
    if std::env::var_os(FILE).is_some() { Steps::All } else { Steps::UntilFailure }
}

/// Appends a line such as `0 passed` to the file that `NOTEBOOK_MARKS` names, if the variable is set.
pub(crate) fn note(result: &StepResult) {
    let mark = match (result.is_passed, result.untried.is_empty()) {
        (false, _) => "failed",
        (true, false) => "undecided",
        (true, true) => "passed",
    };
    append(&format!("{} {mark}", result.step));
}

/// Says so if these answers show that a worker has run out of memory, or that a run was played with fewer requests.
pub(crate) fn note_limit(answers: &[Answer]) {
    if smaller(answers) > 0 {
        append("smaller run");
    }
    let reason = format!("more than {} GB of memory", MEMORY >> 30);
    if answers.iter().any(|answer| matches!(answer, Answer::Died(how, _) if how.contains(&reason)))
    {
        append("limit memory");
    }
}

fn append(line: &str) {
    let Some(path) = std::env::var_os(FILE) else { return };
    let file = File::options().create(true).append(true).open(&path);
    if let Err(error) = file.and_then(|mut file| writeln!(file, "{line}")) {
        eprintln!("error: cannot write {}: {error}", path.display());
    }
}
