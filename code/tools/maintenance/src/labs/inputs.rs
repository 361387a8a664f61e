//! The files that go into a module, for its stamp.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use crate::stamps::PACKAGE;
use anyhow::{Context as _, Result, ensure};
use front::project::{Project, clean};
use serde_json::Value;
use snippets::externs::package_of;
use walkdir::WalkDir;

/// Inputs of every module of which Cargo reports nothing: the profiles and the flags.
const UNREPORTED: [&str; 6] = [
    ".cargo/config.toml",
    "code/.cargo/config.toml",
    "code/Cargo.toml",
    "code/tools/maintenance/src/labs/build.rs",
    "code/tools/maintenance/src/labs/toolchain.rs",
    "code/tools/maintenance/src/labs/wasm.rs",
];

/// Returns the packages and the notebook's files from which Cargo has made these artifacts. `modules` are the files of the final ones,
/// beside which it writes [dep-info](https://doc.rust-lang.org/cargo/reference/build-cache.html#dep-info-files).
pub(super) fn of(
    project: &Project,
    artifacts: &[Value],
    modules: &[PathBuf],
) -> Result<BTreeSet<String>> {
    let mut paths = BTreeSet::new();
    for module in modules {
        let file = module.with_extension("d");
        let text = fs::read_to_string(&file).with_context(|| file.display().to_string())?;
        paths.extend(prerequisites(&text).iter().map(|path| clean(Path::new(path))));
    }
    // The standard library and other crates are outside the notebook, and build scripts write into the target folder.
    let is_own =
        |path: &Path| path.starts_with(project.root()) && !path.starts_with(project.target());
    let mut files = BTreeSet::new();
    for path in paths.iter().filter(|path| is_own(path)) {
        // A build script may name a folder.
        for entry in WalkDir::new(path) {
            let path = entry?.into_path();
            files.extend(path.is_file().then(|| project.name_of(&path)));
        }
    }
    ensure!(!files.is_empty(), "Cargo's dep-info names no file below {}", project.root().display());
    let manifests = artifacts.iter().filter_map(|artifact| artifact["manifest_path"].as_str());
    for manifest in manifests.map(Path::new).filter(|path| is_own(path)) {
        // Cargo would run a new `build.rs` without any change of the manifest.
        files
            .extend([manifest, &manifest.with_file_name("build.rs")].map(|it| project.name_of(it)));
    }
    files.extend(UNREPORTED.map(str::to_owned));
    files.extend(
        artifacts.iter().filter_map(package_of).map(|package| format!("{PACKAGE}{package}")),
    );
    Ok(files)
}

/// Returns the files of a rule in the syntax of Make, in which a backslash escapes a space.
fn prerequisites(rule: &str) -> Vec<String> {
    let rule = rule.replace("\\ ", "\0");
    rule.split_whitespace().skip(1).map(|path| path.replace('\0', " ")).collect()
}

/// Fails if one of these files was saved after the start of the build, which may then have read the older text.
pub(super) fn ensure_unchanged(
    project: &Project,
    files: &BTreeSet<String>,
    start: SystemTime,
) -> Result<()> {
    for file in files {
        let saved = fs::metadata(project.root().join(file)).and_then(|it| it.modified());
        let is_newer = saved.is_ok_and(|saved| (start..SystemTime::now()).contains(&saved));
        ensure!(!is_newer, "{file} was changed during the build: run the command again");
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;
    use snippets::externs::artifacts;

    use super::*;
    use crate::labs::{PACKERS, graders, viewer};

    #[test]
    fn cargo_reports_what_is_compiled_embedded_or_read_by_a_build_script() {
        let manifest = "[package]\nname = 'module'\nedition = '2024'\n[workspace]\n[dependencies]\npart.path = 'my part'\n";
        let script = r#"fn main() {
            println!("cargo::rerun-if-changed=../patches");
            std::fs::write(std::env::var("OUT_DIR").unwrap() + "/made.rs", "").unwrap();
        }"#;
        let used = [
            ("code/Cargo.toml", manifest),
            ("code/src/lib.rs", "pub const RUNS: &str = include_str!(\"../known runs.jsonl\");"),
            ("code/known runs.jsonl", ""),
            ("code/my part/Cargo.toml", "[package]\nname = 'part'\nedition = '2024'\n"),
            ("code/my part/src/lib.rs", "include!(concat!(env!(\"OUT_DIR\"), \"/made.rs\"));"),
            ("code/my part/build.rs", script),
            ("code/patches/one.txt", ""),
        ];
        let fixture = Fixture::new(&[&used[..], &[("code/src/unused.rs", "")]].concat());
        let project = fixture.project();
        let output = project.cargo("build").arg("--message-format=json").output().unwrap();
        let artifacts = artifacts(&String::from_utf8_lossy(&output.stdout));
        let module = artifacts.last().unwrap()["filenames"][0].as_str().unwrap();
        let expected = used.map(|it| it.0).into_iter().chain(UNREPORTED).chain([
            "code/build.rs",
            "package module@0.0.0",
            "package part@0.0.0",
        ]);
        let files = of(project, &artifacts, &[module.into()]).unwrap();
        assert_eq!(files, expected.map(str::to_owned).collect());

        assert!(ensure_unchanged(project, &files, SystemTime::now()).is_ok());
        assert!(ensure_unchanged(project, &files, SystemTime::UNIX_EPOCH).is_err());
    }

    #[test]
    fn the_unreported_inputs_exist() {
        let project = Project::find().unwrap();
        for file in UNREPORTED.into_iter().chain(PACKERS).chain([graders::RECIPE, viewer::RECIPE]) {
            assert!(project.root().join(file).is_file(), "{file}");
        }
    }
}
