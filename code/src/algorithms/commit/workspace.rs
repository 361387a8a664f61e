//! The writes and locks of a participant's transactions that are not over.

use crate::node::{SECONDS, Time};
use crate::service::{Transaction, Write};
use std::collections::BTreeMap;
use std::fmt;
use std::hash::{Hash, Hasher};

/// How long a transaction is sure to keep its locks without a yes vote.
pub const LEASE: Time = 2 * SECONDS;

const USED_TWICE: &str =
    "is the number of two transactions: each needs a number that no client has used before";

/// The writes of transactions that are not over. Each key in them is locked.
#[derive(Clone, Default, Eq)]
pub struct Workspace {
    writes: BTreeMap<Transaction, Vec<Write>>,
    /// When each transaction got its locks, by the monotonic clock.
    locked_at: BTreeMap<Transaction, Time>,
    /// The writes of all transactions since the node started. They only serve to notice a client's mistake, so they do not
    /// count as state.
    seen: BTreeMap<Transaction, Vec<Write>>,
}

impl PartialEq for Workspace {
    fn eq(&self, other: &Self) -> bool {
        self.writes == other.writes && self.locked_at == other.locked_at
    }
}

impl fmt::Debug for Workspace {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.debug_struct("Workspace")
            .field("writes", &self.writes)
            .field("locked_at", &self.locked_at)
            .finish()
    }
}

/// Leaves out the times, because recordings of clusters hold hashes of the writes alone. The model
/// checker tells such states apart by their `Debug` text.
impl Hash for Workspace {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.writes.hash(state);
    }
}

impl Workspace {
    /// Makes a workspace with the writes of these transactions.
    pub fn new(writes: BTreeMap<Transaction, Vec<Write>>) -> Self {
        Workspace { seen: writes.clone(), writes, locked_at: BTreeMap::new() }
    }

    /// Panics if an earlier transaction with this number had other writes. The later one would be lost without a word.
    pub fn refuse_reuse(&mut self, tx: Transaction, writes: &[Write]) {
        let first = self.seen.entry(tx).or_insert_with(|| writes.to_vec());
        assert!(first == writes, "{tx:?} {USED_TWICE}");
    }

    // ANCHOR: workspace
    // ANCHOR: beside on receiving Work
    /// Executes a transaction, after discarding each one in its way whose [`LEASE`] has expired.
    /// A transaction that is `prepared` keeps its locks, because this node has voted yes on it.
    pub fn execute_at(
        &mut self,
        now: Time,
        tx: Transaction,
        writes: Vec<Write>,
        prepared: impl Fn(Transaction) -> bool,
    ) {
        self.refuse_reuse(tx, &writes); // Panics if two transactions have the same number.
        for write in &writes {
            let Some(holder) = self.holder(write.key) else { continue };
            let has_expired = self.locked_at.get(&holder).is_some_and(|&at| at + LEASE <= now);
            if has_expired && !prepared(holder) {
                self.release(holder);
            }
        }
        self.execute(tx, writes);
        if self.can_commit(tx) {
            self.locked_at.entry(tx).or_insert(now);
        }
    }

    // ANCHOR: beside function execute
    /// Locks the keys of a transaction and notes its writes, unless one of the keys is locked.
    pub fn execute(&mut self, tx: Transaction, writes: Vec<Write>) {
        let free = |write: &Write| self.holder(write.key).is_none_or(|holder| holder == tx);
        if writes.iter().all(free) {
            self.writes.insert(tx, writes);
        }
    }
    // ANCHOR_END: workspace

    /// Whether the transaction can commit here. It cannot if its writes are missing: the request was
    /// lost, a crash has erased it, a key was locked, or the transaction was discarded.
    pub fn can_commit(&self, tx: Transaction) -> bool {
        self.writes.contains_key(&tx)
    }

    /// Releases the locks of a transaction that has ended.
    pub fn release(&mut self, tx: Transaction) {
        self.writes.remove(&tx);
        self.locked_at.remove(&tx);
    }

    /// The writes of the transaction.
    pub fn writes(&self, tx: Transaction) -> Vec<Write> {
        self.writes.get(&tx).cloned().unwrap_or_default()
    }

    /// The transaction that has locked the key.
    fn holder(&self, key: char) -> Option<Transaction> {
        let locks = |writes: &[Write]| writes.iter().any(|write| write.key == key);
        self.writes.iter().find(|(_, writes)| locks(writes)).map(|(tx, _)| *tx)
    }
}
