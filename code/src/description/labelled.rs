//! The messages of an owner's layer, as the layers below it print them.

#[cfg(feature = "thorough")]
use crate::labels::{label, mind};
use std::fmt;

/// A message that prints as its label, in quotes.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct Labelled<M>(pub(crate) M);

#[cfg(not(feature = "thorough"))]
impl<M: fmt::Debug> fmt::Debug for Labelled<M> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{:?}", format!("{:?}", self.0))
    }
}

#[cfg(feature = "thorough")]
impl<M: fmt::Debug> fmt::Debug for Labelled<M> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        mind(&self.0);
        write!(f, "{:?}", label(&format!("{:?}", self.0)))
    }
}
