//! Transactions and their values as the file writes them, cut to a length that people can read.

use histories::formats::Datum;
use histories::formats::words::Numbered;
use histories::txn::{Action, Anomaly, Edge, Finding, Kind, Outcome, Store};
use std::fmt;

/// Maximum number of characters of a transaction that is shown in full.
const CHARACTERS: usize = 400;
/// Number of elements that are shown at the end of a long list.
const ELEMENTS: usize = 12;

/// Key or value that prints as in the file, cut if it is long.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Shown(Datum);

impl fmt::Debug for Shown {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(&self.0.shown())
    }
}

/// Translation of the checker's numbers into the notation of the file.
pub(super) struct Names<'a> {
    pub(super) store: Store,
    pub(super) read: &'a Numbered,
    /// The value of a register that has not been written.
    pub(super) initial: &'a Datum,
}

/// Returns the name of a transaction.
pub(super) fn call(index: usize) -> String {
    format!("T{}", index + 1)
}

impl Names<'_> {
    pub(super) fn finding(&self, finding: &Finding<u32, u32>) -> Finding<Shown, Shown> {
        let finding = finding.translate(&|number| Shown(self.read.data.get(*number).clone()));
        match self.store {
            Store::Registers => finding.with_initial(&Shown(self.initial.clone())),
            Store::Lists => finding,
        }
    }

    /// Returns the transaction with this index. A long one is reduced to its operations that matter for the finding.
    pub(super) fn transaction(&self, index: usize, finding: &Finding<u32, u32>) -> String {
        let transaction = &self.read.transactions[index];
        let outcome = match transaction.outcome {
            Outcome::Committed => "",
            Outcome::Aborted => " (failed)",
            Outcome::Unknown => " (its end is not known)",
        };
        let mut actions = self.rows(index, |_| true);
        if actions.iter().map(|(_, text)| text.len() + 1).sum::<usize>() > CHARACTERS {
            let wanted = self.involved(index, finding);
            actions = self.rows(index, |at| wanted.binary_search(&at).is_ok());
        }
        actions.into_iter().map(|(_, text)| text).collect::<Vec<_>>().join(" ") + outcome
    }

    /// Returns the wanted operations of a transaction with their indices, and one entry for each run of others.
    pub(super) fn rows(
        &self,
        index: usize,
        is_wanted: impl Fn(usize) -> bool,
    ) -> Vec<(usize, String)> {
        let actions: Vec<_> = self.read.transactions[index].actions.iter().enumerate().collect();
        let runs = actions.chunk_by(|a, b| !is_wanted(a.0) && !is_wanted(b.0));
        let row = |run: &[(usize, &Action<u32, u32>)]| match run {
            [(at, action)] => (*at, self.action(action)),
            _ => (run[0].0, format!("… {} more …", run.len())),
        };
        runs.map(row).collect()
    }

    /// Returns the sorted indices of a transaction's operations that matter for the finding.
    fn involved(&self, index: usize, finding: &Finding<u32, u32>) -> Vec<usize> {
        let mut wanted = Vec::new();
        match &finding.example {
            Anomaly::Cycle(edges) => {
                for edge in edges.iter().chain(&finding.alternative) {
                    let ends = [edge.from, edge.to].into_iter().zip(self.ends(edge, finding));
                    wanted.extend(ends.filter_map(|(of, at)| at.filter(|_| of == index)));
                    let read = finding.read_of(edge);
                    wanted.extend(read.and_then(|it| self.write_at(index, it.key, it.of?.0)));
                }
            }
            Anomaly::AbortedRead(seen)
            | Anomaly::IntermediateRead(seen)
            | Anomaly::Unwritten(seen)
            | Anomaly::Internal(seen)
            | Anomaly::Duplicate(seen)
            | Anomaly::Incompatible(seen, _) => {
                let actions = self.read.transactions[index].actions.iter().enumerate();
                let of_key = actions
                    .filter(|(_, Action::Read(key, _) | Action::Write(key, _))| *key == seen.key);
                wanted.extend(of_key.map(|(at, _)| at).take(ELEMENTS));
                wanted.extend(self.read_at(index, seen.key, |it| it == seen.content));
                wanted.extend(seen.of.and_then(|(value, _)| self.write_at(index, seen.key, value)));
            }
        }
        wanted.sort_unstable();
        wanted
    }

    /// Returns the indices of the operations at which an edge begins and ends. An edge of real time has none.
    pub(super) fn ends(
        &self,
        edge: &Edge<u32, u32>,
        finding: &Finding<u32, u32>,
    ) -> [Option<usize>; 2] {
        let Edge { from, to, .. } = *edge;
        match edge.kind {
            Kind::WriteWrite(key, old, new) => {
                [self.write_at(from, key, old), self.write_at(to, key, new)]
            }
            Kind::WriteRead(key, value) => {
                [self.write_at(from, key, value), self.read_at(to, key, |it| it.contains(&value))]
            }
            Kind::ReadWrite(key, value) => {
                let read = finding
                    .read_of(edge)
                    .and_then(|read| self.read_at(from, key, |it| it == read.content));
                [read, self.write_at(to, key, value)]
            }
            Kind::RealTime => [None; 2],
        }
    }

    fn write_at(&self, index: usize, key: u32, value: u32) -> Option<usize> {
        self.read.transactions[index].actions.iter().position(|it| *it == Action::Write(key, value))
    }

    /// Returns the index of a transaction's first read of the key with such a result.
    pub(super) fn read_at(
        &self,
        index: usize,
        key: u32,
        fits: impl Fn(&[u32]) -> bool,
    ) -> Option<usize> {
        let mut actions = self.read.transactions[index].actions.iter();
        actions
            .position(|it| matches!(it, Action::Read(of, content) if *of == key && fits(content)))
    }

    fn action(&self, action: &Action<u32, u32>) -> String {
        let name = |number: &u32| self.read.data.get(*number).shown();
        let all = |numbers: &[u32]| numbers.iter().map(name).collect::<Vec<_>>().join(" ");
        let (f, key, value) = match (action, self.store) {
            (Action::Read(key, list), Store::Lists) if list.len() > 2 * ELEMENTS => {
                let (first, last) = (&list[..ELEMENTS / 2], &list[list.len() - ELEMENTS..]);
                ("r", key, format!("[{} … {}]", all(first), all(last)))
            }
            (Action::Read(key, list), Store::Lists) => ("r", key, format!("[{}]", all(list))),
            (Action::Read(key, content), Store::Registers) => {
                ("r", key, content.first().map_or_else(|| self.initial.shown(), name))
            }
            (Action::Write(key, value), Store::Lists) => ("append", key, name(value)),
            (Action::Write(key, value), Store::Registers) => ("w", key, name(value)),
        };
        format!("[:{f} {} {value}]", name(key))
    }
}
