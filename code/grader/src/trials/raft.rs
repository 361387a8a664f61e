//! The runs for Raft.

mod elections;
mod logs;

use super::{Situation, Trials};
use crate::trials::director::BOUND;
use distsys::layer::{MILLIS, NodeId};
use distsys::scenarios::{Run, Scenario};
use distsys::sim::{Fate, PacketId, Script, Synchrony};
use templates::Runs;

/// Returns the runs of the template with this name, if it is Raft.
pub(super) fn trials(template: &str) -> Option<Trials> {
    let trials = Trials {
        scenes,
        hunts,
        once: |scenario| vec![slow_to_oneself(scenario)],
        outlasts_cuts: true,
        situations: SITUATIONS,
        events: 300_000,
        reordered: 170_000,
        ..Trials::USUAL
    };
    (template == "raft").then_some(trials)
}

fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with_script(Script::calm()).with("messages", 1);
    let sizes = [1, 2, 4].map(|nodes| run.clone().with("nodes", nodes).with("senders", 1));
    [run.clone().with("senders", 1), run.with("apart", 0)].into_iter().chain(sizes).collect()
}

/// Returns the runs with faults from a menu, for three and for five nodes. The scenario's other runs are scripts that
/// count on the timers of the worked solution.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let drawn = scenario.hunts().into_iter().filter(|run| run.script == Script::default());
    drawn
        .map(|mut run| {
            let stable_from = run.faults.until;
            run.faults.synchrony = Synchrony::PartiallySynchronous { bound: BOUND, stable_from };
            run
        })
        .collect()
}

/// If a candidate asks itself for its vote, it has been elected by the time that the request arrives.
fn slow_to_oneself(scenario: &Scenario) -> Run {
    let own =
        |node| (1..=50).map(move |ordinal| PacketId { from: node, to: node, ordinal, copy: 0 });
    let fates = NodeId::all(3).flat_map(own).map(|packet| (packet, Fate::After(vec![40 * MILLIS])));
    let script = Script { fates: fates.collect(), without: (0..3).collect(), ..Script::calm() };
    Run::new(scenario, 0).with("messages", 1).with_script(script)
}

/// A workload from which scripts take messages.
const fn cluster(nodes: u64, messages: u64) -> [(&'static str, u64); 4] {
    [("nodes", nodes), ("messages", messages), ("gap", 0), ("apart", 0)]
}

const THREE: Situation = Situation {
    name: "",
    unless: "",
    class: Runs::Cut,
    runs: 2,
    parameters: &cluster(3, 30),
    script: |_| Ok(()),
};
const FIVE: Situation = Situation { parameters: &cluster(5, 10), ..THREE };

const SITUATIONS: &[Situation] = &[
    Situation {
        name: "a vote arrives after its candidate has begun another term",
        class: Runs::Lossy,
        runs: 4,
        script: elections::old_vote,
        ..THREE
    },
    Situation {
        name: "two candidates each get the vote of one of three other nodes, and get it twice",
        class: Runs::Lossy,
        script: elections::repeated_votes,
        ..FIVE
    },
    Situation {
        name: "a node whose log lacks committed entries stands for election",
        runs: 6,
        script: elections::stale_candidate,
        ..THREE
    },
    Situation {
        name: "a node restarts after or while it votes, and is then asked by a rival",
        class: Runs::Crashes,
        runs: 7,
        script: elections::restarted_voter,
        ..THREE
    },
    Situation {
        name: "a voter whose log lags hears from the winner, and is then asked by the loser",
        class: Runs::Crashes,
        script: elections::late_rival_of_a_lagging_voter,
        ..THREE
    },
    Situation {
        name: "a request for a vote arrives when the voter follows the leader of a later term",
        class: Runs::Crashes,
        script: elections::old_request,
        ..FIVE
    },
    Situation {
        name: "a candidate hears from the winner just before it would stand again",
        unless: "if its facts do not change when it stands again",
        class: Runs::Lossy,
        script: elections::late_winner,
        ..THREE
    },
    Situation {
        name: "of the last two nodes, one has the longer log and the other the later term",
        class: Runs::Crashes,
        script: elections::longer_and_later,
        ..THREE
    },
    Situation {
        name: "a follower with entries of its own hears of later commits",
        runs: 3,
        script: logs::diverged_follower,
        ..THREE
    },
    Situation {
        name: "a new leader has to find where a follower's log differs from its own",
        class: Runs::Crashes,
        runs: 6,
        script: logs::going_back,
        ..THREE
    },
    Situation {
        name: "a node restarts while its message is on the way, and broadcasts again",
        class: Runs::Crashes,
        script: logs::restarted_sender,
        ..THREE
    },
    Situation {
        name: "a node leads again, and a follower has acknowledged entries that it has since replaced",
        runs: 4,
        script: logs::old_acknowledgements,
        ..FIVE
    },
    Situation {
        name: "a node crashes after or while it truncates its log",
        class: Runs::Crashes,
        runs: 6,
        script: logs::crash_after_truncation,
        ..THREE
    },
    Situation {
        name: "figure 8 of the Raft paper with one entry, while the leader's log ends with an entry of its own term",
        unless: "if a new leader sends a blank entry together with it",
        class: Runs::Crashes,
        script: |director| logs::figure_8(director, 1),
        ..THREE
    },
    Situation {
        name: "figure 8 of the Raft paper with many entries, while the leader's log ends with an entry of its own term",
        unless: "if a new leader sends a blank entry together with 70 others",
        class: Runs::Crashes,
        runs: 1,
        parameters: &cluster(3, 80),
        script: |director| logs::figure_8(director, 70),
    },
    Situation {
        name: "a leader steps down, and does not know that one of its entries is committed",
        script: logs::deposed_heir,
        ..THREE
    },
];
