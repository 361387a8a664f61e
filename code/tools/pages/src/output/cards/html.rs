//! The HTML of a card, which is shown away from its page.

use std::path::Path;

use front::project::clean;
use notes::document::Document;
use pulldown_cmark::{CowStr, Event, Tag, html::push_html};

use crate::paths::{address, as_html};
use crate::steps::diagrams;

/// Renders a part of a page, with links relative to the root of the notebook.
pub(super) fn rendered(from: &Document) -> String {
    let drawn = diagrams::drawn_in_part(from);
    let events = drawn.events().iter().map(|(event, _)| match event.clone() {
        Event::Start(Tag::Link { link_type, dest_url, title, id }) => {
            let dest_url = CowStr::from(from_root(&dest_url, from));
            Event::Start(Tag::Link { link_type, dest_url, title, id })
        }
        Event::Start(Tag::Image { link_type, dest_url, title, id }) => {
            let dest_url = CowStr::from(from_root(&dest_url, from));
            Event::Start(Tag::Image { link_type, dest_url, title, id })
        }
        Event::InlineHtml(tag) if tag.starts_with("<img ") => {
            Event::InlineHtml(rebased(&tag, "src=\"", from).into())
        }
        Event::Html(line) if line.contains("<img ") => {
            Event::Html(rebased(&line, "src=\"", from).into())
        }
        Event::InlineHtml(tag) if tag.starts_with("<a class=\"embed\" ") => {
            Event::InlineHtml(linked(&tag, from).into())
        }
        other => other,
    });
    let mut html = String::new();
    push_html(&mut html, events);
    html.trim().to_owned()
}

/// Returns inline HTML of the page `from`, with links and pictures relative to the root of the notebook.
pub(super) fn linked(html: &str, from: &Document) -> String {
    let html = rebased(html, "href=\"", from);
    if html.contains("<img ") { rebased(&html, "src=\"", from) } else { html }
}

/// Makes the address after each `opening` of an attribute relative to the root of the notebook.
fn rebased(html: &str, opening: &str, from: &Document) -> String {
    let mut parts = html.split(opening);
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |html, part| {
        let (target, rest) = part.split_at(part.find('"').unwrap_or(part.len()));
        format!("{html}{opening}{}{rest}", from_root(target, from))
    })
}

/// Makes a link on the page `from` relative to the root of the notebook.
fn from_root(target: &str, from: &Document) -> String {
    if target.contains("://") || target.starts_with("mailto:") || target.starts_with("data:") {
        return target.to_owned();
    }
    let page = Path::new(from.below_src());
    let (file, id) = target.split_once('#').map_or((target, None), |(file, id)| (file, Some(id)));
    let file = match file {
        "" => address(from.below_src()).into(),
        file => clean(&page.parent().unwrap_or(Path::new("")).join(file)),
    };
    let file = file.display().to_string().replace('\\', "/");
    // In an address, these signs are not part of a file's name.
    let file = if file.contains(['%', '?']) { as_html(&file) } else { address(&file) };
    id.map_or_else(|| file.clone(), |id| format!("{file}#{id}"))
}
