//! Chooses the files that an import copies: the pages, the attachments that these use, the code of exercises, and the rules of Git.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Error, Result};
use front::course::listed_pages;
use front::project::{Project, is_folder_of_a_tool};
use pages::index::exercises::{Code, is_source};
use pages::index::public::held_back::HeldBack;
use pages::index::public::{Files, Names, Reason, attachments, reason_for_page, text_in};

use super::{doubts, files_below, is_markdown, key, named};

/// Why code stays behind.
const UNCLAIMED: &str =
    "because they are private, or have no public page such as a README.md beside them";

/// The files to copy, by their paths below the imported folder.
pub(super) struct Selection {
    pub(super) files: Vec<PathBuf>,
    /// The attachments of the pages that are held back.
    pub(super) for_preview: Vec<PathBuf>,
}

/// Returns the files to copy from the folder `from` to `src/name`.
pub(super) fn files(
    project: &Project,
    from: &Path,
    name: &str,
    held_back: &BTreeSet<String>,
    report: &mut Vec<String>,
) -> Result<Selection> {
    let all = files_below(from, report)?;
    let listed = listed_pages(project).map_err(Error::msg)?;
    let mut names = Names::new(from);
    // Links are resolved in a notebook of their own, exactly as a build will resolve them.
    let folder = tempfile::tempdir().context("cannot make a temporary folder")?;
    let trial = Project::at(folder.path());
    let (mut wanted, mut shown, mut hidden) = (Vec::new(), Vec::new(), Vec::new());
    // Neither a link nor an earlier copy brings in a page that is private by its name, because its copy would not be.
    let mut barred = BTreeSet::new();
    for file in &all {
        let text = text_in(&from.join(file)).unwrap_or_default();
        let stand_in = trial.src().join(name).join(file);
        fs::create_dir_all(stand_in.with_file_name(""))
            .and_then(|()| fs::write(&stand_in, &text))?;
        let page = format!("{name}/{}", key(file));
        let reason = reason_for_page(&mut names, &key(file), &text)?;
        if page.ends_with(".md") {
            if matches!(reason, None | Some(Reason::FrontMatter)) {
                wanted.push(format!("src/{page}"));
            } else {
                barred.insert(format!("src/{page}"));
            }
            let is_public = reason.is_none() && !held_back.contains(&key(file));
            if is_public || listed.contains(&page) && reason != Some(Reason::FrontMatter) {
                shown.push(page);
            } else if matches!(reason, None | Some(Reason::FrontMatter)) {
                hidden.push(page);
            }
        } else if is_markdown(&page) && reason.is_none() {
            report.push(format!(
                "warning: {} is not listed, because its name does not end in .md",
                from.join(file).display()
            ));
        }
    }
    let mut used = attachments(&trial, &shown)?;
    used.extend(wanted);
    let code = code_of(&trial, name, &all, &shown)?;
    for file in all.iter().map(|file| key(file)) {
        let copy = format!("src/{name}/{file}");
        let is_wanted = code.sources.contains(&copy) || code.data.contains(&copy);
        if code.required.contains(&copy)
            || is_wanted && !doubts::has_telling_path(from, &file) && names.reason(&file)?.is_none()
        {
            used.insert(copy);
        }
    }
    let is_needed = |file: &PathBuf| {
        let copy = format!("src/{name}/{}", key(file));
        // With the rules, a build also leaves out what has been ignored since it was imported.
        let is_rules = file.ends_with(".gitignore");
        let is_used = used.contains(&copy) || project.root().join(&copy).exists();
        is_rules || is_used && !barred.contains(&copy)
    };
    let (needed, others): (Vec<_>, Vec<_>) = all.into_iter().partition(is_needed);
    let is_used = |file: &String| used.contains(&format!("src/{name}/{file}"));
    report.extend(ignored(needed.iter().map(|file| key(file)).filter(is_used), &mut names)?);
    let of_hidden = attachments(&trial, &hidden)?;
    let (for_preview, others): (Vec<_>, Vec<_>) = others.into_iter().partition(|file| {
        !is_markdown(&key(file)) && of_hidden.contains(&format!("src/{name}/{}", key(file)))
    });
    report.extend(not_copied(from, &others, &mut names)?);
    Ok(Selection { files: needed, for_preview })
}

/// Returns the code of the pages that are `shown`, as a build will find it. `all` files of the notes are in `src/name`.
fn code_of(trial: &Project, name: &str, all: &[PathBuf], shown: &[String]) -> Result<Code> {
    fs::create_dir_all(trial.src()).and_then(|()| fs::write(trial.src().join("SUMMARY.md"), ""))?;
    let pages =
        all.iter().map(|file| format!("{name}/{}", key(file))).filter(|file| file.ends_with(".md"));
    let mut held_back = HeldBack::default();
    held_back.extend(pages.filter(|page| !shown.contains(page)));
    let mut names = Names::with_record(trial.root(), held_back);
    Ok(Files::of_owner(&trial.with_pages(shown.to_vec()), &mut names)?.code)
}

/// Returns a warning if git ignores some of the files that public pages use.
fn ignored(used: impl Iterator<Item = String>, names: &mut Names) -> Result<Option<String>> {
    let mut ignored = Vec::new();
    for file in used {
        ignored.extend((names.reason(&file)? == Some(Reason::Ignored)).then_some(file));
    }
    Ok((!ignored.is_empty()).then(|| {
        format!(
            "warning: git ignores these files, but a public page uses them: {}.",
            named(&ignored)
        )
    }))
}

/// Returns the lines that name the files that stay behind, apart from an editor's own dot-files and the folders of tools.
fn not_copied(from: &Path, files: &[PathBuf], names: &mut Names) -> Result<Vec<String>> {
    let mut lists = BTreeMap::<_, Vec<_>>::new();
    let is_of_a_tool = |file: &Path| {
        file.ancestors()
            .skip(1)
            .any(|folder| folder != Path::new("") && is_folder_of_a_tool(&from.join(folder)))
    };
    for file in files.iter().filter(|file| !is_of_a_tool(file)).map(|file| key(file)) {
        let why = match names.reason(&file)? {
            None if is_source(file.as_ref()) => UNCLAIMED,
            None => "because no public page uses them",
            Some(Reason::Dot) => continue,
            Some(reason) => reason.in_words(),
        };
        lists.entry(why).or_default().push(file);
    }
    Ok(lists
        .into_iter()
        .map(|(why, files)| {
            format!(
                "Not copied, {why}: {}.",
                if why == UNCLAIMED { files.join(", ") } else { named(&files) }
            )
        })
        .collect())
}
