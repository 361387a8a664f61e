//! Two partial partitions, in both of which A, B and C are a connected majority of five nodes.
//!
//! D is elected first and commits a. The links fail at [`CUT`] and never heal, and B broadcasts b 5 s later. The
//! second case is from Howard and Abraham, *Raft does not guarantee liveness in the face of network faults* (2020).

use super::Word;
use contract::layer::{Layer, MILLIS, SECONDS, Time};
use contract::node::names::{A, B, C, D, E};
use contract::service::{Broadcast, FifoTotalOrderBroadcast};
use simulator::{EventId, Fault, Network, Node, Script, World};

/// The time at which the links fail.
pub const CUT: Time = 2 * SECONDS;

/// Returns the faults after which the leader can send to every node, but hears from none.
pub fn deaf_leader() -> Vec<Fault> {
    vec![Fault::Cut(vec![A, B, C, E], vec![D])]
}

/// Returns the faults after which E is down, and the leader is connected only to B.
pub fn one_follower() -> Vec<Fault> {
    vec![Fault::Crash(E), Fault::Cut(vec![D], vec![A, C]), Fault::Cut(vec![A, C], vec![D])]
}

/// Creates five copies of `node`, which these faults will strike.
pub fn world<N>(seed: u64, node: N, faults: Vec<Fault>) -> World<N>
where
    N: Node + Layer<Implements = FifoTotalOrderBroadcast<Word>>,
{
    let timers = [(A, 900), (B, 900), (C, 900), (D, 500), (E, 900)].map(|(node, after)| {
        (EventId::Timer { node, timer: "Election".to_string(), ordinal: 1 }, after * MILLIS)
    });
    let script = Script { timers: timers.into(), ..Script::default() };
    let mut world =
        World::new(seed, vec![node; 5]).with_network(Network::calm()).with_script(script);
    world.request_at(SECONDS, A, Broadcast { msg: "a" });
    for fault in faults {
        world.fault_at(CUT, fault);
    }
    world.request_at(CUT + 5 * SECONDS, B, Broadcast { msg: "b" });
    world
}
