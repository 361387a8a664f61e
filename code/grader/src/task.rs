//! Tasks for a player, and their answers. Both are plain data, so that they can be sent between processes.

use crate::budget::{Cost, cost};
use crate::limits;
use crate::shown::{Show, Shown};
use crate::smallest::smallest;
use crate::trials::Trials;
use crate::watch::{NO_PANIC, SAME_AGAIN};
use distsys::node::ms;
use distsys::scenarios::{Run, Scenario};
use distsys::search::{Guided, Systematic, Tried};
use distsys::sim::{EventId, Move};
use serde::{Deserialize, Serialize};

/// A request to a player.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Task {
    /// Finds the guarantees that the run breaks. With `twice`, also checks that it is deterministic.
    Play {
        /// The run.
        run: Run,
        /// Whether it is played a second time, and compared.
        twice: bool,
    },
    /// Steers the nodes into a situation, and finds the guarantees that the run breaks.
    Steer {
        /// The name of the template.
        template: String,
        /// The index of the situation among those of the template.
        situation: usize,
        /// The number of the run.
        number: u64,
    },
    /// Searches small variations of the run, fewest changes first, for one that breaks a given guarantee.
    Vary {
        /// The run.
        run: Run,
        /// The maximum number of runs to try.
        most: usize,
        /// The guarantees to check.
        judged: Vec<String>,
    },
    /// Aims faults at runs with these workloads and menus, until one breaks a given guarantee.
    Aim {
        /// The runs.
        runs: Vec<Run>,
        /// The seed of the search.
        seed: u64,
        /// Its budget.
        events: u64,
        /// The guarantees to check.
        judged: Vec<String>,
        /// Whether each run is reported before it is played, which takes longer than the run.
        is_aloud: bool,
    },
    /// Searches for the smallest run that breaks the guarantee.
    Shrink {
        /// A run that breaks the guarantee.
        run: Run,
        /// The guarantee.
        guarantee: String,
    },
    /// Describes the run up to the point where it breaks the guarantee.
    Show {
        /// The run.
        run: Run,
        /// The guarantee. If the scenario has no such guarantee, the whole run is shown.
        guarantee: String,
        /// The number of events after which to stop, if the run cannot be finished.
        events: Option<usize>,
        /// Whether colours are wanted.
        colour: bool,
    },
    /// Reports each event before it happens, so that the last report names the event that never finishes.
    Walk(Run),
    /// Measures the nodes' traffic without faults, and the time until there is a leader.
    Measure,
}

/// A player's result or progress report.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Answer {
    /// The run breaks these guarantees.
    Broken(Vec<String>),
    /// The result of a script.
    Steered {
        /// The run that the script has made.
        run: Run,
        /// Whether it has reached the situation.
        is_reached: bool,
        /// The guarantees that it breaks.
        broken: Vec<String>,
    },
    /// The first failing run, if any, with the guarantees that it breaks; and the number of runs tried.
    Found(Option<(Run, Vec<String>)>, usize),
    /// No aimed fault has broken a guarantee.
    Withstood(Tried),
    /// The smallest run.
    Smallest(Run),
    /// The description of the run.
    Shown(Box<Shown>),
    /// The run is over.
    Over,
    /// The measured cost.
    Cost(Cost),
    /// The task is invalid, for this reason.
    Unfit(String),
    /// Progress report: this run is being tried.
    Trying(Run),
    /// Progress report: this event is about to happen.
    Next(String),
    /// The worker died: the reason, and the run that it was trying, if that was not the requested run.
    Died(String, Option<Run>),
}

impl Task {
    /// Limits the processor time of this process for the task.
    pub(crate) fn limit(&self, scenario: &Scenario) {
        limits::allow_each_run(match self {
            Task::Shrink { .. } => return limits::allow_in_all(limits::SECONDS_TO_SHRINK),
            Task::Show { .. } | Task::Measure => limits::SECONDS_TO_SHRINK,
            Task::Steer { .. } | Task::Aim { .. } => limits::SECONDS,
            Task::Vary { run, .. } | Task::Play { run, .. } | Task::Walk(run) => {
                limits::seconds_for(scenario, run)
            }
        });
    }
}

impl Answer {
    /// Returns whether this is a progress report rather than the final answer.
    pub(crate) fn is_on_the_way(&self) -> bool {
        matches!(self, Answer::Trying(_) | Answer::Next(_))
    }
}

