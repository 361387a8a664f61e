//! Histories in which each event is a map: Jepsen's and Maelstrom's in EDN, others in JSON.

use super::edn::{Notation, Reader};
use super::fields::{self, Field, Present, Role, is_nearly};
use super::readings::{INDEX, Suspects};
use super::times::{Place, Time, time_of};
use super::{Clients, Datum, Event, FormatError, Kind, Rules, cut};

/// Maximum number of unknown fields whose names are kept.
const NAMES: usize = 12;

/// Reads maps, one after the other or in one vector.
pub(super) struct Maps<'a> {
    reader: Reader<'a>,
    rules: Option<&'a Rules>,
    /// The bracket that closes the vector of events.
    close: Option<u8>,
    /// The place of the last event.
    pub(super) place: Place,
    /// The value of `:final?` in the last event.
    pub(super) is_final: Option<bool>,
    /// Names of skipped fields.
    pub(super) unknown: Vec<String>,
    pub(super) suspects: Suspects,
    /// The `index` and the skipped fields of the last event.
    index: Option<Datum>,
    others: Vec<Field>,
}

/// Values of the keys of an event.
#[derive(Default)]
struct Keys {
    process: Option<Datum>,
    kind: Option<Datum>,
    f: Option<Datum>,
    key: Option<Datum>,
    value: Option<Datum>,
    time: Option<Time>,
    index: Option<Datum>,
    is_final: Option<bool>,
    others: Vec<Field>,
}

impl<'a> Maps<'a> {
    pub(super) fn new(text: &'a str, notation: Notation, rules: Option<&'a Rules>) -> Self {
        let (reader, place) =
            (Reader::new(text, 1, notation), Place { byte: 0, line: 1, tick: None });
        let (unknown, suspects, index, others) = Default::default();
        Maps { reader, rules, close: None, place, is_final: None, unknown, suspects, index, others }
    }

    /// Returns the value of a skipped field of the last event.
    pub(super) fn field(&self, name: &str) -> Option<&Datum> {
        match name {
            INDEX => self.index.as_ref(),
            _ => self.others.iter().find(|field| field.name == name).map(|field| &field.value),
        }
    }

    /// Returns the event at this place.
    pub(super) fn at(
        &mut self,
        place: &Place,
        clients: &mut Clients,
    ) -> Result<Found, FormatError> {
        self.reader.go_to(place.byte, place.line);
        self.event(clients)
    }

    /// Returns the next event, or [`Found::Other`] for an event of a process that is no client;
    /// `None` at the end.
    pub(super) fn next(&mut self, clients: &mut Clients) -> Result<Option<Found>, FormatError> {
        loop {
            if let Some(close) = self.close {
                if !self.reader.closes(close)? {
                    break;
                }
                self.close = None;
            } else if self.reader.opens(b'[')? {
                self.close = Some(b']');
            } else if self.reader.opens(b'(')? {
                self.close = Some(b')');
            } else if self.reader.peek()?.is_none() {
                return Ok(None);
            } else {
                break;
            }
        }
        self.event(clients).map(Some)
    }

    fn event(&mut self, clients: &mut Clients) -> Result<Found, FormatError> {
        self.reader.begin();
        self.place = Place { byte: self.reader.byte(), line: self.reader.line(), tick: None };
        if !self.reader.opens(b'{')? {
            let reason = "an event is a map: {:process 0, :type :invoke, :f :read, :value nil}";
            return self.reader.error(reason);
        }
        let line = self.reader.line();
        let mut keys = self.keys()?;
        let Some(process) = clients.number(keys.process.as_ref(), line)? else {
            return Ok(Found::Other);
        };
        (self.is_final, self.index) = (keys.is_final, keys.index.take());
        let mut others = std::mem::take(&mut keys.others);
        let time = keys.time.or_else(|| {
            let at = others.iter().position(|field| field.role == Role::Time)?;
            time_of(&others[at].value).inspect(|_| drop(others.remove(at)))
        });
        let has = Present {
            process: keys.process.as_ref().is_some_and(|process| *process != Datum::Nil),
            value: keys.value.is_some(),
            time: time.is_some(),
        };
        let event = event(keys, &others, process, line)?;
        if self.rules.is_some() {
            others.iter().try_for_each(|field| self.skip(field, &event, has))?;
            self.suspects.note(&event, self.index.as_ref(), &others)?;
        }
        self.others = others;
        Ok(Found::Event(event, time))
    }

    /// Reads the rest of a map.
    fn keys(&mut self) -> Result<Keys, FormatError> {
        let (reader, mut keys) = (&mut self.reader, Keys::default());
        let ignored = self.rules.map_or(&[][..], |rules| &rules.ignored_fields);
        let is_literal = self.rules.is_some_and(|rules| rules.literal_strings);
        while !reader.closes(b'}')? {
            // Converters from EDN leave a colon before a name, so only data can be literal.
            reader.is_literal = false;
            let key = reader.passing()?;
            let name = match &key {
                Datum::Other(symbol) => symbol,
                key => key.name().unwrap_or_default(),
            };
            let slot = keys.slot(name);
            reader.is_literal = is_literal && !matches!(slot, Some((_, false)));
            match slot {
                Some((Some(_), _)) => {
                    return reader.error(format!("the key {key} stands here twice"));
                }
                Some((slot, true)) => *slot = Some(reader.datum()?),
                Some((slot, false)) => {
                    let value = reader.passing()?;
                    *slot = Some(value.untagged().unwrap_or(value));
                }
                None if fields::is_usual(name) || ignored.iter().any(|it| it == name) => {
                    reader.skip()?;
                }
                None => match (name, reader.datum()?) {
                    ("time", time) if time_of(&time).is_some() => keys.time = time_of(&time),
                    (INDEX, index) => keys.index = Some(index),
                    ("final?" | "final", value) => keys.is_final = Some(value == Datum::Bool(true)),
                    (_, value) => {
                        let (name, role) = (cut(name, 60), Role::of(name));
                        keys.others.push(Field { name, role, value });
                    }
                },
            }
        }
        Ok(keys)
    }

