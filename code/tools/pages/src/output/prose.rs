//! The text and the terms of all pages, for the search (`/code/web/search`). mdBook's own index is several times as large, and
//! does not distinguish prose from code and from the labels of pictures. So book.toml leaves that index empty.

mod sections;

use std::ops::Range;
use std::path::Path;

use anyhow::Result;
use front::course::is_of_the_course;
use notes::document::{Document, Element};
use serde_json::{Value, json};
use snippets::editable;

use crate::index::outline::Outline;
use crate::paths::{GLOSSARY, REVIEW, address};
use crate::read::{generated, questions};
use crate::steps::slides::{is_beyond, places};
use sections::{Section, sections};

/// The name of the script, beside that of the cards.
pub(crate) const FILE: &str = "prose.js";

/// A page as SUMMARY.md lists it.
pub(crate) struct Listed {
    /// Its path below `src/`.
    pub(crate) path: String,
    /// The names of the chapters that it is nested in, and its own.
    pub(crate) names: Vec<Value>,
}

/// Returns that script. `contents` are the finished texts of the `listed` pages as JSON, and `settings` is
/// `[output.html.search]` of book.toml.
pub(crate) fn script(
    outline: &Outline<'_>,
    listed: &[Listed],
    contents: &[String],
    settings: &Value,
) -> Result<String> {
    let (mut pages, mut terms) = (Vec::new(), Vec::new());
    for (Listed { path, names }, content) in listed.iter().zip(contents) {
        if !is_searched(path, settings) {
            continue;
        }
        let address = address(path);
        let defined = outline.pages.get(path).into_iter().flat_map(|facts| &facts.terms);
        for term in defined.filter(|it| !it.meaning.is_empty()) {
            terms.push(json!([format!("{address}#{}", term.id), term.name, term.meaning]));
        }
        let read = || Ok(text_of(outline, path, content)?.to_string());
        let text: String = outline.cache().get(&format!("prose of {path}"), &[content], read)?;
        let is_own = !is_of_the_course(&format!("src/{path}"));
        let slides = if is_own { [None; 2] } else { places(path) };
        let about = json!({
            "address": address, "names": names, "isOwn": is_own, "isBeyond": is_beyond(path), "slides": slides,
        });
        pages.push(format!("[{about},{text}]"));
    }
    let (pages, terms) = (pages.join(",\n"), json!(terms));
    let (limit, teaser) = (&settings["limit-results"], &settings["teaser-word-count"]);
    Ok(format!(
        "globalThis.notebookProse = {{limit: {limit}, teaser: {teaser}, pages: [{pages}], terms: {terms}}};\n"
    ))
}

/// Returns whether a page can be found. As in mdBook, the setting with the longest path decides. Without one, those pages
/// of the course are left out that only repeat the names of the algorithms.
fn is_searched(page: &str, settings: &Value) -> bool {
    let chapters = settings["chapter"].as_object().into_iter().flatten();
    // The empty path is the one that switches off mdBook's index.
    let fitting =
        chapters.filter(|(path, _)| !path.is_empty() && Path::new(page).starts_with(path));
    let chosen = fitting.filter_map(|(path, it)| Some((path.len(), it["enable"].as_bool()?))).max();
    let repeats = ["zoo/", "your-own/zoo", "python/"].iter().any(|it| page.starts_with(it))
        && page != "python/start.md"
        && is_of_the_course(&format!("src/{page}"));
    settings["enable"] != false && chosen.map_or(!repeats, |(_, is_enabled)| is_enabled)
}

/// Returns the id, the title, the paragraphs and the further words of each section. On an owner's page, all text counts as
/// paragraphs. On a page of the course, only the prose does.
fn text_of(outline: &Outline<'_>, path: &str, content: &str) -> Result<Value> {
    let shown = sections(&Document::of(&serde_json::from_str::<String>(content)?), &[]);
    if !is_of_the_course(&format!("src/{path}")) {
        let whole =
            |it: Section| json!([it.id, it.title, ([it.paragraphs, it.others].concat()), ""]);
        return Ok(shown.into_iter().map(whole).collect());
    }
    let page = outline.prose(path)?;
    let written = sections(&page, &left_out(&page));
    let row = |shown: &Section| {
        let prose = written.iter().find(|it| it.id == shown.id).unwrap_or(shown);
        // The glossary's table only repeats the terms.
        let words =
            if path == GLOSSARY { String::new() } else { shown.words_not_in(&prose.paragraphs) };
        json!([shown.id, prose.title, prose.paragraphs, words])
    };
    Ok(shown.iter().map(row).collect())
}

