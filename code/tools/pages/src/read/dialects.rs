//! Translates notes from Obsidian, Typora and GitHub into mdBook's Markdown. All other text stays as it is.

mod callouts;
mod contents;
mod foreign;
mod latex;
mod links;
mod marks;
mod math;
mod parsed;
#[cfg(test)]
mod tests;
mod wiki;

use std::collections::BTreeSet;

use notes::dialects::{formulas, masked};
use notes::document::{Document, Edits};

use super::Vault;
pub(crate) use foreign::foreign_box;
pub(crate) use latex::Macros;
pub use links::redirected;
pub(crate) use links::{NOT_LISTED, NOWHERE, address, files_in, retarget, targets};
use parsed::Parsed;

/// Returns all that must change in a page.
pub(crate) fn edits(vault: &Vault<'_>, page: &Document) -> Edits {
    with_macros(vault, page, Macros::default())
}

fn with_macros(vault: &Vault<'_>, page: &Document, macros: Macros) -> Edits {
    let (mut changes, formulas) = (Edits::default(), formulas(page));
    let masked = masked(page, &formulas);
    let parsed = Parsed::of(page, &masked);
    let macros = math::translate(&formulas, macros, &mut changes);
    let translated = |text: &str| part(vault, page, text, &macros).text().to_owned();
    links::translate(vault, page.below_src(), &parsed, &mut changes);
    wiki::translate(vault, page.below_src(), &parsed, &mut changes);
    marks::translate(&parsed, &mut changes);
    contents::translate(&parsed, &translated, &mut changes);
    keep_ids(&parsed, &mut changes);
    callouts::translate(&parsed, &mut changes);
    marks::footnotes(&parsed, &translated, &mut changes);
    foreign::report(&parsed, vault.draws_mermaid, &mut changes);
    changes
}

/// Gives each changed heading the id of its source, which is the one that links and cards use. A heading that
/// ends in a set gets its id too, because mdBook would otherwise take the set for attributes, and drop it.
fn keep_ids(parsed: &Parsed<'_>, changes: &mut Edits) {
    let starts: BTreeSet<_> = changes.starts().collect();
    for heading in parsed.headings() {
        let line = parsed.text[heading.bytes.clone()].trim_end();
        let is_changed = starts.range(heading.bytes.clone()).next().is_some();
        if line.starts_with('#') && (is_changed && !line.ends_with('}') || ends_in_a_set(line)) {
            changes.insert(heading.bytes.start + line.len(), format!(" {{#{}}}", heading.id));
        }
    }
}

/// Returns whether a heading ends in braces without any `#id`, `.class` or `key=value`.
fn ends_in_a_set(heading: &str) -> bool {
    let is_attribute = |word: &str| word.starts_with(['#', '.']) || word.contains('=');
    let braces = heading.strip_suffix('}').and_then(|it| it.rsplit_once('{'));
    braces.is_some_and(|(_, words)| {
        !words.contains('}') && !words.split_whitespace().any(is_attribute)
    })
}

/// Translates a text that belongs to a page, which defines these `macros`.
pub(crate) fn part(vault: &Vault<'_>, page: &Document, text: &str, macros: &Macros) -> Document {
    let part = Document::new(page.name(), text);
    part.edited(&with_macros(vault, &part, macros.clone()))
}

/// Translates only the formulas, in a line of HTML of a page that defines these `macros`.
pub(crate) fn with_formulas(html: &str, macros: &Macros) -> String {
    let (line, mut changes) = (Document::of(html), Edits::default());
    math::translate(&formulas(&line), macros.clone(), &mut changes);
    line.edited(&changes).text().to_owned()
}

/// Escapes a text so that it means the same in Markdown and in HTML, and takes one line.
pub(crate) fn literal(text: &str) -> String {
    let escaped = |c| {
        if "\\`*_[]<>&|~$\"'{}\r\n".contains(c) {
            format!("&#{};", u32::from(c))
        } else {
            String::from(c)
        }
    };
    text.chars().map(escaped).collect()
}
