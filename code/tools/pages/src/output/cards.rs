//! Cards to learn with: every question under "Check yourself", and the small questions on the exercises that the page
//! *Review* holds.
//!
//! The page *Review* shows them when they are due. It gets them as a script, since a page that was opened from a disk can
//! load nothing else.

#[cfg(test)]
mod forms;
mod html;
mod names;
mod own;
mod place;

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use anyhow::Result;
use front::course::{Course, Section};
use front::project::Project;
use notes::include::warn;
use notes::problem::Problem;
use serde_json::{Value, json};

use crate::cache::kept;
use crate::index::outline::Outline;
use crate::index::questions::{OnPage, Question};
use crate::paths::address;
use crate::read::dialects::{self, Macros};
use crate::steps::slides;
use names::Name;
pub use names::{compare, compare_own, is_of_the_course};
pub use own::own_work;
use place::Place;

/// The file with all cards, in the folder `bundles`.
pub(crate) const FILE: &str = "cards.js";
/// The start of that file.
pub(crate) const START: &str = "globalThis.notebookCards = ";
/// Version of the file's format.
const VERSION: u8 = 1;

/// A question with its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    /// The id, which survives small edits of the question.
    pub id: String,
    /// The page that explains it, below `src/`.
    pub page: String,
    /// The section that it belongs to: `4.1`. Empty if the section has no number.
    pub section: String,
    /// The exercise that it is about, if it is about one.
    pub exercise: Option<u32>,
    /// The question, as inline HTML.
    pub question: String,
    /// HTML, in paragraphs: the answer, why it is right, and often why another one is not. Links lead from the root of the
    /// notebook, like all of a card's addresses.
    pub answer: String,
    /// The section that it names, or else its page: `ch04-broadcast/4.1-logical-time.html#vector-clocks`.
    pub link: String,
    /// The nearest live lab: `ch06-consensus/6.2-raft.html#lab-raft`.
    pub lab: Option<String>,
    /// The picture beside the explanation, as a file of the repository: `code/tests/golden/R4.1.html`.
    pub picture: Option<String>,
}

kept!(Card { id, page, section, exercise, question, answer, link, lab, picture });

/// Returns all cards, in the order of the course. Without `solutions`, there are none on the exercises.
pub fn all(project: &Project, solutions: bool) -> Result<Vec<Card>> {
    of(&Outline::read(project, solutions)?)
}

/// Returns the cards of an outline, in the order of the course.
pub fn of(outline: &Outline<'_>) -> Result<Vec<Card>> {
    let questions = outline.questions().all;
    let names = names::of(outline.cache().project(), &questions)?;
    let named: Vec<_> = questions.into_iter().zip(names).collect();
    let (mut cards, mut labs) = (Vec::new(), BTreeMap::new());
    for group in named.chunk_by(|(a, _), (b, _)| (a.page, a.from) == (b.page, b.from)) {
        let Question { section, page, from, .. } = group[0].0;
        let lab = labs.entry(&section.page).or_insert_with(|| {
            let lab = |page: &str| {
                Some(format!("{}#{}", address(page), outline.pages.get(page)?.lab.as_ref()?))
            };
            section.pages().into_iter().find_map(lab)
        });
        let mut arguments = vec![&*section.id, lab.as_deref().unwrap_or_default()];
        let exercises = format!("{:?}", group.iter().map(|it| it.0.exercise).collect::<Vec<_>>());
        arguments.push(&exercises);
        for (Question { question, answer, see, .. }, name) in group {
            arguments.extend([*question, answer, &name.id, see.or(name.see()).unwrap_or_default()]);
        }
        let make = || of_page(outline, group, lab.as_deref());
        cards.extend(outline.cache().get(
            &format!("cards of {page} on {from}"),
            &arguments,
            make,
        )?);
    }
    Ok(cards)
}

/// Fails if two cards of an outline have one name.
pub fn refuse_clashes(outline: &Outline<'_>) -> Result<()> {
    Problem::refuse(&names::clashes(outline.cache().project(), &outline.questions().all)?)
}

/// Returns where each card of [`of`] is written: the page below `src/`, and the lines of its file.
pub fn sources(outline: &Outline<'_>) -> Vec<(String, RangeInclusive<usize>)> {
    let source = |it: &Question<'_>| (it.from.to_owned(), it.lines.0..=it.lines.1);
    outline.questions().all.iter().map(source).collect()
}

