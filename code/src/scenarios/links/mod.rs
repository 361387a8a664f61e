//! Scenarios of the links of chapter 2.

mod hunts;

use crate::{Definition, Parameter, Parameters, Property, Scenario, definitions};
use algorithms::link::retransmit::Packet;
use algorithms::link::{Boundary, DurableFifo, Fifo, Retransmit, SeqNo, durable};
use contract::layer::{Layer, MICROS, MILLIS, Service, Time, Value};
use contract::node::NodeId;
use contract::service::{AtLeast, Deliver, FifoLink, ReliableLink, SendTo};
use properties::{fifo_link, reliable_link};
use simulator::Node;
use simulator::random::{Draws, below};

/// Message of the examples.
pub type Word = String;

/// Returns the scenarios of the notebook's own links.
pub fn scenarios() -> Vec<Scenario> {
    vec![
        reliable("reliable-link", retransmit)
            .with_mutator::<Packet<Word>>(|packet, draws| tamper(packet, draws, other_word)),
        fifo("fifo-link", Fifo::new, retransmit).with_mutator::<Packet<(Word, SeqNo)>>(
            |packet, draws| tamper(packet, draws, other_data),
        ),
        durable(
            "fifo-link-at-most-once",
            Boundary::AtMostOnce,
            |n| DurableFifo::new(n, Boundary::AtMostOnce),
            retransmit,
        )
        .with_mutator::<Packet<DurablePacket>>(|packet, draws| tamper(packet, draws, other_step)),
        durable(
            "fifo-link-at-least-once",
            Boundary::AtLeastOnce,
            |n| DurableFifo::new(n, Boundary::AtLeastOnce),
            retransmit,
        )
        .with_mutator::<Packet<DurablePacket>>(|packet, draws| tamper(packet, draws, other_step)),
    ]
}

/// Message of a durable link to the reliable link below it.
type DurablePacket = durable::Packet<Word>;

/// Returns another packet that a node could have sent, with a different number, incarnation or
/// message.
fn tamper<M: Clone>(
    packet: &Packet<M>,
    draws: &mut Draws,
    other: fn(&M, &mut Draws) -> M,
) -> Packet<M> {
    let mut packet = packet.clone();
    let what = below(draws, 3);
    match &mut packet {
        Packet::Data { msg, .. } if what == 0 => *msg = other(msg, draws),
        Packet::Data { incarnation, .. } | Packet::Ack { incarnation, .. } if what == 1 => {
            *incarnation = other_number(*incarnation, draws);
        }
        Packet::Data { number, .. } | Packet::Ack { number, .. } => {
            *number = other_number(*number, draws);
        }
    }
    packet
}

/// Returns a different number close to this one.
pub(super) fn other_number(number: u64, draws: &mut Draws) -> u64 {
    let other = number.saturating_sub(3) + below(draws, 6);
    other + u64::from(other >= number)
}

pub(super) fn other_word(word: &Word, draws: &mut Draws) -> Word {
    let others: Vec<_> = WORDS.iter().filter(|other| *other != word).collect();
    others[below(draws, others.len() as u64) as usize].to_string()
}

fn other_data(data: &(Word, SeqNo), draws: &mut Draws) -> (Word, SeqNo) {
    match below(draws, 2) {
        0 => (other_word(&data.0, draws), data.1),
        _ => (data.0.clone(), other_number(data.1, draws)),
    }
}

fn other_step(step: &DurablePacket, draws: &mut Draws) -> DurablePacket {
    match step {
        durable::Packet::Data(number, msg) if below(draws, 2) == 0 => {
            durable::Packet::Data(*number, other_word(msg, draws))
        }
        durable::Packet::Data(number, msg) => {
            durable::Packet::Data(other_number(*number, draws), msg.clone())
        }
        durable::Packet::Confirm(number) => durable::Packet::Confirm(other_number(*number, draws)),
        durable::Packet::Back(number) => durable::Packet::Back(other_number(*number, draws)),
    }
}

/// Builds the reliable link below other links. At most `window` messages to a node are
/// unacknowledged.
pub fn retransmit<M: Value>(n: u32, window: u64) -> Retransmit<M> {
    Retransmit::new(n).with_window(window)
}

