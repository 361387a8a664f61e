//! Follows renamed pages, so that each keeps its line in SUMMARY.md and the edits of its copy.

use std::collections::BTreeSet;
use std::fs;

use anyhow::{Context as _, Result};
use pages::index::public::text_in;

use super::opting_in::Signs;
use super::record::{Hashes, hash};
use super::{
    Import, change_summary, is_page, original, out_of_git, questions, read_summary, summary, tree,
};

/// A copy that has no original, and an original that has no copy.
type Pair = (String, String);

/// Renames the copies of renamed originals. Returns the originals whose copies the owner has renamed
/// instead, and takes them out of the `signs`.
pub(super) fn follow(
    import: &mut Import<'_>,
    signs: &mut Signs,
    hashes: &mut Hashes,
) -> Result<BTreeSet<String>> {
    let (contents, mut moved_here) = (read_summary(import.project)?, BTreeSet::new());
    for (orphan, page) in pairs(import, signs, hashes)? {
        let is_open = signs.open.contains_key(&page) && !questions::has_refused(import, &page);
        if hashes.contains_key(&page) && !hashes.contains_key(&orphan) {
            let (old, new) = (import.below_src(&page), import.below_src(&orphan));
            import.report.push(format!(
                "warning: src/{old} is not copied again, because it seems to be src/{new} now: rename the original too"
            ));
            signs.open.remove(&page);
            moved_here.insert(page);
        } else if is_open || !summary::names(&contents, &import.below_src(&orphan)) {
            // Otherwise its line in SUMMARY.md would publish a private original and its name.
            rename(import, &orphan, &page, hashes)?;
        }
    }
    Ok(moved_here)
}

/// Pairs copies with originals, wherever the match is unambiguous.
fn pairs(import: &Import<'_>, signs: &Signs, hashes: &Hashes) -> Result<Vec<Pair>> {
    let mut orphans = import.copies()?;
    orphans.retain(|file| is_page(file) && !import.from.join(file).exists());
    let copies = orphans.iter().map(|orphan| original::bytes(&import.copy(orphan)));
    let (copies, listed) = (copies.collect::<Result<Vec<_>>>()?, import.listed()?);
    let (mut equal, mut similar) = (Vec::new(), Vec::new());
    let held_back = [&signs.excluded, &signs.unselected, &signs.doubtful].into_iter().flatten();
    for page in signs.open.keys().chain(held_back).filter(|_| !orphans.is_empty()) {
        let file = import.from.join(page);
        if import.copy(page).exists() || !tree::can_list(&file) || tree::is_unspellable(page) {
            continue;
        }
        let new = original::for_copy(&file)?;
        for (orphan, copy) in orphans.iter().zip(&copies).filter(|_| !new.is_empty()) {
            let imported = hashes.get(orphan);
            // A similar page may be another note, which must not be listed without a yes. So an
            // unedited copy is withdrawn instead, which loses nothing.
            let is_withdrawn = listed.contains(orphan) && imported == Some(&hash(copy));
            if *copy == new || imported == Some(&hash(&new)) {
                equal.push((orphan.clone(), page.clone()));
            } else if imported.is_some() != hashes.contains_key(page)
                && !is_withdrawn
                && is_similar(copy, &new)
            {
                similar.push((orphan.clone(), page.clone()));
            }
        }
    }
    let rivals = |all: &[Pair], (orphan, page): &Pair| {
        all.iter().filter(|other| other.0 == *orphan || other.1 == *page).count()
    };
    similar.retain(|pair| rivals(&equal, pair) == 0);
    let all = [equal, similar].concat();
    Ok(all.iter().filter(|pair| rivals(&all, pair) == 1).cloned().collect())
}

/// Moves a copy, with any edits, to the new name of its original.
fn rename(import: &mut Import<'_>, orphan: &str, page: &str, hashes: &mut Hashes) -> Result<()> {
    let (old, new) = (import.below_src(orphan), import.below_src(page));
    out_of_git::hold_back(import.project, [new.clone()])?;
    if !import.listed()?.contains(orphan) {
        questions::follow(import, orphan, page)?;
    }
    fs::create_dir_all(import.copy(page).with_file_name(""))
        .and_then(|()| fs::rename(import.copy(orphan), import.copy(page)))
        .with_context(|| format!("cannot rename src/{old}"))?;
    // The old name may have been the page's heading too, and then that is still its title.
    let text = text_in(&import.copy(page)).unwrap_or_default();
    let (by_name, title) = (tree::title(&new, ""), tree::title(&new, &text));
    change_summary(import.project, |text| {
        summary::retitled(&summary::renamed(text, &old, &new), &new, &by_name, &title)
    })?;
    // A page that is merely similar may be a different note, so it must not replace the copy.
    let original = hash(&original::for_copy(&import.from.join(page))?);
    let imported = hashes.remove(orphan).filter(|imported| *imported == original);
    hashes.insert(page.into(), imported.unwrap_or_default());
    import.report.push(format!("Renamed src/{old} to src/{new}."));
    Ok(())
}

/// Returns whether the lines that two pages share make up more than half of each.
pub(super) fn is_similar(a: &[u8], b: &[u8]) -> bool {
    let [ours, theirs] =
        [a, b].map(|page| page.split(|byte| *byte == b'\n').collect::<BTreeSet<_>>());
    2 * ours.intersection(&theirs).map(|line| line.len()).sum::<usize>() > a.len().max(b.len())
}
