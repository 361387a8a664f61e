//! Asks cargo where things are. The layout of its build folder is private, and differs between versions.

use std::env;
use std::path::PathBuf;
use std::process::{Command, Stdio};

/// Returns a command for the cargo that has started this program, or else for the one on the PATH.
pub fn cargo() -> Command {
    Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
}

/// Runs a `cargo build` of one program, shows cargo's progress, and returns the path of the program.
pub fn build(cargo: &mut Command) -> Result<PathBuf, String> {
    let words: Vec<_> = cargo.get_args().map(|word| word.to_string_lossy()).collect();
    let command = format!("`cargo {}`", words.join(" "));
    cargo.arg("--message-format=json-render-diagnostics").stderr(Stdio::inherit());
    let output = cargo.output().map_err(|error| format!("cannot start cargo: {error}"))?;
    if !output.status.success() {
        return Err(format!("{command} fails: see above"));
    }
    let messages = String::from_utf8_lossy(&output.stdout);
    let program = messages.lines().rev().find_map(|message| path_in(message, "executable"));
    program.ok_or_else(|| format!("{command} did not say where the program is"))
}

/// The folders in which cargo compiles a workspace, with the current environment and configuration.
#[derive(Debug)]
pub struct Folders {
    /// The folder of the finished programs: `build.target-dir`.
    pub target: PathBuf,
    /// The folder of everything else: `build.build-dir`.
    pub build: PathBuf,
}

impl Folders {
    /// Runs a `cargo metadata`. Returns `None` if it fails, as it does without a valid manifest.
    pub fn of(metadata: &mut Command) -> Option<Self> {
        let output = metadata.args(["--no-deps", "--format-version=1"]).output().ok()?;
        let report = String::from_utf8_lossy(&output.stdout);
        let target = path_in(&report, "target_directory")?;
        let build = path_in(&report, "build_directory")?;
        Some(Self { target, build })
    }
}

/// Returns the path under this key in a message of cargo. A JSON library would take longer to compile than all that a
/// reader's first command needs.
fn path_in(message: &str, key: &str) -> Option<PathBuf> {
    let (_, rest) = message.split_once(&format!("\"{key}\":\""))?;
    let mut path = String::new();
    let mut characters = rest.chars();
    loop {
        match characters.next()? {
            '"' => return Some(path.into()),
            '\\' => path.push(characters.next()?),
            other => path.push(other),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_program_that_cargo_names_is_found() {
        let message =
            r#"{"reason":"compiler-artifact","executable":"C:\\new \"x\"\\a.exe","fresh":true}"#;
        assert_eq!(path_in(message, "executable"), Some("C:\\new \"x\"\\a.exe".into()));
        assert_eq!(path_in(r#"{"executable":null}"#, "executable"), None);
    }

    #[test]
    fn a_target_folder_from_the_configuration_is_found() {
        let folder = env::temp_dir().join("my target");
        let mut metadata = cargo();
        metadata.args(["metadata", "--config", &format!("build.target-dir={folder:?}")]);
        assert_eq!(Folders::of(metadata.env_remove("CARGO_TARGET_DIR")).unwrap().target, folder);
    }
}
