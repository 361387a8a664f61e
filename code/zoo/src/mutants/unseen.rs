// Mistakes for which no grader was made: they are in no run that it knows, and measure how well it explains. What each
// "breaks" is the function that it is in.

use super::{Mutant, Topic};

/// The topics.
pub(super) const TOPICS: &[Topic] = &[
    Topic { name: "unseen-links", mutants: LINKS },
    Topic { name: "unseen-broadcasts", mutants: BROADCASTS },
    Topic { name: "unseen-registers", mutants: REGISTERS },
    Topic { name: "unseen-stores", mutants: STORES },
    Topic { name: "unseen-shared-data", mutants: SHARED_DATA },
    Topic { name: "unseen-commits", mutants: COMMITS },
    Topic { name: "unseen-raft", mutants: RAFT },
];

const LINKS: &[Mutant] = mutants! {
    in "link/fifo.rs" of "fifo-link" {
        "fifo-counts-after-sending" breaks "on_request": "the sender counts a message after it has sent it, so the numbers begin at 0",
            - "        self.last_sent[to] += 1;
        ctx.send(to, (msg, self.last_sent[to]));"
            + "        ctx.send(to, (msg, self.last_sent[to]));
        self.last_sent[to] += 1;";
    }
    in "link/retransmit.rs" of "reliable-link" {
        "retransmit-lowest-is-old" breaks "is_new": "the receiver treats the lowest missing number as already received",
            - "let new = number >= self.base &&"
            + "let new = number > self.base &&";
    }
    in "link/durable.rs" of "fifo-link-at-most-once" {
        "durable-forgets-one-too-many" breaks "on_confirm": "the sender also forgets the message after the last one that is confirmed",
            - "            self.store(DurableFifoWrite::Confirmed(from, number), ctx);"
            + "            self.store(DurableFifoWrite::Confirmed(from, number + 1), ctx);";
        "durable-says-what-it-sent" breaks "on_recovery": "a node that recovers tells the others how much it has sent, not how much it has delivered",
            - "Packet::Back(node.kept.last_delivered(other))"
            + "Packet::Back(node.kept.last_sent(other))";
    }
};

const BROADCASTS: &[Mutant] = mutants! {
    in "broadcast/causal.rs" of "causal-broadcast" {
        "causal-counts-for-the-last-sender" breaks "on_receive": "a delivery is counted for the sender of the message that came last",
            - "            self.delivered[sender] += 1;"
            + "            self.delivered[from] += 1;";
        "causal-waits-for-one-more" breaks "next": "a message waits for one message more than it depends on",
            - "number <= self.delivered[node]"
            + "number < self.delivered[node]";
    }
};

const REGISTERS: &[Mutant] = mutants! {
    in "quorum/abd.rs" of "abd" {
        "abd-ends-twice" breaks "end": "an operation that has ended keeps counting acknowledgements",
            - "        self.phases.remove(&op);
"
            + "";
        "abd-no-patience" breaks "ask": "no timer is set to ask again",
            - "        ctx.set_timer(op, self.patience..self.patience + 1);
"
            + "";
        "abd-writer-has-it" breaks "on_request": "the writer counts itself as a replica that has the value",
            - "have_it: BTreeSet::new()"
            + "have_it: BTreeSet::from([ctx.me])";
    }
};

const STORES: &[Mutant] = mutants! {
    in "replication/anti_entropy.rs" of "anti-entropy" {
        "anti-entropy-compares-once" breaks "on_timeout": "a replica compares its records once, and never again",
            - "            self.send_hashes(other, Part::default(), ctx);
        }
        ctx.set_timer(Compare, self.every..2 * self.every);"
            + "            self.send_hashes(other, Part::default(), ctx);
        }";
        "anti-entropy-looks-at-what-is-equal" breaks "on_hashes": "a replica descends into the parts whose hashes are equal",
            - "if own == *theirs {"
            + "if own != *theirs {";
    }
};

const SHARED_DATA: &[Mutant] = mutants! {
    in "crdt/operation_map.rs" of "operation-map" {
        "map-everybody-is-the-first-node" breaks "on_request": "all nodes sign their timestamps with the same name",
            - "                let t = (self.clock, ctx.me);"
            + "                let t = (self.clock, NodeId(0));";
    }
    in "crdt/multi_value_map.rs" of "multi-value-map" {
        "multi-value-keeps-what-is-replaced" breaks "on_receive": "a node drops the current values, and keeps those that were replaced",
            - "values.retain(|earlier, _| !replaces.contains(earlier));"
            + "values.retain(|earlier, _| replaces.contains(earlier));";
    }
};

const COMMITS: &[Mutant] = mutants! {
    in "commit/two_phase.rs" of "two-phase-commit" {
        "two-phase-tells-once" breaks "tell": "the coordinator sets no timer to repeat its decision",
            - "        if !waiting.is_empty() {
            ctx.set_timer("
            + "        if false {
            ctx.set_timer(";
        "two-phase-never-decides" breaks "on_recovery": "a coordinator that recovers never decides the transactions that were undecided",
            - "                None => node.decide(tx, Outcome::Abort, ctx),"
            + "                None => {}";
        "two-phase-waits-for-votes" breaks "on_commit": "the coordinator waits for the votes without a timeout",
            - "        ctx.set_timer(Timer::Votes(tx), self.patience..self.patience + 1);
"
            + "";
    }
};

const RAFT: &[Mutant] = mutants! {
    in "raft/course/mod.rs" of "raft" {
        "raft-recovers-asleep" breaks "on_recovery": "a node that recovers sets no timer",
            - "        node.on_start(ctx);
"
            + "";
    }
    in "raft/course/election.rs" of "raft" {
        "raft-hides-its-log" breaks "start_election": "a candidate says that its log is empty",
            - "            c_log_length: self.length(),
            c_log_term: self.last_term(self.length()),"
            + "            c_log_length: 0,
            c_log_term: 0,";
        "raft-stands-once" breaks "start_election": "a candidate sets no timer, so a split vote is never repeated",
            - "            ctx.send(node, Packet::VoteRequest(request));
        }
        ctx.set_timer(Timer::Election, ELECTION);"
            + "            ctx.send(node, Packet::VoteRequest(request));
        }";
    }
    in "raft/course/log.rs" of "raft" {
        "raft-last-term-for-the-prefix" breaks "replicate_log": "the leader sends the term of its last entry instead of the term of the entry before the suffix",
            - "            prefix_term: self.last_term(prefix_len),"
            + "            prefix_term: self.last_term(self.length()),";
        "raft-forgets-all-that-waits" breaks "commit": "a node that commits anything forgets all its own pending messages",
            - "        self.waiting.drain(..own.min(self.waiting.len()));"
            + "        self.waiting.clear();";
        "raft-same-number-again" breaks "next_number": "the next number of a node is that of its last message",
            - "        last.map_or(0, |entry| entry.number + 1)"
            + "        last.map_or(0, |entry| entry.number)";
        "raft-one-entry-too-far" breaks "on_log_response": "the leader assumes that a follower has one entry more than it has acknowledged",
            - "Progress { sent_length: ack, acked_length: ack };"
            + "Progress { sent_length: ack + 1, acked_length: ack };";
        "raft-numbers-begin-again" breaks "broadcast": "a node whose messages are all delivered begins to number from 0 again",
            - "            None => self.next_number(ctx.me),"
            + "            None => 0,";
    }
};
