//! Atomic commitment of chapter 7 as scenarios.

mod data;
mod hunts;
mod workload;

use crate::broadcasts::OwnLate;
use crate::{Definition, Parameter, Parameters, Property, Scenario, definitions, drawn};
use algorithms::broadcast::{Eager, Fifo, Leader};
use algorithms::commit::{FaultTolerantCommit, TwoPhaseCommit, fault_tolerant};
use algorithms::detector::Heartbeats;
use algorithms::link;
use contract::beside::{Beside, Both};
use contract::layer::{Layer, MILLIS, NodeId, Service, Time, Value};
use contract::node::names::{A, B};
use contract::service::*;
pub use data::Readable;
use figures::label::label_by;
use figures::story::Flight;
use figures::{Doubt, Show, Style};
use hunts::{hunts, scenes};
use properties::{atomic_commit, committed_data};
use simulator::Node;
use simulator::printed::{Printed, mentions};
use std::collections::BTreeMap;
use workload::workload;

/// The algorithms as the notebook explains them.
pub fn scenarios() -> Vec<Scenario> {
    vec![
        of_the_course("two-phase-commit", TwoPhaseCommit::new, |node| node.data().clone()),
        fault_tolerant::<_, fault_tolerant::Packet, fault_tolerant::Vote, _>(
            "fault-tolerant-commit",
            FaultTolerantCommit::new,
        ),
    ]
}

/// Time that a coordinator waits for answers.
pub const PATIENCE: Time = 200 * MILLIS;

/// Two-phase commit: A is the client, B the coordinator, all others are participants. `data` reads the committed data from
/// a node.
pub fn two_phase_with_data<N>(
    name: &'static str,
    node: fn(NodeId, Time) -> N,
    data: fn(&N) -> BTreeMap<char, u64>,
) -> Scenario
where
    N: Node + Layer<Implements = AtomicCommit>,
{
    let readable = move |_: &Parameters| Readable::new(node(B, PATIENCE), data);
    coordinated(definitions::two_phase_commit().called(name), readable).for_any_design()
}

/// The course's scenario, with all guarantees. Its nodes report their data only in adversarial runs, because these
/// facts would change the records of all other stored runs.
pub fn of_the_course<N>(
    name: &'static str,
    node: fn(NodeId, Time) -> N,
    data: fn(&N) -> BTreeMap<char, u64>,
) -> Scenario
where
    N: Node + Layer<Implements = AtomicCommit>,
{
    let readable = move |p: &Parameters| {
        Readable::new(node(B, PATIENCE), data).reporting(p.get(drawn::ADVERSARIAL) == 1)
    };
    let definition = definitions::two_phase_commit().called(name);
    let check = committed_data::readable_if_reported;
    coordinated(definition.checking("committed_data::readable", check), readable)
}

fn coordinated<N: Node + Layer<Implements = AtomicCommit>>(
    definition: Definition<AtomicCommit>,
    node: impl Fn(&Parameters) -> N + Send + Sync + 'static,
) -> Scenario {
    let nodes = move |p: &Parameters| vec![node(p); p.nodes() as usize];
    Scenario::of(definition, PARAMETERS, nodes, |p| Ok(workload(p, 2)))
        .with_hunts(scenes, hunts)
        .with_style(style(&[]))
}

/// Services below fault-tolerant commit: links, a total order broadcast and a failure detector.
pub type Lines<K, V> = Both<ReliableLink<K>, Both<FifoTotalOrderBroadcast<V>, FailureDetector>>;

