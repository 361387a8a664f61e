//! Chapter 4: broadcasts.

use super::observe::{
    buffers, delivered, down, down_since, indications, message, records, without_deliveries,
};
use super::{Chapter, Goal, Lab, Question, Zoo, all, asks, boards};
use crate::catalogue::explore::GOSSIP;
use crate::model::challenge::Progress;
use crate::model::played::Played;
use crate::model::state::State;
use distsys::broadcast::{Causal, Eager, LamportOrder};
use distsys::draw::label::{label_by, short};
use distsys::draw::story::{End, Story};
use distsys::draw::{Layers, Style};
use distsys::node::SECONDS;
use distsys::scenarios::broadcasts;
use distsys::sim::What;
use distsys::sim::printed::{Form, Printed};

/// The labs of chapter 4.
pub const BROADCASTS: Chapter = Chapter {
    name: "broadcasts",
    labs: &[CAUSAL, TOTAL, RELIABLE],
    explorers: &[GOSSIP],
    scenarios: || all([broadcasts::scenarios]),
    opened: || {
        vec![
            broadcasts::reliable("eager-reliable-broadcast", Eager::new),
            broadcasts::causal("causal-broadcast", Causal::new),
            broadcasts::total("lamport-total-order", LamportOrder::new),
        ]
    },
    judge: None,
    zoo: Some(Zoo::of(&[(zoo::topic("broadcasts"), zoo::broken::broadcasts)])),
};

const CAUSAL: Lab = Lab {
    name: "causal-broadcast",
    caption: "Each message carries a vector of its dependencies, and waits until they have been delivered.",
    scenario: "causal-broadcast",
    rivals: &["fifo-broadcast", "eager-reliable-broadcast"],
    seed: 2,
    parameters: &[
        ("nodes", &[3, 4], 3),
        ("messages", &[1, 2, 3], 1),
        ("senders", &[1, 2, 3], 2),
        ("apart", &[2, 15, 40], 40),
    ],
    faults: &[("delay", &["1ms..20ms", "10ms", "heavy:10ms"]), ("loss", &["0%", "20%"])],
    first: ["messages", "apart"],
    menu: "none",
    until: 2 * SECONDS,
    asks: asks::BROADCASTS,
    board: Some(boards::VECTORS),
    style: |style| Style {
        label: |text| label_by(text, &with_vector),
        layers: Layers::Packets,
        ..style
    },
    goals: &[Goal {
        name: "causal-held-back",
        says: "Make a node buffer a message until its dependency arrives.",
        hint: "b1 depends on a1. Keep a1 away from C for a while, and remember that B passes a1 on, too.",
        learnt: "A node buffers a message only until it has delivered every message that the vector counts.",
        by_settings: false,
        progress: held_back,
    }],
    question: Some(ORDER),
    ..Lab::PLAIN
};

const ORDER: Question = Question {
    asks: "In which order will B deliver the messages? Choose them one after the other.",
    answer: delivered,
    choices: delivered,
    hide: without_deliveries,
};

const TOTAL: Lab = Lab {
    name: "lamport-total-order",
    caption: "Each message carries a Lamport timestamp, written after the @, and all nodes deliver messages in timestamp order.",
    scenario: "lamport-total-order",
    rivals: &["leader-total-order", "causal-broadcast"],
    parameters: &[
        ("nodes", &[2, 3], 3),
        ("messages", &[1, 2, 3], 1),
        ("senders", &[1, 2], 2),
        ("apart", &[2, 15, 40], 2),
    ],
    first: ["apart", "messages"],
    board: Some(boards::BUFFERS),
    style: |style| Style {
        label: |text| label_by(text, &with_timestamp),
        layers: Layers::Packets,
        ..style
    },
    goals: &[Goal {
        name: "total-not-by-time",
        says: "Make the nodes deliver a message before one that was broadcast earlier.",
        hint: "Timestamps count events, not milliseconds, and a tie goes to A. Broadcast at B, and then at A before B's message arrives.",
        learnt: "All nodes agree on one order, but it need not be the real-time order. Concurrent broadcasts may be ordered either way.",
        by_settings: false,
        progress: out_of_time,
    }],
    ..CAUSAL
};

