// Mistakes that `grader/solutions/requirements.txt` needs. They teach little, so no page shows them.

use super::{Mutant, Topic};

pub(super) const TOPICS: &[Topic] = &[
    Topic { name: "unmet", mutants: LINKS },
    Topic { name: "unmet", mutants: BROADCASTS },
    Topic { name: "unmet", mutants: REGISTERS },
    Topic { name: "unmet", mutants: STORES },
    Topic { name: "unmet", mutants: SHARED_DATA },
    Topic { name: "unmet", mutants: TRANSACTIONS },
    Topic { name: "unmet", mutants: LOGS },
    // These projects check more than the scenarios of the lessons.
    Topic { name: "unmet-in-projects", mutants: OTHERS },
];

const LINKS: &[Mutant] = mutants! {
    in "link/fifo.rs" of "fifo-link" {
        "fifo-wrong-sender" breaks "reliable_link::no_creation": "the receiver names itself as the sender",
            - "ctx.deliver(from, msg);" + "ctx.deliver(ctx.me, msg);";
        "fifo-own-twice" breaks "reliable_link::no_duplication": "a message to the node itself is delivered at once, and also sent",
            - "self.last_sent[to] += 1;" + "self.last_sent[to] += 1; if to == ctx.me { ctx.deliver(to, msg.clone()); }";
        "fifo-equal-dropped" breaks "reliable_link::delivery": "the receiver mistakes an equal message for a copy",
            - "self.buffer.insert((from, number), msg);"
            + "if !self.buffer.iter().any(|(id, it)| id.0 == from && *it == msg) { self.buffer.insert((from, number), msg); }";
    }
    in "link/retransmit.rs" of "reliable-link" {
        "retransmit-wrong-sender" breaks "reliable_link::no_creation": "the receiver names itself as the sender",
            - "ctx.deliver(from, msg);" + "ctx.deliver(ctx.me, msg);";
        "retransmit-one-receiver-at-a-time" breaks "reliable_link::delivery": "the sender retransmits only to the first receiver that has not answered",
            - "ctx.send(to, Packet::Data { incarnation, base, number, msg: msg.clone() });"
            + "if NodeId::all(to.0).all(|node| self.unacknowledged(node) == 0) { ctx.send(to, Packet::Data { incarnation, base, number, msg: msg.clone() }); }";
    }
    in "link/durable.rs" of "fifo-link-at-most-once" {
        "durable-wrong-sender" breaks "reliable_link::no_creation": "the receiver names itself as the sender",
            - "ctx.deliver(from, msg);" + "ctx.deliver(ctx.me, msg);";
        "durable-newest-first" breaks "fifo_link::at_most_once": "buffered messages are delivered in reverse order",
            - "ready.push(msg);" + "ready.insert(0, msg);";
        "durable-equal-dropped" breaks "fifo_link::delivery_despite_sender_crash": "the receiver mistakes an equal message for a copy",
            - "ready.push(msg);" + "if !ready.contains(&msg) { ready.push(msg); }";
        "durable-equal-resent-once" breaks "fifo_link::delivery_despite_sender_crash": "after a crash, only the first of several equal messages is sent again",
            - "ctx.send(to, Packet::Data(number, msg.clone()));\n        }"
            + "if !self.kept.unconfirmed.range((to, 0)..(to, number)).any(|(_, earlier)| earlier == msg) { ctx.send(to, Packet::Data(number, msg.clone())); }\n        }";
        "durable-gap-stays" breaks "fifo_link::delivery_despite_sender_crash": "what the receiver had buffered before its crash is not sent again, and blocks all later messages",
            - "self.send_unconfirmed(from, ctx);" + "";
        "durable-first-receiver-only" breaks "fifo_link::delivery_despite_sender_crash": "a long queue for one receiver stops the packets to the others",
            - "ctx.send(to, Packet::Data(number, msg));"
            + "if self.kept.unconfirmed.keys().filter(|id| id.0 != to).count() < 64 { ctx.send(to, Packet::Data(number, msg)); }";
    }
};

