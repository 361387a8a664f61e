//! Scenarios of consensus and total order broadcast, each built from the other.

use crate::broadcasts::{self, Word, below};
use crate::drawn::Requests;
use crate::{Parameter, Parameters, Property, Run, Scenario, definitions};
use algorithms::broadcast::{Fifo, LamportOrder, Leader};
use algorithms::consensus::{FromTotalOrder, ToTotalOrder};
use algorithms::link::{self, Retransmit};
use contract::beside::Beside;
use contract::layer::*;
use contract::node::names::A;
use contract::service::{AtLeast, TotalOrderBroadcast};
use contract::service::{Consensus, Decide, FifoTotalOrderBroadcast, Instance, Propose};
use figures::Style;
use figures::label::{label_by, short};
use properties::consensus;
use simulator::printed::{Form, Printed};
use simulator::{FaultMenu, Network, Partitions, Script};
use std::collections::BTreeMap;

/// Returns the scenarios of the notebook's own algorithms.
pub fn scenarios() -> Vec<Scenario> {
    vec![
        decided::<_, TotalOrderBroadcast<_>>("consensus-from-total-order", FromTotalOrder::new),
        positioned("total-order-from-consensus", ToTotalOrder::new),
    ]
}

/// Builds the scenario of consensus over a total order broadcast by Lamport clocks.
pub fn decided<U, P>(name: &'static str, upper: fn() -> U) -> Scenario
where
    U: Layer<Implements = Consensus<Word>, Uses = P>,
    P: Service,
    FifoTotalOrderBroadcast<(Instance, Word)>: AtLeast<P>,
{
    let build = move |p: &Parameters| {
        let n = p.nodes();
        upper().over(LamportOrder::new(n).over(Fifo::new(n).over(below(p))))
    };
    let nodes = move |p: &Parameters| vec![build(p); p.nodes() as usize];
    Scenario::of(
        definitions::consensus_from_total_order().called(name),
        PARAMETERS,
        nodes,
        workload,
    )
    .with_hunts(scenes, hunts)
    .with_style(style())
}

/// Returns the style in which runs of consensus are drawn.
pub fn style() -> Style {
    Style { width: 36, label: short_label, ..Style::default() }
}

/// Returns the label of a proposal at any layer, such as "m1 for 2".
fn short_label(text: &str) -> String {
    label_by(text, &proposal)
}

fn proposal(value: &Printed) -> Option<String> {
    let is_pair = |it: &Printed| {
        it.form() == Form::Tuple && it.part(0).and_then(Printed::number::<u64>).is_some()
    };
    let (verb, proposal) = match value.field("instance") {
        Some(_) => (format!("{} ", value.name().to_lowercase()), value),
        None => (String::new(), value.first(&is_pair)?),
    };
    let [instance, proposed] = proposal.parts() else { return None };
    // In a numbered packet of a lower layer, the proposal is a further pair.
    let proposed = Some(proposed).filter(|it| it.form() != Form::Tuple)?;
    let proposed = proposed.first(&|it| it.form() == Form::Quoted)?;
    Some(format!("{verb}{} (instance {})", short(proposed), instance.text()))
}

/// Builds the scenario of total order broadcast over consensus, which is itself over a total order
/// broadcast by a leader. Decisions can arrive late and out of order.
pub fn positioned<U, V: Value>(name: &'static str, upper: fn() -> U) -> Scenario
where
    U: Layer<Implements = FifoTotalOrderBroadcast<Word>, Uses = Consensus<V>>,
{
    broadcasts::scenario(definitions::total_order_from_consensus().called(name), move |p| {
        let n = p.nodes();
        let link = link::Fifo::new(n).over(Retransmit::new(n));
        let leader = Leader::new(A).over(Beside::new(link, Fifo::new(n).over(below(p))));
        let late = p.get("own_late") == 1;
        upper().over(DecidedLate::new(late).over(FromTotalOrder::<V>::new().over(leader)))
    })
    .with_style(style())
}

/// Layer that delays the decisions of consensus, each for a different time.
///
/// Consensus guarantees that a node learns every decision, but not in which order. Algorithms that
/// assume more fail over this layer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct DecidedLate<V> {
    late: bool,
    decided: BTreeMap<Instance, V>,
}

impl<V> DecidedLate<V> {
    /// Creates the layer. Unless `late` is set, it passes all decisions on at once.
    pub(crate) const fn new(late: bool) -> Self {
        DecidedLate { late, decided: BTreeMap::new() }
    }
}

impl<V: Value> Layer for DecidedLate<V> {
    type Implements = Consensus<V>;
    type Uses = Consensus<V>;
    type Timer = Instance;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, request: Propose<V>, ctx: &mut Context<Self>) {
        ctx.request(request);
    }

    /// Delays the decision, or passes it on.
    fn on_receive(&mut self, decision: Decide<V>, ctx: &mut Context<Self>) {
        if self.late {
            ctx.set_timer(decision.instance, MILLIS..60 * MILLIS);
            self.decided.insert(decision.instance, decision.value);
        } else {
            ctx.indicate(decision);
        }
    }

    /// Passes a delayed decision on.
    fn on_timeout(&mut self, instance: Instance, ctx: &mut Context<Self>) {
        if let Some(value) = self.decided.remove(&instance) {
            ctx.indicate(Decide { instance, value });
        }
    }

    /// Crash-stop: a node that recovers starts anew.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// Returns the guarantees of consensus.
pub fn guarantees() -> Vec<Property<Consensus<Word>>> {
    vec![
        property!(Safety, consensus::uniform_agreement, "no two nodes decide different values"),
        property!(
            Safety,
            consensus::validity,
            "every value that is decided was proposed in the same instance"
        ),
        property!(Safety, consensus::integrity, "a node decides only once"),
        property!(
            Liveness,
            consensus::termination_without_crash,
            "if a node proposes a value, all nodes decide, if no node crashes"
        ),
    ]
}

/// Parameters of a run of consensus.
pub const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 3 in 2..=26, "how many nodes"),
    parameter!(instances = 2 in 1..=1_000, "how many decisions are made"),
    parameter!(proposers = 0 in 0..=26, "how many nodes propose something; 0: all"),
    parameter!(apart = 4 in 0..=1_000, "milliseconds between a node's proposals"),
    parameter!(own_late = 0 in 0..=1, "1: a node's own messages come back to it late from the broadcast below"),
];

/// Lets each proposer propose a word in each instance, one after the other.
fn workload(parameters: &Parameters) -> Result<Requests<Propose<Word>>, String> {
    let apart = parameters.get("apart");
    let proposers = parameters.some_nodes("proposers");
    let mut workload = Vec::new();
    for instance in 1..=parameters.get("instances") {
        for node in NodeId::all(proposers) {
            let later = u64::from(node.0) * apart / u64::from(proposers);
            let value = format!("{}{instance}", node.to_string().to_lowercase());
            let at = (1 + (instance - 1) * apart + later) * MILLIS;
            workload.push((at, node, Propose { instance, value }));
        }
    }
    Ok(workload)
}

/// Returns short runs without faults, of which every small variation can be tried.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with_script(Script::calm());
    vec![
        run.clone().with("instances", 1),
        run.clone().with("instances", 1).with("proposers", 1),
        run.with("apart", 15),
    ]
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
        run.clone().with("instances", 4).with("apart", 12),
        run.clone().with("instances", 3).with("apart", 0).with("own_late", 1),
        run.clone().with("proposers", 1),
        run.clone().with("nodes", 5).with("proposers", 2).with_faults(partition),
        run.with("nodes", 4).with("apart", 7).with_faults(crashes),
    ]
}
