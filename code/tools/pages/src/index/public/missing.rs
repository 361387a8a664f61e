//! Creates the pages that SUMMARY.md lists and `src/` lacks, as mdBook would if it read that folder.

use std::fs::{self, File};
use std::io::Write as _;

use anyhow::{Context as _, Error, Result, bail};
use front::course::{KEPT_FROM_GIT, item_in, listed_entries};
use front::project::Project;
use notes::problem::Problem;

use super::held_back::HeldBack;
use super::{git, marked};

/// Creates each such page with its title, unless it is a private one that this clone lacks.
pub fn create_pages(project: &Project) -> Result<()> {
    for entry in listed_entries(project).map_err(Error::msg)? {
        let Some(page) = entry.page.filter(|page| !project.src().join(page).exists()) else {
            continue;
        };
        if is_private(project, &page)? {
            marked::note_lacking(project, vec![page])?;
            continue;
        }
        if !page.ends_with(".md") || !may_create(project) {
            let what = format!("there is no page src/{page}: correct its path, or create it");
            bail!(Problem::at("src/SUMMARY.md", entry.line, what));
        }
        // Once it is committed, an empty page would overwrite the real one in the clone that has it.
        if is_in_last_commit(project, &page)? {
            let what = format!(
                "there is no page src/{page}, although the last commit lists it: restore or create it, or remove this line. \
                 If it is a private page of another clone, commit {KEPT_FROM_GIT} there"
            );
            bail!(Problem::at("src/SUMMARY.md", entry.line, what));
        }
        let file = project.src().join(&page);
        fs::create_dir_all(file.with_file_name(""))
            .and_then(|()| File::create_new(&file))
            .and_then(|mut file| writeln!(file, "# {}", entry.title))
            .with_context(|| format!("src/SUMMARY.md:{}: cannot create src/{page}", entry.line))?;
        eprintln!("note: created src/{page}, which line {} of SUMMARY.md lists", entry.line);
    }
    Ok(())
}

/// Returns whether SUMMARY.md has listed a page since the last commit, or longer.
fn is_in_last_commit(project: &Project, page: &str) -> Result<bool> {
    let summary = git::last_committed(&project.src(), "SUMMARY.md")?;
    Ok(summary.lines().any(|line| item_in(line).flatten().is_some_and(|listed| listed == page)))
}

fn is_private(project: &Project, page: &str) -> Result<bool> {
    let is_held_back = HeldBack::read(project.root())?.entry_for(page).is_some();
    Ok(is_held_back || git::has_rule_for(&project.src(), page)?)
}

/// Reads `create-missing` in book.toml. mdBook reports a file that cannot be read.
fn may_create(project: &Project) -> bool {
    let text = shell::read_text(project.root().join("book.toml")).unwrap_or_default();
    let book: toml::Table = text.parse().unwrap_or_default();
    let setting = book.get("build").and_then(|build| build.get("create-missing"));
    setting.and_then(toml::Value::as_bool).unwrap_or(true)
}
