//! Assigns runs to the steps of a template.

use distsys::scenarios::{Run, Scenario};
use distsys::sim::{Fault, Script};
use templates::{Runs, Template};

/// All runs in which a scenario is graded.
pub struct Plan {
    /// The runs in the order in which they are tried, each with its class.
    pub runs: Vec<(Runs, Run)>,
}

/// The number of seeds for runs without faults.
const CALM_SEEDS: u64 = 3;

/// The amount of testing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effort {
    /// A twentieth of the usual runs, for tests of the grader itself.
    Quick,
    /// The runs that a builder waits for.
    Usual,
    /// Twenty times the usual runs.
    Thorough,
}

impl Effort {
    /// Scales the usual number of runs or seeds.
    pub(crate) fn of(self, usual: u64) -> u64 {
        match self {
            Effort::Quick => usual.div_ceil(20),
            Effort::Usual => usual,
            Effort::Thorough => 20 * usual,
        }
    }
}

impl Plan {
    /// Returns the runs for a scenario made from this template.
    pub fn of(template: &Template, scenario: &Scenario, effort: Effort) -> Result<Plan, String> {
        let mut runs = Vec::new();
        let plain = (0..CALM_SEEDS).map(|seed| Run::new(scenario, seed));
        for run in scenario.scenes().into_iter().chain(plain) {
            let idle = (0..scenario.requests_of(&run)?).collect();
            let script = Script { without: idle, ..run.script.clone() };
            runs.push((Runs::Idle, run.clone().with_script(script)));
            runs.push((Runs::Calm, run));
        }
        let seeds = effort.of(template.seeds);
        let (scripts, drawn): (Vec<_>, Vec<_>) =
            scenario.hunts().into_iter().partition(|run| run.script.calm);
        let drawn = (0..seeds).flat_map(|seed| drawn.iter().map(move |run| run.with_seed(seed)));
        for run in known(template.scenario)? {
            let run = Run { subject: scenario.name.to_string(), ..run };
            let nodes = scenario.parameters(&run.parameters)?.nodes();
            runs.push((worst(&run, nodes), run));
        }
        for run in scripts.into_iter().chain(drawn) {
            let nodes = scenario.parameters(&run.parameters)?.nodes();
            for run in run.endings(nodes) {
                runs.push((worst(&run, nodes), run));
            }
        }
        Ok(Plan { runs })
    }
}

/// Returns the smallest runs in which the mutants of this scenario break a guarantee. They reveal
/// the same mistake in a solution at once.
fn known(scenario: &str) -> Result<Vec<Run>, String> {
    let runs = include_str!("../../tests/golden/grader-runs.txt").lines();
    let runs = runs.map(|line| serde_json::from_str(line).map_err(|error| error.to_string()));
    let is_ours = |run: &Result<Run, _>| run.as_ref().map_or(true, |run| run.subject == scenario);
    runs.filter(is_ours).collect()
}

/// Returns the class of the worst fault in a run.
fn worst(run: &Run, nodes: u32) -> Runs {
    let faults = run.plan(nodes);
    let worst = faults.iter().map(|(_, fault)| class(fault)).max();
    let crashes = !run.script.crashes.is_empty() || !run.script.torn.is_empty();
    worst.unwrap_or(Runs::Lossy).max(if crashes { Runs::Crashes } else { Runs::Lossy })
}

fn class(fault: &Fault) -> Runs {
    match fault {
        Fault::Clock(..) | Fault::Step(..) => Runs::Lossy,
        Fault::Pause(_) | Fault::Resume(_) | Fault::Slow(..) | Fault::Cut(..) | Fault::Heal(..) => {
            Runs::Cut
        }
        Fault::AtLeader(_, faults) => {
            faults.iter().map(|(_, fault)| class(fault)).max().unwrap_or(Runs::Lossy)
        }
        Fault::Crash(_)
        | Fault::CrashWithin(..)
        | Fault::CrashTearing(..)
        | Fault::Recover(_)
        | Fault::Betray(_)
        | Fault::LeaveMajority(_) => Runs::Crashes,
    }
}
