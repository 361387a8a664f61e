//! The end of an import's report: all that becomes public. No rule finds every private page, so the owner must see the rest.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::Result;
use front::course::markdown::decoded;
use front::project::Project;
use notes::dialects::{FrontMatter, visible, without_front_matter, without_html_comments};
use notes::document::Document;
use pages::index::public::held_back::{HeldBack, write_private};
use pages::index::public::{Commit, Names, Reason, text_in};

use super::{files_below, listed_in};

pub(super) const CAUTION: &str = "The import cannot tell what a page is about, so read this list.";

pub(super) const FILES: &str =
    "New files that a commit gets, unless you move them out or git ignores them:";
/// The files that earlier imports have named, one in each line. Whether git tracks a file says nothing of that.
const NAMED: &str = "own/private/named.txt";

/// Returns the lines for the folder `src/name`, of which SUMMARY.md listed these pages `before`.
pub(super) fn lines(
    project: &Project,
    name: &str,
    before: &BTreeSet<String>,
    record: &HeldBack,
) -> Result<Vec<String>> {
    let (listed, commit) = (listed_in(project, name)?, Commit::of(&project.src())?);
    if listed.is_empty() {
        return Ok(Vec::new());
    }
    let new: BTreeSet<_> = listed.difference(before).cloned().collect();
    let is_offered = |page: &&String| {
        new.contains(*page) || commit.as_ref().is_some_and(|commit| commit.offers(page))
    };
    let mut lines = Vec::from_iter(named_in_public(project, &listed, record));
    lines.extend(unseen_text(project, listed.iter().filter(is_offered)));
    let files = new_files(project, name, &listed, record)?;
    lines.extend(by_folder(FILES, &files));
    lines.extend(by_folder("New public pages:", &new));
    lines.extend((!new.is_empty()).then(|| CAUTION.into()));
    Ok(lines)
}

/// Returns the files of `src/name` that are neither `listed` nor private, and that no import has named yet.
fn new_files(
    project: &Project,
    name: &str,
    listed: &BTreeSet<String>,
    record: &HeldBack,
) -> Result<BTreeSet<String>> {
    let (mut names, mut files) = (Names::new(project.root()), BTreeSet::new());
    for file in files_below(&project.src().join(name), &mut Vec::new())? {
        let file = format!("{name}/{file}");
        if !listed.contains(&file)
            && record.entry_for(&file).is_none()
            && names.reason(&format!("src/{file}"))? != Some(Reason::Ignored)
        {
            files.insert(file);
        }
    }
    let text = text_in(&project.root().join(NAMED)).unwrap_or_default();
    let (named, others): (BTreeSet<_>, BTreeSet<_>) =
        text.lines().partition(|file| Path::new(file).starts_with(name));
    let all = others.into_iter().chain(files.iter().map(String::as_str));
    write_private(project, NAMED, &all.flat_map(|file| [file, "\n"]).collect::<String>())?;
    files.retain(|file| !named.contains(file.as_str()));
    Ok(files)
}

/// Returns the lines about the text of these pages that an editor hides, but that a commit gets.
fn unseen_text<'a>(project: &Project, pages: impl Iterator<Item = &'a String>) -> Vec<String> {
    let (mut commented, mut keys) = (Vec::new(), BTreeSet::new());
    for page in pages {
        let text = text_in(&project.src().join(page)).unwrap_or_default();
        let document = Document::of(&text);
        let shown = without_html_comments(&visible(&document));
        let has_comments = shown.text() != without_front_matter(&document).text();
        commented.extend(has_comments.then_some(&**page));
        let front_matter = text.lines().take(FrontMatter::of(&text).lines);
        let pairs = front_matter
            .filter(|line| line.starts_with(char::is_alphanumeric))
            .filter_map(|line| line.split_once([':', '=']));
        keys.extend(pairs.map(|(key, _)| key.trim().to_owned()));
    }
    let lines = [
        (
            "The site leaves out front matter, but a commit has it. Its keys are: ",
            Vec::from_iter(keys).join(", "),
        ),
        (
            "warning: these pages have comments. The site leaves them out, but a commit has them: src/",
            commented.join(", src/"),
        ),
    ];
    lines
        .iter()
        .filter(|(_, list)| !list.is_empty())
        .map(|(start, list)| format!("{start}{list}."))
        .collect()
}

/// Returns a heading, and a line for each folder of these files; or nothing if there are none.
pub(super) fn by_folder(heading: &str, files: &BTreeSet<String>) -> Vec<String> {
    let mut folders = BTreeMap::<_, Vec<_>>::new();
    for (folder, name) in files.iter().filter_map(|file| file.rsplit_once('/')) {
        folders.entry(folder).or_default().push(name);
    }
    let lines =
        folders.iter().map(|(folder, names)| format!("  src/{folder}: {}", names.join(", ")));
    (!files.is_empty()).then(|| heading.to_owned()).into_iter().chain(lines).collect()
}

/// Returns a warning if links in these `pages` or in SUMMARY.md give away the names of held-back pages.
fn named_in_public(
    project: &Project,
    pages: &BTreeSet<String>,
    record: &HeldBack,
) -> Option<String> {
    let mut private: BTreeMap<_, _> = record.pages.iter().map(|page| (stem(page), page)).collect();
    for page in pages {
        private.remove(&stem(page));
    }
    let mut found = BTreeSet::new();
    for page in
        pages.iter().map(String::as_str).chain(["SUMMARY.md"]).filter(|_| !private.is_empty())
    {
        let text = text_in(&project.src().join(page)).unwrap_or_default();
        // Links in comments count too, if a commit has these.
        let starts = text
            .split("[[")
            .skip(1)
            .chain(text.split("](").skip(1).filter(|rest| rest.contains(".md")));
        let targets =
            starts.filter_map(|rest| rest.split([']', '|', '#', '\n']).next()?.split(".md").next());
        let named = targets.filter_map(|target| {
            private.get(&stem(&decoded(target.trim_matches(['<', ' ', '\\']))))
        });
        // Every folder may have a README.
        let named = named
            .filter(|private| page != "SUMMARY.md" || decoded(&text).contains(private.as_str()));
        found.extend(named.map(|private| format!("src/{page} names {private}")));
    }
    (!found.is_empty()).then(|| {
        format!(
            "warning: links give away the names of private pages: {}.",
            Vec::from_iter(found).join(", ")
        )
    })
}

/// Returns the name by which a link finds a page.
fn stem(page: &str) -> String {
    let name = Path::new(page).file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    name.trim_end_matches(".md").rsplit("___").next().unwrap_or_default().into()
}
