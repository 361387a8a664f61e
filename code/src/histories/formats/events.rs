//! The text of a history, and the reader for its events.

use super::{Clients, Event, Format, FormatError, edn, log, maps, text};
use std::borrow::Cow;

/// Text of a history, with its format.
#[derive(Clone, Debug)]
pub struct Text<'a> {
    text: Cow<'a, str>,
    format: Format,
}

impl<'a> Text<'a> {
    /// Decodes the text in these bytes. The format is detected if none is given.
    pub fn of(bytes: &'a [u8], format: Option<Format>) -> Result<Self, FormatError> {
        let text = text::decode(bytes)?;
        let format = format.unwrap_or_else(|| Format::of(&text));
        Ok(Text { text, format })
    }

    /// Returns the format.
    pub fn format(&self) -> Format {
        self.format
    }

    /// Returns a reader for the events.
    pub fn events(&self) -> Events<'_> {
        let source = match self.format {
            Format::Edn => Source::Maps(maps::Maps::new(&self.text, edn::Notation::Edn)),
            Format::Json => Source::Maps(maps::Maps::new(&self.text, edn::Notation::Json)),
            Format::Log => Source::Lines(log::Lines::new(&self.text)),
        };
        Events { text: self, source, clients: Clients::default(), skipped: 0, is_empty: true }
    }
}

/// Reader that returns one event after the other and keeps none.
pub struct Events<'a> {
    text: &'a Text<'a>,
    source: Source<'a>,
    /// Names of the processes in the events read so far.
    pub clients: Clients,
    /// Number of lines or maps skipped so far.
    pub skipped: u64,
    is_empty: bool,
}

enum Source<'a> {
    Maps(maps::Maps<'a>),
    Lines(log::Lines<'a>),
}

impl Events<'_> {
    /// Returns the next event of a client; `None` at the end. Fails if the text has no event of a
    /// client at all.
    #[expect(clippy::should_implement_trait, reason = "an error ends it")]
    pub fn next(&mut self) -> Result<Option<Event>, FormatError> {
        loop {
            let found = match &mut self.source {
                Source::Maps(maps) => maps.next(&mut self.clients),
                Source::Lines(lines) => lines.next(&mut self.clients),
            };
            match found? {
                Some(maps::Found::Event(event)) => {
                    self.is_empty = false;
                    return Ok(Some(event));
                }
                Some(maps::Found::Other) => self.skipped += 1,
                None if self.is_empty => {
                    let is_blank = self.text.text.trim().is_empty();
                    let what = match self.skipped {
                        _ if is_blank => "is empty",
                        1.. if self.text.format != Format::Log => "holds no operation of a client",
                        _ => "holds no operation",
                    };
                    let format = self.text.format;
                    return Err(FormatError::new(1, format!("the file {what} (read as {format})")));
                }
                None => return Ok(None),
            }
        }
    }
}
