//! Situations in which the members of a log change.

use super::clients::{
    Clients, Log, MEMBERS, begin, commit, level, outrun, probe, replaced, request,
};
use super::reads::go_on;
use super::snapshots::installed;
use crate::trials::cluster::MOMENT;
use crate::trials::director::{Director, Steered};
use distsys::layer::{MILLIS, NodeId, SECONDS};
use distsys::node::names::{A, B, C, D, E};

/// The first members of a log of five nodes.
const FOUR: [NodeId; 4] = [A, B, C, D];
const ALL: [NodeId; 5] = [A, B, C, D, E];

/// Lets this one of four members be elected.
fn elect(director: &mut Director, leader: NodeId) -> Steered {
    director.hub(leader, &ALL);
    director.elected(&[leader], director.term(leader))?;
    level(director, &FOUR).map(drop)
}

/// Lets a node ask for a change, and waits until these nodes have committed it.
fn change(director: &mut Director, node: NodeId, text: &str, members: &[NodeId]) -> Steered {
    let length = director.log(node).len();
    request(director, node, text)?;
    director.until(|it| members.iter().all(|node| it.committed(*node) > length))
}

/// The leader is cut off together with E, and both read. E is one of five members, or has been removed in the same term.
pub(super) fn read_in_a_minority(director: &mut Director) -> Steered {
    elect(director, A)?;
    change(director, A, "Add", &ALL)?;
    let is_member = director.seed().is_multiple_of(2);
    if is_member {
        director.groups(&[&[A, E], &[B, C, D]]);
        go_on::<Log>(director, &[B, C, D])?;
        Log::read(director, E)?;
    } else {
        change(director, C, "Remove(E)", &FOUR)?;
        change(director, C, "Remove(B)", &[A, C, D])?;
        director.groups(&[&[A, B, E], &[C, D]]);
        go_on::<Log>(director, &[C, D])?;
    }
    Log::read(director, A)?;
    director.reached();
    // Long enough for every question to be repeated.
    director.wait(10 * MOMENT)
}

/// B catches up by a snapshot, is elected, and has to send this snapshot to a new member.
pub(super) fn snapshot_passed_on(director: &mut Director) -> Steered {
    elect(director, A)?;
    director.hub(A, &[C, D]);
    outrun::<Log>(director, &[A], director.log(B).len())?;
    director.hub(A, &FOUR);
    installed(director, B)?;
    level(director, &FOUR)?;
    director.hub(B, &[C, D]);
    director.elected(&[B], director.term(A))?;
    director.hub(B, &ALL);
    request(director, A, "Add")?;
    Log::read(director, E)?;
    installed(director, E)?;
    director.reached();
    probe::<Log>(director, &ALL)
}

/// D replaces A, and B compacts the entries that say so. If B forgot the changes, A and B would be a majority for it, and C
/// and D for another leader.
pub(super) fn changes_compacted(director: &mut Director) -> Steered {
    begin::<Log>(director)?;
    change(director, A, "Add", &FOUR)?;
    change(director, B, "Remove(A)", &[B, C, D])?;
    let length = director.log(B).len();
    let leader = level(director, &[B, C, D])?;
    commit::<Log>(director, leader, 2)?;
    level(director, &[B, C, D])?;
    Log::compact(director, B);
    director.until(|it| replaced(it, B) >= length)?;
    director.groups(&[&[A, B], &[C, D]]);
    Log::write(director, B, 2)?;
    director.reached();
    go_on::<Log>(director, &[C, D])?;
    // Long enough for an election.
    director.wait(2 * SECONDS)
}

/// A and B leave. C compacts the entries that say so, restarts, and goes on alone.
pub(super) fn last_member(director: &mut Director) -> Steered {
    begin::<Log>(director)?;
    change(director, B, "Remove(A)", &[B, C])?;
    probe::<Log>(director, &MEMBERS[1..])?;
    level(director, &[B, C])?;
    change(director, C, "Remove(B)", &[C])?;
    director.groups(&[]);
    level(director, &[C])?;
    outrun::<Log>(director, &[C], director.log(C).len())?;
    director.restart(C);
    director.wait(MILLIS)?;
    director.reached();
    probe::<Log>(director, &[C])
}

/// A adds E, and only E hears of it. B is elected, loses D, and is asked to remove A. If B did so before an entry of its
/// own term was committed, B and C would be a majority for it, and A, D and E for another leader.
pub(super) fn early_change(director: &mut Director) -> Steered {
    elect(director, A)?;
    let (term, length) = (director.term(A), director.log(A).len());
    director.groups(&[&[A, E], &[B, C], &[B, D]]);
    request(director, A, "Add")?;
    director.until(|it| it.log(E).len() > length)?;
    director.elected(&[B], term)?;
    director.lose(|packet| packet.to == D);
    director.groups(&[&[B, C], &[A, D, E]]);
    request(director, B, "Remove(A)")?;
    Log::write(director, B, 2)?;
    director.reached();
    let leader = director.elected(&[A, E], term)?;
    commit::<Log>(director, leader, 2)
}
