// The tables of mutants: algorithms with one realistic mistake each. `build.rs` reads them too.

/// A list of mutants, grouped by the file that they change and by their scenario: each with its name, the
/// property that it breaks, what is wrong, the text that it takes away and the text that it puts there.
macro_rules! mutants {
    ($(in $module:literal of $scenario:literal {
        $($name:literal breaks $breaks:literal: $bug:literal, - $old:tt + $new:tt;)*
    })*) => {
        &[$($(Mutant {
            name: $name, bug: $bug, module: $module, old: $old, new: $new, scenario: $scenario, breaks: $breaks,
        }),*),*]
    };
}

#[cfg(feature = "auth")]
mod authenticated;
mod broadcasts;
mod clocks;
mod commits;
mod consensus;
mod detectors;
mod generals;
mod harmless;
mod links;
mod logical;
mod quorums;
mod raft;
mod raft_beyond;
mod raft_harmless;
mod raft_logs;
mod registers;
mod replicated;
mod rpc;
mod shared_data;
mod stores;
mod transactions;
#[cfg(feature = "unseen")]
mod unmet;
#[cfg(feature = "unseen")]
mod unseen;

/// A broken variant: an algorithm with one realistic bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mutant {
    /// Its name, for `--zoo`.
    pub name: &'static str,
    /// The mistake, in a sentence.
    pub bug: &'static str,
    /// The file that is changed, below `code/src/algorithms`.
    pub module: &'static str,
    /// The original text, which must occur exactly once.
    pub old: &'static str,
    /// The text that the mutant has in its place.
    pub new: &'static str,
    /// The scenario whose algorithm it replaces.
    pub scenario: &'static str,
    /// The property that it must break.
    pub breaks: &'static str,
}

/// The mutants of one topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Topic {
    /// Its name.
    pub name: &'static str,
    /// Its mutants.
    pub mutants: &'static [Mutant],
}

impl Topic {
    /// Mistakes for those requirements of the projects that no other mutant fails. They are no part of [`TOPICS`].
    #[cfg(feature = "unseen")]
    pub const UNMET: &[Topic] = unmet::TOPICS;
    /// They are made only if the feature `unseen` asks for them.
    #[cfg(not(feature = "unseen"))]
    pub const UNMET: &[Topic] = &[];
}

/// All topics.
pub const TOPICS: &[Topic] = &[
    rpc::TOPIC,
    links::TOPIC,
    #[cfg(feature = "auth")]
    authenticated::TOPIC,
    generals::TOPIC,
    detectors::TOPIC,
    clocks::TOPIC,
    logical::TOPIC,
    broadcasts::TOPIC,
    quorums::TOPIC,
    commits::TOPIC,
    registers::TOPIC,
    shared_data::TOPIC,
    consensus::TOPIC,
    transactions::TOPIC,
    replicated::TOPIC,
    stores::TOPIC,
    raft::TOPIC,
    raft_logs::TOPIC,
    raft_beyond::TOPIC,
];

/// Mutants whose types exercises and tests name: each has a module of its own in [`broken`](crate::broken).
pub const NAMED: &[&str] = &[
    "abd-no-write-back",
    "authenticated-any-sender",
    "authenticated-no-number",
    "commit-half-the-wait",
    "dedup-impatient",
    "dedup-only-the-last",
    "dedup-silent",
    "dedup-stores-when-done",
    "dedup-table-in-memory",
    "detector-fixed-timeout",
    "durable-silent-return",
    "fifo-early-dropped",
    "fifo-higher-number",
    "fifo-if-for-while",
    "fifo-on-arrival",
    "ft-early-votes-dropped",
    "lamport-increment-first",
    "lamport-no-increment",
    "lamport-no-maximum",
    "map-last-to-arrive-wins",
    "map-ties-by-arrival",
    "ntp-no-delay",
    "ntp-whole-delay",
    "raft-vote-in-memory",
    "raft-old-members-commit",
    "retransmit-same-incarnation",
    "sale-charges-again",
    "snapshot-does-not-wait",
    "snapshot-not-remembered",
    "sale-forgets-the-refund",
    "sale-just-gives-up",
    "spanner-no-read-locks",
    "spanner-snapshot-past-the-prepared",
    "text-as-in-the-lecture",
    "two-phase-locks-lost",
];

/// Changes that break nothing, for tests that must not be too strict. They break "", and are no part of
/// [`TOPICS`].
pub const HARMLESS: &[Topic] = &[
    raft_harmless::TOPIC,
    raft_harmless::BEYOND,
    harmless::COMMITS,
    harmless::STORES,
    harmless::SHARED_DATA,
    harmless::BROADCASTS,
];

/// Mistakes that no grader knows, to measure how well it explains. They break the function that they are in, and are no
/// part of [`TOPICS`].
#[cfg(feature = "unseen")]
pub const UNSEEN: &[Topic] = unseen::TOPICS;
/// They are made only if the feature `unseen` asks for them.
#[cfg(not(feature = "unseen"))]
pub const UNSEEN: &[Topic] = &[];
