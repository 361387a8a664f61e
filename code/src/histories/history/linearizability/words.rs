//! Verdicts as text.

use super::{Exhausted, Linearizability, OperationOf, Point, Rejection, Undecided, VerdictOf};
use crate::history::Sequential;

/// Maximum number of operations or keys in a text.
const MOST_NAMED: usize = 12;

/// Returns the verdict as text for people: the first line has the result, the rest the reason, and
/// for a rejection an order of the operations before it.
pub fn explain<S: Sequential>(
    object: &S,
    operations: &[OperationOf<S>],
    verdict: &VerdictOf<S>,
) -> String {
    explain_of(object, operations, verdict, &|client| client.to_string())
}

/// Like [`explain`]; `client` returns the name of a client.
pub fn explain_of<S: Sequential>(
    object: &S,
    operations: &[OperationOf<S>],
    verdict: &VerdictOf<S>,
    client: &dyn Fn(u32) -> String,
) -> String {
    match verdict {
        Linearizability::Linearizable(order) => {
            let (all, placed) = (operations.len(), order.len());
            match all - placed {
                0 if all == 1 => "linearizable: 1 operation can be placed in one order\n".into(),
                0 if all == 2 => {
                    "linearizable: both operations can be placed in one order\n".into()
                }
                0 => format!("linearizable: all {all} operations can be placed in one order\n"),
                left => {
                    let [s, others] = [all, left].map(|count| if count == 1 { "" } else { "s" });
                    format!(
                        "linearizable: {placed} of {all} operation{s} can be placed in one order; {left} other{others} never returned and need not have taken effect\n"
                    )
                }
            }
        }
        Linearizability::NotLinearizable(rejection) => {
            why_not(object, operations, rejection, client)
                + "The operations that returned before it have a valid order, for example:\n"
                + &order_in_words(object, operations, &rejection.order, client)
        }
        Linearizability::NotDecided(undecided) => not_decided(undecided),
    }
}

/// Like [`explain`], but without the order.
pub fn summarise<S: Sequential>(
    object: &S,
    operations: &[OperationOf<S>],
    verdict: &VerdictOf<S>,
) -> String {
    summarise_of(object, operations, verdict, &|client| client.to_string())
}

/// Like [`explain_of`], but without the order.
pub fn summarise_of<S: Sequential>(
    object: &S,
    operations: &[OperationOf<S>],
    verdict: &VerdictOf<S>,
    client: &dyn Fn(u32) -> String,
) -> String {
    match verdict {
        Linearizability::NotLinearizable(rejection) => {
            why_not(object, operations, rejection, client)
        }
        _ => explain_of(object, operations, verdict, client),
    }
}

fn why_not<S: Sequential>(
    object: &S,
    operations: &[OperationOf<S>],
    rejection: &Rejection<S::Key, S::State>,
    client: &dyn Fn(u32) -> String,
) -> String {
    let misfit = name(object, &operations[rejection.operation], client);
    let why = match rejection.states.as_slice() {
        [] if rejection.longest => "Its result contradicts the operations that returned before it.".to_string(),
        [] => "Later results leave no place for it. (Perhaps more can be explained, but the budget did not suffice to find out.)".to_string(),
        [state] => format!("At no time between its call and its return could it have this result. Just before it returns, the state can only be {state:?}."),
        states => {
            let states: Vec<String> = states.iter().map(|state| format!("{state:?}")).collect();
            format!("At no time between its call and its return could it have this result. Just before it returns, the state can only be one of {}.", states.join(", "))
        }
    };
    format!("not linearizable: there is no place for {misfit}\n{why}\n")
}

/// Returns the last operations of the order, one per line.
fn order_in_words<S: Sequential>(
    object: &S,
    operations: &[OperationOf<S>],
    order: &[Point],
    client: &dyn Fn(u32) -> String,
) -> String {
    let skipped = order.len().saturating_sub(MOST_NAMED);
    let mut text = match skipped {
        0 => String::new(),
        1 => "  … 1 operation before\n".to_string(),
        _ => format!("  … {skipped} operations before\n"),
    };
    for point in &order[skipped..] {
        text += &format!("  {}\n", name(object, &operations[point.operation], client));
    }
    if order.is_empty() {
        text += "  (none)\n";
    }
    text
}

/// Returns the operation and its client.
fn name<S: Sequential>(
    object: &S,
    operation: &OperationOf<S>,
    client: &dyn Fn(u32) -> String,
) -> String {
    let words = object.words(&operation.call, operation.result.as_ref());
    format!("`{words}` of client {}", client(operation.op.client))
}

fn not_decided<K: std::fmt::Debug>(undecided: &Undecided<K>) -> String {
    let keys = &undecided.keys;
    let shown: Vec<String> = keys.iter().take(MOST_NAMED).map(|key| format!("{key:?}")).collect();
    let more = match keys.len() - shown.len() {
        0 => String::new(),
        more => format!(" and {more} more"),
    };
    let of = match shown.as_slice() {
        [one] if one == "()" => String::new(),
        _ => format!(" for {}{more}; all other keys are linearizable", shown.join(", ")),
    };
    undecided.lack.explain(&of)
}

impl Exhausted {
    /// Returns a text that says that this resource ran out, and what to do about it; `of` continues
    /// the first sentence.
    pub fn explain(self, of: &str) -> String {
        let (lack, advice) = match self {
            Exhausted::Steps => ("steps", "Allow more with a larger budget."),
            Exhausted::Bytes => ("memory", "More steps would not help: check a shorter history."),
        };
        format!("not decided: the budget of {lack} was used up{of}\n{advice}\n")
    }
}
