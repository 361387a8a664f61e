//! The annotations of chapter 6.

use figures::annotations::{Annotations, Events};

pub(super) fn of(_id: &str, _run: &Events) -> Option<Annotations> {
    None
}
