//! Nodes as processes on this machine, which are killed, cut off and sent invalid data.

#![allow(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    clippy::unwrap_used,
    reason = "a test of sockets and processes"
)]

mod batches;
mod commands;
mod datagrams;
mod disk;
mod golden;
mod history;
mod hosts;
mod listener;
mod machines;
mod maelstrom;
mod operator;
mod peer;
mod recorded;
mod restored;
mod retries;
mod sectors;
mod session;
mod simulated;
mod soak;
mod upgrades;

use distsys::formats::{Datum, Format, Kind, Log};
use distsys::layer::NodeId;
use net::cluster::client::Client;
use net::cluster::processes::{Cluster, Plan};
use net::cluster::soak::{Report, judge};
use net::disk::DiskOptions;
use net::server::{Intent, Options};
use std::path::Path;
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// Folder that is deleted at the end of the test.
struct Folder(TempDir);

impl Folder {
    fn new(name: &str) -> Self {
        Folder(TempDir::with_prefix(format!("distsys-{name}-")).unwrap())
    }
}

impl std::ops::Deref for Folder {
    type Target = Path;
    fn deref(&self) -> &Path {
        self.0.path()
    }
}

/// Starts a cluster on loopback.
fn cluster(algorithm: &str, nodes: u32, folder: &Path, options: &[&str]) -> Cluster {
    let options = options.iter().map(ToString::to_string).collect();
    let plan =
        Plan { algorithm: algorithm.to_string(), nodes, folder: folder.to_path_buf(), options };
    Cluster::start(shell::program!("cluster").into(), plan).unwrap()
}

/// Returns the options of a node that is the only one in its cluster.
fn alone(folder: &Path) -> Options {
    let listen = "127.0.0.1:0".parse().unwrap();
    Options {
        me: NodeId(0),
        listen,
        addresses: vec![listen],
        folder: folder.to_path_buf(),
        intent: if has_store(folder) { Intent::Continue } else { Intent::Create },
        disk: DiskOptions { sync: false, room: None },
        record: false,
        datagrams: false,
        began: None,
    }
}

fn has_store(folder: &Path) -> bool {
    folder.join("stable").metadata().is_ok_and(|file| file.len() > 0)
}

/// Copies a file, or a folder with its contents.
fn copy(from: &Path, to: &Path) {
    if from.is_file() {
        std::fs::copy(from, to).unwrap();
        return;
    }
    std::fs::create_dir_all(to).unwrap();
    for entry in from.read_dir().unwrap().map(Result::unwrap) {
        copy(&entry.path(), &to.join(entry.file_name()));
    }
}

/// Returns the pair of key and value that operations take.
fn pair(key: &str, value: impl Into<Option<i64>>) -> Datum {
    Datum::List(vec![Datum::Text(key.to_string()), value.into().map_or(Datum::Nil, Datum::Int)])
}

/// Asks one node after the other until the operation succeeds, and returns its result.
fn done(client: &mut Client, f: &str, value: &Datum) -> Datum {
    let begin = Instant::now();
    loop {
        let outcome = client.ask(f, value.clone()).unwrap();
        if outcome.kind == Kind::Ok {
            return outcome.value;
        }
        assert!(begin.elapsed() < Duration::from_secs(60), "{f} {value:?}: {outcome:?}");
        client.turn_to(NodeId((client.node.0 + 1) % client.nodes() as u32));
        std::thread::sleep(Duration::from_millis(20));
    }
}

/// Checks the history in this folder.
fn judged(folder: &Path) -> Report {
    let history = std::fs::read(folder.join("history.json")).unwrap();
    let mut report = Report::default();
    judge(&Log::read(&history, Some(Format::Json)).unwrap(), &mut report).unwrap();
    report
}

/// Returns whether long tests are enabled.
fn thorough() -> bool {
    std::env::var_os("DISTSYS_THOROUGH").is_some()
}

#[test]
fn help_is_what_the_programs_say() {
    for (program, text) in [
        (shell::program!("cluster"), include_str!("../../tools/front/help/cluster.txt")),
        (shell::program!("maelstrom"), include_str!("../../tools/front/help/maelstrom.txt")),
    ] {
        let output = std::process::Command::new(program).arg("--help").output().unwrap();
        let said = String::from_utf8(output.stdout).unwrap().replace("\r\n", "\n");
        assert_eq!(said, text.replace("\r\n", "\n"), "write this into code/tools/front/help");
    }
}

#[test]
fn closed_output_ends_the_programs_quietly() {
    for program in [shell::program!("cluster"), shell::program!("maelstrom")] {
        let (_, closed) = std::io::pipe().unwrap();
        let mut program = std::process::Command::new(program);
        let output = program.arg("--help").stdout(closed).output().unwrap();
        assert!(matches!(output.status.code(), Some(0 | 141)), "{}", output.status);
        assert_eq!(String::from_utf8_lossy(&output.stderr), "");
    }
}
