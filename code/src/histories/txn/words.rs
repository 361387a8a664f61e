//! Verdicts as text.

use super::edge::{Edge, Kind};
use super::sentences::Wording;
use super::{Anomaly, Finding, Phenomenon, Seen, Serializability, Store};
use crate::basics::Value;
use crate::consistency::CycleStep;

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
    };
    involved.sort_unstable();
    involved.dedup();
    involved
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
        Serializability::NotSerializable(finding) => {
            let sentences = finding.sentences(store, call);
            let lines: String = sentences.iter().map(|line| format!("  {line}\n")).collect();
            format!("not {guarantee}: {}\n{lines}", finding.title())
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
        why: wording.edge(edge, None),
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

    /// Returns a sentence for each pair of writes that the example needs to be ordered by real time.
    pub fn premises(&self, call: impl Fn(usize) -> String) -> Vec<String> {
        let premise = |(read, later): &(Seen<K, V>, usize)| {
            let (value, writer) = read.of.as_ref()?;
            let (writer, later) = (call(*writer), call(*later));
            Some(format!(
                "{value:?} is the older value, because its writer {writer} had ended before {later} began."
            ))
        };
        self.reads.iter().filter_map(premise).collect()
    }

    /// Returns the example as sentences. `call` returns the name of a transaction.
    pub fn sentences(&self, store: Store, call: impl Fn(usize) -> String) -> Vec<String> {
        let wording = Wording { store, call: &call };
        let edge = |edge| wording.edge(edge, self.read_of(edge));
        let mut sentences = match &self.example {
            Anomaly::Cycle(edges) => edges.iter().map(edge).collect(),
            example => wording.sentences(example),
        };
        sentences.extend(self.premises(&call));
        if self.kind == Phenomenon::NoOrder {
            let indented = |sentence: String| format!("  {sentence}");
            let first = self.alternative.iter().map(edge).map(indented);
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
