//! Inputs of the fuzzer and mutations of them, in every run of the tests. For longer searches that
//! are guided by code coverage, see code/tests/fuzz.

use distsys::scenarios::{Run, scenarios};
use distsys::sim::{Text, Trace};
use std::fs;
use std::path::PathBuf;
use tests::effort;
use tests::fuzz::inputs;
use tests::strict::Strict;

fn corpus(target: &str) -> PathBuf {
    shell::package_folder().join("../fuzz/corpus").join(target)
}

/// Checks every input of the corpus, and `mutations` mutations of each.
fn check(target: &str, check: fn(&[u8]), mutations: u64) {
    let mut files: Vec<_> =
        fs::read_dir(corpus(target)).unwrap().map(|file| file.unwrap().path()).collect();
    files.sort();
    let inputs: Vec<_> = files.iter().map(|file| fs::read(file).unwrap()).collect();
    assert!(!inputs.is_empty());
    let mut draws = Draws(target.len() as u64);
    for input in &inputs {
        check(input);
        for _ in 0..effort::share_of(mutations) {
            let mut mutant = input.clone();
            for _ in 0..1 + draws.below(4) {
                mutate(&mut mutant, &inputs, &mut draws);
            }
            check(&mutant);
        }
    }
}

/// Flips a bit, removes or repeats a piece, replaces one by a piece of another input, or inserts a
/// token.
fn mutate(input: &mut Vec<u8>, others: &[Vec<u8>], draws: &mut Draws) {
    let (from, to) = draws.range(input.len());
    match draws.below(5) {
        0 => input[from..to].iter_mut().take(1).for_each(|byte| *byte ^= 1 << draws.below(8)),
        1 => drop(input.drain(from..to)),
        2 => drop(input.splice(from..from, input[from..to].to_vec())),
        3 => {
            let other = &others[draws.below(others.len())];
            let (start, end) = draws.range(other.len());
            drop(input.splice(from..to, other[start..end].to_vec()));
        }
        _ => {
            let token = TOKENS[draws.below(TOKENS.len())];
            drop(input.splice(from..from, token.bytes()));
        }
    }
}

const TOKENS: [&str; 16] = [
    "{",
    "}",
    "[",
    "]",
    "\"",
    "\\",
    "\n",
    "#",
    "#{",
    "#_",
    ":",
    "null",
    "-1",
    "4294967295",
    "18446744073709551615",
    "1e400",
];

/// Random draws that are the same in every run.
struct Draws(u64);

impl Draws {
    fn below(&mut self, bound: usize) -> usize {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).unwrap() % bound.max(1)
    }

    /// Returns the range of a short piece of an input of this length.
    fn range(&mut self, length: usize) -> (usize, usize) {
        let from = self.below(length + 1);
        (from, (from + self.below(20)).min(length))
    }
}

#[test]
fn edn_is_read_or_refused() {
    check("edn", inputs::edn, 2_000);
}

#[test]
fn logs_are_read_or_refused() {
    check("log", inputs::log, 4_000);
}

#[test]
fn json_lines_are_read_or_refused() {
    check("json", inputs::json, 4_000);
}

#[test]
fn runs_are_replayed_or_refused() {
    check("run", inputs::run, 100);
}

#[test]
fn traces_are_drawn_or_refused() {
    check("trace", inputs::trace, 100);
}

/// The fuzzer starts from these runs and traces. They also stand for files that users have stored, so `cargo book
/// bless` writes only those of new scenarios.
#[test]
fn the_corpus_has_runs_and_traces_of_every_scenario() {
    for scenario in scenarios() {
        let run = scenario.hunts().swap_remove(0).with_seed(1);
        if std::env::var_os("BLESS").is_some() && !corpus("run").join(scenario.name).exists() {
            let mut trace = run.played_trace(&scenario).unwrap();
            trace.records.truncate(30);
            fs::write(corpus("run").join(scenario.name), serde_json::to_string(&run).unwrap())
                .unwrap();
            fs::write(corpus("trace").join(scenario.name), serde_json::to_string(&trace).unwrap())
                .unwrap();
        }
        let text =
            |target| fs::read_to_string(corpus(target).join(scenario.name)).unwrap_or_default();
        let (run, trace) = (text("run"), text("trace"));
        let is_read = serde_json::from_str::<Run>(&run)
            .is_ok_and(|run| run.strict_report(&scenario).is_ok())
            && serde_json::from_str::<Trace<Text>>(&trace).is_ok();
        assert!(
            is_read,
            "{} has no run and trace in the corpus: `cargo book bless`",
            scenario.name
        );
    }
}
