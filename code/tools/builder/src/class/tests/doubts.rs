//! The rows that a teacher is asked to look at.

use super::*;
use crate::class::choice::Choice;
use crate::class::outcome::{Outcome, rows_to_look_at};

/// Returns the table and the closing lines for one student, with a letter for the mark of each step.
fn shown(files: &Files, steps: &str) -> (String, String) {
    let desk = Desk::with("class/Al_1_assignsubmission_file", files);
    let entries = download::read(&desk.at("class")).unwrap();
    let class = Class::of("class", &entries).unwrap();
    let words = steps
        .chars()
        .filter_map(|c| ["passed", "failed", "undecided"].into_iter().find(|it| it.starts_with(c)));
    let marks: String = words.enumerate().map(|(step, it)| format!("{step} {it}\n")).collect();
    let choice = Choice::of(class.submissions.values().next().unwrap(), &HANDOUTS);
    let outcomes =
        [Outcome { choice, folder: String::new(), grade: Some(marks::Grade::of(link(), &marks)) }];
    (table::grades(link(), &outcomes), rows_to_look_at(&outcomes))
}

#[test]
fn a_doubtful_row_says_why_and_is_counted_once() {
    let plain: &Files = &[("main.py", GOOD)];
    let with_old: &Files = &[("main.py", GOOD), ("old.py", BAD)];
    for (files, steps, in_row, reason) in [
        (plain, "ppffp", "one slip", "one slip"),
        (plain, "f", "one slip", "one slip"),
        (plain, "", ",not graded,,5,", "not graded"),
        (plain, "ppppu", ",undecided,4,", "undecided"),
        (with_old, "ppppp", "left out old.py", "left out"),
        (with_old, "fffff", "(not used); one slip", "left out"),
        (&[("lib.rs", b"pub use distsys::link::Fifo;")], "ppppp", "own Fifo", "own algorithm"),
    ] {
        let (table, closing) = shown(files, steps);
        assert!(table.contains(in_row), "{table}");
        assert!(closing.starts_with("Look at 1 ") && closing.contains(reason), "{closing}");
    }
}

#[test]
fn one_failed_step_and_the_untouched_handout_raise_no_doubt() {
    let handout = include_bytes!("released-handout.rs.txt");
    for (code, steps) in [(GOOD, "ppppp"), (GOOD, "ppfpu"), (handout, "fffff")] {
        let (table, closing) = shown(&[("lib.rs", code)], steps);
        assert!(!table.contains("slip") && closing.is_empty(), "{table}{closing}");
    }
}

#[test]
fn the_steps_of_a_failed_submission_add_up() {
    let summary = marks::Grade::of(link(), "0 passed\n1 failed\n2 undecided").summary(link());
    assert!(summary.ends_with("1 of 5 steps, 1 step undecided, 2 steps not reached"), "{summary}");
    assert!(shown(&[("main.py", GOOD)], "pfffu").0.ends_with("; 1 step undecided\"\r\n"));
}
