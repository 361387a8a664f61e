// Mutants of the atomic commitment of chapter 7.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "commit", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "commit/two_phase.rs" of "two-phase-commit" {
        "two-phase-counts-votes" breaks "atomic_commit::validity": "the coordinator counts votes, not voters, so a yes that arrives twice counts twice",
            - "        voters.insert(from);"
            + "        voters.insert(NodeId(voters.len() as u32));";
        "two-phase-majority" breaks "atomic_commit::validity": "the coordinator commits as soon as a majority has voted yes",
            - "if voters.len() == self.kept.log[&tx].0.len() {"
            + "if voters.len() > self.kept.log[&tx].0.len() / 2 {";
        "two-phase-answers-not-read" breaks "atomic_commit::agreement": "the coordinator commits when all participants have answered, whatever they answered",
            - "        if !yes {
            self.decide(tx, Outcome::Abort, ctx);
            return;
        }
"
            + "        let _ = yes;
";
        "two-phase-one-vote-too-many" breaks "atomic_commit::commits_when_calm": "the coordinator waits for one vote more than there are participants",
            - "if voters.len() == self.kept.log[&tx].0.len() {"
            + "if voters.len() == self.kept.log[&tx].0.len() + 1 {";
        "two-phase-timeout-commits" breaks "atomic_commit::validity": "the coordinator commits when its timeout expires, as if a missing vote were a yes",
            - "            Timer::Votes(tx) => self.decide(tx, Outcome::Abort, ctx),"
            + "            Timer::Votes(tx) => self.decide(tx, Outcome::Commit, ctx),";
        "two-phase-doubt-aborts" breaks "atomic_commit::agreement": "a participant that has voted yes aborts when it hears nothing for a while",
            - IN_DOUBT
            + "            Packet::Prepare(tx) => {
                self.on_prepare(from, tx, ctx);
                if self.kept.ready.contains_key(&tx) {
                    ctx.set_timer(Timer::Votes(tx), self.patience..self.patience + 1);
                }
            }
        }
    }

    /// The coordinator has waited long enough.
    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {
            Timer::Votes(tx) if !self.kept.log.contains_key(&tx) => self.end(tx, Outcome::Abort, ctx),";
        "two-phase-doubt-commits" breaks "atomic_commit::agreement": "a participant that has voted yes commits when it hears nothing for a while",
            - IN_DOUBT
            + "            Packet::Prepare(tx) => {
                self.on_prepare(from, tx, ctx);
                if self.kept.ready.contains_key(&tx) {
                    ctx.set_timer(Timer::Votes(tx), self.patience..self.patience + 1);
                }
            }
        }
    }

    /// The coordinator has waited long enough.
    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {
            Timer::Votes(tx) if !self.kept.log.contains_key(&tx) => self.end(tx, Outcome::Commit, ctx),";
        "two-phase-tells-before-it-writes" breaks "atomic_commit::agreement": "the coordinator sends its decision before it stores it",
            - "        self.store(CommitWrite::Decided(tx, outcome), ctx);
        ctx.indicate(CommitEvent::Decided(tx, outcome));
        self.tell(tx, ctx);"
            + "        self.kept.apply(CommitWrite::Decided(tx, outcome));
        self.tell(tx, ctx);
        ctx.store(CommitWrite::Decided(tx, outcome));
        ctx.indicate(CommitEvent::Decided(tx, outcome));";
        "two-phase-undecided-commits" breaks "atomic_commit::validity": "a coordinator that recovers commits a transaction that it had not decided",
            - "                None => node.decide(tx, Outcome::Abort, ctx),"
            + "                None => node.decide(tx, Outcome::Commit, ctx),";
        "two-phase-not-told-again" breaks "atomic_commit::termination_after_recovery": "a coordinator that recovers does not send its earlier decisions again",
            - "                Some(_) => node.tell(tx, ctx),"
            + "                Some(_) => {}";
        "two-phase-log-lost" breaks "atomic_commit::termination_after_recovery": "the coordinator recovers with an old copy of its disk, from before the transaction",
            - "        let workspace = Workspace::new(kept.ready.clone());"
            + "        let kept = CommitState { log: BTreeMap::new(), ..kept };
        let workspace = Workspace::new(kept.ready.clone());";
        "two-phase-promise-in-memory" breaks "atomic_commit::durability": "a participant votes yes without storing anything",
            - "            self.store(CommitWrite::Ready(tx, self.workspace.writes(tx)), ctx);"
            + "            self.kept.apply(CommitWrite::Ready(tx, self.workspace.writes(tx)));";
        "two-phase-votes-before-it-writes" breaks "atomic_commit::isolation": "a participant records that it can commit, votes yes, and only then stores the writes",
            - "            self.store(CommitWrite::Ready(tx, self.workspace.writes(tx)), ctx);
            ctx.indicate(CommitEvent::Ready(tx));
        } else {
            self.end(tx, Outcome::Abort, ctx);
        }
        ctx.send(from, Packet::Vote(tx, yes));"
            + "            self.store(CommitWrite::Ready(tx, Vec::new()), ctx);
            ctx.indicate(CommitEvent::Ready(tx));
        } else {
            self.end(tx, Outcome::Abort, ctx);
        }
        ctx.send(from, Packet::Vote(tx, yes));
        if yes {
            self.store(CommitWrite::Ready(tx, self.workspace.writes(tx)), ctx);
        }";
        "two-phase-obeys-twice" breaks "atomic_commit::once": "a participant carries out a decision each time that it arrives",
            - "        if self.kept.ended.contains_key(&tx) {
            return;
        }
