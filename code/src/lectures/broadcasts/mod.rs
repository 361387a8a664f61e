//! Broadcasts, sections 4.2 and 4.3.

mod at_will;
mod gossip;

use super::unfailing::Unfailing;
use super::{CourseRun, Played, arrivals, scripted};
use algorithms::broadcast::{Causal, Direct, Eager, Fifo};
use algorithms::link::{self, Retransmit};
use contract::layer::{Layer, Service};
use contract::node::names::{A, B, C};
use contract::node::{MILLIS, NodeId};
use contract::service::{
    BestEffortBroadcast, Broadcast, CausalBroadcast, FifoBroadcast, ReliableBroadcast,
    TotalOrderBroadcast,
};
use figures::Style;
use figures::story::Flight;
use simulator::printed::satisfies;
use simulator::{Fault, Node, Script, TraceOf};

pub use at_will::AtWill;

/// Messages in these runs.
pub type Word = &'static str;

pub(super) const RUNS: &[CourseRun] = &[
    CourseRun {
        id: "R4.3",
        title: "FIFO broadcast",
        caption: "Every node delivers A's m1 before A's m3. But C delivers m2 before its cause m1 \
                  (red), which FIFO broadcast allows because they come from different nodes.",
        play: || played(&fifo()),
    },
    CourseRun {
        id: "R4.4",
        title: "causal broadcast",
        caption: "Again m2 reaches C before m1, but C holds m2 back until it has delivered m1. \
                  This time A broadcasts m3 before it has delivered m2, so m2 and m3 are \
                  concurrent, and A and B may deliver them in different orders.",
        play: || played(&causal()),
    },
    CourseRun {
        id: "R4.5",
        title: "total order broadcast, one possible order",
        caption: "All nodes deliver m1, then m2, then m3. A holds back its own message m3 until \
                  it has delivered m2.",
        play: || played(&total_order(M2_FIRST)),
    },
    CourseRun {
        id: "R4.6",
        title: "total order broadcast, another order",
        caption: "All nodes deliver m1, then m3, then m2. This time, B holds back its own \
                  message m2.",
        play: || played(&total_order(M3_FIRST)),
    },
    CourseRun {
        id: "R4.7",
        title: "the sender of a broadcast crashes",
        caption: "The packet to B is lost, and A crashes before it can retransmit it. C delivers m1, but B never will.",
        play: || {
            let omit = |flight: &Flight| satisfies(flight.packet, |it| it.name() == "Ack");
            Played::new(sender_crashes().text(), Style { omit, ..Style::default() })
        },
    },
    CourseRun {
        id: "R4.8",
        title: "eager reliable broadcast",
        caption: "Without faults, three nodes send six messages for one broadcast. Four of them \
                  reach a node that already has m1.",
        play: || played(&eager()),
    },
    CourseRun {
        id: "R4.9",
        title: "gossip",
        caption: "Each of 30 nodes forwards the message to three others, and in this run it \
                  reaches them all in five rounds. The arrows show the first packet to reach each \
                  node. The other 61 packets reach a node that already has the message.",
        play: gossip::play,
    },
];

fn played<S: Service>(trace: &TraceOf<S>) -> Played {
    Played::new(trace.text(), Style::default())
}

/// The broadcasts in R4.3 to R4.6: A broadcasts m1 and m3, and B broadcasts m2.
type Times = [(NodeId, u64, Word); 3];

/// Plays a run in which these nodes broadcast messages at the given times, in milliseconds.
fn broadcasting<N>(
    node: N,
    requests: &[(NodeId, u64, Word)],
    script: Script,
) -> TraceOf<N::Implements>
where
    N: Node + Layer<Implements: Service<Request = Broadcast<Word>>>,
{
    let requests = requests.iter().map(|&(node, ms, msg)| (ms, node, Broadcast { msg }));
    // Stop after half a second, because nodes keep sending to a crashed node for ever.
    scripted(vec![node; 3], script, requests, 500)
}

