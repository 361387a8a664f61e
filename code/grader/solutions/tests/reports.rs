//! Every sentence of a report is true of its run, and the listed events are enough to break the guarantee.
//!
//! The checks use the simulator and its trace, but nothing of the grader's replay.
//! `ONLY=part-of-name` selects mistakes of the zoo, and `SHOW=1` prints their screens, each with
//! its length and with where it has the first event that the mistake changes.

mod faults;
mod headline;
mod origins;
mod replay;
mod rows;
mod screen;

use crate::verdicts::graded;
use distsys::layer::SECONDS;
use distsys::scenarios::{Run, Scenario};
use distsys::sim::trace::{Record, Text, Trace, What};
use distsys::spec::Kind;
use grader::{Explained, Failure, InProcess, Why, explain, watched};
use solutions::{SOLUTIONS, Solution};
use templates::Template;
use tests::strict::Strict;

/// Mistakes that are found and explained quickly.
const QUICK: [&str; 5] = [
    "eventual-consistency/copies/one-request-at-a-time",
    "fifo-link/",
    "raft/paper/own-vote-restarts-timer",
    "two-phase-commit/cooperative/",
    "unseen/",
];

/// A failed check, with the sentence that it is about.
type Checked = Result<(), String>;

fn require(holds: bool, sentence: &str) -> Checked {
    if holds { Ok(()) } else { Err(format!("not true of the run: {sentence}")) }
}

struct Report {
    scenario: Scenario,
    /// The same solution without the mistake.
    correct: Scenario,
    guarantee: String,
    /// Empty for the zoo, whose mutants share their files.
    source: String,
    explained: Explained,
}

impl Report {
    fn new(template: &'static Template, scenario: Scenario, failure: &Failure) -> Report {
        let Why::Broken(guarantee) = failure.why.clone() else { panic!("{:?}", failure.why) };
        let mut player = InProcess { scenario: &scenario, threads: 1 };
        let explained = explain(template, &mut player, failure, false).unwrap();
        let mut all = distsys::scenarios::scenarios().into_iter();
        let correct = watched(all.find(|it| it.name == template.scenario).unwrap());
        Report { scenario, correct, guarantee, source: String::new(), explained }
    }

    fn of(solution: &Solution) -> Report {
        let template = Template::named(solution.template).unwrap();
        let failure = graded(solution).failure.as_ref().expect("a mistake is rejected");
        let mut report = Report::new(template, watched((solution.scenario)()), failure);
        report.source = std::fs::read_to_string(solution.file).unwrap();
        let (original, _) = solution.name.rsplit_once('/').unwrap();
        if let Some(original) = SOLUTIONS.iter().find(|it| it.name == original) {
            report.correct = watched((original.scenario)());
        }
        report
    }

    /// Returns the first event that has other effects than it has in the correct solution.
    fn first_wrong_event(&self, records: &[Record<Text>]) -> Option<usize> {
        let run = Run { subject: self.correct.name.to_string(), ..self.explained.run.clone() };
        let correct = run.played_trace(&self.correct).unwrap().records;
        let first = records.iter().zip(&correct).take_while(|(a, b)| a == b).count();
        let event = |it: &[Record<Text>]| it.get(first).filter(|it| it.event().is_none())?.cause;
        // If one run omits an effect, its next record may be the loss of a packet that was sent earlier.
        event(records).max(event(&correct)).map(|it| it as usize)
    }

