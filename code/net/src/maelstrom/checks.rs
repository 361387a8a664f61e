//! Requests that our driver sends in each workload, and the checks of the answers.

use super::driver::{Driver, name};
use crate::cluster::soak;
use histories::formats::words::transactions;
use histories::formats::{Datum, Event, Format, Kind, Log};
use histories::txn::{self, Level, Store};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::Path;
use std::time::{Duration, Instant};

/// Cost of a workload.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Measured {
    /// Number of operations that clients asked for.
    pub operations: u64,
    /// Number of messages between nodes.
    pub messages: u64,
}

/// Number of rounds. In each round, every node gets one request.
const ROUNDS: u32 = 20;
/// Time that the nodes have to agree at the end.
const TO_SETTLE: Duration = Duration::from_secs(60);

/// Runs the workload with this number of nodes, and checks the answers. With `partition`, the first
/// node is cut off from the others for two rounds.
pub fn drive(
    program: &Path,
    workload: &str,
    nodes: u32,
    partition: bool,
) -> Result<Measured, String> {
    let mut driver = Driver::start(program, workload, nodes)?;
    let mut log = Vec::new();
    warm_up(&mut driver, workload)?;
    let before = driver.between;
    for round in 0..ROUNDS {
        if partition {
            cut_off_first(&mut driver, (5..7).contains(&round));
        }
        let requests: Vec<_> =
            (0..nodes).map(|node| (node, request(workload, round * nodes + node))).collect();
        let answers = driver.ask_all(requests.clone())?;
        log.extend(requests.into_iter().map(|(_, body)| body).zip(answers));
    }
    // Messages in flight belong to these operations, too.
    driver.pass(Duration::from_millis(200))?;
    let messages = driver.between - before;
    check(&mut driver, workload, &log)?;
    Ok(Measured { operations: u64::from(ROUNDS * nodes), messages })
}

/// Waits until there is a leader, if the workload needs one.
fn warm_up(driver: &mut Driver, workload: &str) -> Result<(), String> {
    let body = match workload {
        "lin-kv" => json!({ "type": "write", "key": "warm", "value": 0 }),
        "kafka" => json!({ "type": "commit_offsets", "offsets": {} }),
        "txn-rw-register" => json!({ "type": "txn", "txn": [["r", 0, null]] }),
        _ => return Ok(()),
    };
    let begin = Instant::now();
    while driver.ask(0, body.clone())?["type"] == "error" {
        if begin.elapsed() > TO_SETTLE {
            return Err("the nodes find no leader".to_string());
        }
    }
    Ok(())
}

fn cut_off_first(driver: &mut Driver, cut: bool) {
    driver.cut.clear();
    for other in (1..driver.nodes()).filter(|_| cut) {
        driver.cut.extend([(name(0), name(other)), (name(other), name(0))]);
    }
}

/// Returns the request with this number.
fn request(workload: &str, number: u32) -> Value {
    let (key, n) = (number % 3, number);
    match (workload, number % 4) {
        ("echo", _) => json!({ "type": "echo", "echo": n }),
        ("unique-ids", _) => json!({ "type": "generate" }),
        ("broadcast" | "gossip", _) => json!({ "type": "broadcast", "message": n }),
        ("g-set", _) => json!({ "type": "add", "element": n }),
        ("pn-counter" | "g-counter", _) => json!({ "type": "add", "delta": i64::from(n) - 10 }),
        ("kafka", _) => json!({ "type": "send", "key": key.to_string(), "msg": n }),
        ("lin-kv", 0 | 1) => json!({ "type": "write", "key": key, "value": n }),
        ("lin-kv", 2) => json!({ "type": "read", "key": key }),
        ("lin-kv", _) => json!({ "type": "cas", "key": key, "from": n - 3, "to": n }),
        _ => {
            json!({ "type": "txn", "txn": [["r", key, null], ["w", (n + 1) % 3, n], ["r", key, null]] })
        }
    }
}

fn check(driver: &mut Driver, workload: &str, log: &[(Value, Value)]) -> Result<(), String> {
    let expect = |holds: bool, what: &str| if holds { Ok(()) } else { Err(what.to_string()) };
    let done = || log.iter().filter(|(_, answer)| answer["type"] != "error");
    expect(done().count() > 0, "no request succeeded, so nothing was tested")?;
    match workload {
        "echo" => {
            let same = log.iter().all(|(asked, answer)| asked["echo"] == answer["echo"]);
            expect(same, "an echo differs")
        }
        "unique-ids" => {
            let ids = done().map(|(_, answer)| &answer["id"]).filter(|id| !id.is_null());
            let ids: BTreeSet<_> = ids.map(Value::to_string).collect();
            expect(ids.len() == log.len(), "a name is missing, or two are the same")
        }
        "broadcast" => sets(driver, "messages", log.len(), log.len()),
        // Gossip guarantees nothing, but a node that misses half of the messages is not just unlucky.
        "gossip" => sets(driver, "messages", log.len(), log.len() / 2),
        "g-set" => sets(driver, "value", log.len(), log.len()),
        "pn-counter" | "g-counter" => {
            let sum: i64 = log.iter().filter_map(|(asked, _)| asked["delta"].as_i64()).sum();
            reads(driver, &|answer| Ok(answer["value"] == sum))
        }
        "kafka" => logs(driver, log),
        "lin-kv" => {
            let mut report = soak::Report::default();
            soak::judge(&history(log, map_event), &mut report)?;
            expect(report.linearizable == Some(true), &report.verdict)
        }
        _ => serializable(&history(log, |body| {
            ("txn", Datum::of_json(body["txn"].clone()).unwrap_or_default())
        })),
    }
}

