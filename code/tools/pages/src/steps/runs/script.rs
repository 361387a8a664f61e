//! `{{#run main.py ARGUMENTS}}`: runs an owner's Python in its folder, and shows what it prints.

mod last_run;
#[cfg(test)]
mod tests;

use std::fs;
use std::path::{MAIN_SEPARATOR, Path};
use std::process::Command;

use anyhow::{Context as _, Error, Result, ensure};
use figures::drawing::escape;
use front::project::Project;
use front::script::{Python, Script};
use snippets::deadline::{self, Ended};

use crate::cache::{self, Cache, Lock};
use last_run::{Inputs, LastRun};

/// The greatest number of lines that a page shows of an output, and of the end of a failure's.
const LINES: usize = 500;
const LINES_OF_A_FAILURE: usize = 40;
/// The greatest number of characters that it shows of a line.
const WIDTH: usize = 2000;

/// Gives the command in its arguments 2 GB, as an example in Rust has. Some systems refuse the limit.
const WITH_MEMORY_LIMIT: &str = "ulimit -d 2097152 2>/dev/null; exec \"$@\"";

/// A program's time does not count while it waits for a processor, so a run may last this many times its limit.
const SLOWEST: u32 = 3;

/// The part of a run that a page shows.
#[derive(Clone)]
struct Output {
    has_passed: bool,
    text: String,
}

/// Returns the HTML of a script's output, in one line. The error has its traceback. `page` is named from the root.
pub(super) fn html(cache: &Cache<'_>, page: &str, script: &Script) -> Result<String> {
    // `LastRun` decides whether the script runs again, because only it knows which files the script writes itself.
    cache.keep_nothing();
    let name = cache.project().name_of(&script.file);
    let Output { has_passed, text } = output(cache, page, script).context(name.clone())?;
    ensure!(has_passed, "{name} fails: {text}");
    let file = script.file.file_name().unwrap_or_default().to_string_lossy();
    let words = ["python3", &file].into_iter().chain(script.arguments.iter().map(String::as_str));
    let command = format!("<code>{}</code>", escape(&shlex::try_join(words)?));
    if text.is_empty() {
        return Ok(format!("<p class=\"quiet-note\">{command} succeeds, and prints nothing.</p>"));
    }
    let lines: Vec<_> = text.lines().map(escape).collect();
    Ok(format!(
        "<p class=\"quiet-note\">{command} prints:</p><pre><code class=\"language-text\">{}</code></pre>",
        lines.join("&#10;")
    ))
}

/// Returns all that a run depends on, for the key of a remembered pass.
pub(super) fn identity(project: &Project, page: &str, script: &Script) -> String {
    format!("{script:?} {:?} {:?}", Python::find(), Inputs::read(project, page, script))
}

/// Runs a script, unless the cache has its output.
fn output(cache: &Cache<'_>, page: &str, script: &Script) -> Result<Output> {
    let project = cache.project();
    let python = Python::find().map_err(Error::msg)?;
    let limit = deadline::limit()?;
    let name = cache::hash(&[&script.file.to_string_lossy()]);
    let folder = project.target().join(cache::FOLDER).join("python").join(name);
    // A script that writes a file makes the server start another build, which must wait for this run's result.
    let _alone = fs::create_dir_all(&folder)
        .and_then(|()| Lock::take(&folder.join("lock"), limit * SLOWEST))
        .with_context(|| folder.display().to_string())?;
    let record = folder.join(cache::hash(&[page, &format!("{script:?} {python:?} {limit:?}")]));
    let last = cache.keeps_results().then(|| LastRun::read(&record)).flatten();
    let before = Inputs::read(project, page, script);
    if let Some(output) = last.as_ref().and_then(|last| last.output_for(&before)) {
        return Ok(output);
    }
    let ended = run(python, script, &folder)?;
    let output = shown(&ended, script);
    if cache.keeps_results() {
        let inputs = [before, Inputs::read(project, page, script)];
        LastRun::new(last.as_ref(), inputs, &output, ended.was_stopped).write(&record);
    }
    Ok(output)
}

fn run(python: &Python, script: &Script, scratch: &Path) -> Result<Ended> {
    let mut command = python.command(script);
    if cfg!(unix) {
        let mut shell = Command::new("sh");
        shell.args(["-c", WITH_MEMORY_LIMIT, "sh"]).arg(command.get_program());
        shell.args(command.get_args()).current_dir(script.folder());
        command = shell;
    }
    // Unbuffered, so that a traceback follows the lines that were printed before it.
    command.envs([("PYTHONUNBUFFERED", "1"), ("PYTHONUTF8", "1"), ("PYTHONIOENCODING", "utf-8")]);
    // Nobody would close the window of a plot.
    command.envs([("NO_COLOR", "1"), ("MPLBACKEND", "Agg")]);
    deadline::whole_output_in_time(&mut command, scratch)
}

/// Cuts an output to the size of a page. That of a failure begins with its cause, and keeps its end, where the traceback is.
fn shown(Ended { has_passed, said, was_stopped, .. }: &Ended, script: &Script) -> Output {
    let mut lines: Vec<_> = said.trim_end().lines().collect();
    let tidy = |line: &str| as_in_a_terminal(line, script);
    let mut text = Vec::new();
    if *has_passed {
        text.extend(lines.iter().take(LINES).map(|line| tidy(line)));
        text.extend(
            (lines.len() > LINES).then(|| format!("… and {} more lines", lines.len() - LINES)),
        );
    } else {
        let has_traceback = lines.iter().any(|line| line.starts_with("  File \""));
        text.push(match lines.last() {
            Some(_) if *was_stopped => lines.remove(0).to_owned(),
            Some(exception) if exception.starts_with("EOFError: EOF when reading a line") => {
                "EOFError: a page gives it no input, so pass the values as arguments".to_owned()
            }
            Some(exception) if has_traceback => tidy(exception),
            _ => "its exit status is not 0".to_owned(),
        });
        let skipped = lines.len().saturating_sub(LINES_OF_A_FAILURE);
        text.extend((skipped > 0).then(|| format!("… {skipped} earlier lines")));
        text.extend(lines[skipped..].iter().map(|line| tidy(line)));
    }
    Output { has_passed: *has_passed, text: text.join("\n") }
}

/// Returns a line without colours and other control codes, and without the owner's folders, which a page must not publish.
fn as_in_a_terminal(line: &str, script: &Script) -> String {
    // A progress bar overwrites its line.
    let line = line.trim_end_matches('\r').rsplit('\r').next().unwrap_or_default();
    let line = line.replace(&format!("{}{MAIN_SEPARATOR}", script.folder().display()), "");
    let mut parts = line.split("\u{1b}[");
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        // Such a sequence ends with its first letter.
        text += part.split_once(|c: char| c.is_ascii_alphabetic()).unwrap_or_default().1;
    }
    text.retain(|c| c == '\t' || !c.is_control());
    match text.char_indices().nth(WIDTH) {
        Some((end, _)) => format!("{} …", &text[..end]),
        None => text,
    }
}
