//! Cards to learn with: every question under "Check yourself", and the small questions on the exercises that the page
//! *Review* holds.
//!
//! The page *Review* shows them when they are due. It gets them as a script, since a page that was opened from a disk can
//! load nothing else.

mod names;
mod place;
mod read;

use std::fs;

use serde_json::{Value, json};

use crate::course::{CHAPTERS, Registered as Exercise, Section};
use crate::page::Page;
use crate::project::Project;

use names::Name;
pub(crate) use names::compare;
use place::Place;

/// The page that shows the cards and holds the questions on the exercises.
pub(crate) const PAGE: &str = "src/review.md";
/// The file with all cards, relative to the folder of the notes or of the built notebook.
const FILE: &str = "bundles/cards.js";
/// Version of the file's format.
const VERSION: u8 = 1;

/// A question with its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Card {
    /// The id, which survives small edits of the question.
    pub(crate) id: String,
    /// The section that it belongs to: `4.1`.
    pub(crate) section: &'static str,
    /// The exercise that it is about, if it is about one.
    pub(crate) exercise: Option<u8>,
    /// The question, as inline HTML.
    pub(crate) question: String,
    /// HTML, in paragraphs: the answer, why it is right, and often why another one is not. Links lead from the root of the
    /// notebook, like all of a card's addresses.
    pub(crate) answer: String,
    /// The paragraph that explains it: `ch04-broadcast/4.1-logical-time.html#vector-clocks:~:text=…`.
    pub(crate) link: String,
    /// The nearest live lab: `ch06-consensus/6.2-raft.html#lab-raft`.
    pub(crate) lab: Option<String>,
    /// The picture beside the explanation, as a file of the repository: `code/tests/golden/R4.1.html`.
    pub(crate) picture: Option<String>,
}

/// Returns all cards, in the order of the course. Without `solutions`, there are none on the exercises.
pub(crate) fn all(project: &Project, solutions: bool) -> Result<Vec<Card>, String> {
    let pages = crate::solutions::pages(project, solutions)?;
    let questions = names::named(project, questions(&pages, solutions))?;
    let mut places = place::Places::new(&pages);
    let card = |(name, question): (Name, Question<'_>)| {
        let place = places.find(&question, name.see.as_deref());
        card(name.id, question, place)
    };
    Ok(questions.into_iter().map(card).collect())
}

/// A question as written on a page.
#[derive(Clone)]
struct Question<'a> {
    section: &'static Section,
    exercise: Option<&'static Exercise>,
    /// The page that explains it, below `src/`.
    page: &'static str,
    /// The page that contains the question.
    from: &'a Page,
    question: String,
    answer: &'a str,
}

/// Returns the questions of each section: those of its pages, then those on its exercises.
fn questions(pages: &[Page], solutions: bool) -> Vec<Question<'_>> {
    let on_exercises = if solutions { read::on_exercises(pages) } else { Vec::new() };
    let sections = CHAPTERS.iter().flat_map(|chapter| chapter.sections);
    sections
        .flat_map(|section| {
            let own = on_exercises.iter().filter(move |on| on.section.id == section.id);
            read::of_section(section, pages).into_iter().chain(own.cloned())
        })
        .collect()
}

fn card(id: String, question: Question<'_>, place: Place) -> Card {
    Card {
        id,
        section: question.section.id,
        exercise: question.exercise.map(|exercise| exercise.number),
        answer: read::html(question.answer, question.from),
        question: question.question,
        link: place.link,
        lab: place.lab,
        picture: place.picture,
    }
}

/// Writes the cards into `src/`, from where mdBook copies them beside the pages.
pub(crate) fn write(project: &Project, solutions: bool) -> Result<(), String> {
    let path = project.src().join(FILE);
    let text = script(&all(project, solutions)?);
    let written = fs::create_dir_all(path.with_file_name("")).and_then(|()| fs::write(&path, text));
    written.map_err(|error| format!("{}: {error}", path.display()))
}

/// Returns the script: `notebookCards = {…};`, with JSON between the first `{` and the last `}`.
fn script(cards: &[Card]) -> String {
    let sections = CHAPTERS.iter().flat_map(|chapter| chapter.sections).map(|section| {
        let pages = section.pages();
        let pages = pages.iter().map(|page| read::address(page)).collect::<Vec<_>>();
        json!({ "id": section.id, "title": section.title, "pages": pages })
    });
    let sections = sections.collect::<Vec<_>>();
    let cards = cards.iter().map(to_json).collect::<Vec<_>>();
    let all = json!({ "version": VERSION, "sections": sections, "cards": cards });
    format!("globalThis.notebookCards = {all};\n")
}

