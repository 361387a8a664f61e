//! A step gets its tick only if the faults that it names have been tried.

use distsys::scenarios::{Run, Scenario, scenarios};
use distsys::sim::trace::{Text, What};
use grader::foreign::{grade_steps, passed, result};
use grader::{Answer, Effort, Plan, Player, Task, Why, watched};
use templates::{Runs, TEMPLATES, Template};

type IsFault = fn(&What<Text>) -> bool;

/// The words with which steps name each kind of fault.
const FAULTS: [(&[&str], IsFault); 6] = [
    (&["packets are lost", "lost packet", "did not arrive"], |it| matches!(it, What::Lose { .. })),
    (&["duplicated", "several times", "twice", "however often"], |it| {
        matches!(it, What::Duplicate { .. })
    }),
    (&["cut "], |it| matches!(it, What::Cut { .. })),
    (&["paused"], |it| matches!(it, What::Pause)),
    (&["crash"], |it| matches!(it, What::Crash { .. })),
    (&["recovers", "after a crash"], |it| matches!(it, What::Recover)),
];

fn worked(template: &Template) -> Scenario {
    watched(scenarios().into_iter().find(|it| it.name == template.scenario).unwrap())
}

#[test]
fn the_runs_of_a_step_have_the_faults_that_it_names() {
    let mut untried = Vec::new();
    for template in TEMPLATES {
        let scenario = worked(template);
        let plan = Plan::of(template, &scenario, Effort::Usual).unwrap();
        for step in template.steps.iter().filter(|it| !matches!(it.runs, Runs::Changes(_))) {
            let title = format!("{}: {}", step.name, step.wanted).to_lowercase();
            for (words, is_fault) in FAULTS {
                let has_it = |run: &Run| {
                    run.report(&scenario).unwrap().trace.records.iter().any(|it| is_fault(&it.what))
                };
                // The random runs come last, and have most kinds of faults.
                let mut runs = plan.runs.iter().rev().filter(|it| it.0 == step.runs);
                if words.iter().any(|it| title.contains(it)) && !runs.any(|it| has_it(&it.1)) {
                    untried.push((template.name, step.name, words[0]));
                }
            }
        }
    }
    assert_eq!(untried, []);
}

/// Stands for nodes that break nothing, and reach every situation but the one with this index.
struct Evasive(usize, Run);

impl Player for Evasive {
    fn play(&mut self, tasks: Vec<Task>, _: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        let answer = |task| match task {
            Task::Steer { situation, .. } => Answer::Steered {
                run: self.1.clone(),
                is_reached: situation != self.0,
                broken: vec![],
            },
            _ => Answer::Broken(vec![]),
        };
        tasks.into_iter().map(answer).collect()
    }
}

#[test]
fn a_step_gets_no_tick_if_its_situation_is_not_reached() {
    let raft = Template::named("raft").unwrap();
    let (scenario, mut text) = (worked(raft), String::new());
    let situations = Plan::of(raft, &scenario, Effort::Quick).unwrap().situations;
    let index = situations.iter().position(|it| it.0.name.ends_with("get it twice")).unwrap();
    let mut player = Evasive(index, Run::new(&scenario, 0));
    let grade = grade_steps(raft, &scenario, Effort::Quick, &mut player, &mut |step| {
        text += &result(raft, step, &mut 0);
    });
    let grade = grade.unwrap();
    assert_eq!(grade.failure, None);
    let verdict = passed(1, &grade, &scenario, |_| Answer::Cost(grader::Cost::default())).unwrap();
    assert!(
        verdict.contains("Undecided steps: 2, 4.") && !verdict.contains("kept every"),
        "{verdict}"
    );
    // Steps 2 and 4 share their runs.
    assert_eq!((text.matches('?').count(), text.matches('✓').count()), (2, 7), "{text}");
    assert!(text.contains("get it twice"), "{text}");
}

/// Stands for nodes that break these guarantees, in this order, in the runs of one situation.
struct Breaking(usize, [&'static str; 2]);

impl Player for Breaking {
    fn play(&mut self, tasks: Vec<Task>, _: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        let answer = |task| match task {
            Task::Steer { situation, .. } if situation == self.0 => {
                Answer::Broken(self.1.map(String::from).into())
            }
            _ => Answer::Broken(vec![]),
        };
        tasks.into_iter().map(answer).collect()
    }
}

#[test]
fn a_run_fails_the_step_that_owns_its_earliest_violation() {
    let raft = Template::named("raft").unwrap();
    let situations = Plan::of(raft, &worked(raft), Effort::Quick).unwrap().situations;
    let index = situations.iter().position(|it| it.0.class == Runs::Crashes).unwrap();
    let [lost, order] = ["raft::leader_completeness", "raft::fifo"];
    for (broken, step, undecided) in [([lost, order], 6, vec![5]), ([order, lost], 5, vec![])] {
        let grade = grade_steps(
            raft,
            &worked(raft),
            Effort::Quick,
            &mut Breaking(index, broken),
            &mut |_| {},
        )
        .unwrap();
        let failure = grade.failure.unwrap();
        assert_eq!(
            (failure.step, failure.why, grade.undecided),
            (step, Why::Broken(broken[0].into()), undecided)
        );
    }
}

#[test]
fn a_vote_that_counts_twice_fails_the_step_that_names_it() {
    let mistake = solutions::SOLUTIONS.iter().find(|it| it.name.ends_with("/vote-counts-twice"));
    let failure = crate::verdicts::graded(mistake.unwrap()).failure.as_ref().unwrap();
    assert!(Template::named("raft").unwrap().steps[failure.step].wanted.contains("several times"));
}
