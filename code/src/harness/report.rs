//! The result of a harness, and its text.

use properties::Kind;
use simulator::trace::{Terms, Trace};
use std::fmt;

/// States are shown only if each has at most this many bytes.
const LONGEST_STATE: usize = 320;

/// The verdict on each guarantee, and the runs that were tried.
pub struct Report {
    title: &'static str,
    pub(crate) findings: Vec<Finding>,
    pub(crate) tried: Vec<Tried>,
    /// The run that could not be finished.
    pub(crate) stopped: Option<Failure>,
    /// The first events in which the algorithm has printed something.
    pub(crate) printed: String,
}

/// A guarantee, with the best example of its violation.
pub(crate) struct Finding {
    pub(crate) kind: Kind,
    pub(crate) says: &'static str,
    pub(crate) failure: Option<Failure>,
}

/// A kind of run that was tried.
pub(crate) struct Tried {
    pub(crate) count: u64,
    pub(crate) about: &'static str,
}

/// A run that went wrong.
pub(crate) struct Failure {
    /// The index of its kind among those that were tried.
    pub(crate) runs: usize,
    pub(crate) seed: u64,
    /// The number of records in its trace.
    pub(crate) length: usize,
    pub(crate) explanation: String,
    pub(crate) events: String,
    pub(crate) states: Vec<String>,
}

impl Finding {
    /// Returns whether a run of the kind `runs` could be a better example than the one that is known. One example of a
    /// standstill is enough, because each costs a long run.
    pub(crate) fn wants<V: Terms>(&self, runs: usize, trace: &Trace<V>) -> bool {
        let Some(known) = &self.failure else { return true };
        self.kind == Kind::Safety && known.runs == runs && trace.records.len() < known.length
    }
}

impl Report {
    pub(crate) fn new(title: &'static str) -> Self {
        Report {
            title,
            findings: Vec::new(),
            tried: Vec::new(),
            stopped: None,
            printed: String::new(),
        }
    }

    /// Returns whether every run was finished and kept every guarantee.
    pub fn holds(&self) -> bool {
        self.example().is_none()
    }

    /// Returns the failure whose events are shown: the violation in the simplest kind of run, or else the unfinished run.
    fn example(&self) -> Option<&Failure> {
        let mut best: Option<&Failure> = None;
        for finding in &self.findings {
            match (&finding.failure, best) {
                (Some(failure), Some(other)) if other.runs <= failure.runs => {}
                (Some(failure), _) => best = Some(failure),
                (None, _) => {}
            }
        }
        best.or(self.stopped.as_ref())
    }

    /// Writes why a run went wrong, and its events if it is the example.
    fn explain(&self, f: &mut fmt::Formatter, failure: &Failure, kind: Kind) -> fmt::Result {
        writeln!(f, "        {}", failure.explanation)?;
        if !matches!(self.example(), Some(example) if std::ptr::eq(example, failure)) {
            return Ok(());
        }
        let Failure { seed, events, states, .. } = failure;
        write!(f, "\n  From the run with seed {seed}, of the kind marked * below:\n{events}")?;
        if kind == Kind::Liveness && states.iter().all(|state| state.len() <= LONGEST_STATE) {
            writeln!(f, "  At its end:")?;
            for state in states {
                writeln!(f, "    {state}")?;
            }
        }
        writeln!(f)
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let verdict = match self.stopped {
            _ if self.findings.iter().any(|it| it.failure.is_some()) => "a guarantee is broken",
            Some(_) => "a run could not be finished",
            None => "every guarantee holds in the runs below",
        };
        writeln!(f, "{}: {verdict}.\n", self.title)?;
        for Finding { kind, says, failure } in &self.findings {
            if let Some(failure) = failure {
                writeln!(f, "BROKEN  {says}")?;
                self.explain(f, failure, *kind)?;
            }
        }
        if let Some(failure) = &self.stopped {
            writeln!(f, "STOPPED before all guarantees could be checked")?;
            self.explain(f, failure, Kind::Safety)?;
        }
        for Finding { says, failure, .. } in &self.findings {
            if failure.is_none() && self.stopped.is_none() {
                writeln!(f, "holds   {says}")?;
            }
        }
        writeln!(f, "\nRuns tried:")?;
        for (index, Tried { count, about }) in self.tried.iter().enumerate() {
            let mark =
                if matches!(self.example(), Some(it) if it.runs == index) { '*' } else { ' ' };
            writeln!(f, "{count:>5} {mark} {about}")?;
        }
        if !self.printed.is_empty() {
            write!(f, "\nFrom the first run that printed something:\n{}", self.printed)?;
        }
        Ok(())
    }
}
