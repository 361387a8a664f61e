//! Detects the end of a build whose jobs start further jobs. The program runs a first attempt, which is flawed on purpose,
//! and the tests also run its repair.

/*
ANCHOR: pseudocode_counter
initially                       -- at the monitor
    unfinished ← 1

on finishing a job that has started k children
    send Done(k) to the monitor

on receiving Done(k)
    unfinished ← unfinished + k − 1
    if unfinished = 0
        announce the end
ANCHOR_END: pseudocode_counter

ANCHOR: pseudocode_sets
initially                       -- at the monitor
    started ← {the first job}; finished ← {}

on finishing job, which has started children
    send Done(job, children) to the monitor

on receiving Done(job, children)
    finished ← finished ∪ {job}
    started ← started ∪ children
    if started ⊆ finished
        announce the end
ANCHOR_END: pseudocode_sets
*/

use notebook::prelude::*;

/// The name of a job. The first job is 1, and the children of job j are 2j and 2j + 1, if the build has that many jobs.
type Job = u32;

/// All other nodes are workers.
const MONITOR: NodeId = NodeId(0);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Build;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Notice {
    Finished(Job),
    End,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Message<R> {
    Job(Job),
    Done(R),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Work(Job);

/// A way to detect the end.
trait Monitor: Value {
    type Report: Value;
    fn new() -> Self;
    /// Returns a worker's report on a job that has finished.
    fn report(job: Job, children: Vec<Job>) -> Self::Report;
    /// Handles a report, and returns whether to announce the end.
    fn on_done(&mut self, report: Self::Report) -> bool;
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Counter {
    unfinished: i32,
}

impl Monitor for Counter {
    type Report = i32;

    fn new() -> Self {
        Counter { unfinished: 1 }
    }

    fn report(_: Job, children: Vec<Job>) -> i32 {
        children.len() as i32
    }

    fn on_done(&mut self, k: i32) -> bool {
        self.unfinished += k - 1;
        self.unfinished == 0
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Node<M> {
    n: u32,
    jobs: u32,
    monitor: M,
    /// The running jobs of a worker, each with its children.
    running: BTreeMap<Job, Vec<Job>>,
}

impl<M: Monitor> Layer for Node<M> {
    type Implements = Interface<Build, Notice>;
    type Uses = ReliableLink<Message<M::Report>>;
    type Timer = Work;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, _: Build, ctx: &mut Context<Self>) {
        ctx.send(NodeId(1), Message::Job(1));
    }

    fn on_receive(&mut self, received: Deliver<Message<M::Report>>, ctx: &mut Context<Self>) {
        match received.msg {
            Message::Job(job) => {
                let children = Vec::from_iter(2 * job..=self.jobs.min(2 * job + 1));
                for (ahead, &child) in (0..).zip(&children) {
                    let worker = NodeId(1 + (ctx.me.0 + ahead) % (self.n - 1));
                    ctx.send(worker, Message::Job(child));
                }
                self.running.insert(job, children);
                ctx.set_timer(Work(job), 10 * MILLIS..100 * MILLIS);
            }
            Message::Done(report) => {
                if self.monitor.on_done(report) {
                    ctx.indicate(Notice::End);
                }
            }
        }
    }

    fn on_timeout(&mut self, Work(job): Work, ctx: &mut Context<Self>) {
        let children = self.running.remove(&job).unwrap_or_default();
        ctx.indicate(Notice::Finished(job));
        ctx.send(MONITOR, Message::Done(M::report(job, children)));
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

fn no_early_end(events: &Events<Build, Notice>) -> Result<(), String> {
    let notices = events.indications().map(|(_, notice)| notice);
    for notice in notices.skip_while(|notice| **notice != Notice::End) {
        if let Notice::Finished(job) = notice {
            return Err(format!("job {job} finishes after the announcement"));
        }
    }
    Ok(())
}

fn the_end_is_announced(events: &Events<Build, Notice>) -> Result<(), String> {
    if events.requests().count() > 0 && !events.indications_at(MONITOR).contains(&Notice::End) {
        return Err("the monitor never announces the end".to_owned());
    }
    Ok(())
}

fn workload(_nodes: u32) -> Workload<Build> {
    vec![(10 * MILLIS, MONITOR, Build)]
}

fn node<M: Monitor>(n: u32, jobs: u32) -> Node<M> {
    Node { n, jobs, monitor: M::new(), running: BTreeMap::new() }
}

fn with_guarantees(algorithm: Algorithm<Build, Notice>) -> Algorithm<Build, Notice> {
    algorithm
        .names(&["monitor", "A", "B"])
        .faults("reorder=20%")
        .safety("the end is announced only when all jobs have finished", no_early_end)
        .liveness("the end is announced", the_end_is_announced)
}

/// The counter, in a build whose first job has one child.
fn algorithm() -> Algorithm<Build, Notice> {
    let node = |n| node::<Counter>(n, 2).over(reliable_links(n));
    with_guarantees(Algorithm::new("Counting unfinished jobs", node, workload))
}

fn main() -> ExitCode {
    algorithm().main()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    struct Sets {
        started: BTreeSet<Job>,
        finished: BTreeSet<Job>,
    }

    impl Monitor for Sets {
        type Report = (Job, Vec<Job>);

        fn new() -> Self {
            Sets { started: BTreeSet::from([1]), finished: BTreeSet::new() }
        }

        fn report(job: Job, children: Vec<Job>) -> Self::Report {
            (job, children)
        }

        fn on_done(&mut self, (job, children): Self::Report) -> bool {
            self.finished.insert(job);
            self.started.extend(children);
            self.started.is_subset(&self.finished)
        }
    }

    #[test]
    fn one_child_breaks_the_counter() {
        algorithm().assert_breaks("no_early_end");
    }

    #[test]
    fn fifo_links_do_not_repair_the_counter() {
        let node = |n| node::<Counter>(n, 2).over(fifo_links(n));
        with_guarantees(Algorithm::new("A counter", node, workload)).assert_breaks("no_early_end");
    }

    #[test]
    fn two_sets_keep_both_guarantees() {
        let node = |n| node::<Sets>(n, 9).over(reliable_links(n));
        let two_sets = || with_guarantees(Algorithm::new("Two sets", node, workload)).nodes(4);
        two_sets().assert_correct();
        two_sets().faults("delay=400ms..500ms").assert_correct();
    }
}
