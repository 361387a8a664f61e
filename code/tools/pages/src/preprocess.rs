//! The mdBook preprocessor: JSON in, JSON out.
//!
//! For the renderer `html` it adds the data of the Run buttons and the links to the bug zoo, removes solutions that the
//! teacher hides, and moves embedded code to the left margin. For the renderer `test` it replaces each chapter by a test
//! that runs its snippets (`chapters.rs`).

use std::io::{self, Read as _, Write as _};

use anyhow::{Context as _, Result, bail};
use front::project::Project;
use notes::include;
use notes::page::Page;
use notes::problem::Problem;
use serde_json::{Value, json};
use snippets::bundle::{Library, Sources};
use snippets::externs::Externs;
use snippets::run_buttons::{RunButtons, has_buttons};

use crate::cards;
use crate::chapters;
use crate::dedent::dedented;
use crate::diagrams;
use crate::dialects::{self, Vault};
use crate::edited_labs;
use crate::editions;
use crate::outline::Outline;
use crate::page_test;
use crate::previews;
use crate::python;
use crate::runs;
use crate::settings::Settings;
use crate::solutions;

/// The key of `[preprocessor.notebook]` with the pages to prepare, if not all.
pub const ONLY: &str = "only";

/// The environment variable by which the server says that it stops mdBook if a page is saved during the build.
pub const MAY_BE_ABANDONED: &str = "DISTSYS_BUILD_MAY_BE_ABANDONED";

/// Answers mdBook.
pub fn run(project: &Project) -> Result<()> {
    if let Some(result) = chapters::run_job(project) {
        return result;
    }
    let mut input = String::new();
    io::stdin().read_to_string(&mut input).context("standard input")?;
    let (context, mut book) = match serde_json::from_str::<(Value, Value)>(&input) {
        Err(error) if error.is_eof() && std::env::var_os(MAY_BE_ABANDONED).is_some() => {
            return Ok(());
        }
        read => read.context("`preprocess` is for mdBook, which sends a book as JSON")?,
    };
    if !book["items"].is_array() {
        let version = context["mdbook_version"].as_str().unwrap_or("of this version");
        bail!(
            "mdBook {version} cannot build this notebook: install mdBook 0.5, or use `cargo book build`"
        );
    }
    match context["renderer"].as_str() {
        Some("test") => test(project, &mut book)?,
        _ => prepare(project, &context["config"], &mut book)?,
    }
    match io::stdout().write_all(book.to_string().as_bytes()) {
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
        written => written.context("output"),
    }
}

/// Calls `change` with each chapter of the book that has a page.
fn each_chapter(
    items: &mut Value,
    change: &mut impl FnMut(&mut Value) -> Result<()>,
) -> Result<()> {
    for item in items.as_array_mut().into_iter().flatten() {
        let Some(chapter) = item.get_mut("Chapter") else { continue };
        if chapter["source_path"].is_string() {
            change(chapter)?;
        }
        each_chapter(&mut chapter["sub_items"], change)?;
    }
    Ok(())
}

fn test(project: &Project, book: &mut Value) -> Result<()> {
    let mut pages = Vec::new();
    each_chapter(&mut book["items"], &mut |chapter| {
        let path = project.src().join(chapter["source_path"].as_str().unwrap_or_default());
        pages.push(Page::read(project, &path)?);
        Ok(())
    })?;
    // The page's test fails for these, but only after the library has been compiled.
    include::warn(&Vec::from_iter(pages.iter().flat_map(|page| runs::mistyped(project, page))));
    let crates = Externs::build(project)?.arguments();
    let mut stand_ins = chapters::stand_ins(project, &pages, &crates)?.into_iter();
    each_chapter(&mut book["items"], &mut |chapter| {
        chapter["content"] = json!(stand_ins.next().unwrap_or_default());
        Ok(())
    })
}

/// Prepares the pages for their readers; `config` is book.toml.
fn prepare(project: &Project, config: &Value, book: &mut Value) -> Result<()> {
    let keys = &config["preprocessor"]["notebook"];
    let settings = Settings::with_keys(|name| text_of(&keys[name]))?;
    let (zoo, withheld) = solutions::zoo_and_withheld(project, !settings.hides_solutions)?;
    if settings.hides_solutions {
        solutions::refusals::check(project, config, &withheld)?;
    }
    zoo.misfits.iter().for_each(|misfit| eprintln!("{misfit}"));
    let outline = Outline::read(project, !settings.hides_solutions)?;
    let (mut any_has_buttons, mut rendered, mut vault) = (false, Vec::new(), Vault::new(project));
    vault.draws_mermaid = !config["preprocessor"]["mermaid"].is_null();
    each_chapter(&mut book["items"], &mut |chapter| {
        let page = chapter["source_path"].as_str().unwrap_or_default().replace('\\', "/");
        rendered.extend(publish(chapter).zip(outline.page(&page)));
        if !is_wanted(&page, keys) {
            chapter["content"] = json!("");
            return Ok(());
        }
        include::warn_about(project, &page);
        outline.warn_about(project, &page)?;
        let mut content = chapter["content"].as_str().unwrap_or_default().to_owned();
        // This step comes first, so that no other step sees a hidden solution.
        if settings.hides_solutions {
            content = solutions::hidden(&vault, &page, &content)?;
        }
        let (content, mistakes) = diagrams::drawn(project, &page, &content);
        report(&mistakes, &settings)?;
        let content = edited_labs::with_notices(project, &translated(&vault, &page, &content));
        let content = prepared(&zoo.shown(project, &page, &content)?, &settings);
        let content = withheld.without_terms(&page, outline.shown(&page, &content));
        let (content, failures) = runs::drawn(project, &page, &content);
        report(&failures, &settings)?;
        let content = python::with_project(project, &page, editions::with_places(&page, &content))?;
        if settings.hides_solutions {
            solutions::refuse_any(&page, &content)?;
        }
        any_has_buttons |= has_buttons(&content);
        chapter["content"] = json!(content);
        Ok(())
    })?;
    previews::write(project, &rendered, settings.address.as_deref())?;
    let all = keys[ONLY].is_null();
    // Even without buttons, the bundles of an earlier build must go: they may be those of solutions.
    if any_has_buttons || all {
        add_buttons(project, book, all)?;
    }
    if all { cards::write(project, !settings.hides_solutions) } else { Ok(()) }
}

