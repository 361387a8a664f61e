//! Tries an algorithm in a few kinds of runs, and reports which guarantees hold. This is what *Edit and run* shows.
//!
//! The Rust Playground compiles a harness from source at every Run, and it has seconds for that. So a harness neither
//! searches nor shrinks, and it puts the algorithm on an [ideal] service in place of a stack of other algorithms.
//!
//! ```
//! use distsys::link::Fifo;
//! use distsys::layer::MILLIS;
//! use distsys::layer::names::{A, B};
//! use distsys::service::SendTo;
//! use distsys::harness::{Harness, Setup, ideal};
//!
//! let send = |msg: &str| (MILLIS, A, SendTo { to: B, msg: msg.to_string() });
//! let nodes = |n, seed| Setup::over(ideal::reliable_link(), seed, vec![Fifo::new(n); n as usize]);
//! Harness::of(distsys::scenarios::definitions::fifo_link())
//!     .runs(10, "A sends two words to B", move |seed| {
//!         nodes(2, seed).with_requests(vec![send("alfa"), send("bravo")])
//!     })
//!     .drawn_runs(20, nodes)
//!     .check();
//! ```

#![cfg_attr(no_sources, doc(html_no_source))]

mod accident;
mod data;
mod defined;
mod events;
mod excerpt;
pub mod ideal;
mod journal;
mod judge;
mod page;
mod play;
mod printed;
mod progress;
mod report;
mod setup;
mod text;
mod watchdog;
mod words;

use contract::layer::{IndicationOf, RequestOf};
use properties::Kind;
use properties::outcome::Outcome;
use scenarios::{Definition, Guarantee, Property};
use simulator::erased::ServiceTerms;
use simulator::{Node, Text, Trace};

pub use events::{Event, Events, Interface};
pub use page::run_for_page;
pub use printed::{print_line, print_text};
use progress::{Progress, progress, take_turn};
use report::Finding;
pub use report::Report;
pub use setup::{Setup, Workload};

/// Whether [`Harness::check`] can print text. The bundles of editors turn this off, which saves time in the compiler.
const CHECK_PRINTS_TEXT: bool = true;

/// The exit status of a program that was given an argument.
const WRONG_USAGE: i32 = 2;

/// A function that checks one guarantee of the service `S`.
type Check<S, T = Outcome> = Box<dyn Fn(&Trace<ServiceTerms<S>>) -> T>;

/// A kind of run.
struct Runs<N: Node> {
    count: u64,
    about: &'static str,
    setup: Box<dyn Fn(u64) -> Setup<N>>,
    /// For runs with hand-set times: returns whether the situation that `about` describes has arisen.
    arises: Option<fn(&Trace<Text>) -> bool>,
}

/// The guarantees of an algorithm whose nodes have the type `N`, and the runs in which to try them.
#[must_use = "a harness does nothing until `check` is called"]
pub struct Harness<N: Node> {
    /// One check for each of the report's findings.
    checks: Vec<Check<N::Implements>>,
    /// The guarantees that scenarios have contributed.
    known: Vec<Guarantee>,
    /// The workload and the faults of its drawn runs, if it was made from a definition.
    definition: Option<Definition<N::Implements>>,
    runs: Vec<Runs<N>>,
    report: Report,
}

impl<N: Node> Harness<N> {
    /// Creates a harness without guarantees or runs.
    pub fn new(title: &'static str) -> Self {
        Harness {
            checks: Vec::new(),
            known: Vec::new(),
            definition: None,
            runs: Vec::new(),
            report: Report::new(title),
        }
    }

    /// Names the course's scenario of this algorithm. A page draws the runs with its labels, and `cargo book serve` judges
    /// an edit in it.
    pub fn scenario(mut self, name: &'static str) -> Self {
        self.report.scenario = Some(name);
        self
    }

