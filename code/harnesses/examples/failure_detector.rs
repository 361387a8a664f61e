// Tries the failure detector in a synchronous system, and then with a timeout that is too short at first.

#[path = "../../src/algorithms/detector/heartbeat.rs"]
mod heartbeat;

use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::names::B;
use distsys::layer::{MILLIS, SECONDS, Time};
use distsys::scenarios::definitions;
use distsys::sim::{Delay, Fault, Network, Synchrony};
use distsys::*;

/// The time between two heartbeats.
const PERIOD: Time = SECONDS;

/// The longest delay of a packet, and the longest pause of a node in the synchronous system.
const BOUND: Time = 200 * MILLIS;

fn main() {
    let nodes = |n, timeout, seed| {
        let node = heartbeat::Heartbeats::new(n, PERIOD, timeout);
        Setup::over(ideal::reliable_link(), seed, vec![node; n as usize])
            .with_network(Network { delay: Delay::Uniform(MILLIS, BOUND), ..Network::reliable() })
            .with_settling(10 * SECONDS)
    };
    let (safe, short) = (heartbeat::Heartbeats::longest_silence(PERIOD, BOUND), 900 * MILLIS);
    Harness::of(definitions::failure_detector_perfect())
        .runs(3, "two nodes run without faults", move |seed| nodes(2, safe, seed))
        .runs(10, "B pauses for 200 ms just before the first period ends", move |seed| {
            let at = PERIOD - MILLIS;
            let pause = vec![(at, Fault::Pause(B)), (at + BOUND, Fault::Resume(B))];
            nodes(2, safe, seed).with_faults(pause)
        })
        .runs(1, "B is down from the start", move |seed| {
            let (mut setup, mut script) = (nodes(2, safe, seed), sim::Script::default());
            script.absent.insert(B);
            setup.world = setup.world.with_script(script);
            setup
        })
        .drawn_runs(60, move |n, seed| {
            let mut setup = nodes(n, safe, seed);
            setup.world.synchrony = Synchrony::Synchronous { bound: BOUND };
            setup
        })
        .check();

    Harness::of(definitions::failure_detector())
        .runs(3, "the first timeout is shorter than the time between two heartbeats", move |seed| {
            nodes(2, short, seed)
        })
        .drawn_runs(80, move |n, seed| nodes(n, short, seed))
        .check();
}
