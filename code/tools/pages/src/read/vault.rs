//! The files and places that links can name, found as an editor finds them.

use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::path::Path;

use anyhow::Result;
use front::course::markdown::decoded;
use front::course::{KEPT_FROM_GIT, PRIVATE_FOLDER, absent_pages, is_of_the_course};
use front::project::Project;
use notes::dialects::{FrontMatter, property, without_comments};
use notes::document::Document;

use crate::cache::Cache;
use crate::index::imported::{self, HAS_PRIVATE_PAGES, Imported};
use crate::index::public::held_back::HeldBack;
use crate::paths::{IMPORTS, PRIVATE_RECORD, beside, folded};

/// The notes in `src/`. All paths are relative to that folder.
pub struct Vault<'a> {
    pub(crate) cache: Cache<'a>,
    /// Whether another preprocessor draws the blocks of Mermaid.
    pub(crate) draws_mermaid: bool,
    /// Whether mdBook writes print.html.
    pub(crate) has_print_page: bool,
    /// The ids of the headings and blocks of each page, by their [`key`].
    places: RefCell<BTreeMap<String, BTreeMap<String, String>>>,
    /// What imports have held back, and the folders that they have brought in.
    records: OnceCell<(HeldBack, Imported)>,
}

impl<'a> Vault<'a> {
    /// Opens the notes without the results of earlier builds.
    pub fn new(project: &'a Project) -> Self {
        Self::with(Cache::none(project))
    }

    pub(super) fn with(cache: Cache<'a>) -> Self {
        Self {
            cache,
            draws_mermaid: false,
            has_print_page: true,
            places: RefCell::default(),
            records: OnceCell::new(),
        }
    }

    /// Returns whether SUMMARY.md lists a page.
    pub(super) fn lists(&self, page: &str) -> bool {
        self.cache.inputs.lists(page)
    }

    /// Returns whether a link leads to a private page, or from a page of the course to another one that an owner has dropped.
    pub fn is_dropped(&self, page: &str, target: &str) -> bool {
        let path = target.split(['#', '?']).next().unwrap_or_default();
        let file = beside(page, &path.replace(".html", ".md"));
        let is_ours = |page: &str| is_of_the_course(&format!("src/{page}"));
        let name = decoded(&path.replace(".html", ".md"));
        let may_be_private = !is_ours(page) || !self.cache.project().left_out().is_empty();
        if may_be_private
            && !path.is_empty()
            && !path.contains(':')
            && match self.find(page, &name) {
                Some(file) => self.is_private(file),
                None if path.ends_with('/') || Path::new(path).extension().is_none() => {
                    self.is_private_folder(&beside(page, &name))
                }
                None => {
                    name.ends_with(".md")
                        && (self.is_absent(&name)
                            || path.ends_with(".md") && self.may_lack(&beside(page, &name)))
                }
            }
        {
            return true;
        }
        is_ours(page)
            && (is_ours(&file) && !self.lists(&file) || file == "print.md" && !self.has_print_page)
    }

    /// Returns whether a file is a page that this build leaves out as private, or a draft that SUMMARY.md does not list.
    pub(super) fn is_private(&self, page: &str) -> bool {
        if !page.ends_with(".md") || self.lists(page) {
            return false;
        }
        self.cache.depend_on(&[format!("src/{page}")]);
        page.starts_with(PRIVATE_FOLDER)
            || self.cache.project().left_out().contains(page)
            || FrontMatter::of(&self.cache.inputs.text(page)).is_private() == Ok(true)
            || self.records().0.entry_for(page).is_some()
    }

    /// Returns whether a folder's README is private, or whether this clone may lack the folder for that reason.
    fn is_private_folder(&self, folder: &str) -> bool {
        ["README.md", "index.md"].iter().any(|page| self.is_private(&format!("{folder}/{page}")))
            || self.may_lack(folder) && !self.cache.project().src().join(folder).exists()
    }

    /// Returns whether a missing page may be a private one: it is in the private folder, or this is a clone, and its folder
    /// has such pages.
    pub(super) fn may_lack(&self, page: &str) -> bool {
        let project = self.cache.project();
        page.starts_with(PRIVATE_FOLDER) && !self.lists(page)
            || self.records().1.says(HAS_PRIVATE_PAGES, page) && !HeldBack::is_here(project)
    }

    /// Returns whether a link that finds no file names a page that is known to be private.
    pub(super) fn is_absent(&self, name: &str) -> bool {
        self.cache.depend_on(&[KEPT_FROM_GIT]);
        let absent = absent_pages(self.cache.project());
        absent.iter().chain(&self.records().0.pages).any(|page| stem(page) == stem(name))
    }

    /// Returns whether an import has brought a page in or listed it.
    pub(crate) fn is_imported(&self, page: &str) -> Result<bool> {
        self.cache.depend_on(&[IMPORTS]);
        Ok(self.records().1.has(page) || imported::copies(self.cache.project())?.contains(page))
    }

