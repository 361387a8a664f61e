//! The runs for links.

use super::Trials;
use distsys::layer::names::{A, B, C};
use distsys::layer::{MICROS, MILLIS, NodeId, SECONDS, Time};
use distsys::model::Nodes;
use distsys::scenarios::{Parameter, Parameters, Run, Scenario};
use distsys::service::SendTo;
use distsys::sim::{Delay, Fault, FaultMenu, Network, Rate, Script};
use std::sync::OnceLock;

/// Returns the runs of the template with this name, if it is one of these.
pub(super) fn trials(template: &str) -> Option<Trials> {
    let trials = Trials { graded, scenes, hunts, once, ..Trials::USUAL };
    ["fifo-link", "fifo-link-recovery", "reliable-link"].contains(&template).then_some(trials)
}

/// The parameters that only the grader's runs have. The scenario's workload and nodes read them.
const MORE: &[Parameter] = &[
    switch("oneself", "1: each sender also sends to itself"),
    switch("burst", "1: the messages of a round are a microsecond apart, not a millisecond"),
    Parameter {
        most: 1_000,
        ..switch("answers", "1 or more: A and B take turns; B sends this many")
    },
    Parameter { most: 1_000, ..switch("turn", "how many milliseconds such a turn lasts") },
];

/// Returns a parameter that is 0 unless a run sets it to 1.
pub(super) const fn switch(name: &'static str, about: &'static str) -> Parameter {
    Parameter { name, about, default: 0, least: 0, most: 1 }
}

/// Returns the `usual` parameters, which now allow a single node, and those of `more` that they lack.
pub(super) fn widened(usual: &[Parameter], more: &[Parameter]) -> Vec<Parameter> {
    let least = |it: &Parameter| if it.name == "nodes" { 1 } else { it.least };
    let more = more.iter().filter(|it| usual.iter().all(|known| known.name != it.name));
    usual.iter().chain(more).map(|it| Parameter { least: least(it), ..*it }).collect()
}

/// The widest window. A narrower one limits how many packets can overtake another.
const WIDE: u64 = 1_000;

fn graded(mut scenario: Scenario) -> Scenario {
    static ALL: OnceLock<Vec<Parameter>> = OnceLock::new();
    let parameters = ALL.get_or_init(|| widened(scenario.parameters, MORE));
    if !scenario.takes::<SendTo<String>>() {
        scenario.parameters = parameters;
        return scenario;
    }
    scenario.with_workload(parameters, |p| (p.get("answers") > 0).then(|| turns(p)))
}

/// Returns a workload in which A and B take turns to send each other a burst of messages.
fn turns(p: &Parameters) -> Vec<(Time, NodeId, SendTo<String>)> {
    let round = [(A, B, p.get("messages")), (B, A, p.get("answers"))];
    let mut workload = Vec::new();
    for (turn, (from, to, size)) in (0..2 * p.get("rounds")).zip(round.into_iter().cycle()) {
        for place in 0..size {
            let at = (1 + turn * p.get("turn")) * MILLIS + place * MICROS;
            workload.push((at, from, SendTo { to, msg: format!("m{}", workload.len() + 1) }));
        }
    }
    workload
}

/// Returns runs with unequal bursts in both directions, in which acknowledgements meet data at many different moments.
/// Most are short, because a later message can make up for an acknowledgement that was never sent.
fn conversations(scenario: &Scenario) -> Vec<Run> {
    let talk = |network, (messages, answers), turn| {
        let sizes = [("messages", messages), ("answers", answers), ("window", WIDE)];
        without_crashes(run(scenario, network, &sizes)).with("turn", turn)
    };
    let mut runs = Vec::new();
    for turn in [0, 1, 2, 3, 5, 8, 12, 20, 35, 60, 110, 210] {
        // With equal delays, an acknowledgement would never catch up with earlier data.
        for network in [Network::reliable(), Network::fair_loss()] {
            runs.extend([(1, 150), (150, 1), (20, 100)].map(|sizes| talk(network, sizes, turn)));
        }
        runs.push(talk(Network::fair_loss(), (3, 20), turn).with("rounds", 4));
    }
    (0..).zip(runs).map(|(seed, run)| run.with_seed(seed)).collect()
}

fn scenes(scenario: &Scenario) -> Vec<Run> {
    let alone = calm(scenario, &[("nodes", 1), ("oneself", 1), ("messages", 2)]);
    let both_ways = calm(scenario, &[("everyone", 1), ("messages", 1)]);
    scenario.scenes().into_iter().chain([alone, both_ways]).collect()
}