/// Returns the cards of questions that one page contains and one page explains. `lab` is the first of their section.
fn of_page(
    outline: &Outline<'_>,
    questions: &[(Question<'_>, Name)],
    lab: Option<&str>,
) -> Result<Vec<Card>> {
    let (vault, Question { page, from, .. }) = (&outline.reader.vault, &questions[0].0);
    // A card shows a picture of the section that it links to, so that picture must be a published one.
    let (explaining, from) = (outline.prose(page)?, outline.prose(from)?);
    let explaining = explaining.edited(&dialects::edits(vault, &explaining));
    let macros = Macros::of(&from);
    let card = |(question, name): &(Question<'_>, Name)| {
        let exercise = question.exercise.map(|number| format!("exercise-{number}"));
        let section = exercise.as_deref().or(question.see).or(name.see());
        let place = Place::of(&explaining, question.page, section);
        Card {
            id: name.id.clone(),
            page: question.page.to_owned(),
            section: question.section.id.clone(),
            exercise: question.exercise,
            answer: html::rendered(&dialects::part(vault, &from, question.answer, &macros)),
            question: html::linked(&dialects::with_formulas(question.question, &macros), &from),
            link: place.link,
            lab: place.lab.or(lab.map(str::to_owned)),
            picture: place.picture,
        }
    };
    Ok(questions.iter().map(card).collect())
}

/// Returns the places where a question or an exercise cannot be read.
pub fn unreadable(project: &Project) -> Result<Vec<Problem>> {
    let outline = Outline::read(project, true)?;
    let mut problems = outline.questions().unreadable;
    for page in outline.pages.keys() {
        problems.extend(OnPage::read(&outline.reader.page(page)?.published).1);
    }
    Ok(problems)
}

/// Returns the script of the page *Review*: `notebookCards = {…};`, with JSON between the first `{` and the last `}`.
pub(crate) fn script(outline: &Outline<'_>) -> Result<String> {
    let questions = outline.questions();
    warn(&questions.unreadable);
    let (Course { chapters, others, .. }, cards) = (&outline.course, of(outline)?);
    let has_cards = |section: &&Section| cards.iter().any(|card| card.page == section.page);
    let sections = chapters.iter().flat_map(|chapter| &chapter.sections);
    let sections = sections.chain(others.iter().filter(has_cards)).map(|section| {
        let pages = section.pages().into_iter().map(address).collect::<Vec<_>>();
        let chapter = chapters.iter().find(|it| it.sections.iter().any(|s| s.page == section.page));
        let chapter = chapter.map(|it| format!("{}. {}", it.number, it.title));
        json!({ "id": section.id, "title": section.title, "pages": pages, "chapter": chapter })
    });
    let (sections, cards) = (
        sections.collect::<Value>(),
        cards.iter().zip(&questions.all).map(to_json).collect::<Value>(),
    );
    Ok(format!("{START}{{\"cards\":{cards},\"sections\":{sections},\"version\":{VERSION}}};\n"))
}

fn to_json((card, question): (&Card, &Question<'_>)) -> Value {
    json!({
        "id": card.id,
        "beyond": question.is_beyond || slides::is_in_no_edition(question.page),
        "section": card.section,
        "exercise": card.exercise,
        "question": card.question,
        "answer": card.answer,
        "link": card.link,
        "lab": card.lab,
        "picture": card.picture,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;
    use notes::page::Page;

    const PATH: &str = "src/ch01-introduction/1.1-about-distributed-systems.md";
    const ID: &str = "own/1.1-about-distributed-systems/what-has-roots-ada60a";
    const LESSON: &str = "# 1.1 A\n\nFirst.\n\n## Trees {#wood}\n\nA tree has *green* leaves, and roots.\n\n\
        {{#include ../../code/tests/golden/lab-tree.html}}\n\n## Stones\n\nA stone has no leaves.\n\n## Check yourself\n\n\
        <details class=\"check\" data-see=\"wood\">\n<summary>What has\nroots?</summary>\n\nA [tree](../a.md#x) has.\n\n</details>\n";
    const EXERCISE: &str = "<details class=\"solution\">\n<summary>Exercise 4: What?</summary>\n\n**This.**\n\n</details>\n";

    #[test]
    fn a_question_becomes_a_card_that_leads_back() {
        let fixture = Fixture::new(&[(PATH, LESSON)]);
        let address = "ch01-introduction/1.1-about-distributed-systems.html";
        let card = Card {
            id: ID.into(),
            page: PATH["src/".len()..].into(),
            section: "1.1".into(),
            exercise: None,
            question: "What has roots?".into(),
            answer: "<p>A <a href=\"a.html#x\">tree</a> has.</p>".into(),
            link: format!("{address}#wood"),
            lab: Some(format!("{address}#lab-tree")),
            picture: Some("code/tests/golden/lab-tree.html".into()),
        };
        assert_eq!(all(fixture.project(), true).unwrap(), [card]);
    }

    #[test]
    fn a_question_that_names_no_section_leads_to_its_page() {
        let fixture = Fixture::new(&[(PATH, &LESSON.replace(" data-see=\"wood\"", ""))]);
        let card = all(fixture.project(), true).unwrap().remove(0);
        assert_eq!((card.link.split_once('#'), card.picture), (None, None));
    }

    #[test]
    fn a_section_that_is_missing_is_reported() {
        let fixture = Fixture::new(&[(PATH, &LESSON.replace("{#wood}", "{#forest}"))]);
        let problems = format!("{:?}", unreadable(fixture.project()).unwrap());
        assert!(problems.contains("no heading with the id `wood`"), "{problems}");
    }

    #[test]
    fn questions_on_exercises_are_hidden_with_the_solutions() {
        let fixture = Fixture::new(&[
            ("src/review.md", EXERCISE),
            ("src/ch02-models/2.4-fifo-links.md", "### Exercise 4\n"),
        ]);
        let card = &all(fixture.project(), true).unwrap()[0];
        assert_eq!((card.exercise, &*card.section, &*card.question), (Some(4), "2.4", "What?"));
        assert_eq!(card.link, "ch02-models/2.4-fifo-links.html#exercise-4");
        assert_eq!(all(fixture.project(), false).unwrap(), []);
    }

    #[test]
    fn no_card_takes_its_question_or_picture_from_a_hidden_solution() {
        let solution = "<details class=\"solution\">\n\nWhat has roots? A SECRET tree has roots.\n\n\
            {{#include ../../code/tests/golden/SECRET.html}}\n\n\
            <details class=\"check\" data-see=\"more\">\n<summary>SECRET?</summary>\n\nYes.\n\n</details>\n\n</details>\n\n## Stones";
        let lesson = LESSON.replace("## Stones", &format!("## More\n\n{solution}"));
        let lesson = lesson.replace("data-see=\"wood", "data-see=\"more");
        let fixture = Fixture::new(&[(PATH, &lesson)]);
        let cards = |shown| all(fixture.project(), shown).unwrap();
        let secrets = |shown| format!("{:?}", cards(shown).last()).matches("SECRET").count();
        assert_eq!((cards(true).len(), secrets(true)), (2, 1));
        assert_eq!((cards(false).len(), secrets(false)), (1, 0));
    }

    #[test]
    fn the_file_is_a_script_with_json() {
        let fixture = Fixture::new(&[(PATH, LESSON)]);
        let text = script(&Outline::read(fixture.project(), true).unwrap()).unwrap();
        let json = text.strip_prefix("globalThis.notebookCards = ").unwrap();
        let value: Value = serde_json::from_str(json.trim_end().trim_end_matches(';')).unwrap();
        assert_eq!(value["cards"][0]["id"], ID);
        assert_eq!(
            value["sections"][0]["pages"][0],
            "ch01-introduction/1.1-about-distributed-systems.html"
        );
    }

    /// Every card of the course names a heading or an exercise that is there.
    #[test]
    fn every_card_leads_to_a_place_on_its_page() {
        let project = Project::find().unwrap();
        let pages = Page::all(&project).unwrap();
        let cards = all(&project, true).unwrap();
        assert!(cards.len() > 100);
        for card in cards.into_iter().filter(|card| is_of_the_course(&card.id)) {
            let (address, id) = card.link.split_once('#').unwrap_or_default();
            let page = pages.iter().find(|it| it.below_src() == address.replace(".html", ".md"));
            let ids = page.map_or_default(|it| it.document().ids());
            assert!(ids.iter().any(|found| found == id), "{}: {}", card.id, card.link);
        }
    }
}
