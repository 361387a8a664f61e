//! Guarantees of requests that are sent again (notes, section 5.1).

use crate::{Verdict, Violation, ms};
use contract::node::NodeId;
use contract::service::likes::{Act, LikesEvent};
use simulator::trace::{Terms, Trace, What};
use std::collections::{BTreeMap, BTreeSet};

/// At most once: a server carries out no request twice.
pub fn at_most_once<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Act, Indication = LikesEvent>,
{
    let mut done = BTreeMap::new();
    for (index, record) in (0..).zip(&trace.records) {
        if let What::Deliver { indication: LikesEvent::Did(client, number, post) } = &record.what
            && let Some(first) = done.insert((record.node, *client, *number), index)
        {
            let (at, node) = (ms(record.at), record.node);
            let explanation = format!(
                "at {at} node {node} executes request {number} from {client} a second time, bringing the number of likes to {}",
                post.count.max(post.likers.len() as u64)
            );
            return Err(Violation { explanation, records: vec![first, index] });
        }
    }
    Ok(())
}

/// At least once: if a client has announced a request, a server eventually carries it out, provided
/// that all nodes are up at the end. Runs in which a node crashes in the middle of a step are
/// ignored: it may have carried out the request, and stored that, before it could indicate it.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn at_least_once<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Act, Indication = LikesEvent>,
{
    let mut down = BTreeSet::new();
    let (mut asked, mut done) = (Vec::new(), BTreeSet::new());
    for (index, record) in (0..).zip(&trace.records) {
        match &record.what {
            // A server may have carried out the request without indicating it.
            What::Crash { after_effects: Some(_), .. } => return Ok(()),
            What::Crash { .. } | What::Pause => _ = down.insert(record.node),
            What::Recover | What::Resume => _ = down.remove(&record.node),
            What::Deliver { indication: LikesEvent::Asked(number) } => {
                asked.push((record.node, *number, index));
            }
            What::Deliver { indication: LikesEvent::Did(client, number, _) } => {
                done.insert((*client, *number));
            }
            _ => {}
        }
    }
    // The trace does not show which nodes are servers, so nothing is expected if any node is down.
    let missing = |it: &&(NodeId, u64, u64)| !done.contains(&(it.0, it.1));
    match asked.iter().find(missing) {
        Some((client, number, record)) if down.is_empty() => {
            let explanation = format!("request {number} from node {client} never completes");
            Err(Violation { explanation, records: vec![*record] })
        }
        _ => Ok(()),
    }
}
