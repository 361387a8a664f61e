//! Interactive commands for a cluster, one per line.

use super::client::{Client, Outcome};
use super::key_value::asked;
use super::processes::Cluster;
use super::trouble::explained;
use super::view::{self, facts, leader, table};
use contract::layer::NodeId;
use histories::formats::{Datum, Kind};
use std::io::{IsTerminal as _, Write as _, stdin, stdout};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::thread::sleep;
use std::time::{Duration, Instant};

/// Time to wait for a leader before a node without that role is asked.
const TO_ELECT: Duration = Duration::from_secs(5);

/// Reads commands for a cluster that was just started, until the input ends.
pub fn cluster((cluster, folder): (Cluster, PathBuf)) -> Result<(), String> {
    let addresses = cluster.addresses.clone();
    view::show(addresses.clone(), &folder)?;
    println!("The cluster keeps its files in {}.", folder.display());
    println!(
        "put x 1, get x, cas x 1 2, at B get x, kill A, restart A, cut A B, heal, status, quit"
    );
    let done = commands(Some(cluster), &addresses, &folder);
    view::hide();
    println!("cargo book check {} --model map", folder.join("history.json").display());
    done
}

/// Reads commands for a cluster that another process runs.
pub fn client(addresses: &[SocketAddr], folder: &Path) -> Result<(), String> {
    commands(None, addresses, folder)
}

fn commands(
    mut cluster: Option<Cluster>,
    addresses: &[SocketAddr],
    folder: &Path,
) -> Result<(), String> {
    let mut client = Client::new(addresses.to_vec(), folder)?;
    let unreadable = |error| format!("cannot read commands: {error}");
    let mut lines = match stdin().is_terminal() {
        true => Box::new(stdin().lines()),
        false => shell::lines(stdin().lock()).map_err(unreadable)?,
    };
    loop {
        if stdin().is_terminal() {
            print!("> ");
            let _ = stdout().flush();
        }
        let Some(line) = lines.next() else { return Ok(()) };
        let line = line.map_err(unreadable)?;
        let words: Vec<_> = line.split_whitespace().collect();
        let answer = match (words.as_slice(), &mut cluster) {
            ([], _) => continue,
            (["quit" | "exit"], _) => return Ok(()),
            (["status"], cluster) => {
                let node = client.node;
                let mut told = table(&facts(&mut client, addresses.len()));
                client.turn_to(node);
                let cuts = cluster.iter().flat_map(Cluster::cuts);
                told.extend(cuts.map(|(a, b)| format!("{a} and {b} do not hear each other")));
                Ok(told.join("\n"))
            }
            (["kill" | "restart" | "cut" | "heal", ..], None) => {
                Err("only where the cluster was started".to_string())
            }
            (["kill" | "restart" | "cut" | "heal", ..], Some(cluster)) => fault(cluster, &words),
            (["at", node, words @ ..], _) if !words.is_empty() => node_of(node, addresses.len())
                .and_then(|node| operation(&mut client, Some(node), words, folder)),
            (words, _) => operation(&mut client, None, words, folder),
        };
        match answer {
            Ok(answer) => println!("{answer}"),
            Err(error) => println!("error: {error}"),
        }
    }
}

fn node_of(name: &str, nodes: usize) -> Result<NodeId, String> {
    let node: NodeId = name.parse()?;
    let exists = (node.0 as usize) < nodes;
    exists.then_some(node).ok_or_else(|| format!("there is no node {node}"))
}

/// Injects or repairs a fault.
fn fault(cluster: &mut Cluster, words: &[&str]) -> Result<String, String> {
    let node = |name: &str| node_of(name, cluster.addresses.len());
    match *words {
        ["kill", name] => {
            let node = node(name)?;
            cluster.kill(node);
            Ok(format!("{node} is killed"))
        }
        ["restart", name] => {
            let node = node(name)?;
            cluster.restart(node, &[])?;
            Ok(format!("{node} starts again"))
        }
        ["cut", a, b] => {
            let (a, b) = (node(a)?, node(b)?);
            cluster.cut(a, b, true);
            Ok(format!("{a} and {b} do not hear each other"))
        }
        ["heal"] => {
            cluster.heal();
            Ok("all links are whole".to_string())
        }
        _ => Err("write kill A, restart A, cut A B or heal".to_string()),
    }
}

