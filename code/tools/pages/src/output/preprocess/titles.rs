//! A second, small preprocessor, which makes `{{#title}}` work.
//!
//! Only mdBook's own preprocessor `links` can set a page's `<title>`, and it runs before ours has supplied the pages. So this
//! one runs even earlier, and gives it a chapter with nothing but the directive for each page that has one. mdBook keeps the
//! titles by the chapters' paths.

use std::io;

use anyhow::{Context as _, Result};
use front::project::Project;
use notes::include::title_in;
use notes::page::Page;
use serde_json::{Value, json};

use super::book::{self, each_chapter, page_of};
use super::{MAY_BE_ABANDONED, PREVIEW, Settings, publish, text_of, with_unlisted};
use crate::cache::Cache;
use crate::index::public::{Names, reason_for_page};
use crate::read::Reader;

/// Its name in book.toml. It comes before `links` in the alphabet, and so in mdBook's order. A key `before` would delay
/// `links`, and change the order of an owner's preprocessors.
pub const NAME: &str = "chapter-titles";

/// The argument that selects it.
pub const ARGUMENT: &str = "titles";

/// Answers mdBook.
pub fn run(project: &Project) -> Result<()> {
    shell::end_when_output_closes();
    let (context, _) = match serde_json::from_reader::<_, (Value, Value)>(io::stdin().lock()) {
        Err(error) if error.is_eof() && std::env::var_os(MAY_BE_ABANDONED).is_some() => {
            return Ok(());
        }
        read => read.context("`preprocess` is for mdBook, which sends a book as JSON")?,
    };
    let chapters = chapters(project, &context["config"]["preprocessor"]["notebook"])?;
    println!("{}", json!({ "items": chapters }));
    Ok(())
}

/// Returns the chapters for `links`, given the `keys` of `[preprocessor.notebook]`.
fn chapters(project: &Project, keys: &Value) -> Result<Vec<Value>> {
    let is_preview = keys[PREVIEW] == true;
    let project = &if is_preview { with_unlisted(project)? } else { project.clone() };
    let settings = Settings::with_keys(|name| text_of(&keys[name]))?;
    let reader = Reader::new(Cache::none(project), !settings.hides_solutions);
    let mut chapters = Vec::new();
    each_chapter(&mut book::load(project)?["items"], &mut |chapter| {
        let path = page_of(chapter);
        // The main preprocessor deals with a page that cannot be read.
        let Ok(page) = Page::read(project, &project.src().join(&path)) else { return Ok(()) };
        if !page.text.contains("#title") {
            return Ok(());
        }
        // Other people's preprocessors see these chapters too.
        let names = &mut Names::new(project.root());
        if !is_preview && reason_for_page(names, &page.name, &page.text)?.is_some() {
            return Ok(());
        }
        let Ok(reading) = reader.page(&path) else { return Ok(()) };
        let Some(title) = title_in(reading.prose.text()) else { return Ok(()) };
        chapters.push(json!({ "Chapter": {
            "name": "", "content": format!("{{{{#title {title}}}}}"), "number": null, "sub_items": [],
            "path": publish(chapter), "source_path": path, "parent_names": [],
        } }));
        Ok(())
    })?;
    Ok(chapters)
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;

    use super::*;

    #[test]
    fn mdbook_gets_the_last_published_title_of_each_public_page() {
        let fixture = Fixture::new(&[
            (
                "src/a/README.md",
                "{{#title First}}\n\n# A {{#title Last}}\n\n<!-- {{#title No}} -->\n",
            ),
            ("src/b.md", "---\npublish: false\n---\n{{#title Private}}\n"),
            ("src/c.md", "\\{{#title Escaped}}\n"),
        ]);
        let found = |keys: Value| -> Vec<_> {
            let chapters = chapters(fixture.project(), &keys).unwrap();
            let described = |item: &Value| {
                format!("{} {}", item["Chapter"]["path"], item["Chapter"]["content"])
            };
            chapters.iter().map(described).collect()
        };
        assert_eq!(found(json!({})), [r#""a/index.md" "{{#title Last}}""#]);
        assert_eq!(found(json!({ PREVIEW: true })).len(), 2);
    }
}
