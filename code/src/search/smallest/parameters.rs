//! Smaller parameters: fewer nodes, messages or rounds.

use super::trials::Trials;
use simulator::script::Script;

/// Searches for a run with smaller parameters that also breaks the guarantee, possibly with another
/// seed. Does nothing for a run with a script, because the seed no longer decides everything.
pub(super) fn search(trials: &mut Trials) {
    if trials.best.script != Script::default() {
        return;
    }
    for name in names(trials) {
        'values: for value in smaller_values(trials, name) {
            let smaller = trials.best.clone().with(name, value);
            let (before, first) = trials.cost();
            for offset in 0..SEEDS {
                let (now, _) = trials.cost();
                if now - before > 2 * first + ENOUGH_RECORDS || now > MOST_RECORDS {
                    break;
                }
                if trials.smaller(smaller.with_seed(smaller.seed.wrapping_add(offset))) {
                    break 'values;
                }
            }
        }
    }
}

/// Maximum number of seeds for each value …
const SEEDS: u64 = 100;
/// … unless they take more records than this plus twice those of the first run …
const ENOUGH_RECORDS: u64 = 20_000;
/// … or the whole search takes more records than this.
const MOST_RECORDS: u64 = 500_000;

/// Lowers parameters as long as the run breaks the guarantee, and removes requests and nodes from
/// its script that no longer exist.
pub(super) fn lower(trials: &mut Trials) {
    for name in names(trials) {
        for value in smaller_values(trials, name) {
            let mut smaller = trials.best.clone().with(name, value);
            let Some((nodes, requests)) = trials.size(&smaller) else { continue };
            smaller.script.without.retain(|&request| request < requests);
            smaller.script.absent.retain(|node| node.0 < nodes);
            if trials.smaller(smaller) {
                break;
            }
        }
    }
}

fn names(trials: &Trials) -> impl Iterator<Item = &'static str> + use<> {
    // An owner's nodes may send to each other by name, and would panic if one were missing.
    let keeps_nodes = trials.scenario.setting().needs_everything;
    let names = trials.scenario.parameters.iter().map(|parameter| parameter.name);
    names.filter(move |name| !keeps_nodes || *name != "nodes")
}

/// Returns smaller values of a parameter to try: the smallest ones, then values that halve the
/// distance to the current one.
fn smaller_values(trials: &Trials, name: &str) -> Vec<u64> {
    let parameter = trials.scenario.parameters.iter().find(|parameter| parameter.name == name);
    let values = trials.scenario.parameters(&trials.best.parameters);
    let (Some(parameter), Ok(values)) = (parameter, values) else { return Vec::new() };
    let (least, now) = (parameter.least, values.get(name));
    let few = (least..now).take(VALUES);
    let halves = (1..64).map(|power| now - (now.saturating_sub(least) >> power));
    let more = halves.take_while(|&value| value < now).filter(|&v| v >= least + VALUES as u64);
    few.chain(more).collect()
}

/// Number of smallest values of a parameter to try.
const VALUES: usize = 20;
