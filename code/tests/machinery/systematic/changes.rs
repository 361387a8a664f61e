//! Every small change of a run, for the mutants of the links and for their originals.

use distsys::scenarios::{Run, links};
use distsys::search::Systematic;
use tests::strict::Strict;
use tests::{effort, golden, mutants};
use zoo::Mutant;

/// Mutants whose rows take nine tenths of the runs. The tests of the zoo reject them in any case.
const LONG: [&str; 3] =
    ["durable-early-confirmed", "retransmit-restarts-in-memory", "retransmit-any-ack"];

#[test]
fn which_mutants_die_by_one_change_and_which_by_two() {
    let header = "| Mutant | Changes | Runs tried | What was changed | At random |";
    let mut table = format!("{header}\n|---|---|---|---|---|\n");
    let mut found = [0; 4];
    for mutant in mutants::topic("links").mutants {
        if effort::quick() && LONG.contains(&mutant.name) {
            continue;
        }
        let hunt = mutant.hunt_by_changes(2, usize::MAX).unwrap();
        let (run, _) = mutant.hunt(100).unwrap().unwrap();
        let (changes, what) = match &hunt.found {
            None if hunt.cut_off => ("not found".to_string(), "cut off".to_string()),
            None => ("more than 2".to_string(), String::new()),
            Some(first) => {
                let what: Vec<_> = first.changes.iter().map(ToString::to_string).collect();
                let what = if what.is_empty() { "nothing".to_string() } else { what.join("; ") };
                (first.changes.len().to_string(), format!("{what} ({})", scene(&first.run)))
            }
        };
        found[hunt.found.map_or(3, |first| first.changes.len())] += 1;
        let Mutant { name, .. } = mutant;
        table += &format!("| {name} | {changes} | {} | {what} | seed {} |\n", hunt.tried, run.seed);
    }
    if effort::quick() {
        return golden::check_lines("systematic.txt", &table);
    }
    let [none, one, two, more] = found;
    let all = mutants::topic("links").mutants.len();
    table += &format!(
        "\nOf {all} mutants, {none} fail without any change, {one} by one, {two} by two, and {more} by no two changes.\n"
    );
    golden::check("systematic.txt", &table);
}

/// Returns the parameters of a run, separated by commas.
fn scene(run: &Run) -> String {
    let parameters = run.parameters.iter().map(|(name, value)| format!("{name} {value}"));
    parameters.collect::<Vec<_>>().join(", ")
}

#[test]
fn the_originals_survive_every_change() {
    let most = if effort::thorough() { 20_000 } else { 150 };
    for scenario in links::scenarios() {
        for run in scenario.scenes() {
            for next in Systematic::of(&scenario, 2).at_most(most).of_run(&scenario, &run) {
                let next = next.unwrap();
                let broken = next.run.strictly_broken(&scenario).unwrap();
                let replay = || serde_json::to_string(&next.run).unwrap();
                assert!(broken.is_empty(), "{} breaks {broken:?} in {}", scenario.name, replay());
                // The changes stay within the model that the algorithm must tolerate.
                let model = next.run.model(scenario.parameters(&run.parameters).unwrap().nodes());
                assert!(scenario.model.covers(model), "{}", replay());
            }
        }
    }
}
