// Tries the failure detector in a synchronous system, and then with a timeout that is too short at first.

#[path = "../../src/algorithms/detector/heartbeat.rs"]
mod heartbeat;

use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::names::{B, C};
use distsys::layer::{MILLIS, NodeId, SECONDS, Time};
use distsys::sim::{Delay, Fault, Network};
use distsys::*;

/// The time between two heartbeats.
const PERIOD: Time = SECONDS;

/// The longest delay of a packet, and the longest pause of a node in the synchronous system.
const BOUND: Time = 200 * MILLIS;

/// Pauses a node for a while.
fn pause(node: NodeId, at: Time, duration: Time) -> Vec<(Time, Fault)> {
    vec![(at, Fault::Pause(node)), (at + duration, Fault::Resume(node))]
}

fn main() {
    let nodes = |n, timeout, seed| {
        let node = heartbeat::Heartbeats::new(n, PERIOD, timeout);
        Setup::over(ideal::reliable_link(), seed, vec![node; n as usize])
            .with_network(Network { delay: Delay::Uniform(MILLIS, BOUND), ..Network::reliable() })
            .with_settling(10 * SECONDS)
    };
    let (safe, short) = (heartbeat::Heartbeats::longest_silence(PERIOD, BOUND), 900 * MILLIS);
    Harness::new("Perfect failure detector")
        .scenario("failure-detector-perfect")
        .guarantees(scenarios::detectors::perfect_guarantees())
        .runs(3, "two nodes run without faults", move |seed| nodes(2, safe, seed))
        .runs(10, "B pauses for 200 ms just before the first period ends", move |seed| {
            nodes(2, safe, seed).with_faults(pause(B, PERIOD - MILLIS, BOUND))
        })
        .runs(5, "one of three nodes crashes", move |seed| {
            nodes(3, safe, seed).with_faults(vec![(seed * 700 * MILLIS, Fault::Crash(C))])
        })
        .runs(1, "B is down from the start", move |seed| {
            let (mut setup, mut script) = (nodes(2, safe, seed), sim::Script::default());
            script.absent.insert(B);
            setup.world = setup.world.with_script(script);
            setup
        })
        .check();

    Harness::new("Eventually perfect failure detector")
        .scenario("failure-detector")
        .guarantees(scenarios::detectors::eventually_perfect_guarantees())
        .runs(3, "the first timeout is shorter than the time between two heartbeats", move |seed| {
            nodes(2, short, seed)
        })
        .runs(3, "the first timeout is too short, and B pauses for three seconds", move |seed| {
            nodes(2, short, seed).with_faults(pause(B, SECONDS / 2, 3 * SECONDS))
        })
        .runs(8, "B crashes, perhaps just after a false suspicion", move |seed| {
            nodes(2, short, seed).with_faults(vec![((1 + seed) * 400 * MILLIS, Fault::Crash(B))])
        })
        .check();
}
