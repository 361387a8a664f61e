//! Takes the place of the contract's `choices`, which needs the crate `rand`. The judge has the real ones.

/// The source of a handler's free choices.
#[derive(Clone, Debug, Default)]
pub struct Choices;

/// An answer of `ctx.choose`, which the type of a trace names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Choice {
    /// The number of possible answers.
    pub bound: u32,
    /// The answer, less than `bound`.
    pub answer: u32,
}

impl Choices {
    /// Returns the next answer, less than `bound`.
    pub fn choose(&mut self, bound: u32) -> u32 {
        assert!(bound > 0, "ctx.choose(0): there is nothing to choose from");
        program::guest::host::choose(bound)
    }
}
