//! # Two-phase commit
//!
//! **Implements** [`AtomicCommit`]. **Uses** [`FairLossLink`].
//!
//! **Model**: fair-loss links, asynchronous, crash-recovery with stable storage; any number
//! of crashes. While the coordinator is down, participants that have voted yes wait.
//!
//! **Guarantees**: agreement (`atomic_commit::agreement`): no node commits a transaction that
//! another node aborts; validity (`atomic_commit::validity`): a transaction commits only if
//! all its participants have voted yes; each participant decides once
//! (`atomic_commit::once`); durability (`atomic_commit::durability`): a participant that has
//! voted yes can still commit after a crash; isolation (`atomic_commit::isolation`): locks
//! are held until the transaction ends; if nothing goes wrong, a transaction commits if all
//! participants can (`atomic_commit::commits_when_calm`), and they can if its keys are free
//! (`atomic_commit::commits_when_free`) or abandoned (`atomic_commit::no_orphaned_locks`); and
//! termination, once all nodes are up again (`atomic_commit::termination_after_recovery`), or
//! just the participant and the coordinator (`atomic_commit::termination_while_coordinated`).
//!
//! **How it works**: the client has its participants do the work, and then asks the
//! coordinator to commit. Phase 1: the coordinator sends *prepare*. A participant that can
//! commit stores its writes, keeps its locks and votes yes; from then on, it must be able to
//! commit and to abort. If all vote yes, the coordinator decides to commit. If one votes no
//! or does not answer in time, it decides to abort. It stores the decision. Phase 2: it sends
//! the decision to the participants until all of them have acknowledged it. A coordinator
//! that recovers repeats its decisions, and aborts the transactions that it had not decided.
//!
//! **Source**: notes, section 7.1 (A26); Gray, *Notes on data base operating systems* (1978).
//!
//! **Departures**: the notes describe the algorithm in words, over links that lose nothing.
//! Here, the coordinator repeats its decisions, and counts a lost vote as a no. Before it
//! asks the participants, it stores who they are, so that it can tell them its decision after
//! a crash. A participant that votes no aborts at once. One that has not voted within two
//! seconds gives the locks to the next transaction that needs them, and will vote no.

/*
ANCHOR: pseudocode_client
on request to begin tx
    send Work(tx, its writes at that node) to each participant

on request to commit tx
    send Commit(tx, participants) to coordinator
ANCHOR_END: pseudocode_client

ANCHOR: pseudocode
initially, on stable storage
    log ← {}                     -- log[tx] = (waiting, outcome)
initially
    votes ← {}                   -- votes[tx]: who has voted yes

on receiving Commit(tx, participants), if tx is not in log   -- phase 1
    store log[tx] ← (waiting: participants, outcome: none)
    votes[tx] ← {}
    send Prepare(tx) to each participant, and start timer Votes(tx)

on receiving Vote(tx, yes) from sender, if tx is undecided
    if yes
        add sender to votes[tx]
        if votes[tx] contains every participant
            decide(tx, Commit)
    else
        decide(tx, Abort)

function decide(tx, outcome)
    store log[tx].outcome ← outcome    -- before any node learns it
    tell(tx)

function tell(tx)                -- phase 2; also on timeout of Acks(tx)
    if log[tx].waiting ≠ {}
        send Decision(tx, log[tx].outcome) to each node in it
        start timer Acks(tx)

on timeout of Votes(tx), if tx is undecided
    decide(tx, Abort)

on receiving Ack(tx) from sender
    store log[tx].waiting ← log[tx].waiting without sender
ANCHOR_END: pseudocode

ANCHOR: pseudocode_recovery
on recovery
    workspace ← ready            -- a participant takes its locks again
    for each tx in log           -- at the coordinator
        if log[tx].outcome = none
            decide(tx, Abort)
        else
            tell(tx)
ANCHOR_END: pseudocode_recovery

ANCHOR: pseudocode_participant
initially, on stable storage
    data ← {}                    -- the committed values
    ready ← {}                   -- ready[tx]: its writes, once voted yes
    ended ← {}                   -- ended[tx]: its outcome
initially
    workspace ← {}               -- pending writes, whose keys are locked

on receiving Prepare(tx), if tx is in neither ready nor ended
    if tx is in workspace
        store ready[tx] ← workspace[tx]
        send Vote(tx, true) to coordinator
    else
        store ended[tx] ← Abort
        send Vote(tx, false) to coordinator

on receiving Decision(tx, outcome)
    if tx is not in ended, in one atomic step
        if outcome = Commit
            apply ready[tx] to data
        store ended[tx] ← outcome
        remove tx from ready and workspace     -- releases the locks
    send Ack(tx) to coordinator
ANCHOR_END: pseudocode_participant

ANCHOR: pseudocode_work
on receiving Work(tx, writes), if tx is in neither ready nor ended
    for each holder of a lock on one of the keys
        if its lock has expired, and holder is not in ready
            remove holder from workspace
    execute(tx, writes)

function execute(tx, writes)
    if no other transaction has locked any of the keys
        workspace[tx] ← writes
ANCHOR_END: pseudocode_work
*/

