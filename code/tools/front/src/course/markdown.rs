//! As much of Markdown as the outline of the course needs: the lines outside code, and headings.
//!
//! Every command waits for this package, and mdBook's parser would take seconds to compile. A test
//! of the package `book` compares the two.

use percent_encoding::percent_decode_str;

/// Heading of a page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Heading {
    /// Line of its text, counted from 1.
    pub line: usize,
    pub level: usize,
    /// Its Markdown, without the attributes.
    pub text: String,
    /// The words between the braces at its end: `#exercise-4`, `.code`.
    pub attributes: Vec<String>,
}

/// Returns the lines outside fenced code, with their numbers. Lines in comments are included.
pub fn outside_code(text: &str) -> Vec<(usize, &str)> {
    classified(text).into_iter().map(|(number, line, _)| (number, line)).collect()
}

/// Returns the lines outside fenced code and comments, with their numbers.
pub(crate) fn prose(text: &str) -> Vec<(usize, &str)> {
    let shown = classified(text).into_iter().filter(|(.., is_raw)| !is_raw);
    shown.map(|(number, line, _)| (number, line)).collect()
}

/// Returns the number of lines of a page's front matter, which begins with a key of YAML or TOML.
pub fn front_matter(text: &str) -> usize {
    let mut lines = text.lines().map(str::trim_end);
    let Some(rule @ ("---" | "+++")) = lines.next() else { return 0 };
    let Some(length) = lines.clone().position(|line| line == rule || line == "...") else {
        return 0;
    };
    let has_key = |line: &str| {
        line.split_once([':', '='])
            .is_some_and(|(key, _)| key.split_whitespace().count() < 4 && !key.contains('*'))
    };
    let mut lines = lines.take(length).filter(|line| !line.is_empty());
    let is_data = lines.clone().find(|line| !line.starts_with('#')).map_or(length == 0, has_key)
        && lines.all(|line| line.contains([':', '=']) || !line.starts_with(char::is_alphabetic));
    if is_data && !begins_with_a_rule(text) { length + 2 } else { 0 }
}

/// Returns whether the first `---` of a page is a rule between slides: an empty line follows it, and then a heading or a list.
pub fn begins_with_a_rule(text: &str) -> bool {
    let mut lines = text.lines().skip(1).map(str::trim_end);
    lines.next() == Some("")
        && lines.find(|it| !it.is_empty()).is_some_and(|it| it.starts_with(['#', '-', '*']))
}

/// Starts and ends of the blocks in which Markdown is not parsed.
const RAW: [(&str, &str); 4] =
    [("<!--", "-->"), ("<script", "</script>"), ("<style", "</style>"), ("<pre", "</pre>")];

/// Returns the lines outside fenced code: number, text, and whether the line is in a raw block.
fn classified(text: &str) -> Vec<(usize, &str, bool)> {
    let mut lines = Vec::new();
    // The opening fence, and the end of the open raw block.
    let (mut fence, mut raw): (Option<&str>, Option<&str>) = (None, None);
    // The column at which the text of the open list item begins.
    let mut margin = 0;
    for (number, line) in (1..).zip(text.lines()).skip(front_matter(text)) {
        let mut content = line.trim_start();
        let column = column_of(content, line);
        if column < margin && !content.is_empty() {
            (fence, margin) = (None, if column < 2 { 0 } else { column });
        }
        let is_indented = column > margin + 3;
        if let Some(open) = fence {
            let is_bare = content.trim_start_matches(&open[..1]).trim().is_empty();
            fence = fence.filter(|_| is_indented || !is_bare || !content.starts_with(open));
            continue;
        }
        if raw.is_none() && !is_indented {
            if let Some(item) = list_item(content) {
                content = item.trim_start();
                margin = column_of(content, line);
            }
            fence = opening_fence(content);
            raw = RAW.iter().find(|(open, _)| content.starts_with(open)).map(|(_, end)| *end);
        }
        if fence.is_none() {
            lines.push((number, line, raw.is_some()));
        }
        raw = raw.filter(|end| !line.contains(end));
    }
    lines
}

/// Returns the column at which the `rest` of a line begins.
fn column_of(rest: &str, line: &str) -> usize {
    let next = |column: usize, c| if c == '\t' { column / 4 * 4 + 4 } else { column + 1 };
    line[..line.len() - rest.len()].chars().fold(0, next)
}