const RELIABLE: Lab = Lab {
    name: "reliable-broadcast",
    caption: "A node that receives a message for the first time forwards it to all other nodes.",
    scenario: "eager-reliable-broadcast",
    rivals: &["direct-broadcast", "causal-broadcast"],
    seed: 1,
    parameters: &[("nodes", &[3, 4], 3), ("messages", &[1, 2], 1), ("senders", &[1, 2], 1)],
    faults: &[
        ("crashes", &["0", "1", "2"]),
        ("loss", &["0%", "20%", "40%"]),
        ("delay", &["1ms..20ms", "10ms", "heavy:10ms"]),
    ],
    first: ["crashes", "loss"],
    // A crash comes while the messages are in flight.
    menu: "until=40ms",
    board: Some(boards::BUFFERS),
    style: |style| style,
    goals: &[Goal {
        name: "reliable-survives",
        says: "Crash the sender, and make a node deliver its message without ever hearing from it.",
        hint: "Packets in flight still arrive after a crash. Pause, drop one of them, and then crash A.",
        learnt: "One correct node that has the message is enough, because it passes the message on. With direct broadcast, the other node would wait forever.",
        by_settings: false,
        progress: survives,
    }],
    ..CAUSAL
};

/// Labels a packet of causal broadcast: `b1 ⟨1,0,0⟩`.
fn with_vector(value: &Printed) -> Option<String> {
    let pair = value.first(&|it| {
        it.name().is_empty() && it.part(0).is_some_and(|it| it.form() == Form::Quoted)
    })?;
    let vector = pair.part(1)?.first(&|it| it.form() == Form::List)?;
    let entries: Vec<_> = vector.parts().iter().map(Printed::text).collect();
    Some(format!("{} ⟨{}⟩", short(pair.part(0)?), entries.join(",")))
}

/// Labels a packet of total order broadcast: `b1 @2`, or `ack @3`.
fn with_timestamp(value: &Printed) -> Option<String> {
    let stamped =
        value.first(&|it| matches!(it.name(), "Message" | "Ack") && it.form() == Form::Tuple)?;
    Some(format!(
        "{} @{}",
        stamped.part(1).map_or("ack".to_string(), short),
        stamped.part(0)?.text()
    ))
}

fn held_back(_: &State, played: &Played) -> Progress {
    let why = "No message has arrived before its dependencies. Remember that a message can reach a node by two routes, because the others pass it on.";
    Progress::of(buffers(played, 1), &[], why)
}

/// Finds the delivery of a message while one that was broadcast earlier is still undelivered at that node.
fn out_of_time(_: &State, played: &Played) -> Progress {
    let (mut asked, mut done, mut met) = (Vec::new(), Vec::new(), None);
    for (index, record) in records(played) {
        match &record.what {
            What::Request { request, .. } => asked.extend(message(request)),
            What::Deliver { indication } => {
                let Some(delivered) = message(indication) else { continue };
                let mut earlier = asked.iter().take_while(|it| **it != delivered);
                let overtakes = earlier.any(|it| !done.contains(&(record.node, it.clone())));
                met = met.or(overtakes.then_some(index));
                done.push((record.node, delivered));
            }
            _ => {}
        }
    }
    let stuck = "A node is down, and a message is delivered only when every node has sent a timestamp at least as great. Start again.";
    let why = "No message has been delivered out of real-time order. The later message needs the smaller timestamp, or must win a tie.";
    Progress::of(met, &[(down(played) > 0, stuck)], why)
}

/// Finds the delivery of a message whose crashed sender never reaches that node, or the crash if it comes later.
fn survives(_: &State, played: &Played) -> Progress {
    let (flights, mut has_orphan, mut deliveries) =
        (Story::of(&played.trace).flights, false, Vec::new());
    for (_, asked) in records(played) {
        let What::Request { request, .. } = &asked.what else { continue };
        let crash = down_since(played, asked.node, usize::MAX);
        let Some((crash, word)) = crash.zip(message(request)) else { continue };
        let quoted = format!("{word:?}");
        has_orphan = true;
        for (index, node, indication) in indications(played) {
            if node != asked.node && indication.text().contains(&quoted) {
                let mut direct =
                    flights.iter().filter(|it| (it.id.from, it.id.to) == (asked.node, node));
                let arrives = direct
                    .any(|it| it.packet.contains(&quoted) && !matches!(it.end, End::Lost(..)));
                deliveries.push((!arrives).then_some(index.max(crash)));
            }
        }
    }
    let direct = "Every node that delivered the message also gets it directly from the sender. Packets that were in flight at the crash still arrive.";
    let unheard =
        "No other node has delivered the message, so none has to. Let one packet through.";
    let bystander = "The node that crashed has not broadcast a message.";
    Progress::of(
        deliveries.iter().flatten().min().copied(),
        &[(!deliveries.is_empty(), direct), (has_orphan, unheard), (down(played) > 0, bystander)],
        "The sender has not crashed, so it retransmits until every node has the message.",
    )
}
