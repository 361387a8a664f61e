//! The twenty-two exercises, with titles of our own.

use super::Kind::{Calculation, Code, Essay, Proof};
use super::{Kind, Registered as Exercise};

const fn exercise(
    number: u8,
    section: &'static str,
    kind: Kind,
    title: &'static str,
    program: &'static str,
) -> Exercise {
    Exercise { number, section, kind, title, program }
}

/// The exercises, in the order of the course.
pub const EXERCISES: &[Exercise] = &[
    exercise(
        1,
        "1.2",
        Essay,
        "Sharing one TCP connection among requests",
        "ex01_shared_connection",
    ),
    exercise(2, "1.3", Essay, "Remote call and local call compared", "ex02_remote_or_local"),
    exercise(3, "2.3", Essay, "Dropping repeated requests at the server", "ex03_deduplication"),
    exercise(4, "2.4", Code, "A FIFO link for nodes that may crash", "ex04_fifo_link"),
    exercise(5, "2.4", Essay, "A FIFO link for nodes that crash and recover", "ex05_fifo_recovery"),
    exercise(6, "3.1", Essay, "What a smeared leap second can break", "ex06_smearing"),
    exercise(7, "3.2", Calculation, "How wrong the NTP estimate can be", "ex07_ntp_error"),
    exercise(
        8,
        "3.3",
        Proof,
        "Happens-before is a strict partial order",
        "ex08_strict_partial_order",
    ),
    exercise(
        9,
        "3.3",
        Proof,
        "Two events: before, after or concurrent",
        "ex09_before_after_concurrent",
    ),
    exercise(10, "4.1", Calculation, "Lamport timestamps of a run", "ex10_lamport_timestamps"),
    exercise(11, "4.1", Proof, "The Lamport order is causal", "ex11_lamport_order"),
    exercise(12, "4.1", Calculation, "Vector timestamps of the same run", "ex12_vector_timestamps"),
    exercise(
        13,
        "4.1",
        Calculation,
        "Which events the timestamps put in order",
        "ex13_what_timestamps_tell",
    ),
    exercise(14, "4.1", Essay, "Choosing a clock for the task", "ex14_which_clock"),
    exercise(15, "4.2", Proof, "Which broadcast implies which", "ex15_which_implies_which"),
    exercise(
        16,
        "4.3",
        Code,
        "FIFO-total order broadcast by Lamport clocks",
        "ex16_lamport_total_order",
    ),
    exercise(
        17,
        "5.1",
        Essay,
        "Physical timestamps in a replicated store",
        "ex17_physical_timestamps",
    ),
    exercise(
        18,
        "6.2",
        Calculation,
        "Raft logs: a past, commits, elections, repair",
        "ex18_raft_logs",
    ),
    exercise(19, "7.2", Code, "The ABD register", "ex19_abd"),
    exercise(20, "7.2", Calculation, "Is this history linearizable?", "ex20_linearizable"),
    exercise(21, "8.1", Proof, "The map CRDT converges", "ex21_map_converges"),
    exercise(22, "8.1", Code, "A map CRDT that keeps concurrent values", "ex22_multi_value_map"),
];
