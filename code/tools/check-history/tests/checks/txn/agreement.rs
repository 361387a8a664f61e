//! The checker agrees with brute force on many small histories.

use crate::effort;
use crate::golden;
use crate::txn::brute::{State, carry_out, holds};
use benches::database::{Draws, History};
use histories::txn::{
    Action, Guarantee, Level, Outcome, STEPS, Serializability, Store, Transaction, check,
};
use std::collections::BTreeMap;

/// Returns a history of transactions that are executed action by action or one by one. Some of
/// their reads return the content from some writes ago.
pub(crate) fn sample(store: Store, draws: &mut Draws) -> History {
    let number = 3 + draws.below(3);
    let interleaved = draws.below(2) == 0;
    let staleness = draws.below(4);
    let mut history: History = (0..number).map(|_| empty(draws)).collect();
    let mut lengths: Vec<usize> = (0..number).map(|_| 1 + draws.below(3)).collect();
    let mut states: States = vec![BTreeMap::new()];
    let (mut clock, mut who) = (0, 0);
    while lengths.iter().any(|&left| left > 0) {
        if interleaved || lengths[who] == 0 {
            who = draws.below(number);
        }
        let Some(left) = lengths[who].checked_sub(1) else { continue };
        lengths[who] = left;
        if history[who].actions.is_empty() {
            history[who].invoked = clock;
        }
        let action = action(store, staleness, &mut states, draws);
        history[who].actions.push(action);
        clock += 1 + draws.below(2) as u64;
        history[who].returned = (left == 0).then_some(clock);
    }
    for transaction in &mut history {
        if transaction.outcome == Outcome::Unknown {
            transaction.returned = None;
            transaction.actions.retain(|action| matches!(action, Action::Write(..)));
        }
    }
    history
}

/// Content of each key after each write.
type States = Vec<State>;

/// Returns a write of a new value, or a read of the current content or that from some writes ago.
fn action(
    store: Store,
    staleness: usize,
    states: &mut States,
    draws: &mut Draws,
) -> Action<u32, u32> {
    let key = draws.below(2) as u32;
    if draws.below(2) == 0 {
        let write = Action::Write(key, states.len() as u32);
        let alone = Transaction { actions: vec![write.clone()], ..empty(&mut Draws(0)) };
        let state = states.last().unwrap().clone();
        states.push(carry_out(store, &alone, state).unwrap());
        write
    } else {
        let back = if draws.below(2) == 0 { draws.below(staleness + 1) } else { 0 };
        let state = &states[states.len() - 1 - back.min(states.len() - 1)];
        Action::Read(key, state.get(&key).cloned().unwrap_or_default())
    }
}

fn empty(draws: &mut Draws) -> Transaction<u32, u32> {
    let outcome = match draws.below(12) {
        0 => Outcome::Aborted,
        1 => Outcome::Unknown,
        _ => Outcome::Committed,
    };
    Transaction { actions: Vec::new(), outcome, invoked: 0, returned: None }
}

/// Compares the verdicts with those of brute force, and executes every order that the checker
/// returns.
fn agrees(store: Store, level: Level) {
    let samples = effort::seeds(10_000, 1_000_000);
    let mut draws = Draws(1);
    let mut fine = 0;
    let guarantee = match level {
        Level::Serializable => Guarantee::Serializable,
        Level::StrictSerializable => Guarantee::StrictSerializable,
    };
    for _ in 0..samples {
        let history = sample(store, &mut draws);
        let expected = holds(store, guarantee, &history);
        match check(store, level, &history, STEPS).unwrap() {
            Serializability::Serializable(order) => {
                assert!(expected, "{store:?} {level:?} {history:#?}");
                let mut state = BTreeMap::new();
                for index in order {
                    state = carry_out(store, &history[index], state).expect("the order fits");
                }
                fine += 1;
            }
            Serializability::NotSerializable(anomaly) => {
                assert!(!expected, "{store:?} {level:?} {anomaly:?} {history:#?}");
            }
            Serializability::NotDecided(_) => panic!("so few are decided"),
        }
    }
    // Neither verdict is rare.
    assert!((samples / 5..samples * 4 / 5).contains(&fine), "{fine} of {samples} are fine");
    if effort::usual() {
        let name = format!("agreement-{store:?}-{level:?}").to_lowercase();
        let level =
            if level == Level::Serializable { "serializable" } else { "strictly serializable" };
        let store = if store == Store::Lists { "lists" } else { "registers" };
        let text =
            format!("{store}, {level}: {samples} histories compared, {fine} of them satisfy it\n");
        golden::check(&format!("{name}.txt"), &text);
    }
}

#[test]
fn lists_serializable() {
    agrees(Store::Lists, Level::Serializable);
}

#[test]
fn lists_strictly_serializable() {
    agrees(Store::Lists, Level::StrictSerializable);
}

#[test]
fn registers_serializable() {
    agrees(Store::Registers, Level::Serializable);
}

#[test]
fn registers_strictly_serializable() {
    agrees(Store::Registers, Level::StrictSerializable);
}
