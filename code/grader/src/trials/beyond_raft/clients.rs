//! The requests that scripts make of a log and of a store, and the moves that they share.

use crate::trials::cluster::MOMENT;
use crate::trials::director::{Director, Halt, Steered};
use distsys::layer::{MILLIS, NodeId};
use distsys::node::names::{A, B, C};
use distsys::sim::printed::{Entry, Printed, satisfies};

/// The nodes of a store, and the first members of a log of four nodes.
pub(super) const MEMBERS: [NodeId; 3] = [A, B, C];

/// The requests of a service, so that one script can steer both services.
pub(super) trait Clients {
    /// Asks a node for this many changes.
    fn write(director: &mut Director, node: NodeId, count: usize) -> Steered;
    /// Asks a node for everything that has been written.
    fn read(director: &mut Director, node: NodeId) -> Steered;
    /// Lets a node compact its log, unless that is its own decision.
    fn compact(director: &mut Director, node: NodeId);
}

/// The application above a replicated log.
pub(super) struct Log;

impl Clients for Log {
    fn write(director: &mut Director, node: NodeId, count: usize) -> Steered {
        (0..count).try_for_each(|_| request(director, node, "Append"))
    }
    fn read(director: &mut Director, node: NodeId) -> Steered {
        request(director, node, "Read")
    }
    fn compact(director: &mut Director, node: NodeId) {
        // The workload has a request only for some lengths.
        for length in (replaced(director, node) + 1..=director.committed(node)).rev() {
            let has_length =
                |it: &Printed| it.field("length").and_then(Printed::number) == Some(length);
            if request_with(director, node, &|it| it.name() == "Compact" && has_length(it)).is_ok()
            {
                return;
            }
        }
    }
}

/// The clients of a key-value store.
pub(super) struct Store;

impl Store {
    /// The number of keys. The sets and gets of each node take them in turn.
    pub(super) const KEYS: u64 = 4;
}

impl Clients for Store {
    fn write(director: &mut Director, node: NodeId, count: usize) -> Steered {
        (0..count).try_for_each(|_| request(director, node, "Set"))
    }
    fn read(director: &mut Director, node: NodeId) -> Steered {
        (0..Store::KEYS).try_for_each(|_| request(director, node, "Get"))
    }
    fn compact(_: &mut Director, _: NodeId) {}
}

/// Makes the next request of a node that has this part, which is a name such as `Add` or a whole value such as
/// `Remove(A)`. If a solution has needed so many that none is left, the situation is not reached.
pub(super) fn request(director: &mut Director, node: NodeId, part: &str) -> Steered {
    request_with(director, node, &|it| it.name() == part || it.text() == part)
}

/// Does the same as [`request`], for a request with a value that passes the test.
fn request_with(director: &mut Director, node: NodeId, test: &dyn Fn(&Printed) -> bool) -> Steered {
    let is_meant = |text: &str| satisfies(text, |request| request.first(test).is_some());
    director.ask_for(|asked, text| asked == node && is_meant(text)).map_err(|_| Halt::Waited)
}

/// Returns the number of entries that a snapshot has replaced at a node.
pub(super) fn replaced(director: &Director, node: NodeId) -> usize {
    director
        .log(node)
        .iter()
        .take_while(|text| Entry::parse(text).is_ok_and(|it| it.is_replaced()))
        .count()
}

/// Waits until one of these nodes leads, and all of them have committed its whole log. Returns the leader.
pub(super) fn level(director: &mut Director, nodes: &[NodeId]) -> Steered<NodeId> {
    director.until_some(|it| {
        let leader = nodes.iter().copied().find(|node| it.leads(*node))?;
        let own = (it.term(leader), it.log(leader).len());
        nodes.iter().all(|node| (it.term(*node), it.committed(*node)) == own).then_some(leader)
    })
}

/// Asks the leader for changes, and waits until it has committed them.
pub(super) fn commit<S: Clients>(director: &mut Director, leader: NodeId, count: usize) -> Steered {
    let before = director.log(leader).len();
    S::write(director, leader, count)?;
    director.until(|it| it.committed(leader) > before)?;
    director.wait(MOMENT)
}

/// Waits until all three members have delivered a change. Returns the leader and the followers.
pub(super) fn begin<S: Clients>(director: &mut Director) -> Steered<[NodeId; 3]> {
    let leader = director.settled_among(&MEMBERS)?;
    commit::<S>(director, leader, 1)?;
    let mut nodes = MEMBERS;
    nodes.rotate_left(level(director, &MEMBERS)?.0 as usize);
    Ok(nodes)
}

/// Lets the first of these nodes, which leads, commit changes until all of them have replaced more than `length` entries.
pub(super) fn outrun<S: Clients>(
    director: &mut Director,
    nodes: &[NodeId],
    length: usize,
) -> Steered {
    for _ in 0..4 {
        // Depending on the number, entries follow the snapshot or not.
        commit::<S>(director, nodes[0], 2 + director.seed() as usize % 2)?;
        level(director, nodes)?;
        for &node in nodes {
            S::compact(director, node);
        }
        director.wait(MILLIS)?;
        if nodes.iter().all(|node| replaced(director, *node) > length) {
            return Ok(());
        }
    }
    Err(Halt::Waited)
}

/// Lets these nodes read, write and read again, which shows what they have lost.
pub(super) fn probe<S: Clients>(director: &mut Director, nodes: &[NodeId]) -> Steered {
    director.connect(|_, _| true);
    for &node in nodes {
        S::read(director, node)?;
    }
    level(director, nodes)?;
    director.wait(MOMENT)?;
    for &node in nodes {
        S::write(director, node, 1)?;
    }
    director.wait(2 * MOMENT)?;
    for &node in nodes {
        S::read(director, node)?;
    }
    Ok(())
}

/// Makes the next operation of the only client of each of these nodes, and waits for the results.
fn round(director: &mut Director, nodes: &[NodeId]) -> Steered {
    let results = director.indications() + nodes.len() as u64;
    for &node in nodes {
        director.ask(node, 1)?;
    }
    director.until(|it| it.indications() >= results)
}

/// A follower whose client has set a value before hears the leader, but cannot pass on the client's next set. It must
/// not take the leader's set for that one.
pub(super) fn open_set(director: &mut Director) -> Steered {
    let leader = director.settled()?;
    let [follower, third] = director.others(&[leader])?;
    // The clients of A and C begin with a set, and that of B with a get. After this, each is about to set again.
    round(director, &[B])?;
    for _ in 0..2 {
        round(director, &MEMBERS)?;
    }
    round(director, &[third])?;
    director.connect(|from, _| from != follower);
    director.ask(follower, 1)?;
    let length = director.log(leader).len();
    round(director, &[leader])?;
    director.until(|it| it.committed(follower) > length)?;
    director.reached();
    // One client gets the value before the open set is committed, and another one afterwards.
    round(director, &[leader])?;
    director.connect(|_, _| true);
    director.until(|it| it.committed(third) > length + 1)?;
    director.wait(MOMENT)?;
    round(director, &[third])
}
