//! Reads what a test program prints.

use std::process::Output;

use notes::problem::Problem;

/// A test that did not run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Skip {
    pub test: String,
    pub(crate) reason: String,
}

/// The results of some tests.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Report {
    pub(crate) passed: Vec<String>,
    /// The number of tests that were not run, because they have passed before.
    pub(crate) remembered: usize,
    /// One for each test that failed, and for each program that failed outside a test.
    pub problems: Vec<Problem>,
    pub(crate) skipped: Vec<Skip>,
}

impl Report {
    /// Reads the results of a program, and prints its output if it failed.
    pub fn of(output: &Output) -> Self {
        let stdout = String::from_utf8_lossy(&output.stdout);
        let stderr = String::from_utf8_lossy(&output.stderr);
        // A test that leaves out a part says so on stderr, past the harness.
        let parts = stderr.lines().filter(|line| line.starts_with("skipped"));
        parts.for_each(|line| println!("{line}"));
        let mut report = Self::read(&stdout);
        if !output.status.success() {
            print!("{stdout}");
            if report.problems.is_empty() {
                let what = format!("{}\n{}", output.status, stderr.trim_end());
                report.problems.push(Problem::new("cargo test", what));
            }
        }
        report
    }

    fn read(text: &str) -> Self {
        let mut report = Self::default();
        let mut is_captured = false;
        for line in text.lines() {
            // The output of a failed test may quote the report of another test program.
            is_captured |= line == "failures:";
            let result = line.strip_prefix("test ").and_then(|it| it.split_once(" ... "));
            let Some((test, result)) = result.filter(|_| !is_captured) else { continue };
            let test = test.trim_end().trim_end_matches(" - should panic").to_owned();
            if result == "ok" {
                report.passed.push(test);
            } else if result == "FAILED" {
                report.problems.push(Problem::new(&test, "this test fails: see above"));
            } else if let Some(reason) = result.strip_prefix("ignored") {
                let reason = reason.trim_start_matches([',', ' ']).to_owned();
                report.skipped.push(Skip { test, reason });
            }
        }
        report
    }

    pub(super) fn add(&mut self, other: Self) {
        self.passed.extend(other.passed);
        self.remembered += other.remembered;
        self.problems.extend(other.problems);
        self.skipped.extend(other.skipped);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_test_is_passed_failed_or_skipped() {
        let report = Report::read(
            "running 5 tests\ntest a::b ... ok\ntest a::c ... FAILED\ntest a::d ... ignored, needs Anki\n\
             test a::e ... ignored\ntest a::f - should panic ... ok\n\nfailures:\n\n\
             ---- a::c stdout ----\ntest quoted ... ok\n\ntest result: FAILED. 2 passed; 1 failed\n",
        );
        assert_eq!(report.passed, ["a::b", "a::f"]);
        assert_eq!(report.problems, [Problem::new("a::c", "this test fails: see above")]);
        let skipped = report.skipped.iter().map(|skip| (&*skip.test, &*skip.reason));
        assert_eq!(skipped.collect::<Vec<_>>(), [("a::d", "needs Anki"), ("a::e", "")]);
    }
}