    /// Adds the guarantees of one of the course's scenarios, except those that it has from another.
    pub fn guarantees(mut self, properties: Vec<Property<N::Implements>>) -> Self {
        for Property { promise, check } in properties {
            if !self.known.contains(&promise) {
                self.known.push(promise);
                self = self.guarantee(promise.kind, promise.says, Box::new(check));
            }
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
    pub fn guarantee<T: Into<Outcome> + 'static>(
        mut self,
        kind: Kind,
        says: &'static str,
        check: Check<N::Implements, T>,
    ) -> Self {
        self.checks.push(Box::new(move |trace| check(trace).into()));
        self.report.findings.push(Finding {
            kind,
            says,
            premise: None,
            is_checked: false,
            undecided: 0,
            failure: None,
        });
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
        self.runs.push(Runs { count, about, setup: Box::new(setup), arises: None });
        self
    }

    /// Like [`Harness::runs`], but the fault generator adds [whatever the model allows](Setup::with_any_faults).
    pub fn runs_with_any_faults(
        self,
        count: u64,
        setup: impl Fn(u64) -> Setup<N> + 'static,
    ) -> Self {
        self.runs(count, "any faults that the model allows, drawn at random", move |seed| {
            setup(seed).with_any_faults()
        })
    }

    /// Like [`Harness::runs`], for runs whose times are set by hand to bring about a situation. With other timeouts or
    /// messages they take another course, which may be unfair. So they judge only safety, and the report lists only
    /// those in whose trace the situation `arises`.
    pub fn scripted(
        mut self,
        count: u64,
        about: &'static str,
        setup: impl Fn(u64) -> Setup<N> + 'static,
        arises: fn(&Trace<Text>) -> bool,
    ) -> Self {
        self.runs.push(Runs { count, about, setup: Box::new(setup), arises: Some(arises) });
        self
    }

    /// Plays the runs and prints the report, even if a handler never returns. Ends the program with the status 1 unless
    /// every guarantee holds, and with the status 2 if it was given an argument, because these runs have no options.
    #[track_caller]
    pub fn check(self) {
        refuse_arguments();
        let _turn = take_turn();
        watchdog::start();
        self.play_all();
        conclude(&mut progress());
    }

    /// Plays the runs, up to the first one that cannot be finished.
    ///
    /// # Panics
    ///
    /// If there is no guarantee or no run, because such a harness would check nothing.
    #[track_caller]
    pub fn report(self) -> Report {
        let _turn = take_turn();
        self.play_all();
        progress().take_report()
    }

    #[track_caller]
    fn play_all(self) {
        assert!(!self.checks.is_empty(), "this harness has no guarantee to check");
        progress().report = self.report;
        let mut has_run = false;
        for kind in 0..self.runs.len() {
            let (runs, mut seed) = (&self.runs[kind], 0);
            while seed < runs.count && progress().admits(seed, runs.about) {
                judge::judge(&self.checks, runs, kind, seed);
                (seed, has_run) = (seed + 1, true);
            }
        }
        assert!(has_run, "this harness has no run to try");
    }
}

/// Ends the program if it was given an argument. Its verdict would otherwise pass for that of the runs that were asked for.
fn refuse_arguments() {
    // A test has a thread of its own, and its arguments are those of the test runner.
    if std::thread::current().name() != Some("main") {
        return;
    }
    let Some(argument) = std::env::args_os().nth(1) else { return };
    std::eprintln!(
        "error: unexpected argument {argument:?}. This program only plays the quick runs, and has no options.\n\
         An `Algorithm` has options if its file imports `notebook::prelude::*` in place of `distsys::prelude::*`."
    );
    std::process::exit(WRONG_USAGE);
}

/// Prints the report of the current harness, and ends the program unless every guarantee holds.
fn conclude(progress: &mut Progress) {
    let report = progress.take_report();
    if CHECK_PRINTS_TEXT && progress.page.is_none() {
        std::println!("{report}");
    } else {
        let verdict = report.to_verdict(progress.verdict_bytes);
        progress.verdict_bytes += verdict.len();
        // The program may have printed half a line.
        std::println!("\n@verdict {verdict}");
    }
    if !report.holds() {
        std::process::exit(1);
    }
}
