// Exercise 15: a search of all small runs for counterexamples to each implication.

use Step::{Broadcast, Deliver};
use std::collections::BTreeSet;

const NODES: usize = 2;
const MESSAGES: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Step {
    Broadcast(usize),
    Deliver(usize),
}

/// The steps of each node, in order.
type Run = Vec<Vec<Step>>;

/// The name of an order, and the function that checks whether a run has it.
type Order = (&'static str, fn(&Run) -> bool);

/// Does the first order imply the second? Causal order includes FIFO order by definition,
/// so that pair needs no search.
const QUESTIONS: [(Order, Order); 4] =
    [(FIFO_TOTAL, CAUSAL), (FIFO, CAUSAL), (CAUSAL, FIFO_TOTAL), (FIFO, TOTAL)];

const FIFO: Order = ("FIFO", fifo);
const CAUSAL: Order = ("causal", causal);
const TOTAL: Order = ("totally ordered", total);
const FIFO_TOTAL: Order = ("FIFO-total", fifo_total);

/// Returns the number of messages that have been broadcast.
fn sent(run: &Run) -> usize {
    run.iter().flatten().filter(|step| matches!(step, Broadcast(_))).count()
}

/// Whether all nodes deliver m1 before m2 if a node takes `first(m1)` before `then(m2)`.
fn respects(run: &Run, first: fn(usize) -> Step, then: fn(usize) -> Step) -> bool {
    let precedes = |steps: &[Step], a, b| steps.iter().skip_while(|&&s| s != a).any(|&s| s == b);
    let mut pairs = (0..sent(run)).flat_map(|m1| (0..sent(run)).map(move |m2| (m1, m2)));
    pairs.all(|(m1, m2)| {
        let applies = m1 != m2 && run.iter().any(|steps| precedes(steps, first(m1), then(m2)));
        !applies || run.iter().all(|steps| precedes(steps, Deliver(m1), Deliver(m2)))
    })
}

pub(crate) fn fifo(run: &Run) -> bool {
    respects(run, Broadcast, Broadcast)
}

/// Checks rules 1 and 2. Rule 3 follows, because every node delivers every message.
pub(crate) fn causal(run: &Run) -> bool {
    fifo(run) && respects(run, Deliver, Broadcast)
}

pub(crate) fn total(run: &Run) -> bool {
    respects(run, Deliver, Deliver)
}

pub(crate) fn fifo_total(run: &Run) -> bool {
    fifo(run) && total(run)
}

/// Returns every way to extend a run by one step.
fn successors(run: &Run) -> Vec<Run> {
    let sent = sent(run);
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
    let mut runs = BTreeSet::from([vec![Vec::new(); NODES]]);
    for _ in 0..MESSAGES * (1 + NODES) {
        runs = runs.iter().flat_map(successors).collect();
    }

    println!("Of {} runs with {NODES} nodes and {MESSAGES} messages,", runs.len());
    for ((first, has_first), (second, has_second)) in QUESTIONS {
        let count = runs.iter().filter(|run| has_first(run) && !has_second(run)).count();
        println!("{count:5} are {first} but not {second}");
    }

    let mut ordered = runs.iter().filter(|run| fifo_total(run));
    assert!(ordered.all(causal), "FIFO-total order should imply causal order");
}
