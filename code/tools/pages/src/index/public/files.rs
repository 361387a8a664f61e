//! Finds the files that go with private pages, so that git must not get them. All paths are relative
//! to `src/`.
//!
//! A site needs no such search, because it gets only what its pages use. But `git add --all` takes
//! whatever it is not told to ignore.

use std::collections::BTreeSet;

use anyhow::Result;
use front::course::{PRIVATE_FOLDER, is_of_the_course};
use front::project::Project;
use notes::document::Document;
use notes::page::Page;

use super::site::is_shipped;
use super::uses::Uses;
use super::{Inventory, Names, Publication, Reason, reason_for_page};
use crate::index::exercises::{Code, Exercises};
use crate::index::outline::Outline;
use crate::paths::{folded, text_in};

/// The decision on an owner's files. Markdown counts among them only if a page includes it.
#[derive(Debug, Default)]
pub struct Files {
    /// Those that go with private text, and that no public page needs.
    pub private: BTreeSet<String>,
    /// Those that are not private, although no public page needs them, and the pages that are neither private nor listed.
    pub(super) unused: BTreeSet<String>,
    /// The files outside `src/` that only private text uses, from the root of the notebook.
    pub(super) only_for_private_text: BTreeSet<String>,
    /// The code of the public exercises. Its paths begin at the root of the notebook.
    pub code: Code,
}

impl Files {
    /// Decides by these rules, without reading the course.
    pub fn of_owner(project: &Project, names: &mut Names) -> Result<Self> {
        Self::of(&Outline::read(&Publication::own_pages(project, names)?, true)?, names, &[].into())
    }

    /// Decides for an `outline` of the public pages, which must have their solutions. The files
    /// that were private `before` stay so until a public page needs them, even if their page is gone.
    pub(super) fn of(
        outline: &Outline<'_>,
        names: &mut Names,
        before: &BTreeSet<String>,
    ) -> Result<Self> {
        let Inventory { pages, mut files, .. } =
            Inventory::of(&outline.cache().project().src(), "");
        files.retain(|file| !is_shipped(file) && !file.starts_with(PRIVATE_FOLDER));
        if files.is_empty() && pages.iter().all(|page| outline.pages.contains_key(page)) {
            return Ok(Self::default());
        }
        let users = Users::of(outline, &pages, names)?;
        let code = users.code(names, &files, before)?;
        let Uses { public, private: of_private_text, included, .. } = &users.uses;
        files.retain(|file| {
            let name = format!("src/{file}");
            let lists = [public, &code.sources, &code.required, &code.named];
            !lists.iter().any(|list| list.contains(&name))
        });
        let (mut private, mut unused): (BTreeSet<_>, BTreeSet<_>) =
            files.into_iter().partition(|file| before.contains(file) || users.hold_back(file));
        unused.retain(|file| !code.data.contains(&format!("src/{file}")));
        for page in pages {
            let name = format!("src/{page}");
            if public.contains(&name)
                || outline.pages.contains_key(&page)
                || is_of_the_course(&name)
                || page.starts_with(PRIVATE_FOLDER)
            {
                continue;
            }
            if before.contains(&page) || included.contains(&name) {
                private.insert(page);
            } else if !users.private_pages.contains(&folded(&page)) {
                unused.insert(page);
            }
        }
        let mut only_for_private_text = &(of_private_text | included) - public;
        only_for_private_text.retain(|name| !name.starts_with("src/"));
        Ok(Self { private, unused, only_for_private_text, code })
    }
}

/// The pages as the users of files.
struct Users<'a> {
    exercises: Exercises<'a>,
    uses: Uses,
    /// The folded names of the private pages.
    private_pages: BTreeSet<String>,
    /// The folders that have private pages, and no public one.
    private_folders: BTreeSet<String>,
}

impl<'a> Users<'a> {
    fn of(outline: &'a Outline<'a>, pages: &[String], names: &mut Names) -> Result<Self> {
        let vault = &outline.reader.vault;
        let (cache, project) = (&vault.cache, vault.cache.project());
        let mut uses = Uses::default();
        let [mut private_pages, mut private_folders, mut public_folders] = Default::default();
        for page in pages {
            let name = format!("src/{page}");
            let folders = around(page).map(String::from);
            if outline.pages.contains_key(page) {
                BTreeSet::extend(&mut public_folders, folders);
                uses.add(cache.get(&format!("uses of {page}"), &[], || {
                    Ok(Uses::of_public(vault, &*outline.reader.page(page)?))
                })?);
                continue;
            }
            let path = project.root().join(&name);
            let text = text_in(&path).unwrap_or_default();
            let Some(reason) = reason_for_page(names, &name, &text)? else {
                public_folders.extend(folders.filter(|_| is_of_the_course(&name)));
                continue;
            };
            private_pages.insert(folded(page));
            // An old version says nothing of the files beside it.
            private_folders.extend(folders.filter(|_| reason != Reason::Backup));
            uses.add(cache.get(&format!("private uses of {page}"), &[&text], || {
                let whole = Page { name, path, text: text.clone() }.with_includes(project);
                cache.depend_on(&Vec::from_iter(whole.includes().iter().flat_map(|all| &all.read)));
                Ok(Uses::of(vault, &whole, &Document::of("")))
            })?);
        }
        let private_folders = &private_folders - &public_folders;
        Ok(Self { exercises: Exercises::of(outline), uses, private_pages, private_folders })
    }

    /// Returns the code of the public pages, given the owner's `files`, and those that were private `before`.
    fn code(&self, names: &mut Names, files: &[String], before: &BTreeSet<String>) -> Result<Code> {
        let mut candidates = BTreeSet::new();
        for file in files {
            let name = format!("src/{file}");
            let Some(page) = self.exercises.page_of(&name) else { continue };
            // Lying beside a public page releases no file, unless that page has just been released itself.
            let stays_private = before.contains(file)
                && !before.contains(page)
                && !self.exercises.tests_public_code(&name);
            if (self.uses.public.contains(&name) || !self.is_private(file) && !stays_private)
                && names.reason(&name)?.is_none()
            {
                candidates.insert(name);
            }
        }
        Ok(self.exercises.code(&candidates))
    }

    /// Returns whether a file is private unless a public page needs it.
    fn hold_back(&self, file: &str) -> bool {
        let name = format!("src/{file}");
        let page = self.exercises.page_of(&name).or_else(|| self.exercises.page_of_library(&name));
        self.is_private(file)
            || self.uses.namesakes.contains(&name)
            || around(file).any(|folder| self.private_folders.contains(folder))
            || page.is_some_and(|page| self.private_pages.contains(&folded(page)))
    }

    /// Returns whether private text uses a file, or links to a folder around it. A file that is named
    /// after a private page counts too, because editors name a page's exports and backups like that.
    fn is_private(&self, file: &str) -> bool {
        let mut starts = file.match_indices(['.', '/', '(']).map(|(end, _)| &file[..end]);
        self.uses.private.contains(&format!("src/{file}"))
            || starts.any(|start| {
                let folder = format!("src/{start}/index.html");
                self.private_pages.contains(&folded(&format!("{}.md", start.trim_end())))
                    || self.uses.private.contains(&folder) && !self.uses.public.contains(&folder)
            })
    }
}

/// Returns the folders around a file, from the outermost.
fn around(file: &str) -> impl Iterator<Item = &str> {
    file.match_indices('/').map(|(at, _)| &file[..at])
}
