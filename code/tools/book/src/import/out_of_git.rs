//! Keeps from git what an import has held back: the pages, their files, and their names. All paths are relative to `src/`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use anyhow::{Context as _, Error, Result};
use front::course::{is_of_the_course, listed_pages};
use front::project::Project;
use pages::index::public::held_back::{HeldBack, has_rules_among_pages, write_private};
use pages::index::public::{Files, Names, Reason, read_for, reason_for_page, text_in};

use super::overview::by_folder;
use super::{files_below, key, listed_in, names_anew, record, summary, tree};

/// The lines that imports have taken out of SUMMARY.md. They may have titles that the owner wrote.
const UNLISTED: &str = "own/private/unlisted.txt";

pub(super) const WITHOUT_REPOSITORY: &str = "This notebook is no git repository yet, so the names of the private files are in src/.gitignore, which `mdbook build` publishes. After `git init`, import again to move them.";

/// Returns the folder on which an import of `name` decides anew: that one, or the held-back folder around it.
pub(super) fn scope<'a>(record: &'a HeldBack, name: &'a str) -> &'a str {
    record.entry_for(&format!("{name}/")).map_or(name, |folder| folder.trim_end_matches('/'))
}

/// Decides anew on the folder `name`, and returns the stored record.
pub(super) fn update(project: &Project, name: &str, report: &mut Vec<String>) -> Result<HeldBack> {
    let old = HeldBack::read(project.root())?;
    let folder = scope(&old, name);
    if !project.src().join(folder).exists() {
        return Ok(old);
    }
    let mut names = names_anew(project, name)?;
    unlist_private_pages(project, folder, &mut names, report)?;
    let needed = read_for(project, &public_pages(project, &mut names)?)?;
    let is_needed = |file: &String| needed.contains(&format!("src/{file}"));
    let all = files_below(&project.src().join(folder), &mut Vec::new())?;
    let all: Vec<_> = all.iter().map(|file| format!("{folder}/{}", key(file))).collect();

    let (mut record, listed) = (old.outside(folder), listed_in(project, folder)?);
    let mut held_back = BTreeSet::new();
    for page in all
        .iter()
        .filter(|file| file.ends_with(".md") && !listed.contains(*file) && !is_needed(file))
    {
        let (name, text) =
            (format!("src/{page}"), fs::read_to_string(project.src().join(page)).ok());
        let reason = names.reason(&name)?;
        if reason != Some(Reason::Ignored) && !is_of_the_course(&name) {
            held_back.insert(page.clone());
            let can_be_shown = tree::obstacle(&project.src(), page, text.as_deref()).is_none();
            record.pages.extend((reason.is_none() && can_be_shown).then(|| page.clone()));
        }
    }
    // The pages are safe even if the decision on their files fails.
    let mut of_pages = record.clone();
    of_pages.extend(held_back.clone());
    let files = Files::of_owner(project, &mut Names::with_record(project.root(), of_pages));
    let code = files.iter().map(|files| &files.code);
    let of_runs: BTreeSet<_> =
        code.flat_map(|code| code.required.iter().chain(&code.named)).collect();
    for (file, reason) in files.iter().flat_map(|files| &files.private) {
        // A program may still need an attachment that no page uses.
        let stays = matches!(reason, Reason::Ignored | Reason::Unneeded)
            || is_needed(file)
            || of_runs.contains(&format!("src/{file}"));
        if Path::new(file).starts_with(folder) && !stays {
            let end = if project.src().join(file).is_dir() && !project.src().join(file).is_symlink()
            {
                "/"
            } else {
                ""
            };
            held_back.insert(format!("{file}{end}"));
        }
    }
    record.extend(with_whole_folders(folder, &all, &held_back));
    record.write(project)?;
    record::sort(project, folder, &record)?;
    files?;
    report.extend(changes(folder, &all, &held_back, &old, &record));
    if has_rules_among_pages(project) {
        report.push(WITHOUT_REPOSITORY.into());
    }
    Ok(record)
}

/// Returns the lines that name each file which git ignores from now on, and each of `all` files that it ignores no longer.
fn changes(
    folder: &str,
    all: &[String],
    held_back: &BTreeSet<String>,
    old: &HeldBack,
    new: &HeldBack,
) -> Vec<String> {
    let kept =
        held_back.iter().filter(|file| old.entry_for(file).is_none()).map(|file| reported(file));
    let released =
        all.iter().filter(|file| old.entry_for(file).is_some() && new.entry_for(file).is_none());
    let heading = format!(
        "Git ignores what stays private in src/{folder}, so keep a backup of it. `cargo book serve` shows you any such pages under \"Held back\"."
    );
    let released =
        by_folder("No longer held back, so a commit gets them:", &released.cloned().collect());
    [by_folder(&heading, &kept.collect()), released].concat()
}

/// Returns the path under which a file is named: that of the dot folder around it, such as `.obsidian`, if there is one.
fn reported(file: &str) -> String {
    Files::reported(file).trim_end_matches('/').into()
}

/// Returns the owner's pages that a build publishes.
fn public_pages(project: &Project, names: &mut Names) -> Result<Vec<String>> {
    let mut pages = Vec::new();
    for page in listed_pages(project).map_err(Error::msg)? {
        let name = format!("src/{page}");
        if !is_of_the_course(&name)
            && let Ok(text) = fs::read_to_string(project.src().join(&page))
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
    if private.is_empty() {
        return Ok(());
    }
    let file = project.src().join("SUMMARY.md");
    let (text, removed) =
        summary::without(&fs::read_to_string(&file).context("src/SUMMARY.md")?, &private);
    write_private(
        project,
        UNLISTED,
        &(text_in(&project.root().join(UNLISTED)).unwrap_or_default() + &removed),
    )?;
    fs::write(file, text).context("src/SUMMARY.md")?;
    report.push(format!(
        "These pages are private now, so their lines have moved from src/SUMMARY.md to {UNLISTED}: src/{}.",
        Vec::from_iter(private).join(", src/")
    ));
    Ok(())
}

/// Replaces the files of a folder by the folder, if all are held back and one is a page, or if its name begins with a dot.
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
    let is_whole =
        |folder: &String| !open.contains(folder) && (has_page[folder] || folder.contains("/."));
    held_back
        .iter()
        .map(|file| around(file).into_iter().find(is_whole).unwrap_or_else(|| file.clone()))
        .collect()
}
