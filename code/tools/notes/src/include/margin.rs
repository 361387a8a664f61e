//! The start of a line that is repeated before each further line of an include, so that these stay in their list or quotation.

/// The marks that hide a line of code or make it a comment. Each included line needs them as well.
const LINE_MARKS: [&str; 4] = ["#", "//", "///", "//!"];

/// Returns the margin for an include that follows this text in its line. A bullet becomes blanks, because a second one
/// would begin another item. Prose is not repeated.
pub(super) fn after(before: &str) -> String {
    let mut margin = String::new();
    let mut rest = before;
    loop {
        let text = rest.trim_start_matches([' ', '\t', '>']);
        margin += &rest[..rest.len() - text.len()];
        rest = text;
        let Some(after_bullet) = without_bullet(rest) else { break };
        margin += &" ".repeat(rest.len() - after_bullet.len());
        rest = after_bullet;
    }
    if LINE_MARKS.contains(&rest.trim_end()) {
        margin += rest;
    }
    margin
}

/// Returns the text after the bullet or the number with which it begins an item of a list, if it does.
fn without_bullet(text: &str) -> Option<&str> {
    let after_number = text.trim_start_matches(|sign: char| sign.is_ascii_digit());
    let signs: &[char] = if after_number == text { &['-', '*', '+'] } else { &['.', ')'] };
    after_number.strip_prefix(signs).filter(|rest| rest.starts_with([' ', '\t']))
}
