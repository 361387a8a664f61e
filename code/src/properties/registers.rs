//! Guarantees of registers (notes, section 7.2), checked on the operations of clients.

use crate::outcome::Outcome;
use crate::requests::call;
use crate::shared_data::{correct, has_crash, listed_as_up};
use crate::{Verdict, Violation, ms};
use contract::layer::Value;
use contract::node::{PerNode, SECONDS, Time};
use contract::service::{Invoke, Return};
use histories::history::linearizability::{
    Budget, Linearizability, linearizable as judge, summarise,
};
use histories::history::objects::{KeyedRegisters, OnRegister};
use histories::history::sequential::Effect;
use histories::history::{History, Operation, Sequential};
use simulator::trace::{Terms, Trace, What};

/// Linearizability: each operation takes effect at one moment between its start and its end, as if
/// there were one copy of each register. No operation returns twice, or without having been
/// called. With dozens of concurrent writes, the result may be [undecided](Outcome::Undecided).
pub fn linearizable<V, C: OnRegister>(trace: &Trace<V>) -> Outcome
where
    V: Terms<Request = Invoke<C>, Indication = Return<C::Result>>,
{
    like_one_copy(&KeyedRegisters::<C>::default(), trace)
}

/// Linearizability with respect to this object.
pub(crate) fn like_one_copy<V, S: Sequential>(object: &S, trace: &Trace<V>) -> Outcome
where
    V: Terms<Request = Invoke<S::Call>, Indication = Return<S::Return>>,
{
    let operations = match History::of(trace) {
        Ok(history) => history.operations,
        Err(error) => {
            return Outcome::Broken(Violation {
                explanation: error.to_string(),
                records: Vec::new(),
            });
        }
    };
    match judge(object, &operations, Budget::default()) {
        Linearizability::Linearizable(_) => Outcome::Holds,
        Linearizability::NotLinearizable(rejection) => {
            let operation = &operations[rejection.operation];
            let ends = operation.returned.map(|returned| returned.position);
            let words =
                summarise(object, &operations, &Linearizability::NotLinearizable(rejection));
            let explanation = words.trim_end().trim_end_matches('.').replace('\n', ". ");
            let records = std::iter::once(operation.invoked.position).chain(ends).collect();
            Outcome::Broken(Violation { explanation, records })
        }
        undecided @ Linearizability::NotDecided(_) => {
            Outcome::Undecided(summarise(object, &operations, &undecided).trim_end().to_owned())
        }
    }
}

/// Termination: an operation ends if the node that was asked stays up, and a majority of all nodes
/// is up at the end. A malformed history is left to [`linearizable`].
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn termination<V, C: Value, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<C>, Indication = Return<T>>,
{
    let up = listed_as_up(trace);
    if up.len() <= trace.nodes as usize / 2 {
        return Ok(());
    }
    let Ok(history) = History::of(trace) else { return Ok(()) };
    let stays_up = |operation: &&Operation<C, T>| {
        // Any attempt at the operation obliges its node.
        let mut obliged = PerNode::new(trace.nodes, false);
        for record in &trace.records[operation.invoked.position as usize..] {
            match &record.what {
                What::Request { request, .. } if request.op == operation.op => {
                    obliged[record.node] = true;
                }
                What::Crash { .. } => obliged[record.node] = false,
                _ => {}
            }
        }
        up.iter().any(|&node| obliged[node])
    };
    let open = history.operations.iter().filter(|it| it.returned.is_none()).find(stays_up);
    open.map_or(Ok(()), |it| {
        let (call, at) = (call(&it.call), ms(it.invoked.at));
        let explanation = format!("{call} starts at {at} and never completes");
        Err(Violation { explanation, records: vec![it.invoked.position] })
    })
}

/// [Termination](termination), for algorithms that tolerate no crash: checked only in runs without
/// one.
///
/// A liveness property.
pub fn termination_without_crash<V, C: Value, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<C>, Indication = Return<T>>,
{
    if has_crash(trace) { Ok(()) } else { termination(trace) }
}

/// Availability, in a stronger form than in the CAP theorem: an operation returns at the very
/// moment at which it is called, if its node is up.
pub fn returns_at_once<V, C: Value, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<C>, Indication = Return<T>>,
{
    let Ok(history) = History::of(trace) else { return Ok(()) };
    let fell = |position: u64| {
        let rest = trace.records.iter().skip(position as usize);
        let node = trace.records.get(position as usize).map(|record| record.node);
        rest.clone().any(|it| Some(it.node) == node && matches!(it.what, What::Crash { .. }))
    };
    let late = history.operations.iter().find(|it: &&Operation<C, T>| {
        it.returned.map_or(!fell(it.invoked.position), |returned| returned.at > it.invoked.at)
    });
    late.map_or(Ok(()), |it| {
        let explanation = format!(
            "{} starts at {} and does not return immediately",
            call(&it.call),
            ms(it.invoked.at)
        );
        Err(Violation { explanation, records: vec![it.invoked.position] })
    })
}

/// Convergence: operations that begin more than a second after the last change and the last outage return equal results
/// for equal calls, at all nodes. Only a node that crashes or stays paused is excused from answering.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn convergence<V, C: OnRegister>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<C>, Indication = Return<C::Result>>,
{
    let Ok(history) = History::<C, C::Result>::of(trace) else { return Ok(()) };
    let changes = |it: &&Operation<C, C::Result>| it.call.effect(None) != Effect::None;
    let last = history.operations.iter().filter(changes).map(|it| it.invoked.at).max().unwrap_or(0);
    let settled = last.max(end_of_outages(trace)) + SECONDS;
    let late = history.operations.iter().filter(|it| it.invoked.at > settled);
    let correct: Vec<_> = correct(trace).map(Some).collect();
    let late: Vec<_> =
        late.filter(|it| it.result.is_some() || correct.contains(&it.node)).collect();
    for (index, other) in late.iter().enumerate() {
        let before = late[..index].iter().rfind(|one| one.call == other.call);
        if let Some(one) = before.filter(|one| one.result != other.result) {
            let node =
                |it: &Operation<C, C::Result>| it.node.map_or(String::new(), |n| n.to_string());
            let explanation = format!(
                "in the end, nodes {} and {} answer {} differently",
                node(one),
                node(other),
                call(&one.call)
            );
            let records = vec![one.invoked.position, other.invoked.position];
            return Err(Violation { explanation, records });
        }
    }
    Ok(())
}

/// Returns the last time at which a cut or a pause ends, or something happens that was held up for long.
fn end_of_outages<V: Terms>(trace: &Trace<V>) -> Time {
    let (mut end, mut has_slow_node) = (0, false);
    for record in &trace.records {
        let is_old =
            record.cause.is_some_and(|it| trace.records[it as usize].at + SECONDS / 2 < record.at);
        match record.what {
            What::Slow { .. } => has_slow_node = true,
            What::Heal { .. } | What::Resume => end = record.at,
            What::Receive { id, .. } if is_old && id.copy == 0 => end = record.at,
            What::Timeout { .. } if is_old && has_slow_node => end = record.at,
            _ => {}
        }
    }
    end
}

/// [Convergence](convergence), for algorithms in which a writer that crashes may have reached only
/// some replicas: checked only in runs without a crash.
///
/// A liveness property.
pub fn convergence_without_crash<V, C: OnRegister>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<C>, Indication = Return<C::Result>>,
{
    if has_crash(trace) { Ok(()) } else { convergence(trace) }
}
