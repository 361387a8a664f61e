//! Scenarios of shared maps.

use super::{DefaultStack, PARAMETERS, WordMap, hunts, scenes};
use crate::{Definition, Parameters, Property, Scenario, definitions};
use contract::layer::{Layer, MICROS, MILLIS};
use contract::node::{NodeId, Time};
use contract::service::AtLeast;
use contract::service::shared_data::MapRequest;
use figures::Style;
use figures::shared_label;
use simulator::random::{Purpose, below, draws};

/// Key and value of the examples.
type Word = String;
/// Requests of a run: the time, the node, and the change.
pub(super) type Changes<A> = Vec<(Time, NodeId, A)>;

/// Builds the scenario of a shared map over its default stack.
pub fn map<U>(
    name: &'static str,
    title: &'static str,
    guarantees: fn() -> Vec<Property<WordMap>>,
    upper: fn() -> U,
) -> Scenario
where
    U: Layer<Implements = WordMap, Uses: DefaultStack>,
    <<U::Uses as DefaultStack>::Stack as Layer>::Implements: AtLeast<U::Uses>,
{
    scenario(definitions::of_map(name, title, guarantees()), upper)
}

pub(super) fn scenario<U>(definition: Definition<WordMap>, upper: fn() -> U) -> Scenario
where
    U: Layer<Implements = WordMap, Uses: DefaultStack>,
    <<U::Uses as DefaultStack>::Stack as Layer>::Implements: AtLeast<U::Uses>,
{
    let nodes = move |p: &Parameters| {
        let node = upper().over(<U::Uses as DefaultStack>::stack(p.nodes()));
        vec![node; p.nodes() as usize]
    };
    Scenario::of(definition, PARAMETERS, nodes, workload)
        .with_hunts(scenes, hunts)
        .with_style(Style { label: shared_label, width: 36, ..Style::default() })
}

/// Lets each node set one of two keys at random times, to a new value each time.
fn workload(parameters: &Parameters) -> Result<Changes<MapRequest<Word, Word>>, String> {
    let make = |node: NodeId, i: u64, draw: &mut dyn FnMut(u64) -> u64| -> MapRequest<Word, Word> {
        let variety = parameters.get("variety");
        let keys = ["title", "time", "place", "host", "guests", "notes"];
        let key = keys[draw(2 + variety) as usize].to_string();
        if variety > 0 && draw(4) == 0 {
            return MapRequest::Read { key };
        }
        let value = format!("{}{}", node.to_string().to_lowercase(), i + 1);
        MapRequest::Set { key, value }
    };
    changes(parameters, make)
}

/// Returns the changes of a run at random times. `make` creates the `i`-th change of a node, and
/// may draw random numbers.
pub(super) fn changes<A>(
    parameters: &Parameters,
    make: impl Fn(NodeId, u64, &mut dyn FnMut(u64) -> u64) -> A,
) -> Result<Changes<A>, String> {
    const MOST: u64 = 20_000;
    let (n, number, apart) =
        (parameters.nodes(), parameters.get("changes"), parameters.get("apart"));
    let changers = parameters.some_nodes("changers");
    let told = number * u64::from(changers) * u64::from(n);
    if told > MOST {
        return Err(format!(
            "that makes {told} changes at all nodes, but a run can have at most {MOST}"
        ));
    }
    let mut workload = Vec::new();
    for i in 0..number {
        for node in NodeId::all(changers) {
            let mut numbers =
                draws(parameters.get("plan"), Purpose::Workload, u64::from(node.0), i);
            // Any time of the run, so that one node may make two changes before another makes its
            // first.
            let micros = below(&mut numbers, 1 + number * apart * 1_000);
            let change = make(node, i, &mut |bound| below(&mut numbers, bound));
            workload.push((MILLIS + micros * MICROS, node, change));
        }
    }
    workload.sort_by_key(|(at, ..)| *at);
    Ok(workload)
}
