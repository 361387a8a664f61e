//! Spanner.

use crate::{Algorithm, Lesson, Look, Place};

pub(crate) const ALGORITHMS: &[Algorithm] = &[
    Algorithm {
        title: "Snapshots of a multi-version store",
        lesson: Some(Lesson::first_of("8.2")),
        files: &["spanner/commit_wait.rs"],
        places: &[],
    },
    Algorithm {
        title: "Commit wait with TrueTime",
        lesson: Some(Lesson::first_of("8.2")),
        files: &["spanner/true_time.rs", "spanner/commit_wait.rs"],
        places: &[
            Place {
                module: "spanner/commit_wait.rs",
                scenario: "commit-wait",
                made_by: "transactions::committing({name}, |nodes| {mutant}::CommitWait::new(nodes)).for_the_course()",
                for_project: Some("transactions::committing({name}, {mutant}::CommitWait::new)"),
                boundary: boundary!((u32) Transactions, over ReliableLink<_>),
                look: Look::Transaction,
            },
            Place {
                module: "spanner/true_time.rs",
                scenario: "true-time",
                made_by: "true_time::scenario({name}, {mutant}::TrueTime::new).for_the_course()",
                boundary: boundary!(
                    (Option<NodeId>) distsys::spanner::true_time::Intervals,
                    over FairLossLink<_>
                ),
                look: Look::TrueTime,
                ..Place::USUAL
            },
        ],
    },
    Algorithm {
        title: "A small Spanner",
        lesson: None,
        files: &["spanner/small.rs"],
        places: &[Place {
            module: "spanner/small.rs",
            scenario: "small-spanner",
            made_by: "spanner::small({name}, {mutant}::SmallSpanner::new)",
            boundary: boundary!(
                () Transactions,
                over Shards<distsys::spanner::commands::Command>
            ),
            look: Look::Transaction,
            ..Place::USUAL
        }],
    },
];
