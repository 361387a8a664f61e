// The tests of this folder's answer.

use super::*;

#[test]
fn a_write_replaces_exactly_the_values_that_it_has_seen() {
    let expected = [&["Sale", "Party"][..], &["Fair"], &["Party", "Fair"]];
    for ((name, story), expected) in STORIES.into_iter().zip(expected) {
        assert_eq!(titles(multi_value_map(), story), expected, "{name}");
    }
}
