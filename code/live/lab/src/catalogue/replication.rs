//! Chapter 5: quorums and registers.

use super::observe::{down, down_since, indications, records, requests};
use super::{Chapter, Goal, Lab, Zoo, all, asks, boards};
use crate::catalogue::explore::QUORUMS;
use crate::model::challenge::Progress;
use crate::model::played::Played;
use crate::model::state::State;
use distsys::node::{NodeId, SECONDS};
use distsys::quorum::Quorum;
use distsys::scenarios::{quorums, registers};
use distsys::sim::What;
use distsys::sim::printed::Printed;

/// The labs of chapter 5.
pub const REPLICATION: Chapter = Chapter {
    name: "replication",
    labs: &[QUORUM],
    explorers: &[QUORUMS],
    scenarios: || all([quorums::scenarios, registers::scenarios]),
    opened: || vec![quorums::overlapping("quorum", Quorum::new).for_the_course()],
    judge: None,
    zoo: Some(Zoo::of(&[
        (zoo::topic("quorum"), zoo::broken::quorum),
        (zoo::topic("registers"), zoo::broken::registers),
    ])),
};

const QUORUM: Lab = Lab {
    name: "quorum",
    caption: "A write and a read each wait for a majority of the replicas, so their quorums always overlap.",
    scenario: "quorum",
    rivals: &["read-repair", "abd"],
    seed: 1,
    parameters: &[("nodes", &[3, 5], 3), ("operations", &[1, 2, 3], 1), ("writers", &[0, 1, 2], 1)],
    faults: &[
        ("crashes", &["0", "1"]),
        ("loss", &["0%", "20%", "40%"]),
        ("delay", &["1ms..20ms", "10ms", "heavy:10ms"]),
    ],
    first: ["crashes", "loss"],
    // A crash comes while there is something to do.
    menu: "until=100ms",
    until: 2 * SECONDS,
    asks: asks::REGISTERS,
    board: Some(boards::QUORUMS),
    goals: &[
        Goal {
            name: "quorum-one-down",
            says: "Crash a replica, and then write a value. Can the write still complete?",
            hint: "The run begins with a few reads and writes of its own. Select a node to crash it, and another one to write a value.",
            learnt: "It can. Any majority of the replicas is a quorum, and the client does not wait for the others.",
            by_settings: false,
            progress: one_down,
        },
        Goal {
            name: "quorum-stale-answer",
            says: "Make a stale replica answer a read of your own. What does the read return?",
            hint: "Let a replica miss a write. Then recover it, and read. To be sure that its answer counts, crash a different replica first.",
            learnt: "It returns the answer with the greatest timestamp. A read quorum shares a replica with every write quorum, so it misses no finished write.",
            by_settings: false,
            progress: stale_answer,
        },
    ],
    ..Lab::PLAIN
};

/// Returns the results of the reader's own operations, each with its record, its node and its operation.
fn results(played: &Played) -> impl Iterator<Item = (usize, NodeId, &str, bool)> {
    indications(played).filter_map(|(record, node, result)| {
        let op = result
            .field("op")
            .filter(|op| op.field("client").and_then(Printed::number) > Some(1_000_u32))?;
        Some((record, node, op.text(), result.find("Got").is_none()))
    })
}

fn one_down(_: &State, played: &Played) -> Progress {
    // A write that began before the crash may have an acknowledgement from the crashed replica.
    let began: Vec<_> = requests(played).collect();
    let began_after = |crash: usize, op: &Printed| {
        began.iter().any(|(record, _, request)| {
            *record > crash && request.field("op").is_some_and(|it| it.text() == op.text())
        })
    };
    let met = indications(played).find(|(record, _, result)| {
        let mut crashes =
            NodeId::all(played.trace.nodes).filter_map(|node| down_since(played, node, *record));
        result.find("Done").is_some()
            && result.field("op").is_some_and(|op| crashes.any(|crash| began_after(crash, op)))
    });
    Progress::of(
        met.map(|it| it.0),
        &[
            (
                2 * down(played) >= played.trace.nodes,
                "No majority is up, so no operation can finish. Recover a replica.",
            ),
            (
                down(played) > 0,
                "No write has both begun and finished since the crash. Select a node that is up, and write a value.",
            ),
        ],
        "No write has both begun and finished while a replica was down. Crash one first.",
    )
}

fn stale_answer(_: &State, played: &Played) -> Progress {
    let mut reads = results(played).filter(|(.., is_write)| !is_write).peekable();
    let has_read = reads.peek().is_some();
    let met = reads.find(|&(end, client, op, _)| {
        let stamps = records(played).take(end).filter_map(|(_, record)| match &record.what {
            What::Receive { packet, .. } if record.node == client => {
                let answer = Printed::parse(packet).ok().filter(|it| it.name() == "Answer")?;
                (answer.part(0)?.text() == op).then_some(answer.find_field("stamp")?.text())
            }
            _ => None,
        });
        stamps.clone().min() != stamps.max()
    });
    Progress::of(
        met.map(|it| it.0),
        &[(has_read, "The replicas that answered your read first all had the same value.")],
        "No read of your own has finished. Select a node that can reach a majority, and read.",
    )
}
