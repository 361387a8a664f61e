//! Other ways to read a file: a skipped field may be a key or a clock, and the last line may be incomplete.

use super::fields::{Field, Role};
use super::maps::Found;
use super::times::{self, Place, time_of};
use super::{Clients, Datum, Event, Format, FormatError, Kind, Log, Text, line_of, log};
use std::collections::BTreeMap;

/// The field in which Jepsen numbers the events of a run.
pub(super) const INDEX: &str = "index";

/// Maximum number of suspect fields, each of which costs further checks of the history.
const MOST: usize = 100;

/// Collects the fields that may be keys or clocks.
#[derive(Default)]
pub(super) struct Suspects {
    /// The name and the first line of each.
    pub(super) fields: Vec<(String, u64)>,
    /// The last index of the file, and of each process.
    index: Option<i64>,
    indices: BTreeMap<u32, i64>,
    /// Whether an event had the index 0.
    has_begun: bool,
}

impl Suspects {
    /// Notes the skipped fields of the next event. Fails if its index begins a second run.
    pub(super) fn note(
        &mut self,
        event: &Event,
        index: Option<&Datum>,
        fields: &[Field],
    ) -> Result<(), FormatError> {
        for field in fields {
            if matches!(field.role, Role::Unknown | Role::Key | Role::Time | Role::Interval) {
                self.add(&field.name, event.line);
            }
        }
        let Some(&Datum::Int(index)) = index else { return Ok(()) };
        if self.index.replace(index) > Some(index) {
            self.add(INDEX, event.line);
        }
        let begins = index == 0 && event.kind == Kind::Invoke;
        let before = self.indices.insert(event.process, index);
        if begins && self.has_begun && before > Some(0) {
            let reason = "`index` begins again at 0, as in another run of the test: split the file here. To ignore the field, add --allow field:index";
            return Err(FormatError::new(event.line, reason));
        }
        self.has_begun |= begins;
        Ok(())
    }

    fn add(&mut self, name: &str, line: u64) {
        if self.fields.len() < MOST && self.fields.iter().all(|field| field.0 != name) {
            self.fields.push((name.to_string(), line));
        }
    }
}

impl Text<'_> {
    /// Returns a history for each value of the field, if it can be a key: every operation that succeeded has one value
    /// for it, and not all have the same.
    pub fn split_by(&self, field: &str) -> Option<impl ExactSizeIterator<Item = Text<'_>>> {
        let (mut keys, mut events, mut open) = (Vec::new(), Vec::new(), BTreeMap::new());
        self.visit(field, |event, place, value| {
            let operation = open.remove(&event.process).unwrap_or_else(|| {
                keys.push(value.cloned());
                keys.len() - 1
            });
            let key = &mut keys[operation];
            *key = key.take().or_else(|| value.cloned());
            open.extend((event.kind == Kind::Invoke).then_some((event.process, operation)));
            events.push((operation, place));
            let has_one = key.as_ref().is_some_and(|key| value.is_none_or(|it| it == key));
            field != INDEX && (has_one || event.kind != Kind::Ok)
        })?;
        let mut parts: BTreeMap<&Datum, Vec<Place>> = BTreeMap::new();
        for (operation, place) in events {
            if let Some(key) = &keys[operation] {
                parts.entry(key).or_default().push(place);
            }
        }
        let parts: Vec<_> = parts.into_values().collect();
        (parts.len() > 1)
            .then(|| parts.into_iter().map(|places| self.view(&self.text, Some(places))))
    }

    /// Returns the history in the order of the field, if it can be a clock that contradicts the file: every event has a
    /// time in it, which advances during some operation, and goes back from some event to the next.
    pub fn sorted_by(&self, field: &str) -> Option<Text<'_>> {
        let (mut last, mut own, mut advances, mut goes_back) =
            (None, BTreeMap::new(), false, false);
        self.visit(field, |event, _, value| {
            let Some(time) = value.and_then(time_of) else { return false };
            goes_back |= last.replace(time) > Some(time);
            advances |= own.insert(event.process, time) < Some(time) && event.kind != Kind::Invoke;
            true
        })?;
        let maps = self.maps().filter(|_| advances && goes_back)?;
        Some(self.view(&self.text, Some(times::sorted(maps, Some(field)).ok()?.0)))
    }

    /// Returns whether the history has invocations, and none of them has the field.
    pub fn is_only_in_responses(&self, field: &str) -> bool {
        let mut has_invocations = false;
        let visited = self.visit(field, |event, _, value| {
            has_invocations |= event.kind == Kind::Invoke;
            event.kind != Kind::Invoke || value.is_none()
        });
        visited.is_some() && has_invocations
    }

    /// Returns whether a string begins with a colon, and every line is JSON exactly as [`Log::write`] writes it.
    pub fn may_have_escapes(&self) -> bool {
        let is_ours = |line: &str| {
            Log::read(line.as_bytes(), Some(Format::Json))
                .is_ok_and(|log| log.write(Format::Json).trim_end() == line)
        };
        [":\":", "[\":", ",\":"].iter().any(|start| self.text.contains(start))
            && self.text.lines().map(str::trim).filter(|line| !line.is_empty()).all(is_ours)
    }

    /// Returns a log without its last line, and the number of that line, if the log may end within a value.
    pub fn before_cut(&self) -> Option<(Text<'_>, u64)> {
        let before = log::before_cut(&self.text).filter(|_| self.format() == Format::Log)?;
        Some((self.view(before, None), line_of(before.as_bytes(), before.len())))
    }

    /// Passes each event with its place and its value of the field to `accepts`. Returns `None` once that rejects one.
    fn visit(
        &self,
        field: &str,
        mut accepts: impl FnMut(&Event, Place, Option<&Datum>) -> bool,
    ) -> Option<()> {
        let (mut maps, mut clients) = (self.maps()?, Clients::default());
        let mut places = self.sorted.as_ref().map(|(places, _)| places.iter());
        loop {
            let (found, place) = match places.as_mut().map(Iterator::next) {
                None => (maps.next(&mut clients).ok()?, maps.place),
                Some(Some(place)) => (Some(maps.at(place, &mut clients).ok()?), *place),
                Some(None) => return Some(()),
            };
            match found {
                Some(Found::Event(event, _)) if !accepts(&event, place, maps.field(field)) => {
                    return None;
                }
                Some(_) => {}
                None => return Some(()),
            }
        }
    }
}
