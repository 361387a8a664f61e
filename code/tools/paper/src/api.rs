//! `cargo book doc`: the API documentation, as a part of the built site.

mod sources;

use std::path::Path;
use std::{env, fs};

use anyhow::{Context as _, Result, ensure};
use front::project::Project;
use pages::output::stage;
use site::book_toml;

use crate::swap::Turn;

/// The packages that programs use.
const PACKAGES: [&str; 13] = [
    "distsys",
    "notebook",
    "algorithms",
    "contract",
    "figures",
    "harness",
    "histories",
    "lectures",
    "model_checker",
    "properties",
    "scenarios",
    "search",
    "simulator",
];

const FEATURES: &str =
    "distsys/all,distsys/auth,distsys/check,distsys/formats,distsys/par,distsys/txn,notebook/own";

/// Further flags for rustdoc, which runs in the folder of the workspace.
const NO_SOURCES: &str = " --cfg no_sources --extend-css tools/paper/src/api.css";

/// The first page, because rustdoc writes none for several packages.
const INDEX: &str = r#"<!DOCTYPE html>
<html lang="en"><meta charset="utf-8"><title>API documentation</title>
<meta http-equiv="refresh" content="0; url=distsys/index.html">
<a href="distsys/index.html">The API documentation of distsys</a>
"#;

/// Writes the documentation into the folder `api` of the site. If that hides solutions, it has no sources, and does not
/// describe the modules that only solutions show.
pub fn add_to(project: &Project, site: &Path) -> Result<()> {
    let _turn = Turn::wait_for(site)?;
    // The variable that hid them from the site may have been set for that one command.
    let hides_solutions =
        book_toml::settings(project)?.hides_solutions || stage::hides_solutions(site);
    // Rustdoc never deletes a page, so it must not share its folder with an earlier run.
    let target = project.target().join("api");
    let (made, api) = (target.join("doc"), site.join("api"));
    for old in [&made, &api].into_iter().filter(|folder| folder.exists()) {
        fs::remove_dir_all(old).with_context(|| format!("cannot replace {}", old.display()))?;
    }
    // Rustdoc links only to crates that have a folder beside its own, and Cargo documents them in any order.
    PACKAGES.iter().try_for_each(|name| fs::create_dir_all(made.join(name)))?;
    let mut cargo = if hides_solutions {
        sources::without_solutions(project, &target.join("sources"))?.cargo("doc")
    } else {
        project.cargo("doc")
    };
    cargo.args(["--no-deps", "--lib", "--features", FEATURES, "--target-dir"]).arg(&target);
    cargo.args(PACKAGES.map(|name| format!("--package={name}")));
    if hides_solutions {
        cargo.env("RUSTDOCFLAGS", env::var("RUSTDOCFLAGS").unwrap_or_default() + NO_SOURCES);
    }
    ensure!(
        cargo.status().context("cannot start cargo")?.success(),
        "rustdoc has failed: see above"
    );
    if hides_solutions {
        refuse_sources(&made)?;
    }
    fs::write(made.join("index.html"), INDEX)
        .and_then(|()| fs::create_dir_all(site))
        .and_then(|()| fs::rename(&made, &api))
        .with_context(|| format!("cannot write {}", api.display()))?;
    println!("Open {} in a browser.", api.join("index.html").display());
    Ok(())
}

/// Fails if the folder has a page with the source of a file.
fn refuse_sources(folder: &Path) -> Result<()> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            refuse_sources(&path)?;
        }
        let is_source = path.to_string_lossy().ends_with(".rs.html");
        ensure!(!is_source, "solutions are hidden, but rustdoc has written {}", path.display());
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn a_page_with_source_code_is_refused() {
        let fixture = Fixture::new(&[("doc/a/index.html", ""), ("doc/src/a/fifo.rs.html", "")]);
        let doc = fixture.project().root().join("doc");
        assert!(refuse_sources(&doc.join("a")).is_ok());
        assert!(refuse_sources(&doc).unwrap_err().to_string().contains("fifo.rs.html"));
    }
}
