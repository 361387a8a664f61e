//! Tries an algorithm in a few kinds of runs, and reports which guarantees hold. This is what *Edit and run* prints.
//!
//! The Rust Playground compiles a harness from source at every Run, and it has seconds for that. So a harness neither
//! searches nor shrinks, and it puts the algorithm on an [ideal] service in place of a stack of other algorithms.
//!
//! ```
//! use algorithms::link::Fifo;
//! use contract::layer::MILLIS;
//! use contract::layer::names::{A, B};
//! use contract::service::SendTo;
//! use harness::{Harness, Setup, ideal};
//!
//! let send = |msg: &str| (MILLIS, A, SendTo { to: B, msg: msg.to_string() });
//! Harness::new("FIFO link")
//!     .guarantees(scenarios::links::fifo_guarantees())
//!     .runs(10, "A sends two words to B", move |seed| {
//!         Setup::over(ideal::reliable_link(), seed, vec![Fifo::new(2); 2])
//!             .with_requests(vec![send("alfa"), send("bravo")])
//!     })
//!     .check();
//! ```

#![cfg_attr(no_sources, doc(html_no_source))]

mod events;
mod excerpt;
pub mod ideal;
mod printed;
mod report;
mod setup;

use contract::layer::{IndicationOf, RequestOf, SECONDS, Time};
use properties::{Kind, Verdict, Violation};
use scenarios::Property;
use simulator::erased::ServiceTerms;
use simulator::{Node, Trace};

pub use events::{Event, Events, Interface};
pub use printed::print_line;
pub use report::Report;
use report::{Failure, Finding, Tried};
pub use setup::{Setup, Workload};

/// How much longer a run goes on if a liveness guarantee is not yet met, so that a slow design does not fail.
const GRACE: Time = 30 * SECONDS;

/// A function that checks one guarantee of the service `S`.
type Check<S> = Box<dyn Fn(&Trace<ServiceTerms<S>>) -> Verdict>;

/// A kind of run.
struct Runs<N: Node> {
    count: u64,
    about: &'static str,
    setup: Box<dyn Fn(u64) -> Setup<N>>,
}

/// The guarantees of an algorithm whose nodes have the type `N`, and the runs in which to try them.
#[must_use = "a harness does nothing until `check` is called"]
pub struct Harness<N: Node> {
    /// One check for each of the report's findings.
    checks: Vec<Check<N::Implements>>,
    runs: Vec<Runs<N>>,
    report: Report,
}

impl<N: Node> Harness<N> {
    /// Creates a harness without guarantees or runs.
    pub fn new(title: &'static str) -> Self {
        Harness { checks: Vec::new(), runs: Vec::new(), report: Report::new(title) }
    }

    /// Adds the guarantees of one of the course's scenarios.
    pub fn guarantees(mut self, properties: Vec<Property<N::Implements>>) -> Self {
        for Property { promise, check } in properties {
            self = self.guarantee(promise.kind, promise.says, Box::new(check));
        }
        self
    }

    /// Adds a guarantee that nothing bad ever happens. `says` states it in a sentence. `holds` gets all events of a run,
    /// or of its beginning, and must find a violation anywhere among them.
    pub fn safety(
        self,
        says: &'static str,
        holds: impl Fn(&Events<RequestOf<N>, IndicationOf<N>>) -> Result<(), String> + 'static,
    ) -> Self {
        let kind = Kind::Safety;
        self.guarantee(kind, says, Box::new(move |trace| Events::of(trace).verdict(kind, &holds)))
    }

    /// Adds a guarantee that must hold when a run has ended. `says` states it in a sentence.
    pub fn liveness(
        self,
        says: &'static str,
        holds: impl Fn(&Events<RequestOf<N>, IndicationOf<N>>) -> Result<(), String> + 'static,
    ) -> Self {
        let kind = Kind::Liveness;
        self.guarantee(kind, says, Box::new(move |trace| Events::of(trace).verdict(kind, &holds)))
    }

    /// Adds a guarantee that is checked on the whole trace, with its packets, timers and facts.
    pub fn guarantee(
        mut self,
        kind: Kind,
        says: &'static str,
        check: Check<N::Implements>,
    ) -> Self {
        self.checks.push(check);
        self.report.findings.push(Finding { kind, says, failure: None });
        self
    }

    /// Adds `count` runs, which `about` describes. `setup` gets the seeds from 0 on.
    ///
    /// The report shows the shortest failing run of the first kind that has one, so small runs should come first.
    pub fn runs(
        mut self,
        count: u64,
        about: &'static str,
        setup: impl Fn(u64) -> Setup<N> + 'static,
    ) -> Self {
        self.runs.push(Runs { count, about, setup: Box::new(setup) });
        self
    }

    /// Plays the runs and prints the report. Ends the program with the status 1 unless every guarantee holds.
    #[track_caller]
    pub fn check(self) {
        let report = self.report();
        print_line(format!("{report}"));
        if !report.holds() {
            std::process::exit(1);
        }
    }

    /// Plays the runs, up to the first one that cannot be finished.
    ///
    /// # Panics
    ///
    /// If there is no guarantee or no run, because such a harness would check nothing.
    #[track_caller]
    pub fn report(mut self) -> Report {
        assert!(!self.checks.is_empty(), "this harness has no guarantee to check");
        for Runs { count, about, setup } in &std::mem::take(&mut self.runs) {
            let mut seed = 0;
            while seed < *count && self.report.stopped.is_none() {
                let mut setup = setup(seed);
                if let Err(explanation) = self.judge(&mut setup, seed) {
                    let violation = Violation { explanation, records: Vec::new() };
                    self.report.stopped = Some(self.failure(&setup, seed, violation));
                }
                if self.report.printed.is_empty() && !setup.printed.is_empty() {
                    self.report.printed = excerpt::printing(setup.trace(), &setup.printed);
                }
                seed += 1;
            }
            if seed > 0 {
                self.report.tried.push(Tried { count: seed, about });
            }
        }
        assert!(!self.report.tried.is_empty(), "this harness has no run to try");
        self.report
    }

    /// Plays one run, and notes the guarantees that it breaks. Fails if the run cannot be finished.
    fn judge(&mut self, setup: &mut Setup<N>, seed: u64) -> Result<(), String> {
        let mut end = setup.play(0);
        let mut trace = setup.trace().erased_below();
        let mut has_had_grace = false;
        for kind in [Kind::Liveness, Kind::Safety] {
            for index in 0..self.checks.len() {
                let finding = &self.report.findings[index];
                if finding.kind != kind || !finding.wants(self.report.tried.len(), &trace) {
                    continue;
                }
                let mut verdict = self.checks[index](&trace);
                if verdict.is_err() && kind == Kind::Liveness && end.is_ok() && !has_had_grace {
                    (end, has_had_grace) = (setup.play(GRACE), true);
                    trace = setup.trace().erased_below();
                    verdict = self.checks[index](&trace);
                }
                if let Err(violation) = verdict
                    && (kind == Kind::Safety || end.is_ok())
                {
                    self.report.findings[index].failure =
                        Some(self.failure(setup, seed, violation));
                }
            }
        }
        end
    }

    fn failure(&self, setup: &Setup<N>, seed: u64, violation: Violation) -> Failure {
        Failure {
            runs: self.report.tried.len(),
            seed,
            length: setup.trace().records.len(),
            events: excerpt::events(setup.trace(), &violation.records, &setup.printed),
            states: setup.states(),
            explanation: violation.explanation,
        }
    }
}
