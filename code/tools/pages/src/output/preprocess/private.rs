//! Takes the private pages out of the book that mdBook renders, with all that the sidebar would tell of them.

use std::collections::BTreeSet;

use front::course::UNTITLED;
use serde_json::{Value, json};

use super::page_of;

/// Removes these pages from a book, and the titles of the chapters and parts that have no others.
pub(super) fn leave_out(book: &mut Value, pages: &BTreeSet<String>) {
    let Some(items) = book["items"].as_array_mut().filter(|_| !pages.is_empty()) else { return };
    let has_chapter = |part: &[Value]| part.iter().any(|item| item.get("Chapter").is_some());
    let mut kept = Vec::new();
    for part in items.chunk_by(|_, next| next.get("PartTitle").is_none()) {
        let mut rest = part.to_vec();
        prune(&mut rest, pages, &[]);
        // The unnumbered pages at the end of a book belong to no part.
        let is_numbered = |item: &Value| item["Chapter"]["number"].is_array();
        let is_emptied = part.iter().any(is_numbered) && !rest.iter().any(is_numbered)
            || has_chapter(part) && !has_chapter(&rest);
        kept.extend(rest.into_iter().filter(|item| !is_emptied || item.get("PartTitle").is_none()));
    }
    *items = kept;
}

fn prune(items: &mut Vec<Value>, pages: &BTreeSet<String>, parents: &[Value]) {
    items.retain_mut(|item| {
        let Some(chapter) = item.get_mut("Chapter") else { return true };
        let is_private = pages.contains(&page_of(chapter));
        if is_private {
            chapter["name"] = json!(UNTITLED);
            chapter["content"] = json!("");
            chapter["path"] = Value::Null;
            chapter["source_path"] = Value::Null;
        }
        chapter["parent_names"] = json!(parents);
        let has_page = chapter["path"].is_string();
        let parents = [parents, &[chapter["name"].clone()]].concat();
        let Some(inner) = chapter["sub_items"].as_array_mut().filter(|it| !it.is_empty()) else {
            return !is_private;
        };
        prune(inner, pages, &parents);
        has_page || !inner.is_empty()
    });
}
