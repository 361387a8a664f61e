//! The registers of chapters 5 and 7. Every node is a replica and a client.
//!
//! Their check of linearizability is the small one for short runs. A scenario puts the one for long runs in its place.

use crate::drawn::{self, adversarial};
use crate::{Definition, Premise, quorums, registers};
use contract::service::{Registers, SwapRegisters};

pub(super) fn of_gets_and_sets(
    name: &'static str,
    title: &'static str,
) -> Definition<Registers<u64>> {
    Definition::new(name, title)
        .drawing(drawn::gets_and_sets)
        .against(adversarial::gets_and_sets)
        .at_least(1)
}

/// Quorum reads and writes.
pub fn quorum() -> Definition<Registers<u64>> {
    of_gets_and_sets("quorum", "Quorum reads and writes")
        .owing(quorums::overlap_guarantees())
        .of_the_course(quorums::guarantees())
        .of_the_course(vec![quorums::settled_gets_agree()])
}

/// Quorum reads and writes with read repair.
pub fn read_repair() -> Definition<Registers<u64>> {
    of_gets_and_sets("read-repair", "Quorum reads and writes with read repair")
        .owing(quorums::repair_guarantees())
        .of_the_course(quorums::overlap_guarantees())
        .of_the_course(vec![quorums::settled_gets_agree()])
}

/// ABD, in which only A sets.
pub fn abd() -> Definition<Registers<u64>> {
    of_gets_and_sets("abd", "ABD, one writer")
        .owing(registers::short_guarantees())
        .drawing(drawn::one_writer)
        .against(adversarial::one_writer)
}

/// ABD, in which every node sets.
pub fn abd_multi_writer() -> Definition<Registers<u64>> {
    of_gets_and_sets("abd-multi-writer", "ABD, many writers")
        .owing(registers::short_guarantees())
        .allowing(|it| it.clock_steps = true)
}

/// Compare-and-swap over total order broadcast.
pub fn compare_and_swap() -> Definition<SwapRegisters<u64>> {
    Definition::new("compare-and-swap", "Compare-and-swap over total order broadcast")
        .owing(registers::short_swap_guarantees())
        .given(Premise::NoCrash, &["registers::termination_without_crash"])
        .drawing(drawn::swaps)
        .at_least(1)
}

/// A store that answers from a local copy.
pub fn local_copy() -> Definition<Registers<u64>> {
    Definition::new("local-copy", "A copy at every node")
        .owing(registers::copy_guarantees())
        .given(Premise::NoCrash, &["registers::convergence_without_crash"])
        .drawing(drawn::with_last_gets)
        .at_least(1)
}
