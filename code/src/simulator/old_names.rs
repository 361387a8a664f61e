//! Names of the first release.

use crate::erased::ServiceTerms;

/// The old name of [`ServiceTerms`].
pub type Words<S> = ServiceTerms<S>;
