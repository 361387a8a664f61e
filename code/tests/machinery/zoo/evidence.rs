//! Derives from a verdict what the picture of its run must show.

use distsys::facts::{self, Fact, FactValue};
use distsys::node::{MILLIS, NodeId, Time};
use distsys::sim::{Record, Text, Trace, What};
use distsys::spec::Violation;
use std::collections::BTreeSet;

/// The words after which a number of milliseconds is a point in time, and not a duration or a timestamp.
const BEFORE_A_TIME: [&str; 6] = ["at", "from", "to", "since", "between", "and"];

/// A run with the records that no excerpt may leave out.
#[derive(Clone)]
pub(super) struct Evidence {
    pub(super) trace: Trace<Text>,
    /// The records that show the violation. There is at least one.
    pub(super) marked: BTreeSet<usize>,
    /// The harmless records that the verdict cites, such as the request for a wrong result.
    pub(super) cited: BTreeSet<usize>,
    /// A record for each time that the explanation names.
    pub(super) timed: BTreeSet<usize>,
}

impl Evidence {
    pub(super) fn of(trace: &Trace<Text>, violation: &Violation, is_liveness: bool) -> Evidence {
        let mut trace = trace.clone();
        let mut cited: BTreeSet<_> = violation.records.iter().map(|&it| it as usize).collect();
        if !is_liveness {
            cited.extend(outcome(&trace, &cited));
        }
        let mut marked = wrong_among(&trace, &cited);
        let indications = indications_of_arrivals(&trace, &marked);
        if !indications.is_empty() {
            marked = indications.into_iter().collect();
        }
        let mut named = named_nodes(&trace, &violation.explanation);
        named.retain(|&node| is_up(&trace, node));
        if cited.is_empty() {
            marked = named.iter().filter_map(|&node| last_indication(&trace, node)).collect();
        }
        if marked.is_empty() {
            marked = note_final_states(&mut trace, &named);
        }
        let cited = &cited - &marked;
        let times = named_times(&violation.explanation).into_iter();
        let timed = times.filter_map(|time| witness(&trace, &(&marked | &cited), time)).collect();
        Evidence { trace, marked, cited, timed }
    }

    /// Returns the records that every excerpt has.
    pub(super) fn records(&self) -> BTreeSet<usize> {
        &(&self.marked | &self.cited) | &self.timed
    }

    pub(super) fn times(&self) -> BTreeSet<Time> {
        self.timed.iter().map(|&index| self.trace.records[index].at).collect()
    }
}

/// Returns those of a verdict's records that are wrong. A fault never is. Nor is a request, unless the verdict cites nothing
/// else, because then it has had no result. Several requests that were answered at once stand for their results.
fn wrong_among(trace: &Trace<Text>, cited: &BTreeSet<usize>) -> BTreeSet<usize> {
    let records = &trace.records;
    let events = cited.iter().copied().filter(|&index| !is_fault(&records[index]));
    let (requests, others): (BTreeSet<_>, BTreeSet<_>) =
        events.partition(|&index| matches!(records[index].what, What::Request { .. }));
    let result = |&request: &usize| {
        let is_result = |record: &Record<Text>| {
            record.cause == Some(request as u64) && matches!(record.what, What::Deliver { .. })
        };
        records.iter().position(is_result)
    };
    match requests.iter().map(result).collect::<Option<BTreeSet<_>>>() {
        _ if !others.is_empty() => others,
        // One request that was delivered at once has still not reached the other nodes.
        Some(results) if results.len() > 1 => results,
        _ => requests,
    }
}

/// Returns whether a record begins or ends a fault.
pub(super) fn is_fault(record: &Record<Text>) -> bool {
    matches!(
        record.what,
        What::Cut { .. }
            | What::Heal { .. }
            | What::Crash { .. }
            | What::Recover
            | What::Pause
            | What::Resume
    )
}

/// If the violation consists of requests only, returns the first delivery of the last request's message.
fn outcome(trace: &Trace<Text>, marked: &BTreeSet<usize>) -> Option<usize> {
    let asked = marked.iter().map(|&index| match &trace.records[index].what {
        What::Request { request, .. } => request.split('"').nth(1),
        _ => None,
    });
    let word = format!("\"{}\"", asked.collect::<Option<Vec<_>>>()?.last()?);
    let tells = |what: &What<Text>| matches!(what, What::Deliver { indication } if indication.contains(&word));
    trace.records.iter().position(|record| tells(&record.what))
}

