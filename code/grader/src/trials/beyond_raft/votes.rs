//! Situations in which a node can give a vote that it must refuse. A pre-vote hides such mistakes, unless the request for
//! the vote itself is late.

use super::clients::{Clients, Log, begin, outrun};
use super::snapshots::installed;
use crate::trials::cluster::MOMENT;
use crate::trials::director::{Director, Steered};
use distsys::layer::NodeId;
use distsys::node::names::D;

/// Waits until one of two nodes stands in a term after `term`, and holds back its requests. Returns the candidate and
/// the other node.
fn held_candidate(director: &mut Director, two: [NodeId; 2], term: u64) -> Steered<[NodeId; 2]> {
    let first = director.until_some(|it| two.iter().position(|node| it.term(*node) > term))?;
    director.hold(|packet| packet.from == two[first]);
    Ok([two[first], two[1 - first]])
}

/// Two nodes stand in the same term. The voter elects one, and installs its snapshot or restarts. Then the request of the
/// other one reaches the voter, and D, which is no member.
pub(super) fn second_candidate(director: &mut Director) -> Steered {
    let [leader, voter, other] = begin::<Log>(director)?;
    let term = director.term(leader);
    director.groups(&[&[leader, other]]);
    outrun::<Log>(director, &[leader, other], director.log(voter).len())?;
    director.groups(&[&[leader, voter], &[other, voter], &[leader, D], &[other, D]]);
    director.restart(leader);
    let [late, first] = held_candidate(director, [leader, other], term)?;
    director.groups(&[&[first, voter]]);
    director.elected(&[first], term)?;
    if director.seed().is_multiple_of(2) {
        installed(director, voter)?;
    } else {
        director.restart(voter);
    }
    director.lose(|packet| packet.from == first);
    director.groups(&[&[late, voter, D]]);
    director.release(|_| true, 1);
    director.reached();
    director.wait(MOMENT)
}

/// A follower elects a new leader, and then gets the snapshot of the old one. If it returned to the old term, it could
/// vote in the new term again.
pub(super) fn snapshot_of_an_old_term(director: &mut Director) -> Steered {
    let [old, voter, new] = begin::<Log>(director)?;
    let term = director.term(old);
    director.groups(&[&[old, new]]);
    outrun::<Log>(director, &[old], director.log(voter).len())?;
    director.connect(|_, _| true);
    installed(director, voter)?;
    director.hold_last_received(voter);
    director.lose(|packet| packet.from == old);
    director.groups(&[&[new, voter]]);
    director.elected(&[new], term)?;
    director.lose(|packet| packet.from == new);
    director.groups(&[&[old, voter]]);
    director.restart(old);
    director.release(|_| true, 1);
    director.reached();
    director.elected(&[old, voter], term)?;
    Log::read(director, voter)
}
