//! Scenarios of the broadcasts of chapter 4.

pub mod guarantees;
mod hunts;
mod own_late;

pub use guarantees::WordBroadcast;
pub use own_late::{Own, OwnLate};

use crate::world::Opened;
use crate::{Definition, Judge, Parameter, Parameters, Scenario, Workload, definitions};
use algorithms::broadcast::{Causal, Direct, Eager, Fifo, Gossip, LamportOrder, Leader, Named};
use algorithms::link::{self, Retransmit};
use contract::beside::{Beside, Both};
use contract::layer::{Layer, MILLIS, Service, Value};
use contract::node::NodeId;
use contract::service::{
    AtLeast, BestEffortBroadcast, Broadcast, CausalBroadcast, FairLossLink, FifoBroadcast,
    FifoLink, FifoTotalOrderBroadcast, ReliableBroadcast, ReliableLink,
};
use contract::stack::Stack;
use figures::Style;
use simulator::Node;
use simulator::erased::Erased;

/// Message of the examples.
pub type Word = String;

/// Returns the scenarios of the notebook's own broadcasts.
pub fn scenarios() -> Vec<Scenario> {
    vec![
        direct("direct-broadcast", Direct::new),
        reliable("eager-reliable-broadcast", Eager::new),
        gossip("gossip", Gossip::new),
        fifo("fifo-broadcast", Fifo::new),
        causal("causal-broadcast", Causal::new),
        led("leader-total-order", |_| Leader::new(NodeId(0))),
        total("lamport-total-order", LamportOrder::new),
    ]
}

/// Reliable broadcast for other broadcasts to use: eager, over retransmission.
pub type Below<M> = Stack<OwnLate<M>, Stack<Eager<M>, Retransmit<Named<M>>>>;

/// Builds the reliable broadcast that other broadcasts use.
pub(super) fn below<M: Value>(parameters: &Parameters) -> Below<M> {
    let n = parameters.nodes();
    let late = parameters.get("own_late") == 1;
    OwnLate::new(late).over(Eager::new(n).over(retransmit(parameters)))
}

/// Builds the reliable link below a broadcast. The grader adds the parameter `deep`, which lets a
/// packet overtake hundreds of others.
fn retransmit<M: Value>(parameters: &Parameters) -> Retransmit<M> {
    let link = Retransmit::new(parameters.nodes());
    if parameters.get("deep") == 1 { link.with_window(1_000) } else { link }
}

