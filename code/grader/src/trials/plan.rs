//! Assigns runs to the steps of a template.

use super::{Situation, Trials};
use distsys::scenarios::{Run, Scenario};
use distsys::search::short_runs;
use distsys::sim::{Fault, Script};
use std::collections::HashSet;
use templates::{Runs, Template};

/// All runs in which a scenario is graded. They depend on the template and the effort alone, and their timers are fair.
pub struct Plan {
    /// The situations into which the nodes are steered, and last those of the fault generator, each with its number of runs.
    pub situations: Vec<(&'static Situation, u64)>,
    /// The other runs in the order in which they are tried, each with its class.
    pub runs: Vec<(Runs, Run)>,
    /// The short runs of which every small change is tried.
    pub scenes: Vec<Run>,
    /// The runs at which the guided search aims its faults.
    pub targets: Vec<Run>,
}

/// The number of seeds for runs without faults.
const CALM_SEEDS: u64 = 3;

/// The amount of testing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effort {
    /// A twentieth of the usual random runs, for tests of the grader itself.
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
        let trials = Trials::of(template.name);
        let scenes: Vec<_> =
            (trials.scenes)(scenario).into_iter().map(Run::with_fair_timers).collect();
        let mut runs = Vec::new();
        let plain = (0..CALM_SEEDS).map(|seed| Run::new(scenario, seed));
        for run in scenes.iter().cloned().chain(plain) {
            let idle = (0..scenario.requests_of(&run)?).collect();
            let script = Script { without: idle, ..run.script.clone() };
            runs.push((Runs::Idle, run.clone().with_script(script)));
            runs.push((Runs::Calm, run));
        }
        let (scripts, hunts): (Vec<_>, Vec<_>) =
            (trials.hunts)(scenario).into_iter().partition(|run| run.script.calm);
        let single = known(template.scenario)?.into_iter().chain(scripts);
        runs.extend(classified(scenario, single.chain((trials.once)(scenario)))?);
        let mut seen = HashSet::new();
        runs.retain(|run| seen.insert(run.clone()));
        let count = |situation: &'static Situation| {
            if situation.is_drawn() {
                (situation, effort.of(trials.count(template, scenario, situation)))
            } else {
                (situation, effort.of(situation.runs).max(situation.runs))
            }
        };
        let all = runs.iter().cloned().chain(classified(scenario, hunts)?);
        let is_faulty = |class: Runs| class > Runs::Calm && class <= template.worst_faults();
        let faulty = all.filter(|(class, _)| is_faulty(*class)).map(|(_, run)| run);
        let targets = short_runs(scenario, faulty)?;
        Ok(Plan { situations: trials.all_situations().map(count).collect(), runs, scenes, targets })
    }
}

/// Returns the runs with fair timers and with each ending, and the class of each.
fn classified(
    scenario: &Scenario,
    runs: impl IntoIterator<Item = Run>,
) -> Result<Vec<(Runs, Run)>, String> {
    let mut all = Vec::new();
    for run in runs {
        let run = Run { subject: scenario.name.to_string(), ..run }.with_fair_timers();
        let nodes = scenario.parameters(&run.parameters)?.nodes();
        all.extend(run.endings(nodes).into_iter().map(|run| (worst(&run, nodes), run)));
    }
    Ok(all)
}

/// Returns the smallest runs in which the mutants of this scenario break a guarantee. Their faults
/// often reveal the same mistake in a solution at once.
fn known(scenario: &str) -> Result<Vec<Run>, String> {
    let runs = include_str!("../../known-runs.jsonl").lines();
    let runs = runs.map(|line| serde_json::from_str(line).map_err(|error| error.to_string()));
    let is_ours = |run: &Result<Run, _>| run.as_ref().map_or(true, |run| run.subject == scenario);
    runs.filter(is_ours).collect()
}

/// Returns the class of the worst fault in a run.
pub fn worst(run: &Run, nodes: u32) -> Runs {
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
