//! The list that `cargo book exercise` prints.

use crate::course::{EXERCISES, Exercise, chapter_of};

/// Prints a line for each exercise.
pub(crate) fn exercises() {
    println!("{:>2}  {:>7}  {:<50} {:<12} Command", "", "Chapter", "Exercise", "Kind");
    for Exercise { number, section, kind, title, .. } in EXERCISES {
        let (chapter, kind) = (chapter_of(section).unwrap_or_default(), kind.name());
        println!("{number:>2}  {chapter:>7}  {title:<50} {kind:<12} cargo book exercise {number}");
    }
}
