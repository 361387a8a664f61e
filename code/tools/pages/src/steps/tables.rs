//! The tables of the chapters, sections, exercises, algorithms and terms, as Markdown.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use front::course::markdown::decoded;
use front::course::{
    ALGORITHMS, Chapter, Course, CourseAlgorithm, Exercise, Section, section_of_lesson,
};
use notes::document::{Document, Edits};

use super::editions::{EXERCISES, NEW_EXERCISE, SECTIONS};
use crate::index::exercises::OwnExercise;
use crate::index::glossary::{self, Term, Terms};
use crate::index::outline::Outline;
use crate::paths::{GLOSSARY, address};
use crate::read::generated;

/// The tables of a page, by their names.
pub type Tables = BTreeMap<String, String>;

/// Makes the tables for which a page below `src/` has a place.
pub fn of_page(outline: &Outline<'_>, page: &str) -> Tables {
    let base = "../".repeat(page.matches('/').count());
    let terms = |page: &str| outline.pages.get(page).map_or_default(|it| it.terms.clone());
    let names = outline.pages.get(page).into_iter().flat_map(|it| &it.tables);
    let table = |name: &String| match &**name {
        "exercises" => {
            let rows = outline
                .own_exercises()
                .iter()
                .flat_map(|it| it.as_published().rows(outline.cache().project()));
            Some(exercises(&outline.course, &rows.collect::<Vec<_>>(), &base))
        }
        _ => table(name, &outline.course, &terms, &base),
    };
    names.filter_map(|name| Some((name.clone(), table(name)?))).collect()
}

/// Fills in the tables of a page. One that was edited by hand stays, and gets a warning.
pub fn edits(page: &Document, tables: &Tables) -> Edits {
    let mut warnings = Edits::default();
    let mut edits = generated::edits(page, |block| {
        let table = tables.get(block.name)?;
        if block.is_edited(table) {
            warnings.warn(block.bytes.start, generated::EDITED);
            return None;
        }
        Some(table.clone())
    });
    edits.add(warnings);
    edits
}

/// Removes the rows that link to `secret` places from a glossary that was edited by hand.
pub(crate) fn without_secret_terms(page: &Document, secret: &BTreeSet<String>) -> Edits {
    let mut edits = Edits::default();
    if page.below_src() == GLOSSARY {
        for link in page.links() {
            let is_row = page.margin(link.bytes.start).starts_with('|');
            if is_row && secret.contains(&format!("src/{}", decoded(&link.target))) {
                edits.replace(page.line(page.line_at(link.bytes.start)), "");
            }
        }
    }
    edits
}

/// Returns the table with this name, if there is one. `base` is the way from the table's file to `src/`.
pub fn table(name: &str, course: &Course, terms: Terms<'_>, base: &str) -> Option<String> {
    match name {
        "algorithms" => Some(algorithms(base)),
        "chapters" => Some(chapters(course, base)),
        "sections" => Some(sections(course, base)),
        "exercises" => Some(exercises(course, &[], base)),
        "editions" => Some(editions(course, base)),
        "glossary" => Some(glossary_table(course, terms, base)),
        _ => None,
    }
}

/// Escapes plain text for a cell of a table.
pub fn cell(text: &str) -> String {
    let escaped = |c: char| ["\\|<[]*_`&".contains(c).then_some('\\'), Some(c)];
    text.chars().flat_map(escaped).flatten().collect()
}

/// Returns plain text as a link to a page below `src/`, and to the element `id` in it unless that is empty.
pub fn link(text: &str, base: &str, page: &str, id: &str) -> String {
    // mdBook publishes a README.md as index.html, and does not adjust the links to it.
    let is_published = !base.ends_with("src/");
    let published = address(page).strip_suffix(".html").map(|stem| format!("{stem}.md"));
    let page = published.filter(|_| is_published).unwrap_or_else(|| page.to_owned());
    let encoded = |c: char| match c {
        ' ' | '(' | ')' | '<' | '>' | '|' | '#' | '?' | '%' => format!("%{:02X}", u32::from(c)),
        _ => c.to_string(),
    };
    let [page, id] = [&*page, id].map(|part| part.chars().map(encoded).collect::<String>());
    format!("[{}]({base}{page}{}{id})", cell(text), if id.is_empty() { "" } else { "#" })
}

