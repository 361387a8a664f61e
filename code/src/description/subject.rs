//! Searches for a run that breaks a guarantee, and shrinks it.

use crate::picture::picture;
use contract::layer::Nodes;
use scenarios::{Report, Run, RunVerdict, Scenario};
use search::{Find, Method, Search, Tried, smaller_verdict};
use simulator::Script;
use std::any::Any;
use std::fmt::Debug;
use std::panic::{AssertUnwindSafe, catch_unwind};

pub use search::Budget;

/// Returns the budget without options. A test has none, so the environment can change it.
pub fn usual_budget() -> Result<Budget, String> {
    let Some(events) = std::env::var_os("DISTSYS_EVENTS") else { return Ok(Budget::USUAL) };
    let events = events.to_str().and_then(|it| it.trim().parse().ok());
    let events = events.ok_or("DISTSYS_EVENTS must be a number of events, such as 2000000")?;
    Ok(Budget::USUAL.with_events(events))
}

pub const NO_GUARANTEES: &str = "The algorithm has no guarantees, so nothing was checked. Add them with `.safety` and `.liveness`.";

/// An algorithm with its types erased.
pub struct Subject {
    /// Makes its scenario.
    pub scenario: Box<dyn Fn() -> Scenario + Send + Sync>,
    /// The run that is shown without options.
    pub usual: Run,
    /// Whether the options say `until=`.
    pub has_deadline: bool,
}

/// The smallest run found that goes wrong.
pub struct Found {
    pub run: Run,
    pub report: Report,
    /// Its picture and its verdicts, for a terminal.
    pub text: String,
}

/// The result of a search.
pub struct Searched {
    pub found: Option<Found>,
    pub tried: Tried,
    /// The number of runs on which a check has given up, and whether these are most of those that were checked in full.
    undecided: u64,
    is_undecided: bool,
}

impl Searched {
    /// Returns whether it is neither a failure nor a pass.
    pub fn is_undecided(&self) -> bool {
        self.found.is_none() && self.is_undecided
    }

    /// Describes a search that has found nothing. `option` is the way to set the number of events.
    pub fn in_vain(&self, subject: &Subject, budget: Budget, option: &str) -> String {
        let (Budget { seeds, events, .. }, Searched { tried, undecided, .. }) = (budget, self);
        if self.is_undecided {
            return format!(
                "There is no verdict: a check has used up its budget in {undecided} runs, which is most of them.\nTry a workload with fewer concurrent requests.\n"
            );
        }
        let aimed = if tried.runs > seeds { " Nor does any run with aimed faults." } else { "" };
        let more = events.saturating_mul(10).max(Budget::USUAL.events);
        let scenario = (subject.scenario)();
        let follows_model = scenario.setting().named.as_ref().is_some_and(|it| it.includes_model);
        let advice = match (follows_model, scenario.model.nodes) {
            (false, _) => {
                "To test liveness after longer outages, raise `until=` among the faults; it is 1s by default. Safety is then tested only with faults up to that time.\n"
            }
            (_, Nodes::CrashStop) => {
                "Your layer or one below it assumes crash-stop, so nodes recover only if the faults say so.\n"
            }
            _ => "",
        };
        let undecided = match undecided {
            0 => String::new(),
            runs => format!(
                "A check has used up its budget in {runs} of the runs, so these show nothing.\n"
            ),
        };
        format!(
            "No run with the seeds 1 to {seeds} breaks a guarantee.{aimed}\n{tried}{undecided}That is no proof. To search longer, use {option}{more}.\n{advice}"
        )
    }
}

impl Subject {
    /// Searches around the run, until one breaks the guarantee with this name, or else until anything goes wrong.
    pub fn search(
        &self,
        run: &Run,
        budget: Budget,
        guarantee: Option<&str>,
    ) -> Result<Searched, String> {
        self.search_then(run, budget, guarantee, |verdict, method| self.explained(verdict, method))
    }

    /// Searches for a run that is expected to break this guarantee. No test shows such a run, so it is neither shrunk nor drawn.
    pub(crate) fn search_for_flaw(
        &self,
        budget: Budget,
        guarantee: &str,
    ) -> Result<Searched, String> {
        self.search_then(&self.usual, budget, Some(guarantee), |verdict, method| {
            if verdict.blamed().is_none() {
                return self.explained(verdict, method);
            }
            let report = verdict.report(&(self.scenario)());
            Found { run: verdict.run.clone(), report, text: String::new() }
        })
    }

    fn search_then(
        &self,
        run: &Run,
        budget: Budget,
        guarantee: Option<&str>,
        describe: impl Fn(&RunVerdict, Method) -> Found,
    ) -> Result<Searched, String> {
        let scenario = (self.scenario)();
        let mut search = Search::around(&scenario, run, self.has_deadline);
        if guarantee.is_some() {
            search = search.only(guarantee);
        }
        let mut found = None;
        for method in Method::ALL {
            let verdict = match search.find(|it| it.play(method, budget))? {
                Some(Find::Judged(verdict)) => *verdict,
                Some(Find::Panics(run)) => verdict(&scenario, &run)?,
                None => continue,
            };
            found = Some(describe(&verdict, method));
            break;
        }
        let is_undecided = search.is_undecided();
        Ok(Searched { found, undecided: search.undecided, is_undecided, tried: search.tried })
    }

