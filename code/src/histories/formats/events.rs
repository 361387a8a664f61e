//! The text of a history, and the reader for its events.

use super::edn::Notation;
use super::log::Lines;
use super::maps::{Found, Maps};
use super::times::{self, Clock, Place, Tick, Timing};
use super::{Clients, Event, Format, FormatError, text};
use std::borrow::Cow;

/// Text of a history, with its format.
#[derive(Clone, Debug)]
pub struct Text<'a> {
    pub(super) text: Cow<'a, str>,
    format: Format,
    /// The first line that is not UTF-8. Only a log may have one.
    damaged: Option<u64>,
    rules: Option<Rules>,
    /// The events to read, unless it is all in the order of the file, and the number of events of no client.
    pub(super) sorted: Option<(Vec<Place>, u64)>,
}

/// Exceptions for a reader that refuses what it would otherwise skip: see [`Text::strict`].
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Rules {
    /// Fields to skip although they seem to describe the operation.
    pub ignored_fields: Vec<String>,
    /// Whether to skip lines of a log that resemble events.
    pub skips_lines: bool,
    /// The events whose times must agree with their order.
    pub timing: Timing,
    /// Whether keys and values in JSON are read without the [notebook's escapes](super::json) for colons.
    pub literal_strings: bool,
}

impl<'a> Text<'a> {
    /// Decodes the text in these bytes. The format is detected if none is given.
    pub fn of(bytes: &'a [u8], format: Option<Format>) -> Result<Self, FormatError> {
        let (text, damaged) = text::decode(bytes)?;
        let format = format.unwrap_or_else(|| Format::of(&text));
        match damaged {
            Some(line) if format != Format::Log => Err(text::not_utf8(line)),
            _ => Ok(Text { text, format, damaged, rules: None, sorted: None }),
        }
    }

    /// Makes readers refuse three things that they otherwise skip: a field that seems to describe the
    /// operation, a line of a log that resembles an event, and times that contradict the order of the
    /// events.
    #[must_use]
    pub fn strict(self, rules: Rules) -> Self {
        Text { rules: Some(rules), ..self }
    }

    /// Makes readers return the events in the order of their times. Fails if an event has none. Events with equal
    /// times come in only one of their possible orders: see [`Events::ticks`].
    pub fn sort_by_time(&mut self) -> Result<(), FormatError> {
        let Some(maps) = self.maps() else {
            let reason = "the times in a log are not read, so its lines cannot be sorted";
            return Err(FormatError::new(1, reason));
        };
        self.sorted = Some(times::sorted(maps, None)?);
        Ok(())
    }

    /// Returns the format.
    pub fn format(&self) -> Format {
        self.format
    }

    /// Returns a reader for the maps, unless the text is a log.
    pub(super) fn maps(&self) -> Option<Maps<'_>> {
        let notation = match self.format {
            Format::Edn => Notation::Edn,
            Format::Json => Notation::Json,
            Format::Log => return None,
        };
        Some(Maps::new(&self.text, notation, self.rules.as_ref()))
    }

    /// Returns a part of this text, or the events at these places in it.
    pub(super) fn view<'b>(&self, text: &'b str, places: Option<Vec<Place>>) -> Text<'b> {
        let (rules, sorted) = (self.rules.clone(), places.map(|places| (places, 0)));
        Text { text: text.into(), format: self.format, damaged: self.damaged, rules, sorted }
    }

    /// Returns a reader for the events.
    pub fn events(&self) -> Events<'_> {
        let rules = self.rules.as_ref();
        let source = match self.maps() {
            Some(maps) => Source::Maps(maps),
            None => {
                let is_strict = rules.is_some_and(|rules| !rules.skips_lines);
                Source::Lines(Lines::new(&self.text, self.damaged.is_some(), is_strict))
            }
        };
        Events {
            text: self,
            source,
            places: self.sorted.as_ref().map(|(places, _)| places.iter()),
            clock: Clock::new(rules.map_or_default(|rules| rules.timing)),
            clients: Clients::default(),
            skipped: self.sorted.as_ref().map_or(0, |(_, skipped)| *skipped),
            finals: Vec::new(),
            non_finals: Vec::new(),
            ticks: Vec::new(),
            count: 0,
        }
    }
}

