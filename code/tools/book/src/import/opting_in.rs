//! Sorts the pages of a folder by the signs that they and their tool give: which opt in, which the tool
//! would not publish, and which are or look private.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context as _, Result};
use front::project::Project;
use notes::dialects::FrontMatter;
use pages::index::public::{Names, reason_for_page, text_in};
use shell::update;

use super::record::{self, Hashes};
use super::settings::Settings;
use super::{Import, doubts, files_below, is_page, named, names_anew, sites, tree};

/// The folders of `src/` whose pages opt in, one in each line. Without this record, withdrawing a folder's last public
/// page would publish all its others.
const RECORD: &str = "own/opting-in.txt";

/// The pages of an imported folder. Each is in one list.
#[derive(Default)]
pub(super) struct Signs {
    /// Those that are private by their front matter or their path.
    pub(super) private: BTreeSet<String>,
    /// Those that their tool would not publish, by its settings or by their dates.
    pub(super) excluded: BTreeSet<String>,
    /// Those that do not opt in, although the notes are published by selection.
    pub(super) unselected: BTreeSet<String>,
    /// Those that look private.
    pub(super) doubtful: BTreeSet<String>,
    /// All others, each with whether it opts in.
    pub(super) open: BTreeMap<String, bool>,
}

impl Signs {
    /// Reads the originals. If the owner has said yes to all of them, a selection does not count.
    pub(super) fn read(import: &Import<'_>, is_for_all: bool) -> Result<Self> {
        let Import { project, from, name, .. } = import;
        let (mut names, start) = if import.is_inside {
            (names_anew(project, name)?, format!("src/{name}/"))
        } else {
            (Names::new(from), String::new())
        };
        let (mut signs, mut pages) = (Self::default(), Vec::new());
        for page in files_below(from, &mut Vec::new())?.into_iter().filter(|file| is_page(file)) {
            let text = text_in(&from.join(&page)).unwrap_or_default();
            if reason_for_page(&mut names, &format!("{start}{page}"), &text)?.is_some() {
                signs.private.insert(page);
            } else {
                pages.push((page, FrontMatter::of(&text), text));
            }
        }
        let settings = Settings::of(from);
        let some_opt_in = pages.iter().any(|(_, front_matter, _)| front_matter.opts_in());
        let selects =
            !is_for_all && (settings.select() || some_opt_in || recorded(project).contains(name));
        note(project, name, selects)?;
        for (page, front_matter, text) in pages {
            let opts_in = front_matter.opts_in();
            // The book's table of contents is no page, so the report need not name it.
            let is_left_out = import.books.iter().any(|book| book.leaves_out(&page))
                && tree::can_list(&from.join(&page));
            let is_selected = opts_in || settings.include(&page);
            if sites::is_unpublished(from, &page, &front_matter)
                || settings.exclude(&page) && !opts_in
                || is_left_out
            {
                signs.excluded.insert(page);
            } else if selects && !is_selected {
                signs.unselected.insert(page);
            } else if !opts_in && doubts::looks_private(from, &page, &text) {
                signs.doubtful.insert(page);
            } else {
                signs.open.insert(page, is_selected);
            }
        }
        Ok(signs)
    }

    /// Adds the pages that the owner has written among the copies.
    pub(super) fn add_own_pages(&mut self, import: &Import<'_>, hashes: &Hashes) -> Result<()> {
        let mut names = names_anew(import.project, &import.name)?;
        let copies = record::all_copies(import.project)?;
        for page in import.copies()?.into_iter().filter(|file| is_page(file)) {
            if hashes.contains_key(&page)
                || copies.contains(&import.below_src(&page))
                || import.from.join(&page).exists()
            {
                continue;
            }
            let text = text_in(&import.copy(&page)).unwrap_or_default();
            let name = format!("src/{}", import.below_src(&page));
            if reason_for_page(&mut names, &name, &text)?.is_none()
                && !doubts::looks_private(&import.from, &page, &text)
            {
                self.open.insert(page, false);
            }
        }
        Ok(())
    }

    /// Returns the lines that say which pages stay private and why, given the `listed` ones.
    pub(super) fn report(&self, listed: &BTreeSet<String>) -> Vec<String> {
        const OPT_IN: &str =
            "give it `publish: true`, or `public:: true` in Logseq, and import again";
        let by_selection = format!("{OPT_IN}. With --all, it needs no such mark");
        let by_tool =
            "change its date, that tool's settings or the mdBook's SUMMARY.md, and import again";
        let by_hand = "list it in SUMMARY.md, and import again";
        let mut lines = Vec::new();
        for (pages, why, how) in [
            (&self.excluded, "their tool would not publish them", by_tool),
            (&self.unselected, "these notes mark their public pages", &by_selection),
            (&self.doubtful, "they look like drafts, private notes or conflict copies", by_hand),
        ] {
            let (kept, held_back) = (pages & listed, pages - listed);
            if !kept.is_empty() {
                lines.push(format!(
                    "warning: these pages may be private, because {why}: {}. They stay public, because SUMMARY.md lists them. To make one private, put `publish: false` into front matter above its title, or `public:: false` in Logseq.",
                    named(&kept)
                ));
            }
            if !held_back.is_empty() {
                let pages = named(&held_back);
                lines.push(format!(
                    "Because {why}, these pages stay private: {pages}. To publish one, {how}."
                ));
            }
        }
        lines
    }
}

fn recorded(project: &Project) -> BTreeSet<String> {
    text_in(&project.root().join(RECORD)).unwrap_or_default().lines().map(String::from).collect()
}

/// Notes whether the pages of `src/name` opt in.
fn note(project: &Project, name: &str, selects: bool) -> Result<()> {
    let mut names = recorded(project);
    let has_changed = if selects { names.insert(name.into()) } else { names.remove(name) };
    if has_changed {
        let text: String = names.iter().map(|name| format!("{name}\n")).collect();
        update(&project.root().join(RECORD), text).context(RECORD)?;
    }
    Ok(())
}
