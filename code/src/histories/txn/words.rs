//! Verdicts as text.

use super::edge::{Edge, Kind};
use super::{Anomaly, Clash, Finding, Phenomenon, Seen, Serializability, Store};
use crate::basics::Value;
use crate::consistency::CycleStep;

/// Returns the name of an anomaly in the literature, with Adya's short name if there is one. G2
/// stands for any cycle with several read-write edges; [`Finding::title`] tells these apart.
pub fn name<K: Value, V: Value>(anomaly: &Anomaly<K, V>) -> &'static str {
    match anomaly {
        Anomaly::Cycle(edges) => of_cycle(edges),
        Anomaly::AbortedRead(_) => "aborted read (G1a)",
        Anomaly::IntermediateRead(_) => "intermediate read (G1b)",
        Anomaly::Unwritten(_) => "a read of what nobody wrote",
        Anomaly::Internal(Seen { of: Some(_), .. }) => "a read of what it wrote itself, but later",
        Anomaly::Internal(_) => "a transaction that does not see its own writes",
        Anomaly::Duplicate(_) => "a write that took effect twice",
        Anomaly::Incompatible(one, other) if one.reader == other.reader && one.of.is_none() => {
            "a transaction whose reads disagree"
        }
        Anomaly::Incompatible(..) => "incompatible orders",
        Anomaly::NoOrder { .. } => "no order of the writes fits",
    }
}

fn of_cycle<K: Value, V: Value>(edges: &[Edge<K, V>]) -> &'static str {
    let count = |is: fn(&Kind<K, V>) -> bool| edges.iter().filter(|edge| is(&edge.kind)).count();
    let overwritten = count(|kind| matches!(kind, Kind::ReadWrite(..)));
    let read = count(|kind| matches!(kind, Kind::WriteRead(..)));
    let timed = count(|kind| matches!(kind, Kind::RealTime)) > 0;
    match (overwritten, read, timed) {
        (0, 0, false) => "dirty write (G0)",
        (0, 0, true) => "writes against real time (G0-realtime)",
        (0, _, false) => "circular information flow (G1c)",
        (0, _, true) => "a read from the future (G1c-realtime)",
        // For registers, the order of the two writes may not be known; either order makes it
        // G-single.
        (1 | 2, 0, false) if is_lost_update(edges) => "lost update (G-single)",
        (1, _, false) => "read skew (G-single)",
        (1, _, true) => "stale read (G-single-realtime)",
        (2, 0, false) if edges.len() == 2 => "write skew (G2)",
        (_, _, false) => "anti-dependency cycle (G2)",
        (_, _, true) => "anti-dependency cycle against real time (G2-realtime)",
    }
}

/// Returns the indices of the transactions in an anomaly, each once.
pub fn involved<K, V>(anomaly: &Anomaly<K, V>) -> Vec<usize> {
    let of = |seen: &Seen<K, V>| {
        let writer = seen.of.as_ref().map(|(_, writer)| *writer);
        writer.into_iter().chain([seen.reader]).collect::<Vec<_>>()
    };
    let mut involved = match anomaly {
        Anomaly::Cycle(edges) => edges.iter().map(|edge| edge.from).collect(),
        Anomaly::AbortedRead(seen)
        | Anomaly::IntermediateRead(seen)
        | Anomaly::Unwritten(seen)
        | Anomaly::Internal(seen)
        | Anomaly::Duplicate(seen) => of(seen),
        Anomaly::Incompatible(one, other) => [of(one), of(other)].concat(),
        Anomaly::NoOrder { clash, .. } => vec![clash.writer, clash.reader, clash.other],
    };
    involved.sort_unstable();
    involved.dedup();
    involved
}

