//! Checks for the mutants of every topic.

use crate::effort;
use crate::golden;
use crate::strict::{Strict, smallest};
use distsys::scenarios::{Report, Run, Scenario, scenarios, search};
use distsys::spec::Kind;
use std::collections::BTreeMap;
use zoo::{Mutant, TOPICS, Topic};

/// Returns the topic of that name.
pub fn topic(name: &str) -> &'static Topic {
    TOPICS.iter().find(|topic| topic.name == name).expect("a topic of the zoo")
}

/// Returns the scenario of that name.
pub fn scenario(name: &str) -> Scenario {
    scenarios().into_iter().find(|scenario| scenario.name == name).expect("a scenario")
}

/// Returns the first run among 100 seeds in which the mutant breaks its property.
pub fn found(mutant: &Mutant) -> (Run, Report) {
    let found = mutant.hunt(100).expect("its runs can be run");
    found.unwrap_or_else(|| panic!("{} survives 100 seeds", mutant.name))
}

/// Asserts that each mutant of the topic breaks its property in its run from the golden file
/// `zoo-TOPIC.txt`. Returns the reports in the order of the mutants.
///
/// `cargo book bless` writes the file: it searches for each new or changed mutant with seeds, and
/// makes the run that it finds small. `cargo book test --thorough` does so for all mutants, and
/// compares.
pub fn each_breaks_its_property(topic: &Topic) -> Vec<Report> {
    let is_written = std::env::var_os("BLESS").is_some();
    let seeds = LONG.iter().find(|(name, _)| *name == topic.name).map(|(_, seeds)| *seeds);
    if is_written || (effort::thorough() && seeds.is_none()) {
        let known = if effort::thorough() { BTreeMap::new() } else { known_rows(topic) };
        let row = |mutant: &Mutant| {
            let old = known.get(mutant.name);
            match (old.and_then(|row| replayed(row, mutant)), seeds) {
                // A run that took long to find stays as long as it breaks the property.
                (Some(row), _) if seeds.is_some() || old == Some(&row) => row,
                (_, Some(seeds)) => row_of_hunts(mutant, seeds),
                (_, None) => row_of_smallest(mutant),
            }
        };
        let table: String = topic.mutants.iter().map(row).collect();
        golden::check(&format!("zoo-{}.txt", topic.name), &table);
    }
    golden::check(&format!("zoo-{}-count.txt", topic.name), &topic.mutants.len().to_string());
    let run = |(mutant, small): (&Mutant, Run)| {
        let report =
            small.strict_report(&mutant.scenario().expect("it is built")).expect("it can be run");
        assert!(report.breaks(mutant.breaks).is_some(), "{} survives", mutant.name);
        assert!(report.promised, "{}: the smallest run stays within the model", mutant.name);
        report
    };
    topic.mutants.iter().zip(smallest_runs(topic)).map(run).collect()
}

/// Topics whose mutants take long to find, with the number of seeds for each hunt. The table says
/// for each mutant whether a script finds it, and which of the seeds does. Runs from scripts and
/// runs that break a liveness property are not made smaller: without randomness, even an original
/// may try forever.
const LONG: [(&str, u64); 3] = [("raft", 30), ("raft-logs", 30), ("raft-beyond", 4)];

/// Returns the rows of the topic's golden file by mutant. A row has four lines.
fn known_rows(topic: &Topic) -> BTreeMap<String, String> {
    let golden = std::fs::read_to_string(golden_of(topic)).unwrap_or_default();
    let lines: Vec<_> = golden.lines().collect();
    lines.chunks(4).map(|row| (row[0].to_string(), row.join("\n") + "\n")).collect()
}

/// Returns the row with today's length and explanation of its run, if this run still breaks the mutant's property.
fn replayed(row: &str, mutant: &Mutant) -> Option<String> {
    let lines: Vec<_> = row.lines().map(str::trim).collect();
    let [name, found, _, run] = lines[..] else { return None };
    let scenario = mutant.scenario().expect("it is built");
    let report = serde_json::from_str::<Run>(run).ok()?.strict_report(&scenario).ok()?;
    let why = &report.breaks(mutant.breaks)?.explanation;
    let (found, records) = (found.rsplit_once(", ")?.0, report.trace.records.len());
    let is_same = found.starts_with(&format!("breaks {},", mutant.breaks));
    is_same.then(|| format!("{name}\n  {found}, {records} records\n  {why}\n  {run}\n"))
}

