//! Transactions and their values as the file writes them, cut to a length that people can read.

use histories::formats::Datum;
use histories::formats::words::Numbered;
use histories::txn::{Action, Finding, Outcome, Store};
use std::fmt;

/// Maximum number of characters that are shown of a transaction.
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

    /// Returns the transaction with this index.
    pub(super) fn transaction(&self, index: usize) -> String {
        let transaction = &self.read.transactions[index];
        let actions: Vec<String> = transaction.actions.iter().map(|it| self.action(it)).collect();
        let outcome = match transaction.outcome {
            Outcome::Committed => "",
            Outcome::Aborted => " (failed)",
            Outcome::Unknown => " (its end is not known)",
        };
        let actions = actions.join(" ");
        match actions.char_indices().nth(CHARACTERS) {
            Some((end, _)) => format!("{}…{outcome}", &actions[..end]),
            None => actions + outcome,
        }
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
