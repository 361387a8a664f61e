//! Keeps from git what an import has held back: the pages, their files, and their names. All paths are relative to `src/`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::{Error, Result};
use front::course::{is_of_the_course, listed_pages};
use front::project::Project;
use pages::index::public::held_back::{HeldBack, write_private};
use pages::index::public::{
    Files, Inventory, Names, Reason, attachments, exposed, has_rules_among_pages, read_for,
    reason_for_page, text_in,
};

use super::overview::by_folder;
use super::{
    change_summary, doubts, files_below, listed_in, names_anew, questions, read_summary, record,
    summary, tree,
};

/// The lines that imports have taken out of SUMMARY.md. They may have titles that the owner wrote.
const UNLISTED: &str = "own/private/unlisted.txt";

pub(super) const WITHOUT_REPOSITORY: &str = "This notebook is no git repository yet, so the names of the private files are in src/.gitignore. After `git init`, import again to move them.";

/// Returns the folder on which an import of `name` decides anew: that one, or the held-back folder around it.
pub(super) fn scope<'a>(record: &'a HeldBack, name: &'a str) -> &'a str {
    record.entry_for(&format!("{name}/")).map_or(name, |folder| folder.trim_end_matches('/'))
}

/// Makes git ignore files that are about to be written, until [`update`] decides on them.
pub(super) fn hold_back(project: &Project, files: impl IntoIterator<Item = String>) -> Result<()> {
    let mut record = HeldBack::read(project.root())?;
    let new: Vec<_> = files.into_iter().filter(|file| record.entry_for(file).is_none()).collect();
    if new.is_empty() {
        return Ok(());
    }
    record.paths.extend(new);
    record.write(project).map(drop)
}

/// Decides anew on the folder `name`, and returns the stored record. `old` is the record from before
/// the import. The `ignored` files are held back in any case.
pub(super) fn update(
    project: &Project,
    name: &str,
    (old, ignored): (HeldBack, BTreeSet<String>),
    report: &mut Vec<String>,
) -> Result<HeldBack> {
    let folder = scope(&old, name);
    if !project.src().join(folder).exists() {
        return Ok(old);
    }
    let mut names = names_anew(project, name)?;
    unlist_private_pages(project, folder, &mut names, report)?;
    let public = public_pages(project, &mut names)?;
    let needed = read_for(project, &public)?;
    let is_needed = |page: &String| {
        needed.contains(&format!("src/{page}")) && may_be_included(project, folder, page)
    };
    let all = files_below(&project.src().join(folder), &mut Vec::new())?;
    let all: Vec<_> = all.iter().map(|file| format!("{folder}/{file}")).collect();

    let (mut record, listed) = (old.outside(folder), listed_in(project, folder)?);
    // Links to a private page must become text even while it has no copy.
    record.pages.extend(ignored.iter().filter(|file| file.ends_with(".md")).cloned());
    let mut held_back = ignored;
    for page in all
        .iter()
        .filter(|file| file.ends_with(".md") && !listed.contains(*file) && !is_needed(file))
    {
        let name = format!("src/{page}");
        let reason = names.reason(&name)?;
        if !matches!(reason, Some(Reason::Ignored | Reason::Dot)) && !is_of_the_course(&name) {
            held_back.insert(page.clone());
            let can_be_shown = tree::obstacle_in(&project.src().join(page)).is_none();
            record.pages.extend((reason.is_none() && can_be_shown).then(|| page.clone()));
        }
    }
    let Inventory { dotted, of_tools, .. } = Inventory::of(&project.src(), folder);
    held_back.extend(dotted.into_iter().chain(of_tools));
    // The pages are safe even if the decision on their files fails.
    let mut of_pages = record.clone();
    of_pages.paths.extend(held_back.clone());
    let files = Files::of_owner(project, &mut Names::with_record(project.root(), of_pages));
    let private = files.iter().flat_map(|files| &files.private);
    held_back.extend(private.filter(|file| Path::new(file).starts_with(folder)).cloned());
    record.paths.extend(with_whole_folders(folder, &all, &held_back));
    let ignored = record.write(project)?;
    // Git ignores no path that a commit has. A warning names such a file.
    held_back.retain(|file| ignored.entry_for(file).is_some());
    record::sort(project, folder, &record)?;
    files?;
    report.extend(changes(folder, &all, &held_back, &old, &record));
    let used = attachments(project, &public)?;
    let used =
        all.iter().filter(|file| !file.ends_with(".md") && used.contains(&format!("src/{file}")));
    report.extend(exposed::of_ignored(project, used)?);
    if has_rules_among_pages(project) {
        report.push(WITHOUT_REPOSITORY.into());
    }
    Ok(record)
}

