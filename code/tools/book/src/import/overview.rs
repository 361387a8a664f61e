//! The end of an import's report: all that becomes public. No rule finds every private page, so the owner must see the rest.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::Result;
use front::course::markdown::decoded;
use front::project::Project;
use notes::dialects::Comments;
use notes::document::Document;
use pages::index::public::held_back::HeldBack;
use pages::index::public::{Commit, Names, Reason, text_in};

use super::{files_below, key, listed_in};

pub(super) const CAUTION: &str = "The import knows only the marks of privacy that the manual lists under \"What stays private\". It has not judged what these pages say.";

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
    let text = |page: &String| text_in(&project.src().join(page)).unwrap_or_default();
    let is_offered =
        |page: &&String| new.contains(*page) || commit.as_ref().is_some_and(|it| it.offers(page));
    let has_comments = |page: &&String| !Comments::of(&Document::of(&text(page))).closed.is_empty();
    let commented: Vec<_> =
        listed.iter().filter(is_offered).filter(has_comments).map(String::as_str).collect();
    let mut lines = Vec::from_iter(named_in_public(project, &listed, record));
    if !commented.is_empty() {
        lines.push(format!(
            "warning: the site leaves out the comments of these pages, but a commit has them: src/{}.",
            commented.join(", src/")
        ));
    }
    // Without a repository, nothing says which files are new.
    let is_new = |file: &String| commit.as_ref().map_or(!new.is_empty(), |it| !it.tracks(file));
    let (mut names, mut files) = (Names::new(project.root()), BTreeSet::new());
    for file in files_below(&project.src().join(name), &mut Vec::new())? {
        let file = format!("{name}/{}", key(&file));
        if is_new(&file)
            && !listed.contains(&file)
            && record.entry_for(&file).is_none()
            && names.reason(&format!("src/{file}"))? != Some(Reason::Ignored)
        {
            files.insert(file);
        }
    }
    lines.extend(by_folder("New files, which your next commit gets and the site may get:", &files));
    lines.extend(by_folder("New public pages:", &new));
    lines.extend((!new.is_empty()).then(|| CAUTION.into()));
    Ok(lines)
}

fn by_folder(heading: &str, files: &BTreeSet<String>) -> Vec<String> {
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
        // Links in comments count too, because a commit has these.
        let starts = text
            .split("[[")
            .skip(1)
            .chain(text.split("](").skip(1).filter(|it| it.contains(".md")));
        let targets =
            starts.filter_map(|rest| rest.split([']', '|', '#', '\n']).next()?.split(".md").next());
        let named = targets.filter_map(|target| {
            private.get(&stem(&decoded(target.trim_matches(['<', ' ', '\\']))))
        });
        // Every folder may have a README.
        let named = named.filter(|it| page != "SUMMARY.md" || decoded(&text).contains(it.as_str()));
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
