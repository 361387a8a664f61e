//! The mdBook preprocessor: JSON in, JSON out.
//!
//! For the renderer `html` it takes each page through its steps (`steps.rs`), and writes the files that the pages load.
//! For the renderer `test` it replaces each chapter by a test that runs its snippets (`chapters.rs`).

mod partial;
mod private;

use std::collections::BTreeSet;
use std::io::{self, Read as _, Write as _};
use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use front::owner;
use front::project::Project;
use notes::dialects::property;
use notes::include;
use notes::page::Page;
use serde_json::{Value, json};
use snippets::externs::Externs;
use snippets::passes::Passes;

use super::chapters::StandIns;
use super::settings::Settings;
use super::{
    cards, chapters, dead_links, exercise, notice, previews, prose, pyodide, refusals, stage,
    theme, turns,
};
use crate::index::outline::{self, Outline};
use crate::index::public::Publication;
use crate::paths::published;
use crate::steps::{Files, Steps, Top, add_modules, runs};
pub use partial::ONLY;
use partial::is_wanted;

/// The environment variable by which the server says that it stops mdBook if a page is saved during the build.
pub const MAY_BE_ABANDONED: &str = "DISTSYS_BUILD_MAY_BE_ABANDONED";

/// The key of `[preprocessor.notebook]` by which `cargo book serve` asks for the private pages too. Stock `mdbook serve`
/// gets none, because it writes into the folder that is uploaded after `mdbook build`.
pub const PREVIEW: &str = "preview";

/// Answers mdBook.
pub fn run(project: &Project) -> Result<()> {
    if let Some(result) = chapters::run_job(project) {
        return result;
    }
    let input = read_input().context("standard input")?;
    let (context, mut book) = match serde_json::from_slice::<(Value, Value)>(&input) {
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
    let contents = match context["renderer"].as_str() {
        Some("test") => test(project, &context["config"], &mut book)?,
        _ => prepare(project, &context["config"], &mut book)?,
    };
    match io::stdout().write_all(with_contents(book, &contents)?.as_bytes()) {
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
        written => written.context("output"),
    }
}

/// Reads all of standard input, in large pieces. mdBook writes the book a few bytes at a time, and waking up for each
/// write would take longer than the rest of our work after a save.
fn read_input() -> io::Result<Vec<u8>> {
    let (mut input, mut piece) = (Vec::new(), vec![0; 1 << 16]);
    loop {
        match io::stdin().read(&mut piece)? {
            0 => return Ok(input),
            length => input.extend_from_slice(&piece[..length]),
        }
        std::thread::sleep(Duration::from_micros(500));
    }
}

/// Returns the book as JSON, with these `contents` for its pages in order. Each of them is JSON already.
fn with_contents(mut book: Value, contents: &[String]) -> Result<String> {
    // No title or path is this character.
    let gap = json!("\0");
    each_chapter(&mut book["items"], &mut |chapter| {
        chapter["content"] = gap.clone();
        Ok(())
    })?;
    let (book, gap) = (book.to_string(), gap.to_string());
    let contents = contents.iter().map(String::as_str).chain([""]);
    Ok(book.split(&gap).zip(contents).flat_map(|(before, content)| [before, content]).collect())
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

/// Returns the tests that stand in for the pages, as JSON.
fn test(project: &Project, config: &Value, book: &mut Value) -> Result<Vec<String>> {
    put_own_pages_first(book)?;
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
    Ok(texts.iter().map(|text| json!(text).to_string()).collect())
}

/// Makes a flat list of the chapters, in which the owner's come before the course's, because mdBook tests them in this order.
fn put_own_pages_first(book: &mut Value) -> Result<()> {
    let mut items = Vec::new();
    each_chapter(&mut book["items"], &mut |chapter| {
        // The tests replace the texts, so copying these would only cost time.
        chapter["content"] = json!("");
        let mut alone = chapter.clone();
        alone["sub_items"] = json!([]);
        items.push(json!({ "Chapter": alone }));
        Ok(())
    })?;
    items.sort_by_key(|item| !owner::has_page(&format!("src/{}", page_of(&item["Chapter"]))));
    book["items"] = json!(items);
    Ok(())
}

/// Prepares the pages for their readers, and returns their texts as JSON. `config` is book.toml.
fn prepare(project: &Project, config: &Value, book: &mut Value) -> Result<Vec<String>> {
    let keys = &config["preprocessor"]["notebook"];
    let settings = Settings::with_keys(|name| text_of(&keys[name]))?;
    let is_preview = keys[PREVIEW] == true;
    let project =
        &if is_preview { private::add_held_back(project, book)? } else { project.clone() };
    let publication = Publication::of(project)?;
    let project = if is_preview { project } else { &publication.project };
    private::leave_out(book, project.left_out());
    let outline = outline_for(project, config, &settings)?;
    let (zoo, withheld) = outline.zoo_and_withheld()?;
    refusals::check_all(config, &publication, &outline, &withheld)?;
    include::warn(&outline::duplicates(&outline.course));
    let (seed, playground) = (settings.seed.unwrap_or(1), settings.playground.as_deref());
    let steps = Steps::new(&outline, &zoo, &withheld, seed, playground);
    let (mut contents, mut rendered, mut files) = (Vec::new(), Vec::new(), Files::new());
    let mut warnings = Vec::new();
    each_chapter(&mut book["items"], &mut |chapter| {
        let page = &page_of(chapter);
        if !outline.pages.contains_key(page) && !is_preview {
            refusals::check_unlisted(
                project,
                page,
                chapter["content"].as_str().unwrap_or_default(),
            )?;
        }
        rendered.extend(publish(chapter).zip(outline.pages.get(page).map(|facts| &facts.opening)));
        let top = top_of(chapter, &publication, &outline);
        if top.privacy.is_some() {
            chapter["name"] =
                json!(format!("{} (private)", chapter["name"].as_str().unwrap_or_default()));
        }
        let content = chapter["content"].as_str().filter(|_| is_wanted(page, keys));
        let content =
            content.map(|content| steps.page(page, content, &top, &mut files)).transpose()?;
        let (content, its_warnings) =
            content.unwrap_or_else(|| (json!("").to_string(), Vec::new()));
        contents.push(content);
        warnings.extend(its_warnings);
        Ok(())
    })?;
    dead_links::warn(&warnings, &project.target())?;
    warn_about_lost_pages(&outline, book)?;
    let all = keys[ONLY].is_null();
    if all {
        files.insert(cards::FILE.into(), cards::script(&outline)?.into_bytes());
        let search = &config["output"]["html"]["search"];
        let script = prose::script(&outline, &listed(book)?, &contents, search)?;
        files.insert(prose::FILE.into(), script.into_bytes());
    } else {
        partial::leave_out_the_rest(book, config)?;
    }
    let head = previews::beyond_the_course(&rendered)
        + &previews::template(&rendered, settings.address.as_deref());
    write_beside(&outline, config, &settings, head, files)?;
    if all && settings.hides_solutions {
        eprint!("{}", notice::text(project, &withheld)?);
    }
    Ok(contents)
}

/// Writes the `files` that the pages load, with the modules and the theme, whose pages get this `head`.
fn write_beside(
    outline: &Outline<'_>,
    config: &Value,
    settings: &Settings,
    head: String,
    mut files: Files,
) -> Result<()> {
    let (project, keys) = (outline.cache().project(), &config["preprocessor"]["notebook"]);
    add_modules(project, &mut files)?;
    let is_stock = keys[refusals::REMOVES_FILES] != true;
    let source = is_stock.then(|| pyodide::Source::of(&pyodide::setting()));
    pyodide::add(outline.cache(), source.as_ref(), &mut files)?;
    turns::wait_for_turn(project, settings, source.as_ref(), is_served(config))?;
    include::warn(&theme::write(project, &config["output"]["html"], head, &mut files)?);
    stage::write(project, &files, keys[ONLY].is_null())
}

fn outline_for<'a>(
    project: &'a Project,
    config: &Value,
    settings: &Settings,
) -> Result<Outline<'a>> {
    let mut outline = Outline::kept(project, !settings.hides_solutions)?;
    outline.reader.vault.draws_mermaid = !config["preprocessor"]["mermaid"].is_null();
    outline.reader.vault.has_print_page = config["output"]["html"]["print"]["enable"] != false;
    Ok(outline)
}

