//! The steps in which the design of a practice problem is graded. Its guarantees and its runs are in `code/problems`.

use crate::python::PROBLEMS;
use crate::{Judged, Runs, Step, Template, step};
use std::sync::LazyLock;

const CALM: Step = step(
    "works without faults",
    "The guarantees hold if every message arrives soon, and no node fails.",
    (Runs::Calm, Judged::All),
    &[],
    "",
);
const LOSSY: Step = step(
    "survives the network",
    "The guarantees hold if messages are late or overtake each other, and if they are lost or duplicated, or clocks drift, where the problem allows that.",
    (Runs::Lossy, Judged::All),
    &[],
    "",
);
const CUT: Step = step(
    "survives outages",
    "The guarantees hold if nodes pause or cannot be reached for a while.",
    (Runs::Cut, Judged::All),
    &[],
    "",
);
const CRASHES: Step = step(
    "survives crashes",
    "The guarantees hold if nodes crash, also between two effects of a handler.",
    (Runs::Crashes, Judged::All),
    &[],
    "",
);
const SEARCH: Step = step(
    "whatever happens",
    "The guarantees hold in many variants of a short run, and when a search aims faults at the nodes.",
    (Runs::Changes(100), Judged::All),
    &[],
    "",
);

/// The problems in which no node crashes.
const WITHOUT_CRASHES: [&str; 2] = ["box-office", "depot-log"];

static TEMPLATES: LazyLock<[Template; 8]> = LazyLock::new(|| {
    PROBLEMS.map(|(name, title, page)| Template {
        name,
        scenario: name,
        title,
        page,
        sources: &[],
        service: None,
        bodies: &[],
        steps: if WITHOUT_CRASHES.contains(&name) {
            &[CALM, LOSSY, CUT, SEARCH]
        } else {
            &[CALM, LOSSY, CUT, CRASHES, SEARCH]
        },
        seeds: 80,
    })
});

impl Template {
    /// Returns the template of the practice problem with this name. It has no worked solution.
    #[doc(hidden)]
    pub fn of_problem(name: &str) -> Option<&'static Template> {
        TEMPLATES.iter().find(|template| template.name == name)
    }

    /// Returns what its question requires and no run can show.
    #[doc(hidden)]
    pub fn unchecked(&self) -> Option<&'static str> {
        Some(match self.name {
            "box-office" => "that your design is a state-based CRDT",
            "prices" => {
                "that a lease lasts exactly `lease`, or how you have derived the server's allowance"
            }
            "depot-log" => "the limit on a tablet's state: no notes, and only a few integers",
            "bike-key" => {
                "the limit on a phone's storage: a bounded number of values for each other phone"
            }
            _ => return None,
        })
    }

    /// Returns the class of the worst faults that its steps have.
    #[doc(hidden)]
    pub fn worst_faults(&self) -> Runs {
        let classes = self.steps.iter().map(|it| it.runs);
        classes.filter(|it| *it <= Runs::Crashes).max().unwrap_or(Runs::Calm)
    }
}
