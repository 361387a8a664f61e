// Other ways to be right, for tests that must not grade style: they break nothing, and at worst are slower.

use super::{Mutant, Topic, broadcasts, commits, shared_data, stores};

/// The topics, each with the places of the mutants that are broken.
pub(super) const COMMITS: Topic =
    Topic { name: "commit-harmless", places: commits::TOPIC.places, mutants: TWO_PHASE };
pub(super) const STORES: Topic =
    Topic { name: "stores-harmless", places: stores::TOPIC.places, mutants: ANTI_ENTROPY };
pub(super) const SHARED_DATA: Topic =
    Topic { name: "shared-data-harmless", places: shared_data::TOPIC.places, mutants: MAPS };
pub(super) const BROADCASTS: Topic =
    Topic { name: "broadcasts-harmless", places: broadcasts::TOPIC.places, mutants: ORDERS };

const TWO_PHASE: &[Mutant] = mutants! {
    in "commit/two_phase.rs" of "two-phase-commit" {
        "commit-tells-participants-first" breaks "": "tells the participants before the client: the decision is on disk by then",
            - "        ctx.indicate(CommitEvent::Decided(tx, outcome));
        self.tell(tx, ctx);"
            + "        self.tell(tx, ctx);
        ctx.indicate(CommitEvent::Decided(tx, outcome));";
        "commit-votes-yes-again" breaks "": "repeats its vote when it is asked again: one vote counts once",
            - "        if self.has_voted(tx) {
            return;"
            + "        if self.has_voted(tx) {
            if self.kept.ready.contains_key(&tx) {
                ctx.send(from, Packet::Vote(tx, true));
            }
            return;";
        "commit-asks-the-last-first" breaks "": "asks the participants in the other order",
            - "        for node in participants {
            ctx.send(node, Packet::Prepare(tx));"
            + "        for node in participants.into_iter().rev() {
            ctx.send(node, Packet::Prepare(tx));";
    }
};

const ANTI_ENTROPY: &[Mutant] = mutants! {
    in "replication/anti_entropy.rs" of "anti-entropy" {
        "anti-entropy-sends-everything" breaks "": "sends all its records in the place of hashes: that is more to send, and ends in the same",
            - "            self.send_hashes(other, Part::default(), ctx);"
            + "            let all = self.records.clone().into_iter().collect();
            ctx.send(other, Packet::Ours(Part::default(), all));";
        "anti-entropy-answers-with-everything" breaks "": "answers with all it has in a part, also with what the other one has",
            - "records_in(&self.records, &part).filter(differs);"
            + "records_in(&self.records, &part);";
        "anti-entropy-writes-twice" breaks "": "sends each write twice: the second changes nothing",
            - "                    ctx.send(node, Packet::Write(key.clone(), record.clone()));"
            + "                    ctx.send(node, Packet::Write(key.clone(), record.clone()));
                    ctx.send(node, Packet::Write(key.clone(), record.clone()));";
    }
};

const MAPS: &[Mutant] = &[Mutant {
    name: "state-map-broadcasts-changes",
    bug: "broadcasts only what has changed of its state: what comes is merged all the same",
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
        "causal-delivers-the-newest-first" breaks "": "delivers, of several whose turn has come, the one that came last",
            - "        self.buffer.iter().position(|(_, deps, _)| {"
            + "        self.buffer.iter().rposition(|(_, deps, _)| {";
    }
    in "broadcast/lamport_order.rs" of "lamport-total-order" {
        "lamport-order-counts-what-it-sends" breaks "": "never looks at the timestamps that come, and counts only what it sends: since it acknowledges every message, it has counted all messages in the end",
            - "        self.time = self.time.max(stamp) + 1;
"
            + "";
    }
};