    fn explained(&self, verdict: &RunVerdict, method: Method) -> Found {
        let (seed, found) = (verdict.run.seed, self.shrunk(verdict));
        let text = match method {
            Method::Seeds => format!("The run with --seed {seed} goes wrong. {}", found.text),
            _ => format!(
                "A run with aimed faults goes wrong. {}To keep this run, add `--search --json > run.json`; `--replay run.json` shows it again.\n",
                found.text
            ),
        };
        Found { text, ..found }
    }

    /// Returns the smallest run found that breaks the same guarantee; the run itself if it cannot be shrunk.
    pub fn shrunk(&self, verdict: &RunVerdict) -> Found {
        let scenario = (self.scenario)();
        // The owner's code may panic in one of the many runs that shrinking tries.
        let smaller =
            catch_unwind(AssertUnwindSafe(|| smaller_verdict(&scenario, verdict).ok()?));
        let smaller = smaller.ok().flatten();
        let verdict = smaller.as_ref().unwrap_or(verdict);
        let heading = match verdict.blamed() {
            Some(guarantee) => format!("Here is a run that breaks {}", guarantee.name),
            None => "It cannot be finished".to_owned(),
        };
        let report = verdict.report(&scenario);
        let text = described(&scenario, verdict, &report);
        Found { text: format!("{heading}:\n\n{text}"), run: verdict.run.clone(), report }
    }
}

/// Returns the picture and the verdicts of a run, and the assumptions of the model that it does not meet.
pub fn described(scenario: &Scenario, verdict: &RunVerdict, report: &Report) -> String {
    let (run, picture) = (&verdict.run, picture(report, &scenario.style));
    let mut text = format!("{picture}\n{}{}", verdict.excuses_as_text(), report.verdicts_as_text());
    if run.has_late_timers() {
        text += "In this run, the timers of a slow node can be late by any amount. If safety may rely on punctual timers, name a `timing` among the faults.\n";
    }
    let (assumed, met) = (scenario.model, run.model(report.trace.nodes));
    let mut compare = |is_worse: bool, assumed: &dyn Debug, met: &dyn Debug, advice: &str| {
        if is_worse {
            text += &format!("The layers assume {assumed:?}, but this run is {met:?}: {advice}.\n");
        }
    };
    compare(
        met.links > assumed.links,
        &assumed.links,
        &met.links,
        "leave out the faults of the network",
    );
    compare(
        met.nodes > assumed.nodes,
        &assumed.nodes,
        &met.nodes,
        "change MODEL or the layers below, or leave out `recovery`",
    );
    compare(
        met.timing > assumed.timing,
        &assumed.timing,
        &met.timing,
        "add timing=synchronous:20ms to the faults, and leave out pauses and partitions",
    );
    text
}

/// Plays and judges a run. A panic of the owner's code becomes an error that says how to play the run again.
pub fn verdict(scenario: &Scenario, run: &Run) -> Result<RunVerdict, String> {
    catch_unwind(AssertUnwindSafe(|| run.verdict(scenario))).unwrap_or_else(|panic| {
        let message =
            format!("{}{}", message(&*panic), until_the_panic(scenario, run).unwrap_or_default());
        if run.script == Script::default() {
            return Err(format!("the run with --seed {} panics: {message}", run.seed));
        }
        Err(format!("a run panics: {message}{}", replay_of(run)))
    })
}

/// Draws a run up to the event whose handler panics, if one does.
fn until_the_panic(scenario: &Scenario, run: &Run) -> Option<String> {
    let mut world = catch_unwind(AssertUnwindSafe(|| scenario.open(run))).ok()?.ok()?;
    let play = || run.finish(&mut *world).and_then(|()| run.wait_in_vain(&mut *world));
    catch_unwind(AssertUnwindSafe(play)).err()?;
    let (trace, error) = (world.trace(), Some(String::new()));
    let report = Report {
        trace,
        verdicts: Vec::new(),
        undecided: Vec::new(),
        promised: true,
        went_on: 0,
        bound: 0,
        error,
    };
    Some(format!("\n\nThe events up to the panic:\n\n{}", picture(&report, &scenario.style)))
}

/// Returns the message of a panic.
pub fn message(panic: &(dyn Any + Send)) -> &str {
    let text = panic.downcast_ref::<String>().map(String::as_str);
    text.or_else(|| panic.downcast_ref::<&str>().copied()).unwrap_or("no message")
}

/// Returns the lines that give a run as JSON.
#[cfg(feature = "json")]
fn replay_of(run: &Run) -> String {
    format!(
        "\nThe run, as a file for --replay:\n{}",
        serde_json::to_string(run).unwrap_or_default()
    )
}

#[cfg(not(feature = "json"))]
fn replay_of(_: &Run) -> String {
    String::new()
}
