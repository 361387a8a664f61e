//! The line that each check prints, and the closing line.

use std::fmt;
use std::time::Instant;

use anyhow::Result;
use notes::problem::Problem;
use shell::Progress;
use snippets::Outcome;
use snippets::passes::FRESH;

use super::report::{Report, Skip};

/// Result of one check.
pub enum CheckResult {
    /// What the check found wrong.
    Checked(Vec<Problem>),
    /// How many of the things that the check is named after are right, and what it found wrong.
    Counted(usize, Vec<Problem>),
    /// The numbers of tests or snippets that passed, and those that failed or did not run. Only these are summed up.
    Tested {
        /// How many passed.
        passed: usize,
        /// How many were not run, because they have passed before.
        remembered: usize,
        /// Those that failed.
        problems: Vec<Problem>,
        /// Those that did not run.
        skipped: Vec<Skip>,
    },
    /// The check could not be made here.
    Skipped(String),
}

impl From<Report> for CheckResult {
    fn from(Report { passed, remembered, problems, skipped }: Report) -> Self {
        Self::Tested { passed: passed.len(), remembered, problems, skipped }
    }
}

impl From<Outcome> for CheckResult {
    fn from(Outcome { passed, remembered, problems, skipped }: Outcome) -> Self {
        let skipped =
            skipped.into_iter().map(|it| Skip { test: it.file, reason: it.what }).collect();
        Self::Tested { passed, remembered, problems, skipped }
    }
}

impl CheckResult {
    /// Returns what the check found wrong. Panics if it was skipped.
    pub fn problems(self) -> Vec<Problem> {
        match self {
            Self::Checked(problems)
            | Self::Counted(_, problems)
            | Self::Tested { problems, .. } => problems,
            Self::Skipped(why) => panic!("skipped: {why}"),
        }
    }
}

/// Numbers of tests and snippets.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Tally {
    passed: usize,
    failed: usize,
    skipped: usize,
    remembered: usize,
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} passed, {} failed", self.passed, self.failed)?;
        if self.skipped > 0 {
            write!(f, ", {} skipped", self.skipped)?;
        }
        if self.remembered > 0 {
            write!(f, ", {} remembered", self.remembered)?;
        }
        Ok(())
    }
}

/// Sums up the results of all checks.
#[derive(Default)]
pub struct Summary {
    tests: Tally,
    /// The checks other than tests and snippets that failed.
    failed: Vec<String>,
    /// The checks that could not be made.
    skipped: Vec<String>,
}

impl Summary {
    /// Makes a check, and prints everything that it found wrong and then its line.
    pub fn add<E: fmt::Display>(
        &mut self,
        name: &str,
        check: impl FnOnce() -> Result<CheckResult, E>,
    ) {
        let start = Instant::now();
        let failure = |error| CheckResult::Checked(vec![Problem::new(name, format!("{error:#}"))]);
        let progress = Progress::new(name, 0);
        let lines = self.record(name, check().unwrap_or_else(failure));
        drop(progress);
        println!("{lines} ({:.1} s)", start.elapsed().as_secs_f64());
    }

    /// Adds a result to the sums, and returns its lines.
    fn record(&mut self, name: &str, result: CheckResult) -> String {
        let (numbers, problems) = match result {
            CheckResult::Skipped(why) => {
                self.skipped.push(name.to_owned());
                return format!("skipped {name}: {why}");
            }
            CheckResult::Counted(0, problems) if problems.is_empty() => {
                return self.record(name, CheckResult::Skipped("there is nothing to check".into()));
            }
            CheckResult::Tested { passed: 0, remembered: 0, problems, .. }
                if problems.is_empty() =>
            {
                (String::new(), vec![Problem::new(name, "not a single one has run")])
            }
            CheckResult::Tested { passed, remembered, problems, skipped } => {
                let tally =
                    Tally { passed, failed: problems.len(), skipped: skipped.len(), remembered };
                self.tests.remembered += tally.remembered;
                self.tests.passed += tally.passed;
                self.tests.failed += tally.failed;
                self.tests.skipped += tally.skipped;
                let skips =
                    skipped.iter().map(|it| format!("skipped {}: {}\n", it.test, it.reason));
                return skips.collect::<String>() + &lines(name, &format!(": {tally}"), &problems);
            }
            CheckResult::Counted(right, problems) => (format!(": {right} right"), problems),
            CheckResult::Checked(problems) => (String::new(), problems),
        };
        if !problems.is_empty() {
            self.failed.push(name.to_owned());
        }
        lines(name, &numbers, &problems)
    }

