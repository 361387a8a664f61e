// Other ways to be right, for tests that must not grade style: they break nothing, and at worst are slower.

use super::{Mutant, Topic};

/// The topics.
pub(super) const COMMITS: Topic = Topic { name: "commit-harmless", mutants: TWO_PHASE };
pub(super) const STORES: Topic = Topic { name: "stores-harmless", mutants: ANTI_ENTROPY };
pub(super) const SHARED_DATA: Topic = Topic { name: "shared-data-harmless", mutants: MAPS };
pub(super) const BROADCASTS: Topic = Topic { name: "broadcasts-harmless", mutants: ORDERS };

const TWO_PHASE: &[Mutant] = mutants! {
    in "commit/two_phase.rs" of "two-phase-commit" {
        "commit-tells-participants-first" breaks "": "the coordinator tells the participants before the client: the decision is on disk by then",
            - "        ctx.indicate(CommitEvent::Decided(tx, outcome));
        self.tell(tx, ctx);"
            + "        self.tell(tx, ctx);
        ctx.indicate(CommitEvent::Decided(tx, outcome));";
        "commit-votes-yes-again" breaks "": "a participant repeats its vote when it is asked again: each vote counts only once",
            - "        if self.has_voted(tx) {
            return;"
            + "        if self.has_voted(tx) {
            if self.kept.ready.contains_key(&tx) {
                ctx.send(from, Packet::Vote(tx, true));
            }
            return;";
        "commit-asks-the-last-first" breaks "": "the coordinator asks the participants in reverse order",
            - "        for node in participants {
            ctx.send(node, Packet::Prepare(tx));"
            + "        for node in participants.into_iter().rev() {
            ctx.send(node, Packet::Prepare(tx));";
    }
};

const ANTI_ENTROPY: &[Mutant] = mutants! {
    in "replication/anti_entropy.rs" of "anti-entropy" {
        "anti-entropy-sends-everything" breaks "": "a replica sends all its records instead of hashes: this costs more, but has the same result",
            - "            self.send_hashes(other, Part::default(), ctx);"
            + "            let all = (*self.records).clone().into_iter().collect();
            ctx.send(other, Packet::Ours(Part::default(), all));";
        "anti-entropy-answers-with-everything" breaks "": "a replica responds with all its records in a part, including those that the other replica already has",
            - "self.records.part(&part).into_iter().filter(differs);"
            + "self.records.part(&part).into_iter();";
        "anti-entropy-writes-twice" breaks "": "a node sends each write twice: the second copy changes nothing",
            - "                    ctx.send(node, Packet::Write(key.clone(), record.clone()));"
            + "                    ctx.send(node, Packet::Write(key.clone(), record.clone()));
                    ctx.send(node, Packet::Write(key.clone(), record.clone()));";
    }
};

const MAPS: &[Mutant] = &[Mutant {
    name: "state-map-broadcasts-changes",
    bug: "a node broadcasts only the part of its state that has changed: the receivers merge it as usual",
    module: "crdt/state_map.rs",
    old: "                self.tell(key, ctx);
                ctx.broadcast(self.values.clone());",
    new: "                let changed = Values::from([(key.clone(), self.values[&key].clone())]);
                self.tell(key, ctx);
                ctx.broadcast(changed);",
    scenario: "state-map",
    breaks: "",
}];

const ORDERS: &[Mutant] = mutants! {
    in "broadcast/causal.rs" of "causal-broadcast" {
        "causal-delivers-the-newest-first" breaks "": "when several messages are ready, a node first delivers the one that arrived last",
            - "        self.buffer.iter().position(|(_, deps, _)| {"
            + "        self.buffer.iter().rposition(|(_, deps, _)| {";
    }
    in "broadcast/lamport_order.rs" of "lamport-total-order" {
        "lamport-order-counts-what-it-sends" breaks "": "a node ignores incoming timestamps and counts only the messages that it sends: since it acknowledges every message, it eventually counts them all",
            - "        self.time = self.time.max(stamp) + 1;
"
            + "";
    }
};
