//! Builds in which mdBook would publish something private or broken.

use anyhow::{Result, bail};
use front::project::Project;
use notes::document::Document;
use notes::problem::Problem;
use serde_json::Value;

use super::cards;
use super::preprocess::{ONLY, PREVIEW, has_server};
use crate::index::outline::Outline;
use crate::index::public::{Names, Publication, doubts, reason_for_page};
use crate::index::withheld::Withheld;

/// Stops a build that might publish something private, or two cards with one name. `config` is book.toml as mdBook sends it.
pub(super) fn check_all(
    config: &Value,
    publication: &Publication,
    outline: &Outline<'_>,
    withheld: &Withheld,
) -> Result<()> {
    let keys = &config["preprocessor"]["notebook"];
    match publication.refuse_doubts(outline) {
        // Only the owner sees a preview, so it goes on, and shows each doubt in its page.
        Err(doubts) if keys[PREVIEW] == true => eprintln!("error: {doubts}"),
        verdict => verdict?,
    }
    // A partial build makes no cards.
    if keys[ONLY].is_null() {
        match cards::refuse_clashes(outline) {
            Err(clashes) if has_server(config) => eprintln!("error: {clashes:#}"),
            verdict => verdict?,
        }
    }
    check_outputs(config)?;
    if outline.reader.shows_solutions { Ok(()) } else { check_hiding(config, withheld) }
}

/// Stops a build with hidden solutions whose pages would have some, or would link to them.
pub(super) fn check_hiding(config: &Value, withheld: &Withheld) -> Result<()> {
    if !config["output"]["html"]["edit-url-template"].is_null() {
        bail!(
            "book.toml: each edit link would lead to a page's source, with its solutions: \
             remove `edit-url-template`"
        );
    }
    Problem::refuse(&withheld.exposed())
}

/// Stops a build if any runs or includes have failed. A server goes on, because the code is still being written.
pub(super) fn check_failures(config: &Value, failures: &[String]) -> Result<()> {
    if failures.is_empty() || has_server(config) {
        return Ok(());
    }
    let lines: Vec<_> = failures
        .iter()
        .map(|what| format!("{what} has failed, as a warning above explains"))
        .collect();
    bail!(lines.join("\nerror: "))
}

/// Stops at a private page that another preprocessor has added.
pub(super) fn check_added(project: &Project, page: &str, content: &str) -> Result<()> {
    let name = format!("src/{page}");
    // It may have added a file as it was saved, and a byte order mark would hide the front matter.
    let content = shell::without_mark(content);
    Problem::refuse(&doubts::of_page(project, &Document::new(&name, content)))?;
    if reason_for_page(&mut Names::new(project.root()), &name, content)?.is_some() {
        bail!("{name} is private, but another preprocessor has added it to the book");
    }
    Ok(())
}

/// Fails if book.toml has an output to which this preprocessor gives no pages.
pub(super) fn check_outputs(config: &Value) -> Result<()> {
    let mut outputs = config["output"].as_object().into_iter().flat_map(|all| all.keys());
    if let Some(prepared) = config["preprocessor"]["notebook"]["renderers"].as_array()
        && let Some(output) = outputs.find(|output| !prepared.iter().any(|name| name == *output))
    {
        bail!(
            "book.toml: [output.{output}] would get no pages: add \"{output}\" to `renderers` in \
             [preprocessor.notebook]"
        );
    }
    Ok(())
}
