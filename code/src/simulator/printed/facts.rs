//! The items of facts that are lists.

use super::ParseError;
use std::fmt;

/// An entry of the fact [`LOG`](contract::facts::LOG), which is written `"m1"/2`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry<'a> {
    /// Term in which a leader appended the entry.
    pub term: u64,
    /// The `{:?}` output of the message, or any other text for an entry without a message.
    pub message: &'a str,
}

impl<'a> Entry<'a> {
    /// Parses an entry. Fails unless it ends with a slash and a term.
    pub fn parse(text: &'a str) -> Result<Self, ParseError> {
        let Some((message, term)) = text.rsplit_once('/') else {
            return Err(ParseError { at: text.len(), expected: "a slash and a term" });
        };
        let error = ParseError { at: message.len() + 1, expected: "a term" };
        Ok(Entry { term: term.parse().or(Err(error))?, message })
    }

    /// Returns whether the entry stands for one that a snapshot has replaced.
    pub fn is_replaced(&self) -> bool {
        self.message.starts_with('…')
    }

    /// Returns whether this is the no-op of a new leader.
    pub fn is_no_op(&self) -> bool {
        self.message.starts_with('–')
    }
}

impl fmt::Display for Entry<'_> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{}/{}", self.message, self.term)
    }
}

/// Parses a key and its value, which are written `x = 5`.
pub fn assignment(text: &str) -> Result<(char, u64), ParseError> {
    let error = |at, expected| ParseError { at, expected };
    let (key, value) = text.rsplit_once(" = ").ok_or(error(text.len(), "` = ` and a number"))?;
    let value = value.parse().or(Err(error(key.len() + 3, "a number")))?;
    Ok((key.parse().or(Err(error(0, "a key of one character")))?, value))
}
