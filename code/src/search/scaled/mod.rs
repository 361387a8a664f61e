//! Runs that take their times and their sizes from the program.
//!
//! The generator decides while a run is played, so it cannot know of a timer that will be set only during an outage. The
//! rules here play a draft of a run, read its trace, and add to the draft. They read no packet, and know no algorithm.

mod clocks;
mod draft;
mod echoes;
mod interruptions;
mod longevity;
mod losses;
mod probe;
mod rewrites;
mod sizes;
mod timers;

use contract::layer::Timing;
use draft::Draft;
use scenarios::{Run, Scenario, drawn};
use simulator::Allowed;

/// A rule by which runs are made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Rule {
    /// Values repeat, writes tie, and transactions conflict at a later key.
    Collisions,
    /// Requests and late packets come just as a timer is due.
    Deadlines,
    /// Timers run as fast as they may, at clocks that are as far ahead as they may be.
    FastClocks,
    /// A node is away for longer than any timer lasts.
    Absence,
    /// A node falls behind by this many requests.
    Backlog(u64),
    /// Nodes restart, every timer expires, and then the old packets arrive again.
    Echoes,
    /// Each set of nodes stays down for ever.
    Losses,
    /// A clock goes back across a restart, and the next packets are lost.
    Rewind,
    /// A node restarts twice in a row, and then the old packets arrive again.
    Relapse,
    /// Old packets arrive again after this many operations.
    Oblivion(u64),
    /// A node's own timer expires in each phase of an operation.
    Phases,
    /// A timer expires late, after a change of the leader that has caused it.
    Succession,
    /// A value is written again after another one, while each request reaches other nodes.
    Rewrites,
    /// Nodes restart several times in a series of this many operations.
    Longevity(u64),
}

/// A backlog that is just beyond the limits that code usually has.
pub const LARGE: u64 = 1_030;
/// The backlog of a search. Some nodes copy their whole history at each request, and a large one would double its time.
/// It is also the number of operations after which old packets return.
pub const MODERATE: u64 = 300;

impl Rule {
    /// The rules of a search, the cheapest first. The grader of a project adds [`Rule::Longevity`].
    pub const ALL: [Rule; 13] = [
        Rule::FastClocks,
        Rule::Collisions,
        Rule::Losses,
        Rule::Deadlines,
        Rule::Echoes,
        Rule::Absence,
        Rule::Rewind,
        Rule::Rewrites,
        Rule::Phases,
        Rule::Relapse,
        Rule::Succession,
        Rule::Oblivion(MODERATE),
        Rule::Backlog(MODERATE),
    ];

    /// Returns the usual number of its runs, which is 0 if it does not apply to a scenario with these faults.
    pub fn runs(self, scenario: &Scenario, allowed: Allowed) -> u64 {
        let is_unbounded = draft::is_unbounded(allowed);
        let (repeats, restarts) =
            (is_unbounded && allowed.duplicates, allowed.recovery && allowed.crashes > 1);
        // The other rules can do without, but these have nothing to do unless they may postpone a request.
        let may_wait = is_unbounded && scenario.has_drawn_workload();
        let may_elect = allowed.timing == Timing::PartiallySynchronous;
        let (applies, runs) = match self {
            Rule::Collisions => (drawn::has_collisions(scenario), 30),
            Rule::Deadlines => (is_unbounded, 16),
            Rule::FastClocks => (allowed.drift_ppm > 0, 4),
            Rule::Absence => (is_unbounded && allowed.pauses, 24),
            Rule::Backlog(size) => (size > 0 && is_unbounded && drawn::has_backlog(scenario), 1),
            Rule::Echoes => (repeats, 8),
            Rule::Losses => (true, losses::all(scenario, allowed).len() as u64),
            Rule::Rewind => (allowed.clock_steps && restarts, 12),
            Rule::Relapse => (repeats && restarts, 28),
            Rule::Oblivion(size) => (size > 0 && repeats && drawn::has_series(scenario), 1),
            Rule::Phases => (may_wait, 12),
            Rule::Succession => {
                (may_wait && may_elect && allowed.cuts && allowed.pauses && restarts, 8)
            }
            Rule::Rewrites => (is_unbounded && allowed.cuts && drawn::has_rewrites(scenario), 40),
            Rule::Longevity(size) => {
                (size > 0 && is_unbounded && restarts && drawn::has_series(scenario), 2)
            }
        };
        if applies { runs } else { 0 }
    }

