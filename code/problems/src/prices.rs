//! Problem 6: tills cache a price under leases.

mod waiting;

use crate::given::{Given, Role};
use crate::problem::Problem;
use crate::runs::{self, Drawing, SCENE, hunt};
use distsys::harness::{Event, Events, Workload};
use distsys::layer::{Links, MICROS, MILLIS, Model, NodeId, Nodes, PerNode, SECONDS, Time, Timing};
use distsys::scenarios::{Definition, Parameter, Parameters, Run, Scenario};
use distsys::sim::clock::LocalClock;
use distsys::sim::{Fate, Fault, PacketId};
use distsys::spec::Kind;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, VecDeque};

/// The names of the server and the tills.
pub const NAMES: &[&str] = &["server", "till 1", "till 2"];
/// All other nodes are tills.
pub const SERVER: NodeId = NodeId(0);
/// The price before any change.
pub const FIRST_PRICE: u32 = 50;
const LEASE: Time = 10 * SECONDS;
/// The bound on drift.
const PPM: i32 = 200;

/// A request to a till or to the server.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum Call {
    /// A till is asked for the price.
    Read,
    /// The manager changes the price at the server. No two changes of a run have the same price.
    Change(u32),
}

/// The answer of a till or of the server.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Deserialize)]
pub enum Answer {
    /// The answer to the till's oldest open read.
    Price(u32),
    /// The change to this price is complete.
    Changed(u32),
}

fn name(node: NodeId) -> &'static str {
    if node == SERVER { "the server" } else { NAMES[node.0 as usize] }
}

/// When the change to one price and its reads happen, as places in the list of events.
#[derive(Clone, Copy)]
struct Uses {
    first_end: usize,
    last_beginning: usize,
}

/// Checks linearizability. All prices differ, so it holds unless an operation on one price ends before one on another
/// begins, and also the other way round (Gibbons and Korach, 1997).
pub fn no_stale_price(events: &Events<Call, Answer>) -> Result<(), String> {
    let mut prices = BTreeMap::from([(FIRST_PRICE, Uses { first_end: 0, last_beginning: 0 })]);
    let mut reads = PerNode::new(events.nodes().len() as u32, VecDeque::new());
    for (place, (_, node, event)) in (1..).zip(events.all()) {
        let (price, beginning) = match *event {
            Event::Request(Call::Read) => {
                reads[node].push_back(place);
                continue;
            }
            Event::Request(Call::Change(price)) => {
                prices.insert(price, Uses { first_end: usize::MAX, last_beginning: place });
                continue;
            }
            Event::Crash | Event::Recovery => {
                reads[node].clear();
                continue;
            }
            Event::Indication(Answer::Changed(price)) => (price, 0),
            Event::Indication(Answer::Price(price)) => match reads[node].pop_front() {
                Some(beginning) => (price, beginning),
                None => return Err(format!("{} answers, although no read is open", name(node))),
            },
        };
        let Some(uses) = prices.get_mut(&price) else {
            return Err(format!("{} answers {price}, which has never been the price", name(node)));
        };
        uses.first_end = uses.first_end.min(place);
        uses.last_beginning = uses.last_beginning.max(beginning);
        let own = *uses;
        let is_between = |(other, it): &(&u32, &Uses)| {
            **other != price && own.first_end < it.last_beginning && it.first_end < beginning
        };
        if let Some((newer, _)) = prices.iter().find(is_between) {
            return Err(format!(
                "{} answers {price}, but the price is already {newer}",
                name(node)
            ));
        }
    }
    Ok(())
}

const PARAMETERS: &[Parameter] = &[runs::nodes(3, 3), runs::one_of(SCENE, "the requests", 7)];

fn workload(parameters: &Parameters) -> Workload<Call> {
    let read = |at: u64, till| (at * MILLIS, NodeId(till), Call::Read);
    let change = |at: u64, price| (at * MILLIS, SERVER, Call::Change(price));
    let mut requests = match parameters.get(SCENE) {
        0 => vec![read(1, 1), read(500, 1), change(1_000, 60), read(12_000, 1), read(24_000, 1)],
        // A change comes soon after a lease, and a till reads just after that change could be complete.
        1 => vec![read(1, 1), read(2, 2), change(300, 60), read(700, 1), read(5_000, 2)],
        2 => vec![
            change(1, 60),
            read(15_000, 2),
            change(15_500, 70),
            change(15_600, 80),
            read(16_000, 2),
            read(40_000, 2),
        ],
        // The tills read constantly.
        3 => {
            let reads = (0..36).map(|number| read(1 + 2_500 * number, 1 + number as u32 % 2));
            reads.chain([change(3_000, 60)]).collect()
        }
        // A till reads in the last moments of a lease that began at the start, or with its first read.
        4 => {
            let moments = (1..6).map(|half| (LEASE + half * 500 * MICROS, NodeId(1), Call::Read));
            let later = (1..10).map(|tenth| read(9_950 + 100 * tenth, 1));
            [read(1, 1), change(1_000, 60)].into_iter().chain(moments).chain(later).collect()
        }
        // Leases and changes take turns, which a design that releases leases early gets through quickly.
        5 => {
            let turn = |n: u32| {
                let at = 1 + 110 * u64::from(n);
                [read(at, 1), change(at + 50, 60 + 10 * n), read(at + 75, 1)]
            };
            (0..4).flat_map(turn).collect()
        }
        _ => vec![read(1, 1), change(70_000, 60), read(70_500, 2), read(100_000, 2)],
    };
    requests.sort_by_key(|it| it.0);
    requests
}

