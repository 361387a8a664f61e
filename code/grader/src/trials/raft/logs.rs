//! Scripts about logs and commits.

use super::elections::require;
use crate::trials::cluster::MOMENT;
use crate::trials::director::{Director, Steered};
use distsys::layer::{MILLIS, NodeId, SECONDS, Time};
use distsys::sim::Fault;

/// Longer than any election timeout that the README advises.
const TIMEOUT: Time = 3 * SECONDS;

impl Director<'_> {
    /// Has the leader broadcast this many messages, and waits until its log is that much longer. A node may append its
    /// next message only when the last one is committed, so after a while one entry is enough.
    fn append(&mut self, leader: NodeId, messages: usize) -> Steered {
        let length = self.log(leader).len();
        self.ask(leader, messages)?;
        self.until_grown(leader, length, messages)
    }

    fn until_grown(&mut self, node: NodeId, length: usize, by: usize) -> Steered {
        let deadline = self.now() + 2 * SECONDS;
        self.until(|d| d.log(node).len() >= length + if d.now() < deadline { by } else { 1 })
    }

    /// Does the same as `append`, and waits until the leader has committed its log.
    pub(super) fn commit(&mut self, leader: NodeId, messages: usize) -> Steered {
        self.append(leader, messages)?;
        self.until(|d| d.committed(leader) >= d.log(leader).len())
    }

    /// Cuts a node off, together with its packets in flight. Of the others, only this group stays connected.
    fn cut_off(&mut self, node: NodeId, group: &[NodeId]) {
        self.lose(|packet| packet.from == node || packet.to == node);
        self.groups(&[group]);
    }

    /// Heals all links, and has every node broadcast under a leader that all follow.
    fn go_on(&mut self) -> Steered {
        self.connect(|_, _| true);
        self.settled()?;
        self.nodes().into_iter().try_for_each(|node| self.ask(node, 1))
    }
}

/// Leaves the first leader alone with entries that no other node has, after `shared` ones that all have. The other two commit
/// `later` entries in their place. Returns the old and the new leader.
fn diverge(d: &mut Director, shared: usize, later: usize) -> Steered<[NodeId; 2]> {
    let old = d.settled()?;
    let others: [_; 2] = d.others(&[old])?;
    d.append(old, shared)?;
    // The old leader may not learn that the last of these are committed.
    d.until(|d| others.iter().all(|node| d.log(*node) == d.log(old)))?;
    d.cut_off(old, &others);
    d.append(old, 3)?;
    let new = d.settled_among(&others)?;
    d.commit(new, later)?;
    Ok([old, new])
}

/// Numbers of shared and of later entries, so that the logs differ within a leader's first batch, and behind it. After 24
/// entries, they differ just where a batch ends, for many sizes of batches.
fn lengths(d: &Director) -> (usize, usize) {
    [(0, 1), (2, 5), (9, 5), (0, 1), (2, 5), (24, 5)][(d.seed() % 6) as usize]
}

pub(super) fn diverged_follower(d: &mut Director) -> Steered {
    let (shared, later) = lengths(d);
    diverge(d, shared, later)?;
    d.reached();
    d.go_on()
}

/// A third leader has to go back to the place where the logs differ. In some variants the follower's answers arrive four
/// times, and only the last reaction to them gets through, so the leader may go back too far.
pub(super) fn going_back(d: &mut Director) -> Steered {
    let (shared, later) = lengths(d);
    let [old, new] = diverge(d, shared, later)?;
    let ([third], term) = (d.others(&[old, new])?, d.term(new));
    d.restart(new);
    let leader = d.elected(&[new, third], term)?;
    d.commit(leader, 1)?;
    d.connect(|_, _| true);
    d.reached();
    for _ in 0..if d.seed().is_multiple_of(2) { 3 } else { 0 } {
        d.until(|d| d.in_flight().iter().any(|it| (it.from, it.to) == (old, leader)))?;
        d.hold(|packet| packet.from == old);
        d.release(|_| true, 4);
        d.wait(0)?;
        let to_old = d.in_flight().into_iter().filter(|it| (it.from, it.to) == (leader, old));
        let last = to_old.max_by_key(|packet| packet.ordinal);
        d.lose(|packet| packet.to == old && Some(packet) != last);
    }
    d.go_on()
}

/// The leader has the node's first message, and the node does not know that when it restarts.
pub(super) fn restarted_sender(d: &mut Director) -> Steered {
    let leader = d.settled()?;
    let [sender, _] = d.others(&[leader])?;
    let length = d.log(leader).len();
    d.connect(|_, to| to != sender);
    d.ask(sender, 1)?;
    if d.seed().is_multiple_of(2) {
        d.until(|d| d.log(leader).len() > length)?;
    } else {
        d.wait(0)?;
        d.lose(|packet| packet.from == sender);
    }
    d.restart(sender);
    d.ask(sender, 1)?;
    d.reached();
    d.wait(MOMENT)?;
    d.go_on()
}

