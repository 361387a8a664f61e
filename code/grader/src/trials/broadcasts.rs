//! The runs for broadcasts.

use super::Trials;

/// Returns the runs of the template with this name, if it is one of these.
pub(super) fn trials(_template: &str) -> Option<Trials> {
    None
}
