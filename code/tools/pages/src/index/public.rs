//! Decides what is public.
//!
//! A site has the listed public pages, the files that these use, our own scripts, and the files that
//! book.toml names. Nothing else below `src/` gets there.
//!
//! | question | answer in |
//! | --- | --- |
//! | which pages are public? | [`Publication`] |
//! | which files does a page use? | `uses` |
//! | which files does the site get? | `site` |
//! | which files go with private pages, so that git must not get them? | [`Files`] |
//! | which file does a link to a folder mean? | [`linked_folder`] |
//! | how is git told? | [`held_back`] for imported notes, and [`marked`] for all others |
//! | what must git never ignore? | `history` |
//! | how does a page get into the private folder? | [`moving`] |

pub mod doubts;
pub mod exposed;
mod files;
pub(crate) mod folder;
mod git;
pub mod held_back;
mod history;
#[cfg(test)]
mod history_tests;
mod ignored;
mod inventory;
pub mod linked_folder;
pub mod marked;
pub mod missing;
pub mod moving;
mod names;
mod rules;
pub(crate) mod site;
#[cfg(test)]
mod tests;
pub mod uncommitted;
pub(crate) mod uses;

use std::collections::BTreeMap;

use anyhow::{Error, Result};
use front::course::{is_of_the_course, listed_pages};
use front::project::Project;
use notes::dialects::FrontMatter;
use notes::marks::Marks;
use notes::problem::Problem;

use super::imported::Imported;
use super::outline::Outline;
pub use crate::paths::text_in;
pub use files::Files;
pub use git::Commit;
pub use history::Committed;
pub use inventory::Inventory;
pub use names::Names;
pub use rules::has_rules_among_pages;
pub use uses::{attachments, read_for};

/// Why a page is private, or why an import leaves a file behind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reason {
    /// It is in `src/private`.
    Folder,
    /// Its front matter says so, or may say so.
    FrontMatter,
    /// Git ignores it.
    Ignored,
    /// An import has held it back.
    HeldBack,
    /// Its name or that of a folder around it begins with a dot.
    Dot,
    /// It is a conflict copy or an old version.
    Backup,
}

impl Reason {
    /// Returns the words that follow "left out".
    pub fn in_words(self) -> &'static str {
        match self {
            Self::Folder => "because it is in the private folder",
            Self::FrontMatter => "because of front matter",
            Self::Ignored => "because of git's ignore rules",
            Self::HeldBack => "until an import makes it public",
            Self::Dot => "because of a dot in the name",
            Self::Backup => "as backups or other versions",
        }
    }
}

/// The decision on the pages that SUMMARY.md lists.
pub struct Publication {
    /// The notebook without its private pages.
    pub project: Project,
    /// The private pages, by their paths below `src/`.
    pub private: BTreeMap<String, Reason>,
    /// The doubts that no public page reports.
    doubts: Vec<Problem>,
}

impl Publication {
    /// Reads the front matter of the pages, and the rules of Git.
    pub fn of(project: &Project) -> Result<Self> {
        Self::with(project, &mut Names::new(project.root()))
    }

    /// Like [`Publication::of`], but by these rules.
    pub fn with(project: &Project, names: &mut Names) -> Result<Self> {
        Imported::read(project)?;
        Marks::read(project)?;
        let mut private = BTreeMap::new();
        let mut doubts = Vec::from_iter(doubts::of_summary(project));
        for page in listed_pages(project).map_err(Error::msg)? {
            let name = format!("src/{page}");
            // Whoever reads the page next reports that it is missing.
            let text = shell::read_text(project.root().join(&name)).unwrap_or_default();
            let reason = reason_for_page(names, &name, &text)?;
            if reason == Some(Reason::FrontMatter) {
                doubts.extend(doubts::of_front_matter(&name, &text));
            } else if reason.is_none() {
                doubts.extend(doubts::of_title(project, &name, &text));
            }
            private.extend(reason.map(|reason| (page, reason)));
        }
        Ok(Self {
            project: project.without_pages(private.keys().cloned().collect()),
            private,
            doubts,
        })
    }

    /// Returns the notebook with only the owner's pages that are public by these rules, and that can be read.
    pub fn own_pages(project: &Project, names: &mut Names) -> Result<Project> {
        let private = Self::with(project, names)?.private.into_keys().collect();
        Ok(Self::readable_own_pages(project)?.without_pages(private))
    }

    /// Returns the notebook with only the owner's pages that can be read, be they public or not.
    pub(crate) fn readable_own_pages(project: &Project) -> Result<Project> {
        let is_unread = |page: &String| {
            is_of_the_course(&format!("src/{page}")) || text_in(&project.src().join(page)).is_none()
        };
        let listed = listed_pages(project).map_err(Error::msg)?;
        Ok(project.without_pages(listed.into_iter().filter(is_unread).collect()))
    }

    /// Reads the public pages, with or without their `solutions`. Fails if it is in doubt what is public.
    pub fn outline(&self, solutions: bool) -> Result<Outline<'_>> {
        let outline = Outline::kept(&self.project, solutions)?;
        self.refuse_doubts(&outline)?;
        Ok(outline)
    }

    pub(crate) fn refuse_doubts(&self, outline: &Outline<'_>) -> Result<()> {
        let of_pages = outline.pages.values().flat_map(|facts| &facts.doubts);
        // Git's rules are no part of a page's kept facts, so they are applied here.
        let (mut names, mut of_parts) = (Names::new(self.project.root()), Vec::new());
        for (page, facts) in outline.pages.iter().filter(|(_, facts)| facts.doubts.is_empty()) {
            of_parts.extend(doubts::of_parts(&mut names, page, &facts.parts)?);
        }
        Problem::refuse(self.doubts.iter().chain(of_pages).chain(&of_parts))
    }
}

/// Returns why the page with this name and this text is private, if it is. A page in doubt counts as private.
pub fn reason_for_page(names: &mut Names, name: &str, text: &str) -> Result<Option<Reason>> {
    // An owner's rule such as `index.md` must not hide a page of the course.
    let by_name = if is_of_the_course(name) { None } else { names.reason(name)? };
    Ok(by_name.or(says_it_is_private(text).then_some(Reason::FrontMatter)))
}

/// Returns whether the front matter of a page keeps it private, or may be meant to.
pub fn says_it_is_private(text: &str) -> bool {
    FrontMatter::of(text).is_private().unwrap_or(true)
}