/// Builds the scenario of a direct broadcast.
pub fn direct<U>(name: &'static str, upper: fn(u32) -> U) -> Scenario
where
    U: Layer<Implements = BestEffortBroadcast<Word>, Uses = ReliableLink<Word>>,
{
    let build = move |p: &Parameters| upper(p.nodes()).over(retransmit(p));
    scenario(definitions::direct_broadcast().called(name), build)
}

/// Builds the scenario of a reliable broadcast over links.
pub fn reliable<U, P: Value>(name: &'static str, upper: fn(u32) -> U) -> Scenario
where
    U: Layer<Implements = ReliableBroadcast<Word>, Uses = ReliableLink<P>>,
{
    let build = move |p: &Parameters| upper(p.nodes()).over(retransmit(p));
    scenario(definitions::eager_reliable_broadcast().called(name), build)
}

/// Builds the scenario of gossip over links that lose packets.
pub fn gossip<U, P: Value>(name: &'static str, upper: fn(u32, u32) -> U) -> Scenario
where
    U: Layer<Implements = BestEffortBroadcast<Word>, Uses = FairLossLink<P>>,
{
    let build = move |p: &Parameters| upper(p.nodes(), p.get("fan_out") as u32);
    Scenario {
        open: Box::new(move |scenario, run, p, workload| {
            let nodes = vec![Erased::new(build(p)); p.nodes() as usize];
            let definition = definitions::gossip(p.get("fan_out") as usize);
            let judge = Judge::of_obligations(&definition.obligations, scenario);
            Ok(Box::new(Opened::new(scenario, run, nodes, workload, judge)?))
        }),
        // The fan-out is a parameter, so each run gets the checks anew.
        ..scenario(definitions::gossip(0).called(name), build)
    }
}

/// A reliable broadcast of packets of any type.
#[diagnostic::on_unimplemented(message = "`Uses` must be a `ReliableBroadcast<…>`, not `{Self}`")]
pub trait Reliable: Service {
    /// The type of the packets.
    type Packet: Value;
}

impl<P: Value> Reliable for ReliableBroadcast<P> {
    type Packet = P;
}

/// Builds the scenario of a FIFO broadcast over a reliable one.
pub fn fifo<U>(name: &'static str, upper: fn(u32) -> U) -> Scenario
where
    U: Layer<Implements = FifoBroadcast<Word>, Uses: Reliable>,
    ReliableBroadcast<<U::Uses as Reliable>::Packet>: AtLeast<U::Uses>,
{
    let build =
        move |p: &Parameters| upper(p.nodes()).over(below::<<U::Uses as Reliable>::Packet>(p));
    scenario(definitions::fifo_broadcast().called(name), build)
}

/// Builds the scenario of a causal broadcast over a reliable one.
pub fn causal<U>(name: &'static str, upper: fn(u32) -> U) -> Scenario
where
    U: Layer<Implements = CausalBroadcast<Word>, Uses: Reliable>,
    ReliableBroadcast<<U::Uses as Reliable>::Packet>: AtLeast<U::Uses>,
{
    let build =
        move |p: &Parameters| upper(p.nodes()).over(below::<<U::Uses as Reliable>::Packet>(p));
    scenario(definitions::causal_broadcast().called(name), build)
}

/// Builds the scenario of a total order broadcast over a FIFO one.
pub fn total<U, P: Value>(name: &'static str, upper: fn(u32) -> U) -> Scenario
where
    U: Layer<Implements = FifoTotalOrderBroadcast<Word>, Uses = FifoBroadcast<P>>,
{
    let build = move |p: &Parameters| upper(p.nodes()).over(Fifo::new(p.nodes()).over(below(p)));
    scenario(definitions::lamport_total_order().called(name), build)
}

/// Builds the scenario of a total order broadcast by a leader, over FIFO links and a FIFO
/// broadcast.
pub fn led<U, P>(name: &'static str, upper: fn(u32) -> U) -> Scenario
where
    U: Layer<Implements = FifoTotalOrderBroadcast<Word>, Uses = P>,
    P: Service,
    Lines: AtLeast<P>,
{
    led_with::<U, Word, (Word, NodeId)>(name, upper)
}

/// Does the same as [`led`], with packets of any type `X` on the links and `Y` in the broadcast.
pub fn led_with<U, X: Value, Y: Value>(name: &'static str, upper: fn(u32) -> U) -> Scenario
where
    U: Layer<Implements = FifoTotalOrderBroadcast<Word>>,
    Both<FifoLink<X>, FifoBroadcast<Y>>: AtLeast<U::Uses>,
{
    let build = move |p: &Parameters| {
        let link = link::Fifo::<X>::new(p.nodes()).over(retransmit(p));
        let broadcast = Fifo::<Y>::new(p.nodes()).over(below(p));
        upper(p.nodes()).over(Beside::new(link, broadcast))
    };
    scenario(definitions::leader_total_order().called(name), build)
}

/// Services below a total order broadcast by a leader.
pub type Lines = Both<FifoLink<Word>, FifoBroadcast<(Word, NodeId)>>;

pub(super) fn scenario<N>(
    definition: Definition<N::Implements>,
    build: impl Fn(&Parameters) -> N + Send + Sync + 'static,
) -> Scenario
where
    N: Node + Layer<Implements: WordBroadcast>,
{
    let nodes = move |p: &Parameters| vec![build(p); p.nodes() as usize];
    Scenario::of(definition, PARAMETERS, nodes, workload::<N>)
        .with_hunts(hunts::scenes, hunts::hunts)
        .with_style(Style { width: 36, label: own_late::short_label, ..Style::default() })
}

/// Parameters of a run of a broadcast.
pub const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 3 in 2..=26, "how many nodes"),
    parameter!(messages = 2 in 1..=1_000, "how many messages each sender broadcasts"),
    parameter!(senders = 0 in 0..=26, "how many nodes broadcast; 0: all"),
    parameter!(apart = 2 in 0..=1_000, "milliseconds between a node's messages"),
    parameter!(own_late = 0 in 0..=1, "1: a node's own messages come back to it late, if the layer below is another broadcast"),
    parameter!(fan_out = 2 in 1..=25, "the fan-out (for gossip only)"),
];

/// Maximum number of deliveries in a run.
const MOST: u64 = 100_000;

/// Lets each sender broadcast its words one after the other. The senders begin at different times.
///
/// The grader adds the parameter `words`: unless it is 0, all senders share that many words.
fn workload<N>(parameters: &Parameters) -> Result<Workload<N>, String>
where
    N: Node + Layer<Implements: WordBroadcast>,
{
    let (n, messages, apart) =
        (parameters.nodes(), parameters.get("messages"), parameters.get("apart"));
    let senders = parameters.some_nodes("senders");
    let deliveries = messages * u64::from(senders) * u64::from(n);
    if deliveries > MOST {
        return Err(format!(
            "that makes {deliveries} deliveries, but a run can have at most {MOST}"
        ));
    }
    let mut workload = Vec::new();
    for i in 0..messages {
        for node in NodeId::all(senders) {
            let later = u64::from(node.0) * apart / u64::from(senders);
            let msg = match parameters.get("words") {
                0 => format!("{}{}", node.to_string().to_lowercase(), i + 1),
                words => format!("m{}", i % words + 1),
            };
            workload.push(((1 + i * apart + later) * MILLIS, node, Broadcast { msg }));
        }
    }
    Ok(workload)
}
