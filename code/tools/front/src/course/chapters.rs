//! Chapters and sections, as SUMMARY.md and the pages state them.

use std::collections::BTreeMap;

use super::exercises::{Exercises, text_of};
use super::shipped::{is_for_study, is_lesson, is_of_the_course, section_of_lesson};
use super::stated::Stated;
use super::summary::{self, Entry};
use crate::project::Project;

/// Title of the chapter that collects an owner's pages outside all chapters.
const LOOSE: &str = "Other pages";

/// A function that returns what a page below `src/` states.
type Pages<'a> = &'a dyn Fn(&str) -> Stated;

/// The outline of a notebook.
#[derive(Debug)]
pub struct Course {
    /// The lectures and the owner's chapters, in the order of SUMMARY.md.
    pub chapters: Vec<Chapter>,
    /// The notebook's own pages that are in no chapter, such as the glossary, as a section each.
    pub others: Vec<Section>,
    pub exercises: Exercises,
    /// All pages below `src/`, in the order of SUMMARY.md.
    pub pages: Vec<String>,
}

/// Outermost item of SUMMARY.md that contains a page for study or a page of the owner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chapter {
    /// A lecture keeps its number wherever it is listed. Any other chapter has its number in the
    /// sidebar, unless a lecture has that number.
    pub number: u32,
    pub title: String,
    /// Plain text that says what it is about, or empty.
    pub topics: String,
    /// Name for its files, such as `ch04-broadcast`.
    pub name: String,
    pub sections: Vec<Section>,
}

/// Page of a chapter, with the pages that are nested in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section {
    /// Such as "2.4": the number in its first heading, or else its place in the chapter. Empty if
    /// another section has that number, and outside the chapters.
    pub id: String,
    pub title: String,
    /// Address of the first video on YouTube that it links.
    pub video: Option<String>,
    /// Its first page, below `src/`.
    pub page: String,
    /// Its further pages: title, and path below `src/`.
    pub more: Vec<(String, String)>,
}

impl Section {
    /// Returns all its pages below `src/`, in order.
    pub fn pages(&self) -> Vec<&str> {
        std::iter::once(&*self.page).chain(self.more.iter().map(|(_, page)| &**page)).collect()
    }

    /// Returns its number, or its title if it has none.
    pub fn label(&self) -> &str {
        if self.id.is_empty() { &self.title } else { &self.id }
    }
}

impl Chapter {
    /// Returns all its pages below `src/`, in order.
    pub fn pages(&self) -> Vec<&str> {
        self.sections.iter().flat_map(Section::pages).collect()
    }
}

impl Course {
    /// Reads SUMMARY.md and the pages that it lists.
    pub fn read(project: &Project) -> Result<Self, String> {
        let read = |page: String| (Stated::on(&page, &text_of(project, &page)), page);
        let pages = summary::listed_pages(project)?.into_iter().map(read);
        let pages: BTreeMap<_, _> = pages.map(|(stated, page)| (page, stated)).collect();
        Self::of(project, &|page| pages.get(page).cloned().unwrap_or_default())
    }

    /// Reads SUMMARY.md, for pages that have been read.
    pub fn of(project: &Project, stated: Pages<'_>) -> Result<Self, String> {
        let entries = summary::read(project)?;
        let all = || entries.iter().flat_map(Entry::all);
        let others = all().filter(|entry| !is_in_a_chapter(entry));
        let pages: Vec<_> = all().filter_map(|entry| entry.page.clone()).collect();
        Ok(Self {
            chapters: chapters(stated, &entries),
            others: others.filter_map(|entry| section(stated, entry)).collect(),
            exercises: Exercises::of(
                pages.iter().flat_map(|page| stated(page).exercises).collect(),
            ),
            pages,
        })
    }

    /// Returns the sections of all chapters, and then the other pages.
    pub fn sections(&self) -> impl Iterator<Item = &Section> {
        self.chapters.iter().flat_map(|chapter| &chapter.sections).chain(&self.others)
    }

    /// Returns the section of a page below `src/`.
    pub fn section_of(&self, page: &str) -> Option<&Section> {
        self.sections().find(|section| section.pages().contains(&page))
    }

    /// Returns the title that SUMMARY.md gives a page below `src/`.
    pub fn title_of(&self, page: &str) -> Option<&str> {
        let section = self.section_of(page)?;
        let further = section.more.iter().find(|(_, other)| other == page);
        Some(further.map_or(&section.title, |(title, _)| title))
    }

    /// Returns the chapter of a page below `src/`.
    pub fn chapter_of(&self, page: &str) -> Option<&Chapter> {
        self.chapters.iter().find(|chapter| chapter.pages().contains(&page))
    }
}

/// Returns whether an entry is a page for study or a page of the owner.
fn is_in_a_chapter(entry: &Entry) -> bool {
    let page = entry.page.as_ref();
    page.is_some_and(|page| is_for_study(page) || !is_of_the_course(&format!("src/{page}")))
}

/// Returns the list items that may be chapters. An item that only groups chapters is none.
fn candidates(entries: &[Entry]) -> Vec<&Entry> {
    let is_group = |entry: &Entry| entry.page.is_none() && !entry.children.is_empty();
    let numbered = entries.iter().filter(|entry| !entry.number.is_empty());
    numbered
        .flat_map(|entry| {
            let is_part = is_group(entry) && entry.children.iter().all(is_group);
            if is_part { candidates(&entry.children) } else { vec![entry] }
        })
        .collect()
}

