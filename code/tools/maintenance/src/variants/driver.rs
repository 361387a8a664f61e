// The fixed part of the program of `../variants.rs`, which adds a `main` that calls `lesson` for each lesson.

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;

use distsys::search::first_violation;
use zoo::Mutant;

/// The number of seeds that are tried for the advice about a variant that survives.
const SEEDS: u64 = 100;

/// The arguments of a call of `assert_guarantees`.
#[derive(Clone)]
struct Call {
    scenario: String,
    seeds: Vec<u64>,
    guarantees: Vec<String>,
}

impl Call {
    /// Returns whether it plays all runs of another call, and checks all its guarantees.
    fn includes(&self, other: &Call) -> bool {
        other.seeds.iter().all(|seed| self.seeds.contains(seed))
            && other.guarantees.iter().all(|name| self.guarantees.contains(name))
    }
}

static CALLS: Mutex<Vec<Call>> = Mutex::new(Vec::new());

/// The calls that have caught each variant in earlier lessons.
static CAUGHT: Mutex<BTreeMap<&str, Vec<Call>>> = Mutex::new(BTreeMap::new());

/// Records a call of `distsys::search::assert_guarantees` instead of making it.
fn assert_guarantees(name: &str, seeds: impl IntoIterator<Item = u64>, guarantees: &[&str]) {
    let guarantees = guarantees.iter().map(|name| name.to_string()).collect();
    let call = Call { scenario: name.to_owned(), seeds: Vec::from_iter(seeds), guarantees };
    CALLS.lock().unwrap().push(call);
}

/// Prints for each of the `variants` whether the `snippets` of the page would fail with it.
fn lesson(page: &str, variants: &[&str], snippets: fn()) {
    snippets();
    let calls = std::mem::take(&mut *CALLS.lock().unwrap());
    for name in variants {
        let mutant = Mutant::named(name).unwrap();
        let calls: Vec<_> = calls.iter().filter(|call| call.scenario == mutant.scenario).collect();
        if is_caught(mutant, &calls) {
            println!("caught");
            continue;
        }
        let Mutant { scenario, breaks, .. } = mutant;
        let seed = (0..SEEDS).find(|&seed| fails(mutant, &[seed], &[breaks.to_string()]));
        let advice = match seed {
            Some(seed) => format!("assert {breaks} for {scenario} with seed {seed}"),
            None => format!("none of {SEEDS} seeds finds it, so add a hunt to {scenario}"),
        };
        println!("survives\t{page}\tits snippets pass with the broken variant {name}: {advice}");
    }
}

/// Returns whether one of these calls fails with the variant. Several lessons show the same
/// variants, so a failure that is known already is not searched for again.
fn is_caught(mutant: &Mutant, calls: &[&Call]) -> bool {
    let mut caught = CAUGHT.lock().unwrap();
    let earlier = caught.entry(mutant.name).or_default();
    if calls.iter().any(|call| earlier.iter().any(|failed| call.includes(failed))) {
        return true;
    }
    let failed = calls.iter().find(|call| fails(mutant, &call.seeds, &call.guarantees));
    earlier.extend(failed.map(|&call| call.clone()));
    failed.is_some()
}

/// Returns whether the variant breaks one of the guarantees, or panics, in a run with these seeds.
fn fails(mutant: &Mutant, seeds: &[u64], guarantees: &[String]) -> bool {
    let scenario = mutant.scenario().unwrap();
    let guarantees: Vec<_> = guarantees.iter().map(String::as_str).collect();
    let result = catch_unwind(AssertUnwindSafe(|| first_violation(&scenario, seeds, &guarantees)));
    matches!(result, Ok(Ok(Some(_))) | Err(_))
}
