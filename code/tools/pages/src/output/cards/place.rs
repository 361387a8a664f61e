//! Finds the paragraph that explains the answer to a question, by the words that they share.

use std::collections::BTreeMap;
use std::ops::Range;

use notes::document::Document;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use pulldown_cmark::{Event, HeadingLevel, Tag, TagEnd};

use super::Question;
use crate::index::facts::figures;
use crate::paths::address;

/// The weight of a word in the question, relative to a word in the answer.
const OF_QUESTION: f64 = 2.0;
/// Beginnings of the ids of headings below which nothing is explained.
const ASK: [&str; 4] = ["exercise", "check-yourself", "further-reading", "try-it"];
/// The number of a paragraph's words that a link quotes.
const NAMED: usize = 7;

/// The sign that stands for a formula in the text of a paragraph.
const GAP: char = '\u{fffc}';

/// The explanation, lab and picture that a card links to.
pub(super) struct Place {
    pub(super) link: String,
    pub(super) lab: Option<String>,
    pub(super) picture: Option<String>,
}

/// A paragraph that explains something.
struct Paragraph {
    /// The paragraph's offset in the page.
    at: usize,
    /// The ids of the headings above it, the nearest one last.
    ids: Vec<String>,
    text: String,
    /// The word counts of the paragraph and its headings.
    words: BTreeMap<String, u32>,
}

/// A page with its paragraphs.
pub(super) struct Places<'a> {
    page: &'a Document,
    paragraphs: Vec<Paragraph>,
}

impl<'a> Places<'a> {
    pub(super) fn on(page: &'a Document) -> Self {
        Self { page, paragraphs: paragraphs(page) }
    }

    /// Returns the place that explains the question best, below the heading `see` if there is one.
    pub(super) fn find(&self, question: &Question<'_>, see: Option<&str>) -> Place {
        let best = best(question, &self.paragraphs, see);
        let at = best.map_or(0, |best| best.at);
        let place = match (question.exercise, best) {
            (Some(number), _) => format!("#exercise-{number}"),
            (None, Some(Paragraph { ids, text, .. })) => {
                format!("#{}:~:text={}", ids.last().map_or("", String::as_str), beginning(text))
            }
            (None, None) => String::new(),
        };
        Place {
            link: address(question.page) + &place,
            lab: lab(self.page, at).map(|name| format!("{}#{name}", address(question.page))),
            picture: picture(self.page, at),
        }
    }
}

/// Returns the paragraphs of a page that explain something.
fn paragraphs(page: &Document) -> Vec<Paragraph> {
    let mut paragraphs: Vec<Paragraph> = Vec::new();
    let mut headings: Vec<(HeadingLevel, String, String)> = Vec::new();
    let mut ids = page.headings().into_iter().map(|it| it.id);
    let (mut text, mut is_formula) = (String::new(), false);
    for (event, range) in page.events() {
        match event {
            Event::InlineHtml(tag) if tag.starts_with("<math") || tag.starts_with("</math") => {
                is_formula = tag.starts_with("<math");
                text.push(GAP);
            }
            _ if is_formula => {}
            Event::Start(Tag::Paragraph | Tag::Heading { .. }) => text.clear(),
            Event::Text(more) | Event::Code(more) => text += more,
            Event::SoftBreak => text.push(' '),
            Event::End(TagEnd::Heading(level)) => {
                headings.retain(|heading| heading.0 < *level);
                headings.push((*level, ids.next().unwrap_or_default(), text.clone()));
            }
            Event::End(TagEnd::Paragraph) => {
                let above = headings.iter().skip(1).map(|heading| &*heading.2);
                let words = above.chain([&*text]).collect::<Vec<_>>().join(" ");
                let ids: Vec<_> = headings.iter().map(|heading| heading.1.clone()).collect();
                let text = std::mem::take(&mut text);
                if !ids.iter().any(|id| ASK.iter().any(|ask| id.starts_with(ask))) {
                    let words = counted(&words);
                    paragraphs.push(Paragraph { at: range.start, ids, text, words });
                }
            }
            _ => {}
        }
    }
    paragraphs
}

