//! The annotations of chapter 5, and of sections 7.2 and 7.3.

use figures::annotations::{Annotations, Events};

pub(super) fn of(_id: &str, _run: &Events) -> Option<Annotations> {
    None
}
