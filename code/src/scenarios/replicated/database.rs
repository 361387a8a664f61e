//! Scenario of a database with a leader.

use crate::{Parameter, Parameters, Property, Run, Scenario, definitions, drawn};
use algorithms::link::{self, Retransmit};
use contract::layer::{Layer, MILLIS, NodeId, SECONDS, Time, Value};
use contract::node::names::A;
use contract::service::{FifoLink, ReplicatedDatabase, Work};
use figures::label::{label, label_by, short};
use figures::{Show, Style};
use properties::replicated_database;
use simulator::printed::Printed;
use simulator::{FaultMenu, Network, Partitions, Script};

/// Builds the scenario of a leader, followers and clients over FIFO links.
pub fn database<U, P: Value>(name: &'static str, upper: fn(NodeId, Vec<NodeId>) -> U) -> Scenario
where
    U: Layer<Implements = ReplicatedDatabase, Uses = FifoLink<P>>,
{
    let nodes = move |p: &Parameters| {
        let n = p.nodes();
        // The guarantees take every node that gets no request for a replica.
        let is_drawn = p.0.contains_key(drawn::SEED);
        let count =
            if is_drawn { n - 1 - drawn::clients_among(n) } else { p.get("followers") as u32 };
        let followers = NodeId::all(n).skip(1).take(count as usize).collect();
        let node = upper(A, followers).over(link::Fifo::new(n).over(Retransmit::new(n)));
        vec![node; n as usize]
    };
    Scenario::of(definitions::primary_backup().called(name), PARAMETERS, nodes, |p| Ok(workload(p)))
        .with_hunts(scenes, hunts)
        .with_style(style(&[]))
}

/// Returns the guarantees of primary-backup replication.
pub fn guarantees() -> Vec<Property<ReplicatedDatabase>> {
    let follows = "a follower commits the same transactions as the leader, in the same order";
    let done = "a client is told that a transaction is done only if the leader has committed it";
    let all = "unless its client or the leader crashes, a transaction commits at all correct replicas, and the client is told";
    vec![
        property!(Safety, replicated_database::follows_leader, follows),
        property!(Safety, replicated_database::done_is_committed, done),
        property!(Liveness, replicated_database::all_commit_without_crash, all),
    ]
}

/// Returns the style in which runs of the database are drawn.
pub fn style(names: &[&str]) -> Style {
    let show = Show { timers: true, stores: false, choices: false, facts: false };
    let names = names.iter().map(ToString::to_string).collect();
    Style { names, show, label: short_label, ..Style::default() }
}

/// Returns the label of a record: the transaction, and the data after it.
fn short_label(text: &str) -> String {
    label_by(text, &sentence)
}

fn sentence(value: &Printed) -> Option<String> {
    if let Some(work) = value.find_struct("Work") {
        let keys: Vec<_> = work.field("keys")?.parts().iter().map(short).collect();
        return Some(format!("T{} writes {}", work.field("name")?.text(), keys.join(", ")));
    }
    Some(match (value.name(), value.parts()) {
        ("Commit" | "Committed", [name, data]) => {
            let write = |it: &Printed| format!("{} = {}", label(it.key()), it.text());
            let writes: Vec<_> = data.parts().iter().map(write).collect();
            format!("commit T{}: {}", name.text(), writes.join(", "))
        }
        ("Ok", [name]) => format!("T{} is committed", name.text()),
        ("Done", [name]) => format!("T{} is done", name.text()),
        (name, []) if value.number::<u32>().is_some() => format!("T{name} is ready"),
        _ => return None,
    })
}

/// Parameters of a run of the database.
const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 4 in 3..=9, "how many nodes"),
    parameter!(followers = 1 in 1..=7, "how many of them are followers; A leads, and the others are clients"),
    parameter!(transactions = 2 in 1..=50, "how many transactions each client asks for"),
    parameter!(apart = 15 in 0..=1_000, "milliseconds between a client's transactions"),
];

/// Lets the clients request their transactions one after the other. Transactions take different
/// times, and all of them write key z.
fn workload(p: &Parameters) -> Vec<(Time, NodeId, Work)> {
    let mut workload = Vec::new();
    for number in 0..p.get("transactions") {
        for client in NodeId::all(p.nodes()).skip(1 + p.get("followers") as usize) {
            let name = workload.len() as u32 + 1;
            let takes = (5 + 30 * (u64::from(client.0) + number) % 50) * MILLIS;
            let keys = vec![(b'x' + (name % 2) as u8) as char, 'z'];
            let at = (1 + number * p.get("apart") + u64::from(client.0)) * MILLIS;
            workload.push((at, client, Work { name, takes, keys }));
        }
    }
    workload
}

/// Returns short runs without faults, of which every small variation can be tried.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with_script(Script::calm()).with("transactions", 1);
    vec![run.clone(), run.clone().with("nodes", 3), run.with("nodes", 5).with("followers", 2)]
}

/// Returns runs that reveal bugs, all of them within the model of the scenario.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let menu = FaultMenu::of_network(Network::fair_loss());
    let partition = FaultMenu {
        partitions: Partitions::symmetric(2),
        pauses: 1,
        until: SECONDS,
        ..menu.clone()
    };
    let crashes = FaultMenu { crashes: 1, until: 60 * MILLIS, ..menu.clone() };
    let run = Run::new(scenario, 0).with_faults(menu);
    vec![
        run.clone(),
        run.clone().with("nodes", 6).with("followers", 2),
        run.clone().with("transactions", 5).with("apart", 4),
        run.clone().with("transactions", 4).with("apart", 150).with_faults(partition),
        run.with("nodes", 5).with("followers", 2).with_faults(crashes),
    ]
}
