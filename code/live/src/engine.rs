//! This program as the process that runs the nodes of a project.

use lab::Chapter;
use loopback::{Engine, MARK};
use std::env;
use std::process::Command;

/// Argument with which the program becomes this process.
const ENGINE: &str = "--answer-the-page";

/// Returns whether the program was started to run the nodes.
pub(crate) fn is_wanted() -> bool {
    env::args_os().nth(1).is_some_and(|argument| argument == ENGINE)
}

/// Answers questions until standard input ends.
pub(crate) fn work(chapter: &Chapter) {
    grader::limit_this_process();
    for question in shell::questions() {
        println!("{MARK}{}", crate::view::adapted(lab::answer(chapter, &question)));
    }
}

/// Creates the engine that starts this program again.
pub(crate) fn of_this_program() -> Result<Engine, String> {
    // The path is looked up now, because a new build replaces the file.
    let program = env::current_exe().map_err(|error| format!("where is this program? {error}"))?;
    let is_rebuilt = crate::watch::project().is_some();
    if is_rebuilt {
        running::step_aside();
    }
    Ok(Engine::new(move || {
        let program = if is_rebuilt { running::private(&program)? } else { program.clone() };
        let mut command = Command::new(program);
        command.arg(ENGINE);
        Ok(command)
    }))
}
