//! Names of the first release, which are deprecated.

use crate::run_verdict::Rules;
use crate::{ActiveMutant, Guarantee, Run, Scenario, scenarios};

/// The old name of [`Scenario`].
#[deprecated(note = "renamed to `Scenario`")]
pub type Subject = Scenario;
/// The old name of [`Guarantee`].
#[deprecated(note = "renamed to `Guarantee`")]
pub type Promise = Guarantee;
/// The old name of [`ActiveMutant`].
#[deprecated(note = "renamed to `ActiveMutant`")]
pub type Part = ActiveMutant;
/// The old name of [`scenarios`].
#[deprecated(note = "renamed to `scenarios`")]
pub fn subjects() -> Vec<Scenario> {
    scenarios()
}

impl Scenario {
    /// The old name of [`Scenario::with_mutant`].
    #[doc(hidden)]
    pub fn with_part(self, mutant: ActiveMutant) -> Self {
        self.with_mutant(mutant)
    }
}

impl Run {
    /// The old name of [`Run::permanently_broken`].
    #[doc(hidden)]
    pub fn broken_for_good(&self, scenario: &Scenario) -> Result<Vec<&'static str>, String> {
        self.broken_by(scenario, Rules::WithoutExcuses)
    }
}
