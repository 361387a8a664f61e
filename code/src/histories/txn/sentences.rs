//! Sentences about single reads and edges.

use super::{Anomaly, Edge, Kind, Seen, Store};
use crate::basics::Value;

/// Maximum number of values that are shown of a list.
const SHOWN: usize = 24;

pub(super) struct Wording<'a> {
    pub(super) store: Store,
    pub(super) call: &'a dyn Fn(usize) -> String,
}

impl Wording<'_> {
    pub(super) fn sentences<K: Value, V: Value>(&self, anomaly: &Anomaly<K, V>) -> Vec<String> {
        match anomaly {
            Anomaly::Cycle(edges) => edges.iter().map(|edge| self.edge(edge, None)).collect(),
            Anomaly::AbortedRead(seen) => {
                let but = format!(
                    "{}, which wrote {}, did not happen.",
                    self.writer(seen),
                    value_of(seen)
                );
                vec![self.read(seen), but]
            }
            Anomaly::IntermediateRead(seen) => {
                let but = format!("{} wrote there again before it ended.", self.writer(seen));
                vec![self.read(seen), but]
            }
            Anomaly::Unwritten(seen) => {
                vec![self.read(seen), format!("Nobody wrote {}.", value_of(seen))]
            }
            Anomaly::Internal(seen) => vec![self.read(seen), self.against_own_writes(seen)],
            Anomaly::Duplicate(seen) => {
                let but = format!("{} wrote {} only once.", self.writer(seen), value_of(seen));
                vec![self.read(seen), but]
            }
            Anomaly::Incompatible(one, other) => self.incompatible(one, other),
        }
    }

    fn incompatible<K: Value, V: Value>(
        &self,
        one: &Seen<K, V>,
        other: &Seen<K, V>,
    ) -> Vec<String> {
        if let (Some(_), [.., first, second]) = (&other.of, other.content.as_slice()) {
            let how = if one.content.contains(first) { "before" } else { "without" };
            let but = format!(
                "{} appended {first:?} and then {second:?}, but the read has {second:?} {how} {first:?}.",
                self.writer(other)
            );
            return vec![self.read(one), but];
        }
        let but = if one.reader == other.reader {
            "Its own writes do not explain the difference."
        } else {
            "Neither can have become the other by appending."
        };
        let mut sentences = vec![self.read(one), self.read(other), but.to_string()];
        if one.content.len().max(other.content.len()) > SHOWN {
            let mut pairs = (1..).zip(one.content.iter().zip(&other.content));
            if let Some((place, (a, b))) = pairs.find(|(_, (a, b))| a != b) {
                sentences.push(format!(
                    "Element {place} is {a:?} in the first and {b:?} in the second."
                ));
            }
        }
        sentences
    }

    /// Returns why a read contradicts the transaction's own writes.
    fn against_own_writes<K: Value, V: Value>(&self, seen: &Seen<K, V>) -> String {
        match seen.of {
            None => "This contradicts its own earlier write.".to_string(),
            Some(_) => {
                let (reader, value) = ((self.call)(seen.reader), value_of(seen));
                format!("{reader} wrote {value} there only after that.")
            }
        }
    }

    /// Returns why a read-write edge whose reader also writes to the key does not count for the name.
    pub(super) fn rewritten<K: Value, V: Value>(&self, edge: &Edge<K, V>) -> Option<String> {
        let Kind::ReadWrite(key, _) = &edge.kind else { return None };
        let (from, to) = ((self.call)(edge.from), (self.call)(edge.to));
        Some(format!(
            "{from} wrote to {}, too: either before {to}, so that its read is not needed for the cycle, or it lost {to}'s update.",
            named(key)
        ))
    }

    pub(super) fn edge<K: Value, V: Value>(
        &self,
        edge: &Edge<K, V>,
        read: Option<&Seen<K, V>>,
    ) -> String {
        let (from, to) = ((self.call)(edge.from), (self.call)(edge.to));
        let wrote = match self.store {
            Store::Lists => "appended",
            Store::Registers => "wrote",
        };
        match &edge.kind {
            Kind::WriteWrite(key, before, after) => {
                format!(
                    "{from} {wrote} {before:?} to {} before {to} {wrote} {after:?}.",
                    named(key)
                )
            }
            Kind::WriteRead(key, value) => {
                format!("{from} {wrote} {value:?} to {} before {to} read it.", named(key))
            }
            Kind::ReadWrite(key, value) => {
                let read = read.map_or_default(|it| self.content(it) + " from ");
                format!("{from} read {read}{} before {to} {wrote} {value:?} to it.", named(key))
            }
            Kind::RealTime => format!("{from} had ended before {to} began."),
        }
    }

    fn read<K: Value, V: Value>(&self, seen: &Seen<K, V>) -> String {
        format!(
            "{} read {} from {}.",
            (self.call)(seen.reader),
            self.content(seen),
            named(&seen.key)
        )
    }

    fn content<K, V: Value>(&self, seen: &Seen<K, V>) -> String {
        match (self.store, seen.content.as_slice()) {
            (Store::Registers, []) => "nothing".to_string(),
            (Store::Registers, [value]) => format!("{value:?}"),
            (_, content) if content.len() > SHOWN => {
                let (first, last) = (&content[..SHOWN / 4], &content[content.len() - SHOWN / 2..]);
                let [first, last] = [first, last].map(|part| format!("{part:?}"));
                format!("{}, …, {}", &first[..first.len() - 1], &last[1..])
            }
            (_, content) => format!("{content:?}"),
        }
    }

    fn writer<K, V>(&self, seen: &Seen<K, V>) -> String {
        (self.call)(seen.of.as_ref().map_or(seen.reader, |(_, writer)| *writer))
    }
}

fn value_of<K, V: Value>(seen: &Seen<K, V>) -> String {
    seen.of.as_ref().map_or_default(|(value, _)| format!("{value:?}"))
}

/// Returns a key for a sentence, in which a bare number would be taken for a value.
fn named<K: Value>(key: &K) -> String {
    let key = format!("{key:?}");
    if key.contains(char::is_alphabetic) { key } else { format!("key {key}") }
}
