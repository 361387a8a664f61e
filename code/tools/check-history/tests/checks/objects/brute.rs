//! The guarantees by their definitions: all orders are tried.

use super::made::{Call, Contents, History, Op, Outcome};
use crate::consistency::brute::{Guarantee, is_causal, keeps};
use histories::consistency::{Access, What};
use std::collections::BTreeSet;

/// Returns whether the history keeps the guarantee.
pub(super) fn holds(history: &History, level: &str) -> bool {
    let before: fn(&Op, &Op) -> bool = match level {
        "linearizable" => |a, b| a.outcome == Outcome::Ok && a.returned < b.invoked,
        "sequential" => |a, b| a.client == b.client && a.invoked < b.invoked,
        "causal" => return is_causal(&accesses(history)),
        "read-your-writes" => return keeps(&accesses(history), Guarantee::Writes),
        _ => return keeps(&accesses(history), Guarantee::Reads),
    };
    // A drain takes a turn for each element, and one in which it finds the queue empty.
    let turns = |op: &Op| match (op.outcome, &op.call) {
        (Outcome::Failed, _) => 0,
        (_, Call::Drain) => op.result.len() + 1,
        _ => 1,
    };
    let (left, states) =
        (history.ops.iter().map(turns), vec![history.initial.clone(); history.keys]);
    Orders { history, before, tried: BTreeSet::new() }.exists(left.collect(), states)
}

struct Orders<'a> {
    history: &'a History,
    before: fn(&Op, &Op) -> bool,
    tried: BTreeSet<(Vec<usize>, Vec<Contents>)>,
}

impl Orders<'_> {
    /// Returns whether the remaining turns have an order. Those of unknown operations may be left out.
    #[expect(clippy::needless_pass_by_value, reason = "each call has a copy of its own")]
    fn exists(&mut self, left: Vec<usize>, states: Vec<Contents>) -> bool {
        let ops = &self.history.ops;
        let open: Vec<usize> = (0..ops.len()).filter(|at| left[*at] > 0).collect();
        if open.iter().all(|at| ops[*at].outcome == Outcome::Unknown) {
            return true;
        }
        self.tried.insert((left.clone(), states.clone()))
            && open.iter().any(|&at| {
                let op = &ops[at];
                if open.iter().any(|other| (self.before)(&ops[*other], op)) {
                    return false;
                }
                let Some(state) = after(self.history, op, left[at], &states[op.key]) else {
                    return false;
                };
                let (mut left, mut states) = (left.clone(), states.clone());
                (left[at], states[op.key]) = (left[at] - 1, state);
                self.exists(left, states)
            })
    }
}

/// Returns the state after a turn of the operation, or `None` if it cannot have its result.
fn after(history: &History, op: &Op, left: usize, state: &[i64]) -> Option<Contents> {
    let is_unknown = op.outcome == Outcome::Unknown;
    let rest = state.get(1..).unwrap_or_default().to_vec();
    let sum = |amounts: &[i64]| amounts.iter().sum::<i64>();
    let (fits, next) = match &op.call {
        Call::Read if history.model == "counter" => (sum(state) == sum(&op.result), state.to_vec()),
        Call::Read => (state == op.result, state.to_vec()),
        Call::Write(value) => (true, vec![*value]),
        Call::Delete => (true, vec![]),
        Call::Cas(from, to) => (state == from, vec![*to]),
        Call::Add(amount) => (true, vec![sum(state) + amount]),
        Call::Append(value) | Call::Enqueue(value) => (true, [state, &[*value]].concat()),
        Call::Acquire => (state.is_empty(), vec![1]),
        Call::Release => (!state.is_empty(), vec![]),
        Call::Dequeue => (is_unknown || state.first() == op.result.first(), rest),
        Call::Drain => (state.first() == op.result.get(op.result.len() + 1 - left), rest),
    };
    fits.then_some(next)
}

fn accesses(history: &History) -> Vec<Access<u8, u32>> {
    let access = |op: &Op| {
        let what = match (op.outcome, &op.call) {
            (Outcome::Ok, Call::Write(value)) => What::Write(*value as u32),
            (Outcome::Unknown, Call::Write(value)) => What::MaybeWrite(*value as u32),
            (Outcome::Ok, _) if op.result == history.initial => What::Read(None),
            // No write has the value 0, so it can stand for nil where that is not the initial value.
            (Outcome::Ok, _) => What::Read(Some(op.result.first().map_or(0, |it| *it as u32))),
            _ => return None,
        };
        Some(Access { client: op.client as u32, key: op.key as u8, what })
    };
    history.ops.iter().filter_map(access).collect()
}