use crate::commit::Workspace;
use crate::layer::*;
use crate::service::*;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The messages between clients, the coordinator and the participants.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Packet {
    /// Client to participant: write this.
    Work(Transaction, Vec<Write>),
    /// Client to coordinator: commit, at these participants.
    Commit(Transaction, BTreeSet<NodeId>),
    /// Coordinator to participant: can you commit?
    Prepare(Transaction),
    /// Participant to coordinator: my vote is yes (`true`) or no.
    Vote(Transaction, bool),
    /// Coordinator to participant: this is the decision.
    Decision(Transaction, Outcome),
    /// Participant to coordinator: I have carried out the decision.
    Ack(Transaction),
}

// ANCHOR: state
/// Two-phase commit. Any node may be a client and a participant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TwoPhaseCommit {
    coordinator: NodeId,
    /// How long the coordinator waits for votes, and for acknowledgements.
    patience: Time,
    /// As a client: the participants of its transactions.
    participants: BTreeMap<Transaction, BTreeSet<NodeId>>,
    /// As the coordinator: for each undecided transaction, the participants that have voted yes.
    votes: BTreeMap<Transaction, BTreeSet<NodeId>>,
    /// As a participant: the writes and locks of transactions that are not over.
    workspace: Workspace,
    kept: CommitState,
}

/// The state on stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CommitState {
    /// As the coordinator: the participants that have not acknowledged, and the decision.
    log: BTreeMap<Transaction, (BTreeSet<NodeId>, Option<Outcome>)>,
    /// As a participant: the writes of each transaction that it has voted yes on.
    ready: BTreeMap<Transaction, Vec<Write>>,
    /// As a participant: the outcome of each transaction that has ended …
    ended: BTreeMap<Transaction, Outcome>,
    /// … and the data that were committed.
    data: BTreeMap<char, u64>,
}

/// A change of the state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum CommitWrite {
    /// The coordinator asks these participants.
    Asked(Transaction, BTreeSet<NodeId>),
    /// The coordinator has decided.
    Decided(Transaction, Outcome),
    /// That participant has acknowledged the decision.
    Acknowledged(Transaction, NodeId),
    /// The participant can now commit these writes, even after a crash.
    Ready(Transaction, Vec<Write>),
    /// The transaction has ended at this participant.
    Ended(Transaction, Outcome),
}

/// The coordinator waits for answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// The votes on a transaction.
    Votes(Transaction),
    /// The acknowledgements of the decision.
    Acks(Transaction),
}
// ANCHOR_END: state

impl TwoPhaseCommit {
    /// Makes a node. All nodes name the same coordinator, which waits for answers for `patience`,
    /// such as `500 * MILLIS`. Panics if that is 0.
    pub fn new(coordinator: NodeId, patience: Time) -> Self {
        assert!(patience > 0, "with a patience of 0, no answer could arrive in time");
        let (participants, votes) = (BTreeMap::new(), BTreeMap::new());
        let (workspace, kept) = (Workspace::default(), CommitState::default());
        TwoPhaseCommit { coordinator, patience, participants, votes, workspace, kept }
    }

    /// The data that have been committed at this node.
    pub fn data(&self) -> &BTreeMap<char, u64> {
        &self.kept.data
    }

    /// Whether this node has voted on the transaction, or the transaction has ended here.
    fn has_voted(&self, tx: Transaction) -> bool {
        self.kept.ready.contains_key(&tx) || self.kept.ended.contains_key(&tx)
    }

