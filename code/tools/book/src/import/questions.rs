//! Asks the owner before a page is listed, and remembers each refusal, so that no later import publishes
//! that page.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use anyhow::{Result, ensure};
use front::project::Project;
use pages::index::public::held_back::write_private;
use pages::index::public::text_in;

use super::{Import, listed_in, named, read_summary, summary, tree};

/// The refused folders and pages of `src/`, one in each line.
const RECORD: &str = "own/private/declined.txt";
/// The end of a line that stands only for the pages directly in its folder.
const ONLY_PAGES: &str = "*.md";

/// A function that decides whether these pages of a folder below `src/` are published.
pub type Ask<'a> = dyn FnMut(&str, &[&str]) -> Result<bool> + 'a;

/// The source of a yes for the new pages that do not opt in.
pub enum Consent<'a> {
    /// The owner is asked about each folder.
    Asked(&'a mut Ask<'a>),
    /// The owner says yes to all that they have not refused before.
    All,
    /// Nobody can be asked, so these pages stay private.
    Nobody,
}

/// Asks the owner, also if the output goes into a pipe. Any answer but a yes is a no.
pub fn in_terminal(folder: &str, pages: &[&str]) -> Result<bool> {
    eprint!(
        "These pages are new in src/{folder}: {}.\nTo keep only some private, press Ctrl-C and give them `publish: false`. Publish them all? [y/N] ",
        pages.join(", ")
    );
    let mut answer = String::new();
    ensure!(io::stdin().read_line(&mut answer)? > 0, "there was no answer, so no page is added");
    Ok(["y", "yes"].contains(&&*answer.trim().to_lowercase()))
}

/// Returns those of the `new` pages that may be listed. Each comes with whether it opts in.
pub(super) fn accepted(
    import: &mut Import<'_>,
    new: &BTreeMap<String, bool>,
    mut consent: Consent<'_>,
) -> Result<BTreeSet<String>> {
    let (project, old) = (import.project, recorded(import.project));
    let mut record = old.clone();
    let [mut accepted, mut refused, mut unanswered] = <[BTreeSet<String>; 3]>::default();
    for (folder, mut pages) in by_folder(import, new.keys())? {
        let is_refused = |page: &mut String| is_refused(&record, &import.below_src(page));
        refused.extend(pages.extract_if(.., is_refused));
        accepted.extend(pages.extract_if(.., |page| new[page]));
        let names: Vec<_> = pages.iter().map(|page| split(page).1).collect();
        match &mut consent {
            _ if pages.is_empty() => {}
            Consent::All => accepted.extend(pages),
            Consent::Nobody => unanswered.extend(pages),
            Consent::Asked(ask) => {
                if ask(&folder, &names)? {
                    accepted.extend(pages);
                } else {
                    record.extend(refusal(import, &folder, &names)?);
                    refused.extend(pages);
                }
            }
        }
    }
    if record != old {
        store(project, &record)?;
    }
    if !refused.is_empty() {
        import.report.push(format!(
            "Because you have said no, these pages stay private: {}. To be asked again, delete their lines in {RECORD}.",
            named(&refused)
        ));
    }
    if !unanswered.is_empty() {
        import.report.push(format!(
            "Because there is no terminal in which to ask you, these pages stay private: {}. To publish them, import again in a terminal, or with --all.",
            named(&unanswered)
        ));
    }
    Ok(accepted)
}

/// Groups those of the pages that a yes would list, by their folders below `src/`.
fn by_folder<'a>(
    import: &Import<'_>,
    pages: impl Iterator<Item = &'a String>,
) -> Result<BTreeMap<String, Vec<String>>> {
    let (contents, mut folders) = (read_summary(import.project)?, BTreeMap::<_, Vec<_>>::new());
    for page in pages {
        let (path, original) = (import.below_src(page), import.from.join(page));
        let file = if original.exists() { original } else { import.copy(page) };
        if !summary::names(&contents, &path)
            && tree::can_list(&file)
            && !tree::is_unspellable(&path)
        {
            folders.entry(split(&path).0.to_owned()).or_default().push(page.clone());
        }
    }
    Ok(folders)
}

/// Returns the lines that record a no to these pages. It holds for a whole folder if that is new.
fn refusal(import: &Import<'_>, folder: &str, names: &[&str]) -> Result<Vec<String>> {
    Ok(if listed_in(import.project, folder)?.is_empty() {
        // To refuse the loose pages of a vault is not to refuse all its folders.
        vec![format!("{folder}/{}", if folder == import.name { ONLY_PAGES } else { "" })]
    } else {
        names.iter().map(|name| format!("{folder}/{name}")).collect()
    })
}

/// Returns whether the owner has said no to a page of this import, or to a folder around it.
pub(super) fn has_refused(import: &Import<'_>, page: &str) -> bool {
    is_refused(&recorded(import.project), &import.below_src(page))
}

/// Makes a no to a page hold for its `new` path too.
pub(super) fn follow(import: &Import<'_>, old: &str, new: &str) -> Result<()> {
    if !has_refused(import, old) || has_refused(import, new) {
        return Ok(());
    }
    let mut record = recorded(import.project);
    record.insert(import.below_src(new));
    store(import.project, &record)
}

fn store(project: &Project, record: &BTreeSet<String>) -> Result<()> {
    write_private(project, RECORD, &record.iter().flat_map(|line| [line, "\n"]).collect::<String>())
}

fn split(page: &str) -> (&str, &str) {
    page.rsplit_once('/').unwrap_or(("", page))
}

pub(super) fn is_refused(record: &BTreeSet<String>, page: &str) -> bool {
    record.contains(page)
        || record.contains(&format!("{}/{ONLY_PAGES}", split(page).0))
        || page.match_indices('/').any(|(at, _)| record.contains(&page[..=at]))
}

pub(super) fn recorded(project: &Project) -> BTreeSet<String> {
    text_in(&project.root().join(RECORD)).unwrap_or_default().lines().map(String::from).collect()
}