fn chapters(stated: Pages<'_>, entries: &[Entry]) -> Vec<Chapter> {
    let mut drafts: Vec<Draft<'_>> = Vec::new();
    for entry in candidates(entries) {
        let mut draft = Draft { entry: Some(entry), number: None, sections: Vec::new() };
        draft.add(stated, entry, false);
        drafts.push(draft);
    }
    let mut loose = Draft { entry: None, number: None, sections: Vec::new() };
    for entry in entries.iter().filter(|entry| entry.number.is_empty()) {
        loose.add(stated, entry, false);
    }
    drafts.push(loose);
    number(&mut drafts);
    let sections = drafts.iter().flat_map(|draft| &draft.sections);
    let taken: Vec<String> = sections.map(|(section, _)| section.id.clone()).collect();
    let filled = drafts.into_iter().filter(|draft| !draft.sections.is_empty());
    filled.map(|draft| draft.finish(stated, &taken)).collect()
}

/// Gives each lecture's number to the chapter with most of its lessons, and then numbers the rest.
fn number(drafts: &mut [Draft<'_>]) {
    let place = |draft: &Draft<'_>| draft.entry.and_then(|entry| entry.number.last().copied());
    let mut taken = Vec::new();
    let mut lectures: Vec<u32> = drafts.iter().flat_map(Draft::lectures).collect();
    lectures.sort_unstable();
    lectures.dedup();
    for lecture in lectures {
        let lessons = |draft: &Draft<'_>| draft.lectures().filter(|it| *it == lecture).count();
        let free = drafts.iter_mut().filter(|draft| draft.number.is_none() && lessons(draft) > 0);
        if let Some(draft) = free.max_by_key(|draft| lessons(draft)) {
            draft.number = Some(lecture);
        }
        taken.push(lecture);
    }
    let mut last = drafts.iter().filter_map(place).chain(taken.clone()).max().unwrap_or(0);
    for draft in drafts.iter_mut().filter(|it| it.number.is_none() && !it.sections.is_empty()) {
        let number = place(draft).filter(|place| !taken.contains(place)).unwrap_or_else(|| {
            last += 1;
            last
        });
        taken.push(number);
        draft.number = Some(number);
    }
}

/// A chapter whose numbers are not yet settled.
struct Draft<'a> {
    /// Its line in SUMMARY.md. The chapter of the loose pages has none.
    entry: Option<&'a Entry>,
    number: Option<u32>,
    /// The sections, each with its number in the sidebar.
    sections: Vec<(Section, &'a [u32])>,
}

impl<'a> Draft<'a> {
    /// Adds the pages of an entry. If it `is_nested` in the last section, they continue that one.
    fn add(&mut self, stated: Pages<'_>, entry: &'a Entry, is_nested: bool) {
        let found = section(stated, entry).filter(|_| is_in_a_chapter(entry));
        let is_chapter = self.entry.is_some_and(|own| std::ptr::eq(own, entry));
        let nests = is_nested || (found.is_some() && !is_chapter);
        if let Some(new) = found {
            let continues = |last: &Section| !is_lesson(&new.page) || last.id == new.id;
            match self.sections.last_mut().filter(|(last, _)| is_nested && continues(last)) {
                Some((last, _)) => last.more.push((new.title, new.page)),
                None => self.sections.push((new, &entry.number)),
            }
        }
        entry.children.iter().for_each(|child| self.add(stated, child, nests));
    }

    /// Returns the number of the lecture for each of its sections that is a lesson.
    fn lectures(&self) -> impl Iterator<Item = u32> {
        let ids = self.sections.iter().filter_map(|(section, _)| section_of_lesson(&section.page));
        ids.filter_map(super::chapter_of)
    }

    /// Completes the chapter. The numbers that sections have in their headings are `taken`.
    fn finish(self, stated: Pages<'_>, taken: &[String]) -> Chapter {
        let number = self.number.unwrap_or_default();
        let title = self.entry.map_or(LOOSE, |entry| &entry.title).to_owned();
        let depth = self.entry.map(|entry| entry.number.len());
        let numbered = self.sections.into_iter().map(|(mut section, place)| {
            if let Some(depth) = depth.filter(|_| section.id.is_empty()) {
                let parts = [number].into_iter().chain(place[depth..].iter().copied());
                let id = parts.map(|part| part.to_string()).collect::<Vec<_>>().join(".");
                section.id = if taken.contains(&id) { String::new() } else { id };
            }
            section
        });
        let sections: Vec<Section> = numbered.collect();
        let is_own =
            |page: &&String| section_of_lesson(page).and_then(super::chapter_of) == Some(number);
        let lesson = sections.iter().map(|section| &section.page).find(is_own);
        let folder = lesson.and_then(|page| Some(page.split_once('/')?.0.to_owned()));
        let name = folder.unwrap_or_else(|| slug(&format!("ch{number:02} {title}")));
        let pages = lesson.into_iter().chain(sections.iter().map(|section| &section.page));
        let topics = pages.into_iter().find_map(|page| stated(page).topics);
        Chapter { number, title, topics: topics.unwrap_or_default(), name, sections }
    }
}

/// Returns the section that an entry would begin, if the entry has a page.
fn section(stated: Pages<'_>, entry: &Entry) -> Option<Section> {
    let page = entry.page.clone()?;
    let Stated { number, video, .. } = stated(&page);
    let id = section_of_lesson(&page).map(str::to_owned).or(number).unwrap_or_default();
    Some(Section { id, title: entry.title.clone(), video, page, more: Vec::new() })
}

/// Returns the first words of a text in lower case, with hyphens between them.
fn slug(text: &str) -> String {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.take(8).collect::<Vec<_>>().join("-").to_lowercase()
}