/// Reader that returns one event after the other and keeps none.
pub struct Events<'a> {
    text: &'a Text<'a>,
    source: Source<'a>,
    /// The remaining events, if they are sorted.
    places: Option<std::slice::Iter<'a, Place>>,
    clock: Clock,
    /// Names of the processes in the events read so far.
    pub clients: Clients,
    /// Number of lines or maps skipped so far.
    pub skipped: u64,
    /// Positions of the events so far that have `:final? true`, Jepsen's mark for the reads after a
    /// test has settled.
    pub finals: Vec<u64>,
    /// The same for `:final? false`.
    pub non_finals: Vec<u64>,
    /// The times of the events so far, if they are sorted by time.
    pub ticks: Vec<Tick>,
    /// Number of events so far.
    count: u64,
}

enum Source<'a> {
    Maps(Maps<'a>),
    Lines(Lines<'a>),
}

impl Events<'_> {
    /// Returns the next event of a client; `None` at the end. Fails if the text has no event of a
    /// client at all.
    #[expect(clippy::should_implement_trait, reason = "an error ends it")]
    pub fn next(&mut self) -> Result<Option<Event>, FormatError> {
        loop {
            let tick = self.places.as_ref().and_then(|places| places.as_slice().first()?.tick);
            let found = match (&mut self.source, &mut self.places) {
                (Source::Maps(maps), None) => maps.next(&mut self.clients),
                (Source::Maps(maps), Some(places)) => {
                    places.next().map(|place| maps.at(place, &mut self.clients)).transpose()
                }
                (Source::Lines(lines), _) => lines.next(&mut self.clients),
            };
            match found? {
                Some(Found::Event(event, time)) => {
                    match &self.source {
                        Source::Maps(Maps { is_final: Some(true), .. }) => {
                            self.finals.push(self.count);
                        }
                        Source::Maps(Maps { is_final: Some(false), .. }) => {
                            self.non_finals.push(self.count);
                        }
                        _ => {}
                    }
                    self.count += 1;
                    let Event { process, kind, .. } = event;
                    self.ticks.extend(tick.map(|time| Tick { time, process, kind }));
                    if let (Some(time), None) = (time, &self.places) {
                        self.clock.observe(&event, time)?;
                    }
                    return Ok(Some(event));
                }
                Some(Found::Other) => self.skipped += 1,
                None if self.count == 0 => return Err(self.no_operation()),
                None => return Ok(None),
            }
        }
    }

    fn no_operation(&self) -> FormatError {
        let Text { text, format, damaged, .. } = self.text;
        if let Some(line) = damaged {
            return text::not_utf8(*line);
        }
        let what = match self.skipped {
            _ if text.trim().is_empty() => "is empty",
            1.. if *format != Format::Log => "holds no operation of a client",
            _ => "holds no operation",
        };
        FormatError::new(1, format!("the file {what} (read as {format})"))
    }

    /// Returns the format.
    pub fn format(&self) -> Format {
        self.text.format
    }

    /// Returns the names of the first fields that a strict reader has skipped, except for those that
    /// Jepsen adds to every history.
    pub fn unknown_fields(&self) -> &[String] {
        match &self.source {
            Source::Maps(maps) => &maps.unknown,
            Source::Lines(_) => &[],
        }
    }

    /// Returns the skipped fields that may be keys or clocks, each with its first line: see [`Text::split_by`] and
    /// [`Text::sorted_by`].
    pub fn suspect_fields(&self) -> &[(String, u64)] {
        match &self.source {
            Source::Maps(maps) => &maps.suspects.fields,
            Source::Lines(_) => &[],
        }
    }

    /// Returns the lines of the first `ok` and later invocation that have the same time. Only a reader with
    /// [`Timing::All`] looks for them.
    pub fn tie(&self) -> Option<[u64; 2]> {
        self.clock.tie
    }

    /// Returns the lines of the first two events of which one begins an operation, one ends another,
    /// and the later one has the earlier time. Only a reader with [`Timing::All`] looks for them.
    pub fn inversion(&self) -> Option<[u64; 2]> {
        self.clock.inversion
    }
}