    fn records(&self) -> &(HeldBack, Imported) {
        self.cache.depend_on(&[PRIVATE_RECORD, imported::FILE]);
        let project = self.cache.project();
        // The decision on what is public reports a damaged record.
        self.records.get_or_init(|| {
            (
                HeldBack::read(project.root()).unwrap_or_default(),
                Imported::read(project).unwrap_or_default(),
            )
        })
    }

    /// Returns whether there is a file with exactly this path.
    pub(super) fn has(&self, file: &str) -> bool {
        self.cache
            .inputs
            .named(file.rsplit('/').next().unwrap_or(file))
            .iter()
            .any(|path| path == file)
    }

    /// Finds the file whose path ends in `name`, in any case. Of several, the nearest to `page` wins. The notes may be
    /// only a part of the author's vault, so the first folders of `name` may be missing, but not the last one.
    pub(super) fn find(&self, page: &str, name: &str) -> Option<&str> {
        let shorter = name.match_indices('/').map(|(at, _)| &name[at + 1..]);
        let shorter = shorter.filter(|rest| rest.contains('/') && !name.contains(".."));
        // Logseq keeps the page `Raft/Elections` in `Raft___Elections.md`.
        let of_logseq =
            || name.contains('/').then(|| self.ending_in(page, &name.replace('/', "___")))?;
        self.ending_in(page, name)
            .or_else(of_logseq)
            .or_else(|| shorter.into_iter().find_map(|name| self.ending_in(page, name)))
    }

    fn ending_in(&self, page: &str, name: &str) -> Option<&str> {
        [format!("{name}.md"), name.to_owned()].iter().find_map(|name| {
            let near = folded(&beside(page, name));
            let end = folded(&format!("/{}", name.trim_start_matches('/')));
            let named = self.cache.inputs.named(end.rsplit('/').next()?).iter().map(String::as_str);
            let is_near = |file: &str| folded(file) == near;
            named
                .filter(|file| is_near(file) || folded(&format!("/{file}")).ends_with(&end))
                .max_by_key(|file| {
                    let shared = file.split('/').zip(page.split('/')).take_while(|(a, b)| a == b);
                    // A new page of the course must not take over an owner's link.
                    let is_own = !front::course::is_of_the_course(&format!("src/{file}"));
                    (is_near(file), shared.count(), is_own, std::cmp::Reverse(file.len()))
                })
        })
    }

    /// Returns whether a file is one in which Obsidian stores a drawing of Excalidraw.
    pub(super) fn is_drawing(&self, file: &str) -> bool {
        if !file.ends_with(".md") {
            return false;
        }
        self.cache.depend_on(&[format!("src/{file}")]);
        !property(&self.cache.inputs.text(file), "excalidraw-plugin").is_empty()
    }

    /// Returns the id of a place in a page: of the heading or anchor with this text or id, or of the block `^name`.
    pub(super) fn place(&self, page: &str, place: &str) -> Option<String> {
        let read = || {
            let page = without_comments(&Document::of(&self.cache.inputs.text(page)));
            let mut places = BTreeMap::new();
            places.extend(page.headings().into_iter().map(|it| (key(&it.plain), it.id)));
            for name in page.elements("a").iter().filter_map(|it| it.tag.attribute("name")) {
                places.insert(key(name), name.replace(' ', "%20"));
            }
            places
                .extend(page.text().lines().filter_map(block_id).map(|(name, id)| (key(name), id)));
            places.extend(page.ids().into_iter().rev().map(|id| (key(&id), id)));
            places
        };
        self.cache.depend_on(&[format!("src/{page}")]);
        self.places.borrow_mut().entry(page.into()).or_insert_with(read).get(&key(place)).cloned()
    }
}

/// Returns the name by which a link finds a page.
fn stem(path: &str) -> String {
    folded(path.rsplit('/').next().unwrap_or(path).trim_end_matches(".md"))
}

/// Returns the name of a place without case and punctuation. That of a block keeps its `^`.
fn key(place: &str) -> String {
    let letters = folded(place).replace(|c: char| !c.is_alphanumeric(), "");
    if place.starts_with('^') { format!("^{letters}") } else { letters }
}

/// Returns the `^name` with which a line names its block, and the id of that block in the page.
pub(super) fn block_id(line: &str) -> Option<(&str, String)> {
    let name = &line[line.rfind('^')?..].trim_end();
    let is_name = name[1..].bytes().all(|c| c.is_ascii_alphanumeric() || c == b'-');
    // `x ^2` and `2 ^n` are powers.
    (is_name && name.len() > 3).then(|| (*name, format!("block-{}", &name[1..])))
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;

    use super::Vault;

    #[test]
    fn an_owner_s_page_wins_a_link_over_a_page_of_the_course_with_a_shorter_path() {
        let fixture =
            Fixture::new(&[("src/manual/diagrams.md", ""), ("src/my-sketches/diagrams.md", "")]);
        let vault = Vault::new(fixture.project());
        assert_eq!(vault.find("notes/a.md", "diagrams"), Some("my-sketches/diagrams.md"));
    }
}
