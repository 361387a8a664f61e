//! A cluster whose nodes are processes on this machine, with faults.

use super::proxy::Proxy;
use crate::disk::ADVICE;
use crate::log::say;
use crate::store;
use contract::layer::{NodeId, PerNode};
use std::fs::{self, OpenOptions};
use std::io;
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

/// Description of a cluster to start.
#[derive(Clone, Debug)]
pub struct Plan {
    /// Name of the algorithm.
    pub algorithm: String,
    /// Number of nodes.
    pub nodes: u32,
    /// Folder in which each node has a folder of its own.
    pub folder: PathBuf,
    /// More options for every node.
    pub options: Vec<String>,
}

/// Time that a process has to start.
const TO_START: Duration = Duration::from_secs(30);

impl Plan {
    /// Creates the folder or takes over an existing one, and returns when its run began, in
    /// nanoseconds since 1970. A folder belongs to one cluster, and to one process at a time.
    fn take_folder(&self) -> Result<u128, String> {
        let folder = &self.folder;
        let cannot = |error: io::Error| format!("cannot write in {}: {error}", folder.display());
        fs::create_dir_all(folder).map_err(cannot)?;
        let listens = || {
            addresses_in(folder).unwrap_or_default().iter().any(|it| TcpStream::connect(it).is_ok())
        };
        if runs_in(folder).unwrap_or_else(listens) {
            return Err(format!(
                "a cluster runs in {} already: take commands for it with --client, or choose another --dir",
                folder.display()
            ));
        }
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_nanos();
        let own = format!("{} of {}", self.algorithm, self.nodes);
        let file = folder.join("cluster");
        let of_another = |name: &str| {
            let folder = folder.display();
            format!("{folder} belongs to a cluster of {name}, not of {own}: choose another --dir")
        };
        match fs::read_to_string(&file).unwrap_or_default().split_once('\n') {
            Some((name, began)) if name == own => {
                began.trim().parse().map_err(|_| format!("{} is damaged", file.display()))
            }
            Some((name, _)) => Err(of_another(name)),
            None => {
                // If the file is lost, the stores still know.
                let folders = NodeId::all(self.nodes).map(|node| folder.join(node.to_string()));
                let starts: Vec<_> = folders.filter_map(|it| store::last_start(&it)).collect();
                let mut fitting = starts.iter().filter(|it| it.kind == own).peekable();
                if let (Some(other), None) = (starts.first(), fitting.peek()) {
                    return Err(of_another(&other.kind));
                }
                let began = fitting.find_map(|it| it.began).map_or(now, u128::from);
                fs::write(&file, format!("{own}\n{began}\n")).map(|()| began).map_err(cannot)
            }
        }
    }
}

/// Nodes on loopback. They end when this process does, even if it is killed.
#[derive(Debug)]
pub struct Cluster {
    plan: Plan,
    program: PathBuf,
    /// Addresses at which clients reach the nodes.
    pub addresses: Vec<SocketAddr>,
    /// For each node, the proxy through which the others reach it.
    proxies: PerNode<Proxy>,
    processes: PerNode<Option<Child>>,
    began: u128,
}

impl Cluster {
    /// Starts all nodes and waits until they listen. `program` is the path of this program.
    /// A minority whose stable storage is damaged stays down.
    pub fn start(program: PathBuf, plan: Plan) -> Result<Self, String> {
        let folder = plan.folder.display().to_string();
        let cannot = |error: io::Error| format!("cannot start the cluster in {folder}: {error}");
        super::trouble::check_open_files(plan.nodes)?;
        let began = plan.take_folder()?;
        let addresses = free_addresses(plan.nodes).map_err(cannot)?;
        let proxies = addresses.iter().map(|&to| Proxy::new(to));
        let proxies = PerNode(proxies.collect::<Result<_, _>>().map_err(cannot)?);
        let processes = PerNode((0..plan.nodes).map(|_| None).collect());
        let mut cluster = Cluster { plan, program, addresses, proxies, processes, began };
        // Clients read the addresses from this file.
        let addresses = cluster.addresses.iter().map(ToString::to_string).collect::<Vec<_>>();
        fs::write(cluster.plan.folder.join("addresses"), addresses.join("\n")).map_err(cannot)?;
        // Once any node has a store, a node without one has lost it.
        let is_new = !cluster.nodes().any(|node| store::exists(&cluster.folder(node)));
        let first = Vec::from_iter(is_new.then(|| "--new".to_owned()));
        for node in cluster.nodes() {
            cluster.spawn(node, &first)?;
        }
        let mut spare = cluster.plan.nodes.saturating_sub(1) / 2;
        for node in cluster.nodes() {
            match cluster.wait_for(node) {
                Err(error) if spare > 0 && error.contains(ADVICE) => {
                    spare -= 1;
                    say(format_args!("warning: {error}"));
                }
                started => started?,
            }
        }
        Ok(cluster)
    }

    /// Returns the folder of a node.
    pub fn folder(&self, node: NodeId) -> PathBuf {
        self.plan.folder.join(node.to_string())
    }

    /// Returns the names of the nodes.
    pub fn nodes(&self) -> impl DoubleEndedIterator<Item = NodeId> + Clone + use<> {
        NodeId::all(self.plan.nodes)
    }

