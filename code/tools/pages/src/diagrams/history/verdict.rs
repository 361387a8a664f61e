//! Asks the linearizability checker about a history, one key at a time, because each key has its own initial value.

use figures::history::Place;
use histories::basics::OpId;
use histories::history::linearizability::{Budget, Linearizability, Point, Rejection};
use histories::history::objects::CasRegister;
use histories::history::{self, Moment, linearizable};

use super::operations::History;
use super::register::{self, Access, Value};
use crate::diagrams::lines::{Line, Mistake};

/// Limits of the check of one key, which a page waits for.
const BUDGET: Budget = Budget { steps: 300_000, bytes: 64 << 20 };

/// Stands for the initial values that no operation mentions. It has a control character, so no block can contain it.
const ANOTHER: &str = "\0";

/// The verdict in words, and the point at which each operation takes effect.
pub(super) struct Verdict {
    pub(super) words: String,
    pub(super) places: Vec<Place>,
}

impl Verdict {
    pub(super) fn on(history: &History, initial: Option<&Line>) -> Result<Self, Mistake> {
        let accesses: Vec<Access> =
            history.operations.iter().map(Access::of).collect::<Result<_, _>>()?;
        let keys = keys(history, &accesses)?;
        let initial = initial.map(|line| line.read(|text| register::initial(text, &keys)));
        let initial = initial.transpose()?.unwrap_or_else(|| vec![None; keys.len()]);
        let mut order = Vec::new();
        for (key, initial) in keys.iter().zip(initial) {
            match check(history, &accesses, key, initial) {
                Linearizability::Linearizable(points) => order.extend(points),
                Linearizability::NotLinearizable(rejection) => {
                    return Ok(rejected(history, key, keys.len(), &rejection));
                }
                Linearizability::NotDecided(_) => {
                    let what = "too many operations overlap for a quick verdict: shorten the history, or remove `verdict:`";
                    return Err(Mistake::of_block(what));
                }
            }
        }
        order.sort_by_key(|point| point.before);
        let mut words =
            "The history is linearizable: the operations can take effect at the numbered points."
                .to_owned();
        if order.len() < accesses.len() {
            words += " An operation without a point never returns, and need not take effect.";
        }
        Ok(Verdict { words, places: places(history, &order) })
    }
}

/// Returns the keys in the order of their first use.
fn keys<'a>(history: &History, accesses: &'a [Access]) -> Result<Vec<&'a str>, Mistake> {
    let mut keys: Vec<&str> = Vec::new();
    for access in accesses {
        keys.extend(Some(access.key.as_str()).filter(|key| !keys.contains(key)));
    }
    let unnamed = accesses.iter().position(|access| access.key.is_empty());
    match (unnamed, keys.iter().find(|key| !key.is_empty())) {
        (Some(index), Some(key)) => Err(Mistake {
            line: history.operations[index].line,
            what: format!(
                "this operation names no key, but another one names `{key}`: write `read({key}) -> 1` and `write({key}, 1)`"
            ),
        }),
        _ => Ok(keys),
    }
}

/// Checks the operations on one key. The verdict refers to them by their indexes in the whole history.
fn check(
    history: &History,
    accesses: &[Access],
    key: &str,
    initial: Option<Value>,
) -> Linearizability<(), Value> {
    let own: Vec<usize> = (0..accesses.len()).filter(|&index| accesses[index].key == key).collect();
    let moment = |position| Moment { position, at: position };
    let operation = |&index: &usize| {
        let (written, access) = (&history.operations[index], &accesses[index]);
        history::Operation {
            op: OpId { client: written.client, number: index as u64 },
            node: None,
            call: access.call.clone(),
            result: access.result.clone(),
            invoked: moment(written.invoked),
            returned: written.returned.map(moment),
        }
    };
    let mentioned = own.iter().flat_map(|&index| accesses[index].values()).cloned();
    let mut possible: Vec<Value> = mentioned.chain([Value(ANOTHER.to_owned())]).collect();
    possible.sort_by(|a, b| a.0.cmp(&b.0));
    possible.dedup();
    let register = CasRegister::holding_one_of(initial.map_or(possible, |value| vec![value]));
    let mut verdict =
        linearizable(&register, &own.iter().map(operation).collect::<Vec<_>>(), BUDGET);
    let order = match &mut verdict {
        Linearizability::Linearizable(order) => order,
        Linearizability::NotLinearizable(rejection) => {
            rejection.operation = own[rejection.operation];
            &mut rejection.order
        }
        Linearizability::NotDecided(_) => return verdict,
    };
    order.iter_mut().for_each(|point| point.operation = own[point.operation]);
    verdict
}

fn rejected(
    history: &History,
    key: &str,
    keys: usize,
    rejection: &Rejection<(), Value>,
) -> Verdict {
    let misfit = &history.operations[rejection.operation];
    let (label, client) = (misfit.label(), history.client_of(misfit));
    let mut words = format!(
        "The history is not linearizable: {label} by {client} cannot take effect at any point."
    );
    if let [Value(only)] = &rejection.states[..]
        && only != ANOTHER
    {
        let subject = if key.is_empty() { "the value" } else { key };
        words += &format!(" Just before it returns, {subject} can only be {only}.");
    }
    if !rejection.order.is_empty() {
        let on = if keys > 1 { format!(" on {key}") } else { String::new() };
        words +=
            &format!(" The numbered points show a valid order for the operations{on} up to then.");
    }
    let mut places = places(history, &rejection.order);
    places[rejection.operation] = Place::Nowhere;
    Verdict { words, places }
}

fn places(history: &History, order: &[Point]) -> Vec<Place> {
    let mut places = vec![Place::Open; history.operations.len()];
    for (number, point) in (1..).zip(order) {
        places[point.operation] = Place::Before(point.before, number);
    }
    places
}
