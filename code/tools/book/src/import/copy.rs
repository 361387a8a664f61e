//! Brings the copies of files up to date. Only a copy that is still as it was imported is replaced.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result};
use pages::index::public::held_back::make_private_folder;
use pages::index::public::{says_it_is_private, text_in};
use pages::paths::PRIVATE_ATTACHMENTS;
use shell::{is_unfinished, update};

use super::record::{self, Hashes, hash};
use super::selection::Selection;
use super::{Import, change_summary, is_page, original, out_of_git, summary, tree};

/// Copies the selected files.
pub(super) fn run(
    import: &mut Import<'_>,
    selection: &Selection,
    hashes: &mut Hashes,
) -> Result<()> {
    let (project, folder) = (import.project, import.project.src().join(&import.name));
    for file in import.copies()?.iter().filter(|file| is_unfinished(file.as_ref())) {
        fs::remove_file(import.copy(file)).with_context(|| import.below_src(file))?;
    }
    let mut due = Hashes::new();
    for file in &selection.files {
        let new = hash(&original::for_copy(&import.from.join(file))?);
        if is_due(import, file, &new, hashes)? {
            due.insert(file.clone(), new);
        }
    }
    // From here on, an interruption leaves nothing that git would take, or that would pass for an edit.
    let is_exposed =
        |file: &&String| selection.held_back.contains(*file) || !import.copy(file).exists();
    out_of_git::hold_back(
        project,
        due.keys().filter(is_exposed).map(|file| import.below_src(file)),
    )?;
    record::announce(project, &import.from, &due)?;

    let new = due.keys().filter(|file| !import.copy(file).exists()).count();
    for (file, hash) in due {
        replace(import, &file)?;
        hashes.insert(file, hash);
    }
    import.report.extend((new > 0).then(|| format!("New files in {}: {new}.", folder.display())));
    for file in &selection.for_preview {
        make_private_folder(project)?;
        let copy = project.root().join(PRIVATE_ATTACHMENTS).join(import.below_src(file));
        write_copy(&import.from.join(file), &copy)?;
    }
    Ok(())
}

/// Returns whether a file is new, or only its original has changed, so that its copy gets the `new` hash.
fn is_due(import: &mut Import<'_>, file: &str, new: &str, hashes: &mut Hashes) -> Result<bool> {
    let (from, to, page) = (import.from.join(file), import.copy(file), import.below_src(file));
    if !to.exists() {
        return Ok(true);
    }
    if hash(&original::bytes(&to)?) == new {
        hashes.insert(file.into(), new.into());
    } else if is_page(file) && tree::can_list(&to) && !tree::can_list(&from) {
        let why = tree::obstacle_in(&from).unwrap_or("it is a table of contents");
        import
            .report
            .push(format!("warning: src/{page} is not replaced by its original, because {why}"));
    } else if import.is_unedited(file, hashes)? {
        return Ok(true);
    } else if hashes.get(file).is_none_or(|imported| imported != new) {
        let is_private = |file| text_in(file).is_some_and(|text| says_it_is_private(&text));
        let mark = if is_private(&to) && !is_private(&from) { " and `publish: false`" } else { "" };
        import.report.push(format!(
            "warning: src/{page} is not replaced, because it may have text that {} lacks: \
             add any such text{mark} to the original, delete the copy, and import again",
            from.display()
        ));
    }
    Ok(false)
}

fn replace(import: &mut Import<'_>, file: &str) -> Result<()> {
    let (to, page) = (import.copy(file), import.below_src(file));
    let title = || {
        shell::read_text(&to).ok().filter(|_| is_page(file)).map(|text| tree::title(&page, &text))
    };
    let (is_new, old_title) = (!to.exists(), title());
    write_copy(&import.from.join(file), &to)?;
    // Words that its author has withdrawn would otherwise stay in the sidebar.
    if let Some((old, new)) = old_title.zip(title()).filter(|(old, new)| old != new) {
        change_summary(import.project, |text| summary::retitled(text, &page, &old, &new))?;
    }
    import.report.extend((!is_new).then(|| format!("Updated src/{page}.")));
    Ok(())
}

fn write_copy(from: &Path, to: &Path) -> Result<()> {
    update(to, original::for_copy(from)?)
        .and_then(|()| fs::set_permissions(to, fs::metadata(from)?.permissions()))
        .with_context(|| format!("cannot copy {}", from.display()))
}
