//! Carries out a task with the nodes of a scenario.

use crate::report::budget::cost;
use crate::report::shown::Show;
use crate::report::smallest::shrink;
use crate::solution::guard::{ANSWERS, FLOOD, LEADS, SAME_AGAIN};
use crate::solution::limits;
use crate::trials::Trials;
use crate::verdict::earliest::judgement;
use crate::verdict::task::{Answer, Task};
use distsys::node::ms;
use distsys::scenarios::{GENERATED, Run, RunVerdict, Scenario};
use distsys::search::{Budget, Method, Search};
use distsys::sim::{EventId, Move};

/// Stands for the template in a [`Task::Steer`] of a scenario without a project. The task then plays one method of its
/// [`Search`], and its situation is the index of that method.
pub(crate) const NO_PROJECT: &str = "no project";

/// One in this many drawn runs goes on even if its nodes have settled, because a node may count ticks up to a long timeout.
const WHOLE_RUNS: u64 = 32;

impl Task {
    /// Limits the processor time of this process for the task.
    fn limit(&self, scenario: &Scenario) {
        limits::allow_each_run(match self {
            Task::Shrink { .. } => return limits::allow_in_all(limits::SECONDS_TO_SHRINK),
            Task::Show { .. } | Task::Measure => limits::SECONDS_TO_SHRINK,
            Task::Steer { .. } | Task::Aim { .. } | Task::Reorder { .. } => limits::SECONDS,
            Task::Vary { run, .. } | Task::Play { run, .. } | Task::Walk(run) => {
                limits::seconds_for(scenario, run)
            }
        });
    }
}

/// Does the same as [`carry_out`], and ends the process if a run exceeds the limits for a builder's code.
pub(crate) fn carry_out_within_limits(
    scenario: &Scenario,
    task: Task,
    on_progress: &dyn Fn(&Answer),
) -> Answer {
    task.limit(scenario);
    carry_out(scenario, task, &mut |answer| {
        if let Answer::Trying(run) = &answer {
            limits::allow_each_run(limits::seconds_for(scenario, run));
        }
        on_progress(&answer);
    })
}

/// Carries out a task, and passes progress reports to `on_progress`.
pub fn carry_out(scenario: &Scenario, task: Task, on_progress: &mut dyn FnMut(Answer)) -> Answer {
    let done = match task {
        Task::Play { run, twice } => play(scenario, &run, twice),
        Task::Steer { template, situation, is_aloud, .. } if template == NO_PROJECT => {
            play_method(scenario, situation, is_aloud, on_progress)
        }
        Task::Steer { template, situation, number, is_aloud } => {
            steer(scenario, &template, situation, number, is_aloud, on_progress)
        }
        Task::Vary { run, most, judged } => {
            let searching = Searching { scenario, judged, is_aloud: true, on_progress };
            searching.answer(
                |it| Ok(Search::among(it, vec![run])?.ending_once_settled()),
                |it| it.vary(most),
                found_nothing,
            )
        }
        Task::Aim { runs, seed, events, judged, is_aloud } => {
            let searching = Searching { scenario, judged, is_aloud, on_progress };
            searching.answer(
                |it| Ok(Search::among(it, runs)?.with_seed(seed)),
                |it| it.aim(events),
                |it| Ok(Answer::Withstood(it.tried)),
            )
        }
        Task::Reorder { runs, seed, events, judged, reports_runs: is_aloud } => {
            let searching = Searching { scenario, judged, is_aloud, on_progress };
            searching.answer(
                |it| Ok(Search::among(it, runs)?.with_seed(seed)),
                |it| it.reorder(events),
                found_nothing,
            )
        }
        Task::Shrink { run, guarantee } => shrink(scenario, &run, &guarantee),
        Task::Show { run, guarantee, events, colour, names_faults } => {
            Show { run: &run, guarantee: &guarantee, events, colour, names_faults }.answer(scenario)
        }
        Task::Walk(run) => walk(scenario, &run, on_progress),
        Task::Measure => cost(scenario).map(Answer::Cost),
    };
    done.unwrap_or_else(Answer::Unfit)
}

/// Returns the answer for a run that a flood has ended before any violation. It counts like a run that has met a limit.
fn flood(verdict: &RunVerdict) -> Option<Answer> {
    let is_flood = verdict.error.as_deref() == Some(FLOOD) && verdict.blamed().is_none();
    is_flood.then(|| Answer::Died(FLOOD.to_string(), Some(verdict.run.clone())))
}

fn play(scenario: &Scenario, run: &Run, twice: bool) -> Result<Answer, String> {
    let verdict = run.verdict(scenario)?;
    if let Some(flood) = flood(&verdict) {
        return Ok(flood);
    }
    let mut judgement = judgement(&verdict);
    drop(verdict);
    let trace = || {
        let mut world = scenario.open(run)?;
        // A run that cannot be finished must be the same again, too.
        let _ = run.finish_once_settled(scenario, &mut *world);
        Ok::<_, String>(world.trace())
    };
    if twice && trace()? != trace()? {
        judgement.broken.insert(0, SAME_AGAIN.name.to_string());
    }
    Ok(Answer::Played(judgement))
}