/// Carries out a task, and passes progress reports to `tell`.
pub fn carry_out(scenario: &Scenario, task: Task, tell: &mut dyn FnMut(Answer)) -> Answer {
    let done = match task {
        Task::Play { run, twice } => play(scenario, &run, twice),
        Task::Steer { template, situation, number } => {
            steer(scenario, &template, situation, number, tell)
        }
        Task::Vary { run, most, judged } => vary(scenario, &run, most, &judged, tell),
        Task::Aim { runs, seed, events, judged, is_aloud } => {
            let search = Guided::new(scenario, runs, seed).only(judged.iter().map(String::as_str));
            aim(scenario, search, events, &mut |run| {
                if is_aloud {
                    tell(Answer::Trying(run.clone()));
                }
            })
        }
        Task::Shrink { run, guarantee } => {
            smallest(scenario, &run, &guarantee).map(Answer::Smallest)
        }
        Task::Show { run, guarantee, events, colour } => {
            Show { run: &run, guarantee: &guarantee, events, colour }.answer(scenario)
        }
        Task::Walk(run) => walk(scenario, &run, tell),
        Task::Measure => cost(scenario).map(Answer::Cost),
    };
    done.unwrap_or_else(Answer::Unfit)
}

fn play(scenario: &Scenario, run: &Run, twice: bool) -> Result<Answer, String> {
    let mut broken = run.permanently_broken(scenario)?;
    let trace = || {
        let mut world = scenario.open(run)?;
        // A run that cannot be finished must be the same again, too.
        let _ = run.finish(&mut *world);
        Ok::<_, String>(world.trace())
    };
    if twice && trace()? != trace()? {
        broken.push(SAME_AGAIN.name);
    }
    Ok(Answer::Broken(broken.into_iter().map(str::to_string).collect()))
}

fn steer(
    scenario: &Scenario,
    template: &str,
    situation: usize,
    number: u64,
    tell: &mut dyn FnMut(Answer),
) -> Result<Answer, String> {
    let situations = Trials::of(template).situations;
    let situation = situations.get(situation).ok_or("there is no such situation")?;
    let (run, is_reached) = situation.steer(scenario, number, tell)?;
    tell(Answer::Trying(run.clone()));
    let broken = run.permanently_broken(scenario)?.into_iter().map(str::to_string).collect();
    Ok(Answer::Steered { run, is_reached, broken })
}

fn vary(
    scenario: &Scenario,
    run: &Run,
    most: usize,
    judged: &[String],
    tell: &mut dyn FnMut(Answer),
) -> Result<Answer, String> {
    let mut tried = 0;
    for next in Systematic::of(scenario, 2).at_most(most).of_run(scenario, run) {
        let run = next?.run;
        tell(Answer::Trying(run.clone()));
        tried += 1;
        let broken: Vec<_> =
            run.permanently_broken(scenario)?.into_iter().map(str::to_string).collect();
        if broken.iter().any(|name| judged.contains(name)) {
            return Ok(Answer::Found(Some((run, broken)), tried));
        }
    }
    Ok(Answer::Found(None, tried))
}

fn aim(
    scenario: &Scenario,
    mut search: Guided,
    events: u64,
    tell: &mut dyn FnMut(&Run),
) -> Result<Answer, String> {
    let Some(run) = search.search_aloud(events, tell)? else {
        return Ok(Answer::Withstood(search.tried));
    };
    let broken = run.permanently_broken(scenario)?.into_iter().map(str::to_string).collect();
    Ok(Answer::Found(Some((run, broken)), search.tried.runs as usize))
}

fn walk(scenario: &Scenario, run: &Run, tell: &mut dyn FnMut(Answer)) -> Result<Answer, String> {
    let mut world = scenario.open(run)?;
    while let Some(next) = world.pending().first() {
        let at = next.node.map(|node| format!(" at node {node}")).unwrap_or_default();
        let kind = match next.id {
            EventId::Packet(id) => format!("node {}'s packet ", id.from),
            EventId::Timer { .. } => "the timer ".to_string(),
            EventId::Request(_) => "the request ".to_string(),
            _ => String::new(),
        };
        tell(Answer::Next(format!("{}: {kind}{}{at}", ms(next.due), next.what)));
        if world.play(Move::Next).is_err() {
            break;
        }
    }
    Ok(Answer::Over)
}

/// Returns whether the guarantee is one that the grader adds: no panics, or determinism.
pub(crate) fn is_about_the_code(guarantee: &str) -> bool {
    [NO_PANIC.name, SAME_AGAIN.name].contains(&guarantee)
}
