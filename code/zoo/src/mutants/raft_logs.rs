// Mutants of Raft, parts 6 to 9.

use super::{Mutant, Topic};

/// The topic of logs.
pub(super) const TOPIC: Topic = Topic { name: "raft-logs", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "raft/course/log.rs" of "raft" {
        // Part 6.
        "raft-timer-goes-on" breaks "raft::no_needless_election": "a candidate that has lost does not restart its timer when it hears from the winner, and soon stands for election again",
            - "        self.current_role = Role::Follower;
        ctx.set_timer(Timer::Election, ELECTION);"
            + "        if self.current_role != Role::Candidate {
            ctx.set_timer(Timer::Election, ELECTION);
        }
        self.current_role = Role::Follower;";
        "raft-only-candidates-follow" breaks "raft::progress": "only a candidate notes who has won the election, so the other nodes do not know where to forward their messages",
            - "        self.current_role = Role::Follower;
        ctx.set_timer(Timer::Election, ELECTION);
        if self.current_leader"
            + "        let was_candidate = self.current_role == Role::Candidate;
        self.current_role = Role::Follower;
        ctx.set_timer(Timer::Election, ELECTION);
        if was_candidate && self.current_leader";
        "raft-votes-again-for-the-leader" breaks "raft::election_safety": "a node forgets its vote whenever it hears from the leader, so it can vote for another candidate in the same term",
            - "        self.current_role = Role::Follower;
        ctx.set_timer(Timer::Election, ELECTION);"
            + "        self.voted_for = None;
        ctx.store(RaftWrite::Vote(self.current_term, None));
        self.current_role = Role::Follower;
        ctx.set_timer(Timer::Election, ELECTION);";
        "raft-candidate-does-not-follow" breaks "raft::no_needless_election": "a candidate that hears from the leader of its own term does not follow it, and soon stands for election again",
            - "        if term == self.current_term {
            self.follow"
            + "        if term == self.current_term && self.current_role != Role::Candidate {
            self.follow";
        "raft-old-leader-heard" breaks "raft::committed_is_kept": "a follower accepts entries from the leader of an older term, and may overwrite committed entries with them",
            - "if term == self.current_term && log_ok {"
            + "if log_ok {";
        "raft-prefix-term-not-checked" breaks "raft::log_matching": "a follower checks only whether its log is long enough, and appends entries after others that the leader does not have",
            - "let log_ok = self.length() >= prefix_len && self.last_term(prefix_len) == prefix_term;"
            + "let log_ok = self.length() >= prefix_len && prefix_term < u64::MAX;";
        "raft-prefix-length-not-checked" breaks "raft::state_machine_safety": "a follower appends entries to its log although earlier ones are missing",
            - "let log_ok = self.length() >= prefix_len && self.last_term(prefix_len) == prefix_term;"
            + "let log_ok =
            self.length() < prefix_len || self.last_term(prefix_len) == prefix_term;
        let prefix_len = prefix_len.min(self.length());
        let leader_commit = leader_commit.min(prefix_len + suffix.len() as u64);";
        "raft-heartbeat-not-checked" breaks "raft::state_machine_safety": "a follower does not compare its log with a request that has no entries, and acknowledges entries that the leader may not have",
            - "        let response = if term == self.current_term && log_ok {"
            + "        let response = if term == self.current_term && suffix.is_empty() {
            let ready = leader_commit.min(self.length());
            if ready > self.commit_length {
                self.commit(ready, ctx);
            }
            LogResponse { term, ack: self.length(), success: true }
        } else if term == self.current_term && log_ok {";
        "raft-acknowledges-its-own-length" breaks "raft::committed_is_kept": "a follower acknowledges its whole log, although the leader may not have the entries at its end",
            - "            self.append_entries(prefix_len, leader_commit, suffix, ctx);"
            + "            self.append_entries(prefix_len, leader_commit, suffix, ctx);
            let ack = ack.max(self.length());";
        "raft-refuses-and-commits" breaks "raft::committed_stays": "a follower rejects a request because the logs differ, but still commits as many entries as the leader",
            - "        } else {
            LogResponse { term: self.current_term, ack: 0, success: false }"
            + "        } else {
            let ready = leader_commit.min(self.length());
            if term == self.current_term && ready > self.commit_length {
                self.commit(ready, ctx);
            }
            LogResponse { term: self.current_term, ack: 0, success: false }";
        // Part 7.
        "raft-compares-the-first-entry" breaks "raft::state_machine_safety": "a follower compares only the first entry of the suffix with its own log, and keeps later entries that differ",
            - "            let index = self.log.len().min(end) - 1;"
            + "            let index = prefix_len;";
        "raft-always-truncates" breaks "raft::committed_is_kept": "a follower discards everything after the prefix, so a request that arrives late removes entries that it has acknowledged since",
            - "            if self.log[index].term != suffix[index - prefix_len].term {"
            + "            if index >= prefix_len {";
        "raft-never-truncates" breaks "raft::state_machine_safety": "a follower keeps its own entries where the leader has others",
            - "        self.truncate(length, ctx);"
            + "        let _ = Self::truncate;";
        "raft-replaces-in-place" breaks "raft::log_matching": "a follower replaces the entries that differ, but keeps its own entries after them",
            - "                self.discard_conflicts(prefix_len, &suffix, ctx);
            }
        }
        for entry"
            + "                let tail = self.log.split_off(index + 1);
                self.truncate(prefix_len as u64, ctx);
                for entry in suffix.clone() {
                    self.append(entry, ctx);
                }
                for entry in tail {
                    self.append(entry, ctx);
                }
            }
        }
        for entry";
        "raft-commit-forgotten" breaks "raft::progress": "a follower copies the leader's log, but never learns which entries are committed",
            - "        if leader_commit > self.commit_length {"
            + "        if leader_commit > self.commit_length && prefix_len > self.log.len() {";
        // Part 8.
        "raft-never-backs-off" breaks "raft::progress": "the leader sends the same entries again after a rejection, so it never finds out where the two logs agree",
            - "            progress.sent_length -= 1;"
            + "            progress.sent_length -= 0;";
        "raft-refusal-counts" breaks "raft::committed_is_kept": "the leader treats a rejection as an acknowledgement, and commits entries that the follower does not have",
            - "        if success && ack >= progress.acked_length {"
            + "        let ack = if success { ack } else { self.log.len() as u64 };
        if ack >= progress.acked_length {";
        // Part 9.
        "raft-commits-at-half" breaks "raft::committed_is_kept": "the leader commits an entry as soon as half of the nodes, rounded down, have it",
            - "let ready = acked[acked.len() - self.quorum()];"
            + "let ready = acked[acked.len() - acked.len() / 2];";
        "raft-commits-old-terms" breaks "raft::leader_completeness": "the leader commits an entry of an older term as soon as a quorum has it, although a later leader may still replace it",
            - "        if ready > self.commit_length && self.last_term(ready) == self.current_term {"
            + "        if ready > self.commit_length {";
        "raft-delivers-the-last" breaks "raft::deliveries": "a node that commits several entries at once delivers only the last of them",
            - "        for entry in ready {"
            + "        for entry in ready.iter().rev().take(1) {";
        "raft-delivers-the-newest-first" breaks "total_order::same_order": "a node that commits several entries at once delivers them in the wrong order",
            - "        for entry in ready {"
            + "        for entry in ready.iter().rev() {";
        "raft-takes-the-credit" breaks "reliable_broadcast::no_creation": "a node delivers each message as if it had broadcast it itself",
            - "            ctx.deliver(entry.from, entry.msg.clone());"
            + "            ctx.deliver(ctx.me, entry.msg.clone());";
        "raft-forgets-what-is-committed" breaks "reliable_broadcast::no_duplication": "a node does not store how many entries it has delivered, and delivers them again after a crash",
            - "        ctx.store(RaftWrite::Commit { length, own: own as u64 });"
            + "        let _ = RaftWrite::<M>::Commit { length, own: own as u64 };";
    }
};
