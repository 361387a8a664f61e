//! Guarantees of quorum reads and writes (notes, section 5.2).

use crate::shared_data::up_in_the_end;
use crate::{Verdict, Violation, ms};
use contract::facts::Fact;
use contract::layer::Value;
use contract::node::{NodeId, PerNode};
use contract::service::{Invoke, RegisterOp, RegisterResult, Return};
use histories::history::{History, Operation};
use simulator::trace::{Loss, Terms, Trace, What};

/// A get or set.
type Op<T> = Operation<RegisterOp<T>, RegisterResult<T>>;

/// Read-after-write: once a node's set has ended, its gets return that value or a later one. A
/// value that the node had set or read *before* that set is not later, and neither is an empty
/// register.
///
/// Sets are told apart by their values. If a value is set twice, the property may miss a violation.
pub fn read_after_write<V, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<RegisterOp<T>>, Indication = Return<RegisterResult<T>>>,
{
    let operations = operations(trace)?;
    for get in &operations {
        let (RegisterOp::Get(key), Some(RegisterResult::Got(got))) = (&get.call, &get.result)
        else {
            continue;
        };
        let Some((set, value)) = last_set_before(&operations, get, *key) else { continue };
        let is_older = |value: &T| is_older(&operations, set, *key, value);
        if got.as_ref() != Some(value) && got.as_ref().is_none_or(is_older) {
            let got = got.as_ref().map_or("nothing".to_string(), |got| format!("{got:?}"));
            let (node, at) = (node(get), returned(get).map_or(get.invoked.at, |it| it.1));
            let explanation = format!(
                "node {node} reads {got} at {}, although it had already written {value:?}",
                ms(at)
            );
            let records = [set, get].iter().filter_map(|it| Some(returned(it)?.0)).collect();
            return Err(Violation { explanation, records });
        }
    }
    Ok(())
}

/// No stale read: once a set has ended, gets at all nodes return its value or one that is not older. A value is older
/// if the node of the set had read it, or had finished setting it, before the set began. An empty register is older,
/// too. A get returns no value that has not been set. A set ends with `Done`, and a get with `Got`.
///
/// A value that is set several times is older only if the node of the set had finished all of these sets.
pub fn no_stale_read<V, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<RegisterOp<T>>, Indication = Return<RegisterResult<T>>>,
{
    let operations = operations(trace)?;
    let precedes = |first: &Op<T>, second: &Op<T>| {
        returned(first).is_some_and(|(end, _)| end < second.invoked.position)
    };
    let is_set = |it: &&Op<T>| matches!(it.call, RegisterOp::Set(..));
    for get in operations.iter().filter(|it| !is_set(it)) {
        let (Some((end, at)), (key, got)) = (returned(get), content(get)) else { continue };
        let same: Vec<_> = operations.iter().filter(|it| content(it) == (key, got)).collect();
        let is_stale = |set: &&Op<T>| {
            let (mut sources, mut unknown_sources, mut is_known) = (0, 0, false);
            for it in &same {
                let knew = it.node == set.node && precedes(it, set);
                is_known |= knew;
                if is_set(it) && !precedes(get, it) {
                    sources += 1;
                    unknown_sources += u32::from(!knew);
                }
            }
            got.is_none() || is_known && (sources == 1 || unknown_sources == 0)
        };
        let overwrites = |set: &&Op<T>| content(set).0 == key && content(set).1 != got;
        let mut sets = operations.iter().filter(is_set).filter(overwrites);
        let newer = sets.rfind(|set| precedes(set, get) && is_stale(set));
        let is_made_up = got.is_some() && !same.iter().any(|it| is_set(it) && !precedes(get, it));
        let text = |value: Option<&T>| value.map_or("nothing".to_string(), |it| format!("{it:?}"));
        let why = match newer {
            _ if is_made_up => "no node had set this value".to_string(),
            Some(set) => format!("node {} had set {} before", node(set), text(content(set).1)),
            None => continue,
        };
        let explanation =
            format!("node {} gets {} at {}, although {why}", node(get), text(got), ms(at));
        let records = newer.and_then(returned).map(|it| it.0).into_iter().chain([end]).collect();
        return Err(Violation { explanation, records });
    }
    operations.iter().try_for_each(result_fits)
}