/// Returns whether stock `mdbook serve` asks for the pages.
pub(super) fn is_served(config: &Value) -> bool {
    !config["output"]["html"]["live-reload-endpoint"].is_null()
}

fn top_of<'a>(chapter: &Value, publication: &Publication, outline: &'a Outline<'_>) -> Top<'a> {
    let page = page_of(chapter);
    let title =
        property(chapter["content"].as_str().unwrap_or_default(), "title").into_iter().next();
    Top {
        title: title.unwrap_or_else(|| chapter["name"].as_str().unwrap_or_default().into()),
        privacy: publication.private.get(&page).copied(),
        doubts: outline.pages.get(&page).map_or(&[], |facts| &facts.doubts),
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

/// Warns if mdBook has not read all of SUMMARY.md, which it does not report.
fn warn_about_lost_pages(outline: &Outline<'_>, book: &mut Value) -> Result<()> {
    let mut built = BTreeSet::new();
    each_chapter(&mut book["items"], &mut |chapter| {
        built.insert(page_of(chapter));
        Ok(())
    })?;
    for page in outline.course.pages.iter().filter(|page| !built.contains(*page)) {
        eprintln!(
            "warning: src/SUMMARY.md: mdBook leaves out {page}, because a comment or a text interrupts its list: \
             move that line to the end of the file"
        );
    }
    Ok(())
}

/// Returns the path of a chapter's file below `src/`.
fn page_of(chapter: &Value) -> String {
    let path = chapter["source_path"].as_str().unwrap_or_default().replace('\\', "/");
    crate::paths::beside("", &path)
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

    #[test]
    fn each_page_gets_its_own_text() {
        let chapter = |path: Option<&str>, content: &str, inner: Value| json!({ "Chapter": { "content": content, "source_path": path, "sub_items": inner } });
        let book = |[a, b, c]: [&str; 3]| {
            let inner = json!([chapter(None, "", json!([chapter(Some("b.md"), b, json!([]))]))]);
            json!({ "items": [chapter(Some("a.md"), a, inner), chapter(Some("c.md"), c, json!([]))] })
        };
        let texts = ["\"a\"", "\0", "c\n"];
        let written = with_contents(book(["old"; 3]), &texts.map(|it| json!(it).to_string()));
        assert_eq!(written.unwrap(), book(texts).to_string());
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
