//! Registers, sections 7.2 and 7.3: operations take time.

use super::{CourseRun, Played, arrivals, scripted};
use algorithms::link::Retransmit;
use algorithms::quorum::read_write::Timestamp;
use algorithms::quorum::{Abd, Quorum};
use algorithms::replication::LocalCopy;
use contract::layer::{Layer, MILLIS, NodeId, SECONDS};
use contract::node::names::{A, B, C, D, E, F};
use contract::service::{Invoke, OpId, RegisterOp, RegisterResult, Registers};
use figures::{Style, history as bars};
use histories::history::linearizability::{Budget, VerdictOf};
use histories::history::objects::KeyedRegisters;
use histories::history::{History, linearizable};
use scenarios::registers::style;
use simulator::{Fault, Node, Script, TraceOf};

pub(super) const RUNS: &[CourseRun] = &[
    CourseRun {
        id: "R7.2",
        title: "operations take time",
        caption: "Each bar is one operation. The client sees only its start, its finish and its \
                  result, not the messages in between.",
        play: || played(&operations(), &["client", "A", "B", "C"]),
    },
    CourseRun {
        id: "R7.3",
        title: "one client after another",
        caption: "The write ends before the reads start, so both reads must return v1, even though client 2 knows nothing about the write.",
        play: || boxes("R7.3", &real_time()),
    },
    CourseRun {
        id: "R7.4",
        title: "operations overlap",
        caption: "The write and the read overlap, so either may take effect first. Here the read returns v1, but v0 \
                  would also be correct.",
        play: || boxes("R7.4", &overlap(true)),
    },
    CourseRun {
        id: "R7.5",
        title: "quorum reads are not linearizable (message view)",
        caption: "The slow write has reached only A. Client 2 hears from A and B, and returns \
                  v1. Client 3 later asks B and C, just before the write reaches B, and \
                  returns v0.",
        play: || played(&plain_quorums(), NAMES),
    },
    CourseRun {
        id: "R7.6",
        title: "quorum reads are not linearizable (client view)",
        caption: "Client 2 returns v1 before client 3 starts, so no dot on client 3's bar can \
                  explain the older value v0.",
        play: || boxes("R7.6", &plain_quorums()),
    },
    CourseRun {
        id: "R7.7",
        title: "writing back on a read",
        caption: "Client 2 sees v1 only at A, so it writes v1 back to B and C, and returns once \
                  a majority, here A and C, has it. Client 3 starts afterwards, and can no longer \
                  miss v1.",
        play: || played(&write_back(), NAMES),
    },
];

/// Names of the columns in R7.5 and R7.7.
const NAMES: &[&str] = &["client 1", "A", "B", "C", "client 2", "client 3"];

type Word = &'static str;
type Op = RegisterOp<Word>;
/// Trace of a run with registers that contain words.
type RegisterTrace = TraceOf<Registers<Word>>;

fn played(trace: &RegisterTrace, names: &[&str]) -> Played {
    let names = names.iter().map(ToString::to_string).collect();
    Played::new(trace.text(), Style { names, ..style() })
}

/// Draws the operations of a run as bars, with the points that the checker has found for them.
fn boxes(id: &str, trace: &RegisterTrace) -> Played {
    let (object, operations, verdict) = judged(trace);
    let mut window = bars::window(&object, &operations, &verdict);
    window.names.clear();
    for bar in &mut window.bars {
        bar.label = bar.label.replace('"', "");
    }
    let picture = Some(bars::sketch(&format!("{id}-boxes"), &window));
    Played { trace: trace.text(), style: style(), picture }
}

/// Returns an object that initially contains v0, the operations of a run on it, and whether they
/// are linearizable.
pub fn judged(
    trace: &RegisterTrace,
) -> (KeyedRegisters<Op>, Operations, VerdictOf<KeyedRegisters<Op>>) {
    let object = KeyedRegisters::holding("v0");
    // Cannot fail, because each client in these runs has only one pending operation.
    let operations = History::of(trace).map_or_else(|_| Vec::new(), |history| history.operations);
    let verdict = linearizable(&object, &operations, Budget::default());
    (object, operations, verdict)
}

