//! Shrinks a run that breaks a guarantee to a small one that also does.
//!
//! Source: delta debugging (Zeller and Hildebrandt 2002), over the decisions of a run; shrinking
//! numbers towards the first of their kind is from QuickCheck (Claessen and Hughes 2000).

mod decisions;
mod earlier;
mod leave_out;
mod parameters;
mod renumber;
mod simplify;
mod trials;
mod whole;

use scenarios::{AnyWorld, Run, RunVerdict, Scenario};
use trials::Trials;

/// Result of shrinking a run.
#[derive(Clone, Debug)]
pub struct Smallest {
    /// The smallest run found.
    pub run: Run,
    /// Number of runs that were tried.
    pub tried: u32,
    /// Number of records in all these runs: the cost of the search.
    pub simulated: u64,
    /// Whether the search was cut off because it had cost too much. Then a smaller run may be near.
    pub cut_off: bool,
}

/// Shrinks the run of a verdict, and returns the verdict on the smallest run found, which blames the same guarantee. Returns
/// `None` if the verdict blames none, or if every smaller run keeps it.
pub fn smaller_verdict(
    scenario: &Scenario,
    verdict: &RunVerdict,
) -> Result<Option<RunVerdict>, String> {
    let Some(blamed) = verdict.blamed() else { return Ok(None) };
    // Trials that do not wait are much faster, but they may end at a run that is merely slow.
    for waits in [false, true] {
        // The violation may happen only during the wait.
        let Ok(trials) = Trials::new(scenario, &verdict.run, blamed.name, waits) else { continue };
        let run = shrunk(trials)?.run;
        let mut circumstances = run.circumstances(scenario)?.of_shrunk_run();
        circumstances.against_liveness = verdict.circumstances.against_liveness;
        let mut smaller = run.verdict_under(scenario, circumstances)?;
        smaller.blame_only(|it| *it == blamed);
        if smaller.blamed().is_some() {
            return Ok(Some(smaller));
        }
    }
    Ok(None)
}

/// Shrinks a run that breaks the guarantee with this name, and returns the smallest run found.
///
/// Every event in the result is either calm or decided by the script, so nothing depends on the
/// seed. No single request, decision or node can be left out, unless the run would get longer than
/// the first one or the search was cut off. If the first run was within the model of the scenario,
/// so is the smallest, and likewise for the premise of the guarantee.
///
/// The result is deterministic. Fails if the run does not fit the scenario, or keeps the guarantee.
pub fn shrink(scenario: &Scenario, run: &Run, guarantee: &str) -> Result<Smallest, String> {
    shrunk(Trials::new(scenario, run, guarantee, false)?)
}

/// Like [`shrink`], but accepts a smaller run only if the `correct` scenario keeps the guarantee in
/// it. This excludes runs in which no algorithm could keep it.
pub fn shrink_beside(
    scenario: &Scenario,
    correct: &Scenario,
    run: &Run,
    guarantee: &str,
) -> Result<Smallest, String> {
    shrunk(Trials::new(scenario, run, guarantee, false)?.beside(Some(correct)))
}

/// Plays a run. If it fails in the wanted way, returns the number of records that this takes, and the world.
type Play<'a> = dyn FnMut(&Run) -> Option<(usize, Box<dyn AnyWorld>)> + 'a;

impl Smallest {
    /// Like [`shrink`], but `play` plays each run, so it can end a run early, or reject it. For a run that it accepts, it
    /// returns the number of records that matter, and the world. Requests and faults are left out before the many decisions
    /// about packets and timers, in case the search is cut off.
    pub fn played_by<'a>(
        scenario: &'a Scenario,
        run: &Run,
        guarantee: &'a str,
        play: &'a mut Play<'a>,
    ) -> Result<Smallest, String> {
        let mut trials = Trials::new(scenario, run, guarantee, false)?;
        trials.play = Some(play);
        shrunk(trials)
    }
}

fn shrunk(mut trials: Trials) -> Result<Smallest, String> {
    parameters::search(&mut trials);
    trials.record_draws();
    // One pass can enable another, so all are repeated. One can also undo another: rounding moves a
    // fault later, and `earlier` moves it back. So the search ends at any run that it has had.
    let mut visited = Vec::new();
    while !visited.contains(&trials.best) {
        visited.push(trials.best.clone());
        leave_out::after_violation(&mut trials);
        leave_out::kinds(&mut trials);
        if trials.play.is_some() {
            leave_out::largest_parts(&mut trials);
        }
        leave_out::all_but_the_last(&mut trials);
        leave_out::decisions(&mut trials);
        earlier::earlier(&mut trials);
        leave_out::after_violation(&mut trials);
        leave_out::requests(&mut trials);
        renumber::requests(&mut trials);
        leave_out::nodes(&mut trials);
        parameters::lower(&mut trials);
        simplify::simplify(&mut trials);
    }
    Ok(trials.end())
}
