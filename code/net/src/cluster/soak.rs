//! Stress test: clients load a cluster while nodes are killed, links are cut and disks fill up;
//! then the history is checked.
//!
//! `net/measured/soak.txt`, which a page shows, is the report of one run of
//! `cargo book cluster raft --soak 10`.

use super::Failure;
use super::client::Client;
use super::processes::Cluster;
use contract::layer::NodeId;
use histories::formats::words::{contents, operations};
use histories::formats::{Datum, Format, Kind, Log};
use histories::history::linearizability::{Budget, Linearizability, explain, linearizable};
use simulator::random::{Draws, below};
use std::collections::BTreeSet;
use std::fmt;
use std::fs::{self, File};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::time::{Duration, Instant};

/// Number of concurrent clients.
const CLIENTS: u64 = 6;
/// Number of elements appended under one key, which keeps the history of each key short.
const UNDER_ONE_KEY: u64 = 40;
/// Time that the cluster has to answer again after the last fault.
const TO_SETTLE: Duration = Duration::from_secs(60);

/// Faults that were injected, and the result of the check.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// Number of processes killed with SIGKILL.
    pub kills: u32,
    /// Number of times a node was cut off from the others.
    pub cuts: u32,
    /// Number of disks that filled up, so that their nodes stopped.
    pub full: u32,
    /// Operations that succeeded, that failed, and whose outcome is unknown.
    pub operations: [u64; 3],
    /// Acknowledged appends that are missing from the last read.
    pub lost: u64,
    /// Whether the history is linearizable, or nothing if the checker gave up.
    pub linearizable: Option<bool>,
    /// Explanation by the checker.
    pub verdict: String,
}

impl Report {
    /// Fails unless the history shows that the cluster kept its guarantees.
    pub fn outcome(&self) -> Result<(), Failure> {
        match (self.linearizable, self.lost) {
            (Some(true), 0) => Ok(()),
            (None, 0) => {
                let message = "undecided: no acknowledged append was lost, but the checker gave up on the history; \
                               `cargo book check` can try it with a larger --budget";
                Err(Failure { status: 2, message: message.to_string() })
            }
            _ => Err("the cluster did not keep its guarantees".into()),
        }
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let Report { kills, cuts, full, operations: [ok, failed, unknown], lost, verdict, .. } =
            self;
        writeln!(f, "{kills} processes killed, {cuts} times a node cut off, {full} disks full")?;
        writeln!(
            f,
            "{} operations: {ok} ok, {failed} failed, {unknown} unknown",
            ok + failed + unknown
        )?;
        writeln!(f, "{lost} acknowledged appends lost")?;
        write!(f, "{}", verdict.trim_end())
    }
}

/// Injects faults into the cluster for `time`, at random from `seed`, and then checks the history
/// of its clients.
pub fn soak(
    cluster: &mut Cluster,
    folder: &Path,
    time: Duration,
    seed: u64,
) -> Result<Report, String> {
    let mut report = Report::default();
    let over = AtomicBool::new(false);
    let addresses = cluster.addresses.clone();
    std::thread::scope(|scope| {
        let clients: Vec<_> = (0..CLIENTS)
            .map(|number| {
                let (addresses, over) = (addresses.clone(), &over);
                scope.spawn(move || {
                    let client = Client::new(addresses, folder)?;
                    load(client, number, Draws::new(seed ^ number << 40), over)
                })
            })
            .collect();
        let broken = faults(cluster, time, Draws::new(seed), &mut report);
        over.store(true, Relaxed);
        let loaded = clients.into_iter().map(|client| {
            client.join().unwrap_or_else(|_| Err("a client ended in a panic".to_string()))
        });
        let loaded = loaded.collect::<Result<Vec<()>, _>>();
        broken.and(loaded.map(drop))
    })?;
    let history = folder.join("history.json");
    read_all(Client::new(addresses, folder)?, &log_of(&history)?)?;
    judge(&log_of(&history)?, &mut report)?;
    Ok(report)
}

/// Runs a client that appends numbers which no other client appends, and sometimes reads.
fn load(
    mut client: Client,
    number: u64,
    mut draws: Draws,
    over: &AtomicBool,
) -> Result<(), String> {
    let nodes = client.nodes();
    let failed = |error: std::io::Error| format!("a client cannot go on: {error}");
    for turn in 0.. {
        if over.load(Relaxed) {
            break;
        }
        let element = (turn * CLIENTS + number) as i64;
        let key = Datum::Text(format!("k{}", element as u64 / UNDER_ONE_KEY));
        let outcome = match below(&mut draws, 4) {
            0 => client.ask("get", Datum::List(vec![key, Datum::Nil])),
            _ => client.ask("append", Datum::List(vec![key, Datum::Int(element)])),
        };
        if outcome.map_err(failed)?.kind != Kind::Ok || below(&mut draws, 50) == 0 {
            client.turn_to(NodeId(below(&mut draws, nodes) as u32));
            std::thread::sleep(Duration::from_millis(20));
        }
    }
    Ok(())
}