fn drawn(_: u32, seed: u64) -> Workload<Call> {
    let mut it = Drawing::new(seed);
    let (length, mut price) = (4 + it.below(6), FIRST_PRICE);
    let request = |_| {
        let at = it.next_time(&[(0, 50), (50, 1_000), (1_000, 6_000), (9_000, 11_000)]);
        if it.below(3) > 0 {
            return (at, NodeId(1 + it.below(4) / 3), Call::Read);
        }
        price += 10;
        (at, SERVER, Call::Change(price))
    };
    (0..length).map(request).collect()
}

fn hunts(scenario: &Scenario) -> Vec<Run> {
    let scripted = |scene, network, faults: Vec<(Time, Fault)>| {
        let mut run = hunt(scenario, scene, network);
        run.script.faults = Some(faults);
        run
    };
    // The server's first packet to a till is late by nearly one lease, or by nearly two.
    let late = |seconds| {
        let mut run = scripted(0, "none", Vec::new());
        let first = PacketId { from: SERVER, to: NodeId(1), ordinal: 1, copy: 0 };
        run.script.fates.insert(first, Fate::After(vec![seconds * SECONDS]));
        run
    };
    let drifts = [(SERVER, PPM), (NodeId(1), -PPM)].map(|(node, drift_ppm)| {
        (0, Fault::Clock(node, LocalClock { drift_ppm, ..LocalClock::default() }))
    });
    // The till's lease runs out by itself, because it cannot be asked to give it up.
    let unreachable = (900 * MILLIS, Fault::Cut(vec![SERVER], vec![NodeId(1)]));
    let healed = (11 * SECONDS, Fault::Heal(vec![SERVER], vec![NodeId(1)]));
    let restart = |down, up| vec![(down, Fault::Crash(SERVER)), (up, Fault::Recover(SERVER))];
    // Just after the first grant, so the wait on recovery must allow for the drift too.
    let quick_restart = restart(1_250 * MICROS, 1_300 * MICROS);
    let tills_crash = [1, 2].map(|till| (SECONDS, Fault::Crash(NodeId(till))));
    let lossy = "loss=20% late-duplicate=30% stale-duplicate=20% reorder=20% clock-drift=200ppm";
    let crashing = "late-duplicate=30% partitions=1 pauses=1 crashes=2 recovery until=2s";
    vec![
        late(9),
        late(17),
        scripted(4, "delay=100us", drifts.to_vec()),
        scripted(4, "delay=100us", [drifts.to_vec(), vec![unreachable, healed]].concat()),
        scripted(4, "delay=100us", [drifts.to_vec(), quick_restart].concat()),
        scripted(1, "none", restart(100 * MILLIS, 200 * MILLIS)),
        scripted(6, "none", tills_crash.to_vec()),
        hunt(scenario, 3, "none"),
        hunt(scenario, 4, "delay=200ms"),
        hunt(scenario, 5, "loss=20% late-duplicate=80%"),
        hunt(scenario, 0, "delay=450ms..490ms"),
        hunt(scenario, 1, lossy),
        hunt(scenario, 2, lossy),
        hunt(scenario, 1, crashing),
    ]
}

fn given(parameters: &Parameters, me: NodeId) -> Given {
    let (lease, rho) = (LEASE / MILLIS, f64::from(PPM) / 1e6);
    Given {
        requests: &["Read()", "Change(price: int)"],
        answers: &["Price(price: int)", "Changed(price: int)"],
        constants: json!({ "tills": NAMES[1..], "first_price": FIRST_PRICE, "lease": lease, "rho": rho }),
        role: if me == SERVER { Role::Design } else { Role::DesignUntilCrash },
        clock_origin: [600, 0, 1_200][me.0 as usize] * SECONDS,
        ..Given::of(NAMES, parameters)
    }
}

/// Returns the problem.
pub fn problem() -> Problem<Call, Answer> {
    let definition = Definition::new("prices", "Prices at the tills")
        .named(NAMES)
        .drawing(drawn)
        .allowing(|it| it.lasting_cuts = false);
    let model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };
    let scenes = |scenario: &_| runs::scenes(scenario, 0..3);
    Problem { definition, model, parameters: PARAMETERS, workload, scenes, hunts, given }
        .safety("linearizability", "reads and changes are linearizable", no_stale_price)
        .guarantee(
            Kind::Safety,
            "local_reads",
            "while a till holds a lease, it answers reads without waiting for a message",
            waiting::reads_are_local,
        )
        .guarantee(
            Kind::Safety,
            "no_needless_waiting",
            "if the server has been up for a minute and has heard from no till in that time, a change completes at once",
            waiting::no_needless_waiting,
        )
        .guarantee(
            Kind::Liveness,
            "progress_of_changes",
            "if the server stays up, every change completes, even if tills read constantly, are cut off or have crashed",
            waiting::changes_complete,
        )
        .eventually(
            "progress_of_reads",
            "a read is answered once round trips between its till and the server take less than a second and no change is in progress",
            waiting::ONE_WAY,
            waiting::reads_are_answered,
        )
}
