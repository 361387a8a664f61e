//! Builds in which mdBook would publish something that no preprocessor can take away.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Result, bail};
use front::project::Project;
use notes::document::Document;
use serde_json::Value;

use super::left_out;
use super::preprocess::{PREVIEW, is_served};
use crate::index::outline::Outline;
use crate::index::public::{Files, Names, Publication, Reason, doubts, reason_for_page};
use crate::index::withheld::Withheld;

/// The key of `[preprocessor.notebook]` by which `cargo book` promises to remove the private files after the build.
pub const REMOVES_FILES: &str = "removes-files";

const ADVICE: &str =
    "mdBook publishes every file below src/: use `cargo book build`, which leaves such files out";

/// Stops a build that might publish something private. `config` is book.toml as mdBook sends it.
pub(super) fn check_all(
    config: &Value,
    publication: &Publication,
    outline: &Outline<'_>,
    withheld: &Withheld,
) -> Result<()> {
    let keys = &config["preprocessor"]["notebook"];
    let hides_solutions = !outline.reader.shows_solutions;
    match publication.refuse_doubts(outline) {
        // A server goes on, and shows each doubt in its page.
        Err(doubts) if keys[PREVIEW] == true || is_served(config) => eprintln!("error: {doubts}"),
        verdict => verdict?,
    }
    if hides_solutions {
        check(config, withheld)?;
    }
    // Looking at every file would slow each save down, so a server does that only if it must hide solutions.
    if keys[REMOVES_FILES] != true && (!is_served(config) || hides_solutions) {
        check_stock_build(config, publication, outline, withheld)?;
    }
    Ok(())
}

/// Stops a build with hidden solutions whose pages would have some.
pub(super) fn check(config: &Value, withheld: &Withheld) -> Result<()> {
    check_outputs(config, "the hidden solutions")?;
    let exposed = withheld.exposed();
    if !exposed.is_empty() {
        bail!("{}", exposed.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"));
    }
    Ok(())
}

/// Names the private files that a plain `mdbook build` copies, and stops it if they may hold a hidden solution.
pub(super) fn check_stock_build(
    config: &Value,
    publication: &Publication,
    outline: &Outline<'_>,
    withheld: &Withheld,
) -> Result<()> {
    if !publication.private.is_empty() {
        check_outputs(config, "the private pages")?;
        eprintln!(
            "note: these private pages are left out: {}",
            left_out::brief(publication.private.keys())
        );
    }
    let files = left_out::files(outline, withheld)?.private;
    let may_have_solution = |file: &&String| {
        matches!(files[*file], Reason::Solution | Reason::Backup) || file.ends_with(".git")
    };
    if !outline.reader.shows_solutions && files.keys().any(|file| may_have_solution(&file)) {
        bail!(
            "{} may give a hidden solution away, but {ADVICE}",
            left_out::brief(files.keys().filter(may_have_solution))
        );
    }
    eprint!("{}", copied(&files));
    Ok(())
}

/// Returns the warnings that name all these files: first the private ones, and then those that a site only does not need.
fn copied(files: &BTreeMap<String, Reason>) -> String {
    let (mut private, mut unneeded) = (BTreeSet::new(), BTreeSet::new());
    for (file, reason) in files {
        match reason {
            Reason::Dot => unneeded.insert(Files::reported(file)),
            Reason::Tool | Reason::Unneeded => unneeded.insert(file),
            _ => private.insert(file.as_str()),
        };
    }
    let lists =
        [("private files", private), ("dot-files and other files that no page needs", unneeded)];
    let mut text = String::new();
    for (kind, files) in lists.iter().filter(|(_, files)| !files.is_empty()) {
        text += &format!("warning: this site has {kind}:\n");
        text.extend(files.iter().flat_map(|file| ["  src/", file, "\n"]));
    }
    if text.is_empty() { text } else { format!("{text}warning: {ADVICE}\n") }
}

/// Stops at a private page that mdBook has found in a line of SUMMARY.md which our own parser does not understand.
pub(super) fn check_unlisted(project: &Project, page: &str, content: &str) -> Result<()> {
    let name = format!("src/{page}");
    if let Some(doubt) = doubts::of_page(project, &Document::new(&name, content)).pop() {
        return Err(doubt.into());
    }
    if reason_for_page(&mut Names::new(project.root()), &name, content)?.is_some() {
        bail!(
            "{name} is private, but cannot be left out: list it in src/SUMMARY.md as `- [Title]({page})`"
        );
    }
    Ok(())
}

/// Fails if book.toml has an output whose pages this preprocessor does not prepare.
fn check_outputs(config: &Value, secrets: &str) -> Result<()> {
    let mut outputs = config["output"].as_object().into_iter().flat_map(|all| all.keys());
    if let Some(prepared) = config["preprocessor"]["notebook"]["renderers"].as_array()
        && let Some(output) = outputs.find(|output| !prepared.iter().any(|it| it == *output))
    {
        bail!(
            "book.toml: [output.{output}] would get {secrets}: add \"{output}\" to `renderers` in \
             [preprocessor.notebook], or use `cargo book build`"
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_private_file_is_named_before_the_harmless_ones() {
        let harmless = (0..20).map(|number| (format!("a/.{number}"), Reason::Dot));
        let private = (0..20).map(|number| (format!("z/{number}.png"), Reason::PrivateUse));
        let text = copied(&harmless.chain(private).collect());
        let (first, rest) = text.split_once("dot-files").unwrap();
        assert_eq!([first.matches("  src/z/").count(), rest.matches("  src/a/").count()], [20, 20]);
    }
}
