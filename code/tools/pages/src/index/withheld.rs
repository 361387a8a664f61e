//! The things outside a page that go with its solutions: files and lines of files that only solutions use, and the
//! places in them that the glossary links to.

use std::collections::BTreeSet;

use anyhow::Result;
use front::course::is_of_the_course;
use front::project::Project;
use notes::document::Document;
use notes::include::{Expanded, Line};
use notes::problem::Problem;
use snippets::editable::{self, Placed, Program};
use snippets::run_buttons::Secrets;

use super::exercises::{Run, Sources};
use super::public::uses::addresses_in;
use crate::cache::kept;
use crate::paths::file_at;
use crate::paths::published;
use crate::read::solutions::Solutions;
use crate::read::solutions::cut::Parts;
use crate::read::{Vault, dialects};

const EMBEDDED: &str = "this solution embeds a page, which would be published by itself: move its text into the solution, or write a link without `!` if it is public";
const IS_A_PAGE: &str = "a solution includes this line, but the file would be published as a page: remove it from src/SUMMARY.md, or link to it in the solution if it is public";
const IS_LINKED: &str = "a solution includes this line, but a link outside the solutions would publish the whole file: move the solution's lines to a file of their own";
const IS_UNSEEN: &str = "a solution includes this line, but it would be published in the hidden lines of a {{#rustdoc_include}}: use {{#include}} for the public lines, or move the solution's lines to a file of their own";

/// The things that some text uses. Files are named from the root of the notebook.
#[derive(Debug, Default)]
struct Uses {
    /// The included lines, by file and number.
    lines: BTreeSet<(String, usize)>,
    /// Those of them that a reader sees, because they are not hidden in a listing.
    seen: BTreeSet<(String, usize)>,
    /// The files that are linked or shown as pictures.
    linked: BTreeSet<String>,
    /// The elements with an id: `src/a.md#term-b`.
    places: BTreeSet<String>,
}

/// The things that solutions use, and those that the rest of the pages use. The default withholds nothing.
#[derive(Debug, Default)]
pub struct Withheld {
    secret: Uses,
    public: Uses,
    /// The files that are published as pages.
    pages: BTreeSet<String>,
    /// The lines of the owner's pages that are in their own solutions.
    cut: BTreeSet<(String, usize)>,
    /// The published folds that may be solutions: the page, and the title with its place.
    pub(crate) folds: Vec<(String, Problem)>,
}

kept!(Uses { lines, seen, linked, places });
kept!(Withheld { secret, public, pages, cut, folds });

impl Withheld {
    /// Returns the things that one page uses.
    pub(super) fn of(vault: &Vault<'_>, solutions: &Solutions) -> Result<Self> {
        let (mut withheld, page) = (Self::default(), solutions.written.name());
        withheld.pages.insert(page.into());
        withheld.folds.extend(solutions.other_folds().into_iter().map(|it| (page.into(), it)));
        withheld.add_lines(vault, solutions);
        withheld.add_programs(vault, solutions);
        withheld.add_links(solutions)?;
        Ok(withheld)
    }