/// Fault-tolerant commit, with packets `K` and votes `V`: A is the client, and orders the
/// broadcast; all others are participants.
pub fn fault_tolerant<U, K, V, P>(name: &'static str, upper: fn() -> U) -> Scenario
where
    U: Layer<Implements = AtomicCommit, Uses = P>,
    K: Value,
    V: Value,
    P: Service,
    Lines<K, V>: AtLeast<P>,
{
    let build = move |p: &Parameters| {
        let n = p.nodes();
        let reliable = Eager::new(n).over(link::Direct::new());
        let told = Fifo::new(n).over(OwnLate::new(p.get("own_late") == 1).over(reliable));
        let ordered = Leader::<V>::new(A)
            .over(Beside::new(link::Fifo::new(n).over(link::Direct::new()), told));
        let detector =
            Heartbeats::new(n, BEAT, p.get("timeout") * MILLIS).over(link::Direct::new());
        upper().over(Beside::new(link::Direct::<K>::new(), Beside::new(ordered, detector)))
    };
    let nodes = move |p: &Parameters| vec![build(p); p.nodes() as usize];
    let workload = |p: &Parameters| Ok(workload(p, 1));
    Scenario::of(definitions::fault_tolerant_commit().called(name), FAULT_TOLERANT, nodes, workload)
        .with_hunts(scenes, hunts::with_orphan)
        .with_style(style(&[]))
}

/// Period of the heartbeats.
pub(crate) const BEAT: Time = 500 * MILLIS;

fn safe() -> Vec<Property<AtomicCommit>> {
    vec![
        property!(
            Safety,
            atomic_commit::agreement,
            "no node commits a transaction that another aborts"
        ),
        property!(
            Safety,
            atomic_commit::validity,
            "a transaction commits only if a client asked for it and all participants voted yes"
        ),
        property!(Safety, atomic_commit::once, "no transaction ends twice at a participant"),
        property!(
            Safety,
            atomic_commit::isolation,
            "a participant keeps its locks until the transaction is over"
        ),
        property!(
            Safety,
            atomic_commit::commits_when_calm,
            "if all vote yes and nothing goes wrong, the transaction commits"
        ),
        property!(
            Safety,
            atomic_commit::commits_when_free,
            "if nothing goes wrong, a transaction commits when no other open one writes its keys"
        ),
    ]
}

fn two_phase_guarantees() -> Vec<Property<AtomicCommit>> {
    let says = "every participant that has voted learns the decision, once all nodes are up";
    let ends = property!(Liveness, atomic_commit::termination_after_recovery, says);
    let says = "a participant that is ready to commit stays ready, even if nodes crash";
    let durable = property!(Safety, atomic_commit::durability, says);
    safe().into_iter().chain([durable, ends]).collect()
}

/// Returns the guarantees of the course's two-phase commit.
pub(crate) fn strict_guarantees() -> Vec<Property<AtomicCommit>> {
    let says =
        "a participant that has voted learns the decision, once it and the coordinator are up";
    let ends = property!(Liveness, atomic_commit::termination_while_coordinated, says);
    two_phase_guarantees().into_iter().chain([ends, no_orphaned_locks()]).collect()
}

fn no_orphaned_locks() -> Property<AtomicCommit> {
    let says = "a transaction that is abandoned before the vote does not keep its locks";
    property!(Safety, atomic_commit::no_orphaned_locks, says)
}

/// Returns the guarantees of [`two_phase_with_data`], whose nodes are [`Readable`].
pub(crate) fn data_guarantees() -> Vec<Property<AtomicCommit>> {
    let says =
        "the writes of committed transactions can be read, and no others, even after a crash";
    let data = property!(Safety, committed_data::readable, says);
    let says =
        "if nothing goes wrong, a transaction that is to be committed ends at all its participants";
    let ends = property!(Liveness, atomic_commit::ends_when_calm, says);
    let says = "a participant that recovers reports the transactions that had ended there";
    let remembered = property!(Liveness, atomic_commit::remembered, says);
    two_phase_guarantees().into_iter().chain([data, ends, remembered]).collect()
}

/// Returns the guarantees of fault-tolerant two-phase commit.
pub(crate) fn fault_tolerant_guarantees() -> Vec<Property<AtomicCommit>> {
    let says = "every participant that has voted learns the decision, unless the node that orders the votes crashes";
    let ends = property!(Liveness, atomic_commit::termination_while_ordered, says);
    safe().into_iter().chain([ends, no_orphaned_locks()]).collect()
}

/// How runs of commitment are drawn.
pub fn style(names: &[&str]) -> Style {
    let show = Show { timers: true, stores: false, choices: false, facts: false };
    let names = names.iter().map(ToString::to_string).collect();
    let quiet = |text: &str| ["Ack", "Heartbeat", "Work"].iter().any(|name| mentions(text, name));
    let omit = |flight: &Flight| mentions(flight.packet, "Heartbeat");
    Style { names, show, label: short_label, quiet, omit, doubt, ..Style::default() }
}

/// A participant that is ready to commit is in doubt until it has heard of the decision.
fn doubt(change: &str) -> Option<Doubt<'_>> {
    let change = Printed::parse(change).ok()?;
    let about = |name: &str| transaction(&change, name);
    about("Ready").map(Doubt::Begins).or_else(|| about("Ended").map(Doubt::Ends))
}

