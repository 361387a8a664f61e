//! Takes the private pages out of the book that mdBook renders, with all that the sidebar would tell of them. For a preview,
//! adds those that imports have held back.

use std::collections::BTreeSet;

use anyhow::{Error, Result};
use front::course::{UNTITLED, listed_pages};
use front::project::Project;
use notes::page::Page;
use serde_json::{Value, json};

use super::page_of;
use crate::index::public::held_back::HeldBack;

/// Adds the held-back pages to a book, and returns the notebook with them. SUMMARY.md is committed, so it cannot name them.
pub(super) fn add_held_back(project: &Project, book: &mut Value) -> Result<Project> {
    let listed = BTreeSet::from_iter(listed_pages(project).map_err(Error::msg)?);
    let (mut added, mut items) = (Vec::new(), vec![json!({ "PartTitle": "Held back" })]);
    for path in HeldBack::read(project.root())?.pages.difference(&listed) {
        // The owner may have deleted it since.
        let Ok(page) = Page::read(project, &project.src().join(path)) else { continue };
        items.push(json!({ "Chapter": {
            "name": path.split_once('/').map_or(&**path, |parts| parts.1).trim_end_matches(".md"),
            "content": page.with_includes(project).text(),
            "number": null, "sub_items": [], "parent_names": [], "path": path, "source_path": path,
        } }));
        added.push(path.clone());
    }
    if let Some(all) = book["items"].as_array_mut().filter(|_| !added.is_empty()) {
        all.extend(items);
    }
    Ok(project.with_pages(added))
}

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