fn steer(
    scenario: &Scenario,
    template: &str,
    situation: usize,
    number: u64,
    is_aloud: bool,
    on_progress: &mut dyn FnMut(Answer),
) -> Result<Answer, String> {
    let trials = Trials::of(template);
    let situation = trials.all_situations().nth(situation).ok_or("there is no such situation")?;
    let on_run = &mut |run: &Run| on_progress(Answer::Trying(run.clone()));
    let (run, is_reached) = if situation.is_drawn() {
        (trials.draw(scenario, situation, number, is_aloud, on_run)?, true)
    } else {
        situation.steer(scenario, number, on_run)?
    };
    // Reporting a drawn run can take as long as playing it, so that is left to a second attempt after a death.
    if !situation.is_drawn() || is_aloud || limits::is_large(scenario, &run) {
        on_run(&run);
    }
    let is_whole = (number + 1).is_multiple_of(WHOLE_RUNS);
    let verdict =
        if is_whole { run.verdict(scenario)? } else { run.verdict_once_settled(scenario)? };
    let judgement = judgement(&verdict);
    Ok(flood(&verdict).unwrap_or(Answer::Steered { run, is_reached, judgement }))
}

/// A task that lets a search look for a violation of the `judged` guarantees.
struct Searching<'a> {
    scenario: &'a Scenario,
    judged: Vec<String>,
    /// Whether each run is reported before it is played.
    is_aloud: bool,
    on_progress: &'a mut dyn FnMut(Answer),
}

impl Searching<'_> {
    fn answer(
        self,
        search: impl FnOnce(&Scenario) -> Result<Search, String>,
        look: impl FnOnce(&mut Search) -> Result<Option<Run>, String>,
        in_vain: impl FnOnce(Search) -> Result<Answer, String>,
    ) -> Result<Answer, String> {
        let mut report = |run: &Run| (self.on_progress)(Answer::Trying(run.clone()));
        let mut search = search(self.scenario)?.only(self.judged.iter().map(String::as_str));
        if self.is_aloud {
            search = search.reporting(&mut report);
        }
        let Some(run) = look(&mut search)? else { return in_vain(search) };
        let broken = judgement(&run.verdict(self.scenario)?).broken;
        Ok(Answer::Found(Some((run, broken)), search.runs() as usize))
    }
}

#[allow(clippy::needless_pass_by_value, reason = "other answers take parts of the search")]
fn found_nothing(search: Search) -> Result<Answer, String> {
    Ok(Answer::Found(None, search.runs() as usize))
}

fn play_method(
    scenario: &Scenario,
    index: usize,
    is_aloud: bool,
    on_progress: &mut dyn FnMut(Answer),
) -> Result<Answer, String> {
    let method = *Method::ALL.get(index).ok_or("there is no such method")?;
    let owed = scenario.promises.iter().filter(|it| ![ANSWERS, LEADS].contains(it));
    let judged = owed.map(|it| it.name.to_owned()).collect();
    let in_vain = |search: Search| match &search.unfinished {
        _ if search.is_undecided() => {
            Err("there is no verdict, because a check has used up its budget in most runs"
                .to_owned())
        }
        // The generator may give correct nodes more work than a run has room for.
        Some(run) if run.version < GENERATED => Err(format!(
            "a run cannot be finished: {}",
            run.verdict(scenario)?.error.unwrap_or_default()
        )),
        _ => found_nothing(search),
    };
    let searching = Searching { scenario, judged, is_aloud, on_progress };
    searching.answer(|it| Search::new(it), |it| it.play(method, Budget::USUAL), in_vain)
}

/// The work after which a walk ends: ten units for each event, and one for each that is pending meanwhile.
const LONGEST_WALK: usize = 500_000;

fn walk(
    scenario: &Scenario,
    run: &Run,
    on_progress: &mut dyn FnMut(Answer),
) -> Result<Answer, String> {
    let mut world = scenario.open(run)?;
    let mut work = 0;
    while work < LONGEST_WALK {
        let pending = world.pending();
        let Some(next) = pending.first() else { break };
        work += 10 + pending.len();
        // With a limit for each event, the worker dies only in a handler that does not return.
        limits::begin_run();
        let at = next.node.map_or_default(|node| format!(" at node {node}"));
        let kind = match next.id {
            EventId::Packet(id) => format!("node {}'s packet ", id.from),
            EventId::Timer { .. } => "the timer ".to_string(),
            EventId::Request(_) => "the request ".to_string(),
            _ => String::new(),
        };
        on_progress(Answer::Next(format!("{}: {kind}{}{at}", ms(next.due), next.what)));
        if world.play(Move::Next).is_err() {
            break;
        }
    }
    Ok(Answer::Over)
}