fn to_json(card: &Card) -> Value {
    json!({
        "id": card.id,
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
    use crate::fixture::Fixture;

    const PATH: &str = "src/ch01-introduction/1.1-about-distributed-systems.md";
    const LESSON: &str = "# 1.1 A\n\nFirst.\n\n## Trees {#wood}\n\nA tree has *green* leaves, and roots.\n\n\
        {{#include ../../code/tests/golden/lab-tree.html}}\n\n## Stones\n\nA stone has no leaves.\n\n## Check yourself\n\n\
        <details class=\"check\">\n<summary>What has\nroots?</summary>\n\nA [tree](../a.md#x) has.\n\n</details>\n";
    const EXERCISE: &str = "<details class=\"solution\">\n<summary>Exercise 4: What?</summary>\n\n**This.**\n\n</details>\n";

    #[test]
    fn a_question_becomes_a_card_that_leads_back() {
        let fixture = Fixture::new(&[(PATH, LESSON)]);
        let address = "ch01-introduction/1.1-about-distributed-systems.html";
        let card = Card {
            id: "1.1-what-has-roots".into(),
            section: "1.1",
            exercise: None,
            question: "What has roots?".into(),
            answer: "<p>A <a href=\"a.html#x\">tree</a> has.</p>".into(),
            link: format!(
                "{address}#wood:~:text=A%20tree%20has%20green%20leaves%2C%20and%20roots%2E"
            ),
            lab: Some(format!("{address}#lab-tree")),
            picture: Some("code/tests/golden/lab-tree.html".into()),
        };
        assert_eq!(all(fixture.project(), true).unwrap(), [card]);
    }

    #[test]
    fn questions_on_exercises_are_hidden_with_the_solutions() {
        let fixture = Fixture::new(&[(PAGE, EXERCISE)]);
        let card = &all(fixture.project(), true).unwrap()[0];
        assert_eq!((card.exercise, card.section, &*card.question), (Some(4), "2.4", "What?"));
        assert_eq!(card.link, "ch02-models/2.4-fifo-links.html#exercise-4");
        assert_eq!(all(fixture.project(), false), Ok(Vec::new()));
    }

    #[test]
    fn no_card_takes_its_question_quotation_or_picture_from_a_hidden_solution() {
        let solution = "<details class=\"solution\">\n\nWhat has roots? A SECRET tree has roots.\n\n\
            {{#include ../../code/tests/golden/SECRET.html}}\n\n\
            <details class=\"check\">\n<summary>SECRET?</summary>\n\nYes.\n\n</details>\n\n</details>\n\n## Stones";
        let lesson = LESSON.replace("## Stones", &format!("## More\n\n{solution}"));
        let fixture = Fixture::new(&[(PATH, &lesson)]);
        let cards = |shown| all(fixture.project(), shown).unwrap();
        let secrets = |shown| format!("{:?}", cards(shown).last()).matches("SECRET").count();
        assert_eq!((cards(true).len(), secrets(true)), (2, 2));
        assert_eq!((cards(false).len(), secrets(false)), (1, 0));
    }

    #[test]
    fn the_file_is_a_script_with_json() {
        let fixture = Fixture::new(&[(PATH, LESSON)]);
        write(fixture.project(), true).unwrap();
        let text = fs::read_to_string(fixture.project().src().join(FILE)).unwrap();
        let json = text.strip_prefix("globalThis.notebookCards = ").unwrap();
        let value: Value = serde_json::from_str(json.trim_end().trim_end_matches(';')).unwrap();
        assert_eq!(value["cards"][0]["id"], "1.1-what-has-roots");
        assert_eq!(
            value["sections"][0]["pages"][0],
            "ch01-introduction/1.1-about-distributed-systems.html"
        );
    }

    /// Every card of the notebook leads to a heading or an exercise that is there.
    #[test]
    fn every_card_leads_to_a_place_on_its_page() {
        let project = Project::find().unwrap();
        let pages = Page::all(&project).unwrap();
        let cards = all(&project, true).unwrap();
        assert!(cards.len() > 100);
        for card in cards {
            let (address, place) = card.link.split_once('#').unwrap_or_default();
            let page = read::page_at(&address.replace(".html", ".md"), &pages);
            let id = place.split(":~:").next().unwrap_or_default();
            let ids = page.map(Page::ids).unwrap_or_default();
            assert!(ids.iter().any(|found| found == id), "{}: {}", card.id, card.link);
        }
    }
}
