//! The book as mdBook's JSON. mdBook loads an empty one from its stage, so it is made here, from
//! `src/SUMMARY.md`.

use std::path::Path;

use anyhow::{Error, Result};
use front::course::{Entry, Item, contents};
use front::project::Project;
use pulldown_cmark::{Event, Parser};
use serde_json::{Value, json};

use crate::paths::beside;

/// Returns the book of the pages that the `project` lists. Their texts are empty.
pub(super) fn load(project: &Project) -> Result<Value> {
    let item = |item: &Item| match item {
        Item::Entry(entry) => chapter(entry, &[]),
        Item::Part(title) => json!({ "PartTitle": plain(&format!("# {title}")) }),
        Item::Separator => json!("Separator"),
    };
    let items: Vec<_> = contents(project).map_err(Error::msg)?.iter().map(item).collect();
    Ok(json!({ "items": items }))
}

fn chapter(entry: &Entry, parents: &[String]) -> Value {
    let typed = entry.markdown.as_ref().map(|title| plain(&format!("[{title}]()")));
    let name = typed.unwrap_or_else(|| entry.title.clone());
    let with_this = [parents, std::slice::from_ref(&name)].concat();
    let inner: Vec<_> = entry.children.iter().map(|child| chapter(child, &with_this)).collect();
    json!({ "Chapter": {
        "name": name,
        "content": "",
        "number": (!entry.number.is_empty()).then_some(&entry.number),
        "sub_items": inner,
        "path": entry.page.as_deref().map(as_index),
        "source_path": entry.page,
        "parent_names": parents,
    } })
}

/// Returns the words of a title, as mdBook shows them.
fn plain(markdown: &str) -> String {
    let words = Parser::new(markdown).filter_map(|event| match event {
        Event::Text(text) | Event::Code(text) => Some(text.into_string()),
        _ => None,
    });
    words.collect()
}

/// Makes a README.md the index of its folder.
fn as_index(page: &str) -> String {
    let is_readme =
        Path::new(page).file_stem().is_some_and(|stem| stem.eq_ignore_ascii_case("readme"));
    if is_readme { beside(page, "index.md") } else { page.into() }
}

/// Calls `change` with each chapter that has a page.
pub(super) fn each_chapter(
    items: &mut Value,
    change: &mut impl FnMut(&mut Value) -> Result<()>,
) -> Result<()> {
    for item in items.as_array_mut().into_iter().flatten() {
        let Some(chapter) = item.get_mut("Chapter") else { continue };
        if chapter["source_path"].is_string() {
            change(chapter)?;
        }
        each_chapter(&mut chapter["sub_items"], change)?;
    }
    Ok(())
}

/// Returns the path of a chapter's file below `src/`.
pub(super) fn page_of(chapter: &Value) -> String {
    beside("", &chapter["source_path"].as_str().unwrap_or_default().replace('\\', "/"))
}

/// Makes the edit links lead to `src/`, if book.toml, the `config`, asks for such links.
///
/// mdBook appends a chapter's source path to that of the stage, so the source path must lead back out
/// of there. mdBook also matches the keys of `[output.html.search.chapter]` with its beginning.
pub(super) fn lead_edit_links_to_src(book: &mut Value, config: &Value) -> Result<()> {
    let html = &config["output"]["html"];
    if html["edit-url-template"].is_null() {
        return Ok(());
    }
    each_chapter(&mut book["items"], &mut |chapter| {
        let page = page_of(chapter);
        let keys = html["search"]["chapter"].as_object().into_iter().flat_map(|all| all.keys());
        let key = keys.filter(|key| Path::new(&page).starts_with(key)).max_by_key(|key| key.len());
        let down: String = key
            .iter()
            .flat_map(|key| key.split_terminator('/'))
            .flat_map(|part| [part, "/"])
            .collect();
        let up = "../".repeat(down.matches('/').count() + 2);
        chapter["source_path"] = json!(format!("{down}{up}src/{page}"));
        Ok(())
    })
}

/// Returns the book as JSON, with these `contents` for its pages in order. Each of them is JSON already.
pub(super) fn with_contents(mut book: Value, contents: &[String]) -> Result<String> {
    // No title or path is this character.
    let gap = json!("\0");
    each_chapter(&mut book["items"], &mut |chapter| {
        chapter["content"] = gap.clone();
        Ok(())
    })?;
    let (book, gap) = (book.to_string(), gap.to_string());
    let contents = contents.iter().map(String::as_str).chain([""]);
    Ok(book.split(&gap).zip(contents).flat_map(|(before, content)| [before, content]).collect())
}

