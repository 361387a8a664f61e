//! Damage to a history, as a broken system would cause it.

use super::made::{Call, Dice, Form, History, Op, Outcome};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Damage {
    Dropped,
    Swapped,
    Doubled,
    Invented,
    Future,
    Stale,
    FailedSeen,
    CutShort,
}

use Damage::*;

pub(super) const ALL: [Damage; 8] =
    [Dropped, Swapped, Doubled, Invented, Future, Stale, FailedSeen, CutShort];

impl Damage {
    /// Returns whether this damage can happen to the model.
    pub(super) fn concerns(self, model: &str) -> bool {
        match self {
            CutShort => model == "queue",
            Doubled => model != "register",
            Invented | Future | Stale => model != "mutex",
            Dropped | Swapped | FailedSeen => true,
        }
    }

    /// Damages a random operation, if it is suitable.
    pub(super) fn strike(self, history: &mut History, dice: &mut Dice) -> Option<()> {
        let succeeded = |op: &Op| op.outcome == Outcome::Ok;
        let at = index(history, dice, |op| match (self, history.model) {
            (FailedSeen, _) => succeeded(op) && !reads(op),
            (_, "mutex") => succeeded(op),
            (Doubled, "cas-register") => succeeded(op) && matches!(op.call, Call::Cas(..)),
            (CutShort, _) => succeeded(op) && op.call == Call::Drain,
            _ => succeeded(op) && reads(op),
        })?;
        let op = history.ops[at].clone();
        let peer = index(history, dice, |it| {
            succeeded(it) && it.key == op.key && reads(it) == reads(&op) && *it != op
        });
        match (self, history.model) {
            (FailedSeen, _) => history.ops[at].outcome = Outcome::Failed,
            (Dropped, "mutex") => drop(history.ops.remove(at)),
            (Swapped, "mutex") => {
                history.ops[at].call = std::mem::replace(&mut history.ops[peer?].call, op.call);
            }
            (Doubled, "mutex" | "cas-register") => {
                let end = history.ops.iter().map(|op| op.returned).max()?;
                history.ops.push(Op { client: end, invoked: end + 1, returned: end + 2, ..op });
            }
            _ => self.falsify(history, at, peer, dice)?,
        }
        Some(())
    }

    /// Changes the result of a read, a dequeue or a drain.
    fn falsify(
        self,
        history: &mut History,
        at: usize,
        peer: Option<usize>,
        dice: &mut Dice,
    ) -> Option<()> {
        let op = history.ops[at].clone();
        let has_parts = |op: &Op| {
            op.call == Call::Drain || history.form != Form::Value || history.model == "counter"
        };
        let (is_whole, mut result) = (!has_parts(&op), op.result.clone());
        let part = dice.pick(&(0..result.len()).collect::<Vec<_>>());
        let mut insert = |value| result.insert(if is_whole { 0 } else { part.unwrap_or(0) }, value);
        match self {
            Invented => insert(-99),
            Future => {
                let later =
                    history.ops.iter().filter(|it| it.key == op.key && it.invoked > op.returned);
                insert(dice.pick(&later.filter_map(value).collect::<Vec<_>>())?);
            }
            Doubled if is_whole => insert(*history.ops[peer?].result.first()?),
            Doubled => insert(op.result[part?]),
            Dropped => drop(result.remove(part?)),
            CutShort => result.truncate(part?),
            Swapped if result.len() > 1 && history.model != "counter" => result.swap(0, part?),
            Swapped => {
                let peer = peer.filter(|peer| history.ops[*peer].call == op.call)?;
                result = std::mem::replace(&mut history.ops[peer].result, result);
            }
            Stale | FailedSeen => {
                let past = history.past.iter().filter(|it| it.0 == op.key && it.1 < op.invoked);
                result = dice.pick(&past.map(|it| it.2.clone()).collect::<Vec<_>>())?;
            }
        }
        result.truncate(if is_whole { 1 } else { usize::MAX });
        history.ops[at].result = result;
        Some(())
    }
}

fn index(history: &History, dice: &mut Dice, fits: impl Fn(&Op) -> bool) -> Option<usize> {
    dice.pick(&(0..history.ops.len()).filter(|at| fits(&history.ops[*at])).collect::<Vec<_>>())
}

fn reads(op: &Op) -> bool {
    matches!(op.call, Call::Read | Call::Dequeue | Call::Drain)
}

fn value(op: &Op) -> Option<i64> {
    match op.call {
        Call::Write(it)
        | Call::Cas(_, it)
        | Call::Append(it)
        | Call::Add(it)
        | Call::Enqueue(it) => Some(it),
        _ => None,
    }
}
