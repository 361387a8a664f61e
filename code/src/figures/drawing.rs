//! Shared parts of all pictures: colours, text widths and escaping.

/// Styles of all elements of a picture. `runs.css` has the same rules for pages.
pub const CSS: &str = include_str!("svg/looks.css");

/// Colours of standalone pictures.
pub(crate) const COLOURS: &str = include_str!("svg/colours.css");

/// Returns the width of a text at 13 pixels in the widest of the common sans-serif fonts, rounded up. For several
/// lines, it is that of the widest.
pub fn text_width(text: &str) -> i32 {
    text.lines().map(|line| (line.chars().map(tenths).sum::<i32>() + 9) / 10).max().unwrap_or(0)
}

/// Returns the width of a character in tenths of a pixel, as measured in Open Sans, DejaVu Sans and Liberation Sans.
fn tenths(c: char) -> i32 {
    match c {
        'i' | 'j' | 'l' | '\'' | '.' | ',' | ':' | ';' => 46,
        ' ' | 'I' | 'f' | 'r' | 't' | '(' | ')' | '[' | ']' | '/' | '-' | '!' => 58,
        'm' | 'w' | 'M' | 'W' | '@' | '%' | '…' | '—' => 133,
        'A'..='Z' | '+' | '=' | '<' | '>' | '#' | '&' | '~' | '^' | '×' => 110,
        c if c.is_ascii() => 84,
        '–' | '·' | 'à'..='ÿ' => 88,
        '\u{300}'..='\u{36f}' | '\u{200b}'..='\u{200f}' => 0,
        _ => 140,
    }
}

/// Escapes the characters with a meaning in HTML and SVG. Replaces line breaks and control characters by blanks,
/// because they would break the surrounding Markdown or are not valid XML.
pub fn escape(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => safe += "&amp;",
            '<' => safe += "&lt;",
            '>' => safe += "&gt;",
            '"' => safe += "&quot;",
            '\'' => safe += "&#39;",
            '\u{fffe}' | '\u{ffff}' => safe.push(' '),
            c if c.is_control() => safe.push(' '),
            c => safe.push(c),
        }
    }
    safe
}

/// Replaces all characters that are not valid in HTML ids, CSS selectors or addresses.
pub(crate) fn identifier(id: &str) -> String {
    let safe = |c: char| if c.is_ascii_alphanumeric() || c == '-' || c == '_' { c } else { '-' };
    let name: String = id.chars().map(safe).collect();
    if name.starts_with(|c: char| c.is_ascii_alphabetic()) { name } else { format!("run-{name}") }
}
