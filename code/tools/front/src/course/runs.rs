//! The forty-six runs that the lectures draw, with titles of our own.

use super::CourseRun;

const fn run(
    ids: &'static [&'static str],
    section: &'static str,
    title: &'static str,
) -> CourseRun {
    CourseRun { ids, title, section }
}

/// The runs, in the order of the course.
pub const RUNS: &[CourseRun] = &[
    run(&["R1.1"], "1.2", "A request to a web server"),
    run(&["R1.2"], "1.3", "A payment"),
    run(&["R1.3"], "1.3", "A remote call from the inside"),
    run(&["R2.1a", "R2.1b"], "2.1", "Two generals: what the first one sees"),
    run(&["R2.2a", "R2.2b"], "2.2", "Byzantine generals: what the third one sees"),
    run(&["R3.1"], "3.2", "An exchange with a time server"),
    run(&["R3.2"], "3.3", "A reply overtakes its question"),
    run(&["R3.3"], "3.3", "The same, with timestamps of physical clocks"),
    run(&["R3.4"], "3.3", "Which event happened before which"),
    run(&["R3.5"], "3.3", "Light cones"),
    run(&["R4.1"], "4.1", "Lamport timestamps"),
    run(&["R4.2"], "4.1", "Vector timestamps"),
    run(&["R4.3"], "4.2", "FIFO broadcast"),
    run(&["R4.4"], "4.2", "Causal broadcast"),
    run(&["R4.5"], "4.2", "Total order broadcast, one order"),
    run(&["R4.6"], "4.2", "Total order broadcast, another order"),
    run(&["R4.7"], "4.3", "The sender of a broadcast crashes"),
    run(&["R4.8"], "4.3", "Eager reliable broadcast"),
    run(&["R4.9"], "4.3", "Gossip"),
    run(&["R5.1"], "5.1", "A retry counts twice"),
    run(&["R5.2"], "5.1", "A retry undoes a removal"),
    run(&["R5.3a", "R5.3b"], "5.1", "One state, two intentions"),
    run(&["R5.4"], "5.1", "Tombstones"),
    run(&["R5.5"], "5.1", "Anti-entropy"),
    run(&["R5.6"], "5.1", "Concurrent writes arrive in opposite orders"),
    run(&["R5.7"], "5.2", "A client does not see its own write"),
    run(&["R5.8"], "5.2", "A quorum of two out of three"),
    run(&["R5.9"], "5.2", "Read repair"),
    run(&["R5.10"], "5.3", "The order of commits at leader and follower"),
    run(&["R6.1"], "6.1", "A leader behind a partition"),
    run(&["R6.2"], "6.1", "Two round trips for each decision"),
    run(&["R7.1"], "7.1", "Two-phase commit"),
    run(&["R7.2"], "7.2", "Operations take time"),
    run(&["R7.3"], "7.2", "What one client did before another"),
    run(&["R7.4"], "7.2", "Operations overlap"),
    run(&["R7.5"], "7.2", "Quorums are not linearizable, in messages"),
    run(&["R7.6"], "7.2", "Quorums are not linearizable, in operations"),
    run(&["R7.7"], "7.2", "The reader writes back"),
    run(&["R7.8"], "7.3", "A partition, and two ways to live with it"),
    run(&["R8.1"], "8.1", "Two changes of one calendar entry"),
    run(&["R8.2"], "8.1", "Two insertions at shifted places"),
    run(&["R8.3"], "8.1", "Operational transformation"),
    run(&["R8.4"], "8.1", "A text CRDT"),
    run(&["R8.5"], "8.2", "A dependency by way of a person"),
    run(&["R8.6"], "8.2", "Commit wait"),
    run(&["R8.7"], "8.2", "How the uncertainty of a clock grows"),
];