/// Returns the parts that are not about the subject, and the questions, which the search takes from the cards. A generated
/// table in the page's file may also have the terms of hidden solutions.
fn left_out(page: &Document) -> Vec<Range<usize>> {
    let questions = if page.below_src() == REVIEW { page.folds() } else { questions::folds(page) };
    let mut parts = page.page_tests();
    parts.extend(questions.iter().filter_map(|it| it.element.outer()));
    parts.extend(page.divs("lecture").iter().filter_map(Element::outer));
    parts.extend(generated::blocks(page).into_iter().map(|it| it.bytes));
    parts.extend(
        ["include", "run", editable::DIRECTIVE]
            .iter()
            .flat_map(|name| page.directives(name))
            .map(|it| it.bytes),
    );
    parts
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::index::withheld::Withheld;
    use crate::index::zoo::Zoo;
    use crate::steps::{Needed, Steps};
    use front::project::Project;
    use notes::fixture::Fixture;

    /// Returns the script for the finished pages of a notebook.
    fn built(fixture: &Fixture, solutions: bool) -> String {
        let outline = Outline::read(fixture.project(), solutions).unwrap();
        let zoo = Zoo::read(&Project::find().unwrap()).unwrap();
        let withheld = Withheld::of_all(outline.pages.values().map(|it| &it.withheld));
        let steps = Steps::new(&outline, &zoo, &withheld, 1, None);
        let finish = |path: &String| {
            let (content, _) = steps
                .page(path, None, &crate::steps::Top::default(), &mut Needed::default())
                .unwrap();
            (Listed { path: path.clone(), names: Vec::new() }, content)
        };
        let (listed, contents): (Vec<_>, Vec<_>) = outline.pages.keys().map(finish).unzip();
        script(&outline, &listed, &contents, &Value::Null).unwrap()
    }

    #[test]
    fn all_that_an_owner_s_page_shows_is_collected() {
        let page = "Untitled.\n\n# Mine\n\n{{#include part.txt}}\n\n#### Small\n\n```text\nmy_code\n```\n\n\
            <div>A &amp; B<!-- secret --><script>secret</script></div>\n\n> [!solution]-\n> A secret.\n";
        let text =
            built(&Fixture::new(&[("src/mine.md", page), ("src/part.txt", "Included.")]), false);
        for shown in ["Untitled.", "Included.", "Small", "my_code", "A & B"] {
            assert!(text.contains(&format!("\"{shown}\"")), "{shown}: {text}");
        }
        assert!(!text.contains("secret"), "{text}");
    }

    #[test]
    fn an_owner_can_leave_pages_out_as_in_mdbook() {
        let [on, off] = [true, false].map(|it| json!({ "enable": it }));
        let settings = json!({ "chapter": { "": off, "a": off, "a/b.md": on } });
        let pages = ["ab.md", "a/a.md", "a/b.md", "zoo/links.md", "zoo/mine.md"];
        assert_eq!(pages.map(|it| is_searched(it, &settings)), [true, false, true, false, true]);
    }

    #[test]
    fn published_prose_is_kept_apart_from_other_words() {
        let page = "# Clocks\n\nClocks have <dfn title=\"A gap.\">skew</dfn>.\n\n```text\nskew a_name a_name\n```\n\n\
            <div class=\"lecture\">\n\nA video.\n\n</div>\n\n<div><svg><text>label</text></svg></div>\n\n\
            ## Drift {#rate}\n\nIt grows.\n\n\
            <details class=\"solution\">\n<summary>Solution</summary>\n\nA secret.\n\n</details>\n";
        let fixture = Fixture::new(&[("src/reading.md", page)]);
        let text = built(&fixture, false);
        assert!(text.contains(r#"["Clocks have skew."],"a_name label video"]"#), "{text}");
        assert!(text.contains(r#""rate","Drift",["It grows.""#), "{text}");
        assert!(!text.contains("secret"), "{text}");
    }

    #[test]
    fn the_glossary_is_quoted_without_the_terms_of_hidden_solutions() {
        let page = "# Clocks\n\nA <dfn title=\"A gap.\">skew</dfn>.\n\n<details class=\"solution\">\n\n\
            A <dfn title=\"A secret.\">drift</dfn>.\n\n</details>\n";
        let glossary = "# Glossary\n\n<!-- generated: glossary -->\n\n| Term | What it is |\n| - | - |\n\
            | Drift | A secret. |\n| Skew | A gap. |\n\n<!-- end -->\n";
        let summary =
            "- [Time]()\n  - [Clocks](ch03-time/3.1-clocks.md)\n\n[Glossary](glossary.md)\n";
        let fixture = Fixture::new(&[
            ("src/SUMMARY.md", summary),
            ("src/ch03-time/3.1-clocks.md", page),
            ("src/glossary.md", glossary),
        ]);
        for solutions in [true, false] {
            let text = built(&fixture, solutions);
            assert!(text.contains(r#""skew","A gap."]"#), "{text}");
            assert_eq!(text.contains("secret"), solutions, "{text}");
        }
    }
}
