//! The annotations of chapters 1 and 2.

use figures::annotations::{Annotations, Events};

pub(super) fn of(_id: &str, _run: &Events) -> Option<Annotations> {
    None
}
