//! Quorums, section 5.2.

use super::registers::asking;
use super::{CourseRun, Played, arrivals};
use algorithms::quorum::Quorum;
use algorithms::quorum::read_write::Timestamp;
use contract::layer::{NodeId, SECONDS};
use contract::node::names::{A, B, C, D};
use contract::service::{RegisterOp, Registers};
use scenarios::quorums::style;
use simulator::TraceOf;

pub(super) const RUNS: &[CourseRun] = &[
    CourseRun {
        id: "R5.7",
        title: "a client does not see its own write",
        caption: "The write reaches only B, and the read reaches only A. The client reads the \
                  stale value v0, although its write of v1 has completed.",
        play: || Played::new(any_one_will_do().text(), style(&["client", "A", "B"])),
    },
    CourseRun {
        id: "R5.8",
        title: "a quorum of two out of three",
        caption: "The write quorum is B and C, and the read quorum is A and B. B is in both, so \
                  the client receives v1, and prefers it to v0 because t1 > t0.",
        play: || Played::new(two_of_three().text(), style(NAMES)),
    },
    CourseRun {
        id: "R5.9",
        title: "read repair",
        caption: "A responds with the stale value v0, and C does not respond. The client sends \
                  v1 to both, with its original timestamp t1.",
        play: || Played::new(read_repair().text(), style(NAMES)),
    },
];

/// Names of the columns in R5.8 and R5.9.
const NAMES: &[&str] = &["client", "A", "B", "C"];

type Word = &'static str;

const T0: Timestamp = Timestamp(0, 0);
const T1: Timestamp = Timestamp(1, 0);
const SET: RegisterOp<Word> = RegisterOp::Set('x', "v1");
const GET: RegisterOp<Word> = RegisterOp::Get('x');

/// Returns a node of a system with these replicas, with v0 in x.
fn node(replicas: &[NodeId]) -> Quorum<Word> {
    Quorum::new(replicas.iter().copied(), SECONDS).holding('x', "v0", T0)
}

/// Plays R5.7.
pub fn any_one_will_do() -> TraceOf<Registers<Word>> {
    let script = arrivals(&[
        (A, C, 1, Some(8)),
        (A, B, 1, None),
        (C, A, 1, Some(13)),
        (A, C, 2, None),
        (A, B, 2, Some(25)),
        (B, A, 1, Some(32)),
    ]);
    let node = node(&[B, C]).with_quorums(1, 1);
    asking(vec![node; 3], script, &[(0, A, SET), (15, A, GET)], 60)
}

/// Plays R5.8.
pub fn two_of_three() -> TraceOf<Registers<Word>> {
    let script = arrivals(&[
        (A, D, 1, Some(9)),
        (A, C, 1, Some(10)),
        (A, B, 1, None),
        (C, A, 1, Some(19)),
        (D, A, 1, Some(23)),
        (A, D, 2, None),
        (A, C, 2, Some(36)),
        (A, B, 2, Some(37)),
        (B, A, 1, Some(43)),
        (C, A, 2, Some(47)),
    ]);
    asking(vec![node(&[B, C, D]); 4], script, &[(0, A, SET), (26, A, GET)], 60)
}

/// Plays R5.9, in which only the replica that the lecture calls B has v1.
pub fn read_repair() -> TraceOf<Registers<Word>> {
    let script = arrivals(&[
        (A, D, 1, None),
        (A, C, 1, Some(10)),
        (A, B, 1, Some(11)),
        (B, A, 1, Some(19)),
        (C, A, 1, Some(23)),
        (A, D, 2, Some(41)),
        (A, B, 2, Some(39)),
        (B, A, 2, Some(48)),
        (D, A, 1, Some(50)),
    ]);
    let node = node(&[B, C, D]).with_read_repair();
    let newer = node.clone().holding('x', "v1", T1);
    asking(vec![node.clone(), node.clone(), newer, node], script, &[(0, A, GET)], 60)
}
