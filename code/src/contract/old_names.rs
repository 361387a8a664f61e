//! Names of the first release.

use crate::layer::{IndicationOf, LowerRequest, RequestOf};

/// The old name of [`LowerRequest`].
pub type Asks<L> = LowerRequest<L>;
/// The old name of [`IndicationOf`].
pub type Tells<L> = IndicationOf<L>;
/// The old name of [`RequestOf`].
pub type Asked<L> = RequestOf<L>;
