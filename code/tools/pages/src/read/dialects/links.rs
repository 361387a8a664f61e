//! Ordinary links and pictures, whose paths editors read more freely than a browser does.

use std::ops::Range;

use front::course::markdown::decoded;
use notes::document::Document;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use pulldown_cmark::{Event, LinkType, Tag};

use super::{Edits, Parsed, Vault, literal};
use crate::paths::{beside, published};

const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'/').remove(b'.').remove(b'-').remove(b'_');
const PICTURES: [&str; 8] = ["png", "jpg", "jpeg", "gif", "svg", "webp", "avif", "bmp"];

pub(super) fn extension(file: &str) -> String {
    file.rsplit('.').next().unwrap_or_default().to_lowercase()
}

pub(super) fn is_picture(file: &str) -> bool {
    PICTURES.contains(&&*extension(file))
}

/// Returns the relative address of `file` on `page`.
pub(crate) fn address(page: &str, file: &str) -> String {
    let root = "../".repeat(beside("", page).matches('/').count());
    format!("{root}{}", utf8_percent_encode(&published(file), ESCAPED))
}

/// Redirects ordinary links to the published paths, and reports missing pages and pictures.
pub(super) fn translate(vault: &Vault<'_>, page: &str, parsed: &Parsed<'_>, changes: &mut Edits) {
    for (target, range) in
        targets(parsed.masked).into_iter().filter(|link| !link.0.starts_with("[["))
    {
        let written = &parsed.text[range.clone()];
        let new = redirected(vault, page, &target).unwrap_or_else(|why| {
            changes.warn(range.start, format!("the link to {target} {why}"));
            None
        });
        if written.starts_with("![")
            && extension(target.split('#').next().unwrap_or_default()) == "md"
        {
            changes.warn(
                range.start,
                format!("the picture {target} is a page, so it is shown as a link"),
            );
            let label = written[2..].split_once("](").map(|it| it.0).filter(|it| !it.is_empty());
            let label = label.map_or_else(|| literal(&decoded(&target)), str::to_owned);
            changes.replace(range, format!("[{label}](<{}>)", new.unwrap_or(target)));
        } else if let Some(label) =
            written.strip_prefix("![").and_then(|it| it.split_once("](")).map(|it| it.0)
            && label.rsplit_once('|').is_some_and(|(_, size)| size_of(size).is_some())
        {
            let label = label.replace("\\|", "|");
            changes.replace(range, picture(&literal(&new.unwrap_or(target)), "", &label));
        } else if let Some(new) = new {
            retarget(parsed.text, range, &target, new, changes);
        }
    }
    for at in parsed.signs(']') {
        if let Some(target) = with_blanks(parsed.line_at(at)) {
            match redirected(vault, page, target) {
                Ok(new) => changes.replace(
                    at + 2..at + 2 + target.len(),
                    new.unwrap_or(target.replace(' ', "%20")),
                ),
                Err(why) => changes.warn(at, format!("the link to {target} {why}")),
            }
        }
    }
}

/// Replaces the `old` target of the link that has this `range` of a text.
pub(crate) fn retarget(
    text: &str,
    range: Range<usize>,
    old: &str,
    new: String,
    changes: &mut Edits,
) {
    let written = &text[range.clone()];
    // A backslash may have escaped a part of the target.
    let whole = || Some(written.rfind("](")? + 2..written.len() - 1);
    if let Some(at) = written.rfind(old).map(|at| at..at + old.len()).or_else(whole) {
        changes.replace(range.start + at.start..range.start + at.end, new);
    }
}

/// Returns the targets of links and pictures, each with the place that spells it out.
pub(crate) fn targets(page: &Document) -> Vec<(String, Range<usize>)> {
    let definitions = page.definitions().iter();
    let mut targets: Vec<_> =
        definitions.map(|(_, it)| (it.target.clone(), it.bytes.clone())).collect();
    for (event, range) in page.events() {
        if let Event::Start(
            Tag::Link { link_type: LinkType::Inline, dest_url, .. }
            | Tag::Image { link_type: LinkType::Inline, dest_url, .. },
        ) = event
        {
            targets.push((dest_url.to_string(), range.clone()));
        }
    }
    for (tag, range) in page.tags() {
        if ["a", "audio", "img", "source", "video"].iter().any(|name| tag.opens(name)) {
            targets.extend(tag.values(&["src", "href"]).pop().map(|it| (it, range.clone())));
        }
    }
    targets
}

/// Returns the target in `[label](my file.png)`, given the line before and from its `]`. To Markdown it is no link.
fn with_blanks<'a>((before, rest): (&str, &'a str)) -> Option<&'a str> {
    let (rest, mut depth) = (rest.strip_prefix("](").filter(|_| before.contains('['))?, 1);
    let end = rest.find(|c| {
        depth += i32::from(c == '(') - i32::from(c == ')');
        depth == 0
    })?;
    let target = rest[..end].split(" \"").next()?.trim_end();
    let file = target.split('#').next()?;
    let is_file = is_picture(file) || ["md", "pdf"].contains(&&*extension(file));
    (target.contains(' ') && (is_file || file.is_empty())).then_some(target)
}

