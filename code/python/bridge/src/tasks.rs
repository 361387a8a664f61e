//! Lets several instances of the module share a grading.

use crate::grading::{self, Nodes};
use crate::host;
use crate::projects::Project;
use distsys::scenarios::{Run, Scenario};
use grader::foreign::{StepResult, Steps, Tasks, grade_steps, is_large, result};
use grader::{Answer, Effort, Task};
use serde_json::{Value, json};
use std::cell::{Cell, RefCell};

struct Planned {
    nodes: Nodes,
    effort: Effort,
    steps: Steps,
    tasks: Tasks,
}

thread_local! {
    static PLANNED: RefCell<Option<Planned>> = const { RefCell::new(None) };
}

/// Lists the tasks of a grading in which nothing fails. Returns the title, the steps and their ends.
pub(crate) fn plan(project: Project, effort: Effort, steps: Steps) -> Result<Value, String> {
    let (template, nodes) = (project.template, Nodes::of(project));
    let tasks = Tasks::of_steps(template, &nodes.0, effort)?;
    let names = Vec::from_iter(template.steps.iter().map(|it| it.name));
    let plan = json!({ "title": template.title, "steps": names, "ends": tasks.ends() });
    PLANNED.set(Some(Planned { nodes, effort, steps, tasks }));
    Ok(plan)
}

/// Plays a task, or goes on after the run that was `fatal` to an earlier worker. Returns its answer, and whether that may
/// end the grading.
pub(crate) fn play(index: usize, mut fatal: Option<Run>) -> Result<Value, String> {
    PLANNED.with_borrow(|planned| {
        let Planned { nodes, tasks, steps, .. } = planned.as_ref().ok_or("nothing is planned")?;
        let mut played = tasks.play(index, &nodes.0, |task| match fatal.take() {
            Some(run) => Answer::Died(String::new(), Some(run)),
            None => nodes.ask_noting(task, &mut announcer(&nodes.0, task)),
        })?;
        played.fails &= *steps == Steps::UntilFailure;
        Ok(json!(played))
    })
}

/// Returns a function that tells the host whether the run that begins is large. A limit that is met in such a run does not
/// end the grading.
fn announcer<'a>(scenario: &'a Scenario, task: &'a Task) -> impl FnMut(&Run) + 'a {
    let mut was_large = false;
    move |run| {
        let is_large =
            matches!(task, Task::Play { .. } | Task::Steer { .. }) && is_large(scenario, run);
        if std::mem::replace(&mut was_large, is_large) || is_large {
            host::tell(&("large", serde_json::to_string(run).ok().filter(|_| is_large)));
        }
    }
}

/// Judges the answers to the first tasks, and tells the host about each step that they decide. Returns the result of
/// the grading, or `null` if it needs more answers.
pub(crate) fn judge(project: Project, answers: &[String]) -> Result<Value, String> {
    PLANNED.with_borrow(|planned| {
        let Planned { nodes, effort, steps, tasks } =
            planned.as_ref().ok_or("nothing is planned")?;
        let (needs_more, mut runs) = (Cell::new(false), 0);
        let mut reader = tasks.reader(answers, &needs_more, |task| nodes.ask(task));
        let mut on_step = |done: &StepResult| {
            if !needs_more.get() {
                let line = result(project.template, done, &mut runs);
                host::tell(&("step", done.step, done.is_passed, line, &done.untried));
            }
        };
        let grade =
            grade_steps(project.template, &nodes.0, *effort, *steps, &mut reader, &mut on_step)?;
        if needs_more.get() { Ok(Value::Null) } else { grading::conclude(project, &grade, runs) }
    })
}
