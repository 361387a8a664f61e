//! Reader for EDN, the data notation of Clojure, and for JSON, which is similar.

use super::{DEPTH, Datum, FormatError, VALUES, atoms, json, line_of};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Notation {
    Edn,
    Json,
}

/// Returns the only value in `text`, which is EDN. An error names `line`.
pub(super) fn datum_of(text: &str, line: u64) -> Result<Datum, FormatError> {
    let mut reader = Reader::new(text, line, Notation::Edn);
    let datum = reader.datum();
    match (datum, reader.peek()) {
        (Ok(datum), Ok(None)) => Ok(datum),
        (Err(error), _) | (_, Err(error)) => Err(FormatError::new(line, error.reason)),
        (Ok(_), Ok(Some(_))) => {
            Err(FormatError::new(line, "there is more than one value in one text of EDN"))
        }
    }
}

/// Returns whether the character separates values. Concatenated files have byte order marks inside.
pub(super) fn is_blank(c: char) -> bool {
    c.is_whitespace() || c == '\u{feff}'
}

/// Reads a text from left to right.
pub(super) struct Reader<'a> {
    text: &'a str,
    notation: Notation,
    /// Whether a string of JSON is a text even if it begins with a colon.
    pub(super) is_literal: bool,
    at: usize,
    /// The line of the file that contains the byte `counted`.
    line: u64,
    counted: usize,
    depth: u32,
    /// Number of values that were read and kept.
    values: u64,
}

type Read<T> = Result<T, FormatError>;

impl<'a> Reader<'a> {
    /// Creates a reader for `text`, whose first line is line `line` of its file.
    pub(super) fn new(text: &'a str, line: u64, notation: Notation) -> Self {
        Reader { text, notation, is_literal: false, at: 0, line, counted: 0, depth: 0, values: 0 }
    }

    /// Starts to count values from 0, because the reader no longer keeps the earlier ones.
    pub(super) fn begin(&mut self) {
        self.values = 0;
    }

    /// Returns the position of the next byte.
    pub(super) fn byte(&self) -> usize {
        self.at
    }

    /// Continues at this byte, which is in this line.
    pub(super) fn go_to(&mut self, byte: usize, line: u64) {
        (self.at, self.counted, self.line) = (byte, byte, line);
    }

    /// Returns the line of the next byte.
    pub(super) fn line(&mut self) -> u64 {
        self.line += line_of(&self.text.as_bytes()[self.counted..], self.at - self.counted) - 1;
        self.counted = self.at;
        self.line
    }

    /// Returns an error at the next byte.
    pub(super) fn error<T>(&mut self, reason: impl Into<String>) -> Read<T> {
        let line = self.line();
        Err(FormatError::new(line, reason))
    }

    /// Skips blanks and comments, and returns the next byte; `None` at the end.
    pub(super) fn peek(&mut self) -> Read<Option<u8>> {
        loop {
            let rest = self.rest();
            let is_json = self.notation == Notation::Json;
            match rest.bytes().next() {
                Some(b' ' | b',' | b'\n' | b'\r' | b'\t') => self.at += 1,
                Some(b':') if is_json => self.at += 1,
                Some(b';') => self.at += rest.find('\n').unwrap_or(rest.len()),
                // JSON has no comments, but people write them.
                Some(b'#' | b'/') if is_json => match rest.strip_prefix("/*") {
                    Some(comment) => {
                        self.at += 2 + comment.find("*/").map_or(comment.len(), |end| end + 2);
                    }
                    None => self.at += rest.find('\n').unwrap_or(rest.len()),
                },
                Some(b'#') if rest.starts_with("#_") => {
                    self.at += 2;
                    self.nested(Self::skip)?;
                }
                Some(first @ b'!'..=b'~') => return Ok(Some(first)),
                first => match rest.chars().next().filter(|c| is_blank(*c)) {
                    Some(blank) => self.at += blank.len_utf8(),
                    None => return Ok(first),
                },
            }
        }
    }

