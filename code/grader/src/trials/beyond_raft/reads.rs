//! Situations in which a read can miss a committed entry.

use super::clients::{Clients, begin, commit, level};
use crate::trials::cluster::MOMENT;
use crate::trials::director::{Director, Steered};
use distsys::layer::{MILLIS, NodeId};

/// Waits until one of these nodes leads, and lets it commit a change. Returns this node.
pub(super) fn go_on<S: Clients>(director: &mut Director, nodes: &[NodeId]) -> Steered<NodeId> {
    let leader = level(director, nodes)?;
    commit::<S>(director, leader, 1)?;
    Ok(leader)
}

/// The leader reads, is cut off and replaced, and reads again. In every other run, it then reaches a follower of the
/// new leader, whose answer must not count for the old term.
pub(super) fn deposed_leader<S: Clients>(director: &mut Director) -> Steered {
    let [old, one, other] = begin::<S>(director)?;
    S::read(director, old)?;
    director.wait(MOMENT)?;
    director.groups(&[&[one, other]]);
    let new = go_on::<S>(director, &[one, other])?;
    if director.seed() % 2 == 1 {
        director.groups(&[&[old, if new == one { other } else { one }]]);
    }
    S::read(director, old)?;
    director.reached();
    director.wait(5 * MOMENT)
}

/// The leader commits an entry, and is cut off before it says so. Its successor has the entry, and reads before an
/// entry of its own term has reached a follower.
pub(super) fn new_leader<S: Clients>(director: &mut Director) -> Steered {
    let [old, one, other] = begin::<S>(director)?;
    let (term, length) = (director.term(old), director.log(old).len());
    S::write(director, old, 1)?;
    director.until(|it| it.committed(old) > length)?;
    director.lose(|packet| packet.from == old);
    director.groups(&[&[one, other]]);
    let new = director.elected(&[one, other], term)?;
    director.lose(|packet| packet.from == new);
    S::read(director, one)?;
    S::read(director, other)?;
    director.reached();
    director.wait(MOMENT)
}

/// The leader, or a follower in every other run, reads and is cut off. It reads again after the others have committed an
/// entry, and only then gets the answers to its first read, each of them twice.
pub(super) fn late_answers<S: Clients>(director: &mut Director) -> Steered {
    let mut nodes = begin::<S>(director)?;
    nodes.rotate_left(director.seed() as usize % 2);
    let [reader, one, other] = nodes;
    S::read(director, reader)?;
    director.wait(15 * MILLIS)?;
    director.until(|it| it.in_flight().iter().any(|it| it.to == reader && it.from != reader))?;
    director.hold(|packet| packet.to == reader);
    director.groups(&[&[one, other]]);
    go_on::<S>(director, &[one, other])?;
    S::read(director, reader)?;
    director.wait(MOMENT)?;
    director.release(|_| true, 2);
    director.reached();
    director.wait(MOMENT)
}
