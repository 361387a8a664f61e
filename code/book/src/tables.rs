//! Generated text: the tables between markers in README.md, the introduction and the page on performance, the whole of
//! SUMMARY.md, the glossary, and the files that builders fill in.

use std::fmt::Write as _;
use std::fs;

use crate::cards;
use crate::course::{
    ALGORITHMS, Algorithm, BUILD, CHAPTERS, Chapter, ENGINE, EXERCISES, FOR_REAL, FurtherPage,
    RUNS, Registered as Exercise, Section, ZOO, chapter_of,
};
use crate::glossary;
use crate::performance;
use crate::problem::Problem;
use crate::project::Project;

/// The files that hold tables, each with its relative path to `src/`.
const FILES: [(&str, &str); 3] =
    [("README.md", "src/"), ("src/introduction.md", ""), ("code/ARCHITECTURE.md", "../src/")];

/// Writes a table, given the relative path to `src/`.
type Table = fn(&str) -> String;

/// The tables. Each is written wherever its markers are, in any of the files.
const TABLES: [(&str, Table); 4] = [
    ("algorithms", algorithms),
    ("chapters", chapters),
    ("sections", sections),
    ("exercises", exercises),
];

/// The lectures on YouTube.
const PLAYLIST: &str = "PLeKd45zvjcDFUEv_ohr_HdUFe97RItdiB";

const BEGIN: &str = "<!-- generated: ";
const END: &str = "<!-- end -->";

/// Rewrites the files that are out of date, and returns their names.
pub(crate) fn bless(project: &Project) -> Result<Vec<String>, String> {
    let mut changed = Vec::new();
    for (name, found, wanted) in compare(project)? {
        if found != wanted {
            fs::write(project.root().join(&name), wanted).map_err(|e| format!("{name}: {e}"))?;
            changed.push(name);
        }
    }
    Ok(changed)
}

/// Returns the number of files that are up to date, and a problem for each of the others.
pub(crate) fn check(project: &Project) -> Result<(usize, Vec<Problem>), String> {
    let files = compare(project)?;
    let stale: Vec<_> = files
        .iter()
        .filter(|(_, found, wanted)| found != wanted)
        .map(|(name, found, wanted)| {
            let line = 1 + found.lines().zip(wanted.lines()).take_while(|(a, b)| a == b).count();
            Problem::at(
                name,
                line,
                "differs from the registry or from the measurements: run `cargo book bless`",
            )
        })
        .collect();
    Ok((files.len() - stale.len(), stale))
}

/// Returns the name, current text and expected text of each file generated from the registry.
fn compare(project: &Project) -> Result<Vec<(String, String, String)>, String> {
    let read = |name: &str| {
        let text = fs::read_to_string(project.root().join(name));
        text.map(|text| text.replace("\r\n", "\n")).map_err(|error| format!("{name}: {error}"))
    };
    let mut files = vec![("src/SUMMARY.md".to_string(), read("src/SUMMARY.md")?, summary())];
    for (name, base) in FILES {
        let found = read(name)?;
        let wanted = with_tables(name, &found, base)?;
        files.push((name.to_string(), found, wanted));
    }
    for (name, found, wanted) in
        [performance::page(project)?, glossary::page(project)?, cards::compare(project)?]
    {
        files.push((name.to_string(), found, wanted));
    }
    for (name, wanted) in templates::for_pages() {
        files.push((name.clone(), read(&name).unwrap_or_default(), wanted));
    }
    Ok(files)
}

/// Returns `text` with each table written anew between its markers.
fn with_tables(name: &str, text: &str, base: &str) -> Result<String, String> {
    if !text.contains(BEGIN) {
        return Err(format!("{name}: there is no `{BEGIN}… -->`, and so no place for a table"));
    }
    let mut text = text.to_owned();
    for (table, write) in TABLES {
        let marker = format!("{BEGIN}{table} -->");
        let missing = || format!("{name}: `{marker}` has no `{END}`");
        let Some(start) = text.find(&marker) else { continue };
        let start = start + marker.len();
        let length = text[start..].find(END).ok_or_else(missing)?;
        text.replace_range(start..start + length, &format!("\n\n{}\n", write(base)));
    }
    Ok(text)
}

/// Returns the table of the eight chapters, with counts of their contents.
fn chapters(base: &str) -> String {
    let mut table = String::from(
        "| No. | Chapter | Sections | Topics | Algorithms | Runs | Exercises |\n\
         | --: | --- | --- | --- | --- | --- | --- |\n",
    );
    for Chapter { number, title, topics, sections } in CHAPTERS {
        let own = |section: &str| chapter_of(section) == Some(*number);
        let links: Vec<_> =
            sections.iter().map(|section| link(section, section.id, base)).collect();
        let algorithms = ALGORITHMS.iter().filter(|algorithm| own(algorithm.section)).count();
        let runs = RUNS.iter().filter(|run| own(run.section)).count();
        let exercises = EXERCISES.iter().filter(|exercise| own(exercise.section)).count();
        let _ = writeln!(
            table,
            "| {number} | {title} | {} | {topics} | {algorithms} | {runs} | {exercises} |",
            links.join(", ")
        );
    }
    table
}