/// Returns whether both edges of a cycle of two transactions lead to writes of the same key.
fn is_lost_update<K: Value, V: Value>(edges: &[Edge<K, V>]) -> bool {
    let key = |edge: &Edge<K, V>| match &edge.kind {
        Kind::ReadWrite(key, _) | Kind::WriteWrite(key, ..) => Some(key.clone()),
        Kind::WriteRead(..) | Kind::RealTime => None,
    };
    matches!(edges, [first, second] if key(first).is_some() && key(first) == key(second))
}

/// Returns the verdict as text: the result in the first line, then the reasons, one sentence per
/// line. `call` returns the name of a transaction.
pub fn explain<K: Value, V: Value>(
    store: Store,
    guarantee: &str,
    verdict: &Serializability<K, V>,
    call: impl Fn(usize) -> String,
) -> String {
    match verdict {
        Serializability::Serializable(order) => {
            let mut text = format!("{guarantee}: all {} transactions have an order\n", order.len());
            let first: Vec<String> = order.iter().take(12).map(|&index| call(index)).collect();
            let more = if order.len() > first.len() { ", …" } else { "" };
            if !first.is_empty() {
                text += &format!("For example {}{more}.\n", first.join(", "));
            }
            text
        }
        Serializability::NotSerializable(anomaly) => {
            let wording = Wording { store, call: &call };
            let sentences = wording.sentences(anomaly);
            let lines: String = sentences.iter().map(|line| format!("  {line}\n")).collect();
            format!("not {guarantee}: {}\n{lines}", name(anomaly))
        }
        Serializability::NotDecided(lack) => lack.explain(""),
    }
}

/// Returns the steps of a cycle for a figure. `call` returns the name of a transaction, `text` its
/// description.
pub fn steps<K: Value, V: Value>(
    store: Store,
    edges: &[Edge<K, V>],
    call: impl Fn(usize) -> String,
    text: impl Fn(usize) -> String,
) -> Vec<CycleStep> {
    let wording = Wording { store, call: &call };
    let step = |edge: &Edge<K, V>| CycleStep {
        name: call(edge.from),
        text: text(edge.from),
        why: wording.edge(edge),
    };
    edges.iter().map(step).collect()
}

impl<K: Value, V: Value> Finding<K, V> {
    /// Returns the description of the anomaly with its short name, such as `write skew (G2-item)`.
    pub fn title(&self) -> String {
        let (name, description, _) = self.kind.row();
        let edges = if let Anomaly::Cycle(edges) = &self.example { edges.as_slice() } else { &[] };
        let reads = edges.iter().filter(|edge| matches!(edge.kind, Kind::WriteRead(..))).count();
        match self.kind {
            Phenomenon::LostUpdate => format!("{description} (G-single)"),
            Phenomenon::G2Item if edges.len() == 2 => format!("write skew ({name})"),
            Phenomenon::GNonadjacent if (edges.len(), reads) == (4, 2) => {
                format!("long fork ({name})")
            }
            Phenomenon::IncompatibleOrder | Phenomenon::NoOrder => description.to_string(),
            _ => format!("{description} ({name})"),
        }
    }

    /// Returns the example as sentences. `call` returns the name of a transaction.
    pub fn sentences(&self, store: Store, call: impl Fn(usize) -> String) -> Vec<String> {
        let wording = Wording { store, call: &call };
        let mut sentences = wording.sentences(&self.example);
        if self.kind == Phenomenon::NoOrder {
            let indented = |sentence: String| format!("  {sentence}");
            let first = self.alternative.iter().map(|edge| indented(wording.edge(edge)));
            let mut all = vec![
                "The reads leave the order of some writes open, but every order leads to a cycle. One order gives:"
                    .to_string(),
            ];
            all.extend(first.chain(["Another gives:".to_string()]));
            all.extend(sentences.into_iter().map(indented));
            return all;
        }
        if let Anomaly::Cycle(edges) = &self.example
            && self.kind != Phenomenon::LostUpdate
            && edges.iter().filter(|edge| matches!(edge.kind, Kind::ReadWrite(..))).count() > 1
        {
            sentences.extend(self.rewritten.iter().filter_map(|at| wording.rewritten(&edges[*at])));
        }
        if self.is_filtered {
            sentences.push("Values of transactions that did not commit are left out here.".into());
        }
        sentences
    }
}