/// Checks that every node comes to hold at least `least` of the numbers below `added`, and nothing else.
fn sets(driver: &mut Driver, field: &str, added: usize, least: usize) -> Result<(), String> {
    reads(driver, &|answer| {
        let Some(read) = answer[field].as_array() else { return Ok(false) };
        let known = read.iter().filter_map(Value::as_u64).filter(|it| *it < added as u64);
        if known.collect::<BTreeSet<_>>().len() < read.len() {
            return Err(format!("a node has an element twice, or one that nobody added: {answer}"));
        }
        Ok(read.len() >= least)
    })
}

/// Reads at all nodes until every answer is final. `is_final` fails for an answer that is never right.
fn reads(
    driver: &mut Driver,
    is_final: &dyn Fn(&Value) -> Result<bool, String>,
) -> Result<(), String> {
    let begin = Instant::now();
    loop {
        let read = |node| (node, json!({ "type": "read" }));
        let mut behind = None;
        for answer in driver.ask_all((0..driver.nodes()).map(read).collect())? {
            if !is_final(&answer)? {
                behind = Some(answer);
            }
        }
        match behind {
            None => return Ok(()),
            Some(wrong) if begin.elapsed() > TO_SETTLE => {
                return Err(format!("a node still says {wrong}"));
            }
            Some(_) => drop(driver.pass(Duration::from_millis(20))?),
        }
    }
}

/// Checks that every acknowledged message is in its log, at the acknowledged offset.
fn logs(driver: &mut Driver, log: &[(Value, Value)]) -> Result<(), String> {
    for (asked, answer) in log.iter().filter(|(_, answer)| answer["type"] == "send_ok") {
        let key = asked["key"].as_str().unwrap_or_default();
        let poll = json!({ "type": "poll", "offsets": { key: answer["offset"] } });
        let read = driver.ask(0, poll)?;
        let first = &read["msgs"][key][0];
        if *first != json!([answer["offset"], asked["msg"]]) {
            return Err(format!("{asked} was acknowledged with {answer}, and there is {first}"));
        }
    }
    Ok(())
}

/// Converts requests and answers to a history, in which all operations of a round are concurrent.
fn history(log: &[(Value, Value)], event: impl Fn(&Value) -> (&'static str, Datum)) -> Log {
    let mut events = Vec::new();
    let clients = log.len() / ROUNDS as usize;
    let mut next = clients as u32;
    for round in log.chunks(clients.max(1)) {
        let kinds = round.iter().map(|(_, answer)| match answer["code"].as_u64() {
            _ if answer["type"] != "error" => Kind::Ok,
            Some(0 | 13) | None => Kind::Info,
            Some(_) => Kind::Fail,
        });
        let kinds: Vec<_> = kinds.collect();
        let processes: Vec<_> = (next..).take(round.len()).collect();
        next += round.len() as u32;
        let new = |process, kind, (f, value): (&str, Datum)| Event {
            line: 0,
            process,
            kind,
            f: f.to_string(),
            key: None,
            value,
        };
        for (process, (asked, _)) in processes.iter().zip(round) {
            events.push(new(*process, Kind::Invoke, event(asked)));
        }
        for ((process, (asked, answer)), kind) in processes.iter().zip(round).zip(kinds) {
            let mut body = asked.clone();
            if let (Some(body), Some(answer)) = (body.as_object_mut(), answer.as_object()) {
                body.extend(answer.clone().into_iter().filter(|(key, _)| key != "type"));
            }
            events.push(new(*process, kind, event(&body)));
        }
    }
    Log { format: Format::Json, events, skipped: 0 }
}

/// Converts an operation of lin-kv to the terms of histories.
fn map_event(body: &Value) -> (&'static str, Datum) {
    let datum = |name: &str| Datum::of_json(body[name].clone()).unwrap_or_default();
    let (f, value) = match body["type"].as_str() {
        Some("write") => ("put", datum("value")),
        Some("cas") => ("cas", Datum::List(vec![datum("from"), datum("to")])),
        _ => ("get", datum("value")),
    };
    (f, Datum::List(vec![datum("key"), value]))
}

fn serializable(log: &Log) -> Result<(), String> {
    let read = transactions(Store::Registers, log).map_err(|error| error.to_string())?;
    match txn::check(Store::Registers, Level::Serializable, &read.transactions, txn::STEPS) {
        Ok(txn::Serializability::Serializable(_)) => Ok(()),
        Ok(verdict) => {
            Err(txn::explain(Store::Registers, "serializable", &verdict, |it| format!("T{it}")))
        }
        Err(_) => Err("two transactions wrote the same value".to_string()),
    }
}