pub(super) fn crash_after_truncation(d: &mut Director) -> Steered {
    // Every other attempt has no shared entry, behind which some leaders append nothing until it is committed.
    let [old, _] = diverge(d, usize::from(d.seed() % 12 < 6), 2)?;
    let log = d.log(old);
    d.connect(|_, _| true);
    d.until(|d| !d.log(old).starts_with(&log))?;
    match d.seed() % 6 {
        0 => d.fault(Fault::Crash(old)),
        5 => {
            d.settled()?;
            d.fault(Fault::Crash(old));
        }
        effects => d.crash_in_last_event(old, effects as u32),
    }
    d.wait(MILLIS)?;
    d.fault(Fault::Recover(old));
    d.reached();
    d.go_on()
}

/// The acknowledgements arrive in time, or only when the node leads again.
pub(super) fn old_acknowledgements(d: &mut Director) -> Steered {
    let leader = d.settled()?;
    let [follower, rival, one, other] = d.others(&[leader])?;
    let (term, log) = (d.term(leader), d.log(leader));
    d.groups(&[&[leader, follower]]);
    // The messages are the follower's, so nobody hands them to the next leader.
    d.ask(follower, 5)?;
    d.until_grown(follower, log.len(), 5)?;
    if d.seed().is_multiple_of(2) {
        d.hold(|packet| packet.from == follower);
    }
    d.groups(&[&[rival, one, other]]);
    let rival = d.elected(&[rival, one, other], term)?;
    let [one, other] = d.others(&[leader, follower, rival])?;
    let rest = [leader, rival, one, other];
    d.groups(&[&rest]);
    d.commit(rival, 1)?;
    let last = d.settled_among(&rest)?;
    let term = d.term(last);
    d.hub(leader, &[one, other]);
    d.elected(&[leader], term)?;
    d.lose(|packet| packet.to == other);
    d.hub(leader, &[one]);
    d.ask(leader, 1)?;
    d.wait(15 * MILLIS)?;
    d.release(|_| true, 1);
    d.reached();
    d.wait(5 * MOMENT)?;
    d.go_on()
}

/// The first leader commits an entry with the help of one follower, its heir, which never learns of the commit. The heir
/// stands, leads and steps down, and its copy of the entry is needed for a majority all along.
pub(super) fn deposed_heir(d: &mut Director) -> Steered {
    let old = d.settled()?;
    let [heir, third] = d.others(&[old])?;
    let term = d.term(old);
    d.connect(|from, to| (from, to) != (old, third));
    d.commit(old, 1)?;
    d.lose(|packet| packet.from == old);
    d.connect(|from, _| from != old);
    d.elected(&[heir], term)?;
    let term = d.term(heir);
    d.lose(|packet| packet.from == heir);
    d.connect(|from, _| from == third);
    let deadline = d.now() + TIMEOUT;
    d.until(|d| !d.leads(heir) || d.now() > deadline)?;
    if d.leads(heir) {
        // With pre-votes, the third node cannot begin a term, so the first leader has to.
        d.groups(&[&[old, third]]);
        d.elected(&[old], term)?;
        d.lose(|packet| packet.from == old);
        d.groups(&[&[old, heir]]);
        d.until(|d| !d.leads(heir))?;
    }
    d.reached();
    d.go_on()
}

/// Figure 8 of the paper, for which three nodes are enough. The first leader has `entries` that no other node has, and the
/// second one has an entry in their place. The first leads again and copies its entries to the third node, and then the
/// second leads again without them.
pub(super) fn figure_8(d: &mut Director, entries: usize) -> Steered {
    let first = d.settled()?;
    let (others, shared): ([_; 2], _) = (d.others(&[first])?, d.log(first).len());
    d.cut_off(first, &others);
    d.append(first, entries)?;
    let old = d.log(first);
    let second = d.elected(&others, d.term(first))?;
    let [third] = d.others(&[first, second])?;
    d.cut_off(second, &[first, third]);
    d.fault(Fault::Crash(first));
    d.append(second, 1)?;
    let term = d.term(second);
    d.fault(Fault::Crash(second));
    d.fault(Fault::Recover(first));
    d.elected(&[first], term)?;
    d.until(|d| d.log(third).len() > shared)?;
    // The acknowledgement is in flight, and the third node gets no more entries.
    d.lose(|packet| packet.from == first);
    d.connect(|from, to| (from, to) == (third, first));
    d.hold(|packet| packet.from == third);
    if d.log(first).len() == old.len() {
        d.append(first, 1)?;
    }
    d.release(|_| true, 1);
    d.wait(MOMENT)?;
    require(old.starts_with(&d.log(third)))?;
    let term = d.term(first);
    d.fault(Fault::Crash(first));
    d.fault(Fault::Recover(second));
    d.groups(&[&[second, third]]);
    require(d.elected(&[second, third], term)? == second)?;
    d.reached();
    d.commit(second, 1)?;
    d.fault(Fault::Recover(first));
    d.wait(SECONDS)?;
    d.go_on()
}