/// Checks that an operation does not end with the result of the other kind of operation.
fn result_fits<T>(operation: &Op<T>) -> Verdict {
    let what = match (&operation.call, &operation.result) {
        (RegisterOp::Set(..), Some(RegisterResult::Got(_))) => "a set with `Got` instead of `Done`",
        (RegisterOp::Get(_), Some(RegisterResult::Done)) => "a get with `Done` instead of `Got`",
        _ => return Ok(()),
    };
    let records = returned(operation).map(|it| it.0).into_iter().collect();
    Err(Violation { explanation: format!("node {} answers {what}", node(operation)), records })
}

/// Returns the key of an operation, and the value that it has set or read.
fn content<T>(operation: &Op<T>) -> (char, Option<&T>) {
    match (&operation.call, &operation.result) {
        (RegisterOp::Set(key, value), _) => (*key, Some(value)),
        (RegisterOp::Get(key), Some(RegisterResult::Got(got))) => (*key, got.as_ref()),
        (RegisterOp::Get(key), _) => (*key, None),
    }
}

/// Returns the last set of the same node that had ended when this get was called.
fn last_set_before<'a, T>(
    operations: &'a [Op<T>],
    get: &Op<T>,
    key: char,
) -> Option<(&'a Op<T>, &'a T)> {
    let own = operations.iter().filter(|it| it.node == get.node);
    let over = own.filter(|it| returned(it).is_some_and(|(end, _)| end < get.invoked.position));
    over.filter_map(|it| match &it.call {
        RegisterOp::Set(of, value) if *of == key => Some((it, value)),
        _ => None,
    })
    .last()
}

/// Returns whether the value is older than this set: the node had set or read it before, or no node
/// sets it, so that it was there from the start. Returns `false` if the value is also set later or elsewhere,
/// because then it may be the later one.
fn is_older<T: Value>(operations: &[Op<T>], set: &Op<T>, key: char, value: &T) -> bool {
    let sets = |it: &&Op<T>| matches!(&it.call, RegisterOp::Set(of, v) if *of == key && v == value);
    let got = |it: &&Op<T>| {
        let is_it = matches!(&it.result, Some(RegisterResult::Got(Some(got))) if got == value);
        is_it && matches!(&it.call, RegisterOp::Get(of) if *of == key)
    };
    let began = set.invoked.position;
    let mut own = operations.iter().filter(|it| it.node == set.node);
    let knew = own.any(|it| {
        let had_got = got(&it) && returned(it).is_some_and(|(end, _)| end < began);
        had_got || sets(&it) && it.invoked.position < began
    });
    let mut setting = operations.iter().filter(sets).peekable();
    let is_repeated = operations.iter().filter(sets).nth(1).is_some();
    let may_be_later =
        |it: &Op<T>| it.invoked.position > began || is_repeated && it.node != set.node;
    setting.peek().is_none() || knew && !setting.any(may_be_later)
}