fn row_of_smallest(mutant: &Mutant) -> String {
    let (run, _) = found(mutant);
    let small = mutant.smallest(&run).expect("its runs can be run");
    let report =
        small.strict_report(&mutant.scenario().expect("it is built")).expect("it can be run");
    let violation =
        report.breaks(mutant.breaks).expect("the smallest run breaks the same property");
    format!(
        "{}\n  breaks {}, seed {}, {} records\n  {}\n  {}\n",
        mutant.name,
        mutant.breaks,
        run.seed,
        report.trace.records.len(),
        violation.explanation,
        serde_json::to_string(&small).expect("a run is plain data")
    )
}

/// Returns the row for a mutant, with the run that finds it. If a script finds it, the other hunts
/// get at most `seeds` seeds.
fn row_of_hunts(mutant: &Mutant, seeds: u64) -> String {
    let mutants = mutant.scenario().expect("it is built");
    let breaks = |report: &Report| report.breaks(mutant.breaks).is_some();
    let (scripts, drawn): (Vec<_>, Vec<_>) =
        mutants.hunts().into_iter().partition(|hunt| hunt.script.calm);
    let look = |run: &Run, seed| search(&mutants, run, [seed], breaks).expect("it can be run");
    let script = scripts.iter().find_map(|run| look(run, 0));
    let most = if script.is_some() { seeds } else { 100 };
    let by_seed = (0..most).find_map(|seed| drawn.iter().find_map(|run| look(run, seed)));
    let seed = match &by_seed {
        Some((run, _)) => format!("seed {}", run.seed),
        None => format!("none of {seeds} seeds"),
    };
    let (small, report, by) = match (script, by_seed) {
        (Some((run, report)), _) => (run, report, format!("a script, {seed}")),
        (None, Some((run, report))) if is_liveness(&report, mutant.breaks) => (run, report, seed),
        (None, Some((run, _))) => {
            let (small, report) = smallest(&mutants, &run, mutant.breaks).expect("it can be run");
            (small, report, seed)
        }
        (None, None) => panic!("{} survives {most} seeds", mutant.name),
    };
    let violation = report.breaks(mutant.breaks).expect("it breaks the same property");
    let records = report.trace.records.len();
    let (name, why) = (mutant.name, &violation.explanation);
    let run = serde_json::to_string(&small).expect("a run is plain data");
    format!("{name}\n  breaks {}, {by}, {records} records\n  {why}\n  {run}\n", mutant.breaks)
}

/// Returns whether the guarantee is a liveness property.
fn is_liveness(report: &Report, name: &str) -> bool {
    let mut guarantees = report.verdicts.iter().map(|(guarantee, _)| guarantee);
    guarantees.any(|guarantee| guarantee.name == name && guarantee.kind == Kind::Liveness)
}

fn golden_of(topic: &Topic) -> String {
    format!("{}/tests/golden/zoo-{}.txt", shell::code_folder().display(), topic.name)
}

/// Returns the smallest runs of the topic's mutants from its golden file.
pub fn smallest_runs(topic: &Topic) -> Vec<Run> {
    if topic.mutants.is_empty() {
        return Vec::new();
    }
    let rows = known_rows(topic);
    let run = |Mutant { name, module, .. }: &Mutant| {
        let folder = module.split('/').next().unwrap_or_default();
        let line = rows.get(*name).and_then(|row| row.lines().last());
        let line = line
            .unwrap_or_else(|| panic!("{name} has no stored run: run `cargo book bless {folder}`"));
        serde_json::from_str(line).expect("a run")
    };
    topic.mutants.iter().map(run).collect()
}

/// Asserts that the original keeps the property in the smallest run of each mutant of the topic.
pub fn the_originals_survive(topic: &Topic) {
    these_survive(&scenarios(), topic);
}

/// Like [`the_originals_survive`], but only for the mutants of these scenarios.
pub fn these_survive(originals: &[Scenario], topic: &Topic) {
    for (mutant, small) in topic.mutants.iter().zip(smallest_runs(topic)) {
        let Some(original) = originals.iter().find(|it| it.name == mutant.scenario) else {
            continue;
        };
        assert!(
            survives(original, mutant, small),
            "{} breaks {} in the run that rejects {}",
            mutant.scenario,
            mutant.breaks,
            mutant.name
        );
    }
}

/// Returns whether a scenario, in the place of the mutant's original, keeps the mutant's property in its smallest run.
pub fn survives(original: &Scenario, mutant: &Mutant, small: Run) -> bool {
    let run = Run { subject: mutant.scenario.to_string(), ..small };
    run.strict_report(original).expect("its runs can be run").breaks(mutant.breaks).is_none()
}
