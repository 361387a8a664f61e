//! A step tries the faults that it names, and is charged with the violations that it owns.

use crate::shortcuts::Candidate;
use distsys::layer::names::{A, B};
use distsys::scenarios::{Run, Scenario, scenarios};
use distsys::sim::trace::{Text, What};
use distsys::sim::{Fault, Script};
use grader::foreign::{Steps, grade_steps, passed, result};
use grader::{Answer, Effort, Grade, Plan, Player, Task, Why, watched};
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

/// Returns the runs of a class that the generator and the scripts make. The generator's have most kinds of faults.
fn steered(
    template: &Template,
    scenario: &Scenario,
    plan: &Plan,
    class: Runs,
) -> impl Iterator<Item = Run> {
    let situations =
        plan.situations.iter().enumerate().rev().filter(move |(_, it)| it.0.class == class);
    let tasks = situations.flat_map(move |(situation, it)| {
        (0..it.1).map(move |number| Task::Steer {
            is_aloud: false,
            template: template.name.into(),
            situation,
            number,
        })
    });
    tasks.filter_map(|task| match grader::foreign::carry_out(scenario, task, &mut |_| {}) {
        Answer::Steered { run, .. } => Some(run),
        _ => None,
    })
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
                    run.played_trace(&scenario).unwrap().records.iter().any(|it| is_fault(&it.what))
                };
                let fixed = plan.runs.iter().filter(|it| it.0 == step.runs).map(|it| it.1.clone());
                let mut runs = steered(template, &scenario, &plan, step.runs).chain(fixed);
                if words.iter().any(|it| title.contains(it)) && !runs.any(|it| has_it(&it)) {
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
                judgement: grader::Judgement::default(),
            },
            _ => Answer::breaking(vec![]),
        };
        tasks.into_iter().map(answer).collect()
    }
}

#[test]
fn a_situation_that_is_not_reached_is_named_and_costs_no_tick() {
    let raft = Template::named("raft").unwrap();
    let (scenario, mut text) = (worked(raft), String::new());
    let situations = Plan::of(raft, &scenario, Effort::Quick).unwrap().situations;
    let index = situations.iter().position(|it| it.0.name.ends_with("get it twice")).unwrap();
    let mut player = Evasive(index, Run::new(&scenario, 0));
    let grade = grade_steps(raft, &scenario, Effort::Quick, Steps::All, &mut player, &mut |step| {
        text += &result(raft, step, &mut 0);
    });
    let grade = grade.unwrap();
    assert_eq!(grade.failure, None);
    let verdict =
        passed(1, &grade, Some(&scenario), |_| Answer::Cost(grader::Cost::default())).unwrap();
    assert!(
        verdict.split_once("were not reached").unwrap().1.contains("get it twice"),
        "{verdict}"
    );
    assert_eq!((text.matches('?').count(), text.matches('✓').count()), (0, 9), "{text}");
    assert!(text.contains("get it twice"), "{text}");
}

