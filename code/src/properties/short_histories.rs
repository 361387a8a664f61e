//! Linearizability of short histories, by a plain exhaustive search.
//!
//! The verdicts are those of [`registers::linearizable`](crate::registers::linearizable), whose checker copes with long
//! histories but is too much code for the Rust Playground.

use crate::outcome::Outcome;
use crate::{Violation, ms};
use contract::service::{Invoke, Key, Return};
use histories::history::objects::OnRegister;
use histories::history::sequential::Effect;
use histories::history::{History, Operation};
use simulator::trace::{Terms, Trace};

type Op<C> = Operation<C, <C as OnRegister>::Result>;

/// The search gives up after this many dead ends.
const MOST_DEAD_ENDS: usize = 2_000;

/// Checks that every operation takes effect at a single instant between its call and its return.
///
/// The time that this takes is exponential in the number of concurrent writes to a key. With too many, the verdict is
/// [undecided](Outcome::Undecided).
pub fn linearizable<V, C: OnRegister>(trace: &Trace<V>) -> Outcome
where
    V: Terms<Request = Invoke<C>, Indication = Return<C::Result>>,
{
    let history = match History::of(trace) {
        Ok(history) => history,
        Err(error) => {
            return Outcome::Broken(Violation {
                explanation: error.to_string(),
                records: Vec::new(),
            });
        }
    };
    let mut checked = String::new();
    for operation in &history.operations {
        let key = operation.call.key();
        if !checked.contains(key) {
            checked.push(key);
            let outcome = check_key(&history.operations, key);
            if !outcome.is_ok() {
                return outcome;
            }
        }
    }
    Outcome::Holds
}

fn check_key<C: OnRegister>(operations: &[Op<C>], key: Key) -> Outcome {
    let mut left = Vec::new();
    for operation in operations {
        left.push(operation.call.key() == key);
    }
    let mut search = Search { operations, left, dead_ends: Vec::new(), furthest: 0 };
    if search.succeeds(None) {
        Outcome::Holds
    } else if search.dead_ends.len() >= MOST_DEAD_ENDS {
        Outcome::Undecided("too many writes are concurrent".to_owned())
    } else {
        Outcome::Broken(search.violation(key))
    }
}

/// Returns the index of the record in which an operation returns, or the greatest number if it never does.
fn end<C, T>(operation: &Operation<C, T>) -> u64 {
    operation.returned.map_or(u64::MAX, |moment| moment.position)
}

/// A depth-first search for an order of the operations on one key.
struct Search<'a, C: OnRegister> {
    operations: &'a [Op<C>],
    /// For each operation, whether it still needs a place in the order.
    left: Vec<bool>,
    /// The values of `left`, each with the content of the register, from which the search has failed.
    dead_ends: Vec<(Vec<bool>, Option<C::Content>)>,
    /// The record of the earliest return that no order has explained so far.
    furthest: u64,
}

impl<C: OnRegister> Search<'_, C> {
    /// Returns whether the operations that are left can be ordered, if the register has this content.
    fn succeeds(&mut self, content: Option<C::Content>) -> bool {
        let due = self.next_return();
        self.furthest = self.furthest.max(due);
        let state = (self.left.clone(), content);
        if due == u64::MAX
            || self.dead_ends.len() >= MOST_DEAD_ENDS
            || self.dead_ends.contains(&state)
        {
            return due == u64::MAX;
        }
        for index in self.candidates(due, &state.1) {
            self.left[index] = false;
            if self.succeeds(self.operations[index].call.act(&state.1).1) {
                return true;
            }
            self.left[index] = true;
        }
        self.dead_ends.push(state);
        false
    }

    /// Returns the operations that are worth trying next. A read changes nothing, so if one fits, no other order is better.
    fn candidates(&self, due: u64, content: &Option<C::Content>) -> Vec<usize> {
        let mut candidates = Vec::new();
        for (index, Operation { call, result, invoked, .. }) in self.operations.iter().enumerate() {
            let may_come = self.left[index] && invoked.position <= due;
            if may_come && result.as_ref().is_none_or(|it| *it == call.act(content).0) {
                if call.effect(result.as_ref()) == Effect::None {
                    return vec![index];
                }
                candidates.push(index);
            }
        }
        candidates
    }

    /// Returns the earliest end among the operations that are left.
    fn next_return(&self) -> u64 {
        let mut due = u64::MAX;
        for (index, operation) in self.operations.iter().enumerate() {
            if self.left[index] {
                due = due.min(end(operation));
            }
        }
        due
    }

    /// Names the operation at which the search failed, and lists the others that had begun by its end.
    fn violation(&self, key: Key) -> Violation {
        let (mut failed, mut others) = (String::new(), Vec::new());
        for it in self.operations {
            let words = it.call.words(it.result.as_ref());
            let text = match it.returned {
                Some(end) => format!("{words} ({} to {})", ms(it.invoked.at), ms(end.at)),
                None => format!("{words} (from {})", ms(it.invoked.at)),
            };
            if end(it) == self.furthest {
                failed = text;
            } else if it.call.key() == key && it.invoked.position < self.furthest {
                others.push(text);
            }
        }
        let mut explanation = format!("no order of the operations explains {failed}");
        if !others.is_empty() {
            explanation = format!("{explanation}; the others are {}", others.join(", "));
        }
        Violation { explanation, records: vec![self.furthest] }
    }
}