/// Maximum number of values that are shown of a list.
const SHOWN: usize = 24;

struct Wording<'a> {
    store: Store,
    call: &'a dyn Fn(usize) -> String,
}

impl Wording<'_> {
    fn sentences<K: Value, V: Value>(&self, anomaly: &Anomaly<K, V>) -> Vec<String> {
        match anomaly {
            Anomaly::Cycle(edges) => edges.iter().map(|edge| self.edge(edge)).collect(),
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
            Anomaly::NoOrder { tried: 1, clash } => {
                let known = "The order that the reads require already has a cycle.".to_string();
                vec![known, self.clash(clash)]
            }
            Anomaly::NoOrder { tried, clash } => vec![
                format!(
                    "Each of the {tried} ways to order the writes that the reads leave open leads to a cycle."
                ),
                format!("In the first, {}", self.clash(clash)),
            ],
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
        let but = match one.reader == other.reader {
            true => "Its own writes do not explain the difference.",
            false => "Neither can have become the other by appending.",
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
    fn rewritten<K: Value, V: Value>(&self, edge: &Edge<K, V>) -> Option<String> {
        let Kind::ReadWrite(key, _) = &edge.kind else { return None };
        let (from, to) = ((self.call)(edge.from), (self.call)(edge.to));
        Some(format!(
            "{from} wrote to {key:?}, too: either before {to}, so that its read is not needed for the cycle, or it lost {to}'s update."
        ))
    }

    fn clash<K: Value>(&self, Clash { key, writer, reader, other }: &Clash<K>) -> String {
        let [writer, reader, other] = [writer, reader, other].map(|index| (self.call)(*index));
        format!(
            "{other} would have to write {key:?} after {writer} and before {reader}, which read what {writer} wrote there."
        )
    }

    fn edge<K: Value, V: Value>(&self, edge: &Edge<K, V>) -> String {
        let (from, to) = ((self.call)(edge.from), (self.call)(edge.to));
        let wrote = match self.store {
            Store::Lists => "appended",
            Store::Registers => "wrote",
        };
        match &edge.kind {
            Kind::WriteWrite(key, before, after) => {
                format!("{from} {wrote} {before:?} to {key:?} before {to} {wrote} {after:?}.")
            }
            Kind::WriteRead(key, value) => {
                format!("{from} {wrote} {value:?} to {key:?} before {to} read it.")
            }
            Kind::ReadWrite(key, value) => {
                format!("{from} read {key:?} before {to} {wrote} {value:?} to it.")
            }
            Kind::RealTime => format!("{from} had ended before {to} began."),
        }
    }

    fn read<K: Value, V: Value>(&self, seen: &Seen<K, V>) -> String {
        let content = match (self.store, seen.content.as_slice()) {
            (Store::Registers, []) => "nothing".to_string(),
            (Store::Registers, [value]) => format!("{value:?}"),
            (_, content) if content.len() > SHOWN => {
                let (first, last) = (&content[..SHOWN / 4], &content[content.len() - SHOWN / 2..]);
                let [first, last] = [first, last].map(|part| format!("{part:?}"));
                format!("{}, …, {}", &first[..first.len() - 1], &last[1..])
            }
            (_, content) => format!("{content:?}"),
        };
        format!("{} read {content} from {:?}.", (self.call)(seen.reader), seen.key)
    }

    fn writer<K, V>(&self, seen: &Seen<K, V>) -> String {
        (self.call)(seen.of.as_ref().map_or(seen.reader, |(_, writer)| *writer))
    }
}

fn value_of<K, V: Value>(seen: &Seen<K, V>) -> String {
    seen.of.as_ref().map(|(value, _)| format!("{value:?}")).unwrap_or_default()
}