const BROADCASTS: &[Mutant] = mutants! {
    in "broadcast/eager.rs" of "eager-reliable-broadcast" {
        "eager-equal-dropped" breaks "reliable_broadcast::validity": "a message is identified by a hash of its content",
            - "{ msg, sender: ctx.me, number: self.send_seq }"
            + "{ number: format!(\"{msg:?}\").bytes().fold(0, |sum: u64, it| sum.rotate_left(7) ^ u64::from(it)), msg, sender: ctx.me }";
        "eager-relays-to-the-next" breaks "reliable_broadcast::agreement": "a node passes another node's message on only to the next two nodes in a ring",
            - "if node != ctx.me {" + "if node != ctx.me && (named.sender == ctx.me || (node.0 + self.nodes - ctx.me.0) % self.nodes <= 2) {";
    }
    in "broadcast/gossip.rs" of "gossip" {
        "gossip-equal-dropped" breaks "reliable_broadcast::validity": "a message is identified by a hash of its content",
            - "{ msg, sender: ctx.me, number: self.send_seq }"
            + "{ number: format!(\"{msg:?}\").bytes().fold(0, |sum: u64, it| sum.rotate_left(7) ^ u64::from(it)), msg, sender: ctx.me }";
        "gossip-wrong-sender" breaks "reliable_broadcast::no_creation": "a node names itself as the broadcaster",
            - "ctx.deliver(named.sender," + "ctx.deliver(ctx.me,";
    }
    in "broadcast/fifo.rs" of "fifo-broadcast" {
        "fifo-broadcast-wrong-sender" breaks "reliable_broadcast::no_creation": "a node names itself as the broadcaster",
            - "ctx.deliver(from," + "ctx.deliver(ctx.me,";
        "fifo-broadcast-equal-dropped" breaks "reliable_broadcast::validity": "a node mistakes an equal message for a copy",
            - "ctx.deliver(from, msg);" + "if !self.buffer.values().any(|it| *it == msg) { ctx.deliver(from, msg); }";
    }
    in "broadcast/causal.rs" of "causal-broadcast" {
        "causal-wrong-sender" breaks "reliable_broadcast::no_creation": "a released message gets the sender of the last packet",
            - "ctx.deliver(sender," + "ctx.deliver(from,";
        "causal-own-twice" breaks "reliable_broadcast::no_duplication": "a node delivers its own message on arrival, and again from the buffer",
            - "self.buffer.push((from, deps, msg));"
            + "if from == ctx.me { ctx.deliver(from, msg.clone()); } self.buffer.push((from, deps, msg));";
        "causal-equal-dropped" breaks "reliable_broadcast::validity": "a node mistakes an equal message for a copy",
            - "ctx.deliver(sender, msg);" + "if !self.buffer.iter().any(|it| it.2 == msg) { ctx.deliver(sender, msg); }";
    }
    in "broadcast/leader.rs" of "leader-total-order" {
        "leader-sometimes-bypassed" breaks "fifo_broadcast::order": "a follower broadcasts some of its messages itself",
            - "if ctx.me == self.leader {" + "if ctx.me == self.leader || ctx.choose(2) == 0 {";
    }
    in "broadcast/lamport_order.rs" of "lamport-total-order" {
        "lamport-order-wrong-sender" breaks "reliable_broadcast::no_creation": "a released message gets the sender of the last packet",
            - "ctx.deliver(sender," + "ctx.deliver(from,";
        "lamport-order-newest-first" breaks "fifo_broadcast::order": "a node delivers the message with the greatest timestamp first",
            - "(t, s) < (stamp, from)" + "(stamp, s) < (t, from)";
        "lamport-order-equal-dropped" breaks "total_order::agreement_without_crash": "a node mistakes an equal message for a copy",
            - "(_, sender, msg)) = self.next() {"
            + "(t, sender, msg)) = self.next() { if self.buffer.iter().any(|it| it.0 > t && it.2 == msg) { continue; }";
    }
};

const REGISTERS: &[Mutant] = mutants! {
    in "quorum/abd.rs" of "abd" {
        "abd-gives-up" breaks "registers::termination": "an operation gives up after 30 seconds",
            - "ctx.set_timer(op, self.patience..self.patience + 1);"
            + "if ctx.clock().monotonic < 30 * SECONDS { ctx.set_timer(op, self.patience..self.patience + 1); }";
        "abd-write-back-in-memory" breaks "registers::linearizable": "a replica does not store a value that is written back",
            - "if self.replica.take_if_newer(key, &pair) {"
            + "if self.replica.take_if_newer(key, &pair) && from == NodeId(0) {";
        "abd-two-have-it" breaks "registers::linearizable": "a get skips its write-back if two replicas have the value",
            - "let result = RegisterResult::Got(newest.value.clone());"
            + "let (result, enough) = (RegisterResult::Got(newest.value.clone()), 2);";
        "abd-returns-twice" breaks "registers::linearizable": "an operation stays open after its result",
            - "self.phases.remove(&op);" + "";
        "abd-set-returns-got" breaks "registers::linearizable": "a set ends like a get",
            - "RegisterResult::Done" + "RegisterResult::Got(None)";
    }
    in "replication/compare_and_swap.rs" of "compare-and-swap" {
        "swap-set-returns-swapped" breaks "registers::linearizable": "a set ends like a swap",
            - "SwapResult::Done" + "SwapResult::Swapped(true)";
    }
};