    /// Skips an opening bracket if the next form begins with it, and returns whether it does.
    pub(super) fn opens(&mut self, bracket: u8) -> Read<bool> {
        while self.tag()?.is_some() {}
        let found = self.peek()? == Some(bracket);
        self.at += usize::from(found);
        Ok(found)
    }

    /// Skips the closing bracket if it is next, and returns whether it was. Fails at another
    /// closing bracket and at the end of the text.
    pub(super) fn closes(&mut self, bracket: u8) -> Read<bool> {
        let wanted = char::from(bracket);
        match self.peek()? {
            None => self.error(format!("the text ends where a `{wanted}` should follow")),
            Some(byte @ (b']' | b')' | b'}')) if byte != bracket => {
                self.error(format!("`{}` where `{wanted}` should be", char::from(byte)))
            }
            Some(byte) => {
                self.at += usize::from(byte == bracket);
                Ok(byte == bracket)
            }
        }
    }

    /// Skips the next form.
    pub(super) fn skip(&mut self) -> Read<()> {
        self.passing().map(drop)
    }

    /// Returns the next form, which the caller does not keep and which therefore does not count.
    pub(super) fn passing(&mut self) -> Read<Datum> {
        let kept = self.values;
        let datum = self.datum();
        self.values = kept;
        datum
    }

    /// Returns the next form.
    pub(super) fn datum(&mut self) -> Read<Datum> {
        self.values += 1;
        if self.values > VALUES {
            return self.error(format!(
                "there are more than {VALUES} values, which is the most that this program keeps: split the history, for example by key"
            ));
        }
        if let Some(tag) = self.tag()? {
            return Ok(self.nested(Self::datum)?.tagged(tag));
        }
        match self.peek()? {
            Some(b'[') => self.sequence("[", b']').map(Datum::List),
            Some(b'(') => self.sequence("(", b')').map(Datum::List),
            Some(b'#') if self.rest().starts_with("#{") => {
                let mut parts = self.sequence("#{", b'}')?;
                parts.sort();
                Ok(Datum::Set(parts))
            }
            Some(b'#') if self.rest().starts_with("#\"") => self.regex(),
            Some(b'{') => {
                self.at += 1;
                self.nested(Self::map)
            }
            Some(b'"') => match (self.string()?, self.notation) {
                (text, Notation::Json) if !self.is_literal => Ok(json::text_of(text)),
                (text, _) => Ok(Datum::Text(text)),
            },
            Some(b'\\') => self.character(),
            _ => self.atom(),
        }
    }

