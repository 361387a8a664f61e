//! Lets the nodes notice that one of them has the wrong store, even if its whole folder was lost, restored or mixed up.
//!
//! Each frame between nodes begins with the sender's own [`Mark`], and the last ones that it has heard of the others. A
//! receiver that has not reached its own stops, and takes over the rest, so that a node which was away does not take the first
//! store that it meets for the right one.
//!
//! After a node's restart, the others take its packets only once it has confirmed their mark, so a node that has forgotten
//! something cannot help to form a quorum with one that knows.

use crate::identity::{Lineage, Mark};
use crate::log::say;
use crate::store::advice;
use crate::watermark::Watermark;
use crate::wire::encode;
use contract::layer::{NodeId, PerNode, SECONDS, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The first byte of a frame with a heading. A bare packet begins with its ordinal, which is never 0.
const HEADED: u8 = 0;
/// The time between two greetings, by which nodes that exchange no packets hear of each other.
const EVERY: Time = SECONDS;
/// The greatest number of a node's packets that wait for its confirmation. Further ones are lost.
const MOST_HELD: usize = 64;

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Heading {
    to: NodeId,
    mine: Mark,
    /// What the sender has heard of each node.
    heard: Vec<Option<Mark>>,
    /// The receiver's mark from an earlier start of the sender, which the sender has reached.
    confirmed: Option<Mark>,
}

#[derive(Clone, Default)]
struct Other {
    confirmed: Option<Mark>,
    /// Its packets that wait, each with the start that sent it.
    held: Vec<(u64, Vec<u8>)>,
    /// Whether the log says already that it takes this node for another.
    is_confused: bool,
}

/// One node's part in the roll call.
pub(crate) struct RollCall {
    me: NodeId,
    others: PerNode<Other>,
    /// The nodes that know another store of this one, while this one knows another of them.
    strangers: BTreeSet<NodeId>,
    /// The nodes that get a heading without a packet at the end of the turn.
    to_greet: BTreeSet<NodeId>,
    next_greetings: Time,
}

impl RollCall {
    pub(crate) fn new(me: NodeId, nodes: u32) -> Self {
        let (strangers, to_greet) = Default::default();
        RollCall {
            me,
            others: PerNode::new(nodes, Other::default()),
            strangers,
            to_greet,
            next_greetings: 0,
        }
    }

    /// Returns when the next greetings are due, if there are other nodes.
    pub(crate) fn next_due(&self) -> Option<Time> {
        (self.others.0.len() > 1).then_some(self.next_greetings)
    }

    /// Returns the nodes to greet now.
    pub(crate) fn due(&mut self, now: Time) -> BTreeSet<NodeId> {
        if now >= self.next_greetings {
            self.next_greetings = now + EVERY;
            self.to_greet.extend(self.others.nodes().filter(|&node| node != self.me));
        }
        std::mem::take(&mut self.to_greet)
    }

    /// Returns the beginning of a frame to a node.
    pub(crate) fn heading(
        &self,
        to: NodeId,
        own: &Lineage,
        marks: &Watermark,
    ) -> Result<Vec<u8>, String> {
        encode(&(
            HEADED,
            Heading {
                to,
                mine: own.mark,
                heard: self.others.nodes().map(|node| marks.of(node)).collect(),
                confirmed: self.others[to].confirmed,
            },
        ))
    }

    /// Takes a frame, and returns the packets that the node may handle now. Fails if the node has to stop.
    pub(crate) fn receive(
        &mut self,
        from: NodeId,
        frame: &[u8],
        own: &Lineage,
        marks: &mut Watermark,
    ) -> Result<Vec<Vec<u8>>, String> {
        if from == self.me || from.0 as usize >= self.others.0.len() {
            // No other node has sent it, so there is no store to check.
            return Ok(vec![frame.to_vec()]);
        }
        let known = marks.of(from);
        let Ok(((HEADED, heading), packet)) = postcard::take_from_bytes::<(u8, Heading)>(frame)
        else {
            return Ok(known.is_none().then(|| frame.to_vec()).into_iter().collect());
        };
        if heading.to != self.me {
            if !std::mem::replace(&mut self.others[from].is_confused, true) {
                let (me, to) = (self.me, heading.to);
                say(format_args!(
                    "warning: {from} takes {me} for {to}: give all nodes the same --peers, in the same order"
                ));
            }
            return Ok(Vec::new());
        }
        let is_stranger = known.is_some_and(|it| it.store != heading.mine.store);
        match heading.heard.get(self.me.0 as usize).copied().flatten() {
            Some(mark) if !own.has_reached(mark) => {
                return self.accused(from, mark, is_stranger, own, marks).map(|()| Vec::new());
            }
            mark => {
                let earlier = mark.filter(|it| it.start != own.mark.start);
                self.others[from].confirmed = earlier;
                self.to_greet.extend(earlier.map(|_| from).filter(|_| !is_stranger));
            }
        }
        self.strangers.remove(&from);
        Ok(if is_stranger { Vec::new() } else { self.admit(from, &heading, packet, marks) })
    }

    /// Returns the packets of a node with the known store, unless it has yet to confirm that this store is complete.
    fn admit(
        &mut self,
        from: NodeId,
        heading: &Heading,
        packet: &[u8],
        marks: &mut Watermark,
    ) -> Vec<Vec<u8>> {
        let (mine, held) = (heading.mine, &mut self.others[from].held);
        let known = marks.of(from);
        let is_same_start = known.is_some_and(|it| it.start == mine.start);
        let is_admitted = known.is_none() || is_same_start || heading.confirmed == known;
        if !packet.is_empty() && (is_admitted || held.len() < MOST_HELD) {
            held.push((mine.start, packet.to_vec()));
        }
        if !is_admitted {
            self.to_greet.insert(from);
            return Vec::new();
        }
        // Datagrams may overtake each other.
        if !is_same_start || known.is_some_and(|it| it.length < mine.length) {
            marks.set(from, mine);
        }
        let of_this_start = held.drain(..).filter(|(start, _)| *start == mine.start);
        let packets = of_this_start.map(|(_, packet)| packet).collect();
        self.take_over(from, &heading.heard, marks);
        packets
    }

    /// Notes what another node has heard of third ones. It never replaces a mark by one of another start, because that may
    /// be the start of a restored copy, which only this mark would expose.
    fn take_over(&self, from: NodeId, heard: &[Option<Mark>], marks: &mut Watermark) {
        for (node, mark) in self.others.nodes().zip(heard) {
            let Some(mark) = mark.filter(|_| node != self.me && node != from) else { continue };
            let is_further = |known: Mark| known.start == mark.start && known.length < mark.length;
            if marks.of(node).is_none_or(is_further) {
                marks.set(node, mark);
            }
        }
    }

    /// Handles a mark that this node has not reached. Fails unless the mistake may as well be the other node's.
    fn accused(
        &mut self,
        by: NodeId,
        mark: Mark,
        is_stranger: bool,
        own: &Lineage,
        marks: &mut Watermark,
    ) -> Result<(), String> {
        let (me, advice) = (self.me, advice(self.me));
        if mark.store == own.mark.store {
            // So it also refuses to start while the other node is down.
            marks.set(me, mark);
            marks.save().map_err(|error| format!("cannot store on its disk: {error}"))?;
            return Err(format!(
                "the store has lost entries of which {by} has heard, so it is an older copy. If this copy has already served clients while {by} was away, the replicas may disagree: stop all nodes, because only a new cluster is safe. The following holds only if it has served none. {advice}"
            ));
        }
        if is_stranger && self.strangers.insert(by) {
            say(format_args!(
                "warning: {by} and {me} have the stores of different clusters, so they ignore each other"
            ));
        }
        if !is_stranger {
            Err(format!(
                "{by} knew another store of {me}. Unless {by} is of another cluster, the folder of {me} was lost or replaced. If you have emptied the folders for a new cluster, empty that of {by} too. If the new folder has already served clients while {by} was away, the replicas may disagree: stop all nodes, because only a new cluster is safe. The following holds only if it has served none. {advice}"
            ))
        } else if 2 * self.strangers.len() > self.others.0.len() {
            Err(format!("the store belongs to another cluster than those of most nodes. {advice}"))
        } else {
            Ok(())
        }
    }
}
