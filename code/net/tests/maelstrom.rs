//! The workloads of Maelstrom with our own driver.

use super::golden;
use net::maelstrom::checks::drive;
use net::maelstrom::driver::Driver;
use serde_json::{Value, json};
use std::path::Path;

static PROGRAM: std::sync::LazyLock<String> =
    std::sync::LazyLock::new(|| shell::program!("maelstrom"));

/// Sends these requests from one client, one after the other, and compares the exchange with a
/// golden file.
fn exchange(workload: &str, nodes: u32, requests: &[Value]) {
    let mut driver = Driver::start(Path::new(PROGRAM.as_str()), workload, nodes).unwrap();
    let begin = std::time::Instant::now();
    // The first request may find no leader yet. Repeat it, and record only the last attempt.
    while driver.ask(0, requests[0].clone()).unwrap()["code"] == 0 {
        assert!(begin.elapsed().as_secs() < 60, "{}", driver.exchange);
    }
    driver.exchange.clear();
    let mut answers = String::new();
    for request in requests {
        let mut answer = driver.ask(0, request.clone()).unwrap();
        answer.as_object_mut().unwrap().remove("in_reply_to");
        answers += &format!("→ {request}\n← {answer}\n");
    }
    golden::check(&format!("maelstrom-{workload}.txt"), &answers);
}

#[test]
fn each_workload_speaks_the_words_of_the_protocol() {
    let read = json!({ "type": "read" });
    exchange("echo", 1, &[json!({ "type": "echo", "echo": "Hello" }), json!({ "type": "shout" })]);
    exchange("unique-ids", 1, &[json!({ "type": "generate" }), json!({ "type": "generate" })]);
    let topology = json!({ "type": "topology", "topology": { "n1": ["n2"] } });
    exchange(
        "broadcast",
        3,
        &[topology, json!({ "type": "broadcast", "message": 7 }), read.clone()],
    );
    exchange("g-set", 3, &[json!({ "type": "add", "element": 7 }), read.clone()]);
    let add = |delta: i64| json!({ "type": "add", "delta": delta });
    exchange("pn-counter", 3, &[read.clone(), add(5), add(-7), read, json!({ "type": "add" })]);
}

#[test]
fn each_workload_on_raft_speaks_them_too() {
    exchange(
        "kafka",
        3,
        &[
            json!({ "type": "list_committed_offsets", "keys": ["k"] }),
            json!({ "type": "send", "key": "k", "msg": 10 }),
            json!({ "type": "send", "key": "k", "msg": 11 }),
            json!({ "type": "poll", "offsets": { "k": 1, "none": 0 } }),
            json!({ "type": "commit_offsets", "offsets": { "k": 1 } }),
            json!({ "type": "list_committed_offsets", "keys": ["k", "none"] }),
        ],
    );
    exchange(
        "lin-kv",
        3,
        &[
            json!({ "type": "read", "key": 1 }),
            json!({ "type": "cas", "key": 1, "from": 0, "to": 1 }),
            json!({ "type": "write", "key": 1, "value": 2 }),
            json!({ "type": "cas", "key": 1, "from": 3, "to": 4 }),
            json!({ "type": "cas", "key": 1, "from": 2, "to": 4 }),
            json!({ "type": "read", "key": 1 }),
        ],
    );
    exchange(
        "txn-rw-register",
        3,
        &[
            json!({ "type": "txn", "txn": [["r", 1, null]] }),
            json!({ "type": "txn", "txn": [["r", 1, null], ["w", 1, 6], ["w", 2, 9], ["r", 1, null]] }),
            json!({ "type": "txn", "txn": [["r", 2, null], ["r", 3, null]] }),
            json!({ "type": "txn", "txn": [["append", 2, 1]] }),
        ],
    );
}

#[test]
fn each_workload_keeps_its_guarantee_with_many_clients() {
    for workload in [
        "echo",
        "unique-ids",
        "broadcast",
        "gossip",
        "g-set",
        "pn-counter",
        "kafka",
        "lin-kv",
        "txn-rw-register",
    ] {
        drive(Path::new(PROGRAM.as_str()), workload, 3, false)
            .unwrap_or_else(|error| panic!("{workload}: {error}"));
    }
}

