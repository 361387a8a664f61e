//! Turns a pass or a failing run into a verdict with a run to show.

use super::output::{self, Judged, Outcome, Progress, Step, Verdict};
use super::recording::{Part, Recording};
use super::witness::Question;
use super::{Runner, accident, witness};
use crate::report::explain::{Shrunk, shrunk};
use crate::solution::guard::{ANSWERS, LEADS, NO_PANIC, SAME_AGAIN};
use crate::verdict::charges::Why;
use distsys::scenarios::{Guarantee, Run, Scenario};

const GAVE_UP: &str =
    "Shrinking gave up early, so this run may have faults and requests that play no part.";

/// Returns a pass of the guarantees with these names. It has no headline yet.
pub(super) fn passed(
    runner: &mut dyn Runner,
    scenario: &Scenario,
    judged: &[String],
    steps: &[Step],
) -> Verdict {
    let mut verdict = Verdict::new(Outcome::Holds, "");
    for guarantee in &scenario.promises {
        let is_the_grader_s = [ANSWERS, LEADS, NO_PANIC].contains(guarantee);
        if !is_the_grader_s && judged.iter().any(|name| name == guarantee.name) {
            verdict.guarantees.push(Judged { says: guarantee.says, is: "holds" });
        }
    }
    let run = Run::new(scenario, 1);
    let recording = witness::record(runner, &run, Part::Whole);
    show(&mut verdict, recording, "a run without faults");
    verdict.allow_replay(runner.index(), &run);
    if runner.compares() {
        let says = "Comparing your code with the original …";
        output::say("progress", &Progress { says, part: 1.0, steps });
        verdict.same_runs = runner.witness(&Question::Compare).ok().and_then(|it| it.same_runs);
    }
    verdict
}

/// Returns the verdict on a run that fails, after shrinking it. The page keeps showing the `steps` meanwhile.
pub(super) fn failed(
    runner: &mut dyn Runner,
    scenario: &Scenario,
    (run, why): (&Run, &Why),
    steps: &[Step],
) -> Result<Verdict, String> {
    match why {
        Why::Broken(name) => {
            let guarantee =
                scenario.promises.iter().find(|it| it.name == name).unwrap_or(&SAME_AGAIN);
            let says =
                &format!("A run breaks the guarantee that {}. Shrinking it …", guarantee.says);
            output::say("progress", &Progress { says, part: 1.0, steps });
            let Shrunk { run, is_smallest } = shrunk(runner, run, name);
            let mut verdict = broken(runner, scenario, &run, guarantee);
            verdict.is_smallest = is_smallest;
            // A run that cannot be repeated is never shrunk.
            if !is_smallest && *guarantee != SAME_AGAIN {
                verdict.remarks.push(GAVE_UP.into());
            }
            Ok(verdict)
        }
        Why::Died(how) => accident::verdict(runner, run, how),
        Why::Unfit(reason) => Err(reason.clone()),
    }
}

fn broken(
    runner: &mut dyn Runner,
    scenario: &Scenario,
    run: &Run,
    guarantee: &Guarantee,
) -> Verdict {
    let recording = witness::record(runner, run, Part::Breaking(guarantee.name.to_owned()));
    let headline = recording.as_ref().map_or("a run breaks a guarantee", |it| &it.explanation);
    let mut verdict = Verdict::new(Outcome::Broken, headline);
    if *guarantee == NO_PANIC {
        verdict.outcome = Outcome::Accident;
        verdict.places.extend(recording.as_ref().ok().and_then(|it| it.panic));
    } else {
        let told = recording.as_ref().map_or(guarantee.name, |it| &it.guarantee);
        verdict.broken =
            Some(scenario.promises.iter().find(|it| it.name == told).unwrap_or(guarantee).says);
    }
    if *guarantee == SAME_AGAIN {
        let advice = "A `HashMap` or `HashSet` has another order in every run, so use a `BTreeMap` or `BTreeSet`. Take times and random choices from `ctx`.";
        verdict.remarks.push(advice.into());
    }
    show(&mut verdict, recording, "a failing run");
    verdict.allow_replay(runner.index(), run);
    if runner.compares() && *guarantee != SAME_AGAIN {
        show_original(&mut verdict, runner, run, guarantee);
        if let Some(shown) = &mut verdict.run {
            let answer = runner.witness(&Question::Faults(run.clone(), guarantee.name.into()));
            shown.needed = answer.map_or_default(|ending| ending.needed);
        }
    }
    verdict
}

/// Adds the original's part in a failing run. A verdict needs none, so a failure to record it goes unmentioned.
fn show_original(verdict: &mut Verdict, runner: &mut dyn Runner, run: &Run, guarantee: &Guarantee) {
    let Some(records) = verdict.run.as_ref().map(|it| it.trace.records.len()) else { return };
    let question =
        Question::RecordOriginal { run: run.clone(), records, guarantee: guarantee.name.into() };
    if let Ok(Recording { run, remark, .. }) = witness::recorded(runner, &question) {
        verdict.original = Some(run);
        verdict.remarks.extend(remark);
    }
}

/// Adds a run to a verdict, which stands even if the run could not be recorded.
fn show(verdict: &mut Verdict, recording: Result<Recording, String>, about: &str) {
    match recording {
        Ok(Recording { mut run, remark, .. }) => {
            run.about = about.to_owned();
            verdict.remarks.extend(remark);
            verdict.run = Some(run);
        }
        Err(reason) => verdict.remarks.push(format!("The run cannot be shown: {reason}.")),
    }
}
