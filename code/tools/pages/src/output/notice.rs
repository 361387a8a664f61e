//! Lists the things that a copy with hidden solutions publishes, and of which only the owner knows whether they are secret.

use std::fs;
use std::process::Command;

use anyhow::{Context as _, Result};
use front::course::is_of_the_course;
use front::project::Project;

use crate::index::withheld::Withheld;
use crate::output::beside::Written;

/// The titles of the folds that come with the course. Any other fold in a lesson is the owner's.
const COURSE_FOLDS: &str = include_str!("course-folds.txt");
/// The greatest number of lines that are printed for one kind of thing.
const PRINTED: usize = 10;
/// The file for lists that are longer, in the folder of all build results.
const FILE: &str = "published.txt";

/// Returns the notice, which is empty for the course as it is shipped.
pub(crate) fn text(project: &Project, withheld: &Withheld) -> Result<String> {
    let lists = [
        ("folds, which are not marked as solutions or hints", own_folds(withheld)),
        ("pages, to which only solutions link", withheld.linked_pages()),
        ("files, which git ignores", ignored(project, withheld)),
    ];
    let (mut brief, mut whole) = (String::new(), String::new());
    for (what, list) in lists.iter().filter(|(_, list)| !list.is_empty()) {
        let first = |count: usize| {
            format!("note: the site publishes these {what}:\n  {}\n", list[..count].join("\n  "))
        };
        brief += &first(list.len().min(PRINTED));
        whole += &first(list.len());
        if list.len() > PRINTED {
            let file = project.name_of(&project.target().join(FILE));
            brief += &format!("  and {} more, see {file}\n", list.len() - PRINTED);
        }
    }
    if brief != whole {
        fs::write(project.target().join(FILE), whole).context(FILE)?;
    }
    Ok(brief)
}

pub(crate) fn own_folds(withheld: &Withheld) -> Vec<String> {
    let own = withheld.folds.iter().filter(|(page, fold)| {
        !(is_of_the_course(page) && COURSE_FOLDS.lines().any(|title| title == fold.what))
    });
    own.map(|(_, fold)| fold.to_string()).collect()
}

/// Returns the published files that git ignores. Without git or a repository, no file is ignored.
fn ignored(project: &Project, withheld: &Withheld) -> Vec<String> {
    let mut git = Command::new("git");
    // In a hook, this variable may name another repository.
    git.env_remove("GIT_DIR");
    git.args(["ls-files", "-z", "--others", "--ignored", "--exclude-standard", "src"]);
    let names = git.current_dir(project.root()).output().map(|it| it.stdout).unwrap_or_default();
    let (removed, written) = (withheld.files(project), Written::read(project));
    let is_copied = |file: &str| {
        !file.ends_with(".md")
            && !removed.contains(file)
            && !file.strip_prefix("bundles/").is_some_and(|name| written.has(name))
    };
    let is_published =
        |file: &&str| withheld.shows(file) || file.strip_prefix("src/").is_some_and(is_copied);
    String::from_utf8_lossy(&names).split('\0').filter(is_published).map(str::to_owned).collect()
}
