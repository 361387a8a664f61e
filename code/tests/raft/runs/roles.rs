//! Changes of role in Raft.

use distsys::facts::{Fact, FactValue, ROLE};
use distsys::scenarios::raft;
use distsys::sim::What;
use std::collections::BTreeMap;
use std::fmt::Write;
use tests::strict::Strict;
use tests::{effort, golden};

/// All possible changes of role, with their causes.
const CHANGES: &[(&str, &str, &str)] = &[
    ("follower", "candidate", "has not heard from a leader for a while"),
    ("candidate", "leader", "has the votes of a quorum"),
    ("candidate", "follower", "sees a higher term, or hears from the leader of its own term"),
    ("leader", "follower", "sees a higher term"),
];

#[test]
fn roles_change_in_four_ways() {
    let scenario = raft::scenarios().swap_remove(0);
    let mut seen: BTreeMap<(String, String), u32> = BTreeMap::new();
    let mut runs = 0;
    for run in scenario.hunts() {
        for seed in 0..effort::share_of(10) {
            let report = run.with_seed(seed).strict_report(&scenario).unwrap();
            runs += 1;
            let mut last = BTreeMap::new();
            for record in &report.trace.records {
                match &record.what {
                    // A node recovers as a follower, whatever its role was.
                    What::Crash { .. } => {
                        last.remove(&record.node);
                    }
                    What::Facts { facts } => {
                        let Some(now) = role(facts) else { continue };
                        let before = last.insert(record.node, now.clone());
                        if let Some(before) = before.filter(|before| *before != now) {
                            *seen.entry((before, now)).or_default() += 1;
                        }
                    }
                    _ => {}
                }
            }
        }
    }
    let changes = seen.keys().map(|(from, to)| (from.as_str(), to.as_str()));
    let mut expected: Vec<_> = CHANGES.iter().map(|(from, to, _)| (*from, *to)).collect();
    expected.sort_unstable();
    assert_eq!(changes.collect::<Vec<_>>(), expected);
    let mut table =
        format!("| from | to | when | seen in {runs} runs |\n| --- | --- | --- | --: |\n");
    for (from, to, when) in CHANGES {
        let count = seen[&(from.to_string(), to.to_string())];
        writeln!(table, "| {from} | {to} | {when} | {count} |").unwrap();
    }
    if effort::usual() {
        golden::check("raft-roles.md", &table);
    }
}

fn role(facts: &[Fact]) -> Option<String> {
    facts.iter().find(|fact| fact.name == ROLE).and_then(|fact| match &fact.value {
        FactValue::Text(role) => Some(role.clone()),
        _ => None,
    })
}
