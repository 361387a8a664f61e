//! Damage to a correct history, as a broken system would cause it.

use super::runs::{Dice, Op, Outcome, System};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Damage {
    /// A read lacks an element, an account or an add.
    Dropped,
    /// Two reads have each other's results; in a bank, each other's first balance.
    Swapped,
    /// An element or an id occurs twice, or an add or a credit counts twice.
    Doubled,
    /// A read has an element or an amount that no client wrote.
    Invented,
    /// A read sees a write that begins after it; in a bank, the credit of that transfer.
    Future,
    /// A write that took effect is reported as failed.
    FailedSeen,
    /// The last read or drain returns only the first part of its result.
    CutShort,
    /// Each read of a set has a random choice of the elements whose adds have begun, and the last has all.
    Scrambled,
}

pub(super) const DAMAGES: [Damage; 8] = {
    use Damage::*;
    [Dropped, Swapped, Doubled, Invented, Future, FailedSeen, CutShort, Scrambled]
};

impl Damage {
    /// Returns whether the system has anything that can be damaged in this way.
    pub(super) fn applies_to(self, system: System) -> bool {
        match (self, system) {
            (_, System::Ids) => matches!(self, Damage::Swapped | Damage::Doubled),
            (Damage::Scrambled, _) => matches!(system, System::Set | System::Broadcast),
            _ => true,
        }
    }

    /// Damages the operations on key 0. The history stays the same if it has no suitable operation.
    pub(super) fn apply(self, system: System, ops: &mut [Op], dice: &mut Dice) -> Option<()> {
        let all = |is: &dyn Fn(&Op) -> bool| -> Vec<usize> {
            (0..ops.len()).filter(|at| ops[*at].key == 0 && is(&ops[*at])).collect()
        };
        let reads = all(&|op| op.argument.is_none() && op.outcome == Outcome::Ok);
        let read = if self == Damage::CutShort { *reads.last()? } else { dice.pick(&reads)? };
        let other = dice.pick(&reads).filter(|other| ops[*other].f == ops[read].f)?;
        let is_future = |op: &Op| op.began > ops[read].ended;
        let writes = all(&|op| op.argument.is_some() && is_future(op) == (self == Damage::Future));
        let write = dice.pick(&writes);
        let argument = write.and_then(|write| ops[write].argument);
        let (mine, theirs) = (ops[read].result.clone(), ops[other].result.clone());
        match (self, system) {
            (Damage::FailedSeen, _) => ops[write?].outcome = Outcome::Fail,
            (Damage::Scrambled, _) => scramble(ops, &reads, dice),
            (Damage::Swapped, System::Bank) => {
                (ops[read].result[0], ops[other].result[0]) = (theirs[0], mine[0]);
            }
            (Damage::Swapped, _) => (ops[read].result, ops[other].result) = (theirs, mine),
            (_, System::Ids) => ops[read].result = theirs,
            (_, System::Bank | System::GCounter | System::PnCounter) => {
                self.change_amounts(system, &mut ops[read].result, argument?, dice);
            }
            _ => self.change_elements(&mut ops[read], argument?, dice)?,
        }
        Some(())
    }

    fn change_amounts(self, system: System, result: &mut Vec<i64>, amount: i64, dice: &mut Dice) {
        match (self, system) {
            (Damage::Dropped, System::Bank) => drop(result.remove(dice.below(2))),
            (Damage::CutShort, System::Bank) => result.truncate(dice.below(2)),
            (Damage::Invented, System::Bank) if dice.below(2) == 0 => {
                *result = vec![result[0] + 7, result[1] - 7];
            }
            (Damage::Dropped, _) => result[0] -= amount,
            (Damage::CutShort, _) => result[0] /= 2,
            (Damage::Invented, _) => result[0] += 1 + dice.below(9) as i64,
            _ => result[0] += amount,
        }
    }

    fn change_elements(self, read: &mut Op, element: i64, dice: &mut Dice) -> Option<()> {
        let at = dice.below(read.result.len().max(1));
        let added = match self {
            Damage::Dropped => return (at < read.result.len()).then(|| _ = read.result.remove(at)),
            Damage::CutShort => {
                read.result.truncate(at);
                return Some(());
            }
            Damage::Doubled if read.f != "dequeue" => *read.result.get(at)?,
            Damage::Doubled => return None,
            Damage::Invented => 99,
            _ => element,
        };
        if read.f == "dequeue" {
            read.result.clear();
        }
        read.result.push(added);
        Some(())
    }
}

fn scramble(ops: &mut [Op], reads: &[usize], dice: &mut Dice) {
    for read in reads {
        let possible =
            |op: &&Op| op.key == 0 && op.outcome != Outcome::Fail && op.began < ops[*read].ended;
        let mut elements: Vec<i64> =
            ops.iter().filter(possible).filter_map(|op| op.argument).collect();
        elements.sort_unstable();
        elements.dedup();
        elements.retain(|_| Some(read) == reads.last() || dice.below(3) > 0);
        ops[*read].result = elements;
    }
}
