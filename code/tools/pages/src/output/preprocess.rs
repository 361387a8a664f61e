//! The mdBook preprocessor: JSON in, JSON out.
//!
//! mdBook sends an empty book, because it reads a stage instead of `src/` (`stage.rs`).
//!
//! For the renderer `html` this program takes each public page through its steps (`steps.rs`), and puts
//! the files that the pages use on the stage. For the renderer `test` it gives each chapter a test that
//! runs its snippets (`chapters.rs`).

mod book;
mod others;
mod partial;
pub mod titles;

use std::collections::BTreeSet;
use std::io::{self, Read as _, Write as _};

use anyhow::{Context as _, Error, Result, bail};
use front::course::listed_pages;
use front::owner;
use front::project::Project;
use notes::document::Document;
use notes::include;
use notes::page::Page;
use serde_json::{Value, json};
use snippets::externs::Externs;
use snippets::passes::Passes;

use super::chapters::StandIns;
use super::settings::Settings;
use super::stage::{HIDING_MARK, Stage};
use super::{
    cards, chapters, dead_links, exercise, exercise_index, left_out, notice, previews, prose,
    pyodide, refusals, theme, turns,
};
use crate::index::outline::{self, Outline};
use crate::index::public::held_back::HeldBack;
use crate::index::public::site::{self, ALSO_PUBLISH, Copies};
use crate::index::public::{Publication, Reason, exposed, folder, marked, missing, uses};
use crate::index::withheld::Withheld;
use crate::paths::published;
use crate::steps::{Files, Needed, Steps, Top, add_modules, runs};
use book::{each_chapter, page_of};
pub use partial::ONLY;
use partial::is_wanted;

/// The environment variable by which the server says that it stops mdBook if a page is saved during the build.
pub const MAY_BE_ABANDONED: &str = "DISTSYS_BUILD_MAY_BE_ABANDONED";

/// The key of `[preprocessor.notebook]` by which `cargo book serve` asks for the private pages too. Stock `mdbook serve`
/// gets none, because it writes into the folder that is uploaded after `mdbook build`.
pub const PREVIEW: &str = "preview";

/// The key by which `cargo book` says that it adds Pyodide to the site itself.
pub const ADDS_PYODIDE: &str = "adds-pyodide";

/// Answers mdBook.
pub fn run(project: &Project) -> Result<()> {
    if let Some(result) = chapters::run_job(project) {
        return result;
    }
    let mut input = Vec::new();
    io::stdin().read_to_end(&mut input).context("standard input")?;
    let (context, empty_book) = match serde_json::from_slice::<(Value, Value)>(&input) {
        Err(error) if error.is_eof() && std::env::var_os(MAY_BE_ABANDONED).is_some() => {
            return Ok(());
        }
        read => read.context("`preprocess` is for mdBook, which sends a book as JSON")?,
    };
    if !empty_book["items"].is_array() {
        let version = context["mdbook_version"].as_str().unwrap_or("of this version");
        bail!(
            "mdBook {version} cannot build this notebook: install mdBook 0.5, or use `cargo book build`"
        );
    }
    // The owner waits for a partial build, and a whole one follows it.
    if context["config"]["preprocessor"]["notebook"][ONLY].is_null() {
        missing::create_pages(project)?;
        let changes = marked::keep_from_git(project)?;
        changes.iter().chain(&exposed::warnings(project)?).for_each(|line| eprintln!("{line}"));
    }
    let answer = match context["renderer"].as_str() {
        Some("test") => test(project, &context["config"])?,
        _ => prepare(project, &context)?,
    };
    match io::stdout().write_all(answer.as_bytes()) {
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
        written => written.context("output"),
    }
}

