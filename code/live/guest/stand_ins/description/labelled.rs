//! Takes the place of the description's `labelled`, and gets the labels from the judge.

use std::fmt;

/// A message that prints as its label, in quotes.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct Labelled<M>(pub(crate) M);

impl<M: fmt::Debug> fmt::Debug for Labelled<M> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        program::guest::host::label(&self.0).fmt(f)
    }
}
