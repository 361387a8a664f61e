//! Wiki links, and the pictures that they embed.

use std::collections::BTreeSet;
use std::ops::Range;
use std::panic::catch_unwind;

use front::course::is_of_the_course;
use notes::document::options;
use pulldown_cmark::{Event, LinkType, Options, Parser, Tag};

use super::links::{address, extension, is_picture, missing, picture};
use super::{Edits, Parsed, Vault, literal};
use crate::paths::beside;

/// Replaces the wiki links of a page.
pub(super) fn translate(vault: &Vault<'_>, page: &str, parsed: &Parsed<'_>, changes: &mut Edits) {
    let Parsed { text, markdown, .. } = *parsed;
    let labelled = translate_labelled(vault, page, parsed, changes);
    if !parsed.signs('[').any(|at| markdown[at..].starts_with("[[")) {
        return;
    }
    let wiki = |(event, range)| match event {
        Event::Start(Tag::Link { link_type, .. } | Tag::Image { link_type, .. }) => {
            matches!(link_type, LinkType::WikiLink { .. }).then_some(range)
        }
        _ => None,
    };
    // A panic of the parser on malformed brackets must not stop the build.
    let events =
        || Parser::new_ext(markdown, options() | Options::ENABLE_WIKILINKS).into_offset_iter();
    let ranges: Vec<Range<usize>> =
        catch_unwind(|| events().filter_map(wiki).collect()).unwrap_or_default();
    for Range { start, .. } in ranges.into_iter().filter(|range| !labelled.contains(&range.start)) {
        let Some(end) = text[start..].find("]]").map(|at| start + at + 2) else { continue };
        let Some((mark, inner)) = text[start..end - 2].split_once("[[") else { continue };
        // Nested lists, citations such as `[[1]](address)` and indices such as `log[[i]]` are not wiki links.
        let follows_name =
            mark.is_empty() && text[..start].ends_with(|c: char| c.is_ascii_alphanumeric());
        let is_index =
            follows_name && (inner.len() < 3 || vault.find(page, parts(inner).0).is_none());
        if inner.contains(['[', ']', '\n']) || text[end..].starts_with('(') || is_index {
            continue;
        }
        let mut warn = |why: &str| changes.warn(start, format!("the link {mark}[[{inner}]] {why}"));
        if let Some(link) = link(vault, page, &inner.replace("\\|", "|"), mark == "!", &mut warn) {
            changes.replace(start..end, link);
        }
    }
}

/// Replaces the targets in Logseq's `[label]([[Other page]])`, and returns the places at which they begin.
fn translate_labelled(
    vault: &Vault<'_>,
    page: &str,
    parsed: &Parsed<'_>,
    changes: &mut Edits,
) -> BTreeSet<usize> {
    let mut targets = BTreeSet::new();
    if !parsed.markdown.contains("]([[") {
        return targets;
    }
    // Markdown takes it for a link only if the page's name has no space.
    let in_links = parsed.events.iter().filter_map(|(event, bytes)| match event {
        Event::Start(Tag::Link { dest_url, .. }) if dest_url.starts_with("[[") => {
            Some(bytes.start + parsed.markdown[bytes.clone()].rfind("]([[")?)
        }
        _ => None,
    });
    for at in parsed.signs(']').chain(in_links) {
        let (before, rest) = parsed.line_at(at);
        let inner = rest
            .strip_prefix("]([[")
            .and_then(|parts| parts.split_once("]])"))
            .map(|parts| parts.0);
        let Some((inner, label)) =
            inner.filter(|name| !name.contains(['[', ']', '|'])).zip(before.rfind('['))
        else {
            continue;
        };
        let (opening, closing) =
            (at - (before.len() - label), at..at + "]([[]])".len() + inner.len());
        let mut warn = |why: &str| changes.warn(at, format!("the link [[{inner}]] {why}"));
        let link =
            link(vault, page, &format!("{inner}|label"), false, &mut warn).unwrap_or_default();
        if let Some(closed) = link.strip_prefix("[label") {
            changes.replace(closing, closed);
        } else {
            changes.replace(opening..opening + 1, "");
            changes.replace(closing, "");
        }
        targets.insert(at + "](".len());
    }
    targets
}

/// Splits `name#place|label`.
fn parts(inner: &str) -> (&str, &str, &str) {
    let (target, label) = inner.split_once('|').unwrap_or((inner, ""));
    let (name, place) = target.split_once('#').unwrap_or((target, ""));
    (name.trim(), place, label)
}

/// Returns the words that a reader sees of a link.
fn text_of(inner: &str) -> String {
    let (_, _, label) = parts(inner);
    let target = inner.trim_start_matches('#').trim_end_matches('|').replace('#', " › ");
    literal(if label.is_empty() { &target } else { label }.trim())
}

/// Returns the file with this name or alias. An owner's alias counts before a page of the course.
fn named<'a>(vault: &'a Vault<'_>, page: &str, name: &str) -> Option<&'a str> {
    let found = vault.find(page, name);
    let own = found.filter(|file| !is_of_the_course(&format!("src/{file}")));
    own.or_else(|| vault.cache.inputs.aliased(name)).or(found)
}

/// Returns the link or the picture for the text between the brackets. Any other embedded file becomes a link.
fn link(
    vault: &Vault<'_>,
    page: &str,
    inner: &str,
    is_embed: bool,
    warn: &mut impl FnMut(&str),
) -> Option<String> {
    let (name, place, label) = parts(inner);
    let file = if name.is_empty() { page } else { named(vault, page, name).unwrap_or_default() };
    if is_embed && (name.ends_with(".excalidraw") || vault.is_drawing(file)) {
        let export = |end| vault.find(page, &format!("{}{end}", name.trim_end_matches(".md")));
        let export = [".svg", ".png"].into_iter().find_map(export);
        if export.is_none() {
            warn("is a drawing of Excalidraw: export it as SVG or PNG, under the same name");
        }
        return Some(picture(&address(page, export?), name, label));
    }
    let is_page = extension(file) == "md";
    if file.is_empty() || (is_page && !vault.lists(&beside("", file))) {
        let may_be_private = || vault.may_lack(page) || vault.is_absent(name);
        if !vault.is_private(file) && (!file.is_empty() || is_picture(name) || !may_be_private()) {
            warn(missing(vault, file));
        }
        // People link to notes that they have yet to write. But `[[1, 2]]` and `[[ -f a ]]` are no links.
        let is_note = !is_picture(name)
            && !inner.starts_with(' ')
            && inner.contains(|c: char| !c.is_ascii_digit() && !", .".contains(c));
        return is_note.then(|| text_of(inner));
    }
    let mut address = address(page, file);
    if is_embed && is_picture(file) {
        return Some(picture(&address, name, label));
    }
    if is_page && !place.is_empty() {
        match vault.place(file, place.rsplit('#').next()?) {
            Some(id) => address.extend(["#", &id]),
            None if place.starts_with('^') => warn("names a block that the page does not have"),
            None => warn("names a heading that the page does not have"),
        }
    } else if place.strip_prefix("page=").is_some_and(|number| number.parse::<u32>().is_ok()) {
        address.extend(["#", place]);
    }
    let label = text_of(inner);
    if is_embed {
        warn("is shown as a link, because only pictures are embedded");
        return Some(format!("<a class=\"embed\" href=\"{address}\">{label}</a>"));
    }
    Some(format!("[{label}]({address})"))
}
