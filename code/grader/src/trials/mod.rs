//! The runs in which the solutions of each template are tried.
//!
//! None of them may rely on how a solution names or sets its timers, on what its packets look like, or on what it
//! stores when. A situation that neither luck nor the guided search reaches reliably is steered by a [`Director`].

pub(crate) mod assumptions;
mod director;
pub(crate) mod drawn;
pub(crate) mod plan;
pub(crate) mod watched;

mod beyond_raft;
mod broadcasts;
mod cluster;
mod commits;
mod extremes;
mod links;
mod problems;
mod raft;
mod registers;
mod shared_data;

use director::{Director, Halt, Steered};
use distsys::scenarios::{Run, Scenario};
use distsys::sim::Fault;
use templates::Runs;

/// The runs of a template. The plan makes their timers fair.
#[derive(Clone, Copy)]
pub(crate) struct Trials {
    /// Adds the workloads that only the grader uses.
    pub(crate) graded: fn(Scenario) -> Scenario,
    /// Short runs without faults. They are tried as they are, without their requests, and with every small change.
    pub(crate) scenes: fn(&Scenario) -> Vec<Run>,
    /// Runs whose parameters the generator takes, and within whose menus the searches stay. Calm ones are tried as they are.
    pub(crate) hunts: fn(&Scenario) -> Vec<Run>,
    /// Runs that are tried once, such as large ones.
    pub(crate) once: fn(&Scenario) -> Vec<Run>,
    /// Situations into which the nodes are steered.
    pub(crate) situations: &'static [Situation],
    /// How many times the usual number of adversarial runs it gets.
    pub(crate) adversarial: u64,
    /// The percentage that it gets of the usual runs that take their scale from the program.
    pub(crate) scaled: u64,
    /// The number of requests by which a node falls behind. Some READMEs promise fewer than usual.
    pub(crate) backlog: u64,
    /// The number of operations in a run whose nodes restart late.
    pub(crate) longevity: u64,
    /// The number of events for the guided search.
    pub(crate) events: u64,
    /// The number of events for the search in rounds.
    pub(crate) reordered: u64,
    /// Whether the searches judge progress too. The workload must then outlast any outage that they choose.
    pub(crate) searches_progress: bool,
    /// Whether the step about cut links promises that the other nodes go on if a cut never heals.
    pub(crate) outlasts_cuts: bool,
}

impl Trials {
    /// The runs of the scenario itself.
    pub(crate) const USUAL: Trials = Trials {
        graded: |scenario| scenario,
        scenes: Scenario::scenes,
        hunts: Scenario::hunts,
        once: |_| Vec::new(),
        situations: &[],
        adversarial: 1,
        scaled: 100,
        backlog: distsys::search::LARGE,
        longevity: distsys::search::MODERATE,
        events: 120_000,
        reordered: 20_000,
        searches_progress: true,
        outlasts_cuts: false,
    };

    /// Returns the runs of the template with this name.
    pub(crate) fn of(name: &str) -> Trials {
        let topics = [
            raft::trials,
            beyond_raft::trials,
            commits::trials,
            registers::trials,
            shared_data::trials,
            links::trials,
            broadcasts::trials,
            problems::trials,
        ];
        topics.iter().find_map(|trials| trials(name)).unwrap_or(Trials::USUAL)
    }
}

/// A state of affairs in which a certain mistake shows, and which chance hardly ever brings about.
#[derive(Clone, Copy, Debug)]
pub struct Situation {
    /// The situation in a clause, as in "a node restarts after it has voted".
    pub name: &'static str,
    /// The designs that never get there, in a clause that begins with "if"; empty if all can.
    pub unless: &'static str,
    /// The class of its runs, which decides the steps that judge them.
    pub class: Runs,
    /// The number of its runs. The seed of each leaves another remainder when divided by this.
    pub(crate) runs: u64,
    /// The parameters of the scenario.
    pub(crate) parameters: &'static [(&'static str, u64)],
    /// The script. It calls [`Director::reached`] if it gets there.
    script: fn(&mut Director) -> Steered,
}

/// The number of seeds with which a script tries to reach its situation, for one run.
const TRIES: u64 = 10;

impl Situation {
    /// Returns the run with this number, and whether it reaches the situation.
    pub(crate) fn steer(
        &self,
        scenario: &Scenario,
        number: u64,
        on_run: &mut dyn FnMut(&Run),
    ) -> Result<(Run, bool), String> {
        let first = number / self.runs * self.runs * TRIES + number % self.runs;
        let mut seeds = (0..TRIES).map(|attempt| first + attempt * self.runs).peekable();
        while let Some(seed) = seeds.next() {
            let mut director = Director::new(scenario, self.parameters, seed, on_run)?;
            let halt = (self.script)(&mut director).err();
            if let Some(Halt::Unfit(error)) = halt {
                return Err(format!("the script \"{}\" does not fit: {error}", self.name));
            }
            let (run, is_reached) = director.end();
            // Builders write their recovery only when they get to the steps about crashes.
            let crashes =
                |(_, fault): &(_, Fault)| matches!(fault, Fault::Crash(_) | Fault::Recover(_));
            if self.class < Runs::Crashes && run.script.faults.iter().flatten().any(crashes) {
                return Err(format!(
                    "the script \"{}\" crashes a node at too early a step",
                    self.name
                ));
            }
            if is_reached || halt == Some(Halt::Stuck) || seeds.peek().is_none() {
                return Ok((run, is_reached));
            }
        }
        Err(format!("the script \"{}\" was not tried", self.name))
    }
}
