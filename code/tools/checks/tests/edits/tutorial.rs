//! The steps of the tutorial. They need a whole copy, so a slow test in `main.rs` follows them.

use crate::reader::{self, Step};

pub(crate) fn steps() -> Vec<Step> {
    reader::steps("src/write.md", |_| true)
}

#[test]
fn each_step_has_at_most_one_command_and_ends_with_its_result() {
    let steps = steps();
    assert!(!steps.is_empty());
    for step in steps {
        assert!(step.count_commands() <= 1 && step.ends_with_a_result(), "{step:?}");
    }
}