/// Returns `text`, as a link to the section.
fn link(section: &Section, text: &str, base: &str) -> String {
    format!("[{text}]({base}{})", section.page)
}

/// Returns the sections with their lectures and algorithms.
fn sections(base: &str) -> String {
    let mut table = String::from(
        "| No. | Section | Lecture | Algorithms |\n\
         | --: | --- | --- | --- |\n",
    );
    for section in CHAPTERS.iter().flat_map(|chapter| chapter.sections) {
        let Section { id, title, video, more, .. } = section;
        let own = ALGORITHMS.iter().filter(|algorithm| algorithm.section == *id);
        let names: Vec<_> = own.map(|Algorithm { name, .. }| *name).collect();
        let names = names.join("; ");
        let video = format!("[video](https://www.youtube.com/watch?v={video}&list={PLAYLIST})");
        let mut pages = link(section, title, base);
        for FurtherPage { title, page, .. } in *more {
            let _ = write!(pages, "; [{title}]({base}{page})");
        }
        let _ = writeln!(table, "| {id} | {pages} | {video} | {names} |");
    }
    table
}

/// Returns the table of algorithms with their pages, files and tests. Paths are relative to ARCHITECTURE.md, the only
/// file with this table.
fn algorithms(base: &str) -> String {
    let mut table =
        String::from("| Algorithm | Page | Source | Tests |\n| --- | --- | --- | --- |\n");
    for algorithm in ALGORITHMS {
        let Algorithm { name, section, code, tests, .. } = algorithm;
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

/// Returns the index of the exercises.
fn exercises(base: &str) -> String {
    let mut table = String::from(
        "| No. | Exercise | Kind | Section |\n\
         | --: | --- | --- | --- |\n",
    );
    for exercise in EXERCISES {
        let Exercise { number, section, kind, title, .. } = exercise;
        let title = match exercise.page() {
            Some(page) => format!("[{title}]({base}{page})"),
            None => (*title).to_owned(),
        };
        let kind = kind.name();
        let _ = writeln!(table, "| {number} | {title} | {kind} | {section} |");
    }
    table
}

/// Returns the table of contents.
fn summary() -> String {
    let mut summary = String::from(
        "# Summary\n\n[About this notebook](introduction.md)\n[Review](review.md)\n\n",
    );
    for chapter in CHAPTERS {
        let _ = writeln!(summary, "- [{}]()", chapter.title);
        for section in chapter.sections {
            let _ = writeln!(summary, "  - [{}]({})", section.title, section.page);
            for FurtherPage { title, page, .. } in section.more {
                let _ = writeln!(summary, "    - [{title}]({page})");
            }
        }
    }
    for (part, pages) in [("Build your own", BUILD), ("For real", FOR_REAL)] {
        let _ = writeln!(summary, "- [{part}]()");
        for (title, page) in pages {
            let _ = writeln!(summary, "  - [{title}]({page})");
        }
        for (title, page, _) in ZOO.iter().filter(|_| part == "Build your own") {
            let _ = writeln!(summary, "    - [{title}]({page})");
        }
    }
    summary += "\n---\n\n";
    for (title, page) in ENGINE {
        let _ = writeln!(summary, "[{title}]({page})");
    }
    summary += "[Glossary](glossary.md)\n";
    summary
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_is_written_between_its_markers_and_nothing_else_is_touched() {
        let text = "a\n<!-- generated: chapters -->\nold\n<!-- end -->\nb\n\
                    <!-- generated: exercises --><!-- end -->\nc\n";
        let written = with_tables("x.md", text, "src/").unwrap();
        assert!(written.starts_with("a\n<!-- generated: chapters -->\n\n|"));
        assert!(written.ends_with("\n<!-- end -->\nc\n") && !written.contains("old"));
        assert_eq!(with_tables("x.md", &written, "src/").unwrap(), written, "writing again");
    }

    #[test]
    fn a_file_without_its_markers_is_refused() {
        assert!(with_tables("x.md", "nothing", "").unwrap_err().contains("no place for a table"));
    }

    #[test]
    fn every_section_and_every_exercise_is_in_the_tables() {
        assert_eq!(summary().matches("\n  - [").count(), 23 + BUILD.len() + FOR_REAL.len());
        // Each table has two header lines.
        assert_eq!(chapters("").lines().count(), 2 + 8);
        assert_eq!(sections("").lines().count(), 2 + 23);
        assert_eq!(exercises("").lines().count(), 2 + 22);
    }
}