/// Returns whether an include releases an unlisted page. If not, a build stops at that include.
fn may_be_included(project: &Project, folder: &str, page: &str) -> bool {
    let text = text_in(&project.src().join(page)).unwrap_or_default();
    !doubts::looks_private(&project.src().join(folder), &page[folder.len() + 1..], &text)
        && !questions::is_refused(&questions::recorded(project), page)
}

/// Returns the lines that name each file which git ignores from now on, and each of `all` files that it ignores no longer.
fn changes(
    folder: &str,
    all: &[String],
    held_back: &BTreeSet<String>,
    old: &HeldBack,
    new: &HeldBack,
) -> Vec<String> {
    let kept = held_back.iter().filter(|file| old.entry_for(file).is_none());
    let kept = kept.map(|file| file.trim_end_matches('/').to_owned());
    let released =
        all.iter().filter(|file| old.entry_for(file).is_some() && new.entry_for(file).is_none());
    let heading = format!(
        "Git ignores what stays private in src/{folder}, so keep a backup of it. `cargo book serve` still shows you its pages."
    );
    let released =
        by_folder("No longer private, so a commit gets them:", &released.cloned().collect());
    [by_folder(&heading, &kept.collect()), released].concat()
}

/// Returns the owner's pages that a build publishes.
fn public_pages(project: &Project, names: &mut Names) -> Result<Vec<String>> {
    let mut pages = Vec::new();
    for page in listed_pages(project).map_err(Error::msg)? {
        let name = format!("src/{page}");
        if !is_of_the_course(&name)
            && let Ok(text) = shell::read_text(project.src().join(&page))
            && reason_for_page(names, &name, &text)?.is_none()
        {
            pages.push(page);
        }
    }
    Ok(pages)
}

/// Takes the private pages of a folder out of SUMMARY.md, because it would name them in a commit, and stop a clone's build.
fn unlist_private_pages(
    project: &Project,
    folder: &str,
    names: &mut Names,
    report: &mut Vec<String>,
) -> Result<()> {
    let mut private = BTreeSet::new();
    for page in listed_in(project, folder)? {
        let text = text_in(&project.src().join(&page)).unwrap_or_default();
        if reason_for_page(names, &format!("src/{page}"), &text)? == Some(Reason::FrontMatter) {
            private.insert(page);
        }
    }
    unlist(project, &private, "are private now", report)
}

/// Takes these pages out of SUMMARY.md, and says in the report `why`.
pub(super) fn unlist(
    project: &Project,
    pages: &BTreeSet<String>,
    why: &str,
    report: &mut Vec<String>,
) -> Result<()> {
    if pages.is_empty() {
        return Ok(());
    }
    let (text, removed) = summary::without(&read_summary(project)?, pages);
    let earlier = text_in(&project.root().join(UNLISTED)).unwrap_or_default();
    write_private(project, UNLISTED, &(earlier + &removed))?;
    change_summary(project, |_| text)?;
    report.push(format!(
        "These pages {why}, so their lines have moved from src/SUMMARY.md to {UNLISTED}: src/{}.",
        Vec::from_iter(pages.iter().cloned()).join(", src/")
    ));
    Ok(())
}

/// Replaces the files of a folder by the folder, if all are held back and one is a page.
/// What the owner puts there later is then private too. A folder of pictures stays open for those of public pages.
fn with_whole_folders(top: &str, all: &[String], held_back: &BTreeSet<String>) -> BTreeSet<String> {
    let around = |file: &'_ str| -> Vec<String> {
        file.match_indices('/')
            .filter(|(at, _)| *at >= top.len())
            .map(|(at, _)| file[..=at].to_owned())
            .collect()
    };
    let is_held = |file: &String| {
        held_back.contains(file) || around(file).iter().any(|folder| held_back.contains(folder))
    };
    let open: BTreeSet<_> =
        all.iter().filter(|file| !is_held(file)).flat_map(|file| around(file)).collect();
    let mut has_page = BTreeMap::<String, bool>::new();
    for file in held_back {
        for folder in around(file) {
            *has_page.entry(folder).or_default() |= file.ends_with(".md");
        }
    }
    let is_whole = |folder: &String| !open.contains(folder) && has_page[folder];
    held_back
        .iter()
        .map(|file| around(file).into_iter().find(is_whole).unwrap_or_else(|| file.clone()))
        .collect()
}
