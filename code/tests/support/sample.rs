//! Samples of long sweeps. With `DISTSYS_FULL=1`, as in `.ci/run release`, they have every case.

use crate::effort;

/// A quick test takes one of this many cases. It is odd, because cases often come in pairs.
const STRIDE: usize = 5;

/// Returns whether the case with this index is tried.
pub fn includes(index: usize) -> bool {
    !effort::quick() || index.is_multiple_of(STRIDE)
}

/// Returns the cases to try: all, or every fifth in a quick test.
pub fn of<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(if effort::quick() { STRIDE } else { 1 })
}
