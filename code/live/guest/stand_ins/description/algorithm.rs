//! Takes the place of the description's `algorithm`. The judge has the real one.

/// An algorithm whose description is passed on to the judge.
pub type Algorithm<R, I> = program::guest::described::Algorithm<R, I>;
