//! Command line of `cargo book cluster`.

use super::algorithms::Algorithm;
use super::commands::Commands;
use crate::disk::DiskOptions;
use crate::store::Intent;
use contract::layer::NodeId;
use lexopt::{Arg, Parser, ValueExt as _};
use std::ffi::OsString;
use std::net::{Ipv4Addr, SocketAddr, ToSocketAddrs as _};
use std::path::PathBuf;
use std::str::FromStr;

/// Parsed command line.
#[derive(Clone, Debug)]
pub struct Options {
    /// Name of the algorithm.
    pub algorithm: String,
    /// Number of nodes.
    pub nodes: u32,
    /// Folder for the files of the cluster.
    pub folder: Option<PathBuf>,
    /// What the nodes expect of their folders.
    pub intent: Intent,
    /// What to do with the cluster.
    pub task: Task,
    /// Whether the nodes record their events.
    pub record: bool,
    /// How nodes write to their disks.
    pub disk: DiskOptions,
    /// Whether packets that fit in a datagram are sent as one.
    pub datagrams: bool,
}

/// What to do with a cluster.
#[derive(Clone, Debug)]
pub enum Task {
    /// Start a cluster and read commands.
    Prompt,
    /// Read commands for a cluster that runs already.
    Client,
    /// Start a cluster and inject faults, for this number of seconds.
    Soak(u64),
    /// Measure operations per second.
    Speed,
    /// Draw the run that was recorded in the folder into this file.
    Draw(PathBuf),
    /// Run one of the nodes.
    Node(One),
}

/// Options of one node.
#[derive(Clone, Debug)]
pub struct One {
    /// Name of the node.
    pub me: NodeId,
    /// Addresses of all nodes.
    pub peers: Vec<SocketAddr>,
    /// Address on which the node listens.
    pub listen: SocketAddr,
    /// Beginning of the run, in nanoseconds since 1970.
    pub began: Option<u64>,
    /// Whether the node ends when its standard input does.
    pub with_parent: bool,
}

/// Returns the text of `--help`, for `cargo book cluster` or for a project, whose program has one
/// algorithm.
pub fn help(algorithms: &[Algorithm]) -> String {
    let usage = match algorithms {
        [own] => format!(
            "\
Runs your nodes for real ({}): each is a process, on loopback.

Usage: cargo run --features real --bin cluster -- [OPTION…]
",
            own.about
        ),
        all => all
            .iter()
            .fold(USAGE.to_string(), |text, it| format!("{text}  {:<18}{}\n", it.name, it.about)),
    };
    let commands = if let [own] = algorithms { &own.commands } else { &Commands::Map };
    let (load, check) = if *commands == Commands::Map { (LOAD, CHECK) } else { ("", "") };
    format!(
        "\
{usage}
  --nodes N        number of nodes (3)
  --dir DATA       folder for the nodes' data and the history; a cluster that is already there continues
  --upgrade        continue in DATA although the program has changed, because its stored data means the same
  --client         take commands for the cluster that already runs in DATA
{load}  --record         record all events of the nodes in DATA
  --draw FILE.svg  draw such a recording; FILE.json then contains the run for the simulator
  --no-fsync       do not wait for the disk: stored data survives kill -9, but no power failure
  --udp            send packets as datagrams if they fit

One node by itself, for clusters of several machines:

  --node B --dir DATA --peers HOST:PORT,HOST:PORT,… [--listen HOST:PORT] [--new]

  --new            create the node's store: only for its very first start

Commands: {commands};
or an operation as a line of JSON.{check}
"
    )
}

/// The options that work only for a map.
const LOAD: &str = "  --soak MINUTES   kill nodes, cut links and fill disks under load for this time; then check the history
  --speed          measure operations a second, with and without fsync, with 1 and 64 clients
";

const CHECK: &str = " `cargo book check DATA/history.json --model map` checks the results.";

const USAGE: &str = "\
Runs an algorithm of the notebook with a real process for each node, on loopback.

Usage: cargo book cluster ALGORITHM [OPTION…]

";

impl Options {
    /// Parses the arguments, of which the first is the name of the program. Returns nothing if they
    /// ask for help.
    pub fn parse(
        algorithms: &[Algorithm],
        arguments: impl IntoIterator<Item = OsString>,
    ) -> Result<Option<Self>, String> {
        let mut parser = Parser::from_iter(arguments);
        let mut read = Read { nodes: 3, ..Read::default() };
        while let Some(argument) = parser.next().map_err(|error| error.to_string())? {
            if matches!(argument, Arg::Short('h') | Arg::Long("help")) {
                return Ok(None);
            }
            read.take(argument.into(), &mut parser)?;
        }
        read.options(algorithms).map(Some)
    }
}

/// Arguments parsed so far.
#[derive(Default)]
struct Read {
    algorithm: Option<String>,
    nodes: u32,
    folder: Option<PathBuf>,
    intent: Intent,
    task: Option<Task>,
    record: bool,
    no_sync: bool,
    room: Option<u64>,
    datagrams: bool,
    me: Option<NodeId>,
    peers: Vec<SocketAddr>,
    listen: Option<SocketAddr>,
    began: Option<u64>,
    with_parent: bool,
}