    /// Reads the tag of the next form, such as `#jepsen.history.Op`, if it has one.
    fn tag(&mut self) -> Read<Option<&'a str>> {
        // Sets, `##Inf`, regular expressions and `#'var` are forms of their own.
        if self.peek()? != Some(b'#') || self.rest()[1..].starts_with(['{', '#', '"', '\'']) {
            return Ok(None);
        }
        self.at += 1;
        match self.token() {
            "" => self.error("a `#` here belongs to nothing"),
            tag => Ok(Some(tag)),
        }
    }

    fn nested<T>(&mut self, read: impl Fn(&mut Self) -> Read<T>) -> Read<T> {
        if self.depth == DEPTH {
            return self.error(format!("brackets are nested more than {DEPTH} deep"));
        }
        self.depth += 1;
        let result = read(self);
        self.depth -= 1;
        result
    }

    /// Returns the forms in brackets.
    fn sequence(&mut self, open: &str, close: u8) -> Read<Vec<Datum>> {
        self.at += open.len();
        self.nested(|reader| {
            let mut parts = Vec::new();
            while !reader.closes(close)? {
                parts.push(reader.datum()?);
            }
            Ok(parts)
        })
    }

    fn map(&mut self) -> Read<Datum> {
        let mut entries = Vec::new();
        while !self.closes(b'}')? {
            let key = self.datum()?;
            if self.peek()? == Some(b'}') {
                return self.error(format!("`{key}` has no value", key = key.shown()));
            }
            entries.push((key, self.datum()?));
        }
        if self.notation == Notation::Json
            && let [(Datum::Text(name), Datum::Text(text))] = entries.as_slice()
            && name == "edn"
        {
            let line = self.line();
            return datum_of(text, line);
        }
        entries.sort();
        Ok(Datum::Map(entries))
    }

    fn atom(&mut self) -> Read<Datum> {
        let text = match (self.peek()?, self.token()) {
            (None, _) => return self.error("the text ends where a value should follow"),
            (Some(byte), "") => {
                return self.error(format!("`{}` where a value should be", char::from(byte)));
            }
            (_, token) => token,
        };
        let datum = match self.notation {
            Notation::Edn => atoms::atom(text),
            Notation::Json => json::atom(text),
        };
        match datum {
            Some(datum) => Ok(datum),
            None if self.notation == Notation::Json => {
                let what = Datum::Other(text.to_string());
                self.error(format!("`{}` is no value of JSON", what.shown()))
            }
            None => {
                let what = Datum::Other(text.to_string());
                self.error(format!("`{}` is neither a number nor a keyword", what.shown()))
            }
        }
    }

    /// Reads a regular expression of Clojure, such as `#"\d+"`.
    fn regex(&mut self) -> Read<Datum> {
        let (rest, mut is_escaped) = (self.rest(), false);
        for (at, byte) in rest.bytes().enumerate().skip(2) {
            if byte == b'"' && !is_escaped {
                self.at += at + 1;
                return Ok(Datum::Other(rest[..=at].to_string()));
            }
            is_escaped = byte == b'\\' && !is_escaped;
        }
        self.error("the regular expression that begins here has no end")
    }

    /// Reads a single character, such as `\a` or `\newline`.
    fn character(&mut self) -> Read<Datum> {
        let start = self.at;
        self.at += 1;
        // The character itself may be one that ends a token.
        match self.rest().chars().next() {
            Some(c) if !c.is_whitespace() => self.at += c.len_utf8(),
            _ => return self.error("a `\\` here belongs to nothing"),
        }
        self.token();
        Ok(Datum::Other(self.text[start..self.at].to_string()))
    }

    /// Returns the characters up to the next blank, bracket or quotation mark.
    fn token(&mut self) -> &'a str {
        let is_json = self.notation == Notation::Json;
        let ends = |c: char| {
            matches!(c, ',' | '(' | ')' | '[' | ']' | '{' | '}' | '"' | ';')
                || c.is_whitespace()
                || is_json && c == ':'
        };
        let rest = self.rest();
        // Most tokens consist of these bytes only, which need no decoding.
        let is_plain = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b':' && !is_json;
        let plain = rest.bytes().take_while(is_plain).count();
        let token = &rest[..rest[plain..].find(ends).map_or(rest.len(), |more| plain + more)];
        self.at += token.len();
        token
    }

    fn string(&mut self) -> Read<String> {
        let begins = self.line();
        self.at += 1;
        let mut text = String::new();
        loop {
            let rest = self.rest();
            let Some(end) = rest.find(['"', '\\']) else {
                return Err(FormatError::new(begins, "the text that begins here has no end"));
            };
            text += &rest[..end];
            self.at += end + 1;
            if rest.as_bytes()[end] == b'"' {
                return Ok(text);
            }
            text.push(self.escaped()?);
        }
    }

    /// Returns the character of an escape sequence. The reader has passed the backslash.
    fn escaped(&mut self) -> Read<char> {
        let Some(c) = self.rest().chars().next() else {
            return self.error("a text ends with a backslash");
        };
        self.at += c.len_utf8();
        match c {
            'n' => Ok('\n'),
            't' => Ok('\t'),
            'r' => Ok('\r'),
            'b' => Ok('\u{8}'),
            'f' => Ok('\u{c}'),
            '"' | '\\' | '/' => Ok(c),
            'u' => self.unicode(),
            _ => self.error("a backslash in a text stands before b, f, n, r, t, u, \" or \\"),
        }
    }

    fn unicode(&mut self) -> Read<char> {
        let Some((c, length)) = atoms::unicode(self.rest()) else {
            return self.error("`\\u` in a text needs the four digits of a character");
        };
        self.at += length;
        Ok(c)
    }

    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }
}