/// Returns the transaction that the variant with this name is about, if the value has that variant.
fn transaction<'a>(value: &Printed<'a>, name: &str) -> Option<&'a str> {
    Some(value.first(&|it| it.name() == name && !it.parts().is_empty())?.part(0)?.text())
}

/// Returns the short label of a record.
fn short_label(text: &str) -> String {
    label_by(text, &sentence)
}

fn sentence(value: &Printed) -> Option<String> {
    let vote = if value.find("true").is_some() { "yes" } else { "no" };
    if let Some(it) = value.find_struct("Vote") {
        return Some(format!("{}, {}: {vote}", it.field("tx")?.text(), it.field("of")?.text()));
    }
    let outcome = if value.find("Commit").is_some() { "commit" } else { "abort" };
    let events = [
        ("Begin", "begin", ""),
        ("Work", "execute", ""),
        ("Prepare", "prepare", ""),
        ("Vote", vote, " to"),
        ("Decision", outcome, ""),
        ("Decided", "decide to ", outcome),
        ("Ended", outcome, ""),
        ("WasOver", "was over: ", outcome),
        ("Ready", "ready to commit", ""),
        ("Votes", "votes overdue for", ""),
        ("Acks", "answers overdue for", ""),
        ("Commit", "please commit", ""),
    ];
    // The links below fault-tolerant commit have acknowledgements, too, but these name no transaction.
    if let Some(tx) = value.inside("Ack").filter(|tx| tx.number::<u64>().is_none()) {
        return Some(format!("done with {}", tx.text()));
    }
    let event = |(name, verb, more)| Some(format!("{verb}{more} {}", transaction(value, name)?));
    events.into_iter().find_map(event)
}

const NODES: Parameter = parameter!(nodes = 4 in 3..=26, "how many nodes");
const TRANSACTIONS: Parameter =
    parameter!(transactions = 2 in 1..=100, "how many transactions the client makes");
const GAP: Parameter =
    parameter!(gap = 15 in 0..=10_000, "milliseconds between the beginnings of two transactions");
const WORK: Parameter = parameter!(work = 30 in 0..=10_000, "how many milliseconds after its beginning a transaction is to be committed");
const KEYS: Parameter =
    parameter!(keys = 2 in 1..=26, "how many keys there are; fewer keys cause more conflicts");
const CONTENDED: Parameter = parameter!(contended = 1 in 0..=1, "1: all transactions write the same key at the first participant; 0: they never conflict");
const REST: Parameter = parameter!(rest = 0 in 0..=60_000, "how many milliseconds later the second half of the transactions begins");
const MIXED: Parameter = parameter!(mixed = 0 in 0..=1_000, "1 or more: the seed from which the clients, participants and writes are drawn");
const ABANDONED: Parameter = parameter!(abandoned = 0 in 0..=3, "how many of the first transactions are never asked to commit; the last one always is");
const TIMEOUT: Parameter =
    parameter!(timeout = 600 in 500..=60_000, "how long to wait for a heartbeat at first, in ms");

const OWN_LATE: Parameter =
    parameter!(own_late = 0 in 0..=1, "1: the votes come late to the node that orders them");

/// Parameters of a run of two-phase commit.
pub const PARAMETERS: &[Parameter] =
    &[NODES, TRANSACTIONS, GAP, WORK, KEYS, CONTENDED, REST, MIXED, ABANDONED];
/// Parameters of a run of fault-tolerant commit.
pub(crate) const FAULT_TOLERANT: &[Parameter] = &[
    Parameter { least: 1, ..NODES },
    TRANSACTIONS,
    GAP,
    WORK,
    KEYS,
    CONTENDED,
    TIMEOUT,
    OWN_LATE,
    REST,
    MIXED,
    ABANDONED,
];