const STORES: &[Mutant] = mutants! {
    in "replication/anti_entropy.rs" of "anti-entropy" {
        "entropy-stops-comparing" breaks "shared_map::convergence": "a node stops comparing after half a minute",
            - "if !others.is_empty() {"
            + "if !others.is_empty() && ctx.clock().monotonic < 30 * SECONDS {";
        "entropy-compares-with-a-majority" breaks "shared_map::convergence": "a replica compares its records only with a fixed majority of the replicas",
            - "node != me).copied().collect();"
            + "node != me).copied().take(self.replicas.len() / 2 + 1).collect();";
        "entropy-unknown-key-unanswered" breaks "map::reads": "a node answers a read only if it has the key",
            - "ctx.indicate(Holds { key, values });"
            + "if self.records.contains_key(&key) { ctx.indicate(Holds { key, values }); }";
        "entropy-unknown-key-removed" breaks "shared_map::no_creation": "a key that was never written is reported as removed",
            - "map_or_default(Register::values)" + "map_or(vec![None], Register::values)";
        "entropy-write-unacknowledged" breaks "shared_map::overwritten": "a node does not indicate its own write",
            - "self.merge(key.clone(), &record, ctx);"
            + "ctx.store((key.clone(), record.clone())); self.records.insert(key.clone(), record.clone());";
        "entropy-shows-both" breaks "map::one_value": "a node indicates the old and the new value together before it merges them",
            - "self.store(key, merged, ctx);"
            + "ctx.indicate(Holds { key: key.clone(), values: [own.values(), other.values()].concat() }); self.store(key, merged, ctx);";
    }
};

const SHARED_DATA: &[Mutant] = mutants! {
    in "crdt/operation_map.rs" of "operation-map" {
        "map-read-unanswered" breaks "map::reads": "a read is ignored",
            - "=> self.tell(key, ctx)," + "=> {}";
        "map-change-unreported" breaks "shared_map::convergence": "a node indicates only its own updates",
            - "self.tell(key, ctx);" + "if t.1 == ctx.me { self.tell(key, ctx); }";
        "map-value-twice" breaks "map::listed_once": "the value is listed twice",
            - "value.into_iter()" + "value.clone().into_iter().chain(value)";
    }
    in "crdt/state_map.rs" of "state-map" {
        "state-read-unanswered" breaks "map::reads": "a read is ignored",
            - "=> self.tell(key, ctx)," + "=> {}";
        "state-change-unreported" breaks "shared_map::convergence_without_crash": "a node indicates only its own updates",
            - "self.tell(key.clone(), ctx);" + "";
        "state-value-twice" breaks "map::listed_once": "the value is listed twice",
            - "value.into_iter()" + "value.clone().into_iter().chain(value)";
        "state-value-of-next-key" breaks "shared_map::no_creation": "a key without a value gets that of another key",
            - "self.values.get(&key).map(" + "self.values.get(&key).or(self.values.values().next()).map(";
    }
    in "crdt/multi_value_map.rs" of "multi-value-map" {
        "multi-value-read-unanswered" breaks "map::reads": "a read is ignored",
            - "=> self.tell(key, ctx)," + "=> {}";
        "multi-value-change-unreported" breaks "shared_map::convergence": "a node indicates only its own updates",
            - "self.tell(key, ctx);" + "if t.1 == ctx.me { self.tell(key, ctx); }";
        "multi-value-twice" breaks "map::listed_once": "each value is listed twice",
            - "values.collect()" + "values.clone().chain(values).collect()";
        "multi-value-of-all-keys" breaks "shared_map::no_creation": "a node lists the values of all keys",
            - "let values = self.values.get(&key).into_iter()" + "let values = self.values.values()";
    }
    in "crdt/text.rs" of "text" {
        "text-insertion-clamped" breaks "text::only_inserted": "an insertion beyond the end is made at the end",
            - "let Some([before, after]) = self.neighbours(index)"
            + "let Some([before, after]) = self.neighbours(index.min(self.chars.len() as u64 - 2))";
        "text-deletes-the-previous" breaks "shared_text::own_edits": "a deletion counts from 1",
            - "let Some([_, position]) = self.neighbours(index)"
            + "let Some([_, position]) = self.neighbours(index.saturating_sub(1))";
        "text-deletion-unshown" breaks "text::at_once": "a deletion shows only with the next insertion",
            - "=> self.chars.retain(" + "=> return self.chars.retain(";
        "text-new-character-jumps" breaks "shared_text::one_order": "another node's character is shown at the end before it moves to its place",
            - "self.chars.insert((position, value));"
            + "if position.last().and_then(|it| it.1).is_some_and(|it| it.0 != ctx.me) { ctx.indicate(Shows { text: format!(\"{}{value}\", self.text()) }); } self.chars.insert((position, value));";
    }
    in "transform/server_order.rs" of "transformation" {
        "transformation-shows-late" breaks "text::at_once": "a node shows its own edit only with the next edit of another node",
            - "self.show(op, ctx);\n        self.pending" + "op.apply(&mut self.text); self.pending";
        "transformation-deletes-the-previous" breaks "shared_text::own_edits": "a deletion counts from 1",
            - "Operation::Delete(index as usize)" + "Operation::Delete(index.saturating_sub(1) as usize)";
        "transformation-deletes-twice" breaks "shared_text::nothing_lost_without_crash": "two deletions of one character both take effect",
            - "for other in others {" + "for other in others { if op == other { continue; }";
    }
};

