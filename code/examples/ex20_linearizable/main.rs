// Exercise 20: a search for an order of the operations that explains their results.

use Action::{Cas, Get, Set};

/// A call with its result.
#[derive(Clone, Copy)]
pub(crate) enum Action {
    Get(u8),
    Set(u8),
    Cas(u8, u8, bool),
}

/// A client, its action, and the times at which the action starts and finishes.
type Operation = (u32, Action, u64, u64);

pub(crate) const HISTORY: &[Operation] = &[
    (1, Set(1), 150, 410),
    (1, Get(4), 575, 725),
    (2, Get(1), 70, 230),
    (2, Cas(1, 2, true), 270, 530),
    (2, Get(2), 785, 935), // client 2's final read
    (3, Get(1), 175, 325),
    (3, Get(2), 375, 525),
    (3, Cas(2, 4, true), 650, 890),
    (4, Set(0), 100, 380),
    (4, Cas(0, 3, false), 450, 750),
];

/// Returns the value of x after the action, or `None` if its result is impossible.
fn apply(x: u8, action: Action) -> Option<u8> {
    match action {
        Get(value) => (x == value).then_some(x),
        Set(value) => Some(value),
        Cas(old, new, true) => (x == old).then_some(new),
        Cas(old, _, false) => (x != old).then_some(x),
    }
}

/// Returns an order in which the operations can take effect, starting from the value `x`.
fn linearize(x: u8, operations: &[Operation]) -> Option<Vec<Operation>> {
    if operations.is_empty() {
        return Some(Vec::new());
    }
    operations.iter().enumerate().find_map(|(i, &(_, action, start, _))| {
        // An operation cannot go first if another one finished before it started.
        if operations.iter().any(|&(.., finish)| finish < start) {
            return None;
        }
        let mut order = linearize(apply(x, action)?, &without(operations, i))?;
        order.insert(0, operations[i]);
        Some(order)
    })
}

fn without(operations: &[Operation], i: usize) -> Vec<Operation> {
    [&operations[..i], &operations[i + 1..]].concat()
}

/// Tries every initial value, and returns the first one that has an order, with that order.
fn explain(history: &[Operation]) -> Option<(u8, Vec<Operation>)> {
    (0..=u8::MAX).find_map(|x| Some((x, linearize(x, history)?)))
}

fn print(title: &str, (x, order): (u8, Vec<Operation>)) {
    println!("{title} is linearizable, starting from x = {x}:");
    for (client, action, ..) in order {
        match action {
            Get(value) => println!("  client {client}: get(x) -> {value}"),
            Set(value) => println!("  client {client}: set(x, {value})"),
            Cas(old, new, ok) => println!("  client {client}: cas(x, {old}, {new}) -> {ok}"),
        }
    }
}

fn main() {
    if let Some(explanation) = explain(HISTORY) {
        return print("The history", explanation);
    }
    println!("The history is not linearizable.");

    // A read changes nothing, so it is part of the violation if the rest fits without it.
    for (i, &(client, action, ..)) in HISTORY.iter().enumerate() {
        let Get(value) = action else { continue };
        if let Some(explanation) = explain(&without(HISTORY, i)) {
            print(&format!("Without client {client}'s read of {value}, it"), explanation);
        }
    }
}
