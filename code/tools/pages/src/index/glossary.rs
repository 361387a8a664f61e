//! The glossary: each term with its definition, collected from the pages.
//!
//! A page marks a term where it defines it: `<dfn id="term-node" title="A sentence.">node</dfn>`.

use front::course::{Course, Section, is_lesson};
use notes::document::{Document, Element};
use notes::page::Page;
use notes::problem::Problem;

use crate::cache::kept;

/// A term as a page defines it.
#[derive(Clone)]
pub struct Term {
    pub(crate) name: String,
    pub(crate) id: String,
    /// A full sentence.
    pub(crate) meaning: String,
}

kept!(Term { name, id, meaning });

/// A function that returns the terms of a page below `src/`.
pub type Terms<'a> = &'a dyn Fn(&str) -> Vec<Term>;

/// Returns the terms of each of these pages.
pub fn terms_of(pages: &[Page]) -> impl Fn(&str) -> Vec<Term> {
    |path| {
        pages.iter().find(|it| it.below_src() == path).map_or_default(|it| terms_in(&it.document()))
    }
}

/// Returns the terms of all chapters, in the order of the course, each with its section and its page.
pub(crate) fn all<'a>(course: &'a Course, terms: Terms<'_>) -> Vec<(Term, &'a Section, &'a str)> {
    let mut all = Vec::new();
    for section in course.chapters.iter().flat_map(|chapter| &chapter.sections) {
        for page in section.pages() {
            all.extend(terms(page).into_iter().map(|term| (term, section, page)));
        }
    }
    all
}

/// Returns the terms that a page defines.
pub(crate) fn terms_in(page: &Document) -> Vec<Term> {
    let plain = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    let term = |element: &Element<'_>| {
        let [id, meaning] =
            ["id", "title"].map(|it| plain(element.tag.attribute(it).unwrap_or_default()));
        Some(Term {
            name: plain(&page.text()[element.inner()?].replace(['*', '`'], "")),
            id,
            meaning,
        })
    };
    page.elements("dfn").iter().filter_map(term).collect()
}

/// Returns the terms of the lessons that are defined twice, or not by a sentence.
pub fn problems(course: &Course, pages: &[Page]) -> Vec<Problem> {
    let mut problems = Vec::new();
    let mut terms = all(course, &terms_of(pages));
    terms.retain(|(.., page)| is_lesson(page));
    for (index, (term, _, page)) in terms.iter().enumerate() {
        let first = terms[..index].iter().find(|it| it.0.name.eq_ignore_ascii_case(&term.name));
        let mut wrong = |what: String| problems.push(Problem::new(&format!("src/{page}"), what));
        if let Some((_, section, _)) = first {
            wrong(format!("defines \"{}\", as section {} does", term.name, section.id));
        }
        if !term.meaning.ends_with('.') {
            wrong(format!("the title of the term \"{}\" is not a sentence", term.name));
        }
        if !term.id.starts_with("term-") {
            wrong(format!("the id of the term \"{}\" does not begin with term-", term.name));
        }
    }
    problems
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    const PATH: &str = "src/ch02-models/2.3-nodes-and-networks.md";

    #[test]
    fn a_term_is_listed_with_its_sentence_and_a_link_back() {
        let text = "A **<dfn id=\"term-link\"\ntitle=\"What\ncarries.\">link</dfn>** is here.\n";
        let fixture = Fixture::new(&[(PATH, text)]);
        let course = Course::read(fixture.project()).unwrap();
        let wanted =
            crate::steps::tables::table("glossary", &course, &terms_of(&fixture.pages()), "")
                .unwrap();
        let line =
            "| **Link** | What carries. | [2.3](ch02-models/2.3-nodes-and-networks.md#term-link) |";
        assert!(wanted.contains(line), "{wanted}");
        assert_eq!(problems(&course, &fixture.pages()), []);
    }

    #[test]
    fn a_term_is_defined_once_and_by_a_sentence() {
        let twice = "<dfn id=\"term-a\" title=\"X.\">A</dfn> <dfn id=\"b\" title=\"X\">a</dfn>\n";
        let fixture = Fixture::new(&[(PATH, twice), ("src/mine.md", twice)]);
        let course = Course::read(fixture.project()).unwrap();
        let problems: Vec<_> =
            problems(&course, &fixture.pages()).iter().map(ToString::to_string).collect();
        assert_eq!(problems.len(), 3, "{problems:?}");
        assert!(problems[0].contains("defines \"a\", as section 2.3 does"), "{problems:?}");
    }
}
