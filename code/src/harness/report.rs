//! The result of a harness.

use crate::accident::Accident;
use crate::journal::Journal;
use properties::Kind;
use scenarios::Premise;

/// The verdict on each guarantee, and the runs that were tried.
pub struct Report {
    pub(crate) title: &'static str,
    pub(crate) scenario: Option<&'static str>,
    pub(crate) findings: Vec<Finding>,
    pub(crate) tried: Vec<Tried>,
    /// The number of records in all runs.
    pub(crate) records: usize,
    /// The first kind of runs of which some were left out to save time.
    pub(crate) first_skipped: Option<&'static str>,
    /// Why the last run could not be finished.
    pub(crate) accident: Option<Accident>,
    /// The line and the column of a panic.
    pub(crate) place: Option<(u32, u32)>,
    /// The run that is shown: one with a violation, or else the unfinished one, or else one that passes.
    pub(crate) shown: Journal,
    /// The index of the finding of which that run is the example.
    pub(crate) broken: Option<usize>,
}

/// A guarantee, with the best example of its violation.
pub(crate) struct Finding {
    pub(crate) kind: Kind,
    pub(crate) says: &'static str,
    pub(crate) premise: Option<Premise>,
    /// Whether any run was judged by it, and the number of runs on which its check has given up.
    pub(crate) is_checked: bool,
    pub(crate) undecided: u64,
    pub(crate) failure: Option<Failure>,
}

/// A kind of run that was tried.
pub(crate) struct Tried {
    pub(crate) count: u64,
    pub(crate) about: &'static str,
}

/// A violation in a run.
pub(crate) struct Failure {
    /// The index of the run's kind.
    pub(crate) kind: usize,
    /// The number of records in its trace.
    pub(crate) length: usize,
    pub(crate) explanation: String,
}

impl Finding {
    /// Returns whether a run could be a better example than the one that is known. One example of a standstill is
    /// enough, because each costs a long run.
    pub(crate) fn wants(&self, run: &Journal) -> bool {
        let Some(known) = &self.failure else { return true };
        self.kind == Kind::Safety
            && known.kind == run.kind
            && run.trace.records.len() < known.length
    }
}

impl Report {
    pub(crate) const fn new(title: &'static str) -> Self {
        Report {
            title,
            scenario: None,
            findings: Vec::new(),
            tried: Vec::new(),
            records: 0,
            first_skipped: None,
            accident: None,
            place: None,
            shown: Journal::EMPTY,
            broken: None,
        }
    }

    /// Returns whether every run was finished and kept every guarantee, and most runs could be judged.
    pub fn holds(&self) -> bool {
        self.broken.is_none() && self.accident.is_none() && !self.is_undecided()
    }

    /// Returns whether the check of some guarantee has given up in most runs.
    pub(crate) fn is_undecided(&self) -> bool {
        let mut runs = 0;
        for tried in &self.tried {
            runs += tried.count;
        }
        2 * self.undecided() > runs
    }

    /// Returns the greatest number of runs on which one check has given up.
    pub(crate) fn undecided(&self) -> u64 {
        let mut most = 0;
        for finding in &self.findings {
            most = most.max(finding.undecided);
        }
        most
    }

    /// Returns the sentence about the runs that are undecided, if there are any.
    pub(crate) fn remark_on_undecided(&self) -> Option<String> {
        let runs = self.undecided();
        (runs > 0).then(|| {
            format!("A check has used up its budget in {runs} of the runs, so these show nothing.")
        })
    }

    /// Returns whether the runs support the claim that a guarantee holds.
    pub(crate) fn confirms(&self, finding: &Finding) -> bool {
        finding.is_checked
            && finding.failure.is_none()
            && self.accident.is_none()
            && !self.is_undecided()
    }

    /// Returns whether the run that is shown breaks a guarantee of liveness.
    pub(crate) fn is_standstill(&self) -> bool {
        matches!(self.broken, Some(index) if self.findings[index].kind == Kind::Liveness)
    }

    /// Returns whether a finding is to be blamed at least as much as the other one, if there is one. Safety comes first.
    pub(crate) fn is_blamed_before(&self, index: usize, other: Option<usize>) -> bool {
        let rank = |index: usize| (self.findings[index].kind == Kind::Liveness, index);
        other.is_none_or(|other| rank(index) <= rank(other))
    }

    /// Counts a run, and keeps it if it is the best one to show. `broken` is the finding to blame for it.
    pub(crate) fn add_run(
        &mut self,
        run: Journal,
        broken: Option<usize>,
        accident: Option<Accident>,
    ) {
        self.count(run.about);
        let is_better = match (broken, self.broken) {
            (Some(new), Some(_)) => {
                run.kind == self.shown.kind && self.is_blamed_before(new, self.broken)
            }
            (Some(_), None) => true,
            (None, Some(_)) => false,
            (None, None) => accident.is_some() || tells_more(&run, &self.shown),
        };
        if is_better {
            (self.shown, self.broken) = (run, broken);
        }
        self.accident = accident;
    }

    fn count(&mut self, about: &'static str) {
        for index in 0..self.tried.len() {
            if self.tried[index].about == about {
                self.tried[index].count += 1;
                return;
            }
        }
        self.tried.push(Tried { count: 1, about });
    }
}

/// Compares runs that pass. The best one prints something and is of the simplest kind. Among those, its nodes have
/// the most to remember, as they do when packets are late or lost.
fn tells_more(run: &Journal, earlier: &Journal) -> bool {
    if run.printed.is_empty() != earlier.printed.is_empty() {
        return earlier.printed.is_empty();
    }
    earlier.trace.nodes == 0 || run.kind == earlier.kind && run.state_bytes > earlier.state_bytes
}