"
            + "";
        "two-phase-votes-mixed" breaks "atomic_commit::validity": "the coordinator counts a vote towards any open transaction, not just the one it was cast for",
            - "        let Some(voters) = self.votes.get_mut(&tx) else { return };"
            + "        let Some((&tx, voters)) = self.votes.iter_mut().next() else { return };";
        "two-phase-forgets-early" breaks "atomic_commit::termination_while_coordinated": "the coordinator stops repeating a decision as soon as one participant has acknowledged it",
            - "                    entry.0.remove(&node);"
            + "                    let _ = node;
                    entry.0.clear();";
        "two-phase-always-yes" breaks "atomic_commit::isolation": "a participant votes yes on transactions that it knows nothing about",
            - "        let yes = self.workspace.can_commit(tx);"
            + "        let yes = true;";
        "two-phase-locks-freed-early" breaks "atomic_commit::isolation": "a participant releases its locks when it votes yes, not when the transaction is over",
            - "            ctx.indicate(CommitEvent::Ready(tx));
        } else {"
            + "            ctx.indicate(CommitEvent::Ready(tx));
            self.workspace.release(tx);
        } else {";
        "two-phase-locks-kept" breaks "atomic_commit::commits_when_free": "a participant never releases a finished transaction's locks",
            - "        self.workspace.release(tx);
"
            + "";
        "two-phase-late-work" breaks "atomic_commit::commits_when_free": "a participant locks the keys of a transaction whose work arrives after the transaction is over",
            - "Packet::Work(tx, writes) if !self.has_voted(tx) =>"
            + "Packet::Work(tx, writes) if !self.kept.ready.contains_key(&tx) =>";
        "two-phase-always-no" breaks "atomic_commit::commits_when_free": "a participant votes no on every transaction",
            - "        let yes = self.workspace.can_commit(tx);"
            + "        let yes = false;";
        "two-phase-locks-lost" breaks "atomic_commit::isolation": "a participant that recovers remembers its yes vote, but not the transaction's locks",
            - "        let workspace = Workspace::new(kept.ready.clone());"
            + "        let workspace = Workspace::default();";
    }
    in "commit/fault_tolerant.rs" of "fault-tolerant-commit" {
        "ft-early-votes-dropped" breaks "atomic_commit::agreement": "a participant drops votes that are delivered before the prepare, as the lecture's pseudocode does",
            - "        self.on_prepare(vote.tx, &vote.replicas, ctx);"
            + "        if !self.replicas.contains_key(&vote.tx) {
            return;
        }";
        "ft-suspicion-acted-on" breaks "atomic_commit::agreement": "a node aborts as soon as it suspects a participant, instead of voting no on its behalf",
            - "        for (&tx, replicas) in &self.replicas {
            if replicas.contains(&node) && !self.decided.contains(&tx) {
                self.vote(tx, node, false, ctx);
            }
        }"
            + "        for (tx, replicas) in self.replicas.clone() {
            if replicas.contains(&node) && !self.decided.contains(&tx) {
                self.end(tx, Outcome::Abort, ctx);
            }
        }";
        "ft-suspicion-forgotten" breaks "atomic_commit::termination_while_ordered": "a node forgets its suspicions, so it casts no vote for a suspected node in later transactions",
            - "        for &node in self.suspected.intersection(nodes) {
            self.vote(tx, node, false, ctx);
        }
"
            + "";
        "ft-votes-for-all" breaks "atomic_commit::commits_when_calm": "a node votes no on behalf of every participant, suspected or not",
            - "        for &node in self.suspected.intersection(nodes) {"
            + "        for &node in nodes {";
        "ft-no-ignored" breaks "atomic_commit::termination_while_ordered": "a node ignores a no vote, and keeps waiting for a yes from every participant",
            - "        } else {
            self.end(tx, Outcome::Abort, ctx);
        }"
            + "        }";
        "ft-majority" breaks "atomic_commit::validity": "a node commits as soon as a majority has voted yes",
            - "            if commit_votes == replicas {"
            + "            if commit_votes.len() > replicas.len() / 2 {";
        "ft-decides-again" breaks "atomic_commit::once": "a node keeps counting votes on a transaction that is decided",
            - "!is_first || self.decided.contains(&tx) {"
            + "!is_first {";
        "ft-orphans-keep-locks" breaks "atomic_commit::no_orphaned_locks": "a transaction keeps its locks until the vote, even if its client never asks for one",
            - "let prepared = |other| self.replicas.contains_key(&other);"
            + "let prepared = |_| true;";
        "ft-locks-freed-early" breaks "atomic_commit::isolation": "a node releases its locks when it votes yes, not when the transaction is over",
            - "            ctx.indicate(CommitEvent::Ready(tx));
"
            + "            ctx.indicate(CommitEvent::Ready(tx));
            self.workspace.release(tx);
";
    }
};

/// Where a participant hears of the prepare, and the coordinator of its timeout.
const IN_DOUBT: &str = "            Packet::Prepare(tx) => self.on_prepare(from, tx, ctx),
        }
    }

    // ANCHOR: on_timeout
    // ANCHOR: beside on timeout of Votes
    /// The coordinator has waited long enough.
    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {";
