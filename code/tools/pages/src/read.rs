//! Reads one page: its includes, what of it is published, and its dialects.

pub mod dialects;
pub mod generated;
pub(crate) mod questions;
pub(crate) mod solutions;
mod titles;
mod vault;

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use anyhow::Result;
use notes::dialects::{visible, without_html_comments};
use notes::document::{Document, Edits};
use notes::include::Verdict;
use notes::page::Page;
use notes::problem::Problem;
use similar::{Algorithm, DiffTag};

use crate::cache::{Cache, Input};
use solutions::Solutions;
pub use vault::Vault;

/// A page in its author's dialect. Documents with the same text are one, so that they share their parse.
pub(crate) struct Reading {
    /// All of it, with its includes.
    pub(crate) whole: Document,
    /// Its solutions, if they are hidden.
    pub(crate) hidden: Option<Solutions>,
    /// What is published: neither front matter, nor comments, nor hidden solutions.
    pub(crate) published: Document,
    /// The same without its includes, for whatever quotes the page.
    pub(crate) prose: Document,
    /// The includes by which readers lose a listing.
    pub(crate) broken_includes: Vec<Problem>,
}

/// A page that has been read, and all that it was read from.
type Known = (Rc<Reading>, BTreeSet<Input>);

/// The reader of one build, which reads no page twice.
pub(crate) struct Reader<'a> {
    pub(crate) vault: Vault<'a>,
    pub(crate) shows_solutions: bool,
    known: RefCell<BTreeMap<String, Known>>,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(cache: Cache<'a>, shows_solutions: bool) -> Self {
        Self { vault: Vault::with(cache), shows_solutions, known: RefCell::default() }
    }

    /// Returns the page with this path below `src/`.
    pub(crate) fn page(&self, path: &str) -> Result<Rc<Reading>> {
        if let Some((reading, inputs)) = self.known.borrow().get(path) {
            self.vault.cache.inputs.add(inputs);
            return Ok(reading.clone());
        }
        let (reading, inputs) = self.vault.cache.inputs.of(|| self.read(path));
        let reading = Rc::new(reading?);
        self.known.borrow_mut().insert(path.into(), (reading.clone(), inputs));
        Ok(reading)
    }

    fn read(&self, path: &str) -> Result<Reading> {
        let (cache, project) = (&self.vault.cache, self.vault.cache.project());
        let file = Page::read(project, &project.src().join(path))?;
        let whole = file.with_includes(project);
        cache.depend_on(&[&file.name, notes::marks::FILE]);
        cache.depend_on(&whole.includes().into_iter().flat_map(|it| &it.read).collect::<Vec<_>>());
        let (published, hidden) = self.published(&whole)?;
        let prose = if file.text == whole.text() {
            published.clone()
        } else {
            self.published(&file.document())?.0
        };
        let broken_includes =
            whole.includes().map_or_default(|all| Verdict::of(&file, all).failures);
        Ok(Reading { whole, hidden, published, prose, broken_includes })
    }

    fn published(&self, page: &Document) -> Result<(Document, Option<Solutions>)> {
        let page = visible(page);
        if self.shows_solutions {
            return Ok((without_html_comments(&page), None));
        }
        let solutions = Solutions::find(&self.vault, &page)?;
        Problem::refuse(&solutions.unfolded())?;
        Ok((without_html_comments(&solutions.cut()), Some(solutions)))
    }

    /// Returns the page for the steps, which is what is published of it in mdBook's own Markdown, and the mistakes in its
    /// dialect.
    ///
    /// If other preprocessors have edited or added the page, their `content` takes the place of its file.
    pub(crate) fn shown(
        &self,
        path: &str,
        content: Option<&str>,
    ) -> Result<(Document, Vec<Problem>)> {
        let page = match content.map(|it| shell::without_mark(it).replace("\r\n", "\n")) {
            None => self.page(path)?.published.clone(),
            Some(content) if self.vault.lists(path) => {
                self.published(&with_text(&self.page(path)?.whole, &content))?.0
            }
            Some(content) => self.published(&Document::new(&format!("src/{path}"), &content))?.0,
        };
        let edits = dialects::edits(&self.vault, &page);
        Ok((page.edited(&edits), edits.problems(&page)))
    }
}

/// Returns a page with another text, in which the unchanged lines keep their origins.
fn with_text(page: &Document, text: &str) -> Document {
    let [old, new] = [page.text(), text].map(|it| it.split_inclusive('\n').collect::<Vec<_>>());
    let mut edits = Edits::default();
    for change in similar::capture_diff_slices(Algorithm::Myers, &old, &new) {
        let (kind, from, to) = change.as_tag_tuple();
        if kind != DiffTag::Equal {
            edits.replace(
                page.line(from.start + 1).start..page.line(from.end + 1).start,
                new[to].concat(),
            );
        }
    }
    page.edited(&edits)
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;
    use notes::stock::shuffled;

    use super::*;

    #[test]
    fn another_preprocessor_s_text_is_the_one_that_is_hidden_and_shown() {
        let fixture = Fixture::new(&[("src/a.md", "One\n\n[[gone]]\n")]);
        let content = "New\n\n> [!solution]-\n> SECRET\n\n[[gone]]\n";
        let (page, problems) = Reader::new(Cache::none(fixture.project()), false)
            .shown("a.md", Some(content))
            .unwrap();
        assert!(page.text().starts_with("New") && !page.text().contains("SECRET"));
        assert_eq!(problems[0].line, Some(3));
    }

    #[test]
    fn a_page_can_get_any_text() {
        for seed in 0..1_000 {
            let [old, new] = [seed, !seed].map(|it| shuffled(&["a\n", "b\n", "\n", "é"], 9, it));
            assert_eq!(with_text(&Document::of(&old), &new).text(), new, "{old:?}");
        }
    }
}
