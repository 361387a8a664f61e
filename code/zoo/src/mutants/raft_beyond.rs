// Mutants of what Raft has beyond the course: options, reads, snapshots, changes of the members.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "raft-beyond", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "raft/beyond/options.rs" of "raft-options" {
        // Options.
        "raft-sent-is-acknowledged" breaks "raft::committed_is_kept": "the leader treats entries as acknowledged as soon as it has sent them",
            - "                self.sent_length[follower] = end;"
            + "                self.sent_length[follower] = end;
                self.acked_length[follower] = end;";
    }
    in "raft/beyond/follow.rs" of "raft-options" {
        "raft-commits-what-was-not-compared" breaks "raft::state_machine_safety": "a follower commits entries after the end of a request, although it has not compared them with the leader's log",
            - "        let leader_commit = leader_commit.min(end);"
            + "        let leader_commit = leader_commit.min(self.length());";
    }
    in "raft/beyond/prevote.rs" of "raft-options" {
        "raft-pre-vote-led-for-ever" breaks "raft::progress": "a node does not notice that its leader has fallen silent, and so refuses every pre-vote",
            - "        self.beyond.is_led = false;"
            + "        self.beyond.is_led &= true;";
        "raft-pre-vote-keeps-low-term" breaks "raft::progress": "a node ignores the higher term in a refusal of its pre-vote, and keeps asking for votes in a stale term",
            - "        } else if !granted && term > self.current_term {"
            + "        } else if !granted && term > self.current_term && self.beyond.is_led {";
    }
    in "raft/beyond/reads.rs" of "raft-members" {
        // Reads.
        "raft-reads-from-one" breaks "replicated_log::fresh_reads": "a read trusts a node that claims to be the leader, without asking a quorum, although another leader may have been elected",
            - "    (2 * members.iter().filter(agrees).count() > members.len()).then_some(*length)"
            + "    members.iter().any(|node| agrees(&node)).then_some(*length)";
        "raft-reads-too-early-in-a-term" breaks "replicated_log::fresh_reads": "a new leader answers reads before it has committed an entry of its own term, when it may not know all committed entries",
            - "        let has_committed = raft.last_term(raft.commit_length) == raft.current_term;"
            + "        let has_committed = raft.commit_length < u64::MAX;";
    }
    in "raft/beyond/extended.rs" of "raft-members" {
        "raft-reads-ask-once" breaks "replicated_log::termination": "a node that reads asks the other nodes only once, so the read never ends if their answers are lost",
            - "                self.read(op, ctx);"
            + "                let _ = (op, &ctx);";
    }
    in "raft/beyond/reads.rs" of "key-value" {
        "raft-reads-without-waiting" breaks "registers::linearizable": "a node answers a read before it has delivered all entries that the read must see",
            - "&& length <= self.raft.commit_length"
            + "&& length < u64::MAX";
    }
    in "raft/beyond/snapshots.rs" of "raft-members" {
        // Snapshots.
        "raft-older-snapshot-wins" breaks "replicated_log::one_log": "a node installs every snapshot that arrives, even if it has committed more by now",
            - "&& length > self.raft.commit_length {"
            + "&& length > self.raft.beyond.beginning.length {";
        "raft-compacts-once" breaks "replicated_log::compaction": "a node that has compacted its log once never does it again",
            - "        if beginning.length < length && length <= raft.commit_length {"
            + "        if (1..=raft.commit_length).contains(&length) && beginning.length == 0 {";
    }
    in "raft/beyond/snapshots.rs" of "key-value" {
        "raft-trims-too-far" breaks "registers::termination": "a node also discards committed entries that its snapshot does not cover, so the clients that wrote them get no answer",
            - "beginning.and(&raft.log[..raft.place(length)]);"
            + "beginning.and(&raft.log[..raft.place(raft.commit_length)]);";
        "raft-snapshot-without-numbers" breaks "registers::termination": "a snapshot does not record which messages it covers, so a message that is forwarded again is appended again",
            - "            longer.numbers.insert(*from, number + 1);"
            + "            longer.numbers.insert(*from, number - number);";
    }
    in "raft/beyond/mod.rs" of "raft-members" {
        // Members.
        "raft-strangers-vote" breaks "raft::election_safety": "a candidate asks all nodes for their votes, and also counts those of nodes that are not members",
            - "        for node in self.nodes() {
            ctx.send(node, Packet::VoteRequest(request));
        }
        ctx.set_timer(Timer::Election, ELECTION);
    }

    /// Whether these nodes include a quorum. Only members count, and a candidate need not be one.
    fn is_quorum(&self, voters: &BTreeSet<NodeId>) -> bool {
        self.nodes().filter(|node| voters.contains(node)).count()"
            + "        for node in self.sent_length.nodes() {
            ctx.send(node, Packet::VoteRequest(request));
        }
        ctx.set_timer(Timer::Election, ELECTION);
    }

    /// Whether these nodes include a quorum. Only members count, and a candidate need not be one.
    fn is_quorum(&self, voters: &BTreeSet<NodeId>) -> bool {
        voters.len()";
    }
    in "raft/beyond/members.rs" of "raft-members" {
        "raft-two-changes-at-once" breaks "replicated_log::one_log": "the leader changes the membership again before the previous change is committed, so two quorums may share no node",
            - "&& self.leads_for_sure()
                && self.is_settled()"
            + "&& self.leads_for_sure()";
        "raft-changes-too-early-in-a-term" breaks "replicated_log::one_log": "a new leader changes the membership before it has committed an entry of its own term, as the first published version did",
            - "&& self.leads_for_sure()
                && self.is_settled()"
            + "&& self.is_settled()";
    }
    in "replication/key_value.rs" of "key-value" {
        // The store on top.
        "store-reads-at-once" breaks "registers::linearizable": "a replica answers a get from its own state at once, although it may have missed a set",
            - "                self.gets.insert(op, key);
                ctx.request(LogCall::Read(op));"
            + "                let result = RegisterResult::Got(self.store.values.get(&key).cloned());
                ctx.indicate(Return { op, result });";
        "store-compacts-once" breaks "replicated_log::short_log": "a replica compacts the log once, and then lets it grow",
            - "                if length >= self.compacted.saturating_add(self.every) {"
            + "                if length >= self.compacted.saturating_add(self.every) && self.compacted == 0 {";
        "store-ignores-snapshots" breaks "registers::linearizable": "a replica that gets a snapshot keeps its old state",
            - "                (self.store, self.compacted) = (state, length);"
            + "                let _ = state;
                self.compacted = length;";
    }
    in "raft/beyond/snapshots.rs" of "raft-members" {
        "raft-snapshot-forgets-the-vote" breaks "raft::election_safety": "a node that gets a snapshot from the leader of its term forgets for whom it has voted, and can vote for another candidate in the same term",
            - "        if term > self.raft.current_term {"
            + "        if term >= self.raft.current_term {";
    }
    in "raft/beyond/snapshots.rs" of "raft-practical" {
        "raft-installs-from-an-old-term" breaks "replicated_log::old_terms_ignored": "a node installs a snapshot from the leader of an older term, which can change its members in the middle of an election",
            - "if term == self.raft.current_term && length >"
            + "if length >";
    }
    in "raft/beyond/members.rs" of "raft-practical" {
        "raft-leaves-too-early" breaks "replicated_log::termination": "a node stops standing for election before its removal is committed, although no other node can win against its log",
            - "|| !self.is_settled() || has_newer"
            + "|| (!self.is_settled() || has_newer) && self.leader() == Some(me)";
        "raft-old-members-commit" breaks "replicated_log::quorums_of_members": "the leader commits a change with a majority of the old members, so a sole member needs no answer from the node that it adds",
            - "        self.inside(ctx, |raft, ctx| raft.append_next(from, command, ctx));
        self.inside(ctx, |raft, ctx| raft.append_buffered(from, ctx));"
            + "        self.inside(ctx, |raft, ctx| {
            raft.append_next(from, command, ctx);
            raft.append_buffered(from, ctx);
        });";
        "raft-changes-again" breaks "replicated_log::changes_once": "the log does not record whose request a change was, so a node that has asked for its removal keeps asking, and undoes its later addition",
            - "raft.append_next(from, command, ctx)"
            + "raft.append_next(NOBODY, command, ctx)";
    }
    in "raft/beyond/check_quorum.rs" of "raft-check-quorum" {
        "raft-one-follower-is-enough" breaks "raft_resignation::deaf_leader_resigns": "the leader stays in office as long as any follower responds, so it blocks a majority that could elect another",
            - "if in_touch.count() >= self.quorum() {"
            + "if in_touch.count() > 1 {";
    }
    in "raft/beyond/forward.rs" of "raft-practical" {
        "raft-drops-early-messages" breaks "replicated_log::no_backlog": "the leader drops each forwarded message that arrives before its turn, so a backlog shrinks by only a message or two with each heartbeat",
            - "} else if number >= expected {"
            + "} else if number == expected {";
    }
};
