// Changes of Raft that look like slips, and break nothing: at worst they are slower.

use super::{Mutant, Topic};

/// The topic. Its mutants break nothing.
pub(super) const TOPIC: Topic = Topic { name: "raft-harmless", mutants: MUTANTS };
/// Those of Raft beyond the course.
pub(super) const BEYOND: Topic = Topic { name: "raft-beyond-harmless", mutants: READS };

const MUTANTS: &[Mutant] = mutants! {
    in "raft/course/election.rs" of "raft" {
        // One that leads already must not count them: it would begin to lead once more, and forget that it
        // has its own entries itself.
        "raft-late-votes-count" breaks "": "a node that is no longer a candidate still counts votes: this does no harm, because another node has a quorum and is the leader",
            - "if self.current_role == Role::Candidate && term"
            + "if self.current_role != Role::Leader && term";
        "raft-acknowledged-at-first" breaks "": "a new leader assumes that its followers have acknowledged its whole log: it commits that only together with a new entry, and by then they have",
            - "            self.progress[node] = Progress { sent_length: self.length(), acked_length: 0 };"
            + "            let length = self.length();
            self.progress[node] = Progress { sent_length: length, acked_length: length };";
        "raft-says-yes-once" breaks "": "a node does not repeat its vote when another node asks again: if the answer was lost, the next election will do",
            - "let is_free = self.voted_for.is_none_or(|node| node == candidate);"
            + "let is_free = self.voted_for.is_none() || candidate == ctx.me;";
    }
    in "raft/course/log.rs" of "raft" {
        "raft-commits-to-its-own-end" breaks "": "a follower commits entries after the end of a request if its log has them: there are none, because each request carries the whole rest of the leader's log",
            - "        let leader_commit = leader_commit.min(end as u64);"
            + "        let leader_commit = leader_commit.min(self.length());";
    }
    in "raft/course/mod.rs" of "raft" {
        "raft-leader-ignores-higher-term" breaks "": "a leader does not step down when a response has a higher term: the node with that term will stand for election",
            - "        let higher_term = msg.term().filter(|&term| term > self.current_term);"
            + "        let is_ignored =
            self.current_role == Role::Leader && matches!(msg, Packet::LogResponse(_));
        let higher_term = msg.term().filter(|&term| term > self.current_term && !is_ignored);";
    }
};

const READS: &[Mutant] = mutants! {
    in "raft/beyond/reads.rs" of "raft-members" {
        "raft-reads-from-any-leader" breaks "": "a read trusts any leader that has a majority in its term, even if a later one has answered: that one cannot have led before the read",
            - "    let (term, (length, members)) = leaders.max_by_key(|(term, _)| *term)?;
    let agrees = |node: &&NodeId| read.get(node).is_some_and(|it| it.term == term);
    (2 * members.iter().filter(agrees).count() > members.len()).then_some(*length)"
            + "    let mut leaders = leaders;
    leaders.find_map(|(term, (length, members))| {
        let agrees = |node: &&NodeId| read.get(node).is_some_and(|it| it.term == term);
        (2 * members.iter().filter(agrees).count() > members.len()).then_some(*length)
    })";
    }
};
