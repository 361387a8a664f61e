//! Three nodes that are started one by one, as on three machines.

use super::{Folder, done, pair};
use distsys::formats::Datum;
use distsys::layer::NodeId;
use net::cluster::client::Client;
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};
use std::time::{Duration, Instant};
use std::{fs, thread};

pub(super) struct Machines {
    algorithm: &'static str,
    pub(super) folder: Folder,
    pub(super) addresses: Vec<SocketAddr>,
    processes: [Option<Child>; 3],
}

/// Returns an address below the ports of `Cluster`, and below those of outgoing connections.
fn free_address() -> SocketAddr {
    static TRIED: AtomicU32 = AtomicU32::new(0);
    let port = || 4_096 + ((std::process::id() * 64 + TRIED.fetch_add(1, Relaxed)) % 12_000) as u16;
    (0..).find_map(|_| TcpListener::bind(("127.0.0.1", port())).ok()).unwrap().local_addr().unwrap()
}

/// Waits for a condition that will certainly hold.
pub(super) fn until(what: &str, mut holds: impl FnMut() -> bool) {
    let begin = Instant::now();
    while !holds() {
        assert!(begin.elapsed() < Duration::from_secs(120), "never: {what}");
        thread::sleep(Duration::from_millis(10));
    }
}

impl Machines {
    pub(super) fn new(algorithm: &'static str) -> Self {
        let addresses = (0..3).map(|_| free_address()).collect();
        let folder = Folder::new("machines");
        Machines { algorithm, folder, addresses, processes: Default::default() }
    }

    pub(super) fn started(algorithm: &'static str) -> Self {
        let mut machines = Machines::new(algorithm);
        NodeId::all(3).for_each(|node| machines.start(node));
        machines
    }

    pub(super) fn data(&self, node: NodeId) -> PathBuf {
        self.folder.join(format!("data of {node}"))
    }

    pub(super) fn command(&self, node: NodeId) -> Command {
        let peers: Vec<_> = self.addresses.iter().map(ToString::to_string).collect();
        let mut command = Command::new(shell::program!("cluster"));
        command.args([
            self.algorithm,
            "--no-fsync",
            "--with-parent",
            "--node",
            &node.to_string(),
            "--peers",
            &peers.join(","),
        ]);
        command.arg("--dir").arg(self.data(node)).stdin(Stdio::piped());
        command
    }

    /// Starts a node, and waits until it listens or has ended.
    pub(super) fn start(&mut self, node: NodeId) {
        let log = fs::File::create(self.folder.join(format!("{node}.log"))).unwrap();
        // This operator adds `--new` whenever a store is missing, even if it was lost.
        let is_new = !super::has_store(&self.data(node));
        let process =
            self.command(node).args(is_new.then_some("--new")).stderr(log).spawn().unwrap();
        let process = self.processes[node.0 as usize].insert(process);
        let address = self.addresses[node.0 as usize];
        until("it starts", || {
            TcpStream::connect(address).is_ok() || process.try_wait().unwrap().is_some()
        });
    }

    pub(super) fn kill(&mut self, node: NodeId) {
        if let Some(mut process) = self.processes[node.0 as usize].take() {
            let _ = process.kill();
            process.wait().unwrap();
        }
    }

    /// Starts a node, waits until it ends by itself, and returns its last line.
    pub(super) fn refusal(&mut self, node: NodeId) -> String {
        self.start(node);
        let process = self.processes[node.0 as usize].as_mut().unwrap();
        until("it refuses", || process.try_wait().unwrap().is_some());
        let log = self.log(node);
        log.lines().find(|line| line.starts_with("error: ")).unwrap_or(&log).to_owned()
    }

    pub(super) fn log(&self, node: NodeId) -> String {
        fs::read_to_string(self.folder.join(format!("{node}.log"))).unwrap()
    }

    pub(super) fn client(&self) -> Client {
        Client::new(self.addresses.clone(), &self.folder).unwrap()
    }

    /// Writes a value, and reads it at each node, so that all have taken part.
    pub(super) fn put_everywhere(&self, value: i64) {
        let mut client = self.client();
        done(&mut client, "put", &pair("x", value));
        for node in NodeId::all(3) {
            client.turn_to(node);
            until("it reads", || {
                client.ask("get", pair("x", None)).unwrap().value == pair("x", value)
            });
        }
    }

    pub(super) fn get(&self) -> Datum {
        done(&mut self.client(), "get", &pair("x", None))
    }
}

impl Drop for Machines {
    fn drop(&mut self) {
        NodeId::all(3).for_each(|node| self.kill(node));
    }
}