/// Returns the address that a `target` on `page` needs in the published notebook, if that is another one. The error
/// says what is wrong with the link.
pub fn redirected(
    vault: &Vault<'_>,
    page: &str,
    target: &str,
) -> Result<Option<String>, &'static str> {
    let (path, place) = target.split_once('#').unwrap_or((target, ""));
    let (path, query) = path.split_at(path.find('?').unwrap_or(path.len()));
    let is_on_a_disk =
        path.starts_with("file:") || path.get(1..3).is_some_and(|it| it == ":\\" || it == ":/");
    if (path.contains(':') || path.starts_with("//")) && !is_on_a_disk
        || vault.is_dropped(page, target)
    {
        return Ok(None);
    }
    let (name, neighbour) = (decoded(path), beside(page, "a.md"));
    let near = if path.is_empty() { page.to_owned() } else { beside(page, &name) };
    let file = file_of(vault, page, &name, &near)?;
    let is_as_written = path.is_empty()
        || path.starts_with('/') && file == near
        || (published(&file) == near && published(&neighbour) == neighbour);
    // Obsidian names a heading by its text.
    let place = decoded(place);
    let is_text = place.contains(|c: char| c.is_uppercase() || " ^".contains(c))
        && !place.contains(['=', '~']);
    let id = if is_text && extension(&file) == "md" { vault.place(&file, &place) } else { None };
    let place = match id.filter(|id| *id != place) {
        Some(id) => format!("#{id}"),
        None if is_text && place.contains([' ', '^']) && extension(&file) == "md" => {
            return Err("names a heading that the page does not have");
        }
        None if is_as_written => return Ok(None),
        None => target[path.len() + query.len()..].to_owned(),
    };
    Ok(Some(format!(
        "{}{query}{place}",
        if path.is_empty() { String::new() } else { address(page, &file) }
    )))
}

/// Returns the file that a link names: the one `near` the page, or else the one that an editor would find.
fn file_of(vault: &Vault<'_>, page: &str, name: &str, near: &str) -> Result<String, &'static str> {
    let from_root = near.trim_start_matches('/');
    let is_page = extension(near) == "md";
    let is_there = match is_page {
        true => vault.lists(from_root) || vault.lists(&from_root.replace("index.md", "README.md")),
        // The build makes other files, such as the deck.
        false if !is_picture(near) => vault.has(from_root) || !is_elsewhere(vault, page, name),
        false => vault.has(from_root),
    };
    if is_there {
        return Ok(near.to_owned());
    }
    // Typora writes whole paths from the author's disk, with backslashes on Windows.
    let name = name.replace('\\', "/");
    let is_absolute = name.starts_with('/') || name.contains(':');
    let bare = name.rsplit('/').next().filter(|_| is_absolute);
    match vault.find(page, &name).or_else(|| vault.find(page, bare?)) {
        Some(file) if !is_page || vault.lists(file) => Ok(file.to_owned()),
        found => Err(missing(vault, found.unwrap_or_default())),
    }
}

/// Returns whether an editor would find an attachment in another folder, or with its accents saved in another way.
fn is_elsewhere(vault: &Vault<'_>, page: &str, name: &str) -> bool {
    vault.find(page, name).is_some_and(|file| !["md", "html"].contains(&&*extension(file)))
}

/// The ends of the warnings of links without a target.
pub(crate) const NOWHERE: &str = "leads nowhere";
pub(crate) const NOT_LISTED: &str = "leads to a page that SUMMARY.md does not list";

pub(super) fn missing(vault: &Vault<'_>, file: &str) -> &'static str {
    if vault.has(file) { NOT_LISTED } else { NOWHERE }
}

/// Returns the files that the words of a line on `page` name: pictures in whatever syntax, and any file in a directive.
pub(crate) fn files_in<'a>(
    vault: &'a Vault<'_>,
    page: &'a str,
    line: &'a str,
) -> impl Iterator<Item = String> {
    let words = line.split(|c: char| c.is_whitespace() || "()[]{}<>\"'|=#".contains(c));
    let found =
        |word: &str| Some(vault.find(page, decoded(word).trim_start_matches("src/"))?.to_owned());
    // A directive's file may have blanks in its name, with or without quotes.
    let directive =
        line.split_once("{{#").and_then(|(_, rest)| rest.split("}}").next()?.split_once(' '));
    let names =
        directive.into_iter().flat_map(|(_, words)| words.split(['"', '\''])).map(str::trim);
    let words = words.filter(move |word| directive.is_some() || is_picture(word));
    words.chain(names).filter(|word| word.contains('.')).filter_map(found)
}

/// Returns the attributes for a size such as `300` or `300x200`.
fn size_of(size: &str) -> Option<String> {
    match size.trim().split('x').map(str::parse::<u32>).collect::<Vec<_>>()[..] {
        [Ok(width)] => Some(format!(" width=\"{width}\"")),
        [Ok(width), Ok(height)] => Some(format!(" width=\"{width}\" height=\"{height}\"")),
        _ => None,
    }
}

/// Returns a picture whose `label` is a description, a size, or both.
pub(super) fn picture(address: &str, name: &str, label: &str) -> String {
    let (mut description, mut size) = (name, String::new());
    for part in label.split('|').map(str::trim).filter(|part| !part.is_empty()) {
        match size_of(part) {
            Some(attributes) => size = attributes,
            None => description = part,
        }
    }
    // A tag that is alone on its line would turn the following lines into HTML.
    format!("<span><img src=\"{address}\" alt=\"{}\"{size}></span>", literal(description))
}
