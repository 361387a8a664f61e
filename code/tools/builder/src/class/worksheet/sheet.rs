//! One assignment in a platform's table of marks.

use super::cells::Row;
use crate::class::platforms::Platform;

pub(super) struct Sheet {
    pub(super) platform: Platform,
    /// The header, and any other rows above the students.
    pub(super) head: Vec<Row>,
    pub(super) members: Vec<Member>,
    /// The index of the column for the marks.
    pub(super) column: usize,
    pub(super) maximum: f64,
}

/// The row of one student.
pub(super) struct Member {
    pub(super) id: String,
    pub(super) name: String,
    /// Moodle's description of the submission, in the teacher's language.
    pub(super) status: Option<String>,
    /// The cells that may name the student's group.
    pub(super) groups: Vec<String>,
    /// Whether the platform would ignore a mark in this row.
    pub(super) is_locked: bool,
    pub(super) cells: Row,
}

impl Member {
    /// Returns the line about this student in a list.
    pub(super) fn line(&self, remark: Option<&str>) -> String {
        let remark = remark.map_or_default(|it| format!(": {it}"));
        format!("{} ({}){remark}", self.name, self.id)
    }
}

impl Sheet {
    /// Scales a number of steps to the assignment's maximum, with at most two decimals.
    pub(super) fn points(&self, passed: usize, steps: usize) -> f64 {
        let exact = self.maximum * passed as f64 / steps as f64;
        // Moodle skips a mark above the maximum.
        ((exact * 100.0).round() / 100.0).min(self.maximum)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn points_are_scaled_and_rounded_but_never_exceed_the_maximum() {
        for (maximum, passed, steps, points) in
            [(100.0, 3, 5, "60"), (10.0, 6, 9, "6.67"), (0.125, 5, 5, "0.125")]
        {
            let sheet = Sheet {
                platform: Platform::Moodle,
                head: vec![],
                members: vec![],
                column: 0,
                maximum,
            };
            assert_eq!(sheet.points(passed, steps).to_string(), points);
        }
    }
}