/// Stands for nodes that break these guarantees, in this order, in the runs of one situation.
struct Breaking(usize, [&'static str; 2]);

impl Player for Breaking {
    fn play(&mut self, tasks: Vec<Task>, _: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        let answer = |task| match task {
            Task::Steer { situation, .. } if situation == self.0 => {
                Answer::breaking(self.1.map(String::from).into())
            }
            _ => Answer::breaking(vec![]),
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
            Steps::UntilFailure,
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

#[test]
fn two_leaders_in_one_term_fail_the_step_that_names_them_even_if_a_link_is_cut() {
    let mistake = solutions::SOLUTIONS.iter().find(|it| it.name.ends_with("/half-the-votes"));
    let failure = crate::verdicts::graded(mistake.unwrap()).failure.as_ref().unwrap();
    assert_eq!(Template::named("raft").unwrap().steps[failure.step].name, "one leader a term");
}

#[test]
fn a_leader_that_drops_entries_as_it_steps_down_fails_the_step_about_that_function() {
    let name = "raft-deposed-leader-truncates";
    let mut mutants = zoo::Topic::UNMET.iter().flat_map(|topic| topic.mutants);
    let mutant = mutants.find(|mutant| mutant.name == name).unwrap();
    let template = Template::named("raft").unwrap();
    let scenario = &watched(mutant.scenario().unwrap());
    let Grade { failure, undecided, .. } = Candidate { template, scenario }.grade_mistake(name);
    assert_eq!(template.steps[failure.unwrap().step].name, "survives partitions");
    assert_eq!(undecided, [0; 0], "only a later step has found it");
}

/// Grades all steps of Raft, and returns the sign that each has in the end.
fn signs(player: &mut dyn Player) -> String {
    let (raft, mut signs) = (Template::named("raft").unwrap(), [' '; 9]);
    let grade = grade_steps(raft, &worked(raft), Effort::Quick, Steps::All, player, &mut |it| {
        signs[it.step] = result(raft, it, &mut 0).chars().find(|it| "✓✗?".contains(*it)).unwrap();
    });
    assert_eq!(grade.unwrap().failure.map(|it| it.step), signs.iter().position(|it| *it == '✗'));
    String::from_iter(signs)
}

/// Stands for nodes whose answers come from a function.
struct Answering<F>(F);

impl<F: FnMut(Task) -> Option<Answer>> Player for Answering<F> {
    fn play(&mut self, tasks: Vec<Task>, _: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        tasks.into_iter().map(|it| self.0(it).unwrap_or(Answer::breaking(vec![]))).collect()
    }
}

#[test]
fn the_find_of_a_search_is_charged_to_the_step_that_owns_it() {
    let plain = Run::new(&worked(Template::named("raft").unwrap()), 0);
    let with = |fault| {
        plain.clone().with_script(Script { faults: Some(vec![(1, fault)]), ..Script::calm() })
    };
    let [crash, cut] = [Fault::Crash(A), Fault::Cut(vec![A], vec![B])].map(with);
    for (smallest, guarantee, expected) in [
        (&crash, "raft::election_safety", "✓✓✓✓✓✗✓✓?"),
        (&crash, "raft::committed_stays", "✓✓✓✓✓✓✗✓?"),
        (&cut, "raft::election_safety", "✓✗✓✓✓✓✓✓?"),
        (&cut, "raft::log_matching", "✓✓✓✗✓✓✓✓?"),
        (&cut, "raft::committed_stays", "✓✓✓✓✗✓✓✓?"),
        (&plain, "raft::committed_stays", "✓✓✓✓✗✓✓✓?"),
        (&cut, "raft::progress", "✓✓✓✓✗✓✓✓?"),
    ] {
        let mut player = Answering(|task| match task {
            Task::Aim { .. } => {
                Some(Answer::Found(Some((crash.clone(), vec![guarantee.into()])), 1))
            }
            Task::Shrink { .. } => Some(Answer::Smallest(smallest.clone())),
            _ => None,
        });
        assert_eq!(signs(&mut player), expected, "{guarantee}");
    }
}

#[test]
fn a_planned_run_fails_an_earlier_step_if_its_faults_are_beside_the_point() {
    let raft = Template::named("raft").unwrap();
    let plan = Plan::of(raft, &worked(raft), Effort::Quick).unwrap();
    let plain = Run::new(&worked(raft), 0);
    let with = |faults| plain.clone().with_script(Script { faults, ..Script::calm() });
    let lossy = with(None);
    let [crash, cut] =
        [Fault::Crash(A), Fault::Cut(vec![A], vec![B])].map(|it| with(Some(vec![(1, it)])));
    for (class, smallest, guarantee, expected) in [
        (Runs::Cut, &cut, "raft::election_safety", "✓✗✓✓?✓✓✓✓"),
        (Runs::Cut, &lossy, "raft::committed_stays", "✓✓✓✓✗✓✓✓✓"),
        (Runs::Crashes, &crash, "raft::election_safety", "✓✓✓✓✓✗✓✓✓"),
        (Runs::Crashes, &cut, "raft::election_safety", "✓✗✓✓✓?✓✓✓"),
        (Runs::Crashes, &lossy, "raft::committed_stays", "✓✓✓✓✓✓✗✓✓"),
        (Runs::Crashes, &lossy, "raft::progress", "✓✓✓✗✓✓✓?✓"),
        (Runs::Crashes, &cut, "raft::progress", "✓✓✓✓✗✓✓?✓"),
    ] {
        let mut player = Answering(|task| match task {
            Task::Steer { situation, .. } if plan.situations[situation].0.class == class => {
                Some(Answer::breaking(vec![guarantee.into()]))
            }
            Task::Shrink { .. } => Some(Answer::Smallest(smallest.clone())),
            _ => None,
        });
        assert_eq!(signs(&mut player), expected, "{class:?}, {guarantee}");
    }
}

#[test]
fn a_stale_read_without_a_crash_is_charged_to_the_step_about_reads() {
    let store = Template::named("key-value-store").unwrap();
    let scenario = worked(store);
    let plan = Plan::of(store, &scenario, Effort::Quick).unwrap();
    let lossy = Run::new(&scenario, 0).with_script(Script::calm());
    let stale = || vec!["registers::linearizable".to_string()];
    for is_found_by_search in [true, false] {
        let mut player = Answering(|task| match task {
            Task::Aim { .. } => Some(Answer::Found(Some((lossy.clone(), stale())), 1)),
            Task::Steer { situation, .. } if !is_found_by_search => {
                let has_crashes = plan.situations[situation].0.class == Runs::Crashes;
                has_crashes.then(|| Answer::breaking(stale()))
            }
            Task::Shrink { .. } => Some(Answer::Smallest(lossy.clone())),
            _ => None,
        });
        let grade = grader::grade(store, &scenario, Effort::Quick, &mut player, &mut |_, _, _| {});
        let failure = grade.unwrap().failure.unwrap();
        assert_eq!(store.steps[failure.step].name, "reads what was written");
    }
}

#[test]
fn later_steps_earn_their_marks_unless_the_nodes_do_nothing() {
    let broken = |name: &str| Some(Answer::breaking(vec![name.into()]));
    let only_in_scripts =
        |task| broken("raft::election_safety").filter(|_| matches!(task, Task::Steer { .. }));
    assert_eq!(signs(&mut Answering(only_in_scripts)), "✓✗✓✓✗✗✓✓✓");
    assert_eq!(signs(&mut Answering(|_| broken("raft::progress"))), "✗".repeat(9));
}

#[test]
fn a_search_that_finds_the_same_violation_costs_no_further_step() {
    let raft = Template::named("raft").unwrap();
    let plan = Plan::of(raft, &worked(raft), Effort::Quick).unwrap();
    let lost = || vec!["raft::leader_completeness".to_string()];
    let mut player = Answering(|task| match task {
        Task::Steer { situation, .. } if plan.situations[situation].0.class == Runs::Crashes => {
            Some(Answer::breaking(lost()))
        }
        Task::Aim { .. } => Some(Answer::Found(Some((plan.scenes[0].clone(), lost())), 1)),
        _ => None,
    });
    assert_eq!(signs(&mut player), "✓✓✓✓✓✓✗✓?");
}
