//! Lists the things that a copy with hidden solutions publishes, and of which only the owner knows whether they are secret.

use std::fs;

use anyhow::{Context as _, Result};
use front::course::is_of_the_course;
use front::project::Project;

use crate::index::withheld::Withheld;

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
