//! Holds back the pages that another tool would not publish: those that its settings exclude, and those that do not opt
//! in, if others in their folder do. Pages that only look private are held back too.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Context as _, Error, Result};
use front::course::listed_pages;
use front::project::Project;
use notes::dialects::FrontMatter;
use pages::index::public::{Names, reason_for_page, text_in};

use super::settings::Settings;
use super::{doubts, files_below, key, named, sites};

/// The folders of `src/` whose pages opt in, one in each line. Without this record, withdrawing a folder's last public
/// page would publish all its others.
const RECORD: &str = "own/opting-in.txt";

/// Returns those `pages` of the folder `from` that must not be listed as part of `src/name`, by their paths below that folder.
pub(super) fn held_back(
    project: &Project,
    from: &Path,
    name: &str,
    pages: Vec<(String, FrontMatter)>,
    report: &mut Vec<String>,
) -> Result<BTreeSet<String>> {
    let settings = Settings::of(from);
    let selects = settings.select()
        || pages.iter().any(|it| it.1.opts_in())
        || recorded(project).contains(name);
    record(project, name, selects)?;
    if !selects && from.join("logseq/config.edn").exists() {
        report.push("No page says `public:: true`, so Logseq's journals and all other pages are published, unless they begin with `public:: false`.".into());
    }
    let is_unselected = |(page, front_matter): &(String, FrontMatter)| {
        let is_excluded = settings.exclude(page) || selects && !settings.include(page);
        is_excluded && !front_matter.opts_in() || sites::is_unpublished(from, page, front_matter)
    };
    let (unselected, mut doubtful): (Vec<_>, Vec<_>) = pages.into_iter().partition(is_unselected);
    doubtful.retain(|(page, it)| !it.opts_in() && doubts::looks_private(from, page));
    let listed = listed_pages(project).map_err(Error::msg)?;
    let is_listed = |page: &String| listed.contains(&format!("{name}/{page}"));
    let why = if selects {
        "these notes are published by selection"
    } else {
        "their tool would not publish them"
    };
    let selecting = "give it `publish: true`, or `public:: true` in Logseq, and import again";
    let mut held_back = hold_back(unselected, is_listed, (why, selecting), report);
    let why = "they look like drafts, private notes or conflict copies";
    held_back.extend(hold_back(
        doubtful,
        is_listed,
        (why, "list it in SUMMARY.md, and import again"),
        report,
    ));
    Ok(held_back)
}

/// Returns those of the pages that are not listed yet, and says in the report why, and how to publish one.
fn hold_back(
    pages: Vec<(String, FrontMatter)>,
    is_listed: impl Fn(&String) -> bool,
    (why, how): (&str, &str),
    report: &mut Vec<String>,
) -> BTreeSet<String> {
    let (kept, held_back): (BTreeSet<_>, BTreeSet<_>) =
        pages.into_iter().map(|(page, _)| page).partition(is_listed);
    if !kept.is_empty() {
        report.push(format!(
            "warning: these pages may be private, because {why}: {}. They stay published, because SUMMARY.md lists them. To withdraw one, put `publish: false` into front matter above its title, or `public:: false` in Logseq.",
            named(&kept)
        ));
    }
    if !held_back.is_empty() {
        report.push(format!(
            "Because {why}, these pages stay private: {}. To publish one, {how}. To publish all of them, import again with --all.",
            named(&held_back)
        ));
    }
    held_back
}

/// Returns the pages that have no mark of privacy, each with its front matter. To the rules for `names`, the folder's path is `start`.
pub(super) fn public_pages(
    folder: &Path,
    names: &mut Names,
    start: &str,
) -> Result<Vec<(String, FrontMatter)>> {
    let mut pages = Vec::new();
    let files = files_below(folder, &mut Vec::new())?.into_iter().map(|file| key(&file));
    for page in files.filter(|file| file.ends_with(".md")) {
        if let Some(text) = text_in(&folder.join(&page))
            && reason_for_page(names, &format!("{start}{page}"), &text)?.is_none()
        {
            pages.push((page, FrontMatter::of(&text)));
        }
    }
    Ok(pages)
}

fn recorded(project: &Project) -> BTreeSet<String> {
    text_in(&project.root().join(RECORD)).unwrap_or_default().lines().map(String::from).collect()
}

/// Notes whether the pages of `src/name` opt in.
pub(super) fn record(project: &Project, name: &str, selects: bool) -> Result<()> {
    let (mut names, file) = (recorded(project), project.root().join(RECORD));
    let has_changed = if selects { names.insert(name.into()) } else { names.remove(name) };
    if has_changed {
        let text: String = names.iter().map(|name| format!("{name}\n")).collect();
        fs::create_dir_all(file.with_file_name(""))
            .and_then(|()| fs::write(&file, text))
            .context(RECORD)?;
    }
    Ok(())
}
