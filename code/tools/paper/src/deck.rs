//! The cards of the page *Review* as a deck for Anki, with their pictures: a ZIP archive with a database in it.

pub(crate) mod archive;
mod attachments;
mod collection;
mod commits;
mod sqlite;
mod times;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context as _, Error, Result, bail};
use front::course::Course;
use front::project::Project;
use pages::index::outline::Outline;
use pages::output::cards::{self, Card};
use pages::output::settings::Settings;
use serde_json::json;
use site::book_toml;

use crate::tree::{Node, parse, write};
use attachments::Media;
use collection::Note;
use commits::Commits;
use times::{Record, Times};

/// Name of the note type in Anki, which stays when the book is renamed, and of the deck of a book without a title.
const NAME: &str = "Distributed Systems, runnable";
/// The first file in the archive.
const COLLECTION: &str = "collection.anki2";
const LOOKS: &str = include_str!("../../../web/theme/runs.css");

/// A card's drawn pictures: the name of each file in Anki, and its content.
type Pictures = BTreeMap<String, String>;

/// Writes the deck, and returns how many cards and pictures are in it.
pub fn write_to(project: &Project, file: &Path) -> Result<(usize, usize)> {
    let settings = book_toml::settings(project)?;
    let course = Course::read(project).map_err(Error::msg)?;
    let mut times = Times::read(project);
    let (notes, pictures) = notes(project, &course, &settings, &mut times)?;
    let chapters: Vec<_> = course.chapters.iter().map(|it| (it.number, &*it.title)).collect();
    let title = book_toml::title(project)?.map_or(NAME.to_owned(), |it| it.replace("::", ":"));
    let collection = collection::collection(&title, &chapters, &notes, time_of_type(&mut times))?;
    if times.undated > 0 {
        eprintln!(
            "note: {} of the cards have no date, so Anki may keep an older version. Commit them, or type `cargo book bless --own`",
            times.undated
        );
    }
    let names: BTreeMap<_, _> =
        pictures.keys().enumerate().map(|(i, name)| (i.to_string(), name)).collect();
    let mut files = vec![
        (COLLECTION.to_owned(), collection),
        ("media".to_owned(), json!(names).to_string().into_bytes()),
    ];
    let count = pictures.len();
    let pictures = pictures.into_values().enumerate();
    files.extend(pictures.map(|(i, picture)| (i.to_string(), picture)));
    shell::replace(file, archive::write(&files)?).with_context(|| file.display().to_string())?;
    Ok((notes.len(), count))
}

/// Records when each card last changed. Returns the name of the record if it was out of date.
pub fn bless(project: &Project) -> Result<Option<&'static str>> {
    new_record(project)?.map(|record| record.write(project)).transpose()
}

/// Like [`bless`], but never rewrites the course's record.
pub fn bless_own(project: &Project) -> Result<Option<&'static str>> {
    times(project)?.own_record().map(|record| record.write(project)).transpose()
}

/// Returns the name of the record that [`bless`] would rewrite.
pub fn stale_record(project: &Project) -> Result<Option<&'static str>> {
    Ok(new_record(project)?.map(|record| record.file))
}

fn new_record(project: &Project) -> Result<Option<Record>> {
    let times = times(project)?;
    Ok(if cards::own_work(project)?.is_some() { times.own_record() } else { times.record() })
}

fn times(project: &Project) -> Result<Times> {
    let mut settings = book_toml::settings(project)?;
    settings.hides_solutions = false;
    let mut times = Times::for_record(project);
    notes(project, &Course::read(project).map_err(Error::msg)?, &settings, &mut times)?;
    time_of_type(&mut times);
    Ok(times)
}

/// Returns when the note type last changed: its fields, templates and styles.
fn time_of_type(times: &mut Times) -> i64 {
    times.of("note-type", &collection::model(NAME, 0).to_string(), || None)
}

/// Returns the cards as notes, with their pictures.
fn notes(
    project: &Project,
    course: &Course,
    settings: &Settings,
    times: &mut Times,
) -> Result<(Vec<Note>, Media)> {
    let (mut notes, mut all) = (Vec::new(), Media::new());
    let outline = Outline::kept(project, !settings.hides_solutions)?;
    cards::refuse_clashes(&outline)?;
    let mut commits = Commits::of(project.src());
    for (mut card, (page, lines)) in cards::of(&outline)?.into_iter().zip(cards::sources(&outline))
    {
        let mut pictures = Pictures::new();
        let mut show = |paths: &[String]| -> Result<String> {
            // A word such as R2D2 looks like the name of a run.
            let paths = paths.iter().filter(|path| project.root().join(path).is_file());
            paths.map(|path| images(project, path, &mut pictures)).collect()
        };
        let (asked, explains) = shown(&card);
        let shown = [show(&asked)?, show(&explains)?];
        let answer = with_images(&card.answer, &card.id, &mut pictures);
        let answer = attachments::packed(answer, &project.src(), &mut all);
        card.question = attachments::packed(card.question, &project.src(), &mut all);
        let note_at = |address| note(course, &card, &answer, shown.clone(), address);
        // The address is often known only where the notebook is published, and the styles are those of all pictures.
        // Neither counts as a change of this card.
        let Note { tags, fields, .. } = note_at(Some(""));
        let drawn: Vec<_> = pictures.values().map(|picture| picture.replace(LOOKS, "")).collect();
        let content = [tags, fields.join("\n"), drawn.concat()].join("\n");
        let changed = times.of(&card.id, &content, || commits.latest(&page, lines));
        notes.push(Note { changed, ..note_at(settings.address.as_deref()) });
        all.extend(pictures.into_iter().map(|(name, picture)| (name, picture.into_bytes())));
    }
    Ok((notes, all))
}