/// Runs an operation at this node; without one at the leader, or else at a node that is up.
fn operation(
    client: &mut Client,
    at: Option<NodeId>,
    words: &[&str],
    folder: &Path,
) -> Result<String, String> {
    let nodes = client.nodes() as usize;
    let (f, value) = if words[0].starts_with('{') {
        let event = asked(&words.join(" "))?;
        (event.f, event.value)
    } else {
        in_words(words)?
    };
    let node = match at {
        Some(node) => node,
        None => best(client, nodes).map_err(|error| explained(error, folder, nodes))?,
    };
    client.turn_to(node);
    let outcome = client.ask(&f, value).map_err(|error| error.to_string())?;
    let said = in_short(&f, &outcome);
    // A refused compare-and-set has a value, and is a regular answer.
    let is_answered = outcome.kind == Kind::Ok || outcome.value.pair().is_some();
    Ok(if is_answered { said } else { explained(said, folder, nodes) })
}

/// Returns the result of an operation as a short text for people.
fn in_short(f: &str, Outcome { kind, value }: &Outcome) -> String {
    let reason = value.name().map_or_else(|| value.to_string(), str::to_string);
    match (kind, value.pair()) {
        (Kind::Ok, Some((_, value))) if f == "get" => value.to_string(),
        (Kind::Ok | Kind::Invoke, _) => "ok".to_string(),
        (Kind::Fail, Some((_, value))) => format!("not done: it is {value}"),
        (Kind::Fail, None) => format!("not done: {reason}"),
        (Kind::Info, _) => format!("the result is unknown: {reason}"),
    }
}

/// Waits for a leader and returns it. Returns a node that is up if none has a role, or if no leader
/// appears in time.
fn best(client: &mut Client, nodes: usize) -> Result<NodeId, String> {
    let begin = Instant::now();
    loop {
        let told = facts(client, nodes);
        let up = told.iter().position(Option::is_some).ok_or("no node answers")?;
        let has_roles = told.iter().flatten().any(|facts| !facts["role"].is_null());
        match leader(&told) {
            Some((node, _)) => return Ok(node),
            None if has_roles && begin.elapsed() < TO_ELECT => sleep(Duration::from_millis(50)),
            None => return Ok(NodeId(up as u32)),
        }
    }
}

/// Parses an operation that a person typed. Words that are not JSON are strings.
fn in_words(words: &[&str]) -> Result<(String, Datum), String> {
    let datum = |word: &&str| {
        let value = serde_json::from_str(word).unwrap_or_else(|_| (*word).into());
        Datum::of_json(value)
    };
    let values = words[1..].iter().map(datum).collect::<Result<Vec<_>, _>>()?;
    let value = match (words[0], values.as_slice()) {
        ("get", [key]) => Datum::List(vec![key.clone(), Datum::Nil]),
        ("put", [_, _]) => Datum::List(values),
        ("cas", [key, from, to]) => {
            Datum::List(vec![key.clone(), Datum::List(vec![from.clone(), to.clone()])])
        }
        ("txn", writes) if !writes.is_empty() && writes.len().is_multiple_of(2) => {
            let write = |it: &[Datum]| Datum::List([&[Datum::Text("w".to_string())], it].concat());
            Datum::List(writes.chunks(2).map(write).collect())
        }
        _ => {
            return Err(
                "write put x 1, get x, cas x 1 2 or txn x 1 y 2, also at a node of your choice, \
                        as in at B get x; or kill A, restart A, cut A B, heal, status, quit"
                    .to_string(),
            );
        }
    };
    Ok((words[0].to_string(), value))
}
