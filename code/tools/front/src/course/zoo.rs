//! Where the bug zoo shows its mutants.

/// Pages of the bug zoo: the page, and the topics of their mutants.
pub const ZOO: &[(&str, &[&str])] = &[
    ("zoo/calls.md", &["rpc"]),
    ("zoo/links.md", &["links", "authenticated", "detectors", "generals"]),
    ("zoo/clocks.md", &["clocks", "logical"]),
    ("zoo/broadcasts.md", &["broadcasts"]),
    ("zoo/replicas.md", &["stores", "quorum", "replicated", "registers"]),
    ("zoo/elections.md", &["consensus", "raft"]),
    ("zoo/logs.md", &["raft-logs", "raft-beyond"]),
    ("zoo/transactions.md", &["commit", "transactions"]),
    ("zoo/shared-data.md", &["shared-data"]),
];