/// Settled gets agree: gets of a key return the same value if every set of the key has ended before all of them, or
/// begins after all of them.
pub fn settled_gets_agree<V, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<RegisterOp<T>>, Indication = Return<RegisterResult<T>>>,
{
    let operations = operations(trace)?;
    let end = |it: &Op<T>| returned(it).map_or(u64::MAX, |(record, _)| record);
    for (place, later) in operations.iter().enumerate() {
        let (RegisterOp::Get(key), Some(RegisterResult::Got(second))) =
            (&later.call, &later.result)
        else {
            continue;
        };
        for earlier in &operations[..place] {
            let Some(RegisterResult::Got(first)) = &earlier.result else { continue };
            let interferes = |it: &Op<T>| {
                matches!(&it.call, RegisterOp::Set(written, _) if written == key)
                    && end(it) > earlier.invoked.position
                    && it.invoked.position < end(earlier).max(end(later))
            };
            if earlier.call == later.call && first != second && !operations.iter().any(interferes) {
                let shown =
                    |it: &Option<T>| it.as_ref().map_or("nothing".into(), |it| format!("{it:?}"));
                let explanation = format!(
                    "all sets have ended, but node {} gets {}, and node {} gets {}",
                    node(earlier),
                    shown(first),
                    node(later),
                    shown(second)
                );
                return Err(Violation { explanation, records: vec![end(earlier), end(later)] });
            }
        }
    }
    Ok(())
}

/// Read repair: after a get, all replicas that are up eventually hold the same value, if the get began after
/// the last set had ended and after the last packet loss, crash and recovery. Packets to a replica
/// that stays down do not count as lost.
///
/// A liveness property. It reads the observable facts of the replicas.
pub fn repaired<V, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<RegisterOp<T>>, Indication = Return<RegisterResult<T>>>,
{
    let goes_wrong = |what: &What<V>| match what {
        What::Lose { why, .. } => *why != Loss::Down,
        _ => matches!(what, What::Crash { .. } | What::Recover),
    };
    let wrong = trace.records.iter().rposition(|record| goes_wrong(&record.what));
    let operations = operations(trace)?;
    let is_set = |it: &&Op<T>| matches!(it.call, RegisterOp::Set(..));
    let sets = operations.iter().filter(is_set);
    let last = sets.map(|it| returned(it).map_or(u64::MAX, |(end, _)| end)).max();
    let since = last.into_iter().chain(wrong.map(|index| index as u64)).max().unwrap_or(0);
    let mut gets = operations.iter().filter(|it| matches!(it.call, RegisterOp::Get(_)));
    let get = gets.find(|it| it.invoked.position > since && it.returned.is_some());
    let Some(get) = get else { return Ok(()) };
    let RegisterOp::Get(key) = get.call else { return Ok(()) };
    let shown = shown_in_the_end(trace, &format!("register {key}"));
    let shows = |node: NodeId| &shown[node];
    let mut others = up_in_the_end(trace).into_iter();
    let Some(first) = others.next() else { return Ok(()) };
    match others.find(|&node| shows(node) != shows(first)) {
        None => Ok(()),
        Some(node) => {
            let at = ms(get.invoked.at);
            let explanation = format!(
                "after the get at {at}, nodes {first} and {node} still have different values for {key}"
            );
            Err(Violation { explanation, records: vec![get.invoked.position] })
        }
    }
}

fn operations<V, T: Value>(trace: &Trace<V>) -> Result<Vec<Op<T>>, Violation>
where
    V: Terms<Request = Invoke<RegisterOp<T>>, Indication = Return<RegisterResult<T>>>,
{
    let broken = |error: histories::history::HistoryError| Violation {
        explanation: error.to_string(),
        records: Vec::new(),
    };
    Ok(History::of(trace).map_err(broken)?.operations)
}

/// Returns the position and the time at which an operation ended.
fn returned<T>(operation: &Op<T>) -> Option<(u64, u64)> {
    operation.returned.map(|moment| (moment.position, moment.at))
}

/// Returns the node that was asked, which is always known in a run.
fn node<T>(operation: &Op<T>) -> NodeId {
    operation.node.unwrap_or(NodeId(0))
}

/// Returns the last fact with this name at each node.
fn shown_in_the_end<V: Terms>(trace: &Trace<V>, name: &str) -> PerNode<Option<Fact>> {
    let mut shown = PerNode::new(trace.nodes, None);
    for record in &trace.records {
        if let What::Facts { facts } = &record.what
            && let Some(fact) = facts.iter().find(|fact| fact.name == name)
        {
            shown[record.node] = Some(fact.clone());
        }
    }
    shown
}
