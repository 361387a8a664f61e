//! mdBook: the reader's own program if its version fits, else the package `renderer`. The renderer contains only the
//! part of mdBook that builds pages, and is compiled here.

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, Error, Result, anyhow};
use front::project::Project;
use pages::output::preprocess::{ADDS_PYODIDE, MAY_BE_ABANDONED, ONLY, PREVIEW, titles};
use pages::output::stage;
use process::End;

use crate::book_toml;

/// The prefix of supported versions.
const SERIES: &str = "0.5.";
/// The oldest supported version of that series. Earlier ones mishandle preprocessors in `mdbook test` (mdBook#2980).
const OLDEST_PATCH: u32 = 2;
/// The setting that turns off content hashes in file names, with which an edit would change every page.
pub const PLAIN_NAMES: (&str, &str) = ("MDBOOK_OUTPUT__HTML__HASH_FILES", "false");
/// The variable that overrides the command of the preprocessor for `{{#title}}`.
pub const TITLES_COMMAND: &str = "MDBOOK_PREPROCESSOR__CHAPTER_TITLES__COMMAND";

/// One build of the pages.
pub struct Build<'a> {
    /// Folder of the pages. Its former contents are deleted.
    pub folder: &'a Path,
    /// The pages to build, as in `ch01/page.md`, if not all. The others may be left empty.
    pub only: Option<&'a [String]>,
    /// Whether files have changed since the build began, so that it may end without a result.
    pub is_outdated: &'a dyn Fn() -> bool,
}

/// Finds the program to use; where there is none, compiles it.
pub fn find(project: &Project) -> Result<PathBuf> {
    let installed = Path::new("mdbook");
    if fits(installed) {
        return Ok(installed.to_path_buf());
    }
    eprintln!(
        "There is no mdbook {SERIES}x ({SERIES}{OLDEST_PATCH} or newer) on the PATH, so its renderer is used. It is compiled only once."
    );
    // The same packages as for this tool, so that the crates that both use are compiled already.
    front::compile::compile(project, &front::programs::tool_arguments("renderer"), &[])
        .map_err(Error::msg)
}

/// Builds the public pages in `destination`.
pub fn build(project: &Project, program: &Path, destination: &Path) -> Result<()> {
    let status = command(project, program, destination)?.status();
    judge(status.with_context(|| cannot_start(program))?.success())
}

/// Builds the pages that the server asks for. Returns false if the build was abandoned because a newer one is due.
pub fn build_for_server(project: &Project, program: &Path, build: &Build<'_>) -> Result<bool> {
    let mut mdbook = command(project, program, build.folder)?;
    mdbook.envs([PLAIN_NAMES, (MAY_BE_ABANDONED, "true")]).env(variable(PREVIEW), "true");
    if let Some(pages) = build.only {
        mdbook.env(variable(ONLY), serde_json::json!(pages).to_string()).env("MDBOOK_LOG", "warn");
    }
    let end = process::run(&mut mdbook, |_| Ok((build.is_outdated)().then_some(())))?;
    match end {
        End::Exited(status) => judge(status.success()).map(|()| true),
        End::Stopped(()) => Ok(false),
    }
}

fn judge(is_success: bool) -> Result<()> {
    if is_success { Ok(()) } else { Err(anyhow!("mdbook could not build the notebook")) }
}

fn cannot_start(program: &Path) -> String {
    format!("cannot start {}", program.display())
}

