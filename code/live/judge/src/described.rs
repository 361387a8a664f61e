//! The scenario of a program that describes an `Algorithm`, whose nodes, workload and guarantees are all the reader's.

use crate::guest::{self, ask, give};
use crate::handle::Handle;
use crate::operation;
use crate::remote::Remote;
use distsys::prelude::*;
use distsys::scenarios::Scenario;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// The name of the scenario of its placements.
pub(crate) const OWN: &str = "own";

type Node = Remote<Interface<Handle, Handle>, FairLossLink<Handle>>;
type Described = Algorithm<Handle, Handle>;

#[derive(Deserialize)]
struct Description {
    title: String,
    model: Model,
    calls: Vec<Call>,
}

/// A call of a method of `Algorithm`.
#[derive(Deserialize)]
struct Call {
    method: String,
    number: u32,
    texts: Vec<String>,
}

#[derive(Serialize)]
enum CrossingEvent<'a> {
    Request(&'a Handle),
    Indication(&'a Handle),
    Crash,
    Recovery,
}

/// Returns the scenario of the placement with this index.
pub(crate) fn scenario(placement: usize) -> Result<Scenario, String> {
    guest::begin(placement);
    let Description { title, model, calls } =
        ask(operation::DESCRIBE, 0, 0).ok_or("its `main` describes no algorithm")?;
    let node = move |nodes: u32| Node::one_in(placement, &nodes);
    let workload = move |nodes| requests(placement, operation::WORKLOAD, nodes);
    let algorithm = Algorithm::new(title.leak(), node, workload).with_model(model);
    calls
        .into_iter()
        .fold(algorithm, |algorithm, call| repeat(call, algorithm, placement))
        .own_scenario()
}

fn repeat(
    Call { method, number, texts }: Call,
    algorithm: Described,
    placement: usize,
) -> Described {
    let texts: &[&str] = texts.into_iter().map(|text| &*text.leak()).collect::<Vec<_>>().leak();
    let holds = move |events: &Events<_, _>| check(placement, number, events);
    match (&*method, texts) {
        ("nodes", _) => algorithm.nodes(number),
        ("up_to_nodes", _) => algorithm.up_to_nodes(number),
        ("any_of", _) => {
            algorithm.any_of(move |nodes| requests(placement, operation::ANY_OF, nodes))
        }
        ("names", names) => algorithm.names(names),
        ("faults", [faults]) => algorithm.faults(faults),
        ("further_faults", [faults]) => algorithm.further_faults(faults),
        ("hide_stores", _) => algorithm.hide_stores(),
        ("safety", &[says, function]) => {
            algorithm.with_check_of_events(Kind::Safety, [says, function], holds)
        }
        ("liveness", &[says, function]) => {
            algorithm.with_check_of_events(Kind::Liveness, [says, function], holds)
        }
        _ => guest::misunderstood(),
    }
}

/// Returns a list that the reader's module makes for this many nodes.
fn requests<T: DeserializeOwned>(placement: usize, operation: u32, nodes: u32) -> Vec<T> {
    guest::begin(placement);
    // Without its requests, a run would pass.
    ask(operation, nodes, 0).unwrap_or_else(|| std::process::abort())
}

fn check(placement: usize, guarantee: u32, events: &Events<Handle, Handle>) -> Result<(), String> {
    let crossing = events.all().map(|(at, node, event)| {
        let event = match event {
            Event::Request(request) => CrossingEvent::Request(request),
            Event::Indication(indication) => CrossingEvent::Indication(indication),
            Event::Crash => CrossingEvent::Crash,
            Event::Recovery => CrossingEvent::Recovery,
        };
        (at, node, event)
    });
    guest::begin(placement);
    give(&crossing.collect::<Vec<_>>());
    match ask(operation::CHECK, guarantee, events.nodes().len() as u32) {
        Some(None) => Ok(()),
        Some(Some(violation)) => Err(violation),
        None => Err("the function that checks this guarantee panics".into()),
    }
}
