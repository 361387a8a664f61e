//! The annotations of section 7.1 and chapter 8.

use contract::node::names::{A, B, C, D};
use contract::node::{MILLIS, NodeId, Time};
use figures::annotations::{Annotations, Events};
use simulator::clock::EPOCH;
use simulator::printed::Printed;

pub(super) fn of(id: &str, run: &Events) -> Option<Annotations> {
    match id {
        "R7.1" => two_phases(run),
        "R8.1" => calendar(run),
        "R8.2" => Some(Annotations::new().wrong(&run.at(A).deliveries().last())),
        "R8.3" => Some(Annotations::new().omit(&run.on_link(A, A)).omit(&run.on_link(B, B))),
        "R8.4" => Some(Annotations::new()),
        "R8.5" => Some(Annotations::new().wrong(&run.deliveries().last())),
        "R8.6" => commit_wait(run),
        _ => None,
    }
}

/// Names the two phases, and shows what each node stores before it sends.
fn two_phases(run: &Events) -> Option<Annotations> {
    let decision = run.stores().containing("Decided");
    let stored = Printed::parse(decision.value()?).ok()?;
    let outcome = stored.part(1)?.text().to_lowercase();
    let mut annotations = Annotations::new()
        .label(&run.on_link(B, D).sends().nth(0), "phase 1: prepare")
        .label(&run.on_link(B, D).sends().nth(1), &format!("phase 2: {outcome}"))
        .label(&run.on_link(B, C).sends(), "")
        .label(&run.sends().containing("Vote"), "yes")
        .record(&decision, &format!("on disk: {outcome}"))
        .omit(&run.requests())
        .omit(&run.deliveries().without(&run.containing("Ended")))
        .omit(&run.containing("Ack"));
    for promise in run.stores().containing("Ready").each() {
        let write = Printed::parse(promise.value()?).ok()?;
        let key = write.find_field("key")?.text().trim_matches('\'');
        let value = write.find_field("value")?.text();
        annotations = annotations.record(&promise, &format!("on disk: {key} = {value}"));
    }
    Some(annotations)
}

/// Shows each node's calendar entry after the exchange, in place of the reads that return it.
fn calendar(run: &Events) -> Option<Annotations> {
    let mut annotations =
        Annotations::new().omit(&run.requests().containing("Read")).omit(&run.deliveries());
    for (node, key) in [(A, "title"), (B, "time")] {
        let entry = [last_read(run, node, "title")?, last_read(run, node, "time")?];
        let written = last_read(run, node, key)?;
        annotations = annotations
            .label(&run.at(node).sends(), &format!("{key} := {written}"))
            .record(&run.at(node).receipts(), &entry.join(", "));
    }
    Some(annotations)
}

/// Returns the value that a node last showed for a key.
fn last_read(run: &Events, node: NodeId, key: &str) -> Option<String> {
    let shown = run.at(node).deliveries().containing(key).last();
    let holds = Printed::parse(shown.value()?).ok()?;
    let values = holds.field("values")?;
    values.part(0)?.string()
}

/// Spans each commit wait, and draws a line where true time passes the first timestamp.
fn commit_wait(run: &Events) -> Option<Annotations> {
    let first = timestamp(&run.at(A).deliveries())?;
    let mut annotations = Annotations::new()
        .with_axis()
        .line(first, &format!("true time {}", first / MILLIS))
        .omit(&run.timeouts());
    for (node, name) in [(A, "T1"), (B, "T2")] {
        let (start, end) = (run.at(node).requests(), run.at(node).deliveries());
        let latest = timestamp(&end)? / MILLIS;
        let started = start.time()?;
        let width = (end.time()? - started) / MILLIS;
        let interval = format!("interval {} to {latest}", latest - width);
        annotations = annotations
            .label(&start, &format!("{interval}: {name} takes {latest}"))
            .wait(&start, &end, &format!("commit wait: {width} ms"))
            .label(&end, &format!("{name} commits"));
    }
    Some(annotations)
}

/// Returns the timestamp of a commit, as a time of the run.
fn timestamp(commit: &Events) -> Option<Time> {
    let result = Printed::parse(commit.value()?).ok()?;
    let at: Time = result.find_field("at")?.number()?;
    Some(at - EPOCH)
}
