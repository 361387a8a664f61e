//! The mutants of the zoo, graded like any solution: the step that rejects each, and the kinds of
//! runs that find it.

use crate::grading::sources;
use crate::grading::start::{graded, graded_by_sample};
use distsys::scenarios::{Run, Scenario};
use grader::foreign::{carry_out, class_of, is_large, step_of, why_step_fails};
use grader::{Answer, Effort, Failure, InProcess, Plan, Player, Task, Why, watched};
use rayon::prelude::*;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt::Write;
use templates::{TEMPLATES, Template};
use tests::strict::{Strict, smallest};
use tests::{effort, golden, mutants, sample};
use zoo::{HARMLESS, Hunt, Mutant, TOPICS, mutants};

const FOUND: &str = "grader-zoo.txt";

/// Result of grading a mutant.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct Found {
    #[serde(rename = "twin")]
    mutant: String,
    /// Step that rejects the mutant, counted from 1; `guarantee` is the one that it breaks there.
    step: usize,
    #[serde(rename = "promise")]
    guarantee: String,
    /// Whether a scripted run finds it.
    script: bool,
    /// Number of seeds until a random run finds it: the median over several starts.
    seeds: Option<u64>,
    /// Number of changed short runs until one finds it.
    changes: Option<usize>,
    /// Number of events in the smallest run, up to the one that breaks the guarantee.
    events: usize,
    /// Run in which the step rejects it.
    run: Run,
}

/// Numbers of seeds tried with each kind of random run. A larger number applies only if the smaller
/// ones find nothing.
const SEEDS: [u64; 3] = [20, 60, 400];
/// Number of starts for the median.
const STARTS: usize = 20;
/// Number of changes tried for each short run.
const CHANGES: usize = 300;

/// Mutant that is not measured: in many runs it sends more and more packets, and each of those runs
/// takes as long as hundreds of others.
pub(crate) const ENDLESS: &str = "raft-never-backs-off";

/// Mutant that makes no progress only as long as its timers are unfair, so the grader accepts it.
const UNLUCKY: &str = "raft-refusal-keeps-term";

/// Scenario whose seeds and changes are not counted, because each run takes as long as a hundred
/// others.
const LONG: &str = "raft-members";

/// Returns the mutants of all scenarios that have a template, each with its template.
fn all() -> impl Iterator<Item = (&'static Template, &'static Mutant)> {
    let of_a_template =
        |mutant: &'static Mutant| Some((Template::of_scenario(mutant.scenario).ok()?, mutant));
    mutants().filter(|mutant| ![ENDLESS, UNLUCKY].contains(&mutant.name)).filter_map(of_a_template)
}

fn known() -> BTreeMap<String, Found> {
    let path = golden::path(FOUND);
    let text = std::fs::read_to_string(path).unwrap_or_default();
    let found = text.lines().filter_map(|line| serde_json::from_str::<Found>(line).ok());
    found.map(|found| (found.mutant.clone(), found)).collect()
}

/// Grades a mutant, and tries each kind of the scenario's own runs by itself. Those do not change with the grader, so
/// their results are taken from `known`.
fn look(template: &Template, mutant: &Mutant, known: Option<&Found>) -> Result<Found, String> {
    let scenario = watched(mutant.scenario()?);
    let failure = graded(template, mutant.scenario()?, Effort::Usual);
    let Failure { step, run, why } = failure.ok_or_else(|| format!("{} passes", mutant.name))?;
    let Why::Broken(guarantee) = why else { return Err(format!("{}: {why:?}", mutant.name)) };
    let (scripts, drawn) = hunts(&scenario);
    let finds =
        |run: &Run| run.strictly_broken(&scenario).expect("it can be run").contains(&mutant.breaks);
    let (seeds, changes) = match (mutant.scenario, known) {
        (LONG, _) => (None, None),
        (_, Some(known)) => (known.seeds, known.changes),
        _ => (
            median(|seed| drawn.iter().any(|run| finds(&run.with_seed(seed)))),
            found_after(mutant, &mutant.hunt_by_changes(2, CHANGES)?)?,
        ),
    };
    Ok(Found {
        mutant: mutant.name.to_string(),
        step: step + 1,
        script: scripts.iter().any(finds),
        seeds,
        changes,
        events: events(mutant, &scenario, &run, &guarantee)?,
        guarantee,
        run,
    })
}

/// Returns the scripted runs and the random runs, each with its endings.
fn hunts(scenario: &Scenario) -> (Vec<Run>, Vec<Run>) {
    let nodes = |run: &Run| scenario.parameters(&run.parameters).expect("they fit").nodes();
    let hunts = scenario.hunts().into_iter().flat_map(|run| run.endings(nodes(&run)));
    // If a script cuts links or crashes nodes and the menu adds no faults, only the timing is
    // random.
    let is_led = |run: &Run| run.script.faults.is_some() && run.faults.until == 0;
    hunts.partition(|run| run.script.calm || is_led(run))
}

