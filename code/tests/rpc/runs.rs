//! The runs of the lectures: their times, senders and receivers.

use distsys::layer::MILLIS;
use distsys::layer::names::{A, B, C, D};
use distsys::lectures::CourseRun;
use distsys::sim::What;

/// Returns the sender and receiver of each packet, and the times in ms at which it was sent and
/// received.
fn packets(id: &str) -> Vec<(distsys::layer::NodeId, distsys::layer::NodeId, u64, u64)> {
    let trace = (CourseRun::named(id).unwrap().play)().trace;
    let mut packets = Vec::new();
    for record in &trace.records {
        if let What::Send { id, .. } = &record.what {
            let arrival = trace.records.iter().find(
                |other| matches!(&other.what, What::Receive { id: other, .. } if other == id),
            );
            packets.push((id.from, id.to, record.at / MILLIS, arrival.unwrap().at / MILLIS));
        }
    }
    packets
}

/// Returns the indications of the nodes, as the figure words them.
fn done(id: &str) -> Vec<(distsys::layer::NodeId, String)> {
    let played = (CourseRun::named(id).unwrap().play)();
    let label = played.style.label;
    let records = played.trace.records.iter();
    records
        .filter_map(|record| match &record.what {
            What::Deliver { indication } => Some((record.node, label(indication))),
            _ => None,
        })
        .collect()
}

#[test]
fn recorded_a_request_to_a_web_server_takes_25_ms() {
    assert_eq!(packets("R1.1"), [(A, B, 0, 10), (B, A, 15, 25)]);
}

#[test]
fn recorded_a_payment_takes_25_ms_and_ends_with_success() {
    assert_eq!(packets("R1.2"), [(A, B, 0, 10), (B, A, 15, 25)]);
    let done = done("R1.2");
    assert_eq!(done, [(B, "charges the card".into()), (A, "success".into())]);
}

#[test]
fn recorded_a_remote_call_is_two_messages_between_two_local_calls() {
    let way: Vec<_> = packets("R1.3").into_iter().map(|(from, to, ..)| (from, to)).collect();
    assert_eq!(way, [(A, B), (B, C), (C, D), (D, C), (C, B), (B, A)]);
    let done = done("R1.3");
    let who: Vec<_> = done.iter().map(|(node, does)| (*node, does.as_str())).collect();
    let steps = [
        (A, "waits"),
        (B, "marshal"),
        (C, "unmarshal"),
        (D, "charge"),
        (C, "marshal"),
        (B, "unmarshal"),
        (A, "continues"),
    ];
    assert_eq!(who, steps);
}