/// Builds the scenario of a reliable link over the network.
pub fn reliable<N>(name: &'static str, link: fn(u32, u64) -> N) -> Scenario
where
    N: Node + Layer<Implements = ReliableLink<Word>>,
{
    scenario(definitions::reliable_link().called(name), link)
}

/// Builds the scenario of a FIFO link over a reliable link, which carries packets of any type.
pub fn fifo<U, L>(name: &'static str, upper: fn(u32) -> U, lower: fn(u32, u64) -> L) -> Scenario
where
    U: Layer<Implements = FifoLink<Word>>,
    L: Node + Layer<Implements: AtLeast<U::Uses>>,
{
    scenario(definitions::fifo_link().called(name), move |n, window| {
        upper(n).over(lower(n, window))
    })
}

/// Builds the scenario of any link. `link` gets the number of nodes and the window.
pub(super) fn scenario<N>(
    definition: Definition<N::Implements>,
    link: impl Fn(u32, u64) -> N + Send + Sync + 'static,
) -> Scenario
where
    N: Node + Layer<Implements: Service<Request = SendTo<Word>>>,
{
    let nodes = move |p: &Parameters| vec![link(p.nodes(), p.get("window")); p.nodes() as usize];
    Scenario::of(definition, PARAMETERS, nodes, workload).with_hunts(hunts::scenes, hunts::hunts)
}

/// Builds the scenario of a FIFO link for nodes that recover, over a reliable link.
pub fn durable<U, P, L>(
    name: &'static str,
    boundary: Boundary,
    upper: fn(u32) -> U,
    lower: fn(u32, u64) -> L,
) -> Scenario
where
    U: Layer<Implements = FifoLink<Word>, Uses = ReliableLink<P>>,
    P: Value,
    L: Node + Layer<Implements = ReliableLink<P>>,
{
    let definition = match boundary {
        Boundary::AtMostOnce => definitions::fifo_link_at_most_once(),
        Boundary::AtLeastOnce => definitions::fifo_link_at_least_once(),
    };
    scenario(definition.called(name), move |n, window| upper(n).over(lower(n, window)))
}

/// Returns the guarantees of a reliable link.
pub(crate) fn reliable_guarantees<S>() -> Vec<Property<S>>
where
    S: Service<Request = SendTo<Word>, Indication = Deliver<Word>>,
{
    vec![
        property!(
            Safety,
            reliable_link::no_creation,
            "every message that is delivered was sent before"
        ),
        property!(
            Safety,
            reliable_link::no_duplication,
            "no message is delivered more often than it was sent"
        ),
        property!(
            Liveness,
            reliable_link::delivery,
            "every message that is sent is delivered, if neither node crashes"
        ),
    ]
}

/// Returns the guarantees of a FIFO link.
pub fn fifo_guarantees() -> Vec<Property<FifoLink<Word>>> {
    let mut guarantees = reliable_guarantees();
    let order = property!(
        Safety,
        fifo_link::order,
        "messages are delivered in the order in which they were sent"
    );
    guarantees.insert(2, order);
    guarantees
}

/// Returns the guarantees of a FIFO link that delivers each message at most once, even across crashes.
pub(crate) fn at_most_once_guarantees() -> Vec<Property<FifoLink<Word>>> {
    vec![
        property!(
            Safety,
            reliable_link::no_creation,
            "every message that is delivered was sent before"
        ),
        property!(
            Safety,
            fifo_link::at_most_once,
            "messages are delivered in order, and none twice, even if nodes crash"
        ),
        property!(
            Liveness,
            fifo_link::delivery_despite_sender_crash,
            "every message that is sent is delivered, unless its receiver crashes"
        ),
    ]
}

/// Returns the guarantees of a FIFO link that delivers each message at least once, even across crashes.
pub(crate) fn at_least_once_guarantees() -> Vec<Property<FifoLink<Word>>> {
    vec![
        property!(
            Safety,
            reliable_link::no_creation,
            "every message that is delivered was sent before"
        ),
        property!(
            Safety,
            fifo_link::at_least_once,
            "messages are delivered in order, and none is skipped, even if nodes crash"
        ),
        property!(
            Liveness,
            fifo_link::delivery_after_recovery,
            "every message that is sent is delivered, once both nodes are up for good"
        ),
    ]
}

/// Parameters of a run of a link.
pub const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 2 in 2..=26, "how many nodes"),
    parameter!(messages = 5 in 1..=10_000, "how many messages each sender sends to each receiver per round"),
    parameter!(everyone = 0 in 0..=1, "0: only A sends; 1: every node sends to every other"),
    parameter!(rounds = 1 in 1..=1_000, "how many rounds, at least 300 ms apart"),
    parameter!(words = 0 in 0..=26, "how many different messages there are on a link; 0: all differ"),
    parameter!(window = 8 in 1..=1_000, "how many messages to a node may be unacknowledged at a time"),
];

/// Maximum number of requests in a run.
const MOST_REQUESTS: u64 = 100_000;

/// Lets each sender send its words, one per millisecond, round after round.
///
/// The grader adds two parameters: with `oneself`, senders also send to themselves, and with
/// `burst`, they send one word per microsecond.
pub(super) fn workload(
    parameters: &Parameters,
) -> Result<Vec<(Time, NodeId, SendTo<Word>)>, String> {
    let (n, messages) = (parameters.nodes(), parameters.get("messages"));
    // A round is over before the next one begins.
    let gap = (messages + 100).max(300);
    let senders = if parameters.get("everyone") == 1 { n } else { 1 };
    let oneself = parameters.get("oneself");
    let apart = if parameters.get("burst") == 1 { MICROS } else { MILLIS };
    let links = u64::from(senders) * (u64::from(n) - 1 + oneself);
    let requests = parameters.get("rounds") * messages * links;
    if requests > MOST_REQUESTS {
        return Err(format!(
            "that makes {requests} requests, but a run can have at most {MOST_REQUESTS}"
        ));
    }
    let mut workload = Vec::new();
    for round in 0..parameters.get("rounds") {
        for i in 0..messages {
            for from in NodeId::all(senders) {
                for to in NodeId::all(n).filter(|&to| to != from || oneself == 1) {
                    let msg = word(round * messages + i, parameters.get("words"));
                    let at = (1 + gap * round) * MILLIS + i * apart;
                    workload.push((at, from, SendTo { to, msg }));
                }
            }
        }
    }
    Ok(workload)
}

/// Returns the `i`-th message on a link. The first are words of the spelling alphabet, which make
/// the order easy to see.
pub(super) fn word(i: u64, distinct: u64) -> Word {
    let i = if distinct == 0 { i } else { i % distinct };
    WORDS.get(i as usize).map_or_else(|| format!("m{}", i + 1), |&word| word.to_string())
}

const WORDS: [&str; 26] = [
    "alfa", "bravo", "charlie", "delta", "echo", "foxtrot", "golf", "hotel", "india", "juliett",
    "kilo", "lima", "mike", "november", "oscar", "papa", "quebec", "romeo", "sierra", "tango",
    "uniform", "victor", "whiskey", "x-ray", "yankee", "zulu",
];
