//! Explains a grade, replays a run and gives hints. The results are JSON, which `report.py` lays out.

use crate::projects::Project;
use crate::reaction::{forget, uncached, work};
use crate::{host, node, stage};
use distsys::draw::story::Times;
use distsys::draw::terminal;
use distsys::scenarios::{Run, Scenario};
use distsys::sim::{Move, Text, Trace};
use grader::foreign::{
    Hint, STORM_HINT, STORM_QUESTION, StepResult, Stuck, beginning, capitalised, carry_out,
    first_broken, kept, most_telling, passed, question, result, storm,
};
use grader::{Answer, Explained, Grade, Player, SAME_AGAIN, Shown, Task, Why};
use serde_json::{Value, json};
use std::cell::Cell;

/// The [`work`] that shrinking may take, which is about half a minute. If it is not enough, the run stays larger.
const WORK_TO_SHRINK: u64 = 8_000_000;

/// The number of a flood's first events that the picture and the debugger get.
const EVENTS_OF_A_FLOOD: usize = 1_000;

thread_local! {
    /// The [`work`] after which no further run begins.
    static LIMIT: Cell<u64> = const { Cell::new(u64::MAX) };
}

/// Carries out tasks with the reader's nodes, one after the other.
pub(crate) struct Nodes(pub(crate) Scenario);

impl Nodes {
    pub(crate) fn of(project: Project) -> Self {
        Nodes(project.own().with_worlds(&[], |open| {
            if work() < LIMIT.get() { open() } else { Err("it takes too long".to_string()) }
        }))
    }

    pub(crate) fn ask(&self, task: &Task) -> Answer {
        self.ask_noting(task, &mut |_| {})
    }

    /// Does the same, and passes the runs that the task reports to `on_run` before they are played.
    pub(crate) fn ask_noting(&self, task: &Task, on_run: &mut dyn FnMut(&Run)) -> Answer {
        if let Task::Play { run, .. } = task {
            on_run(run);
        }
        let mut on_progress = |answer| {
            if let Answer::Trying(run) = answer {
                on_run(&run);
            }
        };
        let mut answer = || carry_out(&self.0, task.clone(), &mut on_progress);
        match task {
            // With cached reactions, every node would seem deterministic.
            Task::Play { twice: true, .. } => uncached(answer),
            Task::Show { guarantee, .. } if guarantee == SAME_AGAIN.name => uncached(answer),
            Task::Shrink { run, guarantee } => {
                // The result must not depend on which tasks this instance has played.
                forget();
                node::forget_exception();
                let is_short = || run.played_trace(&self.0).is_ok_and(|it| it.records.len() < 30);
                // The shrinker would crash the nodes that have had no event yet, which only distracts.
                if guarantee == grader::NO_PANIC.name && is_short() {
                    return Answer::Smallest(run.clone());
                }
                LIMIT.set(work() + WORK_TO_SHRINK);
                let answer = node::with_same_exception(answer);
                LIMIT.set(u64::MAX);
                let fails = |run: &Run| {
                    run.verdict(&self.0).is_ok_and(|it| it.violation(guarantee).is_some())
                };
                match answer {
                    Answer::Smallest(small) | Answer::PartlyShrunk(small) if !fails(&small) => {
                        Answer::PartlyShrunk(run.clone())
                    }
                    answer => answer,
                }
            }
            _ => answer(),
        }
    }

    fn show(&self, run: &Run, guarantee: &str) -> Result<Shown, String> {
        self.show_first(None, run, guarantee)
    }

    fn show_first(
        &self,
        events: Option<usize>,
        run: &Run,
        guarantee: &str,
    ) -> Result<Shown, String> {
        let (run, guarantee) = (run.clone(), guarantee.to_string());
        match self.ask(&Task::Show { run, guarantee, events, colour: false, names_faults: true }) {
            Answer::Shown(shown) => Ok(*shown),
            Answer::Unfit(error) => Err(error),
            _ => Err("the run cannot be shown".to_string()),
        }
    }