    /// Changes the state in memory and on stable storage alike.
    fn store(&mut self, step: CommitWrite, ctx: &mut Context<Self>) {
        self.kept.apply(step.clone());
        ctx.store(step);
    }

    // ANCHOR: ask
    // ANCHOR: beside on receiving Commit
    /// Phase 1: a client asks to commit, and the coordinator asks all participants to prepare.
    fn on_commit(
        &mut self,
        tx: Transaction,
        participants: BTreeSet<NodeId>,
        ctx: &mut Context<Self>,
    ) {
        if self.kept.log.contains_key(&tx) {
            return;
        }
        self.store(CommitWrite::Asked(tx, participants.clone()), ctx);
        self.votes.insert(tx, BTreeSet::new());
        for node in participants {
            ctx.send(node, Packet::Prepare(tx));
        }
        ctx.set_timer(Timer::Votes(tx), self.patience..self.patience + 1);
    }
    // ANCHOR_END: ask

    // ANCHOR: decide
    // ANCHOR: beside on receiving Vote
    /// Phase 1 ends when all participants have voted yes, or when one has voted no.
    fn on_vote(&mut self, from: NodeId, tx: Transaction, yes: bool, ctx: &mut Context<Self>) {
        let Some(voters) = self.votes.get_mut(&tx) else { return };
        if !yes {
            self.decide(tx, Outcome::Abort, ctx);
            return;
        }
        voters.insert(from);
        if voters.len() == self.kept.log[&tx].0.len() {
            self.decide(tx, Outcome::Commit, ctx);
        }
    }

    // ANCHOR: beside function decide
    /// Stores the decision, and only then tells the participants.
    fn decide(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        self.votes.remove(&tx);
        ctx.cancel_timer(Timer::Votes(tx));
        self.store(CommitWrite::Decided(tx, outcome), ctx);
        ctx.indicate(CommitEvent::Decided(tx, outcome));
        self.tell(tx, ctx);
    }
    // ANCHOR_END: decide

    // ANCHOR: tell
    // ANCHOR: beside function tell
    /// Phase 2: sends the decision to all participants that have not acknowledged it.
    fn tell(&self, tx: Transaction, ctx: &mut Context<Self>) {
        let Some((waiting, Some(outcome))) = self.kept.log.get(&tx) else { return };
        for &node in waiting {
            ctx.send(node, Packet::Decision(tx, *outcome));
        }
        if !waiting.is_empty() {
            ctx.set_timer(Timer::Acks(tx), self.patience..self.patience + 1);
        }
    }
    // ANCHOR_END: tell

    // ANCHOR: prepare
    // ANCHOR: beside on receiving Prepare
    /// Phase 1 at a participant: it stores its writes before it votes yes.
    fn on_prepare(&mut self, from: NodeId, tx: Transaction, ctx: &mut Context<Self>) {
        if self.has_voted(tx) {
            return;
        }
        let yes = self.workspace.can_commit(tx);
        if yes {
            self.store(CommitWrite::Ready(tx, self.workspace.writes(tx)), ctx);
            ctx.indicate(CommitEvent::Ready(tx));
        } else {
            self.end(tx, Outcome::Abort, ctx);
        }
        ctx.send(from, Packet::Vote(tx, yes));
    }
    // ANCHOR_END: prepare

    // ANCHOR: end
    /// Phase 2 at a participant: it carries out the decision, and releases its locks.
    fn end(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        if self.kept.ended.contains_key(&tx) {
            return;
        }
        self.workspace.release(tx);
        self.store(CommitWrite::Ended(tx, outcome), ctx);
        ctx.indicate(CommitEvent::Ended(tx, outcome));
    }
    // ANCHOR_END: end
}

