//! Histories as Jepsen prints them: `INFO  jepsen.util - 0 :invoke :write 3`.

use super::edn::{Notation, Reader};
use super::maps::{Found, f_of, kind_of};
use super::{Clients, Datum, Event, FormatError, Kind};
use std::collections::BTreeSet;
use std::iter::Zip;
use std::ops::RangeFrom;
use std::str::Lines as Texts;

/// Beginning of the name of the logger before an event. The rest of the name has changed over the years.
const LOGGER: &str = "jepsen.";

/// Reads the lines with events. All others, such as those of other loggers, are skipped.
pub(super) struct Lines<'a> {
    lines: Zip<Texts<'a>, RangeFrom<u64>>,
    /// Events after the name of a logger, if the console repeats some of them without it.
    logged: Option<BTreeSet<&'a str>>,
}

impl<'a> Lines<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        let told = text.lines().filter_map(told);
        let is_mixed = told.clone().any(|it| it.is_logged) && told.clone().any(|it| !it.is_logged);
        let logged = is_mixed
            .then(|| told.filter(|it| it.is_logged).map(|it| it.event.trim_end()).collect());
        Lines { lines: text.lines().zip(1..), logged }
    }

    /// Returns the content of the next line; `None` at the end.
    pub(super) fn next(&mut self, clients: &mut Clients) -> Result<Option<Found>, FormatError> {
        for (line, number) in self.lines.by_ref() {
            let is_repeated = |told: &EventText| {
                let logged = self.logged.as_ref().filter(|_| !told.is_logged);
                logged.is_some_and(|logged| logged.contains(told.event.trim_end()))
            };
            match told(line).filter(|told| !is_repeated(told)) {
                Some(told) => return read(told.event, number, clients).map(Some),
                None if line.trim().is_empty() => {}
                None => return Ok(Some(Found::Other)),
            }
        }
        Ok(None)
    }
}

/// Returns an event as a line. The log has no separate place for a key.
pub(super) fn write(event: &Event) -> String {
    let Event { process, kind, f, key, value, .. } = event;
    let value = match key {
        Some(key) => format!("[{key} {value}]"),
        None => value.to_string(),
    };
    format!("INFO  jepsen.util - {process}\t:{kind}\t:{f}\t{value}")
}

/// Returns the event in this text.
fn read(told: &str, number: u64, clients: &mut Clients) -> Result<Found, FormatError> {
    let wrong = |reason: String| Err(FormatError::new(number, reason));
    if let Some(kind) = told.split_whitespace().nth(1).filter(|word| is_kind(word)) {
        return wrong(format!("the type has a colon before it: :{kind}"));
    }
    let mut reader = Reader::new(told, number, Notation::Edn);
    let Some(process) = clients.number(Some(&reader.datum()?), number)? else {
        return Ok(Found::Other);
    };
    let kind = kind_of(&reader.datum()?, number)?;
    let f = f_of(&reader.datum()?, number)?;
    let value = match kind {
        // Here the value is the reason, in any form: `:timed-out`, or the message of a driver.
        Kind::Fail | Kind::Info => reader.datum().unwrap_or(Datum::Nil),
        Kind::Invoke | Kind::Ok if reader.peek()?.is_none() => Datum::Nil,
        Kind::Invoke | Kind::Ok => reader.datum()?,
    };
    if matches!(kind, Kind::Invoke | Kind::Ok) && reader.peek()?.is_some() {
        let value = value.shown();
        return wrong(format!(
            "more follows after {value}: an operation has one value, as in [1 2]"
        ));
    }
    Ok(Found::Event(Event { line: number, process, kind, f, key: None, value }))
}

/// Text of an event in a line.
struct EventText<'a> {
    event: &'a str,
    /// Whether the name of a logger comes before it.
    is_logged: bool,
}

/// Returns the event in this line, at its beginning or after the name of the logger.
fn told(line: &str) -> Option<EventText<'_>> {
    if is_event(line) {
        return Some(EventText { event: line.trim_start(), is_logged: false });
    }
    let (_, rest) = line.split_once(LOGGER)?;
    let rest = rest.trim_start_matches(|c: char| c.is_alphanumeric() || c == '.' || c == '_');
    let event = rest.strip_prefix(':').unwrap_or(rest).trim_start_matches([' ', '\t', '-']);
    is_event(event).then_some(EventText { event, is_logged: true })
}

/// Returns whether an event begins here: a process and a keyword. A type without its colon counts, too, because
/// skipping the line for such a typo would lose an operation. After a name, only a type and an operation will do,
/// because a log also contains sentences.
fn is_event(text: &str) -> bool {
    let mut words = text.split_whitespace();
    let (Some(process), Some(kind)) = (words.next(), words.next()) else { return false };
    if process.bytes().all(|b| b.is_ascii_digit()) {
        return kind.starts_with(':') || is_kind(kind);
    }
    kind.strip_prefix(':').is_some_and(is_kind) && words.next().is_some_and(|f| f.starts_with(':'))
}

/// Returns whether the word is a type without its colon.
fn is_kind(word: &str) -> bool {
    Kind::named(word).is_some()
}