/// The nodes are the real ones, but `sed` changes what they answer.
#[cfg(target_os = "linux")]
#[test]
fn the_driver_rejects_nodes_that_lie() {
    let folder = super::Folder::new("liars");
    let invented = r#"s/"\(messages\|value\)":\[[0-9]*/"\1":[777/"#;
    for (workload, lie, found) in [
        ("broadcast", invented, "nobody added"),
        ("gossip", invented, "nobody added"),
        ("g-set", invented, "nobody added"),
        ("unique-ids", r#"s/"id":"[^"]*"/"id":"same"/"#, "two are the same"),
        ("kafka", "s/send_ok/error/", "nothing was tested"),
    ] {
        // A child writes the script: a file that this process has open for writing could not be started.
        let script = format!("#!/bin/sh\n'{}' \"$1\" | sed -u '{lie}'\n", *PROGRAM);
        let liar = folder.join(workload);
        let mut write = std::process::Command::new("sh");
        write.args(["-c", r#"printf %s "$1" > "$0" && chmod +x "$0""#]).arg(&liar).arg(script);
        assert!(write.status().unwrap().success());
        let error = drive(&liar, workload, 3, false).unwrap_err();
        assert!(error.contains(found), "{workload}: {error}");
    }
}

#[test]
fn a_partition_loses_nothing() {
    for workload in ["broadcast", "pn-counter", "lin-kv"] {
        drive(Path::new(PROGRAM.as_str()), workload, 3, true)
            .unwrap_or_else(|error| panic!("{workload}: {error}"));
    }
}

/// Starts a node as Maelstrom does for the command on the page: with the words after the program, in another folder.
#[test]
fn the_command_on_the_page_starts_a_node() {
    use std::io::Write as _;
    use std::process::{Command, Stdio};

    let page = include_str!("../../../src/for-real/maelstrom.md");
    let (_, command) = page.split_once(" --bin code/target/release/maelstrom ").unwrap();
    let arguments = command.split_whitespace().take_while(|word| !word.starts_with(['-', '\\']));
    let mut node = Command::new(PROGRAM.as_str());
    node.args(arguments);
    let folder = super::Folder::new("maelstrom");
    node.env("TMPDIR", &*folder).current_dir(&*folder).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut node = node.spawn().unwrap();
    let body = json!({ "type": "init", "msg_id": 1, "node_id": "n0", "node_ids": ["n0"] });
    let init = json!({ "src": "c0", "dest": "n0", "body": body });
    writeln!(node.stdin.take().unwrap(), "{init}").unwrap();
    let output = node.wait_with_output().unwrap();
    let said = String::from_utf8(output.stdout).unwrap();
    assert!(said.contains("init_ok"), "{said}");
}

#[test]
fn a_second_init_is_acknowledged_and_changes_nothing() {
    let mut driver = Driver::start(Path::new(PROGRAM.as_str()), "g-set", 1).unwrap();
    driver.ask(0, json!({ "type": "add", "element": 7 })).unwrap();
    let init = json!({ "type": "init", "node_id": "n1", "node_ids": ["n1"] });
    assert_eq!(driver.ask(0, init).unwrap()["type"], "init_ok");
    assert_eq!(driver.ask(0, json!({ "type": "read" })).unwrap()["value"], json!([7]));
}

/// A restarted node can find packets for its predecessor in its input.
#[test]
fn a_packet_before_the_init_is_skipped() {
    let init = json!({ "type": "init", "msg_id": 1, "node_id": "n0", "node_ids": ["n0", "n1"] });
    let lines = [("n1", json!({ "type": "packet", "number": 9, "packet": null })), ("c0", init)]
        .map(|(src, body)| format!("{}\n", json!({ "src": src, "dest": "n0", "body": body })));
    let (input, mut output) = (std::io::Cursor::new(lines.concat()), Vec::new());
    net::maelstrom::serve("g-set", Box::new(input), &mut output).unwrap();
    assert_eq!(serde_json::from_slice::<Value>(&output).unwrap()["body"]["type"], "init_ok");
}

#[test]
fn raft_keeps_its_writes_when_all_nodes_are_killed() {
    let mut driver = Driver::start(Path::new(PROGRAM.as_str()), "lin-kv", 3).unwrap();
    let answered = |driver: &mut Driver, request: Value| {
        let mut answers = (0..12).map(|_| driver.ask(0, request.clone()).unwrap());
        answers.find(|answer| answer["code"] != 0).unwrap()
    };
    answered(&mut driver, json!({ "type": "write", "key": 1, "value": 7 }));
    (0..3).for_each(|node| driver.restart(node).unwrap());
    assert_eq!(answered(&mut driver, json!({ "type": "read", "key": 1 }))["value"], 7);
}

#[test]
fn a_killed_node_repeats_no_id_and_pretends_no_empty_set() {
    let mut ids = Driver::start(Path::new(PROGRAM.as_str()), "unique-ids", 1).unwrap();
    let first = ids.ask(0, json!({ "type": "generate" })).unwrap();
    ids.restart(0).unwrap();
    let second = ids.ask(0, json!({ "type": "generate" })).unwrap();
    assert!(second["id"].is_string() && second["id"] != first["id"], "{first} {second}");

    let mut set = Driver::start(Path::new(PROGRAM.as_str()), "g-set", 1).unwrap();
    set.ask(0, json!({ "type": "add", "element": 7 })).unwrap();
    set.restart(0).unwrap();
    assert_eq!(set.ask(0, json!({ "type": "read" })).unwrap()["code"], 11);
}
