//! The syntax of other editors and generators that is not translated. It is shown as it was typed, and reported.

use notes::dialects::between_tags;
use pulldown_cmark::{CodeBlockKind, Event, Tag};

use super::{Changes, Parsed};

/// The languages of blocks that an editor or its plugins draw.
const DRAWN: [&str; 8] =
    ["dataview", "dataviewjs", "flow", "mermaid", "plantuml", "query", "sequence", "tikz"];

pub(super) fn report(parsed: &Parsed<'_>, draws_mermaid: bool, changes: &mut Changes) {
    for at in ['{', '=', ':', '$', '[', '\\'].into_iter().flat_map(|sign| parsed.signs(sign)) {
        let (before, rest) = parsed.line_at(at);
        if let Some(what) = in_prose(before, rest) {
            changes.warn(at, what);
        }
    }
    let mut checked = 0;
    for (event, range) in &parsed.events {
        match event {
            Event::Start(Tag::CodeBlock(kind)) => {
                checked = range.end;
                if let CodeBlockKind::Fenced(info) = kind
                    && let Some(what) = of_block(info, draws_mermaid)
                {
                    changes.warn(range.start, what);
                }
            }
            Event::Start(Tag::HtmlBlock) if parsed.markdown[range.clone()].contains("**") => {
                let mut prose = between_tags(parsed.markdown, range.clone()).into_iter();
                // A question's Markdown is rendered later.
                let is_raw = |text: &str| text.matches("**").count() > 1;
                let is_summary = |end: usize| parsed.markdown[end..].starts_with("</summary");
                if let Some(raw) =
                    prose.find(|it| is_raw(&parsed.markdown[it.clone()]) && !is_summary(it.end))
                {
                    let what = "this Markdown is shown as text, because it is in HTML: put an empty line after the tag";
                    changes.warn(raw.start, what);
                }
            }
            Event::Text(_) if range.start >= checked => {
                let (before, rest) = parsed.line_at(range.start);
                checked = range.start + rest.len();
                boxes(parsed, range.start - before.len(), changes);
            }
            _ => {}
        }
    }
}

/// Reports a box in the line that begins at `start`. Its colons are escaped, or the first would begin a definition.
fn boxes(parsed: &Parsed<'_>, start: usize, changes: &mut Changes) {
    let (_, line) = parsed.line_at(start);
    let content = line.trim_start_matches([' ', '\t', '>']);
    let at = start + line.len() - content.len();
    if content.starts_with(":::") {
        changes.edit(at..at, "\\");
    }
    if foreign_box(line).is_some() && !content.starts_with("[!") {
        let what = format!(
            "the box `{}` is shown as text: write a callout, as in `> [!info] Title`",
            content.trim_end()
        );
        changes.warn(at, what);
    }
}

/// Returns the kind and the title of the box that a line opens in the manner of HackMD, MkDocs, Hugo or GitBook, or
/// of a callout that is none because it does not begin a quotation.
pub(crate) fn foreign_box(line: &str) -> Option<&str> {
    let line = line.trim_start_matches([' ', '\t', '>', '\\']);
    let rest = [":::", "!!! ", "??? ", "???+ ", "[!", "{{<", "{{%", "{%"]
        .iter()
        .find_map(|it| line.strip_prefix(it))?;
    let rest = rest.trim_start_matches([':', ' ', '{', '.']);
    (rest.starts_with(|c: char| c.is_ascii_lowercase())
        || (line.starts_with([':', '[']) && !rest.trim().is_empty()))
    .then_some(rest)
}

fn of_block(info: &str, draws_mermaid: bool) -> Option<String> {
    let language = info.split([',', ' ']).next()?.to_lowercase();
    let advice = match &*language {
        "mermaid" if draws_mermaid => return None,
        "mermaid" => {
            ": mdbook-mermaid can draw it, and a `spacetime` block reads its sequence diagrams"
        }
        _ => "",
    };
    (DRAWN.contains(&&*language) || language.starts_with("ad-"))
        .then(|| format!("this `{language}` block is shown as code{advice}"))
}

/// Returns a message if foreign syntax begins the `rest` of a line.
fn in_prose(before: &str, rest: &str) -> Option<String> {
    let through = |end: &str| rest[1..].find(end).map(|at| &rest[..1 + at + end.len()]);
    let is_first = before.trim_matches([' ', '\t', '>']).is_empty();
    let (found, advice) = if rest.starts_with("{%")
        || rest.starts_with("{{ ")
        || rest.starts_with("{{<")
    {
        let found = through(if rest.starts_with("{%") { "%}" } else { "}}" })?;
        let is_ours =
            found[2..].trim_start().starts_with('#') || (is_first && foreign_box(rest).is_some());
        (Some(found).filter(|_| !is_ours)?, "mdBook has no such templates")
    } else if rest.starts_with("{:")
        || (rest.starts_with('{') && before.ends_with(')') && before.contains("]("))
    {
        (through("}").filter(|it| it.contains(['=', '.', '#']) && !it.starts_with("{{"))?, SIZE)
    } else if rest.starts_with('=') && before.ends_with(' ') && before.contains("![") {
        let size = through(")")?.trim_end_matches(')');
        (
            Some(size)
                .filter(|it| it[1..].chars().all(|c| c.is_ascii_digit() || "x%p*".contains(c)))?,
            SIZE,
        )
    } else if rest.starts_with(':') && (before.is_empty() || before.ends_with(' ')) {
        let found = through(":")
            .filter(|it| it.len() > 3 && !rest[it.len()..].starts_with(char::is_alphanumeric))?;
        let is_name = found[1..found.len() - 1].chars().all(|c| c.is_ascii_lowercase() || c == '_');
        (Some(found).filter(|_| is_name)?, "type the emoji itself")
    } else if rest.starts_with("$$") && is_first && rest.trim_end() == "$$" {
        ("$$", "the formula has no matching `$$`, or has a heading or a backtick in it")
    } else if rest.starts_with("\\begin{") {
        (through("}")?, "put `$$` around the formula")
    } else if rest.starts_with("[!") && is_first && !before.contains('>') {
        (through("]")?, "a callout begins with `>`")
    } else {
        return None;
    };
    Some(format!("`{found}` is shown as text: {advice}"))
}

const SIZE: &str = "a picture takes only a size, as in `![label|100](picture.png)`";
