//! Tells the owner what a build has left out, and which files it has published that they may not expect.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use anyhow::{Context as _, Result};
use snippets::run_buttons::FOLDER;

use super::stage::Written;
use crate::index::outline::Outline;
use crate::index::public::{Files, Publication, exposed};
use crate::index::withheld::Withheld;

/// The greatest number of files that one line names.
const NAMED: usize = 8;
/// The file with the whole lists, in the folder of all build results.
const FILE: &str = "left-out.txt";

/// Decides on the files that go with these pages.
pub fn files(outline: &Outline<'_>, withheld: &Withheld) -> Result<Files> {
    let written = Written::read(outline.cache().project());
    let folder = format!("{FOLDER}/");
    Files::of(outline, withheld, &|file| {
        file.strip_prefix(&folder).is_some_and(|it| written.has(it))
    })
}

/// Returns the last lines of a build, of which there are none for the course as it is shipped.
pub fn report(publication: &Publication, files: &Files) -> Result<String> {
    let mut lists = BTreeMap::<String, Vec<&String>>::new();
    for (file, reason) in publication.private.iter().chain(&files.private) {
        lists.entry(format!("Left out {}", reason.in_words())).or_default().push(file);
    }
    lists.insert("Published, although no page uses them".into(), files.unused.iter().collect());
    lists.insert(
        "Published only because a public page uses them".into(),
        files.rescued.iter().collect(),
    );
    lists.insert(
        "Published, although only other pages beside them say `publish: true` or the like".into(),
        files.unselected.iter().collect(),
    );
    lists.insert(
        "Published, although git ignores the link that leads to them".into(),
        files.linked.iter().collect(),
    );
    lists.retain(|_, list| !list.is_empty());

    let mut report = String::new();
    let mut whole = String::new();
    for (title, list) in &lists {
        report += &format!("{title}: {}\n", brief(list.iter().copied()));
        whole += &format!("{title}:\n");
        whole.extend(list.iter().flat_map(|file| ["  src/", file, "\n"]));
    }
    let file = publication.project.target().join(FILE);
    fs::write(&file, whole).context(FILE)?;
    if lists.values().any(|list| list.len() > NAMED) {
        report += &format!("The whole lists are in {}.\n", file.display());
    }
    report.extend(
        exposed::warnings(&publication.project)?.iter().flat_map(|warning| [warning, "\n"]),
    );
    Ok(report)
}

/// Names the first of these files below `src/`, and counts the others.
pub(super) fn brief<'a>(files: impl Iterator<Item = &'a String>) -> String {
    let files: Vec<_> = files.collect();
    // A dot folder is named as a whole only where the line would get too long.
    let shortened =
        files.iter().map(|file| if files.len() > NAMED { Files::reported(file) } else { file });
    let names = Vec::from_iter(shortened.collect::<BTreeSet<_>>());
    let first = names[..names.len().min(NAMED)].join(", src/");
    match names.len().saturating_sub(NAMED) {
        0 => format!("src/{first}"),
        more => format!("src/{first} and {more} more"),
    }
}
