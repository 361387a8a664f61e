//! The result of a submission, and the reasons why a teacher should look at it.

use super::choice::Choice;
use super::marks::{Grade, UNDECIDED};

const LEFT_OUT: &str = "some code was left out: check that the right file was graded";
const SMALLER_RUN: &str = "it did not finish a large run, which was played with fewer requests: \
    read the code, which may be only slow, or may stall where it would fail";
const BORROWED: &str = "uses the notebook's own algorithm: read the code";
const NOT_JUDGED: &str = "some steps are undecided: the report says why";
const ONE_SLIP: &str = "one slip may have cost several steps: look at the code and the report";

/// A submission with its result so far.
pub(super) struct Outcome<'a> {
    pub(super) choice: Choice<'a>,
    /// The name of the folder for its report.
    pub(super) folder: String,
    pub(super) grade: Option<Grade>,
}

impl Outcome<'_> {
    /// Returns the number of steps passed, or the reason why the teacher has to award the mark.
    pub(super) fn mark(&self) -> Result<usize, &'static str> {
        let grade = self.grade.as_ref().ok_or("not reached yet")?;
        let passed = grade.passed.ok_or("not graded")?;
        if !self.choice.borrowed.is_empty() {
            Err(BORROWED)
        } else if grade.result == UNDECIDED {
            Err(NOT_JUDGED)
        } else if grade.has_smaller_run {
            Err(SMALLER_RUN)
        } else if grade.result != "passed" && self.choice.leaves_out_code() {
            // The other file may be the one that the student meant.
            Err(LEFT_OUT)
        } else {
            Ok(passed)
        }
    }

    /// Returns the main reason to look at the submission, if there is one.
    pub(super) fn doubt(&self) -> Option<&'static str> {
        let slip = self.may_be_one_slip().then_some(ONE_SLIP);
        let left_out = self.choice.leaves_out_code().then_some(LEFT_OUT);
        self.mark().err().or(slip).or(left_out)
    }

    /// Returns every reason why a teacher might change the grader's mark.
    pub(super) fn cautions(&self) -> impl Iterator<Item = &str> {
        let choice = &self.choice;
        let cautions = [
            choice.submission.is_late.then_some("late"),
            choice.is_untouched().then_some("only the untouched handout"),
            self.may_be_one_slip().then_some(ONE_SLIP),
            (choice.solution.is_ok() && choice.leaves_out_code()).then_some(LEFT_OUT),
        ];
        cautions.into_iter().flatten()
    }

    pub(super) fn remarks(&self) -> String {
        let on_files = Some(&*self.choice.remarks).filter(|it| !it.is_empty());
        let slip = self.may_be_one_slip().then_some(ONE_SLIP);
        let steps = self.grade.iter().flat_map(|it| &it.other_steps).map(String::as_str);
        let has_smaller_run = self.grade.as_ref().is_some_and(|grade| grade.has_smaller_run);
        let smaller = has_smaller_run.then_some(SMALLER_RUN);
        on_files.into_iter().chain(slip).chain(smaller).chain(steps).collect::<Vec<_>>().join("; ")
    }

    fn may_be_one_slip(&self) -> bool {
        self.grade.as_ref().is_some_and(|it| it.may_be_one_slip) && !self.choice.is_untouched()
    }
}

/// Returns the lines that count the rows to look at, in all and for each reason.
pub(super) fn rows_to_look_at(outcomes: &[Outcome]) -> String {
    let rows = outcomes.iter().flat_map(|it| vec![it.doubt(); it.choice.submission.students.len()]);
    let mut doubts: Vec<_> = rows.flatten().collect();
    if doubts.is_empty() {
        return String::new();
    }
    doubts.sort();
    let mut text =
        format!("Look at {} of the rows, and read their `note` and `remarks`:\n", doubts.len());
    text.extend(doubts.chunk_by(|a, b| a == b).map(|it| format!("{:>5}  {}\n", it.len(), it[0])));
    text
}