/// Returns the command that builds the notebook in `destination`.
pub fn command(project: &Project, program: &Path, destination: &Path) -> Result<Command> {
    let mut mdbook = Command::new(program);
    mdbook.arg("build").arg(project.root()).arg("--dest-dir").arg(destination);
    keep_only_html(project, &mut mdbook)?;
    mdbook.envs(book_toml::settings(project)?.for_mdbook());
    let preprocessor = preprocessor()?;
    if book_toml::has_preprocessor(project, titles::NAME)? {
        mdbook.env(TITLES_COMMAND, format!("{preprocessor} {}", titles::ARGUMENT));
    }
    mdbook.env(variable("command"), preprocessor);
    mdbook.env("MDBOOK_BOOK__SRC", stage::create(project, &stage_for(project, destination))?);
    // A build without the preprocessor would have no pages.
    mdbook.env(variable("optional"), "false").env(variable("renderers"), r#"["html"]"#);
    mdbook.env(variable(ADDS_PYODIDE), "true").env(variable(PREVIEW), "false");
    // The package `paper` finds the pages in print.html by these breaks, and then removes them.
    mdbook.env("MDBOOK_OUTPUT__HTML__PRINT__PAGE_BREAK", "true");
    Ok(mdbook)
}

/// Names a stage after its site, so that no other build gets the private files of a preview.
fn stage_for(project: &Project, site: &Path) -> String {
    let below_target = site.strip_prefix(project.target()).ok();
    let name = below_target.or(site.file_name().map(Path::new)).unwrap_or(site);
    format!("for-{}", name.to_string_lossy().replace(['/', '\\'], "-"))
}

/// Returns the preprocessor's command. The one in book.toml goes through Cargo, and would wait while the library compiles.
fn preprocessor() -> Result<String> {
    if let Some(program) = env::var_os(front::programs::PREPROCESSOR) {
        return Ok(quoted(program.as_ref()));
    }
    // A tool that was not started by `cargo book` is its own preprocessor.
    let tool = env::current_exe().context("cannot find the program that is running")?;
    Ok(format!("{} preprocess", quoted(&tool)))
}

/// Switches off all outputs but the site. With several outputs, mdBook would put the site into a subfolder.
fn keep_only_html(project: &Project, mdbook: &mut Command) -> Result<()> {
    let mut outputs = book_toml::outputs(project)?;
    let html = outputs.remove("html").unwrap_or_else(|| toml::Table::new().into());
    if !outputs.is_empty() {
        // mdBook applies its variables in the order of their names, so those for single keys still count.
        mdbook.env("MDBOOK_OUTPUT", serde_json::json!({ "html": html }).to_string());
    }
    for (name, _) in env::vars_os() {
        let output = name.to_str().and_then(|name| name.strip_prefix("MDBOOK_OUTPUT__"));
        if output.is_some_and(|output| output.split("__").next() != Some("HTML")) {
            mdbook.env_remove(name);
        }
    }
    Ok(())
}

/// Returns the variable that overrides a key of `[preprocessor.notebook]`.
fn variable(key: &str) -> String {
    format!("MDBOOK_PREPROCESSOR__NOTEBOOK__{}", key.to_uppercase().replace('-', "_"))
}

/// Quotes a path for a command, which mdBook splits as a shell does.
fn quoted(path: &Path) -> String {
    format!("'{}'", path.display().to_string().replace('\'', "'\\''"))
}

fn fits(program: &Path) -> bool {
    let output = Command::new(program).arg("--version").output();
    output.is_ok_and(|output| version_fits(&String::from_utf8_lossy(&output.stdout)))
}

/// Returns whether the output of `mdbook --version` names a supported version.
fn version_fits(said: &str) -> bool {
    let version = said.trim().trim_start_matches("mdbook").trim_start().trim_start_matches('v');
    let patch = version.strip_prefix(SERIES).and_then(|rest| rest.split(['-', ' ']).next());
    patch.and_then(|patch| patch.parse::<u32>().ok()).is_some_and(|patch| patch >= OLDEST_PATCH)
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    /// Returns a notebook with one page and this book.toml, and the program that builds it.
    fn notebook(book_toml: &str) -> (Fixture, PathBuf) {
        let files = [("src/SUMMARY.md", "- [A](a.md)\n"), ("src/a.md", "# A\n")];
        let fixture = Fixture::new(&[&files[..], &[("book.toml", book_toml)]].concat());
        (fixture, find(&Project::find().unwrap()).unwrap())
    }

    #[test]
    fn a_second_output_leaves_the_site_in_its_place_with_its_settings() {
        let (fixture, program) = notebook(
            "[output.html]\ndefault-theme = \"coal\"\n[output.markdown]\n[output.not-installed]\n",
        );
        let site = fixture.project().root().join("site");
        let mut mdbook = command(fixture.project(), &program, &site).unwrap();
        // This program is a test, and cannot serve as the preprocessor.
        let output = mdbook.env(variable("renderers"), "[]").envs([PLAIN_NAMES]).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let page = std::fs::read_to_string(site.join("404.html")).unwrap();
        assert!(page.contains("class=\"coal") && site.join("book.js").is_file(), "{page}");
    }

    #[test]
    fn a_preprocessor_that_cannot_start_stops_the_build_whatever_book_toml_says() {
        let (fixture, program) =
            notebook("[preprocessor.notebook]\noptional = true\nrenderers = [\"test\"]\n");
        let root = fixture.project().root();
        let mut mdbook = command(fixture.project(), &program, &root.join("site")).unwrap();
        let output = mdbook.env(variable("command"), quoted(&root.join("gone"))).output().unwrap();
        assert!(!output.status.success() && !root.join("site").exists());
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(said.contains("preprocessor `notebook`"), "{said}");
    }

    #[test]
    fn only_the_series_the_notebook_is_written_for_fits() {
        assert!(version_fits("mdbook v0.5.4\n") && version_fits("mdbook 0.5.2"));
        assert!(version_fits("mdbook v0.5.10-beta.1") && !version_fits("mdbook v0.5.1"));
        assert!(!version_fits("mdbook v0.4.52\n") && !version_fits("") && !version_fits("0.50.1"));
    }

    #[test]
    fn a_path_stays_one_word_in_a_command() {
        assert_eq!(quoted(Path::new("/my book's/tool")), r"'/my book'\''s/tool'");
    }
}