    /// Joins the things of all pages.
    pub(crate) fn of_all<'a>(pages: impl Iterator<Item = &'a Self>) -> Self {
        let mut all = Self::default();
        for page in pages {
            all.secret.extend(&page.secret);
            all.public.extend(&page.public);
            all.pages.extend(page.pages.iter().cloned());
            all.cut.extend(page.cut.iter().cloned());
            all.folds.extend(page.folds.iter().cloned());
        }
        all
    }

    /// Reads a notebook that has no zoo.
    #[cfg(test)]
    pub(crate) fn read(project: &Project) -> Result<Self> {
        let outline = crate::index::outline::Outline::read(project, false)?;
        Ok(Self::of_all(outline.pages.values().map(|it| &it.withheld)))
    }

    fn add_lines(&mut self, vault: &Vault<'_>, solutions: &Solutions) {
        let Solutions { written: page, shown, .. } = solutions;
        let Some(Expanded { lines, joined, .. }) = page.includes() else { return };
        let (parts, tests) = (Parts::of(page, solutions.as_written()), page.page_tests());
        let comments: Vec<_> =
            shown.comments().map(|(_, bytes)| shown.bytes_in(page, bytes)).collect();
        for (index, line) in lines.iter().enumerate() {
            let bytes = page.line(index + 1);
            let (at, visible) = (bytes.start, &page.text()[bytes.clone()]);
            // A line may begin before a fold and end in it, or the other way round.
            let is_secret = parts.any_secret(bytes);
            let is_removed = (visible.trim().is_empty() && !line.text.trim().is_empty())
                || tests.iter().chain(&comments).any(|it| it.contains(&at))
                || visible.trim_start().starts_with("<!--");
            let joined = joined.iter().filter(|it| it.0 == index).map(|it| &it.1);
            for origin in joined.chain([line]).filter(|_| is_secret || !is_removed) {
                self.add_line(page, origin, is_secret);
            }
            if is_secret && (line.file == page.name() || line.file.ends_with(".md")) {
                // Syntax that is shown as text may name a picture, and a directive may read a file.
                let named = dialects::files_in(vault, page.below_src(), visible);
                self.secret.linked.extend(named.map(|file| format!("src/{file}")));
            }
        }
    }

    /// Withholds the files of programs in solutions, and those that starters replace.
    fn add_programs(
        &mut self,
        vault: &Vault<'_>,
        Solutions { shown: page, folds, .. }: &Solutions,
    ) {
        let (parts, project) = (Parts::of(page, folds.clone()), vault.cache.project());
        for Placed { bytes, editor } in editable::editors(page) {
            let Ok(editor) = editor else { continue };
            if parts.is_secret(bytes.start) || editor.starter.is_some() {
                let opened = |file: &str| vault.cache.depend_on(&[file]);
                let files = Program::read(project, &editor.main, None, &opened)
                    .into_iter()
                    .flat_map(|it| it.files);
                self.secret.linked.extend(files.map(|file| file.path).chain(editor.starter));
            }
        }
        for run in page.directives("run").iter().filter(|run| parts.is_secret(run.bytes.start)) {
            let Ok(run) = Run::of(project, page, run) else { continue };
            if run.program().is_some() || run.input.is_some() {
                // Any new file in the folder may belong to it.
                vault.cache.keep_nothing();
            }
            let files = Sources::new(&vault.cache).all_that_may_belong_to(&run);
            self.secret.linked.extend(files.iter().map(|file| project.name_of(file)));
        }
    }

    fn add_line(&mut self, page: &Document, line: &Line, is_secret: bool) {
        let place = (line.file.clone(), line.number);
        let is_own_secret = is_secret && !is_of_the_course(page.name());
        if line.file == page.name() {
            self.cut.extend(is_own_secret.then_some(place));
            return;
        }
        let uses = self.uses(is_secret);
        if !line.is_hidden && !line.text.trim().is_empty() {
            uses.seen.insert(place.clone());
        }
        uses.lines.insert(place);
    }

    /// Returns the first line of each file that only solutions show, but that cannot be withheld.
    pub(crate) fn exposed(&self) -> Vec<Problem> {
        let problem = |line: &(String, usize)| {
            let file = &line.0;
            let is_copied = file.starts_with("src/") && !file.ends_with(".md");
            let what = if self.public.lines.contains(line) {
                IS_UNSEEN
            } else if self.pages.contains(file)
                && !is_of_the_course(file)
                && !self.cut.contains(line)
            {
                IS_A_PAGE
            } else if is_copied && self.public.linked.contains(file) {
                IS_LINKED
            } else {
                return None;
            };
            Some(Problem::at(file, line.1, what))
        };
        let mut found: Vec<_> =
            self.secret.seen.difference(&self.public.seen).filter_map(problem).collect();
        found.dedup_by(|a, b| a.file == b.file);
        found
    }

    /// Returns the owner's pages to which only solutions link.
    pub(crate) fn linked_pages(&self) -> Vec<String> {
        let is_secret = |page: &&String| {
            let published = published(page);
            let names = [page, &published.replace(".md", ".html"), &published];
            let links = |uses: &Uses| names.iter().any(|name| uses.linked.contains(*name));
            !is_of_the_course(page) && links(&self.secret) && !links(&self.public)
        };
        self.pages.iter().filter(is_secret).cloned().collect()
    }

    /// Returns the lines of Rust that only solutions show, which no bundle and no editor may have.
    pub(crate) fn rust(&self, project: &Project) -> Secrets {
        let mut secrets = Secrets::new();
        for (file, line) in self.secret.seen.difference(&self.public.seen) {
            if file.ends_with(".rs") {
                secrets.entry(project.root().join(file)).or_default().insert(*line);
            }
        }
        secrets
    }

    /// Adds the files and places of a page.
    fn add_links(
        &mut self,
        Solutions { shown: page, folds, .. }: &Solutions,
    ) -> Result<(), Problem> {
        let parts = Parts::of(page, folds.clone());
        for link in page.links() {
            self.uses(parts.is_secret(link.bytes.start)).link(page, &link.target);
        }
        for (tag, bytes) in page.tags() {
            let is_secret = parts.is_secret(bytes.start);
            if is_secret
                && tag.has_class("embed")
                && tag.attribute("href").is_some_and(|it| it.contains(".md"))
            {
                return Err(page.problem(bytes.start, EMBEDDED));
            }
            let uses = self.uses(is_secret);
            uses.places.extend(tag.attribute("id").map(|id| format!("{}#{id}", page.name())));
            addresses_in(tag).iter().for_each(|address| uses.link(page, address));
        }
        Ok(())
    }

    fn uses(&mut self, is_secret: bool) -> &mut Uses {
        if is_secret { &mut self.secret } else { &mut self.public }
    }

    /// Returns whether only solutions show this line of a file.
    pub(crate) fn has_line(&self, file: &str, number: usize) -> bool {
        let line = (file.to_owned(), number);
        self.secret.lines.contains(&line) && !self.public.lines.contains(&line)
    }

    /// Returns whether solutions include parts of this file, and nothing else does.
    pub fn has_file(&self, file: &str) -> bool {
        self.secret.includes(file) && !self.public.includes(file)
    }

    /// Withholds a file that gives a solution away in another way, unless a page links to it.
    pub(crate) fn add_file(&mut self, file: String) {
        self.secret.linked.insert(file);
    }

    /// Returns the files that would give a solution away, as paths below `src/`.
    pub fn files(&self, project: &Project) -> BTreeSet<&str> {
        let included = self.secret.lines.difference(&self.public.lines).map(|line| &line.0);
        let files = included.chain(&self.secret.linked);
        let files = files.filter(|file| !self.public.linked.contains(*file));
        let files: BTreeSet<_> = files.filter_map(|file| file.strip_prefix("src/")).collect();
        let is_attachment =
            |file: &&str| !file.ends_with(".md") && project.src().join(file).is_file();
        files.into_iter().filter(is_attachment).collect()
    }

    /// Returns the elements with an id that are in solutions: `src/a.md#term-b`.
    pub(crate) fn places(&self) -> &BTreeSet<String> {
        &self.secret.places
    }
}

impl Uses {
    fn includes(&self, file: &str) -> bool {
        self.lines.range((file.to_owned(), 0)..(file.to_owned(), usize::MAX)).next().is_some()
    }

    fn extend(&mut self, more: &Self) {
        self.lines.extend(more.lines.iter().cloned());
        self.seen.extend(more.seen.iter().cloned());
        self.linked.extend(more.linked.iter().cloned());
        self.places.extend(more.places.iter().cloned());
    }

    fn link(&mut self, page: &Document, address: &str) {
        let file = file_at(page.name(), address);
        self.linked.extend((file != page.name()).then_some(file));
    }
}
