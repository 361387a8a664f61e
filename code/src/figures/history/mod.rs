//! Draws histories: a line for each client, a bar for each operation, and the points at which
//! operations take effect.

mod layout;
mod svg;
mod text;

#[doc(hidden)]
pub use svg::sketch_within;
pub(crate) use svg::wrap;
pub use svg::{CSS, figure, inline, marked, sketch, svg};
pub use text::text;

use histories::history::Sequential;
use histories::history::linearizability::{
    Linearizability, OperationOf, Point, VerdictOf, explain_of, summarise_of,
};
use histories::history::sequential::Effect;
use std::collections::BTreeMap;

/// The part of a history that is drawn: the operations that explain a verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Window {
    /// Title, for screen readers.
    pub title: String,
    /// Short explanation of the verdict.
    pub summary: String,
    /// Full explanation of the verdict.
    pub why: String,
    /// The bars, in the order in which the operations were invoked.
    pub bars: Vec<Bar>,
    /// Number of operations that are not shown.
    pub hidden: usize,
    /// Names of clients.
    pub names: BTreeMap<u32, String>,
}

impl Window {
    /// Returns the name of a client in the picture.
    fn name(&self, client: u32) -> String {
        let name = self.names.get(&client);
        format!("client {}", name.cloned().unwrap_or_else(|| client.to_string()))
    }
}

/// An operation in the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    /// The client.
    pub client: u32,
    /// The call and its result.
    pub label: String,
    /// Position of the invocation in the history.
    pub invoked: u64,
    /// Position of the response, if there is one.
    pub returned: Option<u64>,
    /// Point at which the operation takes effect.
    pub place: Place,
}

/// Point at which an operation takes effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// Just before the event at this position. The second number is the operation's place in the
    /// order shown.
    Before(u64, u32),
    /// Before all operations with a point in the picture.
    Earlier,
    /// The operation does not fit anywhere.
    Nowhere,
    /// The verdict does not say.
    Open,
}

/// Greatest number of operations of an order that are shown, counted from the end.
const MOST_PLACED: usize = 12;
/// Greatest number of other concurrent operations that are shown.
const MOST_OTHERS: usize = 6;

/// Selects the operations to draw for this verdict.
pub fn window<S: Sequential>(
    object: &S,
    operations: &[OperationOf<S>],
    verdict: &VerdictOf<S>,
) -> Window {
    window_of(object, operations, verdict, &|client| client.to_string())
}

/// Like [`window`], with the names of clients given by `client`.
pub fn window_of<S: Sequential>(
    object: &S,
    operations: &[OperationOf<S>],
    verdict: &VerdictOf<S>,
    client: &dyn Fn(u32) -> String,
) -> Window {
    let why = explain_of(object, operations, verdict, client);
    let (order, misfit) = match verdict {
        Linearizability::Linearizable(order) => (order.as_slice(), None),
        Linearizability::NotLinearizable(rejection) => {
            (rejection.order.as_slice(), Some(rejection.operation))
        }
        Linearizability::NotDecided(_) => (&[][..], None),
    };
    let mut shown = last_placed(order);
    if let Some(misfit) = misfit {
        shown.insert(misfit, Place::Nowhere);
    }
    for index in still_open(object, operations, misfit) {
        let is_earlier = order.iter().any(|point| point.operation == index);
        let place = if is_earlier { Place::Earlier } else { Place::Open };
        shown.entry(index).or_insert(place);
    }
    let bar = |(&index, &place): (&usize, &Place)| {
        let operation = &operations[index];
        Bar {
            client: operation.op.client,
            label: object.words(&operation.call, operation.result.as_ref()),
            invoked: operation.invoked.position,
            returned: operation.returned.map(|at| at.position.max(operation.invoked.position)),
            place,
        }
    };
    let mut bars: Vec<Bar> = shown.iter().map(bar).collect();
    bars.sort_by_key(|bar| bar.invoked);
    let names = bars.iter().map(|bar| (bar.client, client(bar.client))).collect();
    let summary = summarise_of(object, operations, verdict, client);
    let title = summary.lines().next().unwrap_or_default().to_string();
    Window { title, summary, why, hidden: operations.len() - bars.len(), bars, names }
}

/// Returns the last operations of the order with their points.
fn last_placed(order: &[Point]) -> BTreeMap<usize, Place> {
    let last = &order[order.len().saturating_sub(MOST_PLACED)..];
    let numbered = last.iter().zip(1..);
    numbered.map(|(point, number)| (point.operation, Place::Before(point.before, number))).collect()
}

/// Returns the first operations on the same part of the object that overlap with the operation that
/// cannot be placed. If there is no such operation, returns the first operations of the history.
fn still_open<S: Sequential>(
    object: &S,
    operations: &[OperationOf<S>],
    misfit: Option<usize>,
) -> Vec<usize> {
    let Some(misfit) = misfit.map(|index| &operations[index]) else {
        return (0..operations.len().min(MOST_OTHERS)).collect();
    };
    let key = object.key(&misfit.call);
    let end = misfit.returned.map_or(u64::MAX, |at| at.position);
    let is_open = |operation: &OperationOf<S>| {
        operation.invoked.position < end
            && operation.returned.is_none_or(|at| at.position > misfit.invoked.position)
            && object.key(&operation.call) == key
            && !(operation.result.is_none() && object.effect(&operation.call, None) == Effect::None)
    };
    let open = operations.iter().enumerate().filter(|(_, operation)| is_open(operation));
    open.map(|(index, _)| index).take(MOST_OTHERS).collect()
}
