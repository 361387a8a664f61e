//! Compiles and starts the program behind a `{{#run}}`. `code/examples/notebook` is the other side: environment
//! variables ask it for a figure or for a lab.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{self, Command};

use anyhow::{Context as _, Error, Result};
use front::project::Project;
use front::{examples, names};
use serde_json::Value;
use snippets::externs::{self, LIBRARY};

use super::cargo;
use super::limits::{self, Setting};
use super::output::Output;

/// The picture of a run, or the output of a program that draws none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Drawn {
    pub(crate) html: String,
    /// Whether the program can also answer the questions of a live lab.
    pub(crate) has_lab: bool,
}

/// Runs the program that the words of a directive name, and returns its picture, or else what it prints.
pub(super) fn draw(project: &Project, id: &str, run: &str, input: Option<&Path>) -> Result<Drawn> {
    let mut program = command(project, run)?;
    let scratch = project.target().join("runs").join(process::id().to_string());
    let figure = scratch.join("figure.json");
    program.env("NOTEBOOK_FIGURE", &figure).env("NOTEBOOK_FIGURE_ID", format!("{id}-static"));
    let source = examples::named_in(project, run).and_then(|(_, file)| shell::read_text(file).ok());
    let catches_panics =
        source.is_some_and(|code| tokens::without_comments(&code).contains(" catch_unwind"));
    let finished =
        limits::run(&mut program, &Setting { project, input, scratch: &scratch, catches_panics });
    let figure: Value =
        serde_json::from_slice(&fs::read(figure).unwrap_or_default()).unwrap_or_default();
    // A leftover folder does no harm.
    let _ = fs::remove_dir_all(&scratch);
    let finished = finished?;
    if let Some(html) = figure["html"].as_str().filter(|_| !finished.ended.was_stopped) {
        return Ok(Drawn { html: html.to_owned(), has_lab: figure["lab"] == true });
    }
    let output = Output::of(&finished, project, &project.code());
    let html = output.html(&format!("`{run}`"), &(run.to_owned() + &super::redirection(input)))?;
    Ok(Drawn { html, has_lab: false })
}

/// Compiles the program that the words of a directive name, and returns the command with its options.
pub fn command(project: &Project, run: &str) -> Result<Command> {
    check_name(project, run)?;
    let words = shlex::split(run).context("a quotation mark is not closed")?;
    let (name, options) = words.split_first().context("name an example or a scenario")?;
    let mut command = match examples::named_in(project, name) {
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
    let name = name.filter(|name| examples::named_in(project, name).is_none());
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

/// Compiles a program of the notebook's workspace.
fn compile(project: &Project, name: &str, selection: &[&str]) -> Result<PathBuf> {
    let mut build = project.cargo("build");
    build.args(selection);
    cargo::compile(build, name)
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
            draw(project, "id", "mine --caption \"a; $b\"", None).map(|drawn| drawn.html)
        };
        assert_eq!(drawn(DRAWS).unwrap(), "old --caption|a; $b");
        assert_eq!(drawn(&DRAWS.replace("old", "new")).unwrap(), "new --caption|a; $b");
        let mistyped = draw(project, "id", "Mine --seed 3", None).unwrap_err().to_string();
        assert_eq!(mistyped, "there is no example or scenario \"Mine\"; did you mean \"mine\"?");
        // A lab runs while its example is rebuilt, and Windows locks the file of a running program.
        let lab = command(project, "mine").unwrap();
        let rebuilt = shell::build(project.cargo("build").args(["--example", "mine"])).unwrap();
        assert_ne!(lab.get_program(), rebuilt);
        let printed = drawn("fn main() { println!(\"1 < 2\"); }").unwrap();
        assert!(printed.contains("prints:") && printed.contains(">1 &lt; 2<"), "{printed}");
        for (code, says) in [
            ("fn main() { missing(); }", "`mine` does not compile:\nerror[E0425]"),
            ("fn main() { panic!(\"on purpose\"); }", "on purpose"),
            ("fn main() { std::process::exit(1) }", "exit status is not 0"),
            (
                "fn main() { let _ = std::thread::spawn(|| panic!(\"lost\")).join(); }",
                "panicked at examples/mine.rs:1:43: lost",
            ),
        ] {
            let error = format!("{:#}", drawn(code).unwrap_err());
            assert!(error.contains(says), "{error}");
        }
    }
}
