//! Finds where git and the site disagree: private files that a commit has or would get, and published
//! files that a clone would lack.

use std::collections::BTreeSet;

use anyhow::Result;
use front::project::Project;

use super::git::Commit;
use super::held_back::HeldBack;
use super::site::is_shipped;
use super::{Names, marked};

/// Returns the warnings about private files, each with its remedy.
pub fn warnings(project: &Project) -> Result<Vec<String>> {
    let mut private = HeldBack::read(project.root())?.paths;
    private.extend(marked::read(project.root()).all().iter().cloned());
    if private.all().is_empty() {
        return Ok(Vec::new());
    }
    let Some(commit) = Commit::of(&project.src())? else { return Ok(Vec::new()) };
    let [mut tracked, mut offered] = <[BTreeSet<String>; 2]>::default();
    for file in commit.files().filter(|file| project.src().join(file).exists()) {
        // An owner may well want to track a dot-file.
        let is_dotted = file.contains("/.") && !file.ends_with(".md");
        match private.entry_for(file).filter(|_| !is_dotted) {
            Some(entry) if commit.tracks(file) => tracked.insert(format!("src/{entry}")),
            Some(_) => offered.insert(format!("src/{file}")),
            None => continue,
        };
    }
    let list = |files: &BTreeSet<String>| files.iter().cloned().collect::<Vec<_>>().join(", ");
    let mut warnings = Vec::new();
    if !tracked.is_empty() {
        warnings.push(format!(
            "warning: git tracks these private files, so all who can read your repository can read them, and a fork on GitHub is public: {}. \
             This command keeps the files, and takes them out of your next commit, but not out of earlier ones:\n    git rm -r --cached --force -- {}",
            list(&tracked),
            tracked.iter().map(|file| argument(file)).collect::<Vec<_>>().join(" ")
        ));
    }
    if !offered.is_empty() {
        warnings.push(format!(
            "warning: `git add` would commit these private files, because a rule with `!` in a .gitignore asks for them: {}. Remove that rule.",
            list(&offered)
        ));
    }
    Ok(warnings)
}

/// Returns a warning if git ignores any of these `published` files below `src/`.
pub fn of_ignored<'a>(
    project: &Project,
    published: impl IntoIterator<Item = &'a String>,
) -> Result<Option<String>> {
    let (mut names, mut ignored) = (Names::new(project.root()), Vec::new());
    for name in
        published.into_iter().filter(|file| !is_shipped(file)).map(|file| format!("src/{file}"))
    {
        if names.is_ignored(&name)? {
            ignored.push(argument(&name));
        }
    }
    Ok((!ignored.is_empty()).then(|| {
        format!(
            "warning: the site has files that git ignores, so a clone cannot publish them. \
             If they are public, add them:\n    git add --force -- {}",
            ignored.join(" ")
        )
    }))
}

/// Returns a path as a word that neither a shell nor git takes for a pattern.
fn argument(path: &str) -> String {
    let magic = if path.contains(['*', '?', '[', '\\']) { ":(literal)" } else { "" };
    let word = format!("{magic}{path}");
    shlex::try_quote(&word).map_or_else(|_| word.clone(), Into::into)
}
