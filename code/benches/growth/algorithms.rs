//! Jobs of the algorithms, whose cost must grow in proportion to their size.

use benches::{Section, Wanted, by_turns, nanos};
use distsys::layer::names::{A, B};
use distsys::layer::{Fact, Layer, MILLIS, NodeId, SECONDS};
use distsys::raft::Extended;
use distsys::replication::register::Register;
use distsys::replication::{AntiEntropy, LastWriterWins};
use distsys::service::LogCall;
use distsys::sim::{Fault, Network, Node, World};

/// Measures each job in two sizes.
pub(crate) fn add_to(section: &mut Section) {
    tenfold(section, "anti-entropy", (400, "stale keys"), repair);
    tenfold(section, "a burst at a Raft follower", (1_000, "appends"), burst);
    tenfold(section, "Raft with a dead follower", (500, "values of 4 kB"), stream);
}

/// Claims that a job of ten times the size costs at most 15 times as much.
fn tenfold(section: &mut Section, name: &str, (size, unit): (u64, &str), job: fn(u64) -> f64) {
    let [small, large] = [size, 10 * size].map(|size| format!("{name}, {size} {unit}"));
    section.figures.extend(by_turns(
        "ms",
        5,
        vec![(&small, Box::new(|| job(size))), (&large, Box::new(|| job(10 * size)))],
    ));
    let claim = format!("{name}: ten times the work costs at most 15 times as much");
    section.claim(&claim, &large, &small, Wanted::AtMost(15.0));
}

/// Returns the milliseconds of processor time that this many further indications take.
fn cost<N: Node>(mut world: World<N>, indications: u64) -> f64 {
    let goal = world.delivered() + indications;
    let (time, ()) = nanos(|| {
        while world.delivered() < goal {
            let goes_on = world.step().expect("the run is valid");
            assert!(goes_on && world.now() < 3_600 * SECONDS, "the job is never finished");
        }
    });
    // The allocator would keep the pages of a small job, and return those of a large one. Now every job pays for new ones.
    std::mem::forget(world);
    time / 1e6
}

/// A compares its records with those of B, which are all newer.
fn repair(keys: u64) -> f64 {
    let replica = |(writer, every)| {
        let record = |key| (key, LastWriterWins::default().write(writer, 0, Some(key)));
        AntiEntropy::new([A, B], every).holding((0..keys).map(record).collect())
    };
    cost(World::new(1, [(A, SECONDS), (B, 0)].map(replica).into()).untraced(), keys)
}

/// Returns three nodes on a network whose random delays reorder packets, their leader, and a follower.
fn elected() -> (World<Extended<Vec<u8>, ()>>, NodeId, NodeId) {
    let mut world =
        World::new(1, vec![Extended::new(3); 3]).with_network(Network::reliable()).untraced();
    world.run_until(5 * SECONDS).expect("the run is valid");
    let role = Fact::text("role", "leader");
    let leads = |node: &NodeId| world.node(*node).is_some_and(|it| it.facts().contains(&role));
    let leader = NodeId::all(3).find(leads).expect("a leader is elected");
    (world, leader, if leader == A { B } else { A })
}

/// A follower is asked for all appends at once. The time grows faster than the instructions, probably because only the small
/// job fits into the processor's cache.
fn burst(appends: u64) -> f64 {
    let (mut world, _, follower) = elected();
    for number in 0..appends {
        world.request(follower, LogCall::Append(number.to_le_bytes().into()));
    }
    cost(world, 3 * appends)
}

/// The leader appends a large value every 5 ms, while one follower is down.
fn stream(appends: u64) -> f64 {
    let (mut world, leader, follower) = elected();
    world.fault_at(world.now(), Fault::Crash(follower));
    for number in 0..appends {
        world.request_at(
            world.now() + number * 5 * MILLIS,
            leader,
            LogCall::Append(vec![1; 4_000]),
        );
    }
    cost(world, 2 * appends)
}