/// Returns the table of the chapters, with their sections and topics.
fn chapters(course: &Course, base: &str) -> String {
    let mut table =
        String::from("| No. | Chapter | Sections | Topics |\n| --: | --- | --- | --- |\n");
    for Chapter { number, title, topics, sections, .. } in &course.chapters {
        let links: Vec<_> =
            sections.iter().map(|it| link(it.label(), base, &it.page, "")).collect();
        let first = sections.first().map(|it| link(title, base, &it.page, ""));
        let (title, topics, links) = (first.unwrap_or(cell(title)), cell(topics), links.join(", "));
        let _ = writeln!(table, "| {number} | {title} | {links} | {topics} |");
    }
    table
}

/// Returns the sections with their lectures and algorithms.
fn sections(course: &Course, base: &str) -> String {
    let mut table = String::from(
        "| No. | Section | Lecture | Algorithms |\n\
         | --: | --- | --- | --- |\n",
    );
    let algorithms: Vec<_> =
        ALGORITHMS.iter().filter_map(|it| Some((it.name, it.page()?))).collect();
    for section in course.chapters.iter().flat_map(|chapter| &chapter.sections) {
        let Section { id, title, video, page, more } = section;
        let own = section.pages();
        let names: Vec<_> =
            algorithms.iter().filter(|it| own.contains(&it.1)).map(|it| it.0).collect();
        let video = video.as_ref().map_or_default(|video| format!("[video]({video})"));
        let pages =
            [(title, page)].into_iter().chain(more.iter().map(|(title, page)| (title, page)));
        let links: Vec<_> = pages.map(|(title, page)| link(title, base, page, "")).collect();
        let _ = writeln!(table, "| {id} | {} | {video} | {} |", links.join("; "), names.join("; "));
    }
    table
}

/// Returns the table of algorithms with their pages, files and tests. Paths are relative to code/README.md, the only
/// file with this table.
fn algorithms(base: &str) -> String {
    let mut table =
        String::from("| Algorithm | Page | Source | Tests |\n| --- | --- | --- | --- |\n");
    for algorithm in ALGORITHMS.iter() {
        let CourseAlgorithm { name, section, code, .. } = algorithm;
        let tests = algorithm.tests();
        let page = algorithm.page().map(|page| format!("[{section}]({base}{page})"));
        let file = |path: &&str| {
            let name = path.rsplit('/').next().unwrap_or(path);
            format!("[{name}](src/algorithms/{path})")
        };
        let source = code.iter().map(file).collect::<Vec<_>>().join(", ");
        let page = page.unwrap_or_default();
        let _ = writeln!(table, "| {name} | {page} | {source} | [{tests}](tests/{tests}) |");
    }
    table
}

/// Returns the index of the exercises. Each of the `own` ones follows the course's exercise with its number.
fn exercises(course: &Course, own: &[OwnExercise], base: &str) -> String {
    let row = |label: String, title: String, kind: &str, page: &str| {
        let section = cell(course.section_of(page).map_or("", Section::label));
        format!("| {label} | {title} | {} | {section} |\n", cell(kind))
    };
    let mut rows = Vec::new();
    for Exercise { number, title, kind, page, line } in &course.exercises.all {
        if !own.iter().any(|it| it.page == *page && it.line == Some(*line)) {
            let title = link(title, base, page, &format!("exercise-{number}"));
            rows.push((*number, row(number.to_string(), title, kind, page)));
        }
    }
    for exercise in own {
        let first = exercise.number.and_then(|number| course.exercises.find(number));
        let mark = if first.is_some_and(Exercise::is_of_the_course) { "Own answer: " } else { "" };
        let title = format!("{mark}{}", link_to(exercise, base));
        let text = row(exercise.label(), title, &exercise.kind, &exercise.page);
        rows.push((exercise.number.unwrap_or(u32::MAX), text));
    }
    rows.sort_by_key(|(number, _)| *number);
    let rows: String = rows.into_iter().map(|(_, row)| row).collect();
    format!("| No. | Exercise | Kind | Section |\n| --: | --- | --- | --- |\n{rows}")
}

