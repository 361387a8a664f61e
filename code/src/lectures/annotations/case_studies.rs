//! The annotations of section 7.1 and chapter 8.

use figures::annotations::{Annotations, Events};

pub(super) fn of(_id: &str, _run: &Events) -> Option<Annotations> {
    None
}