const TRANSACTIONS: &[Mutant] = mutants! {
    in "spanner/commit_wait.rs" of "commit-wait" {
        "commit-reads-its-own-writes" breaks "transactions::in_timestamp_order": "an update writes before it reads",
            - "let read = self.versions.read(at,"
            + "self.versions.write(at, &update.writes); let read = self.versions.read(at,";
        "snapshot-excludes-its-time" breaks "transactions::in_timestamp_order": "a snapshot misses an update with the same timestamp",
            - "versions.read(question.at," + "versions.read(question.at - 1,";
        "commit-aborts-but-writes" breaks "transactions::in_timestamp_order": "an update gives way to a waiting one after it has written",
            - "op: update.op, result: TxResult::Committed { at, read }"
            + "op: update.op, result: if self.queue.is_empty() { TxResult::Committed { at, read } } else { TxResult::Aborted }";
    }
};

const LOGS: &[Mutant] = mutants! {
    in "raft/course/election.rs" of "raft" {
        "raft-deposed-leader-truncates" breaks "raft::committed_is_kept": "a leader that steps down drops the entries that it has not seen committed",
            - "// The timer of a leader does not run."
            + "ctx.store(RaftWrite::Truncate(self.commit_length)); self.log.truncate(self.commit_length as usize);";
    }
    in "raft/beyond/snapshots.rs" of "raft-members" {
        "raft-snapshot-forgets-members" breaks "replicated_log::one_log": "a snapshot forgets the changes of the members",
            - "longer.members = Some(members.clone());"
            + "";
        "raft-snapshot-not-passed-on" breaks "replicated_log::termination": "a node does not keep the state of a snapshot that it installs",
            - "ctx.indicate(LogEvent::Restore { length, state });"
            + "ctx.indicate(LogEvent::Restore { length, state }); self.state = None;";
        "raft-snapshot-lowers-term" breaks "raft::election_safety": "a node takes the term of any snapshot",
            - "if term > self.raft.current_term {"
            + "if term != self.raft.current_term {";
    }
    in "raft/beyond/reads.rs" of "raft-members" {
        "raft-reads-count-strangers" breaks "replicated_log::fresh_reads": "a read counts the answers of nodes that are not members",
            - "members.iter().filter(agrees)"
            + "read.keys().filter(agrees)";
        "raft-reads-count-later-terms" breaks "replicated_log::fresh_reads": "a read counts answers of later terms",
            - "it.term == term"
            + "it.term >= term";
    }
    in "raft/beyond/members.rs" of "raft-members" {
        "raft-keeps-two-members" breaks "replicated_log::termination": "the last member but one is never removed",
            - "members.len() > 1"
            + "members.len() > 2";
    }
    in "raft/beyond/extended.rs" of "raft-members" {
        "raft-appends-twice" breaks "replicated_log::one_log": "a message is appended twice",
            - "LogCall::Append(msg) => {"
            + "LogCall::Append(msg) => { self.inside(ctx, |raft, ctx| raft.broadcast(Command::App(msg.clone()), ctx));";
        "raft-followers-drop-appends" breaks "replicated_log::termination": "only a leader accepts messages",
            - "LogCall::Append(msg) => {"
            + "LogCall::Append(msg) => { if self.raft.current_leader != Some(ctx.me) { return; }";
        "raft-ignores-changes" breaks "replicated_log::termination": "a change of the members is ignored",
            - "self.inside(ctx, |raft, ctx| raft.broadcast(Command::Request(change), ctx));" + "";
        "raft-no-replay" breaks "replicated_log::one_log": "a node that recovers does not deliver its committed entries again",
            - "Self::deliver(length, entry.from, entry.msg, ctx);" + "";
    }
    in "raft/beyond/snapshots.rs" of "key-value" {
        "raft-reports-one-term" breaks "raft::election_safety": "the log below the store always reports term 1",
            - "let mut facts = self.raft.outline();"
            + "let mut facts = self.raft.outline(); facts.retain(|fact| fact.term().is_none()); facts.push(Fact::number(distsys::facts::TERM, 1));";
    }
    in "replication/key_value.rs" of "key-value" {
        "store-answers-again" breaks "registers::linearizable": "a set is answered twice",
            - "self.sets.remove(&op);" + "ctx.indicate(Return { op, result: RegisterResult::Done });";
    }
};

