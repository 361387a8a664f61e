//! A queue that can be drained: one operation removes several elements, one after the other.

use histories::formats::Datum;
use histories::formats::words::{Reading, Said, Words};
use histories::history::Sequential;
use histories::history::objects::{Queue as Plain, QueueCall, QueueReturn};
use histories::history::sequential::Effect;
use std::collections::{BTreeMap, VecDeque};
use std::fmt;

use crate::object::{Call, Object, Return};

#[derive(Default)]
pub(crate) struct Queue(Plain<Datum>);

/// Call to the queue.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Asked {
    /// Enqueue or dequeue.
    Plain(QueueCall<Datum>),
    /// Remove all elements.
    Drain,
    /// A step of the drain with this index, which removes the element with this number.
    Take { drain: usize, number: usize, is_last: bool },
}

/// Result of a call.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Answer {
    Plain(QueueReturn<Datum>),
    Drained(Vec<Datum>),
}

/// The elements in the queue, and the number of steps that each open drain has taken.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub(crate) struct Holds {
    things: VecDeque<Datum>,
    drains: BTreeMap<usize, usize>,
}

impl fmt::Debug for Holds {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.things.fmt(f)
    }
}

impl Holds {
    /// Returns a state with these elements, the first one in front.
    pub(crate) fn of(things: &[Datum]) -> Self {
        Holds { things: things.iter().cloned().collect(), drains: BTreeMap::new() }
    }
}

impl Sequential for Queue {
    type Call = Asked;
    type Return = Answer;
    type State = Holds;
    type Key = ();

    fn initial(&self) -> impl IntoIterator<Item = Holds> {
        [Holds::default()]
    }

    fn apply(
        &self,
        state: &Holds,
        call: &Asked,
        result: Option<&Answer>,
    ) -> impl IntoIterator<Item = Holds> {
        let result = match result {
            Some(Answer::Plain(result)) => Some(result),
            _ => None,
        };
        let mut drains = state.drains.clone();
        let call = match call {
            Asked::Plain(call) => call,
            Asked::Drain => return None,
            Asked::Take { drain, number, is_last } => {
                if drains.remove(drain).unwrap_or(0) != *number {
                    return None;
                }
                if !is_last {
                    drains.insert(*drain, number + 1);
                }
                &QueueCall::Dequeue
            }
        };
        let things = self.0.apply(&state.things, call, result).into_iter().next()?;
        Some(Holds { things, drains })
    }

    fn key(&self, _: &Asked) {}

    fn effect(&self, call: &Asked, result: Option<&Answer>) -> Effect {
        match (call, result) {
            (Asked::Plain(call), Some(Answer::Plain(result))) => self.0.effect(call, Some(result)),
            (Asked::Plain(call), _) => self.0.effect(call, None),
            _ => Effect::Any,
        }
    }

    fn size(&self, state: &Holds) -> usize {
        self.0.size(&state.things) + 64 * state.drains.len()
    }

    fn words(&self, call: &Asked, result: Option<&Answer>) -> String {
        let result = match result {
            Some(Answer::Plain(result)) => Some(result),
            _ => None,
        };
        match call {
            Asked::Plain(call) => self.0.words(call, result),
            Asked::Drain => "drain".to_string(),
            Asked::Take { .. } => format!("drain: {}", self.0.words(&QueueCall::Dequeue, result)),
        }
    }
}

impl Words for Queue {
    fn call(&self, said: Said) -> Result<Asked, String> {
        match said.f {
            "drain" => Ok(Asked::Drain),
            _ => self.0.call(said).map(Asked::Plain),
        }
    }

    fn result(&self, call: &Asked, said: Said) -> Result<Answer, String> {
        match (call, said.value) {
            (Asked::Plain(call), _) => self.0.result(call, said).map(Answer::Plain),
            (_, Datum::Nil) => Ok(Answer::Drained(Vec::new())),
            (_, Datum::List(things)) => Ok(Answer::Drained(things.clone())),
            (_, other) => {
                Err(format!("a drain gives a list of what it took, not {}", other.shown()))
            }
        }
    }
}

/// Replaces each drain by the operations of which it consists. Fails with the line of a drain whose
/// result is unknown.
pub(crate) fn without_drains(
    reading: Reading<<Object as Sequential>::Call, Return>,
) -> Result<Reading<<Object as Sequential>::Call, Return>, u64> {
    let mut several = Reading { operations: Vec::new(), lines: Vec::new() };
    for (drain, (operation, line)) in reading.operations.into_iter().zip(reading.lines).enumerate()
    {
        let (part, Call::Queue(Asked::Drain)) = &operation.call else {
            several.operations.push(operation);
            several.lines.push(line);
            continue;
        };
        let Some(Return::Queue(Answer::Drained(things))) = &operation.result else {
            return Err(line);
        };
        for (number, thing) in things.iter().enumerate() {
            let is_last = number + 1 == things.len();
            let call = Call::Queue(Asked::Take { drain, number, is_last });
            let result = Answer::Plain(QueueReturn::Dequeued(Some(thing.clone())));
            let (call, result) = ((part.clone(), call), Some(Return::Queue(result)));
            several.operations.push(histories::history::Operation {
                call,
                result,
                ..operation.clone()
            });
            several.lines.push(line);
        }
    }
    Ok(several)
}
