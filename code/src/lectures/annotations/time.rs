//! The annotations of chapters 3 and 4.

use contract::node::MILLIS;
use contract::node::names::{A, B};
use figures::annotations::{Annotations, Events};
use simulator::printed::Printed;

pub(super) fn of(id: &str, run: &Events) -> Option<Annotations> {
    match id {
        "R3.1" => ntp(run),
        _ => None,
    }
}

/// Names the four instants of an exchange with a time server, and the two durations between them.
fn ntp(run: &Events) -> Option<Annotations> {
    let (asks, hears) = (run.at(A).sends(), run.at(A).receipts());
    let (is_asked, answers) = (run.at(B).receipts(), run.at(B).sends());
    let t1 = millis(&answers, "t1")?;
    let t2 = millis(&answers, "t2")?;
    let t3 = millis(&answers, "t3")?;
    let t4 = t1 + (hears.time()? - asks.time()?) / MILLIS;
    let reading = |ms: u64| format!("{}.{:03}", ms / 1_000 % 60, ms % 1_000);
    let annotations = Annotations::new()
        .instant(&asks, &format!("t1 = {}", reading(t1)))
        .instant(&is_asked, &format!("t2 = {}", reading(t2)))
        .instant(&answers, &format!("t3 = {}", reading(t3)))
        .instant(&hears, &format!("t4 = {}", reading(t4)))
        .wait(&asks, &hears, &format!("t4 − t1 = {} ms", t4 - t1))
        .operation(&is_asked, &answers, &format!("t3 − t2 = {} ms", t3 - t2))
        .label(&asks, "request (t1)")
        .label(&answers, "response (t1, t2, t3)")
        .omit(&run.deliveries());
    Some(annotations)
}

/// Returns the time in a field of a packet, in milliseconds.
fn millis(packet: &Events, field: &str) -> Option<u64> {
    let packet = Printed::parse(packet.value()?).ok()?;
    let nanos: u64 = packet.find_field(field)?.number()?;
    Some(nanos / MILLIS)
}
