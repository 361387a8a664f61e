//! The lab in which a page shows one run of the reader's nodes.

use crate::projects::Project;
use distsys::layer::Time;
use distsys::scenarios::{Run, Scenario};
use lab::catalogue::boards;
use lab::{Chapter, Lab, State};
use std::cell::Cell;

thread_local! {
    static SHOWN: Cell<Option<(Project, &'static [Lab])>> = const { Cell::new(None) };
}

/// Makes a lab with room for this run and a board that suits the guarantee that it breaks, and returns the address that opens it at this time.
pub(crate) fn show(project: Project, run: &Run, guarantee: &str, now: Time) -> String {
    let fixed =
        |(name, &value): (&String, &u64)| (&*name.clone().leak(), &*vec![value].leak(), value);
    let lab = Lab {
        name: "python",
        scenario: project.template.scenario,
        parameters: run.parameters.iter().map(fixed).collect::<Vec<_>>().leak(),
        board: match guarantee {
            "registers::linearizable" => Some(boards::OPERATIONS),
            _ => (project.template.name == "raft").then_some(boards::LOGS),
        },
        endless: true,
        ..Lab::PLAIN
    };
    SHOWN.set(Some((project, vec![lab].leak())));
    State { run: run.clone(), now, ..State::of(&lab) }.address()
}

/// Answers a question of the lab's scripts.
pub(crate) fn answer(question: &str) -> Result<String, String> {
    let (_, labs) = SHOWN.get().ok_or("there is no run to show")?;
    let chapter = Chapter {
        name: "python",
        labs,
        explorers: &[],
        scenarios,
        opened: scenarios,
        judge: None,
        zoo: None,
    };
    Ok(lab::answer(&chapter, question))
}

fn scenarios() -> Vec<Scenario> {
    let Some((project, _)) = SHOWN.get() else { return Vec::new() };
    let mut own = project.own();
    // These guarantees apply only to runs without faults, and are shown only if they are broken.
    own.promises.retain(|it| ![grader::ANSWERS, grader::LEADS].contains(it));
    vec![own]
}
