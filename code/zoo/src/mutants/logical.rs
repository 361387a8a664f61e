// Mutants of the logical clocks of chapter 4.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "logical", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "clock/lamport.rs" of "lamport-clock" {
        "lamport-increment-first" breaks "causality::consistent": "the receiver increments its counter first and takes the maximum afterwards, so the receive event can get the same timestamp as the send event",
            - "self.t = self.t.max(t) + 1;"
            + "self.t = (self.t + 1).max(t);";
        "lamport-no-increment" breaks "causality::consistent": "the receiver takes the maximum but does not increment it, so the receive event can get the same timestamp as the send event",
            - "self.t = self.t.max(t) + 1;"
            + "self.t = self.t.max(t);";
        "lamport-no-maximum" breaks "causality::consistent": "the receiver ignores the timestamp on the message, so the receive event may not get a greater timestamp than the send event",
            - "self.t = self.t.max(t) + 1;"
            + "let _ = t;
        self.t += 1;";
        "lamport-sender-wins" breaks "causality::total_order": "the receiver continues from the timestamp on the message even if its own is higher, so its clock can go back",
            - "self.t = self.t.max(t) + 1;"
            + "self.t = t + 1;";
        "lamport-counts-messages-only" breaks "causality::total_order": "the node does not count local events, so a local event gets the same timestamp as the event before it",
            - "    fn local_event(&mut self) {
        self.t += 1;
    }"
            + "    fn local_event(&mut self) {}";
        "lamport-stamp-before-increment" breaks "causality::consistent": "the sender puts its timestamp on the message before it increments its counter, so the receive event can get the same timestamp as the send event",
            - "        self.t += 1;
        ctx.send(to, (self.t, msg));"
            + "        ctx.send(to, (self.t, msg));
        self.t += 1;";
        "lamport-drops-what-is-behind" breaks "causality::told": "the receiver drops every message that has a lower timestamp than its own, as if the message were out of date",
            - "        self.t = self.t.max(t) + 1;"
            + "        if t < self.t {
            return;
        }
        self.t = t + 1;";
    }
    in "clock/durable_lamport.rs" of "lamport-clock-on-disk" {
        "lamport-on-disk-receipts-in-memory" breaks "causality::consistent": "the node does not store its counter when it receives a message, so it can use the same timestamp again after a crash",
            - "        self.t = self.t.max(t) + 1;
        ctx.store(Reached(self.t));"
            + "        self.t = self.t.max(t) + 1;";
        "lamport-on-disk-store-last" breaks "causality::total_order": "the node stores its counter only after it has reported the event, so a crash in between makes it use the same timestamp again",
            - "        ctx.store(Reached(self.t));
        ctx.indicate(Stamped { time: self.t, event: Happened::Received { from, msg } });"
            + "        ctx.indicate(Stamped { time: self.t, event: Happened::Received { from, msg } });
        ctx.store(Reached(self.t));";
        "lamport-on-disk-starts-anew" breaks "causality::total_order": "a node that recovers starts again at 0, although its counter is on stable storage",
            - "DurableLamport { t, ..fresh }"
            + "{
            let _ = t;
            fresh
        }";
    }
    in "clock/vector.rs" of "vector-clock" {
        "vector-forgets-own-entry" breaks "causality::characterises": "the receiver merges the message's vector but does not increment its own entry, so the receive event can get the same timestamp as the send event",
            - "        self.t.merge(&t);
        self.t.0[ctx.me] += 1;"
            + "        self.t.merge(&t);";
        "vector-counts-for-sender" breaks "causality::characterises": "the receiver increments the sender's entry instead of its own",
            - "        self.t.merge(&t);
        self.t.0[ctx.me] += 1;"
            + "        self.t.merge(&t);
        self.t.0[from] += 1;";
        "vector-only-sender-entry" breaks "causality::characterises": "the receiver merges only the sender's own entry, so it does not learn what the sender knew of other nodes",
            - "        self.t.merge(&t);"
            + "        self.t.0[from] = self.t.0[from].max(t.0[from]);";
        "vector-last-entry-missing" breaks "causality::characterises": "the receiver leaves out the last entry when it takes the maximum",
            - "for node in other.0.nodes() {"
            + "for node in other.0.nodes().rev().skip(1) {";
        "vector-overwritten" breaks "causality::consistent": "the receiver replaces its own vector by the one on the message, and forgets what it knew itself",
            - "        self.t.merge(&t);"
            + "        self.t = t;";
        "vector-any-entry-less" breaks "causality::characterises": "the comparison treats one of two incomparable vectors as smaller, so concurrent events seem to be ordered",
            - "            (false, false) => None,"
            + "            (false, false) => Some(Ordering::Less),";
        "vector-stale-dropped" breaks "causality::told": "the receiver drops a message whose vector contains nothing new",
            - "        self.t.merge(&t);"
            + "        if t.is_within(&self.t) {
            return;
        }
        self.t.merge(&t);";
    }
};
