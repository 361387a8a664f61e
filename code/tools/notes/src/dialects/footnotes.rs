//! The footnotes to which nothing refers. mdBook leaves them out of the page, but the search would still quote them.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use pulldown_cmark::{Event, Tag, TagEnd};

use crate::document::Document;

/// Returns the definitions that cannot be reached from the text, not even through other footnotes.
pub(super) fn unused(page: &Document) -> Vec<Range<usize>> {
    let mut definitions = Vec::new();
    // The labels to which each footnote refers, and under `None` those to which the text does.
    let mut references = BTreeMap::<Option<String>, Vec<String>>::new();
    let mut current = None;
    for (event, bytes) in page.events() {
        match event {
            Event::Start(Tag::FootnoteDefinition(label)) => {
                current = Some(label.to_lowercase());
                definitions.push((label.to_lowercase(), bytes.clone()));
            }
            Event::End(TagEnd::FootnoteDefinition) => current = None,
            Event::FootnoteReference(label) => {
                references.entry(current.clone()).or_default().push(label.to_lowercase());
            }
            _ => {}
        }
    }
    let mut used = BTreeSet::new();
    let mut due = references.remove(&None).unwrap_or_default();
    while let Some(label) = due.pop() {
        due.extend(references.remove(&Some(label.clone())).unwrap_or_default());
        used.insert(label);
    }
    definitions
        .into_iter()
        .filter(|(label, _)| !used.contains(label))
        .map(|(_, bytes)| bytes)
        .collect()
}
