//! Finds the private files that a commit has or would get. A site leaves them out, but a repository may be public too.

use std::collections::BTreeSet;

use anyhow::Result;
use front::course::is_of_the_course;
use front::project::Project;

use super::git::Commit;
use super::held_back::HeldBack;
use super::{Names, Reason, reason_for_page, text_in};

/// Returns the warnings about them, each with its remedy.
pub fn warnings(project: &Project) -> Result<Vec<String>> {
    let Some(commit) = Commit::of(&project.src())? else { return Ok(Vec::new()) };
    let (mut names, held_back) = (Names::new(project.root()), HeldBack::read(project.root())?);
    let [mut tracked, mut offered, mut unguarded] = <[BTreeSet<String>; 3]>::default();
    for file in commit.files().filter(|file| !is_of_the_course(&format!("src/{file}"))) {
        let (name, entry) = (format!("src/{file}"), held_back.entry_for(file));
        let is_private = if file.ends_with(".md") {
            let text = text_in(&project.src().join(file)).unwrap_or_default();
            entry.is_some()
                || reason_for_page(&mut names, &name, &text)? == Some(Reason::FrontMatter)
        } else {
            // An owner may well want to track a dot-file.
            entry.is_some() && names.reason(&name)? == Some(Reason::HeldBack)
        };
        if !is_private || !project.src().join(file).exists() {
            continue;
        }
        let shown = format!("src/{}", entry.unwrap_or(file));
        if commit.tracks(file) {
            tracked.insert(shown.clone());
        } else if entry.is_some() {
            offered.insert(name);
        }
        unguarded.extend(entry.is_none().then_some(shown));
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
    if !unguarded.is_empty() {
        warnings.push(format!(
            "warning: `git add` would commit these private pages: {}. Keep them in a folder below src/, and run `cargo book import src/FOLDER`, which makes git ignore them.",
            list(&unguarded)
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

/// Returns a path as a word that neither a shell nor git takes for a pattern.
fn argument(path: &str) -> String {
    let magic = if path.contains(['*', '?', '[', '\\']) { ":(literal)" } else { "" };
    let word = format!("{magic}{path}");
    shlex::try_quote(&word).map_or_else(|_| word.clone(), Into::into)
}
