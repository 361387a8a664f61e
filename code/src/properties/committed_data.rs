//! The guarantee of atomic commitment about the data that can be read at the participants.

use crate::Verdict;
use crate::calls::Place;
use crate::commits::Commits;
use contract::facts::{Fact, FactValue};
use contract::node::NodeId;
use contract::service::{CommitEvent, CommitRequest, Outcome, Transaction};
use simulator::printed::assignment;
use simulator::trace::{Terms, Trace, What};
use std::collections::BTreeMap;

/// Name of the fact that lists a node's data.
const DATA: &str = "committed data";

/// Returns the fact from which [`readable`] learns the data of a node.
pub fn fact(data: &BTreeMap<char, u64>) -> Fact {
    let entries = data.iter().map(|(key, value)| format!("{key} = {value}"));
    Fact { name: DATA.into(), value: FactValue::List(entries.collect()) }
}

/// Returns the data that a node reports, or a description of what is malformed.
fn data_in(facts: &[Fact]) -> Result<BTreeMap<char, u64>, String> {
    let entry = |text: &String| {
        assignment(text).map_err(|error| format!("`{text}` in the fact `{DATA}` ({error})"))
    };
    match facts.iter().rfind(|fact| fact.name == DATA).map(|fact| &fact.value) {
        None => Ok(BTreeMap::new()),
        Some(FactValue::List(entries)) => entries.iter().map(entry).collect(),
        Some(other) => Err(format!("the fact `{DATA}` as {other:?}, not as a list")),
    }
}

/// Committed data, and nothing else, can be read: after each of its events, a node's data are the writes of the
/// transactions that it has committed, in the order in which they held the locks. The writes of a transaction may
/// already appear once any node has indicated its commit.
///
/// It reads each node's [`fact`]. A node that does not report it has no data.
pub fn readable<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    let commits = Commits::of(trace);
    let committed: Vec<_> = commits.nodes().map(|node| Committed::all(&commits, node)).collect();
    let compare =
        |due: Place, data: &_| compare(&commits, &committed[due.node.0 as usize], due, data);
    let mut data = vec![BTreeMap::new(); trace.nodes as usize];
    // The last record of the current event after which the data must be checked.
    let mut due: Option<Place> = None;
    for (record, it) in (0..).zip(&trace.records) {
        let place = Place { record, at: it.at, node: it.node };
        let begins_event = matches!(
            it.what,
            What::Start
                | What::Request { .. }
                | What::Receive { .. }
                | What::Timeout { .. }
                | What::Recover
        );
        if let Some(due) = due.take_if(|_| begins_event) {
            compare(due, &data[due.node.0 as usize])?;
        }
        match &it.what {
            What::Facts { facts } => {
                let now =
                    data_in(facts).map_err(|it| place.violates(&format!("reported {it}"), &[]))?;
                if std::mem::replace(&mut data[it.node.0 as usize], now) != data[it.node.0 as usize]
                {
                    due = Some(place);
                }
            }
            What::Recover | What::Deliver { .. } => due = Some(place),
            What::Crash { after_effects: Some(_), .. } => due = None,
            _ => {}
        }
    }
    due.map_or(Ok(()), |due| compare(due, &data[due.node.0 as usize]))
}

/// Like [`readable`], but it holds if no node reports any data.
#[doc(hidden)]
pub fn readable_if_reported<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    let reports = |what: &What<V>| matches!(what, What::Facts { facts } if facts.iter().any(|it| it.name == DATA));
    if trace.records.iter().any(|it| reports(&it.what)) { readable(trace) } else { Ok(()) }
}

/// A transaction that commits, and for which a node is ready at some time.
struct Committed {
    tx: Transaction,
    /// The record of the node's first vote.
    ready: u64,
    /// The first indication of the commit at any node, and the first of the end at this one.
    known: Place,
    ended: Option<Place>,
    writes: BTreeMap<char, u64>,
}

impl Committed {
    /// Returns those of a node, in the order in which they held the locks.
    fn all(commits: &Commits, node: NodeId) -> Vec<Committed> {
        let of = |&tx: &Transaction| {
            let (known, ..) = commits.outcomes_of(tx).find(|it| it.2 == Outcome::Commit)?;
            let ready = commits.ready(node, tx)?.record;
            let writes = commits.writes(node, tx).iter().map(|it| (it.key, it.value)).collect();
            Some(Committed { tx, ready, known, ended: commits.ended(node, tx), writes })
        };
        let mut all: Vec<_> = commits.begun.keys().filter_map(of).collect();
        all.sort_by_key(|it| it.ready);
        all
    }
}

/// Compares the data of a node with the outcomes up to this place.
fn compare(
    commits: &Commits,
    committed: &[Committed],
    place: Place,
    data: &BTreeMap<char, u64>,
) -> Verdict {
    let (node, is_past) = (place.node, |it: &Place| it.record <= place.record);
    let mut expected: BTreeMap<char, (u64, Transaction)> = BTreeMap::new();
    for Committed { tx, ended, writes, .. } in committed.iter().filter(|it| is_past(&it.known)) {
        let shows = || writes.iter().all(|(key, value)| data.get(key) == Some(value));
        if ended.as_ref().is_some_and(is_past) || shows() {
            expected.extend(writes.iter().map(|(&key, &value)| (key, (value, *tx))));
        }
    }
    let wanted = |key: &char| expected.get(key).map(|(value, _)| value);
    let wrong = data.keys().chain(expected.keys()).find(|key| data.get(key) != wanted(key));
    let Some(key) = wrong else { return Ok(()) };
    let has = data.get(key).map_or(format!("no value in {key}"), |it| format!("{key} = {it}"));
    Err(match expected.get(key) {
        Some((value, tx)) => {
            let what = format!("had {has}, but {tx:?} had committed {key} = {value}");
            let ended = commits.ended(node, *tx).filter(is_past).map(|it| it.record);
            place.violates(&what, ended.as_slice())
        }
        None => place.violates(&format!("had {has}, which no transaction had committed"), &[]),
    })
}
