//! The names of the cards, under which browsers and other programs remember how well they are known.
//!
//! The names are stored with the questions, so that an edited question keeps its name. An entry may also name the
//! heading that explains the question (`"see"`), if [`place`](super::place) finds the wrong one.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;

use serde_json::{Value, json};

use super::place::stems;
use super::{Question, questions};
use crate::page::Page;
use crate::project::Project;

/// The file of the names, from the root of the notebook.
const FILE: &str = "code/book/cards.json";
/// The number of words in a new name.
const WORDS: usize = 5;
/// An edited question counts as the same one if at least one in `ALIKE` of all words of both texts is in both.
const ALIKE: usize = 2;

/// A stored name with its question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Name {
    pub(super) id: String,
    question: String,
    pub(super) see: Option<String>,
}

/// Returns the file's name, its current text and its expected text.
pub(crate) fn compare(project: &Project) -> Result<(&'static str, String, String), String> {
    let found = fs::read_to_string(project.root().join(FILE)).unwrap_or_default();
    let pages = Page::all(project)?;
    let named = named(project, questions(&pages, true))?;
    let mut wanted = String::from("{\n");
    for (i, (name, question)) in named.iter().enumerate() {
        let comma = if i + 1 < named.len() { "," } else { "" };
        let mut value = json!({ "question": question.question });
        if let Some(see) = &name.see {
            value["see"] = json!(see);
        }
        let _ = writeln!(wanted, "  {}: {value}{comma}", json!(name.id));
    }
    Ok((FILE, found.replace("\r\n", "\n"), wanted + "}\n"))
}

/// Returns the questions with their names.
pub(super) fn named<'a>(
    project: &Project,
    questions: Vec<Question<'a>>,
) -> Result<Vec<(Name, Question<'a>)>, String> {
    let known = read(project)?;
    let texts = questions.iter().map(|question| (question.section.id, &*question.question));
    Ok(names(&known, &texts.collect::<Vec<_>>()).into_iter().zip(questions).collect())
}

/// Reads the file. Without one, no question has a name yet.
fn read(project: &Project) -> Result<Vec<Name>, String> {
    let Ok(text) = fs::read_to_string(project.root().join(FILE)) else { return Ok(Vec::new()) };
    let value: Value = serde_json::from_str(&text).map_err(|error| format!("{FILE}: {error}"))?;
    let name = |(id, question): (&String, &Value)| {
        let see = question["see"].as_str().map(str::to_owned);
        Some(Name { id: id.clone(), question: question["question"].as_str()?.to_owned(), see })
    };
    let names = value.as_object().and_then(|all| all.iter().map(name).collect());
    names.ok_or_else(|| format!("{FILE} holds something else than names with their questions"))
}

/// Names the questions, each given with its section. A question gets the name of an identical old question, or else of
/// a similar one in the same section, or else a new name.
fn names(known: &[Name], questions: &[(&str, &str)]) -> Vec<Name> {
    let mut free: Vec<&Name> = known.iter().collect();
    let mut take = |fits: &dyn Fn(&Name) -> bool| {
        let place = free.iter().position(|name| fits(name))?;
        Some(free.remove(place).clone())
    };
    let same = questions.iter().map(|(_, text)| take(&|name| name.question == *text));
    let same: Vec<Option<Name>> = same.collect();
    let old = same.into_iter().zip(questions).map(|(same, (section, text))| {
        same.or_else(|| take(&|name| is_of(name, section) && are_alike(&name.question, text)))
    });
    let old: Vec<Option<Name>> = old.collect();
    let mut used: BTreeSet<String> = known.iter().map(|name| name.id.clone()).collect();
    let name = |(old, (section, text)): (Option<Name>, &(&str, &str))| {
        old.unwrap_or_else(|| {
            let id = new_id(section, text, &used);
            used.insert(id.clone());
            Name { id, question: (*text).to_owned(), see: None }
        })
    };
    old.into_iter().zip(questions).map(name).collect()
}

fn is_of(name: &Name, section: &str) -> bool {
    name.id.strip_prefix(section).is_some_and(|rest| rest.starts_with('-'))
}

fn are_alike(a: &str, b: &str) -> bool {
    let [a, b] = [a, b].map(|text| stems(text).into_iter().collect::<BTreeSet<_>>());
    a.intersection(&b).count() * ALIKE >= a.union(&b).count()
}

/// Creates a new name from the first words: `4.1-to-save-space-a-message`.
fn new_id(section: &str, question: &str, used: &BTreeSet<String>) -> String {
    let words =
        question.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let words = words.take(WORDS).collect::<Vec<_>>().join("-").to_lowercase();
    let id = format!("{section}-{words}");
    let more = (2..).map(|n| format!("{id}-{n}"));
    std::iter::once(id.clone()).chain(more).find(|id| !used.contains(id)).unwrap_or(id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::Fixture;

    const OLD: &str = "Event a is at node A, with L(a) = 3. What do you know?";

    fn known() -> Vec<Name> {
        let name = |id: &str, question: &str| Name {
            id: id.into(),
            question: question.into(),
            see: Some("there".into()),
        };
        vec![name("4.1-event-a", OLD), name("4.1-other", "May a clock go backwards?")]
    }

    fn ids(questions: &[(&str, &str)]) -> Vec<String> {
        names(&known(), questions).into_iter().map(|name| name.id).collect()
    }

    #[test]
    fn an_edited_question_keeps_its_name() {
        let edited = "Event a is at node A, and L(a) = 3. What do you know about it?";
        assert_eq!(ids(&[("4.1", edited)]), ["4.1-event-a"]);
        assert_eq!(
            ids(&[("4.1", edited), ("4.1", OLD)])[1],
            "4.1-event-a",
            "the same words go first"
        );
        assert_eq!(names(&known(), &[("4.1", edited)])[0].see.as_deref(), Some("there"));
    }

    #[test]
    fn a_new_question_gets_a_name_of_its_own() {
        let new = "Event a: which clock tells most?";
        assert_eq!(ids(&[("4.1", new)]), ["4.1-event-a-which-clock-tells"]);
        assert_eq!(ids(&[("4.2", OLD)])[0], "4.1-event-a", "one that has moved with all its words");
        let twice = ids(&[("1.1", "Why?"), ("1.1", "Why?")]);
        assert_eq!(twice, ["1.1-why", "1.1-why-2"]);
    }

    #[test]
    fn the_file_is_up_to_date_once_it_is_written() {
        let page = "src/ch01-introduction/1.1-about-distributed-systems.md";
        let text =
            "<details class=\"check\">\n<summary>Why \"so\"?</summary>\n\nSo.\n\n</details>\n";
        let before = "{ \"1.1-x\": { \"question\": \"Why so?\", \"see\": \"y\" } }";
        let (_, _, wanted) =
            compare(Fixture::new(&[(page, text), (FILE, before)]).project()).unwrap();
        assert_eq!(wanted, "{\n  \"1.1-x\": {\"question\":\"Why \\\"so\\\"?\",\"see\":\"y\"}\n}\n");
        let (_, found, again) =
            compare(Fixture::new(&[(page, text), (FILE, &wanted)]).project()).unwrap();
        assert_eq!(found, again);
        assert!(compare(Fixture::new(&[(FILE, "[1]")]).project()).is_err());
    }
}
