//! Ways to damage one read of a history.

use crate::txn::brute::{reads, values};
use benches::database::{Draws, History};
use histories::txn::{Action, Outcome, Store, Transaction};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Damage {
    /// An element is missing; a register seems to be empty.
    Dropped,
    /// Two elements have changed places; a register has the value of any other write.
    Swapped,
    /// An element is there twice.
    Doubled,
    /// A value was never written.
    Invented,
    /// A value is by a transaction that began after the reader ended.
    Future,
    /// A value is one that the reader writes later.
    OwnFuture,
    /// A value is by a transaction that failed.
    Failed,
    /// The last value is one that its writer replaced or added to.
    Intermediate,
    /// The read lacks the writes of a transaction that had ended before the reader began.
    Stale,
}

impl Damage {
    pub(crate) const ALL: [Damage; 9] = {
        use Damage::*;
        [Dropped, Swapped, Doubled, Invented, Future, OwnFuture, Failed, Intermediate, Stale]
    };

    /// Returns the history with one damaged read, if it has a read that can be damaged in this way.
    pub(crate) fn done_to(
        self,
        store: Store,
        history: &History,
        draws: &mut Draws,
    ) -> Option<History> {
        let mut options = Vec::new();
        for (index, reader) in history.iter().enumerate() {
            for (at, key, content) in reads(reader) {
                let read = Read { store, history, reader, at, key, content };
                let contents = read.damaged(self).into_iter().filter(|new| new != content);
                options.extend(contents.map(|new| (index, at, Action::Read(key, new))));
            }
        }
        let (index, at, read) = options.get(draws.below(options.len().max(1)))?.clone();
        let mut history = history.clone();
        history[index].actions[at] = read;
        Some(history)
    }
}

struct Read<'a> {
    store: Store,
    history: &'a History,
    reader: &'a Transaction<u32, u32>,
    at: usize,
    key: u32,
    content: &'a [u32],
}

impl Read<'_> {
    /// Returns all contents that the damage can give.
    fn damaged(&self, damage: Damage) -> Vec<Vec<u32>> {
        let (content, reader, places) = (self.content, self.reader, 0..self.content.len());
        let ends_before = |a: &Transaction<_, _>, b: &Transaction<_, _>| {
            a.outcome == Outcome::Committed && a.returned.is_some_and(|end| end < b.invoked)
        };
        let changed = |change: &dyn Fn(&mut Vec<u32>)| {
            let mut content = content.to_vec();
            change(&mut content);
            content
        };
        match (damage, self.store) {
            (Damage::Dropped, _) => places.map(|at| changed(&|it| _ = it.remove(at))).collect(),
            (Damage::Swapped, Store::Lists) => {
                places.skip(1).map(|at| changed(&|it| it.swap(at - 1, at))).collect()
            }
            (Damage::Swapped, _) => self.with(self.written(|it| it.outcome != Outcome::Aborted)),
            (Damage::Doubled, Store::Lists) => {
                self.with(content.iter().map(|it| vec![*it]).collect())
            }
            (Damage::Doubled, _) => Vec::new(),
            (Damage::Invented, _) => self.with(vec![vec![99]]),
            (Damage::Future, _) => self.with(self.written(|it| ends_before(reader, it))),
            (Damage::OwnFuture, _) => self.with(vec![values(&reader.actions[self.at..], self.key)]),
            (Damage::Failed, _) => self.with(self.written(|it| it.outcome == Outcome::Aborted)),
            (Damage::Intermediate, _) => {
                let writers = self.written(|it| it != reader && it.outcome != Outcome::Aborted);
                let several = writers.iter().filter(|values| values.len() > 1);
                several.map(|values| [self.before(values), &values[..1]].concat()).collect()
            }
            (Damage::Stale, _) => self.stale(&self.written(|it| ends_before(it, reader))),
        }
    }

    /// Returns the values that each of the wanted transactions wrote to the key.
    fn written(&self, is_wanted: impl Fn(&Transaction<u32, u32>) -> bool) -> Vec<Vec<u32>> {
        let wanted = self.history.iter().filter(|it| is_wanted(it));
        wanted.map(|it| values(&it.actions, self.key)).filter(|it| !it.is_empty()).collect()
    }

    /// Returns the contents that show the values of one of these writers, too: in a list, at any place.
    fn with(&self, writers: Vec<Vec<u32>>) -> Vec<Vec<u32>> {
        let content = self.content;
        let contents = |values: Vec<u32>| match self.store {
            Store::Registers => values.last().map(|last| vec![*last]).into_iter().collect(),
            Store::Lists => (0..=content.len())
                .map(|at| [&content[..at], &values, &content[at..]].concat())
                .collect::<Vec<_>>(),
        };
        writers.into_iter().flat_map(contents).collect()
    }

    /// Returns the part of a list before the first of these values; of a register, nothing.
    fn before(&self, values: &[u32]) -> &[u32] {
        let list = if self.store == Store::Lists { self.content } else { &[] };
        list.split(|it| values.contains(it)).next().unwrap_or_default()
    }

    /// Returns the contents from before the write of one of these writers that the read saw.
    fn stale(&self, writers: &[Vec<u32>]) -> Vec<Vec<u32>> {
        let seen = writers.iter().filter(|values| self.content.contains(&values[values.len() - 1]));
        let own = values(&self.reader.actions[..self.at], self.key);
        let older = |values: &Vec<u32>| match self.store {
            Store::Lists => vec![[self.before(values), &own].concat()],
            Store::Registers => [self.with(writers.to_vec()), vec![Vec::new()]].concat(),
        };
        seen.flat_map(older).collect()
    }
}