/// Returns the fence with which a text opens a block of code.
fn opening_fence(text: &str) -> Option<&str> {
    let sign = text.chars().next().filter(|sign| matches!(sign, '`' | '~'))?;
    let info = text.trim_start_matches(sign);
    let fence = &text[..text.len() - info.len()];
    (fence.len() >= 3 && !(sign == '`' && info.contains('`'))).then_some(fence)
}

/// Returns the text after the bullet or the number of a list item.
pub(super) fn list_item(line: &str) -> Option<&str> {
    let line = line.trim_start();
    let after_digits = line.trim_start_matches(|c: char| c.is_ascii_digit());
    let rest = if after_digits.len() < line.len() {
        after_digits.strip_prefix(['.', ')'])
    } else {
        line.strip_prefix(['-', '*', '+'])
    };
    rest?.strip_prefix([' ', '\t'])
}

/// Returns the headings of a page, except those in quotations and those that are indented in lists.
pub fn headings(text: &str) -> Vec<Heading> {
    let lines = prose(text);
    let heading = |(i, &(line, text)): (usize, &(usize, &str))| {
        let content = text.trim_start_matches(' ');
        if text.len() - content.len() > 3 || content.starts_with('\t') {
            return None;
        }
        let next = lines.get(i + 1).filter(|next| next.0 == line + 1).map_or("", |next| next.1);
        let (level, text) = with_hashes(content).or_else(|| underlined(content, next))?;
        let braces = text.strip_suffix('}').and_then(|text| text.rsplit_once('{'));
        let (text, attributes) = braces.unwrap_or((text, ""));
        let attributes = attributes.split_whitespace().map(str::to_owned).collect();
        let closed = text.trim_end().trim_end_matches('#');
        let text = if closed.ends_with([' ', '\t']) { closed } else { text };
        Some(Heading { line, level, text: text.trim().to_owned(), attributes })
    };
    lines.iter().enumerate().filter_map(heading).collect()
}

fn with_hashes(line: &str) -> Option<(usize, &str)> {
    let text = line.trim_start_matches('#');
    let level = line.len() - text.len();
    ((1..=6).contains(&level) && text.starts_with([' ', '\t'])).then(|| (level, text.trim()))
}

fn underlined<'a>(line: &'a str, next: &str) -> Option<(usize, &'a str)> {
    let is_line_of = |text: &str, sign| !text.is_empty() && text.chars().all(|c| c == sign);
    let level = ['=', '-'].into_iter().position(|sign| is_line_of(next.trim(), sign))?;
    let is_text = line.contains(char::is_alphanumeric) && !line.starts_with(['<', '>']);
    (is_text && list_item(line).is_none()).then(|| (level + 1, line.trim()))
}

/// Returns inline Markdown as plain text: without backticks, asterisks in pairs, and escapes.
pub fn plain(markdown: &str) -> String {
    let has_pairs = markdown.matches('*').count().is_multiple_of(2);
    let (mut text, mut in_code) = (String::new(), false);
    let mut rest = markdown.chars().peekable();
    while let Some(c) = rest.next() {
        match c {
            '`' => in_code = !in_code,
            '*' if has_pairs && !in_code => {}
            '\\' if !in_code => text.push(rest.next_if(char::is_ascii_punctuation).unwrap_or(c)),
            _ => text.push(c),
        }
    }
    text
}

/// Decodes the `%20` and similar escapes of an address.
pub fn decoded(address: &str) -> String {
    percent_decode_str(address).decode_utf8_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headings_in_code_and_comments_do_not_count() {
        let text = "# One #\r\n\n````md\n```\n# No\n```\n````\n<!--\n# No\n```\n-->\n\
                    - ```\n  # No\n  ```\n\n    # No\n\nTwo {#b .c}\n---\n```x``` y\n##\tC#  \n";
        let found = headings(text);
        let texts: Vec<_> = found.iter().map(|it| (it.line, it.level, &*it.text)).collect();
        assert_eq!(texts, [(1, 1, "One"), (18, 2, "Two"), (21, 2, "C#")]);
        assert_eq!(found[1].attributes, ["#b", ".c"]);
    }

    #[test]
    fn markup_and_escapes_are_removed() {
        assert_eq!(plain("A *big* `a*b*` \\[x\\]"), "A big a*b* [x]");
        assert_eq!(plain("A* search"), "A* search");
        assert_eq!(decoded("my%20%C3%BC 100%.md"), "my ü 100%.md");
    }
}
