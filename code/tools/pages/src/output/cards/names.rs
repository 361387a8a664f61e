//! The names of the cards, under which browsers and other programs remember how well they are known.
//!
//! A name is made from the page's file name and the words of the question, so it does not depend on other questions or on
//! SUMMARY.md. `cargo book bless` stores the names with their questions, after which an edited question keeps its name
//! too. An owner's names have a file of their own, which also says where a question has moved (`"page"`), and may name the
//! heading that explains it (`"see"`).
//!
//! Where two questions lay claim to one name, only their order decides, so a build refuses them.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::fs;

use anyhow::{Context as _, Result};
use front::course::section_of_lesson;
use front::project::Project;
use notes::problem::Problem;
use serde_json::{Value, json};
use stamp::sha256;

use super::Question;
use crate::index::outline::Outline;

/// The file of the course's names, from the root of the notebook.
const FILE: &str = "code/tools/pages/cards.json";
/// The file of an owner's names. Release af0492c4 stored them in [`FILE`], where they are still found.
const OWN_FILE: &str = "own/cards.json";
/// The start of every name that is made here. The names of the course's questions begin with their section instead.
const OWN: &str = "own/";
/// The number of words in a new name.
const WORDS: usize = 5;
/// An edited question counts as the same one if at least one in `ALIKE` of all words of both texts is in both.
const ALIKE: usize = 2;

/// A name with its entry in the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Name {
    pub(super) id: String,
    entry: Value,
}

impl Name {
    fn question(&self) -> &str {
        self.entry["question"].as_str().unwrap_or_default()
    }

    /// Returns the id of the heading that explains the question, if the entry names one.
    pub(super) fn see(&self) -> Option<&str> {
        self.entry["see"].as_str()
    }

    /// Returns the name that the question would have got on the page where it was last recorded.
    fn local_id(&self) -> String {
        let parts = self.id.strip_prefix(OWN).and_then(|rest| rest.split_once('/'));
        match (self.entry["page"].as_str(), parts) {
            (Some(page), Some((_, words))) => prefix(page) + words,
            _ => self.id.clone(),
        }
    }

    /// Returns whether the name belongs to this page, or to the section of this lesson.
    fn is_of(&self, page: &str) -> bool {
        let in_section = |section| self.id.starts_with(&format!("{section}-"));
        self.local_id().starts_with(&prefix(page))
            || section_of_lesson(page).is_some_and(in_section)
    }
}

/// A question to be named: its page below `src/`, its text, and the `id` of its `<details>`.
type Asked<'a> = (&'a str, &'a str, Option<&'a str>);

/// Two questions that lay claim to one name, by their places in the list. The first has got it.
type Clash = (usize, usize);

/// Returns whether the card with this name comes with the notebook.
pub fn is_of_the_course(id: &str) -> bool {
    !id.starts_with(OWN)
}

/// Returns the file's name, its expected text, and whether it has an outdated text for a question of the course.
pub fn compare(project: &Project) -> Result<(&'static str, String, bool)> {
    let (mut names, is_outdated) = current(project)?;
    // No stored name is ever dropped.
    let stored = read_file(project, FILE)?;
    names.retain(|name| is_of_the_course(&name.id) || stored.iter().any(|it| it.id == name.id));
    Ok((FILE, text_of(&names), is_outdated))
}

/// Returns the name of the owner's file and its expected text, which is empty if the owner has no cards.
pub fn compare_own(project: &Project) -> Result<(&'static str, String)> {
    let (mut names, _) = current(project)?;
    let stored = read_file(project, OWN_FILE)?;
    names.retain(|name| !is_of_the_course(&name.id) || stored.iter().any(|it| it.id == name.id));
    Ok((OWN_FILE, if names.is_empty() { String::new() } else { text_of(&names) }))
}

