//! The runs for two-phase commit and commit wait.

use super::Trials;

/// Returns the runs of the template with this name, if it is one of these.
pub(super) fn trials(template: &str) -> Option<Trials> {
    (template == "commit-wait").then_some(Trials { trusts_clocks: true, ..Trials::USUAL })
}
