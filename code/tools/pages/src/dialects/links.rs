//! Wiki links, embedded pictures, and ordinary links to pages that are published under another path.

use std::ops::Range;
use std::panic::catch_unwind;

use front::course::markdown::decoded;
use notes::html::{Token, in_markdown};
use notes::page::{options, parser};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use pulldown_cmark::{Event, LinkType, Options, Parser, Tag};

use super::vault::beside;
use super::{Changes, Vault, literal, published};

const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'/').remove(b'.').remove(b'-').remove(b'_');
const PICTURES: [&str; 8] = ["png", "jpg", "jpeg", "gif", "svg", "webp", "avif", "bmp"];

fn extension(file: &str) -> String {
    file.rsplit('.').next().unwrap_or_default().to_lowercase()
}

/// Returns the relative address of `file` on `page`.
fn address(page: &str, file: &str) -> String {
    let root = "../".repeat(beside("", page).matches('/').count());
    format!("{root}{}", utf8_percent_encode(&published(file), ESCAPED))
}

/// Returns the targets of ordinary links and pictures, each with the place that spells it out.
fn targets(text: &str, with_html: bool) -> Vec<(String, Range<usize>)> {
    let events = parser(text).into_offset_iter();
    let definitions = events.reference_definitions().iter();
    let mut targets: Vec<_> =
        definitions.map(|(_, it)| (it.dest.to_string(), it.span.clone())).collect();
    for (event, range) in events {
        if let Event::Start(
            Tag::Link { link_type: LinkType::Inline, dest_url, .. }
            | Tag::Image { link_type: LinkType::Inline, dest_url, .. },
        ) = event
        {
            targets.push((dest_url.into_string(), range));
        }
    }
    for (token, range) in in_markdown(if with_html { text } else { "" }) {
        if let Token::Start { mut attributes, .. } = token {
            let target = attributes.remove("href").or_else(|| attributes.remove("src"));
            targets.extend(target.map(|target| (target, range)));
        }
    }
    targets
}

/// Redirects ordinary links to the published paths, and reports missing pages and pictures.
pub(super) fn translate(vault: &Vault<'_>, page: &str, text: &str, changes: &mut Changes) {
    let neighbour = beside(page, "a.md");
    let has_moved = published(&neighbour) != neighbour;
    for (target, range) in targets(text, has_moved || text.contains("README.md")) {
        let path = target.split(['#', '?']).next().unwrap_or_default();
        if path.is_empty() || path.contains(':') || path.starts_with('/') {
            continue;
        }
        let file = beside(page, &decoded(path));
        let is_missing = match &*extension(&file) {
            "md" => ![&file, &file.replace("index.md", "README.md")]
                .iter()
                .any(|it| vault.listed.contains(*it)),
            other => PICTURES.contains(&other) && !vault.project.src().join(&file).exists(),
        };
        if is_missing {
            changes
                .mistakes
                .push((range.start, format!("the link to {target} {}", missing(vault, &file))));
        } else if (has_moved || published(&file) != file)
            && let Some(at) = text[range.clone()].rfind(path)
        {
            let start = range.start + at;
            changes.edits.push((start..start + path.len(), address(page, &file)));
        }
    }
}

fn missing(vault: &Vault<'_>, file: &str) -> &'static str {
    if vault.project.src().join(file).is_file() {
        "leads to a page that SUMMARY.md does not list"
    } else {
        "leads nowhere"
    }
}

/// Replaces the wiki links of `text`, which is `markdown` once its formulas are masked.
pub(super) fn translate_wiki(
    vault: &Vault<'_>,
    page: &str,
    text: &str,
    markdown: &str,
    changes: &mut Changes,
) {
    if !markdown.contains("[[") {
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
    for Range { start, .. } in ranges {
        let Some(end) = text[start..].find("]]").map(|at| start + at + 2) else { continue };
        let Some((mark, inner)) = text[start..end - 2].split_once("[[") else { continue };
        // Nested lists and citations such as `[[1]](address)` are not wiki links.
        if inner.contains(['[', ']', '\n']) || text[end..].starts_with('(') {
            continue;
        }
        let mut warn =
            |why: &str| changes.mistakes.push((start, format!("the link [[{inner}]] {why}")));
        let link = wiki_link(vault, page, &inner.replace("\\|", "|"), mark == "!", &mut warn);
        changes.edits.extend(link.map(|link| (start..end, link)));
    }
}

/// Returns the link or the picture for `name#heading|label`. An embedded page becomes a link.
fn wiki_link(
    vault: &Vault<'_>,
    page: &str,
    inner: &str,
    is_embed: bool,
    warn: &mut impl FnMut(&str),
) -> Option<String> {
    let (target, label) = inner.split_once('|').unwrap_or((inner, ""));
    let (name, heading) = target.split_once('#').unwrap_or((target, ""));
    let file =
        if name.is_empty() { page } else { vault.find(page, name.trim()).unwrap_or_default() };
    let is_page = extension(file) == "md";
    if file.is_empty() || (is_page && !vault.listed.contains(&beside("", file))) {
        warn(missing(vault, file));
        return None;
    }
    let mut address = address(page, file);
    if is_embed && PICTURES.contains(&&*extension(file)) {
        return Some(picture(&address, name, label));
    }
    // A link to a block, `#^id`, leads to the top of its page.
    if is_page && !heading.is_empty() && !heading.starts_with('^') {
        match vault.heading(file, heading.rsplit('#').next()?) {
            Some(id) => address.extend(["#", &id]),
            None => warn("names a heading that the page does not have"),
        }
    }
    let label = if label.is_empty() {
        &target.trim_start_matches('#').replace('#', " › ")
    } else {
        label
    };
    Some(format!("[{}]({address})", literal(label.trim())))
}

/// Returns a picture whose `label` is a description, a size (`300` or `300x200`), or both.
fn picture(address: &str, name: &str, label: &str) -> String {
    let (mut description, mut size) = (name, String::new());
    for part in label.split('|').map(str::trim).filter(|part| !part.is_empty()) {
        match part.split('x').map(str::parse::<u32>).collect::<Vec<_>>()[..] {
            [Ok(width)] => size = format!(" width=\"{width}\""),
            [Ok(width), Ok(height)] => size = format!(" width=\"{width}\" height=\"{height}\""),
            _ => description = part,
        }
    }
    // A tag that is alone on its line would turn the following lines into HTML.
    format!("<span><img src=\"{address}\" alt=\"{}\"{size}></span>", literal(description))
}
