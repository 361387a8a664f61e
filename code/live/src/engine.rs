//! This program as the process that runs the nodes of a project.

use lab::Chapter;
use loopback::{Engine, MARK};
use std::env;
use std::path::PathBuf;
use std::process::Command;
use std::sync::{Mutex, PoisonError};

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

/// The file of the latest build, once the project has been compiled again.
static REBUILT: Mutex<Option<PathBuf>> = Mutex::new(None);

/// Lets a newer build of this program answer the next question.
pub(crate) fn switch(engine: &Engine, program: PathBuf) {
    *REBUILT.lock().unwrap_or_else(PoisonError::into_inner) = Some(program);
    engine.restart();
}

/// Creates the engine that starts this program again, or its latest build.
pub(crate) fn of_this_program() -> Result<Engine, String> {
    // The path is looked up now, because a new build may replace the file.
    let first = env::current_exe().map_err(|error| format!("where is this program? {error}"))?;
    Ok(Engine::new(move || {
        let rebuilt = REBUILT.lock().unwrap_or_else(PoisonError::into_inner);
        let mut command = Command::new(rebuilt.as_ref().unwrap_or(&first));
        command.arg(ENGINE);
        Ok(command)
    }))
}
