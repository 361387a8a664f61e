//! The steps in which a node has told others something, and the test of whether it stands by that.
//!
//! One node, the witness, acts on what it was told, and then falls silent. The others go on without it, so they reach another
//! result if the first node has forgotten its word.

use super::corpus::Branch;
use super::round::Round;
use crate::fingerprint::{mix, shape};
use contract::node::NodeId;
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;
use std::rc::Rc;

/// The number of tests after which an example gives way to the next one of its kind.
const USES: u64 = 3;
/// The greatest number of old packets that a node gets in one test.
const MOST_OLD_PACKETS: usize = 8;

/// A step in which a node has sent packets.
#[derive(Clone)]
pub(super) struct Promise {
    pub(super) kind: u64,
    pub(super) node: NodeId,
    /// The indexes of these packets.
    pub(super) sent: Range<usize>,
}

/// A promise, with the state just after it.
struct Example {
    promise: Promise,
    branch: Rc<Branch>,
    uses: u64,
    /// The least number of events that have led to a promise of this kind.
    nearest: usize,
    /// The kind with the lowest rank is tested next.
    rank: u64,
    /// The number of examples of this kind so far.
    count: u64,
}

/// A recent example of each kind of promise.
#[derive(Default)]
pub(super) struct Promises {
    examples: BTreeMap<u64, Example>,
    /// The examples whose node has missed a packet of a third one, and has yet to be left alone.
    contested: VecDeque<(Promise, Rc<Branch>)>,
}

impl Promises {
    pub(super) fn offer(&mut self, promise: Promise, branch: &Branch) {
        // A promise counts anew with each kind of packet of a third node that could still make its node break it.
        let (earlier, sent) = branch.execution.packets.split_at(promise.sent.start);
        let missed = earlier
            .iter()
            .rfind(|it| it.id.to == promise.node && it.id.copy == 0 && it.id.from != sent[0].id.to);
        let kind = mix(promise.kind, missed.map_or(0, |it| shape(&it.content)));
        let events = branch.execution.log.len();
        let (nearest, rank, count) = match self.examples.get(&kind) {
            Some(old) if old.uses < USES || events > 2 * old.nearest + 10 => return,
            Some(old) => (old.nearest.min(events), old.rank, old.count + 1),
            None => (events, self.examples.values().map(|it| it.rank).min().unwrap_or(0), 1),
        };
        let branch = Rc::new(branch.clone());
        if missed.is_some() && count <= 2 {
            self.contested.push_back((promise.clone(), Rc::clone(&branch)));
        }
        self.examples.insert(kind, Example { promise, branch, uses: 0, nearest, rank, count });
    }

    pub(super) fn pick_contested(&mut self) -> Option<(Promise, Rc<Branch>)> {
        self.contested.pop_front()
    }

    pub(super) fn pick(&mut self) -> Option<(Promise, Rc<Branch>)> {
        let example = self.examples.values_mut().min_by_key(|it| it.rank)?;
        example.uses += 1;
        // An example that is not replaced has less and less to show.
        example.rank += 1 + example.uses / 16;
        Some((example.promise.clone(), Rc::clone(&example.branch)))
    }
}

impl Round<'_> {
    /// Lets the node of a promise restart, time out or neither, and gives it old packets. If they change it, the run goes on.
    pub(super) fn test(&mut self, Promise { node, sent, .. }: Promise) {
        let told = sent.start + self.rng.index(sent.len());
        let witness = self.branch.execution.packets[told].id.to;
        self.deliver(told);
        let first = self.sent();
        let mut old = self.old_packets(node, false);
        let mut before = None;
        if self.rng.one_in(2) {
            before = self.branch.execution.world.node(node).cloned();
            self.restart(node);
            if self.allowed.duplicates {
                old.extend(self.old_packets(node, true));
            }
        } else if self.rng.one_in(2) {
            self.wait(node);
        }
        // The witness's packets may only remind the node of its promise.
        let (packets, hears_witness) = (&self.branch.execution.packets, !self.rng.one_in(3));
        old.retain(|&it| it < sent.start && (hears_witness || packets[it].id.from != witness));
        while old.len() > MOST_OLD_PACKETS {
            old.swap_remove(self.rng.index(old.len()));
        }
        old.sort_unstable();
        let is_of_a_rival = |it: &usize| ![node, witness].contains(&packets[*it].id.from);
        let rivals: Vec<_> = old.iter().copied().filter(is_of_a_rival).collect();
        match before.and_then(|it| self.lapse(&it, &rivals)) {
            // Most lapses are harmless, so they must not crowd out the other test.
            Some(lapse) if self.rng.one_in(2) => self.follow_up(lapse, witness, self.sent()),
            _ => self.go_on_without(witness, &old, sent.start..first),
        }
    }

    /// Delivers these old packets. If they change their node, all but the witness go on. `withheld` are the packets of the
    /// promise and of the witness's reaction.
    fn go_on_without(&mut self, witness: NodeId, old: &[usize], withheld: Range<usize>) {
        let mut has_changed = false;
        for &index in old {
            has_changed |= self.deliver(index).is_change;
        }
        if has_changed {
            let others = self.branch.execution.world.nodes().filter(|it| *it != witness);
            let others: Vec<_> = others.collect();
            self.catch_up(&others, withheld.start);
            self.talk(withheld.end, &others, u64::MAX);
        }
    }

    /// Delivers most of the packets before this index that a group has missed, so that it can go on.
    fn catch_up(&mut self, group: &[NodeId], end: usize) {
        for index in end.saturating_sub(MOST_OLD_PACKETS)..end {
            let id = self.branch.execution.packets[index].id;
            if id.copy == 0 && group.contains(&id.to) && !self.rng.one_in(3) {
                self.deliver(index);
            }
        }
    }
}
