//! Scenarios of generals, and of a shop.

use crate::{Parameter, Parameters, Property, Run, Scenario, Workload, definitions};
use algorithms::generals::{Command, OralMessages, Order, Plan, Report, Sale, Trade};
use algorithms::link::Direct;
use contract::layer::{Layer, MILLIS, SECONDS, Time};
use contract::node::NodeId;
use contract::node::names::A;
use contract::service::ReliableLink;
use figures::Style;
use figures::label::{label_by, short};
use properties::{generals, sale};
use simulator::printed::Printed;
use simulator::random::{Draws, below};
use simulator::{Delay, FaultMenu, Network, Node, Partitions, Rate, Script, Synchrony};

/// Returns the scenarios of the notebook's own algorithms.
pub fn scenarios() -> Vec<Scenario> {
    vec![oral("oral-messages", OralMessages::new), trade("sale", Trade::both)]
}

/// Duration of a round of oral messages.
pub const ROUND: Time = SECONDS;
/// Maximum delay of packets.
pub const BOUND: Time = 200 * MILLIS;

/// Builds the scenario of generals that tolerate the maximum number of traitors, which is less than
/// a third.
pub fn oral<L>(name: &'static str, general: fn(u32, u32, Time) -> L) -> Scenario
where
    L: Layer<Implements = Command, Uses = ReliableLink<Report>>,
{
    let build = move |p: &Parameters| {
        let n = p.nodes();
        vec![general(n, (n - 1) / 3, ROUND).over(Direct::new()); n as usize]
    };
    let asked = |p: &Parameters| {
        let plan = if p.get("attack") == 1 { Plan::Attack } else { Plan::Retreat };
        // Nodes become traitors before this time.
        Ok(vec![(MILLIS, A, plan)])
    };
    Scenario::of(definitions::oral_messages().called(name), GENERALS, build, asked)
        .with_style(style())
        .with_hunts(oral_scenes, oral_hunts)
        .with_mutator(lie)
}

/// Builds the scenario of a shop and a payments service.
pub fn trade<N: Node<Implements = Sale>>(name: &'static str, both: fn() -> Vec<N>) -> Scenario {
    let build = move |_: &Parameters| both();
    Scenario::of(definitions::sale().called(name), ORDERS, build, orders::<N>)
        .with_style(trade_style())
        .with_hunts(sale_scenes, sale_hunts)
}

/// Returns another report that a traitor could send: with the other plan, and sometimes in the name
/// of another general.
pub fn lie(report: &Report, draws: &mut Draws) -> Report {
    let mut report = report.clone();
    report.plan = match report.plan {
        Plan::Attack => Plan::Retreat,
        Plan::Retreat => Plan::Attack,
    };
    if let (0, Some(last)) = (below(draws, 4), report.path.last_mut()) {
        *last = NodeId(below(draws, 4) as u32);
    }
    report
}

/// Returns the style in which runs of generals are drawn: packets are labelled with what the
/// generals say.
pub fn style() -> Style {
    let words = |text: &str| label_by(text, &spoken);
    Style { label: words, quiet: |_| false, ..Style::default() }
}

/// Returns the label of a report, a timer or a decision, such as `A said attack`, `end of round 1` or `decide to attack`.
fn spoken(value: &Printed) -> Option<String> {
    match (value.name(), value.parts()) {
        ("Report", [path, plan]) => {
            let said = path.parts().split_last()?.1.iter().map(|node| short(node) + " said ");
            Some(said.collect::<String>() + &short(plan).to_lowercase())
        }
        ("RoundEnds", [round]) => Some(format!("end of round {}", short(round))),
        ("Decide", [plan]) => Some(format!("decide to {}", short(plan).to_lowercase())),
        (plan @ ("Attack" | "Retreat"), []) => Some(plan.to_lowercase()),
        _ => spoken(value.layer()?.1),
    }
}

/// Returns the style in which runs of a shop are drawn.
pub fn trade_style() -> Style {
    let words = |text: &str| {
        label_by(text, &|value| {
            let phrases = [
                ("Ask", "ask again about"),
                ("Charged", "charge for"),
                ("Refunded", "refund"),
                ("Dispatched", "dispatches"),
                ("CalledOff", "called off"),
            ];
            if let Some((name, phrase)) = phrases.iter().find(|it| it.0 == value.name()) {
                return Some(format!("{phrase} order {}", value.inside(name)?.text()));
            }
            let sold_out = value.field("sold_out")?.boolean()?;
            let order = format!("order {}", value.field("number")?.text());
            Some(if sold_out { order + ", sold out" } else { order })
        })
    };
    let names = definitions::sale().setting.names.iter().map(ToString::to_string).collect();
    Style { names, label: words, quiet: |_| false, ..Style::default() }
}

/// Builds a [`Property`] that is checked only if fewer than a third of the generals are faulty.
macro_rules! among_few {
    ($kind:ident, $module:ident::$name:ident, $says:expr) => {
        Property {
            check: |trace| match generals::too_many_are_faulty(trace) {
                true => crate::Outcome::Holds,
                false => $module::$name(trace).into(),
            },
            ..property!($kind, $module::$name, $says)
        }
    };
}

/// Returns the guarantees of the Byzantine generals, which apply if fewer than a third of them are faulty.
pub(crate) fn oral_guarantees() -> Vec<Property<Command>> {
    vec![
        among_few!(Safety, generals::agreement, "all honest generals decide on the same"),
        among_few!(
            Safety,
            generals::obedience,
            "if the commander is honest, honest generals do what it says"
        ),
        among_few!(Liveness, generals::decision, "every honest general decides"),
    ]
}

/// Returns the guarantees of a sale of goods for money.
pub(crate) fn sale_guarantees() -> Vec<Property<Sale>> {
    vec![
        property!(Safety, sale::goods_are_paid, "the shop dispatches goods only if they are paid"),
        property!(Safety, sale::nobody_pays_twice, "no order is charged, refunded or sent twice"),
        property!(
            Liveness,
            sale::settlement,
            "eventually, the goods of an order are dispatched and paid, or neither"
        ),
    ]
}

const GENERALS: &[Parameter] = &[
    parameter!(nodes = 4 in 4..=10, "how many generals"),
    parameter!(attack = 1 in 0..=1, "1: the commander says attack; 0: retreat"),
];

const ORDERS: &[Parameter] = &[
    parameter!(nodes = 2 in 2..=2, "the shop and payments"),
    parameter!(orders = 3 in 1..=1_000, "how many orders"),
    Parameter {
        name: "sold-out",
        about: "1: every second order is for goods that are sold out",
        default: 1,
        least: 0,
        most: 1,
    },
];

/// Lets a customer order something every 100 ms.
fn orders<N: Node<Implements = Sale>>(p: &Parameters) -> Result<Workload<N>, String> {
    let order = |i: u64| {
        let sold_out = p.get("sold-out") == 1 && i.is_multiple_of(2);
        (100 * i * MILLIS, A, Order { number: i as u32, sold_out })
    };
    Ok((1..=p.get("orders")).map(order).collect())
}

/// Returns short runs without faults.
fn oral_scenes(scenario: &Scenario) -> Vec<Run> {
    vec![Run::new(scenario, 0).with_script(Script::calm())]
}

/// Returns runs with a traitor, in a synchronous system.
fn oral_hunts(scenario: &Scenario) -> Vec<Run> {
    let delay = Delay::Uniform(MILLIS, 300 * MILLIS);
    let menu = FaultMenu {
        network: Network { delay, ..Network::reliable() },
        synchrony: Synchrony::Synchronous { bound: BOUND },
        byzantine: 1,
        // All generals have decided by then.
        until: 4 * ROUND,
        ..FaultMenu::default()
    };
    let late = FaultMenu { pauses: 3, slow_nodes: 2, ..menu.clone() };
    let run = Run::new(scenario, 0).with_faults(menu);
    vec![
        run.clone(),
        run.clone().with("attack", 0),
        run.clone().with_faults(late),
        run.with("nodes", 5),
    ]
}

/// Returns short runs without faults.
fn sale_scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with_script(Script::calm());
    vec![run.clone().with("orders", 1), run.with("orders", 2)]
}

/// Returns runs on a network that loses, duplicates and delays packets, and is partitioned for a
/// while.
fn sale_hunts(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with("orders", 6);
    let slow = Network { delay: Delay::HeavyTailed(40 * MILLIS), ..Network::fair_loss() };
    let lossy = Network { loss: Rate::percent(70), ..slow };
    let parted = FaultMenu {
        partitions: Partitions { symmetric: 1, one_way: 1, ..Partitions::default() },
        until: SECONDS,
        ..FaultMenu::of_network(slow)
    };
    vec![
        run.clone().with_faults(FaultMenu::of_network(slow)),
        run.clone().with_faults(FaultMenu::of_network(lossy)),
        run.with_faults(parted),
    ]
}
