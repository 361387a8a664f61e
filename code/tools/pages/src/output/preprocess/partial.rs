//! Builds of a few pages. After a save, `cargo book serve` asks for the edited pages first, and takes only these from
//! the result.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::Result;
use serde_json::Value;

use super::book::{each_chapter, page_of};

/// The key of `[preprocessor.notebook]` with the pages to prepare, if not all.
pub const ONLY: &str = "only";

/// Returns whether the reader waits for this page. The others are left empty.
pub(super) fn is_wanted(page: &str, keys: &Value) -> bool {
    let Some(wanted) = keys[ONLY].as_array() else { return true };
    wanted.iter().any(|wanted| wanted == page)
}

/// Turns the chapters that no wanted page needs into drafts, which mdBook does not render. `config` is book.toml.
pub(super) fn leave_out_the_rest(book: &mut Value, config: &Value) -> Result<()> {
    let mut pages = Vec::new();
    each_chapter(&mut book["items"], &mut |chapter| {
        pages.push(page_of(chapter));
        Ok(())
    })?;
    let (needed, mut numbers) = (needed(&pages, config), 0..);
    each_chapter(&mut book["items"], &mut |chapter| {
        if !numbers.next().is_some_and(|number| needed.contains(&number)) {
            chapter["path"] = Value::Null;
        }
        Ok(())
    })
}

/// Returns the numbers of the pages that must be rendered. The first is also index.html, and a wanted page links to its
/// neighbours. mdBook refuses a setting of its search that fits no page.
fn needed(pages: &[String], config: &Value) -> BTreeSet<usize> {
    let keys = &config["preprocessor"]["notebook"];
    let wanted = (0..pages.len()).filter(|number| is_wanted(&pages[*number], keys));
    let settings = config["output"]["html"]["search"]["chapter"].as_object().into_iter().flatten();
    let first_of = |(path, _)| pages.iter().position(|page| Path::new(page).starts_with(path));
    let around = wanted.flat_map(|number| number.saturating_sub(1)..=number + 1);
    around.chain(settings.filter_map(first_of)).chain([0]).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn after_an_edit_only_the_edited_pages_are_prepared() {
        let keys = json!({ ONLY: ["a/b.md"] });
        assert!(is_wanted("a/b.md", &keys) && !is_wanted("b.md", &keys));
        assert!(is_wanted("b.md", &json!({})), "without the key, all are");
    }

    #[test]
    fn only_the_pages_that_mdbook_needs_for_them_are_rendered() {
        let pages = ["a", "b", "c", "d", "e", "f", "zoo/g", "zoo/h"].map(|it| format!("{it}.md"));
        let config = json!({
            "preprocessor": { "notebook": { ONLY: ["d.md"] } },
            "output": { "html": { "search": { "chapter": { "zoo": {} } } } },
        });
        assert_eq!(needed(&pages, &config), BTreeSet::from([0, 2, 3, 4, 6]));
    }
}