/// Injects random faults for `time`, and repairs all of them at the end.
fn faults(
    cluster: &mut Cluster,
    time: Duration,
    mut draws: Draws,
    report: &mut Report,
) -> Result<(), String> {
    let begin = Instant::now();
    while begin.elapsed() < time {
        std::thread::sleep(Duration::from_millis(100 + below(&mut draws, 700)));
        let nodes: Vec<_> = cluster.nodes().collect();
        let node = nodes[below(&mut draws, nodes.len() as u64) as usize];
        let down = nodes.iter().copied().find(|&node| !cluster.is_up(node));
        match (below(&mut draws, 8), down) {
            // In one case of four, another node may fail before this one is back.
            (0..6, Some(down)) => cluster.restart(down, &[])?,
            (0 | 1, None) if cluster.cuts().is_empty() => {
                let others = nodes.into_iter().filter(|&other| other != node);
                others.for_each(|other| cluster.cut(node, other, true));
                report.cuts += 1;
            }
            (0 | 1, None) => cluster.heal(),
            (2, None) => report.full += u32::from(fill(cluster, node, &mut draws)?),
            _ => {
                report.kills += u32::from(cluster.is_up(node));
                cluster.kill(node);
            }
        }
    }
    cluster.heal();
    for node in cluster.nodes() {
        if !cluster.is_up(node) {
            cluster.restart(node, &[])?;
        }
    }
    Ok(())
}

/// Restarts a node with little room left on its disk. Returns whether the disk filled up.
fn fill(cluster: &mut Cluster, node: NodeId, draws: &mut Draws) -> Result<bool, String> {
    cluster.kill(node);
    let used = fs::metadata(cluster.folder(node).join("stable")).map_or(0, |file| file.len());
    let room = used + 100 + below(draws, 20_000);
    let started = cluster.restart(node, &["--room".to_string(), room.to_string()]);
    if started.is_ok() {
        std::thread::sleep(Duration::from_millis(1_000));
    }
    let full = !cluster.is_up(node);
    cluster.kill(node);
    cluster.restart(node, &[])?;
    Ok(full)
}

fn log_of(history: &Path) -> Result<Log, String> {
    let file = File::open(history).and_then(|file| Log::from_reader(file, Some(Format::Json)));
    file.map_err(|error| format!("{}: {error}", history.display()))
}

/// Reads every key once more, now that there are no faults.
fn read_all(mut client: Client, log: &Log) -> Result<(), String> {
    let keys: BTreeSet<_> =
        log.events.iter().filter_map(|event| Some(event.value.pair()?.0)).collect();
    let begin = Instant::now();
    for key in keys {
        while client
            .ask("get", Datum::List(vec![key.clone(), Datum::Nil]))
            .map_err(|error| error.to_string())?
            .kind
            != Kind::Ok
        {
            if begin.elapsed() > TO_SETTLE {
                return Err("the cluster does not answer again, although all is mended".to_string());
            }
            client.turn_to(NodeId((client.node.0 + 1) % client.nodes() as u32));
            std::thread::sleep(Duration::from_millis(50));
        }
    }
    Ok(())
}

/// Checks whether any acknowledged append was lost, and whether the history is linearizable.
pub fn judge(log: &Log, report: &mut Report) -> Result<(), String> {
    let object = contents(log);
    let reading = operations(&object, log).map_err(|error| error.to_string())?;
    for event in &log.events {
        let place = match event.kind {
            Kind::Invoke => continue,
            Kind::Ok => 0,
            Kind::Fail => 1,
            Kind::Info => 2,
        };
        report.operations[place] += 1;
    }
    report.lost = lost(log);
    let verdict = linearizable(&object, &reading.operations, Budget::default());
    report.verdict = explain(&object, &reading.operations, &verdict);
    report.linearizable = match verdict {
        Linearizability::Linearizable(_) => Some(true),
        Linearizability::NotLinearizable(_) => Some(false),
        Linearizability::NotDecided(_) => None,
    };
    Ok(())
}

/// Returns the number of acknowledged appends that are missing from the last read of their key.
fn lost(log: &Log) -> u64 {
    let done = |f: &'static str| {
        let events = log.events.iter().filter(move |event| event.f == f && event.kind == Kind::Ok);
        events.filter_map(|event| event.value.pair())
    };
    let last: std::collections::BTreeMap<_, _> = done("get").collect();
    let is_there = |(key, element): &(&Datum, &Datum)| {
        last.get(key).and_then(|list| list.list()).is_some_and(|list| list.contains(element))
    };
    done("append").filter(|append| !is_there(append)).count() as u64
}