impl Layer for TwoPhaseCommit {
    type Implements = AtomicCommit;
    type Uses = FairLossLink<Packet>;
    type Timer = Timer;
    type Stable = CommitState;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    /// The client has the participants do the work, and then asks the coordinator to commit.
    fn on_request(&mut self, request: CommitRequest, ctx: &mut Context<Self>) {
        match request {
            CommitRequest::Begin(tx, work) => {
                let earlier = self.participants.insert(tx, work.keys().copied().collect());
                let is_same = earlier.is_none_or(|earlier| earlier == self.participants[&tx]);
                assert!(is_same, "{tx:?} is the number of an earlier transaction");
                for (node, writes) in work {
                    ctx.send(node, Packet::Work(tx, writes));
                }
            }
            CommitRequest::Commit(tx) => {
                if let Some(participants) = self.participants.remove(&tx) {
                    ctx.send(self.coordinator, Packet::Commit(tx, participants));
                }
            }
        }
    }

    /// A packet arrives.
    fn on_receive(
        &mut self,
        Deliver { from, msg: packet }: Deliver<Packet>,
        ctx: &mut Context<Self>,
    ) {
        match packet {
            Packet::Commit(tx, participants) => self.on_commit(tx, participants, ctx),
            Packet::Vote(tx, yes) => self.on_vote(from, tx, yes, ctx),
            // ANCHOR: on_ack
            // ANCHOR: beside on receiving Ack
            Packet::Ack(tx) => self.store(CommitWrite::Acknowledged(tx, from), ctx),
            // ANCHOR_END: on_ack
            Packet::Work(tx, writes) if !self.has_voted(tx) => {
                let prepared = |other| self.kept.ready.contains_key(&other);
                self.workspace.execute_at(ctx.clock().monotonic, tx, writes, prepared);
            }
            Packet::Work(tx, writes) => self.workspace.refuse_reuse(tx, &writes),
            // ANCHOR: on_decision
            // ANCHOR: beside on receiving Decision
            Packet::Decision(tx, outcome) => {
                self.end(tx, outcome, ctx);
                ctx.send(from, Packet::Ack(tx));
            }
            // ANCHOR_END: on_decision
            Packet::Prepare(tx) => self.on_prepare(from, tx, ctx),
        }
    }

    // ANCHOR: on_timeout
    // ANCHOR: beside on timeout of Votes
    /// The coordinator has waited long enough.
    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {
            Timer::Votes(tx) => self.decide(tx, Outcome::Abort, ctx),
            Timer::Acks(tx) => self.tell(tx, ctx),
        }
    }
    // ANCHOR_END: on_timeout

    // ANCHOR: recovery
    // ANCHOR: beside on recovery
    /// A participant reports again which transactions it is in doubt about, and which are over. A
    /// coordinator repeats its decisions, and aborts each transaction that it had not decided.
    fn on_recovery(fresh: Self, kept: CommitState, ctx: &mut Context<Self>) -> Self {
        let workspace = Workspace::new(kept.ready.clone());
        let mut node = TwoPhaseCommit { workspace, kept, ..fresh };
        for &tx in node.kept.ready.keys() {
            ctx.indicate(CommitEvent::Ready(tx));
        }
        for (&tx, &outcome) in &node.kept.ended {
            ctx.indicate(CommitEvent::WasOver(tx, outcome));
        }
        // Each decision is stored before it is sent. Earlier packets of this loop are about other
        // transactions.
        for (tx, (_, outcome)) in node.kept.log.clone() {
            match outcome {
                Some(_) => node.tell(tx, ctx),
                None => node.decide(tx, Outcome::Abort, ctx),
            }
        }
        node
    }
    // ANCHOR_END: recovery
}

impl Stable for CommitState {
    type Change = CommitWrite;
    fn apply(&mut self, step: CommitWrite) {
        match step {
            CommitWrite::Asked(tx, participants) => {
                self.log.insert(tx, (participants, None));
            }
            CommitWrite::Decided(tx, outcome) => {
                if let Some(entry) = self.log.get_mut(&tx) {
                    entry.1 = Some(outcome);
                }
            }
            CommitWrite::Acknowledged(tx, node) => {
                if let Some(entry) = self.log.get_mut(&tx) {
                    entry.0.remove(&node);
                }
            }
            CommitWrite::Ready(tx, writes) => {
                self.ready.insert(tx, writes);
            }
            CommitWrite::Ended(tx, outcome) => {
                let writes = self.ready.remove(&tx).unwrap_or_default();
                if outcome == Outcome::Commit {
                    self.data.extend(writes.iter().map(|write| (write.key, write.value)));
                }
                self.ended.insert(tx, outcome);
            }
        }
    }
}