/// Returns all names with the current texts of their questions, and whether one of the course's texts has changed.
fn current(project: &Project) -> Result<(Vec<Name>, bool)> {
    let outline = Outline::read(project, true)?;
    let questions = outline.questions().all;
    Problem::refuse(&clashes(project, &questions)?)?;
    let (mut names, mut is_outdated) = (of(project, &questions)?, false);
    for (name, question) in names.iter_mut().zip(&questions) {
        is_outdated |= is_of_the_course(&name.id) && name.question() != question.question;
        name.entry["question"] = json!(question.question);
        if !is_of_the_course(&name.id) && !name.is_of(question.page) {
            name.entry["page"] = json!(question.page);
        }
    }
    // An entry whose question is gone stays, because its page may be out of SUMMARY.md only for a while.
    let gone = read(project)?.into_iter().filter(|old| names.iter().all(|name| name.id != old.id));
    names.extend(gone.collect::<Vec<_>>());
    Ok((names, is_outdated))
}

fn text_of(names: &[Name]) -> String {
    let mut wanted = String::from("{\n");
    for (i, Name { id, entry }) in names.iter().enumerate() {
        let comma = if i + 1 < names.len() { "," } else { "" };
        let _ = writeln!(wanted, "  {}: {entry}{comma}", json!(id));
    }
    wanted + "}\n"
}

/// Returns the name of each question.
pub(super) fn of(project: &Project, questions: &[Question<'_>]) -> Result<Vec<Name>> {
    Ok(names(&read(project)?, &asked(questions)).0)
}

fn asked<'a>(questions: &[Question<'a>]) -> Vec<Asked<'a>> {
    questions.iter().map(|question| (question.page, question.question, question.anchor)).collect()
}

