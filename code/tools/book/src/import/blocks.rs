//! Records how the Rust of imported pages is tested: in the edition of its mdBook, and not at all if it only illustrates.

use std::path::Path;

use anyhow::Result;
use front::project::Project;
use notes::marks::{self, Marks};
use notes::page::Page;
use pages::index::public::{Names, Publication};
use snippets::{snippets_of, uncompilable};

use super::{Import, listed_in};
use site::book_toml;

/// Gives the pages of each book its edition.
pub(super) fn keep_editions(import: &Import<'_>) -> Result<()> {
    let mut marks = Marks::read(import.project)?;
    for book in &import.books {
        let folder = import.below_src(&book.root);
        let folder = folder.trim_end_matches('/');
        // The record is committed, so it must not name a private book.
        let is_public = !listed_in(import.project, folder)?.is_empty();
        marks.set_edition(folder, book.edition.as_deref().filter(|_| is_public));
    }
    marks.write(import.project)
}

/// Marks the blocks on the public pages of `src/name` that do not compile, and returns the lines that name them.
pub(super) fn mark_fragments(project: &Project, name: &str) -> Result<Vec<String>> {
    // A block that was marked before may compile by now.
    set_ignored(project, name, &[])?;
    let public = Publication::own_pages(project, &mut Names::new(project.root()))?;
    let mut pages = Page::all(&public)?;
    pages.retain(|page| Path::new(page.below_src()).starts_with(name));
    let shown: Vec<_> = pages.iter().map(|page| page.shown(project)).collect();
    let edition = book_toml::edition(project).unwrap_or_default();
    let snippets = shown.iter().flat_map(snippets_of).filter(|it| !it.info.trim().is_empty());
    let snippets: Vec<_> = snippets.map(|it| it.in_edition(edition.as_deref())).collect();

    let (mut codes, mut lines) = (Vec::new(), Vec::new());
    for (snippet, error) in uncompilable(project, &snippets)? {
        let Some(page) = shown.iter().find(|page| page.name() == snippet.page) else { continue };
        // One line may include several blocks, and a snippet may begin with the code that it continues.
        let fence = page.fences().into_iter().find(|fence| {
            page.origin(fence.bytes.start).line_of_page == snippet.line
                && snippet.code.ends_with(&fence.code)
        });
        codes.extend(fence.map(|fence| fence.code));
        lines.push(format!("  {}:{}: {error}", snippet.page, snippet.line));
    }
    set_ignored(project, name, &codes)?;
    let heading = if lines.is_empty() {
        "All blocks of Rust compile, so none is marked.".into()
    } else {
        format!(
            "These blocks do not compile, so {} marks them as `ignore`. Each is tested again once you change it:",
            marks::FILE
        )
    };
    Ok([vec![heading], lines].concat())
}

fn set_ignored(project: &Project, name: &str, codes: &[String]) -> Result<()> {
    let mut marks = Marks::read(project)?;
    marks.set_ignored(name, codes);
    marks.write(project)
}
