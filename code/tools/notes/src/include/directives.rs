//! Finds the `{{#…}}` in a text that mdBook's own preprocessor replaces.

use std::ops::Range;

use super::Form;
use super::selection::Selection;

/// An instruction to mdBook.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Directive<'a> {
    /// From a backslash to the last `}}` of its line. Only the backslash is removed.
    Escaped,
    /// The title of the page, which leaves no text.
    Title(&'a str),
    File {
        path: String,
        form: Form<'a>,
    },
}

/// Returns the directives of a text with their places. Those of other preprocessors are left out.
pub(super) fn directives(text: &str) -> Vec<(Range<usize>, Directive<'_>)> {
    let (mut found, mut from) = (Vec::new(), 0);
    while let Some(start) = text[from..].find("{{").map(|offset| from + offset) {
        let rest = &text[start..];
        let is_escaped = text[..start].ends_with('\\') && rest.starts_with("{{#");
        let line = is_escaped.then(|| rest.lines().next()).flatten();
        if let Some(last) = line.and_then(|line| line.rfind("}}")) {
            from = start + last + 2;
            found.push((start - 1..from, Directive::Escaped));
        } else if let Some((name, arguments, after)) = parts(rest) {
            from = text.len() - after.len();
            found.extend(directive(name, arguments).map(|directive| (start..from, directive)));
        } else {
            from = start + 1;
        }
    }
    found
}

/// Splits `{{#name arguments}}after`.
fn parts(text: &str) -> Option<(&str, &str, &str)> {
    let text = text.strip_prefix("{{")?.trim_start().strip_prefix('#')?;
    let (name, rest) = text.split_at(text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_')?);
    let (arguments, after) = rest.strip_prefix(char::is_whitespace)?.split_once('}')?;
    (!name.is_empty() && !arguments.is_empty()).then_some((
        name,
        arguments,
        after.strip_prefix('}')?,
    ))
}

fn directive<'a>(name: &str, arguments: &'a str) -> Option<Directive<'a>> {
    if name == "title" {
        return Some(Directive::Title(arguments.trim()));
    }
    let is_playground = ["playground", "playpen"].contains(&name);
    let arguments = arguments.trim();
    let (path, rest) = quoted(arguments).or_else(|| {
        let is_end = |sign: char| sign.is_whitespace() || sign == ':' && !is_playground;
        let (path, rest) = arguments.split_at(arguments.find(is_end).unwrap_or(arguments.len()));
        (!arguments.is_empty()).then(|| (path.to_owned(), rest))
    })?;
    let part = rest.strip_prefix(':').and_then(|part| part.split(char::is_whitespace).next());
    let selection = Selection::parse(part.unwrap_or_default());
    let form = match name {
        "include" => Form::Plain(selection),
        "rustdoc_include" => Form::Rustdoc(selection),
        _ if is_playground => Form::Playground(rest.split_whitespace().collect()),
        _ => return None,
    };
    Some(Directive::File { path, form })
}

/// Splits `"a path" rest`. Between the quotes, a backslash makes the next character a part of the path.
fn quoted(text: &str) -> Option<(String, &str)> {
    let mut signs = text.strip_prefix('"')?.chars();
    let mut path = String::new();
    loop {
        match signs.next()? {
            '"' => return Some((path, signs.as_str().trim_start())),
            '\\' => path.push(signs.next()?),
            sign => path.push(sign),
        }
    }
}
