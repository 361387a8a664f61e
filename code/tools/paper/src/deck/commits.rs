//! Asks git when the lines of a page were last changed.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::process::Command;

/// The history of the pages in one folder.
pub(super) struct Commits {
    src: PathBuf,
    /// A shallow clone gives all old lines the date of its first commit, which is later in each
    /// such clone.
    is_complete: OnceCell<bool>,
    /// The time of each line of a page. One that is not committed has none.
    pages: BTreeMap<String, Vec<Option<i64>>>,
}

impl Commits {
    pub(super) fn of(src: PathBuf) -> Self {
        Self { src, is_complete: OnceCell::new(), pages: BTreeMap::new() }
    }

    /// Returns the time of the last commit to these lines, if git has all of them.
    pub(super) fn latest(&mut self, page: &str, lines: RangeInclusive<usize>) -> Option<i64> {
        if !self.pages.contains_key(page) {
            self.pages.insert(page.to_owned(), self.blame(page).unwrap_or_default());
        }
        let times = self.pages[page].get(lines.start() - 1..*lines.end())?;
        times.iter().try_fold(0, |latest, time| Some(latest.max((*time)?)))
    }

    fn blame(&self, page: &str) -> Option<Vec<Option<i64>>> {
        let is_complete = || {
            self.git(&["rev-parse", "--is-shallow-repository"])
                .is_some_and(|it| it.trim() == "false")
        };
        self.is_complete.get_or_init(is_complete).then_some(())?;
        // Moving or indenting a card does not change it, and neither does a rebase, which keeps the
        // author's time.
        let blame = self.git(&["blame", "-M", "-w", "--line-porcelain", "--", page])?;
        let (mut times, mut is_committed) = (Vec::new(), true);
        for line in blame.lines() {
            if let Some(mail) = line.strip_prefix("author-mail ") {
                is_committed = mail != "<not.committed.yet>";
            } else if let Some(time) = line.strip_prefix("author-time ") {
                times.push(time.parse().ok().filter(|_| is_committed));
            }
        }
        Some(times)
    }

    fn git(&self, arguments: &[&str]) -> Option<String> {
        let mut git = Command::new("git");
        shell::output_of(git.current_dir(&self.src).env_remove("GIT_DIR").args(arguments)).ok()
    }
}