    /// Notes the name of a skipped field. Fails if the field seems to describe the operation.
    fn skip(&mut self, field: &Field, event: &Event, has: Present) -> Result<(), FormatError> {
        let Field { name, value, .. } = field;
        if let Some(advice) = field.advice(event, has) {
            let reason = format!(
                "the unknown field `{name}` holds {}, which would be ignored: {advice}. To ignore it, add --allow field:{name}",
                value.shown()
            );
            return Err(FormatError::new(event.line, reason));
        }
        if self.unknown.len() < NAMES && !self.unknown.contains(name) {
            self.unknown.push(name.clone());
        }
        Ok(())
    }
}

/// Item in a file.
pub(super) enum Found {
    /// Event of a client, with its time if it has one.
    Event(Event, Option<Time>),
    /// Anything else.
    Other,
}

impl Keys {
    /// Returns the field for the value of this key, and whether the event keeps that value.
    fn slot(&mut self, name: &str) -> Option<(&mut Option<Datum>, bool)> {
        let is = |known: &str| name.eq_ignore_ascii_case(known);
        match name.len() {
            7 if is("process") => Some((&mut self.process, false)),
            4 if is("type") => Some((&mut self.kind, false)),
            1 if is("f") => Some((&mut self.f, false)),
            3 if is("key") => Some((&mut self.key, true)),
            5 if is("value") => Some((&mut self.value, true)),
            _ => None,
        }
    }
}

fn event(keys: Keys, others: &[Field], process: u32, line: u64) -> Result<Event, FormatError> {
    let Keys { kind, f, key, value, .. } = keys;
    let missing = |name, role| {
        let find = |role| others.iter().find(|field| field.role == role).map(|field| &field.name);
        let hint = match (find(Role::Interval).filter(|_| role == Role::Type), find(role)) {
            (Some(field), _) => format!(", but the field `{field}`: {}", fields::INTERVAL),
            (None, Some(field)) => format!(", but the field `{field}`: rename it if it is meant"),
            (None, None) => String::new(),
        };
        FormatError::new(line, format!("this event has no {name}{hint}"))
    };
    if value.is_none()
        && let Some(Field { name, .. }) = others.iter().find(|it| is_nearly(&it.name, "value"))
    {
        let reason = format!("this event has no :value, but the key `{name}`: is that a slip?");
        return Err(FormatError::new(line, reason));
    }
    let kind = kind.ok_or_else(|| missing(":type", Role::Type))?;
    let value = value.unwrap_or_default();
    // Files for Elle may omit the name of a transaction.
    let f = match f.filter(|f| *f != Datum::Nil) {
        Some(f) => f_of(&f, line)?,
        None if is_transaction(&value) => "txn".to_string(),
        None => return Err(missing(":f", Role::F)),
    };
    Ok(Event {
        line,
        process,
        kind: kind_of(&kind, line)?,
        f,
        key: key.filter(|key| *key != Datum::Nil),
        value,
    })
}

/// Returns whether the value is a list such as `[[:r x nil] [:append x 1]]`.
fn is_transaction(value: &Datum) -> bool {
    let begins_with_name =
        |part: &Datum| part.list().and_then(<[Datum]>::first).is_some_and(|f| f.name().is_some());
    value.list().is_some_and(|parts| parts.iter().all(begins_with_name))
}

/// Returns an event as EDN.
pub(super) fn write(event: &Event) -> String {
    let Event { process, kind, f, key, value, .. } = event;
    let key = key.as_ref().map_or_default(|key| format!(":key {key}, "));
    format!("{{:process {process}, :type :{kind}, :f :{f}, {key}:value {value}}}")
}

pub(super) fn kind_of(datum: &Datum, line: u64) -> Result<Kind, FormatError> {
    datum.name().map(str::trim).and_then(Kind::named).ok_or_else(|| {
        let what = datum.shown();
        FormatError::new(line, format!("the type is :invoke, :ok, :fail or :info, not {what}"))
    })
}

pub(super) fn f_of(datum: &Datum, line: u64) -> Result<String, FormatError> {
    // The name must stay the same if it is written as a keyword and read again.
    let is_plain = |name: &&str| {
        name.starts_with(|c: char| c.is_ascii_alphabetic())
            && name.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-' || b == b'_')
    };
    let is_word = |name: &&str| {
        is_plain(name)
            || Reader::new(&format!(":{name}"), line, Notation::Edn)
                .datum()
                .is_ok_and(|read| read == Datum::Keyword(name.to_string()))
    };
    let name = datum.name().map(str::trim).filter(is_word).map(str::to_string);
    name.ok_or_else(|| {
        let what = datum.shown();
        FormatError::new(line, format!("the name of an operation is a keyword, not {what}"))
    })
}
