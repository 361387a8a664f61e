//! The syntax of other editors and generators that is not translated. It is shown as it was typed, and reported.

use std::ops::Range;

use notes::dialects::between_tags;
use pulldown_cmark::{CodeBlockKind, Event, Tag};

use super::{Edits, Parsed};

/// The languages of blocks that an editor or its plugins draw.
const DRAWN: [&str; 8] =
    ["dataview", "dataviewjs", "flow", "mermaid", "plantuml", "query", "sequence", "tikz"];

pub(super) fn report(parsed: &Parsed<'_>, draws_mermaid: bool, changes: &mut Edits) {
    for at in ['{', '=', ':', '$', '\\'].into_iter().flat_map(|sign| parsed.signs(sign)) {
        let (before, rest) = parsed.line_at(at);
        if let Some((found, advice)) =
            RULES.iter().find_map(|(rule, advice)| Some((rule(before, rest)?, advice)))
        {
            changes.warn(at, format!("`{found}` is shown as text: {advice}"));
        }
    }
    let mut checked = 0;
    for (event, range) in parsed.events {
        match event {
            Event::Start(Tag::CodeBlock(kind)) => {
                checked = range.end;
                if let CodeBlockKind::Fenced(info) = kind
                    && let Some(what) = of_block(info, draws_mermaid)
                {
                    changes.warn(range.start, what);
                }
            }
            Event::Start(Tag::HtmlBlock) => in_html(parsed.markdown, range.clone(), changes),
            Event::Text(_) if range.start >= checked => {
                let (before, rest) = parsed.line_at(range.start);
                checked = range.start + rest.len();
                boxes(parsed, range.start - before.len(), changes);
            }
            _ => {}
        }
    }
}

/// Reports bold text and wiki links in a block of HTML.
fn in_html(text: &str, block: Range<usize>, changes: &mut Edits) {
    if !["**", "[["].iter().any(|sign| text[block.clone()].contains(sign)) {
        return;
    }
    let prose = between_tags(text, block);
    // A question's Markdown is rendered later.
    let is_raw = |it: &&Range<usize>| {
        text[it.start..it.end].matches("**").count() > 1 && !text[it.end..].starts_with("</summary")
    };
    if let Some(raw) = prose.iter().find(is_raw) {
        let what = "this Markdown is shown as text, because it is in HTML: put an empty line after the tag";
        changes.warn(raw.start, what);
    }
    if let Some(raw) = prose.iter().find(|it| has_wiki_link(&text[it.start..it.end])) {
        let what = "this wiki link is shown as text, because it is in HTML: write <a href=\"…\"> or <img src=\"…\">";
        changes.warn(raw.start, what);
    }
}

/// Returns whether a text has `[[a name]]` outside backticks.
fn has_wiki_link(text: &str) -> bool {
    let starts = text.split('`').step_by(2).flat_map(|prose| prose.split("[[").skip(1));
    starts
        .filter_map(|rest| rest.split_once("]]"))
        .any(|(name, _)| name.len() > 2 && !name.contains(['[', ']']))
}

/// Reports a box in the line that begins at `start`. Its colons are escaped, or the first would begin a definition.
fn boxes(parsed: &Parsed<'_>, start: usize, changes: &mut Edits) {
    let (_, line) = parsed.line_at(start);
    let content = line.trim_start_matches([' ', '\t', '>']);
    let at = start + line.len() - content.len();
    if content.starts_with(":::") {
        changes.replace(at..at, "\\");
    }
    if foreign_box(line).is_some() && !content.starts_with(['[', '{']) {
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

/// A function that returns the foreign syntax with which the rest of a line begins, given the text before it.
type Rule = for<'a> fn(&str, &'a str) -> Option<&'a str>;

/// The rules for prose, each with its advice.
const RULES: [(Rule, &str); 5] = [
    (template, "mdBook has no such templates"),
    (attributes, "a picture takes only a size, as in `![label|100](picture.png)`"),
    (emoji, "type the emoji itself"),
    (
        |before, rest| (is_margin(before) && rest.trim_end() == "$$").then_some("$$"),
        "the formula has no matching `$$`, or has a heading or a backtick in it",
    ),
    (
        |_, rest| enclosed(rest, "\\begin{", "}"),
        "LaTeX works only in formulas, with `$$` around them",
    ),
];

fn is_margin(text: &str) -> bool {
    text.trim_matches([' ', '\t', '>']).is_empty()
}

/// Returns the start of a text from `open` to `close`, if it begins so.
fn enclosed<'a>(text: &'a str, open: &str, close: &str) -> Option<&'a str> {
    let length = text.strip_prefix(open)?.find(close)?;
    Some(&text[..open.len() + length + close.len()])
}

/// Jekyll's and Hugo's. Those of mdBook begin with `#`.
fn template<'a>(_: &str, rest: &'a str) -> Option<&'a str> {
    let forms = [("{%", "%}"), ("{{ ", "}}"), ("{{<", "}}")];
    let found = forms.iter().find_map(|(open, close)| enclosed(rest, open, close))?;
    (!found[2..].trim_start().starts_with('#')).then_some(found)
}

/// `{width=50%}` and `{: .class}` after a link, and `=100x` inside one.
fn attributes<'a>(before: &str, rest: &'a str) -> Option<&'a str> {
    let follows_link = || before.ends_with(')') && before.contains("](");
    let braces =
        enclosed(rest, "{", "}").filter(|it| it.contains(['=', '.', '#']) && !it.starts_with("{{"));
    let is_size = |it: &&str| it.bytes().all(|c| c.is_ascii_digit() || b"=x%p*)".contains(&c));
    let size = enclosed(rest, "=", ")").filter(|it| is_size(it) && before.contains("!["));
    braces
        .filter(|it| it.starts_with("{:") || follows_link())
        .or(size.map(|it| it.trim_end_matches(')')))
}

fn emoji<'a>(before: &str, rest: &'a str) -> Option<&'a str> {
    let found = enclosed(rest, ":", ":").filter(|_| before.is_empty() || before.ends_with(' '))?;
    let is_name =
        found.len() > 3 && found.bytes().all(|c| c.is_ascii_lowercase() || b"_:".contains(&c));
    (is_name && !rest[found.len()..].starts_with(char::is_alphanumeric)).then_some(found)
}