/// Returns the book of the tests that stand in for the pages, as JSON.
fn test(project: &Project, config: &Value) -> Result<String> {
    let mut book = book::load(project)?;
    put_own_pages_first(&mut book)?;
    let mut pages = Vec::new();
    each_chapter(&mut book["items"], &mut |chapter| {
        let path = project.src().join(chapter["source_path"].as_str().unwrap_or_default());
        pages.push(Page::read(project, &path)?);
        Ok(())
    })?;
    // The page's test fails for these, but only after the library has been compiled.
    include::warn(
        &pages
            .iter()
            .flat_map(|page| runs::mistyped(project, &page.document()))
            .collect::<Vec<_>>(),
    );
    exercise::unrun_notes(project).iter().for_each(|note| eprintln!("{note}"));
    exercise_index::renew(project);
    Passes::forget_if_asked(project)?;
    runs::dates::renew(project);
    let crates = Externs::build(project)?.arguments();
    let StandIns { mut texts, last } =
        chapters::stand_ins(project, &pages, &crates, config["rust"]["edition"].as_str())?;
    if let Some(items) = book["items"].as_array_mut() {
        let chapter = json!({
            "name": last.title, "content": "", "number": null, "sub_items": [], "parent_names": [],
            "path": chapters::LAST, "source_path": chapters::LAST,
        });
        items.push(json!({ "Chapter": chapter }));
        texts.push(last.text);
    }
    let contents: Vec<_> = texts.iter().map(|text| json!(text).to_string()).collect();
    book::with_contents(book, &contents)
}

/// Makes a flat list of the chapters, in which the owner's come before the course's, because mdBook tests them in this order.
fn put_own_pages_first(book: &mut Value) -> Result<()> {
    let mut items = Vec::new();
    each_chapter(&mut book["items"], &mut |chapter| {
        let mut alone = chapter.clone();
        alone["sub_items"] = json!([]);
        items.push(json!({ "Chapter": alone }));
        Ok(())
    })?;
    items.sort_by_key(|item| !owner::has_page(&format!("src/{}", page_of(&item["Chapter"]))));
    book["items"] = json!(items);
    Ok(())
}

/// Prepares the pages for their readers, fills the stage, and returns the book as JSON.
fn prepare(project: &Project, context: &Value) -> Result<String> {
    let config = &context["config"];
    let keys = &config["preprocessor"]["notebook"];
    let mut stage = Stage::of(project, config)?;
    let settings = Settings::with_keys(|name| text_of(&keys[name]))?;
    let is_preview = keys[PREVIEW] == true;
    let project = &if is_preview { with_unlisted(project)? } else { project.clone() };
    let publication = Publication::of(project)?;
    let project = if is_preview { project } else { &publication.project };

    let mut book = book::load(project)?;
    let has_texts = others::run_earlier(project, context, &mut book)?;
    let outline = outline_for(project, config, &settings)?;
    let (zoo, withheld) = outline.zoo_and_withheld()?;
    refusals::check_all(config, &publication, &outline, &withheld)?;
    include::warn(&outline::duplicates(&outline.course));

    let (seed, playground) = (settings.seed.unwrap_or(1), settings.playground.as_deref());
    let steps = Steps::new(&outline, &zoo, &withheld, seed, playground);
    steps.run_ahead(|page| is_wanted(page, keys));
    let (mut contents, mut rendered, mut warnings) = (Vec::new(), Vec::new(), Vec::new());
    let mut needed = Needed::default();
    each_chapter(&mut book["items"], &mut |chapter| {
        let page = &page_of(chapter);
        rendered.extend(publish(chapter).zip(outline.pages.get(page).map(|facts| &facts.opening)));
        let top = top_of(chapter, &publication, &outline);
        let text = chapter["content"].as_str().filter(|_| has_texts);
        if !outline.pages.contains_key(page) && !is_preview {
            refusals::check_added(project, page, text.unwrap_or_default())?;
        }
        let (content, its_warnings) = if is_wanted(page, keys) {
            steps.page(page, text, &top, &mut needed)?
        } else {
            (json!("").to_string(), Vec::new())
        };
        contents.push(content);
        warnings.extend(its_warnings);
        Ok(())
    })?;
    let not_found = stage.add_not_found(project, config)?;
    if let Some(page) = &not_found {
        needed.used.add(uses::of_finished(&outline.reader, page, page)?.0);
    }
    dead_links::warn(&warnings, &project.target())?;

    let Needed { mut made, used, failures } = needed;
    refusals::check_failures(config, &failures)?;
    let copies = if keys[ONLY].is_null() {
        made.extend(cards_and_search(&outline, config, &mut book, &contents)?);
        let copies = site::copies(project, &used, &also_published(keys)?, &withheld)?;
        let not_found = not_found.as_ref().map(Document::below_src);
        report(&publication, &outline, config, &copies, not_found, &withheld)?;
        copies
    } else {
        partial::leave_out_the_rest(&mut book, config)?;
        site::of_pages(project, &used, &withheld)?
    };
    let head = previews::beyond_the_course(&rendered)
        + &previews::template(&rendered, settings.address.as_deref());
    add_common_files(&outline, config, &settings, head, &mut made)?;
    stage.add(&copies, made);
    stage.write()?;
    book::lead_edit_links_to_src(&mut book, config)?;
    book::with_contents(book, &contents)
}