/// Returns the number of changes until the mutant is found. Returns `None` if the original breaks
/// the guarantee in that run as well: without randomness, even a correct Raft may split its votes
/// forever.
fn found_after(mutant: &Mutant, hunt: &Hunt) -> Result<Option<usize>, String> {
    let Some(found) = &hunt.found else { return Ok(None) };
    Ok(original_keeps(mutant, &found.run, mutant.breaks)?.then_some(hunt.tried))
}

fn original_keeps(mutant: &Mutant, run: &Run, guarantee: &str) -> Result<bool, String> {
    let run = Run { subject: mutant.scenario.to_string(), ..run.clone() };
    Ok(!run.strictly_broken(&watched(mutants::scenario(mutant.scenario)))?.contains(&guarantee))
}

/// Returns the number of events that the grader shows to a builder.
fn events(
    mutant: &Mutant,
    scenario: &Scenario,
    run: &Run,
    guarantee: &str,
) -> Result<usize, String> {
    let (small, mut report) = smallest(scenario, run, guarantee)?;
    if !original_keeps(mutant, &small, guarantee)? {
        report = run.strict_report(scenario)?;
    }
    let shows = report.breaks(guarantee).and_then(|violation| violation.records.iter().max());
    Ok(shows.map_or(report.trace.records.len(), |last| *last as usize + 1))
}

fn line(found: &Found) -> String {
    serde_json::to_string(found).expect("a run is plain data")
}

/// Grades the mutants on all cores, because it takes long.
fn look_at_all(mutants: &[(&'static Template, &'static Mutant)]) -> Vec<Result<Found, String>> {
    let known = known();
    let row = |(template, mutant): &(&Template, &Mutant)| {
        let row = look(template, mutant, known.get(mutant.name).filter(|_| !effort::thorough()));
        eprintln!("{}", row.as_ref().map_or_else(String::clone, line));
        row
    };
    mutants.par_iter().with_max_len(1).map(row).collect()
}

/// Returns the number of seeds until a run finds the mutant: the median over all starts. After the
/// last seed, counting goes on with the first.
fn median(finds: impl Fn(u64) -> bool) -> Option<u64> {
    let mut found = Vec::new();
    for seeds in SEEDS {
        if !found.contains(&true) {
            found.extend((found.len() as u64..seeds).map(&finds));
        }
    }
    found.iter().find(|found| **found)?;
    let after = |start| found.iter().cycle().skip(start).position(|found| *found);
    let starts = (0..found.len()).step_by(found.len() / STARTS);
    let mut takes: Vec<_> = starts.filter_map(after).collect();
    takes.sort_unstable();
    Some(takes[takes.len() / 2] as u64 + 1)
}

/// Replays the run in which each mutant was rejected. `cargo book bless` grades only the mutants
/// that are no longer rejected there, or all of them if it is thorough.
#[test]
fn the_grader_rejects_every_mutant() {
    let mut known = known();
    if std::env::var_os("BLESS").is_some() {
        let stays = |template: &Template, mutant: &Mutant| {
            !effort::thorough()
                && known.get(mutant.name).is_some_and(|found| is_rejected(found, template, mutant))
        };
        let new: Vec<_> = all().filter(|(template, mutant)| !stays(template, mutant)).collect();
        let mut unrejected = Vec::new();
        for found in look_at_all(&new) {
            match found {
                Ok(found) => drop(known.insert(found.mutant.clone(), found)),
                Err(passes) => unrejected.push(passes),
            }
        }
        let found = all().filter_map(|(_, mutant)| known.get(mutant.name));
        golden::check(FOUND, &found.map(|found| line(found) + "\n").collect::<String>());
        assert!(unrejected.is_empty(), "{unrejected:#?}");
    }
    for (_, mutant) in all() {
        let found = known.get(mutant.name);
        let found =
            found.unwrap_or_else(|| panic!("{} is new: run `cargo book bless`", mutant.name));
        assert!(still_fails(found, mutant), "{}: not any more in that run", mutant.name);
    }
    golden::check("grader-zoo.md", &table(&known));
}

#[test]
fn sampled_mutants_are_rejected_at_their_recorded_steps() {
    // The test above is rewriting the file then, and makes this check for each line that it keeps.
    if std::env::var_os("BLESS").is_some() {
        return;
    }
    let known = known();
    for (template, mutant) in sample::of(all()) {
        let stays = known.get(mutant.name).is_some_and(|it| is_rejected(it, template, mutant));
        assert!(stays, "{}: not any more at that step", mutant.name);
    }
}

/// Returns whether the mutant breaks the guarantee in the recorded run.
fn still_fails(found: &Found, mutant: &Mutant) -> bool {
    let scenario = watched(mutant.scenario().expect("it is built"));
    let broken = found.run.permanently_broken(&scenario).expect("it can be run");
    broken.contains(&found.guarantee.as_str())
}

