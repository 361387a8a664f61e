//! The result of a check that may give up.

use crate::{Verdict, Violation};

/// The verdict on one guarantee in one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The run keeps it.
    Holds,
    /// The run breaks it.
    Broken(Violation),
    /// The check has used up its budget, as this text explains. This is neither a failure nor a pass.
    Undecided(String),
    /// The guarantee does not apply to the run, for this reason.
    Excused(&'static str),
}

impl From<Verdict> for Outcome {
    fn from(verdict: Verdict) -> Self {
        match verdict {
            Ok(()) => Outcome::Holds,
            Err(violation) => Outcome::Broken(violation),
        }
    }
}

impl Outcome {
    /// Returns whether the guarantee holds.
    pub fn is_ok(&self) -> bool {
        matches!(self, Outcome::Holds)
    }

    /// Returns whether the guarantee is broken.
    pub fn is_broken(&self) -> bool {
        matches!(self, Outcome::Broken(_))
    }

    /// Returns whether the check has given up.
    pub fn is_undecided(&self) -> bool {
        matches!(self, Outcome::Undecided(_))
    }

    /// Returns the violation, if the guarantee is broken.
    pub fn violation(self) -> Option<Violation> {
        if let Outcome::Broken(violation) = self { Some(violation) } else { None }
    }
}