fn counted(text: &str) -> BTreeMap<String, u32> {
    let mut words = BTreeMap::new();
    stems(text).into_iter().for_each(|word| *words.entry(word).or_default() += 1);
    words
}

/// Returns the paragraph that shares the most words with the question, where rare words count more and long paragraphs
/// are no better than short ones (BM25).
fn best<'a>(
    question: &Question<'_>,
    paragraphs: &'a [Paragraph],
    see: Option<&str>,
) -> Option<&'a Paragraph> {
    let [asked, answered] = [question.question, question.answer].map(counted);
    let length = |paragraph: &Paragraph| f64::from(paragraph.words.values().sum::<u32>());
    let count = |n: usize| f64::from(u32::try_from(n).unwrap_or(u32::MAX));
    let all = count(paragraphs.len());
    let usual = paragraphs.iter().map(length).sum::<f64>() / all;
    let rare = |word: &String| {
        let with = paragraphs.iter().filter(|paragraph| paragraph.words.contains_key(word));
        ((all + 1.0) / (count(with.count()) + 0.5)).ln()
    };
    let asked = asked.keys().map(|word| (word, OF_QUESTION * rare(word)));
    let answered = answered.keys().map(|word| (word, rare(word)));
    let wanted: Vec<(&String, f64)> = asked.chain(answered).collect();
    let score = |paragraph: &Paragraph| -> f64 {
        let long = 0.3 + 0.9 * length(paragraph) / usual;
        let shared = wanted.iter().map(|(word, weight)| {
            let often = f64::from(paragraph.words.get(*word).copied().unwrap_or(0));
            weight * often / (often + long)
        });
        shared.sum()
    };
    let fits =
        |paragraph: &&Paragraph| see.is_none_or(|see| paragraph.ids.iter().any(|id| id == see));
    // A directive is replaced, so a link cannot quote it.
    let prose = paragraphs.iter().filter(|it| !it.text.starts_with("{{#"));
    let scores = prose.filter(fits).map(|paragraph| (score(paragraph), paragraph));
    scores.max_by(|a, b| a.0.total_cmp(&b.0)).map(|best| best.1)
}

/// Returns the words of a text, without their endings.
pub(super) fn stems(text: &str) -> Vec<String> {
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(|word| word.to_lowercase().chars().take(6).collect()).collect()
}

/// Encodes the start of a paragraph as a text fragment, so that a browser highlights it. A browser finds no
/// formula, so these are the first words that stand together, if there are at least three.
fn beginning(text: &str) -> String {
    let words: Vec<_> = text.split_whitespace().collect();
    let runs = words.split(|word| word.contains(GAP)).rev();
    let words = runs.max_by_key(|run| run.len().min(3)).unwrap_or_default();
    let words = words[..words.len().min(NAMED)].join(" ");
    utf8_percent_encode(&words, NON_ALPHANUMERIC).to_string()
}

/// Returns the name of the live lab in this part of the page, or else of the last one before it, or of the next.
fn lab(page: &Document, at: usize) -> Option<String> {
    let (part, mut labs) = (part(page, at, 2), figures(page));
    labs.retain(|(_, name)| name.starts_with("lab-"));
    let inside = labs.iter().find(|lab| part.contains(&lab.0));
    let before = labs.iter().rfind(|lab| lab.0 < at);
    inside.or(before).or(labs.first()).map(|(_, name)| name.clone())
}

/// Returns the first picture after this place, up to the next heading; or else the last one since the heading.
fn picture(page: &Document, at: usize) -> Option<String> {
    let (part, mut pictures) = (part(page, at, 6), figures(page));
    pictures.retain(|picture| part.contains(&picture.0));
    let after = pictures.iter().find(|picture| picture.0 >= at);
    let (_, name) = after.or(pictures.last())?;
    Some(format!("code/tests/golden/{name}.html"))
}

/// Returns the part of a page around `at` that lies between two headings of at most this level.
fn part(page: &Document, at: usize, level: usize) -> Range<usize> {
    let headings = page.headings();
    let mut starts = headings.iter().filter(|it| it.level <= level).map(|it| it.bytes.start);
    let start = starts.clone().rfind(|start| *start <= at).unwrap_or(0);
    start..starts.find(|start| *start > at).unwrap_or(page.text().len())
}