/// Operations on registers that contain words.
pub type Operations = Vec<histories::history::Operation<Op, RegisterResult<Word>>>;

/// Sends these requests, each at its time in milliseconds from the client at its node. Clients are
/// numbered from 1, in the order of their first requests.
pub(super) fn asking<N>(
    nodes: Vec<N>,
    script: Script,
    asked: &[(u64, NodeId, Op)],
    until: u64,
) -> RegisterTrace
where
    N: Node + Layer<Implements = Registers<Word>>,
{
    let mut clients: Vec<NodeId> = Vec::new();
    let requests = (0..).zip(asked).map(|(number, (ms, node, call))| {
        let client = clients.iter().position(|client| client == node).unwrap_or(clients.len());
        if client == clients.len() {
            clients.push(*node);
        }
        let op = OpId { client: client as u32 + 1, number };
        (*ms, *node, Invoke { op, call: call.clone() })
    });
    scripted(nodes, script, requests, until)
}

const SET: Op = RegisterOp::Set('x', "v1");
const GET: Op = RegisterOp::Get('x');

/// The replicas in the drawings, which come after the first client.
const REPLICAS: [NodeId; 3] = [B, C, D];

/// Returns nodes that read and write with plain quorums.
fn plain(how_many: u32) -> Vec<Quorum<Word>> {
    let node = Quorum::new(REPLICAS, SECONDS).holding('x', "v0", Timestamp(0, 0));
    vec![node; how_many as usize]
}

/// Returns nodes whose gets write back the value.
fn abd(how_many: u32) -> Vec<Abd<Word>> {
    vec![Abd::new(REPLICAS, SECONDS).holding('x', "v0"); how_many as usize]
}

/// Plays R7.2.
pub fn operations() -> RegisterTrace {
    let script = arrivals(&[
        (A, D, 1, Some(9)),
        (A, C, 1, Some(10)),
        (A, B, 1, None),
        (C, A, 1, Some(19)),
        (D, A, 1, Some(23)),
        (A, D, 2, None),
        (A, C, 2, Some(41)),
        (A, B, 2, Some(42)),
        (B, A, 1, Some(48)),
        (C, A, 2, Some(52)),
    ]);
    asking(plain(4), script, &[(0, A, SET), (31, A, GET)], 60)
}

/// Plays R7.3: two clients get x after the set, without communicating with its client.
pub fn real_time() -> RegisterTrace {
    let script = arrivals(&[
        (A, B, 1, Some(8)),
        (A, C, 1, Some(9)),
        (A, D, 1, Some(10)),
        (B, A, 1, Some(18)),
        (C, A, 1, Some(22)),
        (D, A, 1, Some(24)),
        (B, A, 2, Some(48)),
        (C, A, 2, Some(52)),
        (D, A, 2, Some(54)),
        (B, F, 1, Some(48)),
        (C, F, 1, Some(52)),
        (D, F, 1, Some(54)),
    ]);
    asking(abd(6), script, &[(0, A, SET), (32, A, GET), (32, F, GET)], 60)
}

/// Plays R7.4: a get overlaps with the set. `sees` says whether it returns the new value.
pub fn overlap(sees: bool) -> RegisterTrace {
    let asked = if sees { 22 } else { 9 };
    let script = arrivals(&[
        (A, B, 1, Some(12)),
        (A, C, 1, Some(15)),
        (A, D, 1, Some(20)),
        (B, A, 1, Some(20)),
        (C, A, 1, Some(25)),
        (D, A, 1, Some(30)),
        (E, B, 1, Some(asked)),
        (E, C, 1, Some(asked)),
        (E, D, 1, None),
        (B, E, 1, Some(27)),
        (C, E, 1, Some(32)),
    ]);
    asking(abd(5), script, &[(0, A, SET), (7, E, GET)], 60)
}

