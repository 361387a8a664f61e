//! Gradings that play only some of the grader's tasks in a quick test, and all of them with `DISTSYS_FULL=1`.
//!
//! A mistake is graded by the one run in which it was last rejected. `cargo book bless` stores these runs.

use distsys::scenarios::{Run, Scenario};
use grader::foreign::carry_out;
use grader::{Answer, Effort, Failure, Grade, Judgement, Player, Task, Why, grade};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use support::{effort, golden};
use templates::Template;

const FILE: &str = "grader-solutions.txt";

/// Returns the lines of the file: the name of a mistake, a tab, and its [`Rejection`] in JSON.
fn stored_lines() -> BTreeMap<String, String> {
    let text = std::fs::read_to_string(golden::path(FILE)).unwrap_or_default();
    let lines = text.lines().filter_map(|line| line.split_once('\t'));
    lines.map(|(name, json)| (name.into(), json.into())).collect()
}

/// How the grader has found a mistake.
#[derive(Serialize, Deserialize)]
enum Rejection {
    /// By this task of its plan.
    Planned(Task),
    /// By a search, whose find it has shrunk to this run.
    Searched { guarantee: String, run: Run },
}

/// A player whose answers come from a function.
struct Answering<F>(F);

impl<F: FnMut(Task) -> Answer> Player for Answering<F> {
    fn play(&mut self, tasks: Vec<Task>, enough: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        let mut answers = Vec::new();
        for task in tasks {
            answers.push(self.0(task));
            if answers.last().is_some_and(enough) {
                break;
            }
        }
        answers
    }
}

/// A watched solution, and the template by which it is graded.
pub(crate) struct Candidate<'a> {
    pub(crate) template: &'a Template,
    pub(crate) scenario: &'a Scenario,
}

impl Candidate<'_> {
    /// Grades a correct solution. A quick test plays a sample of the runs, and still tries to reach every situation.
    pub(crate) fn grade_correct(&self, effort: Effort) -> Grade {
        let (mut reached, mut tasks) = (BTreeSet::new(), 0..);
        self.grade(effort, |task| {
            let is_sampled = tasks.next().is_some_and(support::sample::includes);
            match task {
                Task::Steer { situation, .. } if !reached.contains(&situation) => {
                    let answer = self.play(task);
                    if let Answer::Steered { is_reached: true, .. } = answer {
                        reached.insert(situation);
                    }
                    answer
                }
                Task::Steer { .. } | Task::Play { .. } if !is_sampled => {
                    Answer::breaking(Vec::new())
                }
                _ => self.play(task),
            }
        })
    }

    /// Grades a mistake with the usual effort. A quick test searches only if the stored run no longer fails.
    pub(crate) fn grade_mistake(&self, name: &str) -> Grade {
        if effort::quick() {
            let replayed = stored(name).map(|rejection| self.replay(&rejection));
            return replayed.filter(|it| it.failure.is_some()).unwrap_or_else(|| self.search().0);
        }
        let (grade, rejection) = self.search();
        if let Some(rejection) = rejection {
            assert_eq!(self.replay(&rejection).failure, grade.failure, "the replay of {name}");
            check_stored(name, &rejection);
        }
        grade
    }

    /// Plays all tasks, and also returns how a broken guarantee was found.
    fn search(&self) -> (Grade, Option<Rejection>) {
        let mut failing = Vec::new();
        let grade = self.grade(Effort::Usual, |task| {
            let answer = self.play(task.clone());
            if let (Task::Play { run, .. }, Answer::Played(Judgement { broken, .. }))
            | (_, Answer::Steered { run, judgement: Judgement { broken, .. }, .. }) =
                (&task, &answer)
                && !broken.is_empty()
            {
                failing.push((run.clone(), task));
            }
            answer
        });
        let Some(Failure { run, why: Why::Broken(guarantee), .. }) = grade.failure.clone() else {
            return (grade, None);
        };
        let rejection = match failing.into_iter().find(|(played, _)| *played == run) {
            Some((_, task)) => Rejection::Planned(task),
            None => Rejection::Searched { guarantee, run },
        };
        (grade, Some(rejection))
    }

    /// Plays only the stored run. The grader must still ask for it, or for a search, and charge it to a step.
    fn replay(&self, rejection: &Rejection) -> Grade {
        self.grade(Effort::Usual, |task| match (rejection, &task) {
            (Rejection::Planned(stored), _) if *stored == task => self.play(task),
            (
                Rejection::Searched { guarantee, run },
                Task::Vary { .. } | Task::Aim { .. } | Task::Reorder { .. },
            ) => match self.play(Task::Play { run: run.clone(), twice: false }) {
                Answer::Played(Judgement { broken, .. }) if broken.contains(guarantee) => {
                    Answer::Found(Some((run.clone(), vec![guarantee.clone()])), 1)
                }
                _ => Answer::breaking(Vec::new()),
            },
            // Shrinking can move a failure to an earlier step, which only a full test compares.
            (Rejection::Planned(_), Task::Shrink { .. }) if !effort::quick() => self.play(task),
            (_, Task::Shrink { run, .. }) => Answer::Smallest(run.clone()),
            _ => Answer::breaking(Vec::new()),
        })
    }

    fn grade(&self, effort: Effort, answer: impl FnMut(Task) -> Answer) -> Grade {
        grade(self.template, self.scenario, effort, &mut Answering(answer), &mut |_, _, _| {})
            .expect("it can be graded")
    }

    fn play(&self, task: Task) -> Answer {
        carry_out(self.scenario, task, &mut |_| {})
    }
}

fn stored(name: &str) -> Option<Rejection> {
    serde_json::from_str(stored_lines().get(name)?).ok()
}

/// Compares the line of a mistake with the file, or rewrites it. The other lines stay, because their tests may not run.
fn check_stored(name: &str, rejection: &Rejection) {
    let json = serde_json::to_string(rejection).unwrap();
    if std::env::var_os("BLESS").is_none() {
        return golden::check_lines(FILE, &format!("{name}\t{json}"));
    }
    // Tests in other threads and processes rewrite their lines, too.
    let turn =
        std::fs::File::create(shell::scratch_folder().join("grader-solutions.lock")).unwrap();
    turn.lock().unwrap();
    let mut stored = stored_lines();
    stored.insert(name.into(), json);
    let lines = stored.iter().flat_map(|(name, json)| [name, "\t", json, "\n"]);
    golden::check(FILE, &lines.collect::<String>());
}

#[test]
#[cfg(feature = "quorum")]
fn a_stored_run_rejects_the_mistake_and_not_its_original() {
    let template = Template::named("abd").unwrap();
    for mistake in ["abd/rounds/ack-before-store", "abd/rounds/timestamp-reused"] {
        let named = |name| solutions::SOLUTIONS.iter().find(|it| it.name == name).unwrap();
        // While the file is being rewritten, this waits for the mistake's line.
        crate::verdicts::graded(named(mistake));
        let rejection = stored(mistake).unwrap();
        let are_rejected = [mistake, "abd/rounds"].map(|name| {
            let scenario = (named(name).scenario)();
            let candidate = Candidate { template, scenario: &grader::watched(scenario) };
            candidate.replay(&rejection).failure.is_some()
        });
        assert_eq!(are_rejected, [true, false], "{mistake}: run `cargo book bless`");
    }
}