/// Fails if the file exists and is not an earlier deck of this notebook. It may be a reader's export from Anki.
pub fn refuse_other(file: &Path) -> Result<()> {
    let old = fs::read(file).unwrap_or_default();
    let has_name = |database: Vec<u8>| database.windows(NAME.len()).any(|it| it == NAME.as_bytes());
    if old.is_empty() || archive::first(&old, COLLECTION).is_some_and(has_name) {
        return Ok(());
    }
    bail!(
        "{} is not a deck that this command wrote, and is not overwritten: choose another name",
        file.display()
    )
}

/// Returns the files of the pictures that the question refers to (`In figure 7, who votes for A?`), and of those that
/// explain the answer.
fn shown(card: &Card) -> (Vec<String>, Vec<String>) {
    let words = card.question.split(|c: char| !c.is_alphanumeric() && c != '.');
    let is_run = |word: &&str| {
        word.strip_prefix('R').is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
    };
    let runs = words.map(|word| word.trim_end_matches('.')).filter(is_run);
    let runs: Vec<_> = runs.map(|run| format!("code/tests/golden/{run}.html")).collect();
    let picture: Vec<_> = card.picture.iter().cloned().collect();
    if !runs.is_empty() {
        (runs, Vec::new())
    } else if card.question.contains("figure ") {
        (picture, Vec::new())
    } else {
        (Vec::new(), picture)
    }
}

/// Returns a card as a note, with the pictures of its question and of its answer; `address` is where the notebook is
/// published, if that is known.
fn note(
    course: &Course,
    card: &Card,
    answer: &str,
    [asked, explains]: [String; 2],
    address: Option<&str>,
) -> Note {
    let html = |html: &str| write(&linked(parse(html), address));
    let title = course.section_of(&card.page).map_or("", |section| &section.title);
    let source = format!("{} {title}", card.section).replace('&', "&amp;").replace('<', "&lt;");
    let link = format!("<a href=\"{}\">{}</a>", card.link, source.trim_start());
    let section = if card.section.is_empty() { "other" } else { &card.section };
    let exercise = card.exercise.map_or_default(|number| format!(" exercise-{number}"));
    Note {
        guid: format!("distributed-systems-runnable/{}", card.id),
        chapter: course.chapter_of(&card.page).map_or(0, |chapter| chapter.number),
        tags: format!("section-{section}{exercise}"),
        fields: [html(&card.question) + &asked, html(answer), explains, html(&link)],
        changed: 0,
    }
}

/// Points relative links at the published notebook, so that they work in Anki, or removes them if it has no address.
fn linked(nodes: Vec<Node>, address: Option<&str>) -> Vec<Node> {
    let node = |node| match node {
        Node::Element(mut element) => {
            element.children = linked(element.children, address);
            let target = element.attribute("href");
            if element.name == "a" && !target.contains("://") {
                let Some(address) = address else { return element.children };
                element.attributes = format!("href=\"{address}/{target}\"");
            }
            vec![Node::Element(element)]
        }
        text @ Node::Text(_) => vec![text],
    };
    nodes.into_iter().flat_map(node).collect()
}

/// Returns the pictures in a file of the repository, as HTML that shows them; their files are added to `pictures`.
fn images(project: &Project, path: &str, pictures: &mut Pictures) -> Result<String> {
    let html = fs::read_to_string(project.root().join(path)).with_context(|| path.to_owned())?;
    let name = Path::new(path).file_stem().unwrap_or_default().to_string_lossy();
    let mut shown = String::new();
    for (i, start) in (1..).zip(html.match_indices("<svg ").map(|(start, _)| start)) {
        let end = html[start..].find("</svg>").map_or(html.len(), |end| start + end);
        let file = format!("distributed-systems-{name}-{i}.svg");
        shown.push_str(&format!("<img src=\"{file}\">"));
        pictures.insert(file, alone(&html[start..end]));
    }
    Ok(shown)
}

/// Replaces the diagrams in the answer of the card `id` by images, because a card in Anki lacks their styles.
fn with_images(answer: &str, id: &str, pictures: &mut Pictures) -> String {
    const OPENING: &str = "<svg class=\"run-svg\"";
    let mut parts = answer.split(OPENING);
    let first = parts.next().unwrap_or_default().to_owned();
    parts.zip(1..).fold(first, |html, (part, i)| {
        let (picture, rest) = part.split_once("</svg>").unwrap_or((part, ""));
        let id = stamp::sha256(id, 12);
        let file = format!("distributed-systems-answer-{id}-{i}.svg");
        pictures.insert(file.clone(), alone(&format!("{OPENING}{picture}")));
        format!("{html}<img src=\"{file}\">{rest}")
    })
}

/// Turns an inline SVG, given without its closing tag, into a standalone file.
fn alone(picture: &str) -> String {
    let picture = picture.replacen(
        "<svg class=\"",
        "<svg xmlns=\"http://www.w3.org/2000/svg\" \
        style=\"--bg: #fff; --fg: #1c1f23; background: #fff\" class=\"run ",
        1,
    );
    format!("{picture}<style><![CDATA[{LOOKS}]]></style></svg>\n")
}

#[cfg(test)]
mod tests;
