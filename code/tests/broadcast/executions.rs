//! Exercise 15: every small execution, and the services that allow it.

use distsys::draw::Style;
use distsys::draw::annotations::{Annotations, Events};
use distsys::node::names::A;
use distsys::service::hierarchy;
use distsys::spec::broadcast_executions::{Execution, Which, each};
use distsys::spec::broadcast_services::allowing;
use distsys::spec::{causal_broadcast, fifo_broadcast, total_order};
use std::collections::BTreeSet;
use tests::golden;

fn count(nodes: u32, messages: usize, which: Which) -> u64 {
    let mut number = 0;
    each(nodes, messages, which, |_| number += 1);
    number
}

#[test]
fn there_are_as_many_executions_as_one_counts_by_hand() {
    // One message: the broadcaster and every other node each deliver it or not.
    assert_eq!(count(1, 1, Which::Partial), 2);
    assert_eq!(count(2, 1, Which::Partial), 4);
    assert_eq!(count(3, 1, Which::Partial), 8);
    assert_eq!(count(3, 1, Which::Complete), 1);
    // Two messages from A: A can interleave its deliveries with its broadcasts in three ways, and B
    // can deliver in two orders. One message from each node: each node has three ways, in one of
    // which it delivers the other node's message before it broadcasts its own; both nodes cannot do
    // that.
    assert_eq!(count(2, 2, Which::Complete), 3 * 2 + 3 * 3 - 1);
}

/// Passes every execution that the exercise covers to `see`, and returns their number.
fn all(mut see: impl FnMut(&Execution)) -> u64 {
    let mut number = 0;
    for messages in 1..=3 {
        for nodes in 1..=3 {
            let which = if messages <= 2 { Which::Partial } else { Which::Complete };
            each(nodes, messages, which, |execution| {
                number += 1;
                see(execution);
            });
        }
    }
    number
}

#[test]
fn the_hierarchy_is_exactly_what_holds_in_all_small_executions() {
    let services: Vec<_> =
        hierarchy().into_iter().filter(|(name, _)| name.ends_with("Broadcast")).collect();
    let mut apart = BTreeSet::new();
    let number = all(|execution| {
        let allowing = allowing(&execution.trace());
        for &one in &allowing {
            for (other, _) in services.iter().filter(|(other, _)| !allowing.contains(other)) {
                apart.insert((one, *other));
            }
        }
    });
    assert_eq!(number, 3_392);
    for (strong, weaker) in &services {
        for (other, _) in &services {
            let implied = !apart.contains(&(*strong, *other));
            assert_eq!(implied, weaker.contains(other), "{strong} and {other}");
        }
    }
}

/// Neighbours in the hierarchy: number of the figure, weaker service, stronger service, and the
/// caption of the smallest execution that only the weaker service allows.
const STRICT: [(&str, &str, &str, &str); 6] = [
    (
        "1",
        "BestEffortBroadcast",
        "ReliableBroadcast",
        "This run is best-effort, but not reliable: no node delivers the message.",
    ),
    (
        "2",
        "ReliableBroadcast",
        "FifoBroadcast",
        "This run is reliable, but not FIFO: A broadcast m1 first, and B delivers m2 first.",
    ),
    (
        "3",
        "FifoBroadcast",
        "CausalBroadcast",
        "This run is FIFO, but not causal: A delivers the reply m2 before its own message m1.",
    ),
    (
        "4",
        "CausalBroadcast",
        "FifoTotalOrderBroadcast",
        "This run is causal, but not FIFO-total: the nodes deliver two concurrent messages in different orders.",
    ),
    (
        "5",
        "ReliableBroadcast",
        "TotalOrderBroadcast",
        "This run is reliable, but has no total order: A and B deliver the two messages in different orders.",
    ),
    (
        "6",
        "TotalOrderBroadcast",
        "FifoTotalOrderBroadcast",
        "This run satisfies total order but not FIFO-total order: A broadcast m1 first, and both nodes deliver m2 first.",
    ),
];

#[test]
fn recorded_the_smallest_executions_that_show_each_inclusion_to_be_strict_are_drawn() {
    for (number, weaker, stronger, caption) in STRICT {
        let mut first = None;
        all(|execution| {
            // With a single node, no two nodes can differ.
            if first.is_none() && execution.nodes.len() > 1 {
                let allowing = allowing(&execution.trace());
                if allowing.contains(&weaker) && !allowing.contains(&stronger) {
                    first = Some(execution.clone());
                }
            }
        });
        let trace = first.unwrap().picture().text();
        let name = format!("ex15-{number}");
        golden::check_figure(&name, caption, &trace, &Style::default(), &Annotations::new());
    }
}

#[test]
fn if_a_node_may_crash_fifo_total_is_causal_only_with_the_prefix_property() {
    let (mut all, mut broken, mut first) = (0, 0, None);
    for messages in 1..=2 {
        for nodes in 2..=3 {
            each(nodes, messages, Which::LastCrashes, |execution| {
                let trace = execution.trace();
                all += 1;
                let fifo_total = fifo_broadcast::order(&trace).and(total_order::same_order(&trace));
                if fifo_total.is_ok() && causal_broadcast::order(&trace).is_err() {
                    broken += 1;
                    assert!(total_order::prefix(&trace).is_err(), "{execution:?}");
                    first.get_or_insert_with(|| execution.clone());
                }
            });
        }
    }
    assert_eq!((all, broken), (252, 6));
    let caption = "A delivers the reply m2 before its own message m1. No two nodes disagree about \
                   the order, because B crashes before it delivers m2.";
    let trace = first.unwrap().picture().text();
    let early = Events::of(&trace).at(A).deliveries().containing("m2");
    let annotations = Annotations::new().wrong(&early);
    golden::check_figure("ex15-crash", caption, &trace, &Style::default(), &annotations);
}