/// Returns the scripts with the cards and with the search's data, given the `contents` of all pages of the `book`.
fn cards_and_search(
    outline: &Outline<'_>,
    config: &Value,
    book: &mut Value,
    contents: &[String],
) -> Result<Files> {
    let cards = cards::script(outline)?;
    let search =
        prose::script(outline, &listed(book)?, contents, &config["output"]["html"]["search"])?;
    Ok(Files::from([
        (cards::FILE.into(), cards.into_bytes()),
        (prose::FILE.into(), search.into_bytes()),
    ]))
}

/// Returns the notebook with the pages of the private folder, and those that imports have held back. SUMMARY.md is
/// committed, so it need not name them.
fn with_unlisted(project: &Project) -> Result<Project> {
    let listed = BTreeSet::from_iter(listed_pages(project).map_err(Error::msg)?);
    let mut pages = HeldBack::read(project.root())?.pages;
    pages.extend(folder::pages(project));
    // The owner may have deleted one since.
    pages.retain(|page| {
        !listed.contains(page) && Page::read(project, &project.src().join(page)).is_ok()
    });
    Ok(project.with_pages(pages.into_iter().collect()))
}

/// Returns the paths that book.toml names for the site.
fn also_published(keys: &Value) -> Result<Vec<String>> {
    let paths: Option<_> = serde_json::from_value(keys[ALSO_PUBLISH].clone())
        .with_context(|| format!("book.toml: write `{ALSO_PUBLISH} = [\"CNAME\", \"fonts\"]`"))?;
    Ok(paths.unwrap_or_default())
}

/// Renews the owner's index, and tells them what the site leaves out, and where a commit would differ from it.
/// `not_found` is the owner's page for wrong addresses.
fn report(
    publication: &Publication,
    outline: &Outline<'_>,
    config: &Value,
    copies: &Copies,
    not_found: Option<&str>,
    withheld: &Withheld,
) -> Result<()> {
    let project = &publication.project;
    let is_preview = config["preprocessor"]["notebook"][PREVIEW] == true;
    if outline.reader.shows_solutions && (!is_preview || publication.private.is_empty()) {
        exercise_index::renew_from(outline);
    } else {
        exercise_index::renew(project);
    }
    if !outline.reader.shows_solutions {
        eprint!("{}", notice::text(project, withheld)?);
    }
    if is_preview {
        return Ok(());
    }
    let has_page =
        |page: &str| outline.pages.contains_key(page) || not_found.is_some_and(|name| name == page);
    let mut lines = Vec::from_iter(left_out::note(publication, &has_page, copies)?);
    for (page, _) in publication.private.iter().filter(|(_, why)| **why == Reason::HeldBack) {
        lines.push(format!(
            "warning: src/{page} is listed, but stays private until you import its folder again"
        ));
    }
    // These questions to git would slow down each save.
    if !is_served(config) {
        let is_published = |file: &str| has_page(file) || copies.contains_key(file);
        lines.extend(exposed::strays(publication, &is_published)?);
        lines.extend(exposed::of_ignored(project, copies.keys())?);
    }
    lines.iter().for_each(|line| eprintln!("{line}"));
    Ok(())
}

