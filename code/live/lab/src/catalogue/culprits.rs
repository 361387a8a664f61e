//! Finds the entries and the leaders that break a guarantee of Raft, for the board of a report.

use distsys::draw::Text;
use distsys::draw::logs::{Culprits, Log};
use distsys::facts::LEADER;
use distsys::node::NodeId;
use distsys::sim::{Record, What};
use std::collections::BTreeMap;

/// An entry as it was first committed, with the term in which that happened.
type Commitment = ((String, u64), u64);

/// Returns what is wrong with these logs after these records, or nothing.
pub(super) fn of_logs(records: &[Record<Text>], logs: &[Log]) -> Culprits {
    let mut committed: Vec<Commitment> = Vec::new();
    let mut first_leaders: BTreeMap<u64, NodeId> = BTreeMap::new();
    for record in records {
        let What::Facts { facts } = &record.what else { continue };
        let log = Log::of("", facts);
        let term = log.term.unwrap_or(0);
        if leads(&log) {
            first_leaders.entry(term).or_insert(record.node);
        }
        let entries = log.entries.into_iter().take(log.commit_length.unwrap_or(0) as usize);
        committed.extend(entries.skip(committed.len()).map(|entry| (entry, term)));
    }
    second_leader(logs, &first_leaders)
        .or_else(|| lost_entry(logs, &committed))
        .or_else(|| mismatch(logs))
        .unwrap_or_default()
}

fn leads(log: &Log) -> bool {
    log.role.as_deref() == Some(LEADER)
}

fn second_leader(logs: &[Log], first_leaders: &BTreeMap<u64, NodeId>) -> Option<Culprits> {
    logs.iter().enumerate().filter(|(_, log)| leads(log)).find_map(|(row, log)| {
        let first = first_leaders.get(&log.term?)?.0 as usize;
        let says =
            format!("{} and {} have both won term {}", logs.get(first)?.name, log.name, log.term?);
        (first != row).then(|| Culprits { places: vec![(first, None), (row, None)], says })
    })
}

/// Finds a node that lacks a committed entry although it leads, or has committed that index.
fn lost_entry(logs: &[Log], committed: &[Commitment]) -> Option<Culprits> {
    logs.iter().enumerate().find_map(|(row, log)| {
        let lacks = |(index, (entry, term)): &(usize, &Commitment)| {
            let must_have = (*index as u64) < log.commit_length.unwrap_or(0)
                || leads(log) && log.term >= Some(*term);
            must_have && log.entries.get(*index) != Some(entry)
        };
        let (index, ((message, term), _)) = committed.iter().enumerate().find(lacks)?;
        let says = format!("{} lacks the committed entry {message} from term {term}", log.name);
        Some(Culprits { places: vec![(row, Some(index))], says })
    })
}

/// Finds two logs that differ at or before an index at which their entries have the same term.
fn mismatch(logs: &[Log]) -> Option<Culprits> {
    let mut pairs = (0..logs.len()).flat_map(|one| (0..one).map(move |other| (other, one)));
    pairs.find_map(|(one, other)| {
        let both = || logs[one].entries.iter().zip(&logs[other].entries);
        let agreed = both().rposition(|(a, b)| a.1 == b.1)?;
        let index = both().take(agreed + 1).position(|(a, b)| a != b)?;
        let (a, b) = (&logs[one].name, &logs[other].name);
        let says = format!(
            "{a} and {b} have the same term at index {agreed}, but differ at index {index}"
        );
        Some(Culprits { places: vec![(one, Some(index)), (other, Some(index))], says })
    })
}
