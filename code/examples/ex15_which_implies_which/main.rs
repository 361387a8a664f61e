// Exercise 15: among all small runs, none is FIFO and totally ordered without being causal.

use Step::{Broadcast, Deliver};
use std::collections::BTreeSet;

const NODES: usize = 2;
const MESSAGES: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Step {
    Broadcast(usize),
    Deliver(usize),
}

fn precedes(steps: &[Step], a: Step, b: Step) -> bool {
    steps.iter().skip_while(|&&step| step != a).skip(1).any(|&step| step == b)
}

/// Returns whether a run, which lists each node's steps, is FIFO, causal and totally ordered.
pub(crate) fn orders(run: &[Vec<Step>], messages: usize) -> [bool; 3] {
    let (mut fifo, mut causal, mut total) = (true, true, true);
    let at_some_node = |a, b| run.iter().any(|steps| precedes(steps, a, b));
    for (m1, m2) in (0..messages).flat_map(|m1| (0..messages).map(move |m2| (m1, m2))) {
        // Some node delivers m2 before m1. Which orders forbid that?
        if at_some_node(Deliver(m2), Deliver(m1)) {
            let rule_1 = at_some_node(Broadcast(m1), Broadcast(m2));
            let rule_2 = at_some_node(Deliver(m1), Broadcast(m2));
            fifo &= !rule_1;
            // Rule 3 follows, because every node delivers every message.
            causal &= !rule_1 && !rule_2;
            total &= !at_some_node(Deliver(m1), Deliver(m2));
        }
    }
    [fifo, causal, total]
}

/// Returns every run in which each message is broadcast once, and delivered by every node.
fn all_runs() -> BTreeSet<Vec<Vec<Step>>> {
    let mut runs = BTreeSet::from([vec![Vec::new(); NODES]]);
    for _ in 0..MESSAGES * (1 + NODES) {
        for run in std::mem::take(&mut runs) {
            let sent = run.iter().flatten().filter(|step| matches!(step, Broadcast(_))).count();
            // Any node may deliver a message that has been sent, or broadcast the next one.
            let mut steps: Vec<_> = (0..sent).map(Deliver).collect();
            if sent < MESSAGES {
                steps.push(Broadcast(sent));
            }
            for step in steps {
                for node in (0..NODES).filter(|&node| !run[node].contains(&step)) {
                    let mut longer = run.clone();
                    longer[node].push(step);
                    runs.insert(longer);
                }
            }
        }
    }
    runs
}

fn main() {
    let runs: Vec<_> = all_runs().iter().map(|run| orders(run, MESSAGES)).collect();
    println!("FIFO   causal  total  runs");
    for [fifo, causal] in [[false, false], [false, true], [true, false], [true, true]] {
        for total in [false, true] {
            let count = runs.iter().filter(|&&run| run == [fifo, causal, total]).count();
            println!("{fifo:5}  {causal:6}  {total:5}  {count:4}");
        }
    }
}