/// Returns a problem for each question that lays claim to the name of another.
pub(super) fn clashes(project: &Project, questions: &[Question<'_>]) -> Result<Vec<Problem>> {
    let (names, clashes) = names(&read(project)?, &asked(questions));
    // As the `id` of its question, the end of a name keeps that name.
    let id_for = |index: usize| {
        let name = names[index].local_id();
        name.strip_prefix(&prefix(questions[index].page)).map(str::to_owned)
    };
    let mut problems = Vec::new();
    for (first, second) in clashes {
        let remedy = match (id_for(first), id_for(second)) {
            (Some(there), Some(here)) => {
                format!("give the <details> here id=\"{here}\", and the one there id=\"{there}\"")
            }
            _ => "reword one of the questions".into(),
        };
        let Question { from, lines, .. } = &questions[first];
        let what = format!(
            "this card and the one at src/{from}:{} are both named {}, so readers' progress could pass from one to the other: {remedy}",
            lines.0, names[first].id
        );
        let Question { from, lines, .. } = &questions[second];
        problems.push(Problem::at(&format!("src/{from}"), lines.0, what));
    }
    Ok(problems)
}

/// Reads both files. If both have a name, the owner's entry counts.
fn read(project: &Project) -> Result<Vec<Name>> {
    let (mut names, own) = (read_file(project, FILE)?, read_file(project, OWN_FILE)?);
    names.retain(|name| own.iter().all(|it| it.id != name.id));
    Ok([names, own].concat())
}

/// Reads a file of names, which may be missing or empty. Both sides of a merge conflict are read.
fn read_file(project: &Project, file: &'static str) -> Result<Vec<Name>> {
    let bytes = fs::read(project.root().join(file)).unwrap_or_default();
    let mut text = shell::decode(&bytes).context(file)?;
    if text.is_empty() || text.contains("\n<<<<<<< ") {
        let lines = text.lines().map(|line| line.trim().trim_end_matches(','));
        let entries: Vec<_> = lines.filter(|line| line.starts_with('"')).collect();
        text = format!("{{{}}}", entries.join(","));
    }
    let value: Value = serde_json::from_str(&text).context(file)?;
    let name = |(id, entry): (&String, &Value)| {
        entry["question"].is_string().then(|| Name { id: id.clone(), entry: entry.clone() })
    };
    let names = value.as_object().and_then(|all| all.iter().map(name).collect());
    names.with_context(|| format!("{file} holds something else than names with their questions"))
}

/// Gives each question its stored name, or else a new one. The loser of a clash gets a name too, with which a server goes on.
fn names(known: &[Name], questions: &[Asked<'_>]) -> (Vec<Name>, Vec<Clash>) {
    // The winner of each clash, by its loser.
    let mut winners = BTreeMap::new();
    let old = stored_names(known, questions, &mut winners);
    let mut holders: BTreeMap<String, usize> = BTreeMap::new();
    holders
        .extend(old.iter().zip(0..).filter_map(|(name, index)| Some(((*name)?.id.clone(), index))));
    let mut names = Vec::new();
    for (index, asked) in questions.iter().enumerate() {
        if let Some(name) = old[index] {
            names.push(name.clone());
            continue;
        }
        let wanted = new_id(asked);
        let mut id = wanted.clone();
        for number in 2.. {
            let Some(holder) = holders.get(&id) else { break };
            winners.entry(index).or_insert(*holder);
            id = format!("{wanted}-{number}");
        }
        holders.insert(id.clone(), index);
        names.push(Name { id, entry: json!({ "question": asked.1 }) });
    }
    (names, winners.into_iter().map(|(loser, winner)| (winner, loser)).collect())
}

/// Finds for each question the stored name of its `id`, or else of the same text on its page, or else of the same text
/// anywhere, or else of a similar text on its page. Adds to the `winners` wherever a later question fits as well.
fn stored_names<'a>(
    known: &'a [Name],
    questions: &[Asked<'_>],
    winners: &mut BTreeMap<usize, usize>,
) -> Vec<Option<&'a Name>> {
    let rules: [fn(&Name, &Asked<'_>) -> bool; 5] = [
        |name, asked| name.question() == asked.1 && has_id_of(name, asked),
        has_id_of,
        |name, (page, text, _)| name.question() == *text && name.is_of(page),
        |name, (_, text, _)| name.question() == *text,
        |name, (page, text, _)| name.is_of(page) && are_alike(name.question(), text),
    ];
    let mut free: Vec<&Name> = known.iter().collect();
    let mut old: Vec<Option<&Name>> = vec![None; questions.len()];
    for (number, fits) in (1..).zip(rules) {
        // A text that is only similar is no claim: a new question may well resemble a reworded one.
        let is_claim = number < rules.len();
        for (index, asked) in questions.iter().enumerate() {
            if old[index].is_some() {
                continue;
            }
            let Some(at) = free.iter().position(|name| fits(name, asked)) else { continue };
            let name = free.remove(at);
            old[index] = Some(name);
            for (rival, asked) in questions.iter().enumerate().skip(index + 1) {
                if is_claim && old[rival].is_none() && fits(name, asked) {
                    winners.entry(rival).or_insert(index);
                }
            }
        }
    }
    old
}

fn has_id_of(name: &Name, asked: &Asked<'_>) -> bool {
    asked.2.is_some() && name.local_id() == new_id(asked)
}

fn are_alike(a: &str, b: &str) -> bool {
    let [a, b] = [a, b].map(|text| stems(text).into_iter().collect::<BTreeSet<_>>());
    a.intersection(&b).count() * ALIKE >= a.union(&b).count()
}

/// Returns the words of a text, without their endings.
fn stems(text: &str) -> Vec<String> {
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(|word| word.to_lowercase().chars().take(6).collect()).collect()
}

/// Returns the start of the names that are made for a page. It leaves out the folder, so that the page may move.
fn prefix(page: &str) -> String {
    format!("{OWN}{}/", page.rsplit('/').next().unwrap_or(page).trim_end_matches(".md"))
}

/// Creates a name from the `id` of the question, or else from its words: `own/ring/why-does-the-ring-stop-4f0c2a`.
fn new_id((page, question, anchor): &Asked<'_>) -> String {
    if let Some(anchor) = anchor {
        return prefix(page) + anchor;
    }
    let question = question.to_lowercase();
    let words = question.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    let words = words.collect::<Vec<_>>();
    let hash = sha256(words.join(" "), 6);
    let first = words[..words.len().min(WORDS)].join("-");
    format!("{}{first}-{hash}", prefix(page))
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    const LESSON: &str = "ch04-broadcast/4.1-logical-time.md";
    const OLD: &str = "Event a is at node A, with L(a) = 3. What do you know?";

    fn named(questions: &[(&str, &str)]) -> Vec<Name> {
        let name = |id: &str, question: &str| Name {
            id: id.into(),
            entry: json!({ "question": question, "see": "there" }),
        };
        let known = [name("4.1-event-a", OLD), name("4.1-other", "May a clock go backwards?")];
        names(&known, &questions.iter().map(|&(page, text)| (page, text, None)).collect::<Vec<_>>())
            .0
    }

    fn ids(questions: &[(&str, &str)]) -> Vec<String> {
        named(questions).into_iter().map(|name| name.id).collect()
    }

    #[test]
    fn an_edited_question_keeps_its_name() {
        let edited = "Event a is at node A, and L(a) = 3. What do you know about it?";
        assert_eq!(ids(&[(LESSON, edited)]), ["4.1-event-a"]);
        assert_eq!(
            ids(&[(LESSON, edited), (LESSON, OLD)])[1],
            "4.1-event-a",
            "the same words go first"
        );
        assert_eq!(named(&[(LESSON, edited)])[0].see(), Some("there"));
    }

    #[test]
    fn a_moved_question_keeps_its_name_and_a_copy_does_not_take_it() {
        assert_eq!(ids(&[("mine.md", OLD)]), ["4.1-event-a"]);
        assert_eq!(ids(&[("4.1-mine.md", OLD), (LESSON, OLD)])[1], "4.1-event-a");
    }

    #[test]
    fn a_question_can_be_reworded_after_its_page_was_renamed() {
        for (id, reworded) in [("", "Why is the ring so slow today?"), (" id=\"q\"", "Who waits?")]
        {
            let (mut record, mut ids) = (String::new(), BTreeSet::new());
            let first = "Why is the ring so slow?";
            for (file, text) in [("src/a.md", first), ("src/b.md", first), ("src/b.md", reworded)] {
                let page = format!(
                    "<details class=\"check\"{id}><summary>{text}</summary>So.</details>\n"
                );
                let fixture = Fixture::new(&[(file, &page), (OWN_FILE, &record)]);
                ids.insert(
                    crate::output::cards::all(fixture.project(), true).unwrap().remove(0).id,
                );
                record = compare_own(fixture.project()).unwrap().1;
            }
            assert_eq!(ids.len(), 1, "{ids:?}");
        }
    }

    #[test]
    fn a_new_name_depends_on_no_other_question() {
        let [a, b] =
            ["What is the difference between a and b?", "What is the difference between c and d?"];
        let alone = [ids(&[("mine.md", a)]), ids(&[("mine.md", b)])].concat();
        assert_eq!(ids(&[("x/mine.md", b), ("x/mine.md", a)]), [&*alone[1], &alone[0]]);
        assert_eq!(names(&[], &[("mine.md", a, Some("fixed"))]).0[0].id, "own/mine/fixed");
    }

    /// Returns the names and the refusal for two files of one name, each with the attributes and the text of a question.
    fn in_two_readmes(cards: [(&str, &str); 2], record: &str) -> (Vec<String>, String) {
        let [a, b] = cards.map(|(attributes, text)| {
            format!(
                "<details class=\"check\" {attributes}><summary>{text}</summary>So.</details>\n"
            )
        });
        let fixture =
            Fixture::new(&[("src/a/README.md", &a), ("src/b/README.md", &b), (OWN_FILE, record)]);
        let cards = crate::output::cards::all(fixture.project(), true).unwrap();
        let refusal =
            compare_own(fixture.project()).err().map_or_default(|error| error.to_string());
        (cards.into_iter().map(|card| card.id).collect(), refusal)
    }

    #[test]
    fn two_cards_with_one_name_are_refused_with_the_ids_that_keep_their_names() {
        let why = new_id(&("README.md", "Why?", None));
        let entry = json!({ "question": "Why?" });
        let one = json!({ &why: entry }).to_string();
        let both = json!({ &why: entry, format!("{why}-2"): entry }).to_string();
        let other = json!({ "own/README/q": entry }).to_string();
        for (cards, record) in [
            ([("id=q", "Why?"), ("id=q", "When?")], ""),
            ([("id=q", "When?"), ("id=q", "Why?")], &*other),
            ([("", "Why?"), ("", "why")], ""),
            ([("", "Why?"); 2], &one),
            ([("", "Why?"); 2], &both),
        ] {
            let (names, refusal) = in_two_readmes(cards, record);
            assert!(
                ["src/a/README.md:1", "src/b/README.md:1"].iter().all(|at| refusal.contains(at))
            );
            let ids =
                [0, 1].map(|index| format!("id=\"{}\"", &names[index]["own/README/".len()..]));
            assert!(ids.iter().all(|id| refusal.contains(id)), "{refusal}");
            let mended = [0, 1].map(|index| (&*ids[index], cards[index].1));
            assert_eq!(in_two_readmes(mended, record), (names, String::new()));
        }
    }

    #[test]
    fn cards_with_one_id_keep_their_recorded_names_in_either_order() {
        let record =
            r#"{"own/README/q": {"question": "Why?"}, "own/README/q-2": {"question": "When?"}}"#;
        let found = in_two_readmes([("id=q", "When?"), ("id=q", "Why?")], record);
        assert_eq!(found, (vec!["own/README/q-2".into(), "own/README/q".into()], String::new()));
    }

    #[test]
    fn the_file_keeps_what_a_person_wrote_into_it() {
        let page = "<details class=\"check\">\n<summary>Why is it so late?</summary>\n\nSo.\n\n</details>\n";
        let old = r#"{"4.1-why": {"question": "Why is it so?", "note": "mine"}, "4.1-gone": {"question": "?", "see": "x"}}"#;
        let fixture = Fixture::new(&[(&format!("src/{LESSON}"), page), (FILE, old)]);
        let (_, wanted, is_outdated) = compare(fixture.project()).unwrap();
        assert!(is_outdated && wanted.contains("so late?"), "{wanted}");
        assert!(wanted.contains("\"mine\"") && wanted.contains("4.1-gone"), "{wanted}");
        fs::write(fixture.project().root().join(FILE), &wanted).unwrap();
        assert_eq!(compare(fixture.project()).unwrap(), (FILE, wanted, false));
    }

    #[test]
    fn an_owner_s_names_move_out_of_the_course_s_file_even_during_a_conflict() {
        let page = "<details class=\"check\"><summary>Why is it so late?</summary>So.</details>\n";
        let ours = r#"  "4.1-a": {"question":"A?"}"#;
        let own = r#"  "own/mine/first": {"question":"Why is it so late?","see":"x"}"#;
        let conflict = format!("<<<<<<< HEAD\n{ours},\n{own}\n=======\n{ours}\n>>>>>>> main");
        for old in [format!("{ours},\n{own}"), conflict.replace('\n', "\r\n"), conflict] {
            let before =
                Fixture::new(&[("src/mine.md", page), (FILE, &format!("{{\n{old}\n}}\n"))]);
            let (file, text) = compare_own(before.project()).unwrap();
            assert_eq!(text, format!("{{\n{own}\n}}\n"));
            let after = Fixture::new(&[("src/mine.md", page), (file, &text)]);
            assert_eq!(
                crate::output::cards::all(after.project(), true).unwrap()[0].id,
                "own/mine/first"
            );
        }
    }
}