    /// Starts a node with these additional options, and waits until it listens. Fails if the node
    /// is up.
    pub fn restart(&mut self, node: NodeId, more: &[String]) -> Result<(), String> {
        self.spawn(node, more)?;
        self.wait_for(node)
    }

    fn spawn(&mut self, node: NodeId, more: &[String]) -> Result<(), String> {
        if self.is_up(node) {
            return Err(format!("{node} is up"));
        }
        let folder = self.folder(node);
        let cannot = |error| format!("cannot start node {node}: {error}");
        fs::create_dir_all(&folder).map_err(cannot)?;
        let log = OpenOptions::new().append(true).create(true).open(folder.join("log"));
        let peers = self.proxies.iter().map(|(to, proxy)| {
            let direct = self.addresses[to.0 as usize];
            if to == node { direct } else { proxy.address }.to_string()
        });
        let process = Command::new(&self.program)
            .args([&self.plan.algorithm, "--node", &node.to_string(), "--dir"])
            .arg(&folder)
            .args(["--peers", &peers.collect::<Vec<_>>().join(",")])
            .args(["--listen", &self.addresses[node.0 as usize].to_string()])
            .args(["--began", &self.began.to_string(), "--with-parent"])
            .args(&self.plan.options)
            .args(more)
            // The pipe closes when this process ends, and the node ends with it.
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(log.map_err(cannot)?)
            .spawn();
        self.processes[node] = Some(process.map_err(cannot)?);
        Ok(())
    }

    /// Waits until the node listens. If it ends instead, the error quotes the last line of its log.
    fn wait_for(&mut self, node: NodeId) -> Result<(), String> {
        let begin = Instant::now();
        while TcpStream::connect(self.addresses[node.0 as usize]).is_err() {
            if !self.is_up(node) {
                let log = fs::read_to_string(self.folder(node).join("log")).unwrap_or_default();
                let last = log.lines().last().unwrap_or("it says nothing");
                let ended = format!(
                    "{node} has ended: {}",
                    super::trouble::last_words(&log).as_deref().unwrap_or(last)
                );
                return Err(super::trouble::with_disk(ended, &self.plan.folder));
            }
            if begin.elapsed() > TO_START {
                return Err(format!("{node} does not listen after {} seconds", TO_START.as_secs()));
            }
            std::thread::sleep(Duration::from_millis(5));
        }
        Ok(())
    }

    /// Returns whether the node's process runs.
    pub fn is_up(&mut self, node: NodeId) -> bool {
        self.processes[node].as_mut().is_some_and(|child| matches!(child.try_wait(), Ok(None)))
    }

    /// Kills the process at once, as `kill -9` does.
    pub fn kill(&mut self, node: NodeId) {
        if let Some(mut process) = self.processes[node].take() {
            // An error means that the process has ended already.
            let _ = process.kill();
            let _ = process.wait();
        }
    }

    /// Cuts the links between two nodes in both directions, or restores them.
    pub fn cut(&self, a: NodeId, b: NodeId, cut: bool) {
        self.proxies[b].cut(a, cut);
        self.proxies[a].cut(b, cut);
    }

    /// Restores all links.
    pub fn heal(&self) {
        self.cuts().into_iter().for_each(|(a, b)| self.cut(a, b, false));
    }

    /// Returns the pairs of nodes whose links are cut.
    pub fn cuts(&self) -> Vec<(NodeId, NodeId)> {
        let pairs = self.nodes().flat_map(|a| self.nodes().map(move |b| (a, b)));
        pairs.filter(|&(a, b)| a < b && self.proxies[b].is_cut(a)).collect()
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        self.nodes().for_each(|node| self.kill(node));
    }
}

/// Returns `count` unused addresses on loopback. Their ports are below the range from which systems
/// choose ports for outgoing connections, so that they are still free when a node restarts.
fn free_addresses(count: u32) -> io::Result<Vec<SocketAddr>> {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let first = 16_384 + (now.subsec_nanos() >> 4) as u16 % 8_192;
    let listeners =
        (first..32_768).filter_map(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok());
    let listeners: Vec<_> = listeners.take(count as usize).collect();
    listeners.iter().map(TcpListener::local_addr).collect()
}

/// Returns whether one of the nodes in a cluster's folder runs, if they show that. Its addresses do not, because they may
/// be those of another cluster by now, or the folder may be a copy.
pub(super) fn runs_in(folder: &Path) -> Option<bool> {
    let nodes = fs::read_dir(folder).ok().filter(|_| folder.join("cluster").exists())?.flatten();
    nodes.filter_map(|node| store::is_in_use(&node.path())).max()
}

/// Returns the addresses of a running cluster, which [`Cluster::start`] wrote to this folder.
pub fn addresses_in(folder: &Path) -> Result<Vec<SocketAddr>, String> {
    let file = folder.join("addresses");
    let text = fs::read_to_string(&file);
    let text = text.map_err(|error| {
        format!("cannot read {}: {error}; is a cluster running with this --dir?", file.display())
    })?;
    text.lines().map(|line| line.parse().map_err(|_| format!("{line:?} is no address"))).collect()
}
