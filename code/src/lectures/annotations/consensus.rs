//! The annotations of chapter 6.

use contract::node::names::{A, B, C};
use figures::annotations::{Annotations, Events};
use simulator::printed::Printed;
use simulator::trace::What;

pub(super) fn of(id: &str, run: &Events) -> Option<Annotations> {
    match id {
        "R6.1" => two_leaders(run),
        "R6.2" => two_round_trips(run),
        _ => None,
    }
}

/// Shows only the two elections, and that the first leader carries on.
fn two_leaders(run: &Events) -> Option<Annotations> {
    let sends = run.sends();
    let unheard = sends.on_link(A, B).containing("LogRequest").last();
    let (first, second) =
        (sends.on_link(A, B).nth(0), sends.on_link(B, C).containing("VoteRequest"));
    let facts = run.at(B).matching(|record| matches!(record.what, What::Facts { .. }));
    let asked_at = second.time()?;
    let annotations = Annotations::new()
        .label(&first, &format!("elect me in term {}?", term(&first)?))
        .label(&second, &format!("elect me in term {}?", term(&second)?))
        // The partition's line runs where this label would stand.
        .label(&facts.matching(|record| record.at == asked_at).last(), "")
        .omit(&sends.containing("Log").without(&unheard))
        .omit(&sends.on_link(A, C))
        .omit(&sends.on_link(B, A).containing("VoteRequest"))
        .label(&unheard, "")
        .instant(&unheard, &format!("still leader, term {}", term(&unheard)?));
    Some(annotations)
}

/// Numbers the two round trips, and leaves out the heartbeats and the final acknowledgements.
fn two_round_trips(run: &Events) -> Option<Annotations> {
    let sends = run.sends();
    let proposal = sends.containing("suffix: [Entry");
    let term = term(&proposal)?;
    let responses = sends.containing("LogResponse");
    let annotations = Annotations::new()
        .omit(&sends.containing("leader_commit: 0, suffix: []"))
        .omit(&responses.containing("ack: 0"))
        .omit(&responses.at(B).last())
        .omit(&responses.at(C).last())
        .label(&sends.containing("VoteRequest"), &format!("(1) elect me in term {term}?"))
        .label(&proposal, &format!("(2) m next, in term {term}?"));
    Some(annotations)
}

/// Returns the term in a packet.
fn term(packet: &Events) -> Option<u64> {
    let packet = Printed::parse(packet.value()?).ok()?;
    packet.find_field("term").or(packet.find_field("c_term"))?.number()
}
