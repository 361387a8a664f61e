//! Histories of objects: linearizability and sequential consistency.

use crate::object::{Kind, Object, State};
use crate::options::{Consistency, Model, Options};
use crate::queue::{Holds, without_drains};
use crate::{Judgement, NOTHING_SUCCEEDED, lacking};
use figures::history::{svg, window_of};
use histories::consistency::{Sequence, sequential};
use histories::formats::words::{Reading, contents, has_keys, operations_of};
use histories::formats::{Clients, Datum, FormatError, Log};
use histories::history::Sequential;
use histories::history::linearizability::{Budget, Linearizability, explain_of, linearizable};
use histories::history::objects::{CasRegister, Counter, Mutex, Register};

type ReadingOf<O> = Reading<<O as Sequential>::Call, <O as Sequential>::Return>;

/// Checks the history of the object that the options name, or of such an object for each key.
pub(crate) fn judge(
    log: Log,
    clients: &Clients,
    options: &Options,
) -> Result<Judgement, FormatError> {
    let object = object(&log, options)?;
    let reading = operations_of(&object, &log, clients)?;
    drop(log);
    let reading = without_drains(reading).map_err(|line| {
        let reason = "the elements of this drain are unknown, and so are the contents of the queue: is --model total-queue enough?";
        FormatError::new(line, reason)
    })?;
    if reading.operations.iter().all(|operation| operation.result.is_none()) {
        return Ok(Judgement::undecided(NOTHING_SUCCEEDED));
    }
    Ok(match options.consistency {
        Consistency::Sequential => sequence(&object, &reading, clients, options),
        _ => linearizability(&object, &reading, clients, options),
    })
}

/// Returns the object to which the history belongs.
fn object(log: &Log, options: &Options) -> Result<Object, FormatError> {
    let kind = match options.model {
        Model::CasRegister => Kind::CasRegister(CasRegister::holding(Datum::Nil)),
        Model::Mutex => Kind::Mutex(Mutex),
        Model::Queue => Kind::Queue(crate::queue::Queue::default()),
        Model::Counter => Kind::Counter(Counter),
        Model::Map => Kind::Map(contents(log)),
        _ => Kind::Register(Register::holding(Datum::Nil)),
    };
    let first = options.initial.as_ref().map(|first| match (&kind, first) {
        (Kind::Register(_), first) => Some(State::Register(first.clone())),
        (Kind::CasRegister(_), first) => Some(State::CasRegister(first.clone())),
        (Kind::Map(_), first) => Some(State::Map(first.clone())),
        (Kind::Counter(_), Datum::Int(first)) => Some(State::Counter((*first).into())),
        (Kind::Queue(_), Datum::List(things)) => Some(State::Queue(Holds::of(things))),
        _ => None,
    });
    let has_keys = has_keys(log);
    match first {
        Some(None) => {
            let (model, first) = (options.model, options.initial.clone().unwrap_or_default());
            Err(FormatError::new(
                0,
                format!("--initial {first} makes no sense with --model {model}"),
            ))
        }
        first => Ok(Object { kind, has_keys, first: first.flatten() }),
    }
}

fn linearizability(
    object: &Object,
    Reading { operations, lines }: &ReadingOf<Object>,
    clients: &Clients,
    options: &Options,
) -> Judgement {
    let call = |client| clients.call(client);
    let verdict = linearizable(object, operations, budget(options));
    let mut words = match &verdict {
        Linearizability::NotDecided(undecided) => {
            let keys = undecided.keys.iter().filter_map(|part| part.0.as_ref());
            lacking(undecided.lack, &keys.collect::<Vec<_>>(), options)
        }
        verdict => explain_of(object, operations, verdict, &call),
    };
    if let Linearizability::NotLinearizable(rejection) = &verdict {
        words += &format!("The operation begins in line {}.\n", lines[rejection.operation]);
    }
    let svg = options.svg.is_some().then(|| svg(&window_of(object, operations, &verdict, &call)));
    let verdict = match verdict {
        Linearizability::Linearizable(_) => Some(true),
        Linearizability::NotLinearizable(_) => Some(false),
        Linearizability::NotDecided(_) => None,
    };
    Judgement { words, verdict, svg, ..Judgement::default() }
}

pub(crate) fn budget(options: &Options) -> Budget {
    let all = Budget::default();
    Budget { steps: options.budget.unwrap_or(all.steps), ..all }
}

fn sequence(
    object: &Object,
    Reading { operations, lines }: &ReadingOf<Object>,
    clients: &Clients,
    options: &Options,
) -> Judgement {
    let (words, verdict) = match sequential(object, operations, budget(options)) {
        Sequence::Sequential(order) => {
            let all = order.len();
            let words =
                format!("sequentially consistent: {all} operations can be put in one order\n");
            (words, Some(true))
        }
        Sequence::NotSequential(rejection) => {
            let (some, all) = (rejection.order.len(), operations.len());
            let mut words = format!(
                "not sequentially consistent: of {all} operations at most {some} can be put in order; then none of these can follow\n"
            );
            for index in rejection.next {
                let operation = &operations[index];
                let told = object.words(&operation.call, operation.result.as_ref());
                let (client, line) = (clients.call(operation.op.client), lines[index]);
                words += &format!("  `{told}` of client {client} (line {line})\n");
            }
            (words, Some(false))
        }
        Sequence::NotDecided(lack) => (lacking(lack, &[], options), None),
    };
    Judgement { words, verdict, ..Judgement::default() }
}
