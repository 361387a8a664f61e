//! The operations on registers in a run, as bars.

use crate::model::board::Moment;
use distsys::draw::{Text, history};
use distsys::history::linearizability::{Budget, linearizable};
use distsys::history::objects::KeyedRegisters;
use distsys::history::{self as histories, Operation};
use distsys::node::NodeId;
use distsys::service::{OpId, SwapOp, SwapResult};
use distsys::sim::printed::Printed;
use distsys::sim::{Record, What};

type Operations = Vec<Operation<SwapOp<u64>, SwapResult<u64>>>;

/// Draws the operations that decide whether the run is linearizable. Draws nothing for the runs of other services.
pub(super) fn draw(moment: &Moment) -> Vec<String> {
    let Some(mut operations) = operations(moment.records).filter(|it| !it.is_empty()) else {
        return Vec::new();
    };
    let rows = assign_rows(&mut operations);
    let object = KeyedRegisters::<SwapOp<u64>>::default();
    let verdict = linearizable(&object, &operations, Budget::default());
    let name = |row: u32| moment.style.name(rows[row as usize]);
    let window = history::window_of(&object, &operations, &verdict, &name);
    vec![match moment.report {
        Some(report) => history::sketch_within("operations", &window, report.width),
        None => history::sketch("operations", &window),
    }]
}

fn operations(records: &[Record<Text>]) -> Option<Operations> {
    let (mut operations, mut names) = (Operations::new(), Vec::new());
    for (position, record) in (0..).zip(records) {
        let (What::Request { request: text, .. } | What::Deliver { indication: text }) =
            &record.what
        else {
            continue;
        };
        let value = Printed::parse(text).ok()?;
        let (name, now) =
            (value.field("op")?.text(), histories::Moment { position, at: record.at });
        match (value.field("call"), names.iter().position(|it| *it == name)) {
            (Some(asked), None) => {
                names.push(name);
                operations.push(Operation {
                    op: OpId { client: 0, number: position },
                    node: Some(record.node),
                    call: call(asked)?,
                    result: None,
                    invoked: now,
                    returned: None,
                });
            }
            // The client tries the same operation again.
            (Some(_), Some(_)) => {}
            (None, index) => {
                let operation = &mut operations[index?];
                operation.result.get_or_insert(result(value.field("result")?)?);
                operation.returned.get_or_insert(now);
            }
        }
    }
    Some(operations)
}

fn call(call: &Printed) -> Option<SwapOp<u64>> {
    let key = call.part(0)?.string()?.chars().next()?;
    Some(match call.name() {
        "Get" => SwapOp::Get(key),
        "Set" => SwapOp::Set(key, call.part(1)?.number()?),
        "Cas" => SwapOp::Cas { key, old: optional(call.part(1)?), new: call.part(2)?.number()? },
        _ => return None,
    })
}

fn result(result: &Printed) -> Option<SwapResult<u64>> {
    Some(match result.name() {
        "Got" => SwapResult::Got(optional(result.part(0)?)),
        "Done" => SwapResult::Done,
        "Swapped" => SwapResult::Swapped(result.part(0)?.boolean()?),
        _ => return None,
    })
}

fn optional(value: &Printed) -> Option<u64> {
    value.inside("Some")?.number()
}

/// Makes the client of each operation a row of its node, and returns the node of each row. The other pictures show nodes and
/// no clients, so a node gets a further row only for operations that overlap.
fn assign_rows(operations: &mut Operations) -> Vec<NodeId> {
    operations.sort_by_key(|it| (it.node, it.invoked.position));
    // The node of each row, and the position from which the row is free.
    let mut rows: Vec<(Option<NodeId>, u64)> = Vec::new();
    for operation in &mut *operations {
        let is_free =
            |row: &(_, u64)| row.0 == operation.node && row.1 < operation.invoked.position;
        let row = rows.iter().position(is_free).unwrap_or(rows.len());
        rows.resize(rows.len().max(row + 1), (operation.node, 0));
        rows[row].1 = operation.returned.map_or(u64::MAX, |it| it.position);
        operation.op.client = row as u32;
    }
    operations.sort_by_key(|it| it.invoked.position);
    rows.into_iter().filter_map(|(node, _)| node).collect()
}