fn hunts(scenario: &Scenario) -> Vec<Run> {
    let mut hunts = scenario.hunts();
    if is_stacked(scenario) {
        // The window is that of the link below. If it is narrow, a solution that retransmits
        // queues copies faster than that link sends them.
        for window in hunts.iter_mut().filter_map(|run| run.parameters.get_mut("window")) {
            *window = WIDE;
        }
    }
    let all_ways = run(scenario, echoing(), &[("everyone", 1), ("oneself", 1), ("messages", 3)]);
    hunts.push(all_ways.clone().with("messages", 4).with("words", 2));
    if recovers(scenario) {
        let restarting = all_ways.with("messages", 1).with("rounds", 4).with_faults(restarts(6));
        hunts.extend([restarting.clone().with("nodes", 1), restarting]);
    }
    hunts
}

fn once(scenario: &Scenario) -> Vec<Run> {
    let stream = |network, messages| {
        let parameters = [("messages", messages), ("window", WIDE), ("burst", 1)];
        run(scenario, network, &parameters)
    };
    let four = [("nodes", 4), ("everyone", 1), ("oneself", 1), ("messages", 12), ("window", WIDE)];
    let four = without_crashes(run(scenario, Network::fair_loss(), &four));
    let mut runs = vec![
        stream(Network::reliable(), 6).with("words", 1),
        four.clone(),
        four.with("words", 3).with_seed(1),
        // Each order of arrival is about as likely as any other.
        stream(Network::reliable(), 80),
        stream(Network::reliable(), 300).with("everyone", 1),
        stream(Network::reliable(), 1_100),
        stream(echoing(), 600).with("burst", 0),
    ];
    if !is_stacked(scenario) {
        runs.push(stream(echoing(), 600).with("window", 8));
    }
    if recovers(scenario) {
        let long = stream(echoing(), 70).with("rounds", 4).with_faults(restarts(4));
        runs.extend((0..4).map(|seed| long.with_seed(seed)));
        // The drawn messages of this link all differ. With several words, the check of the order could mistake a
        // message for an equal one that a crash has taken away.
        let equal = [("everyone", 1), ("messages", 2), ("rounds", 4), ("words", 1)];
        let equal = run(scenario, echoing(), &equal).with_faults(restarts(4));
        runs.extend((0..12).map(|seed| equal.with_seed(seed)));
    }
    runs.extend(conversations(scenario));
    // A node that never answers must not hold up the messages to another.
    let three = calm(scenario, &[("nodes", 3), ("messages", 70), ("window", 16)]);
    runs.extend([B, C].map(|dead| with_faults(&three, vec![(0, Fault::Crash(dead))])));
    runs
}

/// Whether the solution is a FIFO link, which has a reliable link below it.
fn is_stacked(scenario: &Scenario) -> bool {
    scenario.promises.iter().any(|guarantee| guarantee.name.starts_with("fifo_link::"))
}

fn recovers(scenario: &Scenario) -> bool {
    scenario.model.nodes == Nodes::CrashRecovery
}

/// Returns a menu in which nodes restart while old packets are in flight.
fn restarts(crashes: u32) -> FaultMenu {
    let network = Network { delay: Delay::Uniform(MILLIS, 40 * MILLIS), ..echoing() };
    FaultMenu { crashes, recovery: true, until: SECONDS, ..FaultMenu::of_network(network) }
}

/// Returns a lossy network in which copies of a packet also arrive seconds later.
pub(super) fn echoing() -> Network {
    let rate = Rate::percent(10);
    Network { late_duplication: rate, stale_duplication: rate, ..Network::fair_loss() }
}

/// Returns a run with these parameters, in which only the network has faults.
pub(super) fn run(scenario: &Scenario, network: Network, parameters: &[(&str, u64)]) -> Run {
    let run = Run::new(scenario, 0).with_faults(FaultMenu::of_network(network));
    parameters.iter().fold(run, |run, (name, value)| run.with(name, *value))
}

/// Returns a run with these parameters, in which every packet takes 10 ms.
pub(super) fn calm(scenario: &Scenario, parameters: &[(&str, u64)]) -> Run {
    without_crashes(run(scenario, Network::calm(), parameters))
}

/// Returns the run without the ending in which a minority crashes. Retransmissions to dead nodes take most of the time.
pub(super) fn without_crashes(mut run: Run) -> Run {
    run.script.faults = Some(Vec::new());
    run
}

/// Returns the run with exactly these faults of nodes and links.
pub(super) fn with_faults(run: &Run, faults: Vec<(Time, Fault)>) -> Run {
    run.clone().with_script(Script { faults: Some(faults), ..run.script.clone() })
}
