// Mutants of Raft, parts 1 to 5. The numbers are those of the parts in the notes.

use super::{Mutant, Topic};

/// The topic of elections.
pub(super) const TOPIC: Topic = Topic { name: "raft", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "raft/course/mod.rs" of "raft" {
        // Part 1.
        "raft-vote-in-memory" breaks "raft::election_safety": "a node forgets its vote when it crashes, and may then vote for a second candidate in the same term",
            - "let mut node = Raft { current_term, voted_for, log,"
            + "let mut node = Raft { current_term, voted_for: None, log,";
        "raft-term-in-memory" breaks "raft::election_safety": "a node forgets its term when it crashes, and may then vote again in a term in which it has already voted",
            - "let mut node = Raft { current_term, voted_for, log,"
            + "let mut node = Raft { current_term: 0, voted_for: None, log,";
        "raft-commit-length-in-memory" breaks "reliable_broadcast::no_duplication": "a node that crashes forgets how many entries are committed, and delivers them all a second time",
            - "commit_length, waiting, ..fresh }"
            + "commit_length: 0, waiting, ..fresh }";
        "raft-waiting-in-memory" breaks "raft::fifo": "a node that crashes forgets which messages it has broadcast, and gives a new message a number that it has already used",
            - "commit_length, waiting, ..fresh }"
            + "commit_length, waiting: VecDeque::new(), ..fresh }";
    }
    in "raft/course/election.rs" of "raft" {
        "raft-own-vote-not-recorded" breaks "raft::election_safety": "a candidate does not record that it has voted for itself, so it can vote for another candidate in the same term",
            - "self.vote(self.current_term + 1, Some(ctx.me), ctx);"
            + "self.vote(self.current_term + 1, None, ctx);";
        "raft-vote-not-reset" breaks "raft::progress": "a node keeps its vote when a new term begins, so it never votes for another candidate",
            - "        self.vote(term, None, ctx);"
            + "        self.vote(term, self.voted_for, ctx);";
        "raft-stays-leader" breaks "raft::election_safety": "a leader adopts a higher term but remains the leader, now in a term for which it was not elected",
            - "            ctx.set_timer(Timer::Election, ELECTION);
        }
        self.current_role = Role::Follower;"
            + "            return;
        }
        self.current_role = Role::Follower;";
        "raft-deposed-leader-sleeps" breaks "raft::progress": "a deposed leader does not start its election timer, so it waits forever if it hears from no new leader",
            - "            ctx.set_timer(Timer::Election, ELECTION);
        }
        self.current_role = Role::Follower;"
            + "        }
        self.current_role = Role::Follower;";
    }
    in "raft/course/mod.rs" of "raft" {
        "raft-timeouts-all-alike" breaks "raft::progress": "all nodes wait for the same time, so they stand for election at once and split the votes, again and again",
            - "500 * MILLIS..1_000 * MILLIS;"
            + "500 * MILLIS..500 * MILLIS + 1;";
        "raft-higher-terms-ignored" breaks "raft::progress": "a node ignores the higher term of a candidate that it refuses, and that of a follower's response, so a node that was cut off is never heard again",
            - "        let higher_term = msg.term().filter(|&term| term > self.current_term);"
            + "        let own = (self.last_term(self.length()), self.length());
        let is_ignored = match &msg {
            Packet::VoteRequest(request) => (request.c_log_term, request.c_log_length) < own,
            Packet::LogResponse(_) => true,
            _ => false,
        };
        let higher_term = msg.term().filter(|&term| term > self.current_term && !is_ignored);";
    }
    in "raft/course/election.rs" of "raft" {
        // Part 2.
        "raft-votes-twice" breaks "raft::election_safety": "a node does not check whether it has already voted in this term, so two candidates can win",
            - "let is_free = self.voted_for.is_none_or(|node| node == candidate);"
            + "let is_free = true;";
        "raft-no-log-check" breaks "raft::leader_completeness": "a node votes for any candidate, so a leader may lack committed entries",
            - "let log_ok = (c_log_term, c_log_length) >= own_log;"
            + "let log_ok = true;";
        "raft-compares-lengths-only" breaks "raft::leader_completeness": "a node compares only the lengths of the logs, so a candidate with a long log from an earlier term can win",
            - "let log_ok = (c_log_term, c_log_length) >= own_log;"
            + "let log_ok = c_log_length >= self.length();";
        "raft-both-term-and-length" breaks "raft::progress": "a node votes only for a candidate that has neither an earlier last term nor a shorter log: if one node has the later term and another the longer log, neither can win",
            - "let log_ok = (c_log_term, c_log_length) >= own_log;"
            + "let log_ok = c_log_term >= own_log.0 && c_log_length >= own_log.1;";
        "raft-strictly-longer" breaks "raft::progress": "a node votes only for a candidate whose log is ahead of its own, so no candidate wins while all logs are equal",
            - "let log_ok = (c_log_term, c_log_length) >= own_log;"
            + "let log_ok = (c_log_term, c_log_length) > own_log;";
        "raft-votes-in-old-terms" breaks "raft::election_safety": "a node also votes for a candidate from an earlier term, and goes back to that term",
            - "let granted = c_term == self.current_term && log_ok && is_free;"
            + "let granted = log_ok && is_free;";
    }
    in "raft/course/mod.rs" of "raft" {
        "raft-answers-before-it-stores" breaks "raft::election_safety": "a node answers a candidate before it stores the new term and its vote, and forgets both if it crashes in between",
            - "        if let Some(term) = higher_term {"
            + "        if let Packet::VoteRequest(VoteRequest { c_term, c_log_length, c_log_term }) = msg {
            if from == ctx.me && self.current_role == Role::Leader {
                return;
            }
            let own_log = (self.last_term(self.length()), self.length());
            let term = self.current_term.max(c_term);
            let is_free = higher_term.is_some() || self.voted_for.is_none_or(|node| node == from);
            let granted = c_term == term && (c_log_term, c_log_length) >= own_log && is_free;
            ctx.send(from, Packet::VoteResponse(VoteResponse { term, granted }));
            if higher_term.is_some() {
                self.step_down(term, ctx);
            }
            if granted {
                self.voted_for = Some(from);
                ctx.store(RaftWrite::Vote(term, Some(from)));
                ctx.set_timer(Timer::Election, ELECTION);
            }
            return;
        }
        if let Some(term) = higher_term {";
        "raft-refusal-keeps-term" breaks "raft::progress": "a node does not adopt the higher term of a candidate that it refuses, so that candidate stays a term ahead and accepts no leader",
            - "        let higher_term = msg.term().filter(|&term| term > self.current_term);"
            + "        let own = (self.last_term(self.length()), self.length());
        let is_refused = match &msg {
            Packet::VoteRequest(request) => (request.c_log_term, request.c_log_length) < own,
            _ => false,
        };
        let higher_term = msg.term().filter(|&term| term > self.current_term && !is_refused);";
    }
    in "raft/course/election.rs" of "raft" {
        // Part 3.
        "raft-counts-votes" breaks "raft::election_safety": "a candidate counts votes instead of voters, so its own vote counts twice",
            - "            self.votes_received.insert(voter);"
            + "            self.votes_received.insert(NodeId(voter.0 + 100 + self.votes_received.len() as u32));";
        "raft-half-is-enough" breaks "raft::election_safety": "a candidate treats the votes of half of the nodes, rounded down, as a quorum, so two candidates can win",
            - "if self.votes_received.len() >= self.quorum() {"
            + "if self.votes_received.len() >= self.nodes().count() / 2 {";
        "raft-counts-old-votes" breaks "raft::election_safety": "a candidate also counts votes that it received for an earlier term",
            - "if self.current_role == Role::Candidate && term == self.current_term && granted {"
            + "if self.current_role == Role::Candidate && term <= self.current_term && granted {";
        "raft-takes-log-for-acknowledged" breaks "raft::committed_is_kept": "a new leader assumes that its followers have acknowledged its whole log, and commits it at once",
            - "            self.progress[node] = Progress { sent_length: self.length(), acked_length: 0 };
        }"
            + "            let length = self.length();
            self.progress[node] = Progress { sent_length: length, acked_length: length };
        }
        if self.length() > self.commit_length {
            self.commit(self.length(), ctx);
        }";
    }
    in "raft/course/log.rs" of "raft" {
        // Parts 4 and 5.
        "raft-appends-whatever-comes" breaks "reliable_broadcast::no_duplication": "the leader appends every message that is forwarded to it, so a message that is forwarded again is in the log twice",
            - "if number == self.next_number(from) {"
            + "if true {";
        "raft-appends-what-is-new" breaks "raft::fifo": "the leader appends a message although an earlier one from the same node is missing",
            - "if number == self.next_number(from) {"
            + "if number >= self.next_number(from) {";
        "raft-forwards-once" breaks "raft::progress": "a node forwards a message only once, so a message that is lost on the way to the leader is never delivered",
            - "        self.forward_waiting(ctx);
        ctx.set_timer(Timer::Heartbeat, HEARTBEAT);"
            + "        ctx.set_timer(Timer::Heartbeat, HEARTBEAT);";
        "raft-numbers-from-the-log" breaks "raft::progress": "a node numbers its messages by the log alone, and gives two waiting messages the same number",
            - "            Some(last) => last.number + 1,
            None"
            + "            Some(_) => self.next_number(ctx.me),
            None";
        "raft-log-in-memory" breaks "raft::committed_is_kept": "a node acknowledges entries that are only in its memory, and loses them in a crash",
            - "        ctx.store(RaftWrite::Append(entry.clone()));
        self.log.push(entry);"
            + "        let _ = (RaftWrite::Append(entry.clone()), &ctx);
        self.log.push(entry);";
        "raft-leader-not-counted" breaks "raft::progress": "the leader does not count itself, so a bare majority is not enough to commit an entry",
            - "        self.progress[ctx.me].acked_length = self.length();\n"
            + "";
        "raft-no-heartbeat" breaks "raft::progress": "the leader sends entries only when there is a new message, so entries that are lost are not sent again",
            - "            for follower in self.others(ctx.me) {
                self.replicate_log(follower, ctx);"
            + "            for follower in self.others(ctx.me) {
                let _ = (follower, &ctx);";
    }
    // It stores the new term before it answers, as it must. In runs of version 1, no crash could come between its answer
    // and its vote.
    in "raft/course/election.rs" of "raft" {
        "raft-vote-after-the-answer" breaks "raft::election_safety": "a node answers a candidate before it stores its vote, and votes again in the same term if it crashes in between",
            - "            self.vote(c_term, Some(candidate), ctx);
            ctx.set_timer(Timer::Election, ELECTION);
        }"
            + "            let response = VoteResponse { term: c_term, granted };
            ctx.send(candidate, Packet::VoteResponse(response));
            self.vote(c_term, Some(candidate), ctx);
            ctx.set_timer(Timer::Election, ELECTION);
            return;
        }";
    }
    in "raft/course/mod.rs" of "raft" {
        "raft-half-of-four" breaks "raft::election_safety": "a node rounds a majority down if the number of nodes is even, so two of four nodes elect one leader, and the other two elect another",
            - "        (self.nodes().count() + 1).div_ceil(2)"
            + "        self.nodes().count().div_ceil(2)";
    }
};