/// Adds the files that belong to no one page, and writes the theme, whose pages get this `head`.
fn add_common_files(
    outline: &Outline<'_>,
    config: &Value,
    settings: &Settings,
    head: String,
    files: &mut Files,
) -> Result<()> {
    let (project, keys) = (outline.cache().project(), &config["preprocessor"]["notebook"]);
    add_modules(project, files)?;
    if settings.hides_solutions {
        files.insert(HIDING_MARK.into(), b"This site has no solutions.\n".into());
    }
    let source = (keys[ADDS_PYODIDE] != true).then(|| pyodide::Source::of(&pyodide::setting()));
    pyodide::add(outline.cache(), source.as_ref(), files)?;
    turns::wait_for_turn(project, settings, source.as_ref(), is_served(config))?;
    include::warn(&theme::write(project, &config["output"]["html"], head, files)?);
    Ok(())
}

fn outline_for<'a>(
    project: &'a Project,
    config: &Value,
    settings: &Settings,
) -> Result<Outline<'a>> {
    let mut outline = Outline::kept(project, !settings.hides_solutions)?;
    outline.reader.vault.cache.reruns_programs = !has_server(config);
    outline.reader.vault.draws_mermaid = !config["preprocessor"]["mermaid"].is_null();
    outline.reader.vault.has_print_page = config["output"]["html"]["print"]["enable"] != false;
    Ok(outline)
}

/// Returns whether the pages are for either server, and so not for publishing.
pub(super) fn has_server(config: &Value) -> bool {
    config["preprocessor"]["notebook"][PREVIEW] == true || is_served(config)
}

/// Returns whether stock `mdbook serve` asks for the pages.
fn is_served(config: &Value) -> bool {
    !config["output"]["html"]["live-reload-endpoint"].is_null()
}

/// Returns what a chapter gets above its text, and marks a private one in the sidebar.
fn top_of<'a>(chapter: &mut Value, publication: &Publication, outline: &'a Outline<'_>) -> Top<'a> {
    let (page, name) = (page_of(chapter), chapter["name"].as_str().unwrap_or_default().to_owned());
    let (facts, privacy) = (outline.pages.get(&page), publication.private.get(&page).copied());
    if privacy.is_some() {
        chapter["name"] = json!(format!("{name} (private)"));
    }
    Top {
        title: facts.and_then(|facts| facts.title.clone()).unwrap_or(name),
        privacy,
        doubts: facts.map_or(&[], |facts| &facts.doubts),
    }
}

/// Returns the pages of the book, in order.
fn listed(book: &mut Value) -> Result<Vec<prose::Listed>> {
    let mut pages = Vec::new();
    each_chapter(&mut book["items"], &mut |chapter| {
        let mut names = chapter["parent_names"].as_array().cloned().unwrap_or_default();
        names.push(chapter["name"].clone());
        pages.push(prose::Listed { path: page_of(chapter), names });
        Ok(())
    })?;
    Ok(pages)
}

/// Gives a chapter a path that mdBook can link to, and returns it.
fn publish(chapter: &mut Value) -> Option<String> {
    let path = published(chapter["path"].as_str()?);
    chapter["path"] = json!(path);
    Some(path)
}

/// Returns a key's value as a teacher writes it.
fn text_of(value: &Value) -> Option<String> {
    match value {
        Value::Null => None,
        Value::String(text) => Some(text.clone()),
        other => Some(other.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_keys_that_mdbook_passes_on_are_the_settings() {
        let keys = json!({ "seed": 7, "site-url": "/notes/" });
        let settings = Settings::with_keys(|name| text_of(&keys[name])).unwrap();
        assert_eq!((settings.seed, settings.site_url.as_deref()), (Some(7), Some("/notes/")));
    }
}
