// Exercise 15: a search of all small runs for counterexamples to each implication.

use Step::{Broadcast, Deliver};
use std::collections::BTreeSet;

const NODES: usize = 2;
const MESSAGES: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Broadcast(usize),
    Deliver(usize),
}

/// The steps of each node, in order.
type Run = [Vec<Step>; NODES];

/// Whether all nodes deliver m1 before m2 if a node takes `first(m1)` before `then(m2)`.
fn respects(run: &Run, first: fn(usize) -> Step, then: fn(usize) -> Step) -> bool {
    let precedes = |steps: &[Step], a, b| steps.iter().skip_while(|&&s| s != a).any(|&s| s == b);
    let mut pairs = (0..MESSAGES).flat_map(|m1| (0..MESSAGES).map(move |m2| (m1, m2)));
    pairs.all(|(m1, m2)| {
        let applies = m1 != m2 && run.iter().any(|steps| precedes(steps, first(m1), then(m2)));
        !applies || run.iter().all(|steps| precedes(steps, Deliver(m1), Deliver(m2)))
    })
}

fn fifo(run: &Run) -> bool {
    respects(run, Broadcast, Broadcast)
}

/// Checks rules 1 and 2. Rule 3 follows, because every node delivers every message.
fn causal(run: &Run) -> bool {
    respects(run, Broadcast, Broadcast) && respects(run, Deliver, Broadcast)
}

fn fifo_total(run: &Run) -> bool {
    fifo(run) && respects(run, Deliver, Deliver)
}

/// Returns every way to extend a run by one step.
fn successors(run: &Run) -> Vec<Run> {
    let sent = run.iter().flatten().filter(|step| matches!(step, Broadcast(_))).count();
    let mut longer = Vec::new();
    for (node, steps) in run.iter().enumerate() {
        let deliveries = (0..sent).map(Deliver).filter(|step| !steps.contains(step));
        for step in deliveries.chain((sent < MESSAGES).then_some(Broadcast(sent))) {
            let mut next = run.clone();
            next[node].push(step);
            longer.push(next);
        }
    }
    longer
}

fn main() {
    // In a complete run, each message is broadcast once and delivered by every node.
    let mut runs = BTreeSet::from([Run::default()]);
    for _ in 0..MESSAGES * (1 + NODES) {
        runs = runs.iter().flat_map(successors).collect();
    }

    println!("Of {} runs with {NODES} nodes and {MESSAGES} messages,", runs.len());
    let count = |title: &str, matches: fn(&Run) -> bool| {
        let count = runs.iter().filter(|run| matches(run)).count();
        println!("{count:5} are {title}");
        count
    };
    let not_fifo = count("causal but not FIFO", |run| causal(run) && !fifo(run));
    let not_causal = count("FIFO-total but not causal", |run| fifo_total(run) && !causal(run));
    let only_fifo = count("FIFO but not causal", |run| fifo(run) && !causal(run));
    let only_causal = count("causal but not FIFO-total", |run| causal(run) && !fifo_total(run));

    assert_eq!(not_fifo, 0, "causal order should imply FIFO order");
    assert_eq!(not_causal, 0, "FIFO-total order should imply causal order");
    assert!(only_fifo > 0 && only_causal > 0, "neither implication should be reversible");
}