    /// Returns the reason why a run cannot be finished, if a flood ends it.
    fn flood(&self, run: &Run) -> Option<String> {
        match self.ask(&Task::Play { run: run.clone(), twice: false }) {
            Answer::Died(how, _) => Some(how),
            _ => None,
        }
    }
}

/// For explanations, which ask for one task at a time.
impl Player for &Nodes {
    fn play(&mut self, tasks: Vec<Task>, _: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        tasks.iter().map(|task| self.ask(task)).collect()
    }
}

/// Describes the smallest run that fails in a grading, or else a run without faults.
pub(crate) fn conclude(project: Project, grade: &Grade, runs: usize) -> Result<Value, String> {
    let nodes = Nodes::of(project);
    let Some(failure) = &grade.to_explain() else {
        let mut verdict = passed(runs, grade, project.worked().as_ref(), |task| nodes.ask(task))?;
        if let Some(unchecked) = project.template.unchecked() {
            verdict += &format!("\nThe grader does not check {unchecked}.");
        }
        let run = Run::new(&nodes.0, 1);
        let run = described(project, &run, "", &nodes.show(&run, "")?)?;
        return Ok(json!({ "passed": true, "verdict": verdict, "run": run }));
    };
    let guarantee = match &failure.why {
        Why::Broken(guarantee) => guarantee,
        Why::Died(how) => return flooded(project, failure.step, &failure.run, how),
        Why::Unfit(error) => return Err(error.clone()),
    };
    let explained = grader::explain(project.template, &mut &nodes, failure, false)?;
    failed(project, failure.step, guarantee, &explained)
}

/// Plays the run that has failed a step before. Returns `null` unless it breaks the same guarantee again. That of a flood has no name.
pub(crate) fn retry(
    project: Project,
    step: usize,
    guarantee: &str,
    run: Run,
) -> Result<Value, String> {
    let nodes = Nodes::of(project);
    let wanted = project.template.steps.get(step).ok_or("the step that failed is gone")?;
    let tell_step = || {
        let line = result(project.template, &StepResult { step, ..StepResult::default() }, &mut 0);
        host::tell(&("again", step, line));
    };
    if guarantee.is_empty() {
        let Some(how) = nodes.flood(&run) else { return Ok(Value::Null) };
        tell_step();
        return flooded(project, step, &run, &how);
    }
    let mut verdict = run.verdict(&nodes.0)?;
    verdict.blame_only(|it| it.name == guarantee || *it == grader::NO_PANIC);
    if first_broken(&nodes.0, &verdict)?.is_none_or(|(it, _)| it.name != guarantee) {
        return Ok(Value::Null);
    }
    tell_step();
    let shown = nodes.show(&run, guarantee)?;
    let ask = question(guarantee, wanted, &shown);
    failed(project, step, guarantee, &Explained { run, shown, ask })
}

fn failed(
    project: Project,
    step: usize,
    guarantee: &str,
    explained: &Explained,
) -> Result<Value, String> {
    let Explained { run, shown, ask } = explained;
    Ok(json!({
        "passed": false,
        "verdict": capitalised(&shown.explanation),
        "step": step,
        "ask": ask,
        "run": described(project, run, guarantee, shown)?,
    }))
}

/// Describes a run that a flood has ended, by its beginning and by the exchange that repeats.
fn flooded(project: Project, step: usize, run: &Run, how: &str) -> Result<Value, String> {
    let (nodes, mut walked) = (Nodes::of(project), Vec::new());
    carry_out(&nodes.0, Task::Walk(run.clone()), &mut |answer| {
        if let Answer::Next(event) = answer {
            walked.push(event);
        }
    });
    let Shown { svg, terminal, .. } = nodes.show_first(Some(EVENTS_OF_A_FLOOD), run, "")?;
    let mut shown = Shown { svg, ..storm(&Vec::from_iter(walked.iter().map(String::as_str)), how) };
    shown.cause.summary = std::mem::replace(&mut shown.terminal, terminal);
    let trace = beginning(&nodes.0, run, EVENTS_OF_A_FLOOD)?;
    Ok(json!({
        "passed": false,
        "verdict": capitalised(&shown.explanation),
        "step": step,
        "ask": STORM_QUESTION,
        "run": with_calls(project, run, ("", None), &shown, &trace)?,
    }))
}

