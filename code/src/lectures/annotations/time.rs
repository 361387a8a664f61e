//! The annotations of chapters 3 and 4.

use crate::causality::time_of_day;
use contract::node::names::{A, B, C};
use contract::node::{MILLIS, NodeId};
use figures::annotations::{Annotations, Events};
use simulator::What;
use simulator::printed::Printed;

pub(super) fn of(id: &str, run: &Events) -> Option<Annotations> {
    match id {
        "R3.1" => ntp(run),
        "R3.2" => Some(early_reply(run)),
        "R3.3" => early_timestamp(run),
        "R3.4" => named_events(run),
        "R4.1" | "R4.2" | "R4.7" => Some(Annotations::new()),
        "R4.3" => Some(effect_before_cause(run)),
        "R4.4" => Some(early_message_held_back(run)),
        "R4.5" => Some(own_message_held_back(run, A, "m3")),
        "R4.6" => Some(own_message_held_back(run, B, "m2")),
        "R4.8" => Some(duplicates(run)),
        _ => None,
    }
}

/// Names the four instants of an exchange with a time server, the two durations between them, and the estimate.
fn ntp(run: &Events) -> Option<Annotations> {
    let (asks, hears) = (run.at(A).sends(), run.at(A).receipts());
    let (is_asked, answers) = (run.at(B).receipts(), run.at(B).sends());
    let t1 = millis(&answers, "t1")?;
    let t2 = millis(&answers, "t2")?;
    let t3 = millis(&answers, "t3")?;
    let t4 = t1 + (hears.time()? - asks.time()?) / MILLIS;
    let estimate = t3 + ((t4 - t1) - (t3 - t2)) / 2;
    let reading = |ms: u64| format!("{}.{:03}", ms / 1_000 % 60, ms % 1_000);
    let annotations = Annotations::new()
        .instant(&asks, &format!("t1 = {}", reading(t1)))
        .instant(&is_asked, &format!("t2 = {}", reading(t2)))
        .instant(&answers, &format!("t3 = {}", reading(t3)))
        .instant(&hears, &format!("t4 = {}", reading(t4)))
        .line(hears.time()?, &format!("t3 + δ/2 = {}", reading(estimate)))
        .wait(&asks, &hears, &format!("t4 − t1 = {} ms", t4 - t1))
        .operation(&is_asked, &answers, &format!("t3 − t2 = {} ms", t3 - t2))
        .label(&asks, "request (t1)")
        .label(&answers, "response (t1, t2, t3)")
        .label(&run.deliveries(), &format!("θ = {} ms", estimate - t4));
    Some(annotations)
}

/// Shows each message as one statement, and marks the reply that C sees too early.
fn early_reply(run: &Events) -> Annotations {
    let (requests, deliveries) = (run.requests(), run.deliveries());
    Annotations::new()
        .label(&requests.at(A).nth(0), "says m1")
        .label(&requests.at(B).nth(0), "replies m2")
        .omit(&requests.at(A).last())
        .omit(&requests.at(B).last())
        .omit(&deliveries.without(&deliveries.at(C)))
        .label(&deliveries.at(C).containing("m1"), "sees m1")
        .label(&deliveries.at(C).containing("m2"), "sees m2")
        .wrong(&deliveries.at(C).containing("m2"))
}

/// Draws the events as points, because the arrow of a delivery would look like happens-before. Each event's name is a
/// delivery in the trace, and the record after it carries the name in the figure.
fn named_events(run: &Events) -> Option<Annotations> {
    let facts = run.matching(|record| matches!(record.what, What::Facts { .. }));
    let mut annotations = Annotations::new().omit(&run.deliveries());
    for name in run.deliveries().each() {
        let point = facts.each().find(|it| it.indexes() > name.indexes())?;
        annotations = annotations.instant(&point, name.value()?);
    }
    Some(annotations)
}

/// Shows one timestamp for each message, and marks that of the reply, which is the earlier.
fn early_timestamp(run: &Events) -> Option<Annotations> {
    let sent = run.deliveries().containing("Sent");
    let (statement, reply) = (sent.at(A).nth(0), sent.at(B).nth(0));
    let m1 = millis(&statement, "time")?;
    let m2 = millis(&reply, "time")?;
    let annotations = Annotations::new()
        .omit(&run.deliveries().without(&statement).without(&reply))
        .label(&run.sends().at(A), "m1")
        .label(&run.sends().at(B), "m2")
        .label(&statement, &format!("m1 at {}", time_of_day(m1 * MILLIS)))
        .label(&reply, &format!("m2 at {}", time_of_day(m2 * MILLIS)))
        .wrong(&reply);
    Some(annotations)
}

/// Marks the delivery of m2 at C, which comes before that of its cause.
fn effect_before_cause(run: &Events) -> Annotations {
    let early = run.at(C).containing("m2").deliveries();
    named_packets(run).label(&early, "m2 before m1").wrong(&early)
}

/// Names the moment at which C buffers m2.
fn early_message_held_back(run: &Events) -> Annotations {
    named_packets(run).instant(&run.at(C).containing("m2").receipts(), "m2 held back")
}

/// Labels each packet with only its message, because section 4.2 comes before the algorithms.
fn named_packets(run: &Events) -> Annotations {
    let label = |marks: Annotations, name| marks.label(&run.sends().containing(name), name);
    ["m1", "m2", "m3"].into_iter().fold(Annotations::new(), label)
}

/// Spans the time for which a node holds back its own message. The packets that nodes send to
/// themselves serve only to script the order, and are left out.
fn own_message_held_back(run: &Events, node: NodeId, message: &str) -> Annotations {
    let own = run.at(node).containing(message);
    Annotations::new().omit(&run.on_link(A, A)).omit(&run.on_link(B, B)).wait(
        &own.requests(),
        &own.deliveries(),
        &format!("{message} held back"),
    )
}

/// Names the receipts of the packets that B and C forward, which tell no node anything new.
fn duplicates(run: &Events) -> Annotations {
    let forwarded = run.receipts().without(&run.on_link(A, B)).without(&run.on_link(A, C));
    let unlabelled = Annotations::new().label(&run.sends().without(&run.at(A)), "");
    forwarded.each().fold(unlabelled, |marks, copy| marks.instant(&copy, "duplicate"))
}

/// Returns the time in a field of a packet or indication, in milliseconds.
fn millis(event: &Events, field: &str) -> Option<u64> {
    let text = event.value()?;
    let value = Printed::parse(text).ok()?;
    let time = value.find_field(field)?;
    let nanos: u64 = time.number()?;
    Some(nanos / MILLIS)
}
