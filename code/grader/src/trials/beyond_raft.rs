//! The runs for Raft's reads and snapshots, and for the store over Raft.

mod clients;
mod members;
mod reads;
mod snapshots;
mod votes;

use self::clients::{Log, Store};
use super::{Situation, Trials};
use crate::trials::director::{Director, Steered};
use distsys::scenarios::{Run, Scenario};
use templates::Runs::{self, Crashes, Cut};

/// Returns the runs of the template with this name, if it is one of these.
pub(super) fn trials(template: &str) -> Option<Trials> {
    match template {
        "raft-reads-and-snapshots" => {
            Some(Trials { hunts: log_hunts, situations: OF_LOG, scaled: 25, ..Trials::USUAL })
        }
        "key-value-store" => {
            Some(Trials { hunts: store_hunts, situations: OF_STORE, scaled: 25, ..Trials::USUAL })
        }
        _ => None,
    }
}

/// Returns the scenario's runs with random faults. Its scripts rely on timers, and situations replace them.
fn drawn(scenario: &Scenario) -> impl Iterator<Item = Run> {
    scenario.hunts().into_iter().filter(|run| !run.script.calm)
}

/// The scenario has each of its seven menus for five nodes, and then for four. This takes each menu once.
fn log_hunts(scenario: &Scenario) -> Vec<Run> {
    drawn(scenario).step_by(2).map(|run| run.with("messages", 4)).collect()
}

fn store_hunts(scenario: &Scenario) -> Vec<Run> {
    let sizes = [(3, 2), (2, 1), (4, 2)].into_iter().cycle();
    let sized = |(run, (nodes, keys)): (Run, _)| run.with("nodes", nodes).with("keys", keys);
    drawn(scenario).zip(sizes).map(sized).collect()
}

type Parameters = &'static [(&'static str, u64)];

/// A log whose members are A, B and C at first.
const THREE: Parameters = &[("nodes", 4), ("messages", 10), ("gap", 700)];
/// A log whose members are A, B, C and D at first.
const FOUR: Parameters = &[("nodes", 5), ("messages", 10), ("gap", 700)];
/// A store in which each operation has a client of its own.
const KEYS: Parameters = &[("operations", 50), ("gap", 100), ("keys", Store::KEYS)];
/// A store with one client at each node.
const SESSIONS: Parameters = &[("operations", 20), ("gap", 250), ("sessions", 1)];

const fn situation(
    name: &'static str,
    (class, runs): (Runs, u64),
    parameters: Parameters,
    script: fn(&mut Director) -> Steered,
) -> Situation {
    Situation { name, unless: "", class, runs, parameters, script }
}

const OF_LOG: &[Situation] = &[
    situation(
        "a deposed leader is asked for a read",
        (Cut, 2),
        THREE,
        reads::deposed_leader::<Log>,
    ),
    situation(
        "a new leader is asked for a read before it knows what is committed",
        (Cut, 1),
        THREE,
        reads::new_leader::<Log>,
    ),
    situation(
        "a deposed leader is asked for a read, and still reaches a minority",
        (Cut, 2),
        FOUR,
        members::read_in_a_minority,
    ),
    situation(
        "a new member needs a snapshot that the leader has itself received",
        (Cut, 1),
        FOUR,
        members::snapshot_passed_on,
    ),
    situation(
        "a node compacts a change of the members",
        (Cut, 3),
        THREE,
        members::changes_compacted,
    ),
    situation(
        "a snapshot arrives after the entries that it replaces",
        (Cut, 1),
        THREE,
        snapshots::overtaken::<Log>,
    ),
    situation("all members but one leave", (Crashes, 1), THREE, members::last_member),
    situation(
        "a new leader is asked to remove a member while an earlier change is open",
        (Cut, 1),
        FOUR,
        members::early_change,
    ),
    situation(
        "a node gets a snapshot or restarts between two requests for its vote",
        (Crashes, 2),
        THREE,
        votes::second_candidate,
    ),
    situation(
        "a snapshot of an earlier term arrives after a vote",
        (Crashes, 1),
        THREE,
        votes::snapshot_of_an_old_term,
    ),
];

const OF_STORE: &[Situation] = &[
    situation(
        "the answers to one read arrive during the next",
        (Cut, 2),
        KEYS,
        reads::late_answers::<Store>,
    ),
    situation(
        "a node needs entries that a snapshot has replaced",
        (Cut, 6),
        KEYS,
        snapshots::needed::<Store>,
    ),
    situation(
        "a client's set is open while its replica applies another one",
        (Cut, 1),
        SESSIONS,
        clients::open_set,
    ),
];
