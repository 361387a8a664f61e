//! What a single guarantee assumes of a run, and whether a run obliges the nodes to keep it.

use crate::AnyWorld;
use properties::Kind;
use simulator::What;

/// A condition under which a guarantee has to hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Premise {
    /// No node crashes.
    NoCrash,
    /// The generator crashes no node. A crash that a menu names does not excuse the run.
    NoDrawnCrash,
    /// The faults are those of a menu, at its rates and times, and not the generator's.
    NamedFaults,
    /// Nothing goes wrong.
    NoFaults,
    /// The seed draws timers and choices. If all are as short as they may be, nodes can stand in each other's way for ever.
    FairTimers,
    /// No reader has changed the timing by hand. The check recognises all other faults in the trace.
    UsualTiming,
}

/// The facts about a run that decide which guarantees apply to it.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct Circumstances {
    /// Whether the generator has drawn its faults.
    pub is_drawn: bool,
    /// Whether a node crashes.
    pub has_crash: bool,
    /// Whether anything goes wrong.
    pub has_faults: bool,
    /// Whether its script fixes all timers and choices.
    pub is_calm: bool,
    /// Whether a reader has changed its timing.
    pub is_retimed: bool,
    /// The assumption of the model that safety needs and the run violates. A search may be asked to go beyond the model,
    /// and then leaves this out.
    pub against_safety: Option<&'static str>,
    /// The same for liveness.
    pub against_liveness: Option<&'static str>,
}

impl Circumstances {
    /// Returns the reason why a guarantee of this kind and with this premise does not apply, as a clause that follows
    /// "because". A verdict excuses a run in no other way, although a check may itself allow for faults.
    pub fn excuse(self, kind: Kind, premise: Option<Premise>) -> Option<&'static str> {
        let of_model =
            if kind == Kind::Safety { self.against_safety } else { self.against_liveness };
        match premise {
            Some(premise) if of_model.is_none() => premise.unmet_in(self),
            _ => of_model,
        }
    }

    /// Corrects the circumstances by the trace of a world, because a planned crash may never strike.
    #[doc(hidden)]
    #[must_use]
    pub fn as_played(mut self, world: &mut dyn AnyWorld) -> Self {
        if let Some(trace) = world.simulator().and_then(|it| it.trace.as_ref()) {
            self.has_crash = trace.records.iter().any(|it| matches!(it.what, What::Crash { .. }));
        }
        self
    }

    /// Returns the circumstances of a run that may have been shrunk. Shrinking makes every run calm, so that is no excuse.
    #[doc(hidden)]
    #[must_use]
    pub fn of_shrunk_run(self) -> Self {
        Circumstances { is_calm: false, ..self }
    }

    /// Returns the circumstances of a run whose faults a search has chosen without regard for progress.
    #[doc(hidden)]
    #[must_use]
    pub fn for_safety_alone(self) -> Self {
        let reason = "the search that has found this run judges only safety";
        Circumstances { against_liveness: Some(reason), ..self }
    }
}

impl Premise {
    /// Returns the reason why the premise is not met, as a clause that follows "because".
    pub fn unmet_in(self, run: Circumstances) -> Option<&'static str> {
        match self {
            Premise::NoCrash if run.has_crash => Some("a node crashes"),
            Premise::NoDrawnCrash if run.has_crash && run.is_drawn => Some("a node crashes"),
            Premise::NamedFaults if run.is_drawn => {
                Some("the faults go beyond those that are named")
            }
            Premise::NoFaults if run.has_faults => Some("something goes wrong"),
            Premise::FairTimers if run.is_calm => Some(
                "the timers and random choices of this run are fixed, and progress needs fair ones",
            ),
            Premise::NoFaults | Premise::UsualTiming if run.is_retimed => {
                Some("the timing was changed by hand")
            }
            _ => None,
        }
    }
}
