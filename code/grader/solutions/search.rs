//! Measures how soon the random search, the guided search and the search in rounds find
//! each mistake of the zoo and of this package, without scripts.
//! Parts of names as arguments select some of the mistakes, and `--seconds=N` changes the limit.

use benches::{Figure, Section, nanos};
use distsys::scenarios::{Run, Scenario};
use distsys::search::{Guided, Rounds};
use distsys::sim::Script;
use grader::{ANSWERS, Effort, LEADS, Plan, watched};
use std::sync::LazyLock;
use templates::Template;
use tests::strict::Strict;

/// The seconds of processor time after which a search stops.
static LIMIT: LazyLock<f64> = LazyLock::new(|| {
    std::env::args().find_map(|it| it.strip_prefix("--seconds=")?.parse().ok()).unwrap_or(1.0)
});

const SEARCHES: [&str; 3] = ["random", "guided", "rounds"];

/// The seconds that each search has taken, if it has found the mistake.
type Times = [Option<f64>; 3];

fn main() -> Result<(), String> {
    let parts: Vec<_> = std::env::args().skip(1).filter(|it| !it.starts_with('-')).collect();
    let mutants =
        zoo::mutants().map(|it| (it.name, it.scenario(), Template::of_scenario(it.scenario)));
    let patches = solutions::SOLUTIONS.iter().filter(|it| it.faulty.is_some());
    let patches = patches.map(|it| (it.name, Ok((it.scenario)()), Template::named(it.template)));
    let mut all = Vec::new();
    for (name, scenario, template) in mutants.chain(patches) {
        if parts.is_empty() || parts.iter().any(|it| name.contains(it)) {
            let times = measure(&watched(scenario?), template.ok())?;
            eprintln!("{name}: {times:.3?}");
            all.push(times);
        }
    }
    if parts.is_empty() { section(&all).finish("search") } else { Ok(()) }
}

/// Gives all searches the same workloads and menus. Returns nothing if the mistake has no random runs.
fn measure(scenario: &Scenario, template: Option<&Template>) -> Result<Option<Times>, String> {
    let plan = template.map(|it| Plan::of(it, scenario, Effort::Quick)).transpose()?;
    let mut runs = plan.map_or_else(|| scenario.hunts(), |it| it.targets);
    runs.retain(|run| run.script == Script::default());
    let counts = |name: &&str| ![ANSWERS.name, LEADS.name].contains(name);
    let fails = |run: &Run| run.permanently_broken(scenario).is_ok_and(|it| it.iter().any(counts));
    if runs.is_empty() {
        return Ok(None);
    }
    let mut random = (0..).flat_map(|seed| runs.iter().map(move |run| run.with_seed(seed)));
    let names = scenario.promises.iter().map(|it| it.name).filter(counts);
    let mut guided = Guided::new(scenario, runs.clone(), 0).only(names);
    let mut rounds = Rounds::new(scenario, runs.clone(), 0)?;
    let mut times = Times::default();
    for (search, result) in times.iter_mut().enumerate() {
        let mut seconds = 0.0;
        while result.is_none() && seconds < *LIMIT {
            let (time, found) = nanos(|| match search {
                0 => Ok(random.next().is_some_and(|run| fails(&run))),
                1 => guided.search(1).map(|it| it.is_some()),
                _ => rounds.search(100).map(|it| it.is_some()),
            });
            seconds += time / 1e9;
            *result = found?.then_some(seconds);
        }
    }
    Ok(Some(times))
}

fn section(all: &[Option<Times>]) -> Section {
    let (times, limit): (Vec<_>, _) = (all.iter().flatten().collect(), *LIMIT);
    let about = format!(
        "Each search gets {limit} s of processor time, the same workloads and menus and no scripts, for {} mistakes of the zoo and \
         of the grader's solutions, with one seed and in the build of the tests. Many of these mistakes break only liveness, which \
         the search in rounds does not check, and some need another workload.",
        times.len()
    );
    let mut figures = Vec::new();
    for (search, name) in SEARCHES.into_iter().enumerate() {
        let found = times.iter().filter(|it| it[search].is_some());
        let alone = found.clone().filter(|it| it.iter().flatten().count() == 1);
        for (what, count) in [("found", found.count()), ("found by no other", alone.count())] {
            figures.push(Figure::new(&format!("{name}: {what}"), "mistakes", vec![count as f64]));
        }
    }
    let command =
        "cargo bench --manifest-path code/Cargo.toml --profile dev --bench search -- --record";
    Section::new(&about, &format!("{command} --seconds={limit}"), figures)
}
