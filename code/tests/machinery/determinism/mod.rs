//! Determinism: every run gives the same trace, byte for byte, twice in one process and in another
//! process. `.ci/run optimised` compares the output of the exercises with the same golden file when
//! they are compiled for speed.
//!
//! The pinned hashes hold on every machine only if random draws are independent of each other, and no value that is
//! drawn, stored or hashed is a float or a `usize`.

mod detection;
mod exercises;
mod recorded;
mod versions;

use distsys::scenarios::{Run, Scenario, scenarios};
use sha2::{Digest, Sha256};
use tests::{effort, golden, mutants, sample};
use zoo::TOPICS;

/// Number of seeds in the golden file for each hunt. An ordinary test checks only the first.
const SEEDS: u64 = 3;

/// Returns the SHA-256 of these bytes in hexadecimal.
fn sha256(bytes: impl AsRef<[u8]>) -> String {
    Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Returns the hash of the run's trace in its canonical form.
fn hash(scenario: &Scenario, run: &Run) -> String {
    sha256(run.played_trace(scenario).unwrap().to_string())
}

/// Returns the table of the golden file: a line with name and hash for each run, and for the first
/// `seeds` seeds of each hunt in the sample.
fn table(seeds: u64) -> String {
    let mut table = String::new();
    for scenario in scenarios() {
        for (scene, run) in scenario.scenes().iter().enumerate() {
            table += &format!("{} scene {scene} {}\n", scenario.name, hash(&scenario, run));
        }
        for (hunt, run) in sample::of(scenario.hunts().iter().enumerate()) {
            for seed in 0..seeds {
                let hash = hash(&scenario, &run.with_seed(seed));
                table += &format!("{} menu {hunt} seed {seed} {hash}\n", scenario.name);
            }
        }
    }
    for topic in TOPICS {
        for (mutant, run) in topic.mutants.iter().zip(mutants::smallest_runs(topic)) {
            let scenario = mutant.scenario().unwrap();
            table += &format!("{} smallest run {}\n", mutant.name, hash(&scenario, &run));
        }
    }
    table
}

#[test]
fn sampled_runs_have_the_pinned_hashes() {
    if effort::quick() {
        return golden::check_lines("determinism.txt", &table(1));
    }
    let first = table(SEEDS);
    golden::check("determinism.txt", &first);
    assert_eq!(first, table(SEEDS), "the same runs, a moment later");
}

/// Another process wrote the golden file too, so this test only finds differences that are rare.
#[test]
#[ignore = "slow"]
fn hash_of_every_run_is_the_same_in_another_process() {
    // In another process, memory has other addresses and hash maps have other orders.
    let test = "determinism::sampled_runs_have_the_pinned_hashes";
    let mut program = std::process::Command::new(std::env::current_exe().unwrap());
    let output = program.args(["--exact", test]).env("DISTSYS_THOROUGH", "1").output().unwrap();
    let said = String::from_utf8_lossy(&output.stdout);
    assert!(said.contains(&format!("test {test} ... ok")), "{said}");
}
