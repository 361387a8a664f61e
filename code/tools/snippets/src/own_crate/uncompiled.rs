//! Finds the files of the owner's crate that a page shows, but that Cargo never compiles, so that their tests never run.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use front::owner;
use front::project::{Project, clean};
use notes::document::Document;
use notes::problem::Problem;
use serde_json::Value;

use crate::externs::packages;

/// Returns a problem for each such file on these pages. `crates` are the compiler's arguments that name the crates.
pub fn uncompiled(
    project: &Project,
    pages: &[Document],
    crates: &[String],
) -> Result<Vec<Problem>> {
    let mut suspects = shown_files(project, pages);
    if suspects.is_empty() {
        return Ok(Vec::new());
    }
    let packages = packages(project)?;
    let package = packages.iter().find(|it| it["name"] == owner::CRATE);
    let package = package.with_context(|| format!("there is no package `{}`", owner::CRATE))?;
    let mut options = crates.to_vec();
    options.extend(default_features(package).iter().map(|it| format!("--cfg=feature=\"{it}\"")));
    for target in package["targets"].as_array().into_iter().flatten() {
        for mode in ["--test", "--crate-type=lib"] {
            let sources = sources_of(target, mode, &options)?;
            suspects.retain(|(_, file), _| !sources.contains(&project.root().join(file)));
            // Without any sources the crate has a syntax error, which its own test reports.
            if suspects.is_empty() || sources.is_empty() {
                return Ok(Vec::new());
            }
        }
    }
    let problem = |((page, file), line)| Problem::at(page, line, advice(project, file));
    Ok(suspects.into_iter().map(problem).collect())
}

/// Returns each page with each Rust file of the crate in its listings, and the line that includes the file.
fn shown_files<'a>(
    project: &Project,
    pages: &'a [Document],
) -> BTreeMap<(&'a str, &'a str), usize> {
    let mut shown = BTreeMap::new();
    let is_source = |file: &str| file.starts_with(owner::FOLDER) && file.ends_with(".rs");
    for page in pages {
        if !page.includes().is_some_and(|it| it.read.iter().any(|file| is_source(file))) {
            continue;
        }
        for fence in page.fences() {
            for line in page.line_at(fence.bytes.start)..page.line_at(fence.bytes.end - 1) {
                let origin = page.origin(page.line(line).start);
                if is_source(origin.file) {
                    shown.entry((page.name(), origin.file)).or_insert(origin.line_of_page);
                }
            }
        }
    }
    // A package inside the crate's folder has targets of its own.
    let is_package = |folder: &&Path| project.root().join(folder).join("Cargo.toml").is_file();
    shown.retain(|(_, file), _| {
        Path::new(file).ancestors().find(is_package) == Some(owner::FOLDER.as_ref())
    });
    shown
}

/// Returns the features that are on when no others are requested.
fn default_features(package: &Value) -> BTreeSet<&str> {
    let mut features = BTreeSet::new();
    let mut due = vec!["default"];
    while let Some(feature) = due.pop() {
        if features.insert(feature) {
            let implied = package["features"][feature].as_array().into_iter().flatten();
            due.extend(implied.filter_map(Value::as_str));
        }
    }
    features
}

/// Asks the compiler which files a target consists of, because only the compiler knows what `cfg` and macros make of a `mod`.
fn sources_of(target: &Value, mode: &str, options: &[String]) -> Result<BTreeSet<PathBuf>> {
    let mut rustc = Project::rustc();
    rustc.args(target["src_path"].as_str()).arg("--edition").args(target["edition"].as_str());
    rustc.args([mode, "--crate-name=sources", "--emit=dep-info=-"]).args(options);
    // The list is printed even if a dev-dependency is missing here, so the exit status does not matter.
    let output = rustc.output().context("cannot start rustc")?;
    let rules = String::from_utf8_lossy(&output.stdout);
    let files = rules.lines().filter_map(|rule| rule.strip_suffix(':'));
    Ok(files.map(|file| clean(Path::new(&file.replace("\\ ", " ")))).collect())
}

fn advice(project: &Project, file: &str) -> String {
    let module = file.strip_suffix("/mod.rs").or(file.strip_suffix(".rs")).unwrap_or(file);
    let (folder, name) = module.rsplit_once('/').unwrap_or_default();
    let parents = ["/lib.rs", "/main.rs", "/mod.rs", ".rs"].map(|end| format!("{folder}{end}"));
    let parent = parents.into_iter().find(|it| project.root().join(it).is_file());
    let parent = parent.unwrap_or_else(|| format!("{folder}.rs"));
    format!(
        "Cargo never compiles {file}, so nothing tests it: {parent} needs the line `pub mod {name};`, and must be compiled itself"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn only_a_file_that_no_target_reaches_is_named_with_its_missing_mod() {
        let library = "use missing::It; mod a; #[cfg(test)] mod b; #[cfg(not(test))] mod c; #[path = \"../d.rs\"] mod d;\n\
            #[cfg(feature = \"on\")] mod on; #[cfg(feature = \"off\")] mod off; // mod extra;";
        let shown = [
            "src/a",
            "src/b",
            "src/c",
            "d",
            "src/on",
            "examples/f",
            "src/a/inner",
            "src/extra",
            "src/off",
        ];
        let shown = shown.map(|name| format!("code/my_code/{name}.rs"));
        let page = shown
            .each_ref()
            .map(|file| format!("```rust,ignore\n{{{{#include ../{file}}}}}\n```\n"));
        let page = page.concat();
        let manifest = "[package]\nname = 'my_code'\nedition = '2021'\n[features]\ndefault = ['on']\non = []\noff = []";
        let mut files = vec![
            ("code/Cargo.toml", "[workspace]\nmembers = ['my_code']\nresolver = '3'"),
            ("code/my_code/Cargo.toml", manifest),
            ("code/my_code/src/lib.rs", library),
            ("src/a.md", &page),
        ];
        files.extend(shown.iter().map(|file| (file.as_str(), "fn main() {}\n")));
        let fixture = Fixture::new(&files);
        let page = fixture.pages()[0].with_includes(fixture.project());
        let problems = uncompiled(fixture.project(), &[page], &[]).unwrap();
        assert_eq!(problems.len(), 3, "{problems:?}");
        for (problem, (parent, name)) in
            problems.iter().zip([("a", "inner"), ("lib", "extra"), ("lib", "off")])
        {
            let advice = format!("src/{parent}.rs needs the line `pub mod {name};`");
            assert!(problem.what.contains(&advice), "{problem}");
        }
    }
}
