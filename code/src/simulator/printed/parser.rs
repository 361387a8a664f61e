//! The parser of `{:?}` output. It reads the text once, without backtracking.

use super::{Form, Printed};
use std::fmt;

/// Greatest depth of nested brackets. Deeper values are refused, so that no text can overflow the stack.
pub const MAX_DEPTH: usize = 60;

/// The reason why a text cannot be parsed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// Offset in the text, in bytes.
    pub at: usize,
    /// Description of what should be there.
    pub expected: &'static str,
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "expected {} at byte {}", self.expected, self.at)
    }
}

impl std::error::Error for ParseError {}

impl<'a> Printed<'a> {
    /// Parses one value. Fails if brackets or quotes are not balanced, or are nested deeper than [`MAX_DEPTH`].
    pub fn parse(text: &'a str) -> Result<Self, ParseError> {
        let mut parser = Parser { text, at: 0 };
        let value = parser.value(0, false)?;
        if parser.peek().is_some() { parser.fail("the end") } else { Ok(value) }
    }
}

/// A position in a text. All marks are ASCII, so the parser can step through bytes.
struct Parser<'a> {
    text: &'a str,
    at: usize,
}

type Parsed<T> = Result<T, ParseError>;

impl<'a> Parser<'a> {
    /// Reads up to the next comma or closing bracket, and for a possible key also up to the next colon.
    fn value(&mut self, depth: usize, is_key: bool) -> Parsed<Printed<'a>> {
        self.peek();
        let start = self.at;
        let mut value = self.item(depth)?;
        loop {
            value.text = &self.text[start..self.at];
            match self.peek() {
                None | Some(b',' | b')' | b']' | b'}') => return Ok(value),
                Some(b':') if is_key => return Ok(value),
                Some(b':') => self.at += 1,
                _ => _ = self.item(depth)?,
            }
            (value.name, value.form, value.parts) = ("", Form::Other, Vec::new());
        }
    }

    /// Reads a quoted text, or a word and the brackets after it.
    fn item(&mut self, depth: usize) -> Parsed<Printed<'a>> {
        let mut item = Printed { text: "", key: "", name: "", form: Form::Word, parts: Vec::new() };
        let start = self.at;
        if let Some(quote @ (b'"' | b'\'')) = self.byte(0) {
            self.at += 1;
            while self.byte(0) != Some(quote) {
                let Some(byte) = self.byte(0) else { return self.fail("a closing quote") };
                self.at += 1 + usize::from(byte == b'\\' && self.byte(1).is_some());
            }
            self.at += 1;
            return Ok(Printed { form: Form::Quoted, ..item });
        }
        while self.byte(0).is_some_and(|byte| !ends_word(byte)) {
            self.at += 1;
        }
        item.name = &self.text[start..self.at];
        self.at += usize::from(self.byte(0) == Some(b' ') && self.byte(1) == Some(b'{'));
        let (form, close) = match self.byte(0) {
            Some(b'(') => (Form::Tuple, b')'),
            Some(b'{') => (Form::Braces, b'}'),
            Some(b'[') if self.at == start => (Form::List, b']'),
            _ if self.at == start => return self.fail("a value"),
            _ => return Ok(item),
        };
        Ok(Printed { form, parts: self.parts(close, depth + 1)?, ..item })
    }

    /// Reads from an opening bracket to the closing one.
    fn parts(&mut self, close: u8, depth: usize) -> Parsed<Vec<Printed<'a>>> {
        if depth > MAX_DEPTH {
            return self.fail("fewer nested brackets");
        }
        self.at += 1;
        let mut parts = Vec::new();
        while !self.eat(close) {
            let mut part = self.value(depth, close == b'}')?;
            if self.eat(b':') {
                part = Printed { key: part.text, ..self.value(depth, false)? };
            }
            parts.push(part);
            if !self.eat(b',') && self.peek() != Some(close) {
                return self.fail("a comma or the closing bracket");
            }
        }
        Ok(parts)
    }

    fn byte(&self, ahead: usize) -> Option<u8> {
        self.text.as_bytes().get(self.at + ahead).copied()
    }

    /// Skips blanks, and returns the next byte.
    fn peek(&mut self) -> Option<u8> {
        while self.byte(0)? <= b' ' {
            self.at += 1;
        }
        self.byte(0)
    }

    fn eat(&mut self, wanted: u8) -> bool {
        let is_there = self.peek() == Some(wanted);
        self.at += usize::from(is_there);
        is_there
    }

    fn fail<T>(&self, expected: &'static str) -> Parsed<T> {
        Err(ParseError { at: self.at, expected })
    }
}

fn ends_word(byte: u8) -> bool {
    matches!(byte, 0..=b' ' | b'(' | b')' | b'[' | b']' | b'{' | b'}' | b',' | b':' | b'"')
}

/// Returns the content of a quoted text, or `None` if a `\u{…}` in it names no character.
pub(super) fn unquote(quoted: &str) -> Option<String> {
    let (mut content, mut chars) = (String::new(), quoted[1..quoted.len() - 1].chars());
    while let Some(c) = chars.next() {
        content.push(match (c, if c == '\\' { chars.next() } else { None }) {
            (_, Some('n')) => '\n',
            (_, Some('r')) => '\r',
            (_, Some('t')) => '\t',
            (_, Some('0')) => '\0',
            (_, Some('u')) => {
                let (digits, rest) = chars.as_str().strip_prefix('{')?.split_once('}')?;
                chars = rest.chars();
                char::from_u32(u32::from_str_radix(digits, 16).ok()?)?
            }
            (c, None) | (_, Some(c)) => c,
        });
    }
    Some(content)
}