/// Plays R4.3.
pub fn fifo() -> TraceOf<FifoBroadcast<Word>> {
    const TIMES: Times = [(A, 0, "m1"), (B, 16, "m2"), (A, 49, "m3")];
    let script = arrivals(&[
        (A, C, 1, Some(27)),
        (A, B, 1, Some(11)),
        (B, A, 1, Some(44)),
        (B, C, 1, Some(21)),
        (A, C, 2, Some(57)),
        (A, B, 2, Some(60)),
    ]);
    broadcasting(Fifo::new(3).over(Unfailing::new(3)), &TIMES, script)
}

/// Plays R4.4.
pub fn causal() -> TraceOf<CausalBroadcast<Word>> {
    causal_with(21)
}

/// Plays R4.4, with m2 arriving at C at the time `m2`, in milliseconds.
pub fn causal_with(m2: u64) -> TraceOf<CausalBroadcast<Word>> {
    const TIMES: Times = [(A, 0, "m1"), (B, 16, "m2"), (A, 25, "m3")];
    let script = arrivals(&[
        (A, C, 1, Some(27)),
        (A, B, 1, Some(11)),
        (B, A, 1, Some(44)),
        (B, C, 1, Some(m2)),
        (A, C, 2, Some(33)),
        (A, B, 2, Some(36)),
    ]);
    broadcasting(Causal::new(3).over(Unfailing::new(3)), &TIMES, script)
}

/// Times in milliseconds at which m2 and m3 arrive at each node in R4.5 and R4.6.
struct Order {
    m2: [(NodeId, u64); 3],
    m3: [(NodeId, u64); 3],
}

const M2_FIRST: Order = Order { m2: [(B, 24), (A, 27), (C, 21)], m3: [(A, 32), (C, 44), (B, 48)] };
const M3_FIRST: Order = Order { m2: [(B, 33), (A, 30), (C, 34)], m3: [(A, 20), (C, 28), (B, 29)] };

/// Plays R4.5.
pub fn m2_first() -> TraceOf<TotalOrderBroadcast<Word>> {
    total_order(M2_FIRST)
}

/// Plays R4.6.
pub fn m3_first() -> TraceOf<TotalOrderBroadcast<Word>> {
    total_order(M3_FIRST)
}

fn total_order(Order { m2, m3 }: Order) -> TraceOf<TotalOrderBroadcast<Word>> {
    const TIMES: Times = [(A, 0, "m1"), (B, 16, "m2"), (A, 20, "m3")];
    let m1 = [(A, A, 1, Some(0)), (A, C, 1, Some(8)), (A, B, 1, Some(11))];
    let m2 = m2.map(|(to, ms)| (B, to, 1, Some(ms)));
    let m3 = m3.map(|(to, ms)| (A, to, 2, Some(ms)));
    let script = arrivals(&[m1, m2, m3].concat());
    broadcasting(AtWill, &TIMES, script)
}

/// Plays R4.7.
pub fn sender_crashes() -> TraceOf<BestEffortBroadcast<Word>> {
    let packets = arrivals(&[(A, C, 1, Some(8)), (A, B, 1, None)]);
    let script = Script { faults: Some(vec![(10 * MILLIS, Fault::Crash(A))]), ..packets };
    broadcasting(Direct::new(3).over(Retransmit::new(3)), &[(A, 0, "m1")], script)
}

/// Plays R4.8.
pub fn eager() -> TraceOf<ReliableBroadcast<Word>> {
    let script = arrivals(&[
        (A, C, 1, Some(8)),
        (A, B, 1, Some(11)),
        (C, B, 1, Some(23)),
        (C, A, 1, Some(48)),
        (B, A, 1, Some(40)),
        (B, C, 1, Some(20)),
    ]);
    broadcasting(Eager::new(3).over(link::Direct::new()), &[(A, 0, "m1")], script)
}

/// R4.9, and functions that tell which node informed which in each round.
pub use gossip::{
    FAN_OUT, Heard, NODES, gossip, picture as gossip_picture, spread, told_in_rounds,
};
