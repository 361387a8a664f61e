//! Every level by trying every order, which is slow but follows the definitions.

use benches::database::{History, writes};
use histories::txn::{Action, Guarantee, Outcome, Store, Transaction};
use std::collections::BTreeMap;

/// Content of each key.
pub(crate) type State = BTreeMap<u32, Vec<u32>>;

type Txn = Transaction<u32, u32>;

/// Returns whether all committed transactions, and some of those with an unknown outcome, have an order that satisfies
/// the guarantee.
pub(crate) fn holds(store: Store, guarantee: Guarantee, history: &History) -> bool {
    holds_for_clients(store, guarantee, history, &[])
}

/// Like [`holds`], but each transaction must also start after the earlier commits of its client, if `clients` names one.
pub(crate) fn holds_for_clients(
    store: Store,
    guarantee: Guarantee,
    history: &History,
    clients: &[u32],
) -> bool {
    selections(history).iter().any(|chosen| {
        let left: Vec<&Txn> = chosen.iter().map(|index| &history[*index]).collect();
        Brute { store, guarantee, history, clients }.any_order(&[], &left, &[State::new()])
    })
}

/// Returns every set of transactions that may have committed.
pub(crate) fn selections(history: &History) -> Vec<Vec<usize>> {
    history.iter().enumerate().fold(vec![Vec::new()], |without, (index, transaction)| {
        let with = without.iter().map(|chosen| [chosen.as_slice(), &[index]].concat()).collect();
        match transaction.outcome {
            Outcome::Committed => with,
            Outcome::Aborted => without,
            Outcome::Unknown => [with, without].concat(),
        }
    })
}

struct Brute<'a> {
    store: Store,
    guarantee: Guarantee,
    history: &'a History,
    clients: &'a [u32],
}

impl Brute<'_> {
    /// Returns whether the transactions that are `left` can commit after those that are `done`. `states` has the
    /// initial state and the state after each commit.
    fn any_order(&self, done: &[&Txn], left: &[&Txn], states: &[State]) -> bool {
        if left.is_empty() {
            return self.guarantee != Guarantee::ReadUncommitted || self.reads_dirty(done);
        }
        (0..left.len()).any(|at| {
            let (next, now) = (left[at], states.last().unwrap());
            let is_over = |other: &&Txn| other.returned.is_some_and(|end| end < next.invoked);
            let is_serial = || carry_out(self.store, next, now.clone()).is_some();
            let fits = match self.guarantee {
                Guarantee::StrictSerializable => !left.iter().any(is_over) && is_serial(),
                Guarantee::Serializable => is_serial(),
                Guarantee::SnapshotIsolation => self.has_snapshot(next, done, states),
                Guarantee::ReadCommitted => self.reads_commits(next, states),
                _ => true,
            };
            fits && !left.iter().any(|other| self.precedes(other, next)) && {
                let after =
                    writes(&next.actions).fold(now.clone(), |it, new| write(self.store, it, new));
                let rest = [&left[..at], &left[at + 1..]].concat();
                self.any_order(&[done, &[next]].concat(), &rest, &[states, &[after]].concat())
            }
        })
    }

    /// Returns whether one client committed the first transaction, and later ran the second.
    fn precedes(&self, first: &Txn, second: &Txn) -> bool {
        let index = |wanted| self.history.iter().position(|it| std::ptr::eq(it, wanted)).unwrap();
        !self.clients.is_empty()
            && first.outcome == Outcome::Committed
            && index(first) < index(second)
            && self.clients[index(first)] == self.clients[index(second)]
    }

    /// Returns whether all reads saw the same state, after which no transaction wrote to the same keys.
    fn has_snapshot(&self, next: &Txn, done: &[&Txn], states: &[State]) -> bool {
        let is_written = |(key, _)| writes(&next.actions).any(|(own, _)| own == key);
        (0..states.len()).any(|at| {
            carry_out(self.store, next, states[at].clone()).is_some()
                && !done[at..].iter().any(|other| writes(&other.actions).any(is_written))
                && !done[at..].iter().any(|other| self.precedes(other, next))
        })
    }

    /// Returns whether each read saw some committed state, perhaps with the first few of the earlier writes of its own
    /// transaction: this guarantee does not require that it sees the last of them.
    fn reads_commits(&self, next: &Txn, states: &[State]) -> bool {
        reads(next).all(|(at, key, content)| {
            let own = values(&next.actions[..at], key);
            states.iter().any(|state| self.shows(content, under(state, key), &own))
        })
    }

    /// Returns whether each read saw its key as it was after any write before the reader's own next write. Values of
    /// transactions that did not commit may show anywhere, but each only once.
    fn reads_dirty(&self, order: &[&Txn]) -> bool {
        order.iter().all(|reader| {
            reads(reader).all(|(at, key, content)| {
                let of = |it: &Txn| values(&it.actions, key);
                let log: Vec<u32> = order.iter().flat_map(|it| of(it)).collect();
                let mut clean = content.to_vec();
                for dirty in self.history.iter().flat_map(of).filter(|it| !log.contains(it)) {
                    clean.iter().position(|it| *it == dirty).map(|place| clean.remove(place));
                }
                let own = values(&reader.actions[..at], key);
                let later = values(&reader.actions[at..], key);
                let moments = (0..=log.len()).map(|moment| &log[..moment]);
                moments.take_while(|log| !log.iter().any(|it| later.contains(it))).any(|log| {
                    let has_own = log.iter().any(|it| own.contains(it));
                    self.shows(&clean, log, if has_own { &[] } else { &own })
                })
            })
        })
    }

    /// Returns whether a key has this content after the writes in the log and the first few of `own`.
    fn shows(&self, content: &[u32], log: &[u32], own: &[u32]) -> bool {
        (0..=own.len()).map(|number| [log, &own[..number]].concat()).any(|all| match self.store {
            Store::Lists => all == content,
            Store::Registers => all[all.len().saturating_sub(1)..] == *content,
        })
    }
}

/// Returns the index among the actions, the key and the content of each read.
pub(crate) fn reads(transaction: &Txn) -> impl Iterator<Item = (usize, u32, &[u32])> {
    transaction.actions.iter().enumerate().filter_map(|(at, action)| match action {
        Action::Read(key, content) => Some((at, *key, content.as_slice())),
        Action::Write(..) => None,
    })
}

/// Returns the values that these actions write to the key.
pub(crate) fn values(actions: &[Action<u32, u32>], key: u32) -> Vec<u32> {
    writes(actions).filter(|(other, _)| *other == key).map(|(_, value)| value).collect()
}

fn under(state: &State, key: u32) -> &[u32] {
    state.get(&key).map_or_default(Vec::as_slice)
}

fn write(store: Store, mut state: State, (key, value): (u32, u32)) -> State {
    let content = state.entry(key).or_default();
    if store == Store::Registers {
        content.clear();
    }
    content.push(value);
    state
}

/// Returns the state after the transaction, or `None` if the transaction would have other results.
pub(crate) fn carry_out(store: Store, transaction: &Txn, state: State) -> Option<State> {
    transaction.actions.iter().try_fold(state, |state, action| match action {
        Action::Read(key, content) => (under(&state, *key) == content).then_some(state),
        Action::Write(key, value) => Some(write(store, state, (*key, *value))),
    })
}
