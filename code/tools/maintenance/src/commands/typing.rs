//! Runs one command as a reader's terminal would, and judges what it prints.

use std::fs;
use std::io;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Instant;

use anyhow::Result;
use front::project::Project;
use tempfile::TempDir;

use super::Entry;

/// The list of a reader's projects, to which `cargo book new` adds those of this check.
const PROJECTS: &str = "code/projects.txt";

/// A terminal at the root of the notebook, with a temporary folder for whatever the commands create.
pub(super) struct Terminal {
    root: PathBuf,
    scratch: TempDir,
    /// The list of projects before the check, which is put back afterwards.
    projects: Option<Vec<u8>>,
}

impl Terminal {
    pub(super) fn new(project: &Project) -> Result<Self> {
        let scratch = tempfile::Builder::new().prefix("commands-").tempdir()?;
        let root = project.root().to_path_buf();
        Ok(Terminal { projects: fs::read(root.join(PROJECTS)).ok(), root, scratch })
    }

    /// Runs a command. Fails if it does not behave as the entry says, or if the compiler warns.
    pub(super) fn type_in(&self, line: &str, entry: &Entry) -> Result<(), String> {
        let start = Instant::now();
        let ran = self.run(line, entry.until.as_deref());
        let (status, said) = ran.map_err(|error| format!("`{line}` cannot be run: {error}"))?;
        let verdict = judge(status, &said, entry).map_err(|what| format!("`{line}` {what}"));
        let word = if verdict.is_ok() { "ok" } else { "FAILED" };
        eprintln!("{word:<7} {line} ({:.1} s)", start.elapsed().as_secs_f64());
        verdict
    }

    /// Returns the exit status and all output. A command is stopped, without a status, when it has printed `until`.
    fn run(&self, line: &str, until: Option<&str>) -> io::Result<(Option<i32>, String)> {
        let output = tempfile::NamedTempFile::new()?;
        let said =
            || std::fs::read(&output).map(|bytes| String::from_utf8_lossy(&bytes).into_owned());
        let (mut command, file) = (self.command(line)?, output.reopen()?);
        command.stdin(Stdio::null()).stdout(file.try_clone()?).stderr(file);
        let end = process::run(&mut command, |_| match until {
            Some(until) => Ok(said()?.contains(until).then_some(())),
            None => Ok(None),
        })?;
        let status = match end {
            process::End::Exited(status) => Some(status.code().unwrap_or(-1)),
            process::End::Stopped(()) => None,
        };
        Ok((status, said()?))
    }

    /// Reads a line, which may begin with `cd FOLDER &&`.
    fn command(&self, line: &str) -> io::Result<Command> {
        let scratch = self.scratch.path().to_string_lossy();
        let words = shlex::split(line).unwrap_or_default().into_iter().map(|word| {
            // Readers keep their projects beside the notebook.
            let word = word.replace("../", "$TMP/");
            word.replace("$TMP", &scratch)
        });
        let words: Vec<String> = words.collect();
        let (folder, words) = match words.as_slice() {
            [cd, folder, and, rest @ ..] if cd == "cd" && and == "&&" => (folder.as_str(), rest),
            all => ("", all),
        };
        let (program, arguments) = words.split_first().ok_or(io::ErrorKind::InvalidInput)?;
        let mut command = Command::new(program);
        command.args(arguments).current_dir(self.root.join(folder));
        command.env("CARGO_TERM_COLOR", "never").env_remove("CARGO_MANIFEST_DIR");
        Ok(command)
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        let _ = match &self.projects {
            Some(before) => fs::write(self.root.join(PROJECTS), before),
            None => fs::remove_file(self.root.join(PROJECTS)),
        };
    }
}

/// Returns what is wrong with a command that has ended with this status, or was stopped.
fn judge(status: Option<i32>, said: &str, entry: &Entry) -> Result<(), String> {
    let lines: Vec<&str> = said.lines().collect();
    let part = |from: usize| {
        lines[from..].iter().take(20).map(|it| format!("\n    {it}")).collect::<String>()
    };
    let end = part(lines.len().saturating_sub(20));
    // The compiler's warnings end with this summary, which cargo's own, such as those on the network, do not have.
    if lines.iter().any(|line| line.starts_with("warning: `") && line.contains(" generated ")) {
        let first = lines.iter().position(|line| line.starts_with("warning")).unwrap_or(0);
        return Err(format!("makes the compiler warn:{}", part(first)));
    }
    match status {
        Some(status) if status != entry.status || entry.until.is_some() => {
            Err(format!("ends with status {status}:{end}"))
        }
        _ if !said.contains(&entry.prints) => {
            Err(format!("does not print {:?}:{end}", entry.prints))
        }
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn a_command_fails_if_it_does_not_compile_or_makes_the_compiler_warn() {
        let manifest = "[package]\nname = \"typed\"\nedition = \"2024\"\n[workspace]\n";
        let fixture = Fixture::new(&[("code/Cargo.toml", manifest), ("code/src/main.rs", "")]);
        let terminal = Terminal::new(fixture.project()).unwrap();
        let typed = |code: &str| {
            fs::write(fixture.project().code().join("src/main.rs"), code).unwrap();
            let entry = Entry { prints: "hello".into(), ..Entry::default() };
            terminal.type_in("cd code && cargo run", &entry).err().unwrap_or_default()
        };
        assert_eq!(typed("fn main() { println!(\"hello\"); }"), "");
        assert!(typed("fn main() { let a = 1; println!(\"hello\"); }").contains("compiler warn"));
        assert!(typed("fn main() { hello }").contains("status 101"));
        assert!(typed("fn main() {}").contains("does not print"));
    }

    #[test]
    fn a_folder_beside_the_notebook_is_a_temporary_one() {
        let fixture = Fixture::new(&[("code/Cargo.toml", "")]);
        let terminal = Terminal::new(fixture.project()).unwrap();
        let command = terminal.command("cargo book new 10 ../ex10").unwrap();
        let folder = std::path::Path::new(command.get_args().last().unwrap());
        assert_eq!(folder, terminal.scratch.path().join("ex10"));
    }
}