/// Gives a chapter a path that mdBook can link to, and returns it.
fn publish(chapter: &mut Value) -> Option<String> {
    let path = dialects::published(chapter["path"].as_str()?);
    chapter["path"] = json!(path);
    Some(path)
}

/// Translates a page into mdBook's Markdown. Wrong formulas and links never stop the build.
fn translated(vault: &Vault<'_>, page: &str, content: &str) -> String {
    let (content, problems) = dialects::page(vault, page, content);
    include::warn(&problems);
    content
}

/// Warns about pictures that cannot be drawn. With hidden solutions they stop the build, because the message in a
/// picture's place may quote the code of a solution.
fn report(problems: &[Problem], settings: &Settings) -> Result<()> {
    problems.iter().for_each(|problem| eprintln!("warning: {problem}"));
    if settings.hides_solutions && !problems.is_empty() {
        bail!("a picture cannot be drawn, so no copy with hidden solutions is built: see above");
    }
    Ok(())
}

/// Adds the data of the Run buttons to the pages. If `all` pages are there, files that no page needs are deleted.
fn add_buttons(project: &Project, book: &mut Value, all: bool) -> Result<()> {
    let sources = Sources::read(&project.code())?;
    let tree = sources.tree()?;
    let mut buttons = RunButtons::new(project, Library::new(&tree))?;
    each_chapter(&mut book["items"], &mut |chapter| {
        let content = chapter["content"].as_str().unwrap_or_default();
        if has_buttons(content) {
            chapter["content"] = json!(buttons.add_to(content)?);
        }
        Ok(())
    })?;
    if all {
        buttons.tidy();
    }
    Ok(())
}

/// Returns a key's value as a teacher writes it.
fn text_of(value: &Value) -> Option<String> {
    match value {
        Value::Null => None,
        Value::String(text) => Some(text.clone()),
        other => Some(other.to_string()),
    }
}

/// Returns whether the reader waits for this page. `cargo book serve` sets the key [`ONLY`] after an edit; mdBook then
/// renders the other pages empty, which takes no time, and the tool takes over only those that it asked for.
fn is_wanted(page: &str, keys: &Value) -> bool {
    let Some(wanted) = keys[ONLY].as_array() else { return true };
    wanted.iter().any(|wanted| wanted == page)
}

/// Prepares a page for readers: dedents code, fills in the seed, and leaves one line of its test.
fn prepared(content: &str, settings: &Settings) -> String {
    let seed = settings.seed.unwrap_or(1).to_string();
    dedented(&page_test::as_one_line(content)).replace("{{seed}}", &seed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_seed_is_filled_in() {
        let settings = Settings { seed: Some(7), ..Settings::default() };
        assert_eq!(prepared("Seed {{seed}}.", &settings), "Seed 7.");
    }

    #[test]
    fn the_keys_that_mdbook_passes_on_are_the_settings() {
        let keys = json!({ "seed": 7, "site-url": "/notes/" });
        let settings = Settings::with_keys(|name| text_of(&keys[name])).unwrap();
        assert_eq!((settings.seed, settings.site_url.as_deref()), (Some(7), Some("/notes/")));
    }

    #[test]
    fn after_an_edit_only_the_edited_pages_are_prepared() {
        let keys = json!({ ONLY: ["a/b.md"] });
        assert!(is_wanted("a/b.md", &keys) && !is_wanted("b.md", &keys));
        assert!(is_wanted("b.md", &json!({})), "without the key, all are");
    }

    #[test]
    fn embedded_code_stands_at_the_left_margin() {
        let page = "```rust,ignore\n    fn a() {}\n```\n";
        let moved = "```rust,ignore\nfn a() {}\n```\n";
        assert_eq!(prepared(page, &Settings::default()), moved);
    }

    #[test]
    fn chapters_are_found_at_every_depth_and_drafts_are_left_alone() {
        let mut items = json!([
            { "Chapter": { "source_path": "a.md", "sub_items": [
                { "Chapter": { "source_path": null, "sub_items": [
                    { "Chapter": { "source_path": "b.md", "sub_items": [] } },
                ] } },
            ] } },
            "Separator",
        ]);
        let mut found = Vec::new();
        each_chapter(&mut items, &mut |chapter| {
            found.push(chapter["source_path"].clone());
            Ok(())
        })
        .unwrap();
        assert_eq!(found, ["a.md", "b.md"]);
    }
}