    /// Says whether the first wrong event is marked, or whether the screen has one of its kind.
    fn place_of_cause(&self) -> &'static str {
        let records = self.explained.run.played_trace(&self.scenario).unwrap().records;
        let Some(wrong) = self.first_wrong_event(&records) else { return "unknown" };
        let cause = &self.explained.shown.cause;
        if cause.summary.contains("^^^") && cause.marked.last().is_some_and(|it| it.0 == wrong) {
            return "marked";
        }
        let is_shown =
            cause.summarised.iter().any(|&it| kind(&records, it) == kind(&records, wrong));
        if is_shown { "shown" } else { "absent" }
    }

    fn check(&self) -> Checked {
        let Report {
            scenario, guarantee, source, explained: Explained { run, shown, ask }, ..
        } = self;
        require(run.permanently_broken(scenario)?.contains(&&**guarantee), "it fails")?;
        let promise = scenario.promises.iter().find(|it| it.name == guarantee);
        let is_liveness = promise.is_some_and(|it| it.kind == Kind::Liveness);
        require(!is_liveness || !run.script.calm, "its timers are fair")?;

        let same = Run { subject: self.correct.name.to_string(), ..run.clone() };
        require(
            !same.permanently_broken(&self.correct)?.contains(&&**guarantee),
            "the mistake is to blame",
        )?;

        let report = run.strict_report(scenario)?;
        let cited = report.breaks(guarantee).map_or(Vec::new(), |it| it.records.clone());
        let safety = report.verdicts.iter().filter(|it| it.0.kind == Kind::Safety);
        let first = safety.filter_map(|it| it.1.as_ref()?.records.iter().max()).min();
        let first = first.map(|&it| report.trace.records[it as usize].at);
        require(shown.wrong_at <= first, "it is the earliest violation")?;
        let mut trace = report.trace;
        trace.records.retain(|record| shown.wrong_at.is_none_or(|at| record.at <= at));
        require(headline::is_true(&shown.explanation, &trace), &shown.explanation)?;
        let listed = rows::check((scenario, run), &trace, source, &shown.cause)?;
        require(
            self.is_title_true(&trace, &listed, cited.iter().max().copied())?,
            &shown.cause.title,
        )?;
        require(is_ending_true(scenario, run, guarantee, &shown.ending)?, &shown.ending)?;
        require(fits(ask, &shown.explanation), ask)?;
        screen::check(self, &trace.records, &cited)
    }

    /// `last` is the last record that the violation cites.
    fn is_title_true(
        &self,
        trace: &Trace<Text>,
        listed: &[usize],
        last: Option<u64>,
    ) -> Result<bool, String> {
        let Report { scenario, guarantee, explained: Explained { run, shown, .. }, .. } = self;
        let delays = |pause: &usize| {
            let Record { what, node, .. } = &trace.records[*pause];
            *what == What::Pause
                && listed.iter().any(|it| it > pause && trace.records[*it].node == *node)
        };
        require(
            (0..trace.records.len()).filter(delays).all(|it| listed.contains(&it)),
            "no pause",
        )?;
        Ok(match shown.cause.title.as_str() {
            "The events on which this depends:" => {
                replay::breaks(scenario, run, &shown.cause.records, guarantee)?
                    && rows::has_all(
                        (scenario, run),
                        trace,
                        listed,
                        shown.cause.records.iter().copied(),
                    )
            }
            "All events of your nodes:" => {
                let end = shown.wrong_at.and(last).map_or(trace.records.len(), |it| it as usize);
                rows::has_all((scenario, run), trace, listed, 0..end)
            }
            "A selection of the events:" => {
                let wrong = kind(
                    &trace.records,
                    self.first_wrong_event(&trace.records).expect("the mistake shows"),
                );
                listed.iter().any(|&event| kind(&trace.records, event) == wrong)
            }
            _ => false,
        })
    }
}

/// Returns the names of the records, packets and timers of an event, without values and fields.
fn kind(records: &[Record<Text>], event: usize) -> std::collections::BTreeSet<String> {
    let effects = records.iter().filter(|it| it.cause == Some(event as u64));
    let text: String =
        effects.chain([&records[event]]).map(|it| format!("{:?} ", it.what)).collect();
    let words = text.split(|c: char| !c.is_alphabetic());
    words
        .filter(|it| it.len() > 1 && it.starts_with(char::is_uppercase))
        .map(String::from)
        .collect()
}

fn is_ending_true(
    scenario: &Scenario,
    run: &Run,
    guarantee: &str,
    ending: &str,
) -> Result<bool, String> {
    let mut world = scenario.open(run)?;
    if ending.starts_with("Some nodes are slow") {
        return Ok(run
            .played_trace(scenario)?
            .records
            .iter()
            .any(|it| matches!(it.what, What::Slow { lag: 1.. })));
    }
    let Some(until) = ending.strip_prefix("The grader let the run go on until ") else {
        return Ok(ending.is_empty()
            || world.finish(3_600 * SECONDS).is_ok() && world.pending().is_empty());
    };
    let end = until.split(' ').next().unwrap().parse::<u64>().unwrap() * SECONDS / 1_000;
    let waited = (end + SECONDS / 1_000 - world.planned()) / SECONDS;
    world.finish(end)?;
    // These are the times of the READMEs.
    let promised = if ending.contains("too many events") { 10 } else { 20 };
    Ok(waited >= promised && world.breaks(guarantee, true).is_some())
}