/// Plays a slow set and two gets, of which the second starts `delay` milliseconds later than in
/// R7.5. The slow packets of the set are delayed as much.
fn slow_set<N>(
    nodes: Vec<N>,
    delay: u64,
    more: &[(NodeId, NodeId, u64, Option<u64>)],
) -> RegisterTrace
where
    N: Node + Layer<Implements = Registers<Word>>,
{
    let packets = [
        (A, B, 1, Some(2)),
        (A, C, 1, Some(39 + delay)),
        (A, D, 1, Some(45 + delay)),
        (B, A, 1, Some(7)),
        (C, A, 1, Some(51 + delay)),
        (D, A, 1, Some(54 + delay)),
        (E, B, 1, Some(8)),
        (E, C, 1, Some(9)),
        (E, D, 1, None),
        (B, E, 1, Some(17)),
        (C, E, 1, Some(21)),
        (F, B, 1, None),
        (F, C, 1, Some(33 + delay)),
        (F, D, 1, Some(34 + delay)),
        (C, F, 1, Some(42 + delay)),
        (D, F, 1, Some(46 + delay)),
    ];
    let asked = [(0, A, SET), (2, E, GET), (27 + delay, F, GET)];
    asking(nodes, arrivals(&[&packets, more].concat()), &asked, 60 + delay)
}

/// Plays R7.5, with plain quorums.
pub fn plain_quorums() -> RegisterTrace {
    slow_set(plain(6), 0, &[])
}

/// Plays R7.7, in which the first reader writes back the value before the second one starts.
pub fn write_back() -> RegisterTrace {
    let back = [(E, C, 2, Some(30)), (E, D, 2, Some(31)), (D, E, 1, Some(36)), (C, E, 2, Some(40))];
    slow_set(abd(6), 15, &back)
}

/// Runs of section 7.3.
pub(super) const AVAILABILITY: &[CourseRun] = &[CourseRun {
    id: "R7.8",
    title: "two ways to handle a partition",
    caption: "A partition separates C from A and B. Because A and B form a majority, their operations complete, but C's read has to wait \
              until the partition heals.",
    play: || played(&linearizable_store(), &["A", "B", "C"]),
}];

/// Plays the requests of R7.8, with C cut off during the first 100 ms.
fn partitioned<N>(node: &N, packets: Script) -> RegisterTrace
where
    N: Node + Layer<Implements = Registers<Word>>,
{
    let rest = || vec![A, B];
    let apart = [Fault::Cut(rest(), vec![C]), Fault::Cut(vec![C], rest())];
    let whole = [Fault::Heal(rest(), vec![C]), Fault::Heal(vec![C], rest())];
    let cut = apart.map(|fault| (0, fault)).into_iter();
    let faults = cut.chain(whole.map(|fault| (100 * MILLIS, fault))).collect();
    let script = Script { faults: Some(faults), ..packets };
    let gets = [A, B, C].map(|node| (22, node, GET));
    asking(vec![node.clone(); 3], script, &[&[(0, A, SET)], &gets[..]].concat(), 200)
}

/// Plays R7.8 with a linearizable register.
pub fn linearizable_store() -> RegisterTrace {
    let node = Abd::new([A, B, C], 60 * MILLIS).holding('x', "v0");
    let packets = arrivals(&[
        (A, A, 1, Some(5)),
        (A, A, 2, Some(10)),
        (A, B, 1, Some(8)),
        (A, C, 1, None),
        (B, A, 1, Some(15)),
        (A, A, 3, Some(26)),
        (A, A, 4, Some(30)),
        (B, B, 1, Some(26)),
        (B, B, 2, Some(30)),
        (A, B, 2, Some(31)),
        (B, A, 2, Some(31)),
        (A, B, 3, Some(41)),
        (B, A, 3, Some(41)),
    ]);
    partitioned(&node, packets)
}

/// Plays R7.8 with a copy at every node.
pub fn available_store() -> RegisterTrace {
    let node = LocalCopy::new(3).holding('x', "v0").over(Retransmit::new(3));
    partitioned(&node, arrivals(&[(A, B, 1, Some(8)), (A, C, 1, None)]))
}
