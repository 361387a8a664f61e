//! Asks the owner before a new folder is listed, and remembers each refusal, so that no later import publishes that folder.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write as _};

use anyhow::{Result, ensure};
use front::project::Project;
use pages::index::public::held_back::write_private;
use pages::index::public::text_in;

use super::{listed_in, named};

/// The refused folders of `src/`, one in each line.
const RECORD: &str = "own/private/declined.txt";
/// The end of a line that stands only for the pages directly in its folder.
const ONLY_PAGES: &str = "*.md";

/// A function that decides whether these pages of a folder below `src/` are published.
pub type Ask<'a> = dyn FnMut(&str, &[&str]) -> Result<bool> + 'a;

/// Asks the owner. Any answer but a yes is a no.
pub fn in_terminal(folder: &str, pages: &[&str]) -> Result<bool> {
    print!(
        "src/{folder} is new, with these pages: {}.\nTo keep only some private, press Ctrl-C and give them `publish: false`. Publish them all? [y/N] ",
        pages.join(", ")
    );
    io::stdout().flush()?;
    let mut answer = String::new();
    ensure!(io::stdin().read_line(&mut answer)? > 0, "there was no answer, so nothing is imported");
    Ok(["y", "yes"].contains(&&*answer.trim().to_lowercase()))
}

/// Returns those of the public `pages` of `src/name` whose folders the owner has refused, now or before.
pub(super) fn declined(
    project: &Project,
    name: &str,
    pages: &BTreeSet<String>,
    ask: &mut Ask<'_>,
    report: &mut Vec<String>,
) -> Result<BTreeSet<String>> {
    let (listed, mut record) = (listed_in(project, name)?, recorded(project));
    let known: BTreeSet<_> = listed.iter().map(|page| split(page).0).collect();
    let paths = pages.iter().map(|page| format!("{name}/{page}"));
    let new: Vec<_> = paths.filter(|page| !listed.contains(page)).collect();
    let mut folders = BTreeMap::<_, Vec<_>>::new();
    for (folder, page) in new.iter().map(|page| split(page)) {
        folders.entry(folder).or_default().push(page);
    }
    let count = record.len();
    for (folder, pages) in folders.iter().filter(|entry| !known.contains(entry.0)) {
        if !is_refused(&record, folder) && !ask(folder, pages)? {
            // To refuse the loose pages of a vault is not to refuse all its folders.
            record.insert(format!("{folder}/{}", if *folder == name { ONLY_PAGES } else { "" }));
        }
    }
    if record.len() > count {
        store(project, &record)?;
    }
    let refused = new.iter().filter(|page| is_refused(&record, split(page).0));
    let refused: BTreeSet<_> = refused.map(|page| page[name.len() + 1..].to_owned()).collect();
    if !refused.is_empty() {
        report.push(format!(
            "Because you have said no to their folders, these pages stay private: {}. To be asked again, delete the folder's line in {RECORD}.",
            named(&refused)
        ));
    }
    Ok(refused)
}

/// Forgets the refusals in `src/name`.
pub(super) fn forget(project: &Project, name: &str) -> Result<()> {
    let (refused, others): (BTreeSet<_>, _) =
        recorded(project).into_iter().partition(|line| line.starts_with(&format!("{name}/")));
    if refused.is_empty() { Ok(()) } else { store(project, &others) }
}

fn split(page: &str) -> (&str, &str) {
    page.rsplit_once('/').unwrap_or_default()
}

fn is_refused(record: &BTreeSet<String>, folder: &str) -> bool {
    let folder = format!("{folder}/");
    record.contains(&format!("{folder}{ONLY_PAGES}"))
        || folder.match_indices('/').any(|(at, _)| record.contains(&folder[..=at]))
}

fn recorded(project: &Project) -> BTreeSet<String> {
    text_in(&project.root().join(RECORD)).unwrap_or_default().lines().map(String::from).collect()
}

fn store(project: &Project, record: &BTreeSet<String>) -> Result<()> {
    write_private(project, RECORD, &record.iter().flat_map(|line| [line, "\n"]).collect::<String>())
}
