//! Compiles and starts the program behind a `{{#run}}`. `code/examples/notebook` is the other side: environment
//! variables ask it for a figure or for a lab.

use std::fs::{self, File};
use std::io::{BufRead as _, BufReader};
use std::path::{Path, PathBuf};
use std::process::{self, Command, ExitStatus, Stdio};
use std::thread::{self, sleep};
use std::time::Duration;

use anyhow::{Context as _, Error, Result, anyhow, bail};
use front::project::Project;
use front::{examples, names};
use serde_json::Value;
use shell::Stopwatch;
use snippets::deadline;
use snippets::externs::{self, LIBRARY, artifacts};

/// The greatest number of lines of a compiler's or a program's output that a page shows.
const LINES: usize = 40;

/// The picture of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Drawn {
    pub(crate) html: String,
    /// Whether the program can also answer the questions of a live lab.
    pub(crate) has_lab: bool,
}

/// Runs the program that the words of a directive name, and returns its picture.
pub(super) fn draw(project: &Project, id: &str, run: &str) -> Result<Drawn> {
    let mut program = command(project, run)?;
    let folder = project.target().join("runs");
    let [figure, errors] = ["json", "txt"].map(|it| folder.join(format!("{}.{it}", process::id())));
    let log = fs::create_dir_all(&folder).and_then(|()| File::create(&errors));
    let log = log.with_context(|| errors.display().to_string())?;
    program.env("NOTEBOOK_FIGURE", &figure).env("NOTEBOOK_FIGURE_ID", format!("{id}-static"));
    let status = finish(program.stdin(Stdio::null()).stdout(Stdio::null()).stderr(log));
    let [figure, errors] = [figure, errors].map(|file| take(&file));
    let status = status?;
    if let Ok(figure) = serde_json::from_str::<Value>(&figure)
        && let Some(html) = figure["html"].as_str()
    {
        return Ok(Drawn { html: html.to_owned(), has_lab: figure["lab"] == true });
    }
    if status.success() {
        bail!("`{run}` draws no run: its `main` must call `Algorithm::main`");
    }
    Err(anyhow!("`{run}` fails:\n{}", beginning(errors.lines())))
}

/// Compiles the program that the words of a directive name, and returns the command with its options.
pub fn command(project: &Project, run: &str) -> Result<Command> {
    check_name(project, run)?;
    let words = shlex::split(run).context("a quotation mark is not closed")?;
    let (name, options) = words.split_first().context("name an example or a scenario")?;
    let mut command = match example(project, name) {
        Some((name, _)) => {
            examples::check_unique(project, &name).map_err(Error::msg)?;
            Command::new(compile(project, &name, &["--example", &name])?)
        }
        None => {
            let mut command = Command::new(scenario(project, name)?);
            command.arg(name);
            command
        }
    };
    command.args(options).current_dir(project.code()).env_remove("RUST_BACKTRACE");
    Ok(command)
}

/// Fails if the words of a directive begin with a name that no example and no scenario has. Compiles nothing.
pub(super) fn check_name(project: &Project, run: &str) -> Result<()> {
    let name = shlex::split(run).and_then(|words| words.into_iter().next());
    let name = name.filter(|name| example(project, name).is_none());
    name.map_or(Ok(()), |name| names::runs(project).check(&name).map_err(Error::msg))
}

/// Compiles the program that shows the scenarios of the course.
fn scenario(project: &Project, name: &str) -> Result<PathBuf> {
    let shared = compile(project, name, &[&LIBRARY[..], &["--bin", "scenario"]].concat());
    // The shared build has the broken variants, which an edit of an algorithm may keep from compiling.
    if shared.is_err() && externs::compile(project, &LIBRARY).is_ok() {
        let alone =
            ["--profile", "quick", "-p", "notebook", "--bin", "scenario", "--features", "own"];
        return compile(project, name, &alone);
    }
    shared
}

/// Returns the example with whose name the words of a directive begin.
pub(super) fn example_in(project: &Project, run: &str) -> Option<(String, PathBuf)> {
    example(project, run.split_whitespace().next()?)
}

/// Returns the name and the main file of the example that a directive names, with or without `.rs`, and with
/// hyphens or underscores.
fn example(project: &Project, name: &str) -> Option<(String, PathBuf)> {
    let name = name.strip_suffix(".rs").unwrap_or(name);
    let all = examples::all(project);
    let is_alike = |example: &String| example.replace('-', "_") == name.replace('-', "_");
    let alike = || all.iter().find(|(example, _)| is_alike(example));
    all.iter().find(|(example, _)| example == name).or_else(alike).cloned()
}

