//! Recorded runs, repeated in the simulator: every node goes through the same states, event by
//! event.

use super::machines::until;
use super::{Folder, cluster, copy, done, golden, pair};
use distsys::draw::Style;
use distsys::formats::{Datum, Kind};
use distsys::layer::{NodeId, SECONDS};
use distsys::raft::{Options, Raft};
use distsys::sim::{Record, Script, Text, Trace, What};
use net::cluster::algorithms::{algorithms, raft};
use net::cluster::client::Client;
use net::cluster::drawing::{style, without_clocks};
use net::cluster::processes::Cluster;
use net::cluster::project::{map_on, operations};
use net::cluster::speed::wait_for_leader;
use net::replay::{Play, Replay};
use net::wire::Real;
use std::path::Path;

/// Runs a cluster while `act` uses it, and repeats the recorded run in the simulator.
fn repeated(algorithm: &str, more: &str, act: impl FnOnce(&mut Cluster, Client, &Path)) -> Replay {
    let folder = Folder::new(algorithm);
    let mut cluster = cluster(algorithm, 3, &folder, &["--record", more]);
    let client = Client::new(cluster.addresses.clone(), &folder).unwrap();
    act(&mut cluster, client, &folder);
    drop(cluster);
    let all = algorithms();
    let algorithm = all.iter().find(|it| it.name == algorithm).unwrap();
    let replay = (algorithm.replay)(&folder).unwrap();
    assert_eq!(replay.difference, None);
    assert!(replay.events > 20, "{}", replay.events);
    replay
}

#[test]
fn raft_with_a_leader_that_is_killed_and_comes_back() {
    let replay = repeated("raft", "--no-fsync", |cluster, mut client, folder| {
        let leader = wait_for_leader(&cluster.addresses, folder).unwrap();
        client.turn_to(leader);
        for number in 0..10 {
            done(&mut client, "append", &pair("x", number));
        }
        cluster.kill(leader);
        done(&mut client, "append", &pair("x", 10));
        cluster.restart(leader, &[]).unwrap();
        client.turn_to(leader);
        until("it serves again", || client.ask("append", pair("x", 11)).unwrap().kind == Kind::Ok);
    });
    let has = |wanted: fn(&What<_>) -> bool| replay.trace.records.iter().any(|it| wanted(&it.what));
    assert!(has(|what| matches!(what, What::Crash { .. })));
    assert!(has(|what| matches!(what, What::Recover)));
}

#[test]
fn two_phase_commit_with_a_link_that_is_cut() {
    let replay = repeated("two-phase-commit", "--no-fsync", |cluster, mut client, _| {
        let write = |key: &str, value| {
            let parts = [Datum::Text("w".into()), Datum::Text(key.into()), Datum::Int(value)];
            Datum::List(parts.to_vec())
        };
        for number in 0..8 {
            let nodes = (NodeId(0), NodeId(1));
            cluster.cut(nodes.0, nodes.1, number == 3);
            client.turn_to(NodeId(number as u32 % 3));
            let writes =
                Datum::List(vec![write("x", number), write("y", number), write("z", number)]);
            client.ask("txn", writes).unwrap();
        }
    });
    assert!(replay.trace.records.iter().any(|it| matches!(it.what, What::Lose { .. })));
}

#[test]
fn a_map_crdt_in_datagrams() {
    repeated("crdt-map", "--udp", |cluster, mut client, _| {
        for number in 0..9 {
            client.turn_to(NodeId(number as u32 % 3));
            done(&mut client, "put", &pair("x", number));
        }
        until("the nodes agree", || {
            let [first, second, third] = [0, 1, 2].map(|node| {
                client.turn_to(NodeId(node));
                done(&mut client, "get", &pair("x", None))
            });
            first == second && second == third
        });
        // The algorithm assumes crash-stop nodes.
        cluster.kill(NodeId(2));
        let refused = cluster.restart(NodeId(2), &[]).unwrap_err();
        assert!(refused.contains("crash-stop"), "{refused}");
    });
}

/// Other options stand in for a correction of the algorithm.
#[test]
fn a_recording_is_drawn_after_its_algorithm_has_changed() {
    let folder = Folder::new("changed");
    copy(&shell::package_folder().join("tests/format-1/raft"), &folder);
    let changed = operations("raft", "", |nodes| map_on(Raft::new(nodes).with(Options::default())));
    let picture = folder.join("run.svg");
    let (to, from) = (picture.to_str().unwrap(), folder.to_str().unwrap());
    let arguments = ["cluster", "raft", "--draw", to, "--dir", from].map(Into::into);
    let said = net::cluster::main(&[changed], arguments).unwrap_err();
    assert!(std::fs::read_to_string(picture).expect(&said).contains("put x 1"));
    assert!(said.contains("corrected since the run was recorded"), "{said}");
}

/// Checks the drawings in the book: a recorded run, and the same requests to the leader of a
/// simulated run without faults.
#[test]
fn a_run_for_real_is_drawn_beside_a_simulated_one() {
    fn both<N: Real>(recorded: &str, fresh: &N) {
        let play: Play<N> = serde_json::from_str(recorded).unwrap();
        let run = |play: &Play<N>| {
            let mut world = play.world(fresh);
            world.run_until(play.requests.last().unwrap().0 + SECONDS / 10).unwrap();
            without_clocks(world.trace().text())
        };
        let draw = |name, caption, trace: Trace<Text>| {
            let is_request = |it: &Record<Text>| matches!(it.what, What::Request { .. });
            let first = trace.records.iter().position(is_request).unwrap();
            let only = (first..trace.records.len()).collect();
            golden::check_run(name, caption, &trace, &Style { only, ..style() });
        };
        let caption = "On one machine, the leader B copies a write to both followers, and answers when one of them has it.";
        draw("raft-for-real", caption, run(&play));
        // In the simulator A becomes the leader, a little later.
        let ask_leader = |(at, _, asked)| (at + SECONDS / 10, NodeId(0), asked);
        let requests = play.requests.into_iter().map(ask_leader).collect();
        let calm = Play { requests, script: Script::default(), ..play };
        draw(
            "raft-simulated",
            "In the simulator, A has become the leader, and does the same.",
            run(&calm),
        );
    }
    let file = shell::package_folder().join("golden/raft-for-real.json");
    both(&std::fs::read_to_string(file).unwrap(), &raft(3));
}

#[test]
fn the_text_of_a_client_changes_neither_the_label_nor_the_look_of_a_packet() {
    let packet = r#"LogRequest(LogRequest { term: 1, suffix: [
        Entry { msg: Some((OpId { client: 2, number: 1 }, Put("LogResponse))", 1))) },
        Entry { msg: Some((OpId { client: 2, number: 2 }, Get("x"))) }] })"#;
    assert_eq!((style().label)(packet), "log request: put LogResponse)) 1, get x");
    assert!(!(style().quiet)(packet));
    assert!((style().quiet)("LogRequest(LogRequest { term: 1, suffix: [] })"));
}

/// The number is that of the first release. If a new Rust feeds a hasher other bytes, stored recordings no longer replay.
#[test]
#[cfg(all(target_pointer_width = "64", target_endian = "little"))]
fn the_fingerprint_of_a_state_never_changes() {
    let map = std::collections::BTreeMap::from([(1_u32, 'x')]);
    let state = (7_u8, 1_u64 << 40, -3_i32, "größer", vec![Some(true), None], map);
    assert_eq!(net::journal::fingerprint(&state), 0xd9eab8c8c80638d);
}