    /// Prints the closing line, and fails if a check did.
    pub fn end(self) -> Result<()> {
        if self.tests.remembered > 0 {
            println!(
                "remembered: tests that have passed with the same inputs. {FRESH}=1 runs them again."
            );
        }
        println!("{}", self.closing_line());
        if self.tests.failed == 0 && self.failed.is_empty() {
            Ok(())
        } else {
            Err(site::command::Reported.into())
        }
    }

    /// Counts tests and snippets, and names the other checks that did not pass. `.ci/run` reads this line.
    fn closing_line(&self) -> String {
        let mut parts = Vec::new();
        if self.tests != Tally::default() {
            parts.push(self.tests.to_string());
        }
        for (what, names) in [("FAILED", &self.failed), ("not checked", &self.skipped)] {
            if !names.is_empty() {
                parts.push(format!("{what}: {}", names.join(", ")));
            }
        }
        if parts.is_empty() { "no problem found".to_owned() } else { parts.join("; ") }
    }
}

fn lines(name: &str, numbers: &str, problems: &[Problem]) -> String {
    let word = if problems.is_empty() { "ok     " } else { "FAILED " };
    let problems = problems.iter().map(|problem| format!("{problem}\n"));
    problems.collect::<String>() + &format!("{word} {name}{numbers}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use CheckResult::{Checked, Counted, Skipped, Tested};

    /// Returns the closing line, and whether the command succeeds.
    fn closing<const N: usize>(results: [(&str, CheckResult); N]) -> (String, bool) {
        let mut summary = Summary::default();
        results.into_iter().for_each(|(name, result)| drop(summary.record(name, result)));
        (summary.closing_line(), summary.end().is_ok())
    }

    fn tested(passed: usize, failed: usize, skipped: usize) -> CheckResult {
        let skip = Skip { test: "t".into(), reason: "why".into() };
        Tested { passed, remembered: 0, problems: wrong(failed), skipped: vec![skip; skipped] }
    }

    fn wrong(number: usize) -> Vec<Problem> {
        (0..number).map(|_| Problem::new("file", "wrong")).collect()
    }

    #[test]
    fn only_tests_and_snippets_are_counted() {
        let links = ("links", Counted(500, Vec::new()));
        let results = [links, ("snippets", tested(2, 0, 0)), ("tests", tested(3, 0, 1))];
        assert_eq!(closing(results), ("5 passed, 0 failed, 1 skipped".into(), true));
        assert_eq!(closing([("tests", tested(3, 2, 0))]), ("3 passed, 2 failed".into(), false));
        assert_eq!(closing([("tidy", Checked(Vec::new()))]), ("no problem found".into(), true));
    }

    #[test]
    fn remembered_passes_are_counted_apart() {
        let remembered = Outcome { remembered: 4, ..Outcome::default() }.into();
        let results = [("snippets", remembered), ("tests", tested(3, 0, 1))];
        assert_eq!(closing(results), ("3 passed, 0 failed, 1 skipped, 4 remembered".into(), true));
    }

    #[test]
    fn another_check_that_fails_is_named_and_fails_the_command() {
        let results = [("links", Counted(500, wrong(2))), ("tests", tested(3, 0, 0))];
        assert_eq!(closing(results), ("3 passed, 0 failed; FAILED: links".into(), false));
    }

    #[test]
    fn a_check_that_has_looked_at_nothing_does_not_pass() {
        assert_eq!(closing([("tests", tested(0, 0, 4))]), ("FAILED: tests".into(), false));
        let results = [("links", Counted(0, Vec::new())), ("browser", Skipped("none".into()))];
        assert_eq!(closing(results), ("not checked: links, browser".into(), true));
    }
}
