//! The searches find their mistakes from most seeds, and raise no false alarm.
//!
//! A search reports a violation only after the run has been replayed from its script.

use distsys::scenarios::{Run, Scenario, scenarios};
use distsys::search::Rounds;
use distsys::sim::{Fate, Fault, Script};
use distsys::spec::Kind;
use grader::{Answer, Effort, InProcess, Plan, Player, Task, excuse, grade, watched};
use solutions::SOLUTIONS;
use templates::Template;
use tests::strict::{Strict, smallest};

/// Plays only the two searches and the generator's runs, with other seeds.
struct Reseeded<'a>(InProcess<'a>, u64, &'a Plan);

impl Player for Reseeded<'_> {
    fn play(
        &mut self,
        mut tasks: Vec<Task>,
        enough: &(dyn Fn(&Answer) -> bool + Sync),
    ) -> Vec<Answer> {
        // The search in rounds finds most of them.
        tasks.sort_by_key(|it| matches!(it, Task::Aim { .. }));
        let mut answers = Vec::new();
        for mut task in tasks {
            match &mut task {
                _ if answers.last().is_some_and(enough) => break,
                Task::Aim { seed, .. } | Task::Reorder { seed, .. } => *seed += 1_000 * self.1,
                Task::Steer { situation, number, .. }
                    if self.2.situations[*situation].0.is_drawn() =>
                {
                    *number += 10_000 * self.1;
                }
                _ => {
                    answers.push(Answer::Found(None, 0));
                    continue;
                }
            }
            answers.extend(self.0.play(vec![task], enough));
        }
        answers
    }
}

fn named(name: &str) -> (&'static Template, Scenario) {
    let solution = SOLUTIONS.iter().find(|it| it.name == name).unwrap();
    (Template::named(solution.template).unwrap(), watched((solution.scenario)()))
}

#[test]
#[ignore = "slow"]
fn hard_mistakes_are_rejected_from_nine_of_ten_seeds() {
    let mistakes = [
        "raft/ticks/pre-vote-erases-vote",
        "abd/rounds/timestamp-reused",
        "two-phase-commit/verdicts-only/first-locks-restored",
        "two-phase-commit/cooperative/zero-dropped",
        "two-phase-commit/group-commit/timeout-not-stored",
        "two-phase-commit/group-commit/peer-votes-after-abort",
        "eventual-consistency/change-feed/head-of-own-writes",
        "raft/paper/term-in-memory",
        "raft/sessions/tail-stays",
    ];
    let counts = mistakes.map(|name| {
        let (template, scenario) = named(name);
        let plan = Plan::of(template, &scenario, Effort::Usual).unwrap();
        let is_rejected = |seed: &u64| {
            let mut player = Reseeded(InProcess { scenario: &scenario, threads: 1 }, *seed, &plan);
            grade(template, &scenario, Effort::Usual, &mut player, &mut |_, _, _| {})
                .unwrap()
                .failure
                .is_some()
        };
        (0..10).filter(is_rejected).count()
    });
    println!("{counts:?}");
    assert!(counts.iter().all(|count| *count >= 9), "{counts:?}");
}

#[test]
fn what_it_finds_is_an_ordinary_run_within_the_model() {
    let (_, scenario) = named("raft/ticks/pre-vote-erases-vote");
    let found = Rounds::new(&scenario, scenario.hunts(), 0).unwrap().search(500_000).unwrap();
    let stored = serde_json::to_string(&found.unwrap()).unwrap();
    let run: Run = serde_json::from_str(&stored).unwrap();
    let (small, report) = smallest(&scenario, &run, "raft::election_safety").unwrap();
    assert!(report.breaks("raft::election_safety").is_some());
    assert!(small.script.fates.len() < run.script.fates.len());
    for run in [&run, &small] {
        assert_eq!(excuse(&scenario, run, Kind::Safety), Ok(None));
    }
    // Timers are late only at slow nodes, and never in runs of versions 1 and 2.
    let trace = |run: &Run| run.played_trace(&scenario).unwrap();
    let punctual = Run { script: Script { faults: None, ..run.script.clone() }, ..run.clone() };
    assert_ne!(trace(&run), trace(&Run { version: 2, ..run.clone() }));
    assert_eq!(trace(&punctual), trace(&Run { version: 2, ..punctual.clone() }));
}

#[test]
fn it_loses_duplicates_and_restarts_only_as_the_menu_allows() {
    let (_, scenario) = named("abd/rounds");
    let tried = |menu: &str| {
        let (mut loses, mut duplicates, mut restarts) = (false, false, 0);
        let mut note = |run: &Run| {
            for fate in run.script.fates.values() {
                loses |= *fate == Fate::Lost;
                duplicates |= matches!(fate, Fate::After(times) if times.len() > 1);
            }
            let faults = run.script.faults.iter().flatten();
            restarts = restarts.max(faults.filter(|it| matches!(it.1, Fault::Recover(_))).count());
        };
        let run = Run::new(&scenario, 0).with_faults(menu.parse().unwrap());
        assert_eq!(
            Rounds::new(&scenario, [run], 0).unwrap().reporting(&mut note).search(2_000),
            Ok(None)
        );
        (loses, duplicates, restarts)
    };
    assert_eq!(tried("loss=1% crashes=2"), (true, false, 0));
    assert_eq!(tried("duplicate=1% crashes=2 recovery"), (false, true, 2));
    assert_eq!(tried("loss=1% timing=synchronous:20ms"), (false, false, 0));
}

/// These include algorithms that rely on clocks.
#[test]
fn no_algorithm_of_the_course_raises_an_alarm() {
    let events = if std::env::var_os("DISTSYS_THOROUGH").is_some() { 30_000 } else { 2_000 };
    let mut alarms = Vec::new();
    for scenario in scenarios() {
        let found = Rounds::new(&scenario, scenario.hunts(), 0).unwrap().search(events).unwrap();
        alarms.extend(found.map(|run| {
            format!("{}: {:?}", scenario.name, run.strict_report(&scenario).unwrap().broken())
        }));
    }
    assert!(alarms.is_empty(), "{alarms:#?}");
}
