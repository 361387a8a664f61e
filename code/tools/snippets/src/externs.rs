//! The compiled crates that a snippet may use: `distsys` and `rand`, by their exact files, since a
//! search path alone finds several once a feature, a profile or the compiler changed.

use std::cmp::Reverse;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use anyhow::{Context as _, Result, bail};
use front::project::Project;
use serde_json::Value;

/// The crates a snippet may name.
const CRATES: [&str; 2] = ["distsys", "rand"];

/// Arguments with which `rustc` and `rustdoc` find the crates.
pub struct Externs {
    /// Each crate with its file.
    pub crates: Vec<(&'static str, PathBuf)>,
}

impl Externs {
    /// Builds the crates, showing cargo's progress, and asks cargo where they are.
    pub fn build(project: &Project) -> Result<Self> {
        // The lessons print the authenticated link and the small Spanner, too.
        let artifacts = compile(project, &["--lib", "-p", "distsys", "--features", "auth,txn"])?;
        Self::among(&artifacts)?.with_all_of_rand(project, "dev")
    }

    /// Replaces the simulator's `rand` by one with the features of the Playground. It is compiled by itself, so that
    /// the simulator does not get these features. With the same `profile`, both have the same traits (`rand_core`).
    pub fn with_all_of_rand(self, project: &Project, profile: &str) -> Result<Self> {
        self.with("rand", &compile(project, &["-p", "playground", "--profile", profile])?)
    }

    /// Adds the crate `name` from cargo's artifacts, in the place of an earlier one of this name.
    pub fn with(mut self, name: &'static str, artifacts: &[Value]) -> Result<Self> {
        self.crates.retain(|(known, _)| *known != name);
        self.crates.push((name, library(artifacts, name)?));
        Ok(self)
    }

    /// Picks the crates out of cargo's artifacts.
    pub fn among(artifacts: &[Value]) -> Result<Self> {
        let crates = CRATES.map(|name| library(artifacts, name).map(|path| (name, path)));
        let crates = crates.into_iter().collect::<Result<_, _>>()?;
        Ok(Self { crates })
    }

    /// Returns the arguments for `rustc` and `rustdoc`.
    pub fn arguments(&self) -> Vec<String> {
        let mut arguments = Vec::new();
        for (name, path) in &self.crates {
            arguments.push("--extern".into());
            arguments.push(format!("{name}={}", path.display()));
        }
        for dir in self.crates.iter().filter_map(|(_, path)| dependencies_of(path)) {
            arguments.push("-L".into());
            arguments.push(format!("dependency={}", dir.display()));
        }
        arguments
    }
}

/// Returns the folder that holds the crates that the library `path` was built from.
fn dependencies_of(path: &Path) -> Option<PathBuf> {
    let dir = path.parent()?;
    Some(if dir.ends_with("deps") { dir.to_path_buf() } else { dir.join("deps") })
}

/// Compiles the targets that `arguments` select, showing cargo's progress. Returns cargo's report of each artifact.
pub fn compile(project: &Project, arguments: &[&str]) -> Result<Vec<Value>> {
    let output = project
        .cargo("build")
        .args(arguments)
        .arg("--message-format=json-render-diagnostics")
        .stderr(Stdio::inherit())
        .output()
        .context("cannot start cargo")?;
    if !output.status.success() {
        bail!("compiling `{}` fails: see above", arguments.join(" "));
    }
    Ok(artifacts(&String::from_utf8_lossy(&output.stdout)))
}

/// Reads cargo's artifacts from its messages in JSON.
pub fn artifacts(messages: &str) -> Vec<Value> {
    let messages = messages.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    messages.filter(|message| message["reason"] == "compiler-artifact").collect()
}

/// Returns the version in `registry+https://…#rand@0.10.4`.
fn version(artifact: &Value) -> Vec<u64> {
    let id = artifact["package_id"].as_str().and_then(|id| id.rsplit(['#', '@']).next());
    id.unwrap_or_default().split('.').filter_map(|part| part.parse().ok()).collect()
}

/// Returns the path of the library `name` among cargo's artifacts. If there are several, it is the newest: the model
/// checker has an older `rand`.
fn library(artifacts: &[Value], name: &str) -> Result<PathBuf> {
    let mut named: Vec<_> =
        artifacts.iter().filter(|artifact| artifact["target"]["name"] == name).collect();
    named.sort_by_key(|artifact| Reverse(version(artifact)));
    let mut files = named.into_iter().filter_map(|artifact| {
        let files = artifact["filenames"].as_array()?.iter().filter_map(Value::as_str);
        let files: Vec<_> = files.map(PathBuf::from).collect();
        // The library beside the metadata has a unique name; the other copy is overwritten by every build.
        let own = files.iter().find(|file| file.extension().is_some_and(|e| e == "rmeta"));
        let own = own.map(|file| file.with_extension("rlib")).filter(|file| file.is_file());
        own.or_else(|| files.into_iter().find(|file| file.extension().is_some_and(|e| e == "rlib")))
    });
    files.next().with_context(|| format!("cargo did not say where the crate {name} is"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const REPORT: &str = concat!(
        r#"{"reason":"compiler-artifact","target":{"name":"rand"},"#,
        r#""filenames":["/t/deps/librand-1.rlib","/t/deps/librand-1.rmeta"]}"#,
        "\n{\"reason\":\"build-finished\",\"success\":true}\n"
    );

    #[test]
    fn the_library_that_cargo_names_is_taken() {
        let artifacts = artifacts(REPORT);
        assert_eq!(library(&artifacts, "rand").unwrap(), PathBuf::from("/t/deps/librand-1.rlib"));
        assert!(library(&artifacts, "distsys").is_err());
    }

    #[test]
    fn of_two_versions_the_newer_one_is_taken() {
        let report = |version: &str| {
            format!(
                r##"{{"reason":"compiler-artifact","package_id":"registry+https://a.b#rand@{version}","##
            ) + &format!(r#""target":{{"name":"rand"}},"filenames":["/t/{version}.rlib"]}}"#)
        };
        let artifacts = artifacts(&format!("{}\n{}", report("0.9.5"), report("0.10.4")));
        assert_eq!(library(&artifacts, "rand").unwrap(), PathBuf::from("/t/0.10.4.rlib"));
    }

    #[test]
    fn dependencies_are_looked_for_in_the_folder_deps() {
        for path in ["/t/debug/libdistsys.rlib", "/t/debug/deps/librand-1.rlib"] {
            assert_eq!(dependencies_of(Path::new(path)), Some("/t/debug/deps".into()));
        }
    }
}
