//! What a test needs in order to run.
//!
//! A test that cannot run everywhere is marked `#[ignore = "needs Anki"]`, or with several needs, joined by `and`. It
//! fails without them, so it never passes without having run. `cargo test` reports it as ignored; `cargo book test` runs
//! it if its needs are met, and reports it as skipped otherwise.

use std::process::Command;

use front::project::Project;

use super::Mode;

/// Returns why a test that is ignored for this reason cannot run here, or `None` if it can.
pub(super) fn obstacle(reason: &str, mode: Mode) -> Option<String> {
    let Some(needs) = reason.strip_prefix("needs ") else {
        return Some(if reason.is_empty() { "it is marked #[ignore]" } else { reason }.to_owned());
    };
    needs.split(" and ").find_map(|need| {
        let (is_met, advice) = match need {
            "--thorough" => (mode == Mode::Thorough, ""),
            "mdBook" => (is_installed("mdbook"), " on the PATH"),
            "Node" => (is_installed("node"), " on the PATH"),
            "Python" => (pages::steps::runs::interpreter::Python::find().is_ok(), " 3 on the PATH"),
            "curl" => (is_installed("curl"), " on the PATH"),
            "rustup" => (is_installed("rustup"), " on the PATH"),
            "git" => (is_installed("git"), " on the PATH"),
            "the releases" => (has_releases(), " in git's history"),
            "Anki" => {
                let python = std::env::var("PYTHON").unwrap_or_else(|_| "python3".into());
                let is_met = succeeds(&python, &["-c", "import anki.collection"]);
                (is_met, " (pip install anki; PYTHON names the interpreter)")
            }
            "pytest" | "wasmtime" => {
                let python = std::env::var("PYTHON").unwrap_or_else(|_| "python3".into());
                let is_met = succeeds(&python, &["-c", &format!("import {need}")]);
                (is_met, " (install it with pip; PYTHON names the interpreter)")
            }
            "Landlock" => (cfg!(target_os = "linux"), " (Linux)"),
            "network namespaces" => (can_make_namespaces(), " (Linux, root and iproute2)"),
            _ => (false, ""),
        };
        (!is_met).then(|| format!("it needs {need}{advice}"))
    })
}

/// Returns whether a program starts. The tests of a broken program must fail, and not be skipped.
fn is_installed(program: &str) -> bool {
    Command::new(program).arg("--version").output().is_ok()
}

/// Returns whether the notebook is a clone with the last release. A source archive and a shallow clone have none.
fn has_releases() -> bool {
    let Ok(project) = Project::find() else { return false };
    let releases = shell::read_text(project.root().join(".ci/releases")).unwrap_or_default();
    releases.lines().last().is_some_and(|release| {
        let mut git = Command::new("git");
        git.current_dir(project.root()).env_remove("GIT_DIR").args(["cat-file", "-e", release]);
        git.output().is_ok_and(|output| output.status.success())
    })
}

fn can_make_namespaces() -> bool {
    let name = format!("distsys-{}", std::process::id());
    succeeds("ip", &["netns", "add", &name]) && succeeds("ip", &["netns", "delete", &name])
}

fn succeeds(program: &str, arguments: &[&str]) -> bool {
    Command::new(program).args(arguments).output().is_ok_and(|output| output.status.success())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_ignored_test_runs_only_if_all_its_needs_are_met() {
        assert_eq!(obstacle("needs --thorough", Mode::Thorough), None);
        assert_eq!(obstacle("needs --thorough", Mode::Quick).unwrap(), "it needs --thorough");
        let both = obstacle("needs --thorough and a printer", Mode::Thorough);
        assert_eq!(both.unwrap(), "it needs a printer");
        assert_eq!(obstacle("too slow", Mode::Thorough).unwrap(), "too slow");
        assert_eq!(obstacle("", Mode::Thorough).unwrap(), "it is marked #[ignore]");
    }
}