    /// Makes the run with this number from one of the `bases`. `allow` returns the faults that a workload may get, and
    /// `on_run` gets each draft before it is played, in case a handler never returns.
    pub fn run(
        self,
        (scenario, bases): (&Scenario, &[Run]),
        number: u64,
        allow: &dyn Fn(&Run) -> Allowed,
        on_run: &mut dyn FnMut(&Run),
    ) -> Result<Run, String> {
        let source = Source { scenario, bases, number, allow };
        match self {
            Rule::Collisions => sizes::collisions(&source, on_run),
            Rule::Deadlines => timers::deadlines(Draft::new(&source, &source.any(), on_run)?),
            Rule::FastClocks => Ok(clocks::fast(Draft::new(&source, &source.any(), on_run)?)),
            Rule::Absence => timers::absence(Draft::new(&source, &source.any(), on_run)?),
            Rule::Backlog(size) => sizes::backlog(&source, size, on_run),
            Rule::Echoes => echoes::echoes(Draft::new(&source, &source.any(), on_run)?),
            Rule::Losses => losses::run(&source, on_run),
            Rule::Rewind => clocks::rewind(Draft::new(&source, &source.any(), on_run)?),
            Rule::Relapse => echoes::relapse(Draft::new(&source, &source.any(), on_run)?),
            Rule::Oblivion(size) => echoes::oblivion(&source, size, on_run),
            Rule::Phases => {
                interruptions::phases(Draft::new(&source, &source.any(), on_run)?, number)
            }
            Rule::Succession => {
                interruptions::succession(Draft::new(&source, &source.any(), on_run)?)
            }
            Rule::Rewrites => rewrites::run(&source, on_run),
            Rule::Longevity(size) => longevity::restarts(&source, size, on_run),
        }
    }
}

/// What one run is made from.
struct Source<'a> {
    scenario: &'a Scenario,
    bases: &'a [Run],
    number: u64,
    allow: &'a dyn Fn(&Run) -> Allowed,
}

impl Source<'_> {
    /// Keeps the seeds apart from those of the generator, whose workloads have been tried already.
    const FIRST_SEED: u64 = 1 << 24;

    /// Returns a base with the usual number of nodes, and with a drawn workload if the scenario has one.
    fn any(&self) -> Run {
        let seed = Self::FIRST_SEED + self.number;
        let mut run = crate::drawn_workload(self.scenario, self.bases, seed);
        if self.is_sized_freely() {
            run = self.among(run, usual_nodes(self.scenario));
        }
        if self.scenario.has_drawn_workload() { run.with(drawn::SEED, seed) } else { run }
    }

    /// Returns whether the workload suits any number of nodes that the scenario allows.
    fn is_sized_freely(&self) -> bool {
        let is_given = self.bases.iter().any(|base| base.parameters.contains_key("nodes"));
        is_sized_freely(self.scenario) && !(is_given && self.scenario.setting().named.is_some())
    }

    fn among(&self, run: Run, nodes: u32) -> Run {
        run.with("nodes", nodes.into()).without_defaults(self.scenario)
    }
}

fn is_sized_freely(scenario: &Scenario) -> bool {
    scenario.has_drawn_workload() || scenario.setting().named.is_some()
}

/// Returns the least and the greatest number of nodes that a run may have.
fn range_of_nodes(scenario: &Scenario) -> (u32, u32) {
    let Some(range) = scenario.parameters.iter().find(|it| it.name == "nodes") else {
        return (0, 0);
    };
    if !is_sized_freely(scenario) {
        return (range.default as u32, range.default as u32);
    }
    let fewest = scenario.setting().fewest.max(range.least as u32);
    (fewest, scenario.setting().most.max(fewest).min(range.most as u32))
}

/// Returns three nodes if possible, because one of them can then be away while the others go on.
fn usual_nodes(scenario: &Scenario) -> u32 {
    let (fewest, most) = range_of_nodes(scenario);
    fewest.max(3).min(most)
}