/// Compiles a program, showing cargo's progress, and returns a copy that later builds leave alone. The error has the
/// compiler's messages.
fn compile(project: &Project, name: &str, selection: &[&str]) -> Result<PathBuf> {
    let mut cargo = project.cargo("build");
    cargo.args(selection).args(["--message-format=json-render-diagnostics", "--color=never"]);
    let cargo = cargo.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
    let mut cargo = cargo.context("cannot start cargo")?;
    let progress = cargo.stderr.take().context("cannot read cargo's messages")?;
    let messages = thread::spawn(move || {
        let lines = BufReader::new(progress).lines().map_while(Result::ok);
        let lines = lines.filter(|line| !line.trim_start().starts_with("Finished"));
        lines.inspect(|line| eprintln!("{line}")).collect::<Vec<_>>()
    });
    let output = cargo.wait_with_output().context("lost cargo")?;
    let messages = messages.join().unwrap_or_default();
    let artifacts = artifacts(&String::from_utf8_lossy(&output.stdout));
    match artifacts.iter().find_map(|artifact| artifact["executable"].as_str()) {
        Some(program) if output.status.success() => {
            shell::private(program.as_ref()).map_err(Error::msg)
        }
        _ => {
            let errors = messages.iter().skip_while(|line| !line.starts_with("error"));
            Err(anyhow!("`{name}` does not compile:\n{}", beginning(errors.map(String::as_str))))
        }
    }
}

/// Runs a program to its end, or stops it at the [limit](deadline::limit).
fn finish(program: &mut Command) -> Result<ExitStatus> {
    let lost = "cannot run the program";
    let limit = deadline::limit()?;
    let mut child = program.spawn().context(lost)?;
    let mut stopwatch = Stopwatch::start(child.id());
    loop {
        if let Some(status) = child.try_wait().context(lost)? {
            return Ok(status);
        }
        if stopwatch.spent() > limit {
            child.kill().and_then(|()| child.wait()).context(lost)?;
            bail!(deadline::too_long("the run")?);
        }
        sleep(Duration::from_millis(10));
    }
}

/// Reads a temporary file, and deletes it. A missing file is empty.
fn take(file: &Path) -> String {
    let bytes = fs::read(file).unwrap_or_default();
    let _ = fs::remove_file(file);
    String::from_utf8_lossy(&bytes).into_owned()
}

fn beginning<'a>(mut lines: impl Iterator<Item = &'a str>) -> String {
    let text = lines.by_ref().take(LINES).collect::<Vec<_>>().join("\n").trim().to_owned();
    match lines.count() {
        0 => text,
        more => format!("{text}\n… and {more} more lines"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    const MANIFEST: &str = "[package]\nname = \"runs\"\nedition = \"2024\"\n[workspace]\n";
    /// Draws its options after a word.
    const DRAWS: &str = r##"fn main() {
        let options = std::env::args().skip(1).collect::<Vec<_>>().join("|");
        let file = std::env::var("NOTEBOOK_FIGURE").unwrap();
        std::fs::write(file, format!(r#"{{"html":"old {options}"}}"#)).unwrap();
    }"##;

    #[test]
    fn the_code_on_disk_draws_the_picture_or_says_why_it_cannot() {
        let fixture = Fixture::new(&[("code/Cargo.toml", MANIFEST), ("code/src/lib.rs", "")]);
        let project = fixture.project();
        let drawn = |code: &str| {
            fs::write(project.code().join("examples/mine.rs"), code).unwrap();
            draw(project, "id", "mine --caption \"a; $b\"").map(|drawn| drawn.html)
        };
        assert_eq!(drawn(DRAWS).unwrap(), "old --caption|a; $b");
        assert_eq!(drawn(&DRAWS.replace("old", "new")).unwrap(), "new --caption|a; $b");
        let mistyped = draw(project, "id", "Mine --seed 3").unwrap_err().to_string();
        assert_eq!(mistyped, "there is no example or scenario \"Mine\"; did you mean \"mine\"?");
        // A lab runs while its example is rebuilt, and Windows locks the file of a running program.
        let lab = command(project, "mine").unwrap();
        let rebuilt = shell::build(project.cargo("build").args(["--example", "mine"])).unwrap();
        assert_ne!(lab.get_program(), rebuilt);
        for (code, says) in [
            ("fn main() { missing(); }", "`mine` does not compile:\nerror[E0425]"),
            ("fn main() { panic!(\"on purpose\"); }", "on purpose"),
            ("fn main() {}", "draws no run"),
        ] {
            let error = format!("{:#}", drawn(code).unwrap_err());
            assert!(error.contains(says), "{error}");
        }
    }
}