/// An argument that no longer borrows from its parser.
enum OwnedArg {
    Option(String),
    Value(String),
}

impl From<Arg<'_>> for OwnedArg {
    fn from(argument: Arg) -> Self {
        match argument {
            Arg::Long(name) => OwnedArg::Option(name.to_string()),
            Arg::Short(name) => OwnedArg::Option(name.to_string()),
            Arg::Value(value) => OwnedArg::Value(value.to_string_lossy().into_owned()),
        }
    }
}

impl Read {
    fn take(&mut self, argument: OwnedArg, parser: &mut Parser) -> Result<(), String> {
        let name = match argument {
            OwnedArg::Value(name) if self.algorithm.is_none() => {
                self.algorithm = Some(name);
                return Ok(());
            }
            OwnedArg::Value(value) => return Err(format!("unexpected argument {value:?}")),
            OwnedArg::Option(name) => name,
        };
        match name.as_str() {
            "nodes" => self.nodes = value(&name, parser)?,
            "dir" => self.folder = Some(value(&name, parser)?),
            "new" => self.intent = Intent::Create,
            "upgrade" => self.intent = Intent::Upgrade,
            "client" => self.task = Some(Task::Client),
            "speed" => self.task = Some(Task::Speed),
            "soak" => self.task = Some(Task::Soak((value::<f64>(&name, parser)? * 60.0) as u64)),
            "draw" => self.task = Some(Task::Draw(value(&name, parser)?)),
            "record" => self.record = true,
            "no-fsync" => self.no_sync = true,
            "room" => self.room = Some(value(&name, parser)?),
            "udp" => self.datagrams = true,
            "node" => self.me = Some(value(&name, parser)?),
            "peers" => {
                let peers: String = value(&name, parser)?;
                self.peers = peers.split(',').map(address).collect::<Result<_, _>>()?;
            }
            "listen" => self.listen = Some(address(&value::<String>(&name, parser)?)?),
            "began" => self.began = Some(value(&name, parser)?),
            "with-parent" => self.with_parent = true,
            _ => return Err(format!("there is no option --{name}")),
        }
        Ok(())
    }

    fn options(self, algorithms: &[Algorithm]) -> Result<Options, String> {
        let names = || algorithms.iter().map(|it| it.name).collect::<Vec<_>>().join(", ");
        // A program with one algorithm does not need its name.
        let only =
            algorithms.first().filter(|_| algorithms.len() == 1).map(|it| it.name.to_string());
        let algorithm = self.algorithm.or(only);
        let algorithm = algorithm.ok_or_else(|| format!("say which algorithm: {}", names()))?;
        if algorithms.iter().all(|it| it.name != algorithm) {
            return Err(format!("there is no algorithm {algorithm:?} here, but {}", names()));
        }
        if !(1..=26).contains(&self.nodes) {
            return Err(format!("a cluster has 1 to 26 nodes, not {}", self.nodes));
        }
        if self.intent == Intent::Create && self.me.is_none() {
            return Err(
                "--new is for one --node: a whole cluster creates its stores by itself".into()
            );
        }
        let task = match self.me {
            None => self.task.unwrap_or(Task::Prompt),
            Some(me) => {
                let own = self.peers.get(me.0 as usize).copied();
                let own = own.ok_or_else(|| format!("--peers has no address for node {me}"))?;
                if self.peers.iter().filter(|&&it| it == own).count() > 1 {
                    return Err(format!(
                        "--peers has {own} twice, but each node needs an address of its own"
                    ));
                }
                // Listen on loopback by default: a node that other machines may reach needs
                // `--listen`.
                let listen = self.listen.unwrap_or((Ipv4Addr::LOCALHOST, own.port()).into());
                let (began, with_parent) = (self.began, self.with_parent);
                Task::Node(One { me, peers: self.peers, listen, began, with_parent })
            }
        };
        let disk = DiskOptions { sync: !self.no_sync, room: self.room };
        let Read { nodes, folder, intent, record, datagrams, .. } = self;
        Ok(Options { algorithm, nodes, folder, intent, task, record, disk, datagrams })
    }
}

/// Parses the value of an option.
fn value<T: FromStr<Err: std::fmt::Display>>(name: &str, parser: &mut Parser) -> Result<T, String> {
    let value = parser.value().map_err(|error| error.to_string())?;
    let value = value.string().map_err(|error| format!("--{name}: {error}"))?;
    value.parse().map_err(|error| format!("--{name}: {error}"))
}

fn address(text: &str) -> Result<SocketAddr, String> {
    let addresses = text.to_socket_addrs();
    let mut addresses = addresses
        .map_err(|error| format!("{text:?} is no address like 127.0.0.1:7000: {error}"))?;
    addresses.next().ok_or_else(|| format!("{text:?} has no address"))
}
