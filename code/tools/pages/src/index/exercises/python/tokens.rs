//! Splits Python into statements. Its own `ast` would be exact, but a build must decide what is public without Python.

/// A part of a statement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Token<'a> {
    /// A name, a keyword or a number.
    Word(&'a str),
    /// The text between the quotes of a string, with its escapes as they are.
    Text(&'a str),
    Mark(char),
}

/// A logical line, or a part of one between semicolons.
#[derive(Debug, Default)]
pub(super) struct Statement<'a> {
    pub(super) is_indented: bool,
    pub(super) tokens: Vec<Token<'a>>,
}

/// Returns the statements of a text without its comments. A mistake in the text spoils only the statement that has it.
pub(super) fn statements(text: &str) -> Vec<Statement<'_>> {
    let mut statements = vec![Statement::default()];
    let mut open_brackets = 0_usize;
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let (token, length) = first_token(rest, first);
        rest = &rest[length..];
        let Some(current) = statements.last_mut() else { break };
        match token {
            Some(Token::Mark('\n')) if open_brackets > 0 => {}
            Some(Token::Mark('\n')) => {
                let is_indented = rest.starts_with([' ', '\t']);
                statements.push(Statement { is_indented, tokens: Vec::new() });
            }
            Some(Token::Mark(';')) => {
                let is_indented = current.is_indented;
                statements.push(Statement { is_indented, tokens: Vec::new() });
            }
            Some(token) => {
                open_brackets = match token {
                    Token::Mark('(' | '[' | '{') => open_brackets + 1,
                    Token::Mark(')' | ']' | '}') => open_brackets.saturating_sub(1),
                    // No bracket can be open here.
                    Token::Word("import") => 0,
                    _ => open_brackets,
                };
                current.tokens.push(token);
            }
            None => {}
        }
    }
    statements.retain(|statement| !statement.tokens.is_empty());
    statements
}

/// Returns the token with which a text begins, if that is neither blank nor a comment, and its length.
fn first_token(text: &str, first: char) -> (Option<Token<'_>>, usize) {
    let is_in_word = |sign: char| sign.is_alphanumeric() || sign == '_';
    let until = |end: &dyn Fn(char) -> bool| text.find(end).unwrap_or(text.len());
    match first {
        '#' => (None, until(&|sign| sign == '\n')),
        '\\' => (
            None,
            ["\\\r\n", "\\\n"]
                .iter()
                .find(|end| text.starts_with(**end))
                .map_or(1, |end| end.len()),
        ),
        '"' | '\'' => string(text),
        '\n' => (Some(Token::Mark(first)), 1),
        _ if first.is_whitespace() => (None, first.len_utf8()),
        _ if is_in_word(first) => {
            let length = until(&|sign| !is_in_word(sign));
            (Some(Token::Word(&text[..length])), length)
        }
        _ => (Some(Token::Mark(first)), first.len_utf8()),
    }
}

/// Reads the string with which a text begins. One in single quotes ends with its line at the latest.
fn string(text: &str) -> (Option<Token<'_>>, usize) {
    let is_long = text.starts_with("\"\"\"") || text.starts_with("'''");
    let (quote, content) = text.split_at(if is_long { 3 } else { 1 });
    let mut signs = content.char_indices();
    while let Some((at, sign)) = signs.next() {
        if sign == '\\' {
            signs.next();
        } else if content[at..].starts_with(quote) {
            return (Some(Token::Text(&content[..at])), at + 2 * quote.len());
        } else if sign == '\n' && !is_long {
            return (None, at + quote.len());
        }
    }
    (None, text.len())
}
