//! Prints a table of what each of the grader's scripts finds among the known mistakes. Names of templates as arguments
//! select some of them.

use distsys::scenarios::Scenario;
use grader::{Answer, Effort, InProcess, Plan, Player, Task, judge, judged, watched};
use templates::{TEMPLATES, Template};

/// Skips all scripts.
struct Unscripted<'a>(InProcess<'a>);

impl Player for Unscripted<'_> {
    fn play(
        &mut self,
        mut tasks: Vec<Task>,
        enough: &(dyn Fn(&Answer) -> bool + Sync),
    ) -> Vec<Answer> {
        let scripts = tasks.iter().take_while(|it| matches!(it, Task::Steer { .. })).count();
        [vec![Answer::Over; scripts], self.0.play(tasks.split_off(scripts), enough)].concat()
    }
}

/// The numbers of mistakes that a script finds.
#[derive(Clone, Copy, Default)]
struct Row {
    all: usize,
    /// Those that pass without any script.
    by_scripts_only: usize,
    /// Those that pass without this script, and those that then fail at a later step.
    alone: usize,
    earlier: usize,
}

fn main() -> Result<(), String> {
    let names: Vec<_> = std::env::args().skip(1).filter(|it| !it.starts_with('-')).collect();
    println!(
        "| project | script | finds | only scripts find | only it finds | it finds at an earlier step |"
    );
    println!("| --- | --- | --: | --: | --: | --: |");
    for template in
        TEMPLATES.iter().filter(|it| names.is_empty() || names.contains(&it.name.into()))
    {
        // The runs of that one mutant would take hours.
        let mutants = zoo::mutants()
            .chain(zoo::Topic::UNMET.iter().flat_map(|topic| topic.mutants))
            .filter(|it| it.scenario == template.scenario && it.name != "raft-never-backs-off");
        let patches = solutions::SOLUTIONS
            .iter()
            .filter(|it| it.template == template.name && it.faulty.is_some());
        let (mut rows, mut situations) = (Vec::new(), Vec::new());
        for scenario in
            mutants.map(zoo::Mutant::scenario).chain(patches.map(|it| Ok((it.scenario)())))
        {
            let scenario = watched(scenario?);
            let plan = Plan::of(template, &scenario, Effort::Usual)?;
            rows.resize(plan.situations.len(), Row::default());
            count(template, &scenario, &plan, &mut rows)?;
            situations = plan.situations;
        }
        for ((situation, _), Row { all, by_scripts_only, alone, earlier }) in
            situations.iter().zip(rows)
        {
            println!(
                "| {} | {} | {all} | {by_scripts_only} | {alone} | {earlier} |",
                template.name, situation.name
            );
        }
    }
    Ok(())
}

/// Adds one mistake to the rows of the scripts that find it.
fn count(
    template: &Template,
    scenario: &Scenario,
    plan: &Plan,
    rows: &mut [Row],
) -> Result<(), String> {
    let (mut player, mut finders) = (InProcess { scenario, threads: 1 }, Vec::new());
    for (index, (situation, runs)) in plan.situations.iter().enumerate() {
        let failed_step = |answer: &Answer| {
            let broken = &answer.judgement()?.broken;
            template.steps.iter().position(|step| {
                step.runs == situation.class
                    && judged(step, scenario).iter().any(|it| broken.contains(it))
            })
        };
        let task = |number| Task::Steer {
            template: template.name.into(),
            situation: index,
            number,
            is_aloud: false,
        };
        let answers = player.play((0..*runs).map(task).collect(), &|it| failed_step(it).is_some());
        finders.extend(answers.last().and_then(failed_step).map(|step| (index, step)));
    }
    if finders.is_empty() {
        return Ok(());
    }
    let unscripted =
        judge(template, scenario, Effort::Usual, &mut Unscripted(player), &mut |_, _, _| {})?
            .map(|it| it.step);
    for &(index, step) in &finders {
        let without =
            finders.iter().filter(|it| it.0 != index).map(|it| it.1).chain(unscripted).min();
        rows[index].all += 1;
        rows[index].by_scripts_only += usize::from(unscripted.is_none());
        rows[index].alone += usize::from(without.is_none());
        rows[index].earlier += usize::from(without > Some(step));
    }
    Ok(())
}