const OTHERS: &[Mutant] = mutants! {
    in "quorum/read_write.rs" of "quorum" {
        "quorum-returns-twice" breaks "quorums::no_stale_read": "an operation stays open after its result",
            - "self.phases.remove(&op);" + "";
        "quorum-set-returns-got" breaks "quorums::no_stale_read": "a set ends like a get",
            - "RegisterResult::Done" + "RegisterResult::Got(None)";
        "quorum-value-of-another-key" breaks "quorums::no_stale_read": "a get that finds no value returns that of another key",
            - "RegisterResult::Got(newest.value.clone())"
            + "RegisterResult::Got(newest.value.clone().or(self.replica.read('x').value))";
        "quorum-ignores-what-it-read" breaks "quorums::no_stale_read": "a get does not advance the client's clock",
            - "self.clock = newest.stamp.0;" + "";
    }
    in "commit/two_phase.rs" of "two-phase-commit" {
        "two-phase-yes-before-ready" breaks "atomic_commit::validity": "a participant sends its yes before it indicates that it is ready",
            - "self.workspace.writes(tx)), ctx);"
            + "self.workspace.writes(tx)), ctx); ctx.send(from, Packet::Vote(tx, true));";
        "two-phase-ready-after-the-end" breaks "atomic_commit::once": "a participant that recovers is ready for transactions that have ended",
            - "in node.kept.ready.keys()" + "in node.kept.ready.keys().chain(node.kept.ended.keys())";
        "two-phase-aborts-forgotten" breaks "atomic_commit::remembered": "a participant that recovers reports only its commits",
            - "ctx.indicate(CommitEvent::WasOver(tx, outcome));"
            + "if outcome == Outcome::Commit { ctx.indicate(CommitEvent::WasOver(tx, outcome)); }";
        "two-phase-commits-unasked" breaks "atomic_commit::validity": "a client asks for the commit as soon as it begins",
            - "for (node, writes) in work {"
            + "ctx.send(self.coordinator, Packet::Commit(tx, work.keys().copied().collect())); for (node, writes) in work {";
        "two-phase-first-write-wins" breaks "committed_data::readable": "the writes of a transaction are applied in reverse order",
            - "extend(writes.iter()" + "extend(writes.iter().rev()";
        "two-phase-busy-coordinator" breaks "atomic_commit::ends_when_calm": "the coordinator ignores a transaction while it collects votes on another",
            - "if self.kept.log.contains_key(&tx)" + "if self.kept.log.contains_key(&tx) || !self.votes.is_empty()";
    }
};