/// Plays one run, and describes all of it.
pub(crate) fn replay(project: Project, run: &Run) -> Result<Value, String> {
    let nodes = Nodes::of(project);
    if let Some(how) = nodes.flood(run) {
        return flooded(project, 0, run, &how);
    }
    let judged = run.verdict(&nodes.0)?;
    let mut report = judged.report(&nodes.0);
    let guarantee = first_broken(&nodes.0, &judged)?.map_or("", |(it, _)| it.name);
    let mut shown = nodes.show(run, guarantee)?;
    let (passed, verdict) = match (guarantee, report.error) {
        ("", None) => (true, kept(&nodes.0, run)?),
        ("", Some(error)) => (false, format!("The run could not be finished: {error}.")),
        _ => (false, capitalised(&shown.explanation)),
    };
    report.trace.records.retain(|record| shown.wrong_at.is_none_or(|at| record.at <= at));
    shown.terminal = terminal(&report.trace, false, &nodes.0.style);
    Ok(
        json!({ "passed": passed, "verdict": verdict, "run": described(project, run, guarantee, &shown)? }),
    )
}

/// Returns a hint, or `null` if the run keeps the guarantee.
pub(crate) fn hint(
    project: Project,
    index: usize,
    step: usize,
    guarantee: &str,
    run: &Run,
) -> Result<Value, String> {
    let (template, nodes) = (project.template, Nodes::of(project));
    let step = template.steps.get(step).ok_or("the step that failed is gone")?;
    if guarantee.is_empty() {
        return Ok(json!(nodes.flood(run).map(|_| Hint { text: STORM_HINT.into(), svg: None })));
    }
    let shown = &nodes.show(run, guarantee)?;
    if shown.explanation.is_empty() {
        return Ok(Value::Null);
    }
    let stuck = Stuck { template, step, scenario: &nodes.0, guarantee, run, shown };
    let worked = project.worked().ok_or("the only hint about a problem is on its page")?;
    Ok(json!(stuck.hint(index, worked)?))
}

/// Describes a run up to its violation.
fn described(project: Project, run: &Run, guarantee: &str, shown: &Shown) -> Result<Value, String> {
    let scenario = project.own();
    let mut report = run.verdict(&scenario)?.report_as_planned(&scenario);
    let last = shown.wrong_at.and(report.breaks(guarantee)).and_then(|it| it.records.iter().max());
    let told = most_telling(&report, guarantee).map_or(guarantee, |(it, _)| it.name);
    if let Some(&last) = last {
        report.trace.records.truncate(last as usize + 1);
    }
    let says = scenario.promises.iter().find(|it| it.name == told).map(|it| it.says);
    with_calls(project, run, (guarantee, says), shown, &report.trace)
}

/// Describes the part of a run that has this trace. It is played once more, so that Python can note each call of a handler.
fn with_calls(
    project: Project,
    run: &Run,
    (guarantee, says): (&str, Option<&str>),
    shown: &Shown,
    trace: &Trace<Text>,
) -> Result<Value, String> {
    let scenario = project.own();
    let (records, times) = (&trace.records, Times::of(trace));
    // The time of the last marked event, at which the lab opens.
    let mut opening = 0;
    uncached(|| {
        host::tell(&("moment", times.ms(0), false, false, 0));
        let mut world = scenario.open(run)?;
        while let Some(next) = records.get(world.records()) {
            let is_listed = shown.cause.summarised.contains(&world.records());
            let is_marked = shown.cause.marked.iter().any(|it| it.0 == world.records());
            host::tell(&("moment", times.ms(next.at), is_listed, is_marked, world.records()));
            opening = if is_marked { next.at } else { opening };
            if world.play(Move::Next).is_err() {
                break;
            }
        }
        Ok::<_, String>(())
    })?;
    Ok(json!({
        "json": serde_json::to_string(run).map_err(|error| error.to_string())?,
        "guarantee": guarantee,
        "says": says,
        "shown": shown,
        "address": stage::show(project, run, guarantee, opening),
    }))
}