#[cfg(test)]
mod tests {
    #[cfg(unix)]
    use notes::{
        fixture::Fixture,
        stock::{mdbook, shuffled},
    };

    use super::*;

    /// Returns the book that stock mdBook loads from this SUMMARY.md, and ours.
    #[cfg(unix)]
    fn both(summary: &str) -> [Value; 2] {
        let spy = "[preprocessor.spy]\ncommand = \"sh -c 'cat >book.json; exit 1'\"\n\
            after = ['index']\nrenderers = ['html']\n";
        let fixture = Fixture::new(&[("book.toml", spy), ("src/SUMMARY.md", summary)]);
        mdbook("build", &fixture);
        let sent = std::fs::read(fixture.project().root().join("book.json")).expect(summary);
        let mut theirs = serde_json::from_slice::<Value>(&sent).unwrap()[1].take();
        let mut forget_text = |chapter: &mut Value| {
            chapter["content"] = json!("");
            Ok(())
        };
        each_chapter(&mut theirs["items"], &mut forget_text).unwrap();
        [theirs, load(fixture.project()).unwrap()]
    }

    #[needs::tools(mdbook)]
    #[test]
    #[cfg(unix)]
    fn the_book_is_the_one_that_mdbook_would_load() {
        let lines = [
            "- [A `b<c>` *d* \\[e\\] &amp; f_g_h](PAGE.md)\n",
            "- [Draft]()\n  - [B](<a b/PAGE.md>)\n    - [C](PAGE/README.md)\n  - [D](a%20PAGE.md \"t\")\n",
            "- [E](PAGE.md)\n\t- [F](é/PAGE.md) <!-- [no](no.md) -->\n",
            "\n# Part *two*\n\n",
            "\nPart\n====\n\n",
            "\n---\n\n- [G](PAGE.md)\n",
            "\n## Remark\n\n- [H](PAGE.md)\n",
            "\n<!--\n- [No](no.md)\n-->\n\n- [I](PAGE.md)\n",
            "\n1. [J](PAGE.md)\n   1. [K](PAGE.md)\n\n",
        ];
        let real = Project::find().unwrap().src().join("SUMMARY.md");
        let mut summaries = vec![std::fs::read_to_string(real).unwrap()];
        for seed in 0..40 {
            let start =
                shuffled(&["", "# Summary\n\n", "<!-- a -->\n# S\n[Start](s.md)\n\n"], 1, seed);
            let text = format!(
                "{start}- [First](f.md)\n{}- [Last](l.md)\n\n[End](e.md)\n",
                shuffled(&lines, 6, seed)
            );
            let numbered =
                text.split("PAGE").enumerate().map(|(number, part)| format!("{part}p{number}"));
            let text = numbered.collect::<String>();
            let text = &text[..=text.rfind('\n').unwrap()];
            summaries.push(if seed % 2 == 0 { text.into() } else { text.replace('\n', "\r\n") });
        }
        for summary in summaries {
            let [theirs, ours] = both(&summary);
            assert_eq!(theirs, ours, "{summary}");
        }
    }

    #[test]
    fn each_page_gets_its_own_text() {
        let chapter = |path: Option<&str>, content: &str, inner: Value| json!({ "Chapter": { "content": content, "source_path": path, "sub_items": inner } });
        let book = |[a, b, c]: [&str; 3]| {
            let inner = json!([chapter(None, "", json!([chapter(Some("b.md"), b, json!([]))]))]);
            json!({ "items": [chapter(Some("a.md"), a, inner), chapter(Some("c.md"), c, json!([]))] })
        };
        let texts = ["\"a\"", "\0", "c\n"];
        let written = with_contents(book(["old"; 3]), &texts.map(|it| json!(it).to_string()));
        assert_eq!(written.unwrap(), book(texts).to_string());
    }

    #[test]
    fn chapters_are_found_at_every_depth_and_drafts_are_left_alone() {
        let mut items = json!([
            { "Chapter": { "source_path": "a.md", "sub_items": [
                { "Chapter": { "source_path": null, "sub_items": [
                    { "Chapter": { "source_path": "b.md", "sub_items": [] } },
                ] } },
            ] } },
            "Separator",
        ]);
        let mut found = Vec::new();
        each_chapter(&mut items, &mut |chapter| {
            found.push(chapter["source_path"].clone());
            Ok(())
        })
        .unwrap();
        assert_eq!(found, ["a.md", "b.md"]);
    }
}
