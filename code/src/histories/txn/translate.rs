//! Conversion of keys and values: the checker is faster with numbers, and people want to read the
//! names in the file.

use super::{Action, Ambiguous, Anomaly, Edge, Finding, Kind, Seen, Transaction};

impl<T> Transaction<T, T> {
    /// Returns the transaction with converted keys and values.
    pub fn translate<U>(&self, to: &impl Fn(&T) -> U) -> Transaction<U, U> {
        let action = |action: &Action<T, T>| match action {
            Action::Write(key, value) => Action::Write(to(key), to(value)),
            Action::Read(key, content) => Action::Read(to(key), content.iter().map(to).collect()),
        };
        let Transaction { outcome, invoked, returned, .. } = *self;
        Transaction {
            actions: self.actions.iter().map(action).collect(),
            outcome,
            invoked,
            returned,
        }
    }
}

impl<T> Finding<T, T> {
    /// Returns the finding with converted keys and values.
    pub fn translate<U>(&self, to: &impl Fn(&T) -> U) -> Finding<U, U> {
        let Finding { kind, rules_out, count, is_filtered, .. } = *self;
        let (example, rewritten) = (translated(&self.example, to), self.rewritten.clone());
        let alternative = self.alternative.iter().map(|it| edge(it, to)).collect();
        let reads = self.reads.iter().map(|(it, writer)| (read(it, to), *writer)).collect();
        Finding { kind, rules_out, count, example, alternative, reads, rewritten, is_filtered }
    }
}

impl<T> Ambiguous<T, T> {
    /// Returns the error with a converted key and value.
    pub fn translate<U>(&self, to: &impl Fn(&T) -> U) -> Ambiguous<U, U> {
        Ambiguous { key: to(&self.key), value: to(&self.value), writers: self.writers }
    }
}

fn translated<T, U>(anomaly: &Anomaly<T, T>, to: &impl Fn(&T) -> U) -> Anomaly<U, U> {
    let seen = |seen| read(seen, to);
    match anomaly {
        Anomaly::Cycle(edges) => Anomaly::Cycle(edges.iter().map(|it| edge(it, to)).collect()),
        Anomaly::AbortedRead(it) => Anomaly::AbortedRead(seen(it)),
        Anomaly::IntermediateRead(it) => Anomaly::IntermediateRead(seen(it)),
        Anomaly::Unwritten(it) => Anomaly::Unwritten(seen(it)),
        Anomaly::Internal(it) => Anomaly::Internal(seen(it)),
        Anomaly::Duplicate(it) => Anomaly::Duplicate(seen(it)),
        Anomaly::Incompatible(one, other) => Anomaly::Incompatible(seen(one), seen(other)),
    }
}

fn read<T, U>(seen: &Seen<T, T>, to: &impl Fn(&T) -> U) -> Seen<U, U> {
    Seen {
        reader: seen.reader,
        key: to(&seen.key),
        content: seen.content.iter().map(to).collect(),
        of: seen.of.as_ref().map(|(value, writer)| (to(value), *writer)),
    }
}

fn edge<T, U>(edge: &Edge<T, T>, to: &impl Fn(&T) -> U) -> Edge<U, U> {
    let kind = match &edge.kind {
        Kind::WriteWrite(key, before, after) => Kind::WriteWrite(to(key), to(before), to(after)),
        Kind::WriteRead(key, value) => Kind::WriteRead(to(key), to(value)),
        Kind::ReadWrite(key, value) => Kind::ReadWrite(to(key), to(value)),
        Kind::RealTime => Kind::RealTime,
    };
    Edge { from: edge.from, to: edge.to, kind }
}
