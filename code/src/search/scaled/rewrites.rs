//! Runs in which a value is written again, and each request reaches other nodes.

use super::Source;
use super::draft::Draft;
use contract::layer::{MILLIS, NodeId, Time};
use scenarios::{Run, drawn};

/// With packets that take this long, an operation of two round trips ends before the next begins, and long before a retry.
const HOP: Time = MILLIS;
/// The index of the request that writes the first value again.
const REWRITE: usize = 2;

/// Lets the first write reach all nodes, and each further request a bare majority. The write that repeats the first often
/// reaches no other node at all.
pub(super) fn run(source: &Source, on_run: &mut dyn FnMut(&Run)) -> Result<Run, String> {
    let mut draft =
        Draft::new(source, &source.any().with(drawn::COLLISIONS, drawn::REWRITES), on_run)?;
    draft.fix_delay(HOP);
    for (index, request) in draft.requests.clone().into_iter().enumerate().skip(1) {
        let (mut start, end) = (request.at - 1, request.at + drawn::BETWEEN_REWRITES - 2);
        let mut size = draft.nodes.len() / 2 + 1;
        if index == REWRITE && !draft.rng.one_in(4) {
            // A write may need a round of questions before it sends its value.
            (size, start) = (1, start + 2 * HOP * u64::from(draft.rng.one_in(3)));
        }
        let group = group_around(&mut draft, request.node, size);
        let rest = draft.others_than(&group);
        draft.cut(&group, &rest, (start, end));
        draft.cut(&rest, &group, (start, end));
    }
    Ok(draft.run)
}

fn group_around(draft: &mut Draft, node: NodeId, size: usize) -> Vec<NodeId> {
    let mut group = vec![node];
    while group.len() < size {
        let others = draft.others_than(&group);
        group.extend(draft.rng.pick(&others));
    }
    group
}