/// Returns the title of an owner's exercise as a link to its page. GitHub does not know the anchors that a build adds.
pub(crate) fn link_to(exercise: &OwnExercise, base: &str) -> String {
    let number = exercise.number.filter(|_| exercise.line.is_some() && !base.ends_with("src/"));
    link(
        &exercise.title,
        base,
        &exercise.page,
        &number.map_or_default(|number| format!("exercise-{number}")),
    )
}

/// Returns the table of the sections and exercises whose places differ between the editions.
fn editions(course: &Course, base: &str) -> String {
    let mut table =
        String::from("| Topic | Here and in 2021/22 | In 2025/26 |\n| --- | --- | --- |\n");
    for (ours, theirs) in SECTIONS {
        let is_it = |page: &str| section_of_lesson(page) == Some(ours);
        let Some(section) = course.sections().find(|it| is_it(&it.page)) else { continue };
        let title = link(&section.title, base, &section.page, "");
        let _ =
            writeln!(table, "| {title} | section {ours} | {} |", theirs.unwrap_or("not taught"));
    }
    for (ours, theirs) in EXERCISES {
        let Some(exercise) = course.exercises.find(*ours) else { continue };
        let title = link(&exercise.title, base, &exercise.page, &format!("exercise-{ours}"));
        let _ = writeln!(table, "| {title} | exercise {ours} | exercise {theirs} |");
    }
    let question = link("Validity and agreement", base, NEW_EXERCISE, "exercise-20-of-2025");
    let _ = writeln!(table, "| {question} | a question in section 4.2 | exercise 20 |");
    table
}

/// Returns a line for each term that has a definition, in the order of the alphabet. `base` is the way to `src/`.
fn glossary_table(course: &Course, terms: Terms<'_>, base: &str) -> String {
    let mut terms = glossary::all(course, terms);
    terms.retain(|(term, ..)| !term.meaning.is_empty());
    terms.sort_by_cached_key(|(term, ..)| term.name.to_lowercase());
    let mut table = String::from("| Term | What it is | Section |\n| --- | --- | --- |\n");
    for (Term { name, id, meaning }, section, page) in &terms {
        // Capitalises every term, because on the pages its case depends on its place in the sentence.
        let (first, rest) = name.split_at(name.chars().next().map_or(0, char::len_utf8));
        let (name, meaning) = (cell(&(first.to_uppercase() + rest)), cell(meaning));
        let link = link(section.label(), base, page, id);
        let _ = writeln!(table, "| **{name}** | {meaning} | {link} |");
    }
    table
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_front_page_has_a_row_for_each_program_that_a_page_shows() {
        let fixture = notes::fixture::Fixture::new(&[
            ("src/a.md", "<!-- generated: exercises -->\n<!-- end -->\n"),
            ("src/w/b.md", "{{#run one.py}}\n\n{{#run two.py}}\n\n%%\n{{#run draft.py}}\n%%\n"),
            ("src/w/one.py", "print()"),
            ("src/w/two.py", "print()"),
            ("src/w/draft.py", "print()"),
        ]);
        let table = &of_page(&Outline::read(fixture.project(), true).unwrap(), "a.md")["exercises"];
        let named = ["one.py", "two.py", "draft.py"].map(|file| table.contains(file));
        assert_eq!((named, table.lines().count()), ([true, true, false], 4), "{table}");
    }

    #[test]
    fn only_a_published_readme_is_linked_as_the_index_of_its_folder() {
        assert_eq!(link("x", "", "x/Readme.md", ""), "[x](x/index.md)");
        assert_eq!(link("x", "", "x/OLD-README.md", ""), "[x](x/OLD-README.md)");
        assert_eq!(link("x", "src/", "x/README.md", ""), "[x](src/x/README.md)");
    }
}