/// Returns whether a question fits the symptom.
fn fits(ask: &str, explanation: &str) -> bool {
    match ask {
        "" => true,
        _ if ask.contains("that line was reached") => explanation.contains("panics"),
        _ => ask.contains("different order") && explanation.contains("went differently"),
    }
}

fn is_selected(name: &str) -> bool {
    std::env::var("ONLY").unwrap_or_default().split(',').any(|it| name.contains(it))
}

fn check_all(reports: impl Iterator<Item = (&'static str, Report)>) {
    let mut failures = Vec::new();
    for (name, report) in reports {
        if std::env::var_os("SHOW").is_some() {
            let text = report.explained.screen(&report.scenario, &report.guarantee);
            println!(
                "== {name}: {} lines, cause {}\n{text}",
                screen::length(&report),
                report.place_of_cause()
            );
        }
        failures.extend(report.check().err().map(|error| format!("{name}: {error}")));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Checks the report on a mistake. A quick test checks only those that take little time, and
/// blessing none.
pub(crate) fn check_report_on(mistake: &Solution) {
    let is_quick = QUICK.iter().any(|start| mistake.name.starts_with(start));
    if (is_quick || !support::effort::quick()) && std::env::var_os("BLESS").is_none() {
        check_all([(mistake.name, Report::of(mistake))].into_iter());
    }
}

/// Takes the failures from the file that the tests of the zoo keep up to date.
#[test]
#[cfg(feature = "requirements")]
#[ignore = "slow"]
fn reports_on_the_zoo_are_true() {
    #[derive(serde::Deserialize)]
    struct Found {
        twin: &'static str,
        step: usize,
        promise: String,
        run: Run,
    }
    let lines = include_str!("../../../tests/golden/grader-zoo.txt").lines();
    let all = lines.map(|line| serde_json::from_str::<Found>(line).unwrap());
    check_all(all.filter(|it| is_selected(it.twin)).map(|Found { twin, step, promise, run }| {
        let mutant = zoo::Mutant::named(twin).unwrap();
        let template = Template::of_scenario(mutant.scenario).unwrap();
        let failure = Failure { step: step - 1, run, why: Why::Broken(promise) };
        (twin, Report::new(template, watched(mutant.scenario().unwrap()), &failure))
    }));
}

#[test]
#[cfg(feature = "quorum")]
fn a_false_report_is_noticed() {
    let solution = SOLUTIONS.iter().find(|it| it.name == "abd/rounds/ack-before-store").unwrap();
    let mut report = Report::of(solution);
    assert_eq!(report.check(), Ok(()));
    let true_one = report.explained.clone();
    let lies = [
        (" from A", " from C"),
        (", sent at ", " again, sent at "),
        (": send ", ": (lost) send "),
        (".rs:", ".rs:1"),
        (": send ", ": store "),
        (" → ", " → 77"),
        ("before the last effects: store", "after the last effect"),
    ];
    for (old, new) in lies {
        report.explained.shown.cause.listing = true_one.shown.cause.listing.replace(old, new);
        assert!(report.check().is_err(), "{old:?} as {new:?}");
    }
    report.explained = true_one.clone();
    let long = "\n".repeat(40) + "The main";
    for (old, new) in
        [(" → ", " → 77 "), (" from A", " from E"), ("^^^ the", "^^^ no"), ("The main", &long)]
    {
        report.explained.shown.cause.summary = true_one.shown.cause.summary.replace(old, new);
        assert!(report.check().is_err(), "{old:?} as {new:?}");
    }
    report.explained = Explained { ask: "… the same packet twice …", ..true_one.clone() };
    assert!(report.check().is_err());
    report.explained = true_one.clone();
    report.explained.shown.explanation = "node E returns nothing".to_string();
    assert!(report.check().is_err());
}

#[test]
#[cfg(feature = "quorum")]
fn a_missing_event_is_noticed() {
    let solution = SOLUTIONS.iter().find(|it| it.name == "abd/rounds/ack-before-store").unwrap();
    let mut report = Report::of(solution);
    let true_one = report.explained.clone();
    let records = true_one.run.played_trace(&report.scenario).unwrap().records;
    for place in 0..true_one.shown.cause.records.len() {
        report.explained = true_one.clone();
        let removed = report.explained.shown.cause.records.remove(place);
        // The crash is a part of another event.
        assert!(
            report.check().is_err() || matches!(records[removed].what, What::Crash { .. }),
            "event {place} is not needed"
        );
    }
}
