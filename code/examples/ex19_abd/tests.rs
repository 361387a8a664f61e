// The tests of this folder's answer.

use super::*;

#[test]
fn a_later_read_never_returns_an_older_value() {
    assert_eq!(story(true), [Some("new"), Some("new")]);
}

#[test]
fn without_the_write_back_it_does() {
    assert_eq!(story(false), [Some("new"), Some("old")]);
}

#[test]
fn a_late_write_back_does_not_replace_a_newer_value() {
    let mut replica = Replica { t: 2, v: Some("new") };
    replica.on_set(1, Some("old"));
    assert_eq!((replica.t, replica.v), (2, Some("new")));
}

#[test]
fn a_register_that_was_never_written_has_no_value() {
    assert_eq!(read(&mut [Replica::default(); 3], [A, B], true), None);
}