/// An arrival has no words of its own. If the violation consists of arrivals only, returns the indications that they cause.
fn indications_of_arrivals(trace: &Trace<Text>, marked: &BTreeSet<usize>) -> Vec<usize> {
    let records = &trace.records;
    if !marked.iter().all(|&index| matches!(records[index].what, What::Receive { .. })) {
        return Vec::new();
    }
    let is_caused = |record: &Record<Text>| {
        matches!(record.what, What::Deliver { .. })
            && record.cause.is_some_and(|cause| marked.contains(&(cause as usize)))
    };
    (0..records.len()).filter(|&index| is_caused(&records[index])).collect()
}

pub(super) fn named_nodes(trace: &Trace<Text>, explanation: &str) -> Vec<NodeId> {
    let words: Vec<_> = explanation.split(|letter: char| !letter.is_alphanumeric()).collect();
    NodeId::all(trace.nodes).filter(|node| words.contains(&&*node.to_string())).collect()
}

fn last_indication(trace: &Trace<Text>, node: NodeId) -> Option<usize> {
    let is_its_indication =
        |record: &Record<Text>| record.node == node && matches!(record.what, What::Deliver { .. });
    trace.records.iter().rposition(is_its_indication)
}

/// No event shows that something never happens. So this ends the run with a note on each of these nodes, or else on each
/// node that is up, and returns the notes.
fn note_final_states(trace: &mut Trace<Text>, named: &[NodeId]) -> BTreeSet<usize> {
    let first = trace.records.len();
    let end = trace.records.last().map_or(0, |record| record.at);
    for node in NodeId::all(trace.nodes) {
        let is_wanted = if named.is_empty() { is_up(trace, node) } else { named.contains(&node) };
        if is_wanted {
            let state = last_role(trace, node).unwrap_or("without a result");
            let fact = Fact { name: "still".into(), value: FactValue::Text(state.to_owned()) };
            let what = What::Facts { facts: vec![fact] };
            // A nanosecond later, a note gets a row of its own, in which its words have room.
            let at = end + Time::from(node.0);
            trace.records.push(Record { at, node, cause: None, what });
        }
    }
    (first..trace.records.len()).collect()
}

fn is_up(trace: &Trace<Text>, node: NodeId) -> bool {
    let own = trace.records.iter().filter(|record| record.node == node);
    let mut turns = own.filter(|record| matches!(record.what, What::Crash { .. } | What::Recover));
    turns.next_back().is_none_or(|last| last.what == What::Recover)
}

fn last_role(trace: &Trace<Text>, node: NodeId) -> Option<&str> {
    trace.records.iter().rev().filter(|record| record.node == node).find_map(role)
}

/// Returns the role that a record reports.
pub(super) fn role(record: &Record<Text>) -> Option<&str> {
    let What::Facts { facts } = &record.what else { return None };
    match &facts.iter().find(|fact| fact.name == facts::ROLE)?.value {
        FactValue::Text(role) => Some(role),
        _ => None,
    }
}

/// Returns the points in time that an explanation names.
fn named_times(explanation: &str) -> Vec<Time> {
    let words: Vec<_> = explanation.split([' ', ',']).collect();
    let time = |[before, number, unit]: &[&str; 3]| {
        let is_time = BEFORE_A_TIME.contains(before) && unit.trim_end_matches('.') == "ms";
        let millis: f64 = number.parse().ok().filter(|_| is_time)?;
        Some((millis * MILLIS as f64).round() as Time)
    };
    words.array_windows().filter_map(time).collect()
}

/// Returns the most telling record at a time: a marked one, or else a change of leader, or else any event.
fn witness(trace: &Trace<Text>, marked: &BTreeSet<usize>, time: Time) -> Option<usize> {
    let records = &trace.records;
    // An explanation rounds to microseconds.
    let now = (0..records.len()).filter(|&index| records[index].at.abs_diff(time) < MILLIS / 1000);
    let changes_leader = |index: usize| {
        let mut earlier = records[..index].iter().rev().filter(|it| it.node == records[index].node);
        let leads = role(&records[index]).map(|role| role == "leader");
        leads.is_some_and(|leads| leads != (earlier.find_map(role) == Some("leader")))
    };
    let rank = |index: usize| match records[index].what {
        _ if marked.contains(&index) => Some(0),
        _ if changes_leader(index) => Some(1),
        What::Crash { .. } | What::Cut { .. } | What::Request { .. } | What::Deliver { .. } => {
            Some(2)
        }
        What::Receive { .. } | What::Timeout { .. } => Some(3),
        _ => None,
    };
    let ranked = now.filter_map(|index| Some((rank(index)?, index)));
    ranked.min().map(|(_, index)| index)
}