/// Returns whether the mutant breaks the guarantee in the recorded run, and the grader tries that
/// run and checks that guarantee at the recorded step.
fn is_rejected(found: &Found, template: &Template, mutant: &Mutant) -> bool {
    let scenario = watched(mutant.scenario().expect("it is built"));
    let Some(step) = template.steps.get(found.step - 1) else { return false };
    let plan = Plan::of(template, &scenario, Effort::Usual).expect("there is one");
    let is_steered = || {
        let of_the_step =
            plan.situations.iter().enumerate().filter(|(_, (it, _))| it.class == step.runs);
        let tasks = of_the_step.flat_map(|(situation, (_, runs))| {
            (0..*runs).map(move |number| Task::Steer {
                is_aloud: false,
                template: template.name.into(),
                situation,
                number,
            })
        });
        let is_it =
            |answer: &Answer| matches!(answer, Answer::Steered { run, .. } if *run == found.run);
        let mut here = InProcess { scenario: &scenario, threads: 1 };
        here.play(tasks.collect(), &is_it).last().is_some_and(is_it)
    };
    if !plan.runs.contains(&(step.runs, found.run.clone())) && !is_steered() {
        // The searches make their own runs.
        let failure = graded(template, mutant.scenario().expect("it is built"), Effort::Usual);
        return failure.is_some_and(|it| it.step + 1 == found.step && it.run == found.run);
    }
    let answer =
        carry_out(&scenario, Task::Play { run: found.run.clone(), twice: false }, &mut |_| {});
    let why = why_step_fails(template.steps, found.step - 1, &scenario, &answer);
    let smallest = || {
        if is_large(&scenario, &found.run) {
            return step.runs;
        }
        let shrink = Task::Shrink { run: found.run.clone(), guarantee: found.guarantee.clone() };
        let answer = carry_out(&scenario, shrink, &mut |_| {});
        let (Answer::Smallest(run) | Answer::PartlyShrunk(run)) = answer else { panic!() };
        class_of(&run, scenario.parameters(&run.parameters).expect("they fit").nodes())
    };
    let charged = step_of(template.steps, found.step - 1, (&scenario, &found.guarantee), smallest);
    why == Some(Why::Broken(found.guarantee.clone())) && charged + 1 == found.step
}

/// The grader plays every solution in the smallest run of every mutant, except for Raft: these runs
/// mean nothing without the timers of the worked solution, and scripts steer into their situations.
#[test]
fn the_grader_knows_the_smallest_run_of_every_mutant() {
    let mut runs = String::new();
    for topic in TOPICS {
        for (mutant, run) in topic.mutants.iter().zip(mutants::smallest_runs(topic)) {
            if mutant.scenario != "raft" && Template::of_scenario(mutant.scenario).is_ok() {
                let run = Run { subject: mutant.scenario.to_string(), ..run };
                runs += &(serde_json::to_string(&run).expect("a run is plain data") + "\n");
            }
        }
    }
    let effect =
        "This changes the runs by which builders are graded, so run `cargo book bless` afterwards.";
    sources::check("known-runs.jsonl", &runs, effect);
}

/// Returns the table that the page shows.
fn table(known: &BTreeMap<String, Found>) -> String {
    let mut table = String::new();
    let dash = |number: Option<String>| number.unwrap_or_else(|| "–".to_string());
    for template in TEMPLATES {
        let mutants: Vec<_> = all().filter(|(of, _)| of.name == template.name).collect();
        if mutants.is_empty() {
            continue;
        }
        writeln!(table, "### {}\n", template.title).expect("a text takes everything");
        table += "| mutant | rejected at | for | script | seeds | changes | events |\n";
        table += "| --- | --- | --- | :-: | --: | --: | --: |\n";
        for (_, mutant) in mutants {
            let Found { step, guarantee, script, seeds, changes, events, .. } = &known[mutant.name];
            let name = template.steps[step - 1].name;
            let (seeds, changes) = (seeds.map(|n| n.to_string()), changes.map(|n| n.to_string()));
            let script = if *script { "yes" } else { "–" };
            let (seeds, changes) = (dash(seeds), dash(changes));
            let name = format!("{step}. {name}");
            writeln!(
                table,
                "| {} | {name} | `{guarantee}` | {script} | {seeds} | {changes} | {events} |",
                mutant.name
            )
            .expect("a text takes everything");
        }
        table += "\n";
    }
    table
}

/// A grader that rejects one of these grades style.
#[test]
fn sampled_runs_accept_harmless_changes() {
    for mutant in HARMLESS.iter().flat_map(|topic| topic.mutants).chain(Mutant::named(UNLUCKY)) {
        let template = Template::of_scenario(mutant.scenario).unwrap();
        let failure = graded_by_sample(template, mutant.scenario().unwrap());
        assert_eq!(failure, None, "{}: {}", mutant.name, mutant.bug);
    }
}
