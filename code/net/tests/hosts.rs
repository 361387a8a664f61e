//! Nodes on separate hosts: network namespaces.

use super::Folder;
use std::io::Write as _;
use std::process::{Child, Command, Output, Stdio};
use std::time::{Duration, Instant};

/// Three hosts, each with a link to every other.
struct Hosts {
    names: [String; 3],
    processes: Vec<Child>,
}

fn ip(arguments: &str) -> Result<(), String> {
    let output = Command::new("ip").args(arguments.split(' ')).output();
    match output {
        Ok(Output { status, .. }) if status.success() => Ok(()),
        Ok(Output { stderr, .. }) => {
            Err(format!("ip {arguments}: {}", String::from_utf8_lossy(&stderr).trim()))
        }
        Err(error) => Err(format!("ip: {error}")),
    }
}

/// Returns the address of host `a` on its link to host `b`.
fn address(a: usize, b: usize) -> String {
    format!("10.213.{}.{}", a.min(b) * 3 + a.max(b), if a < b { 1 } else { 2 })
}

impl Hosts {
    fn new() -> Result<Self, String> {
        let name = |host| format!("distsys-{}-{host}", std::process::id());
        let hosts = Hosts { names: [0, 1, 2].map(name), processes: Vec::new() };
        for name in &hosts.names {
            ip(&format!("netns add {name}"))?;
            ip(&format!("-n {name} link set lo up"))?;
        }
        for (a, b) in [(0, 1), (0, 2), (1, 2)] {
            let [one, other] = [&hosts.names[a], &hosts.names[b]];
            ip(&format!("link add to{b} netns {one} type veth peer name to{a} netns {other}"))?;
            for (name, from, to) in [(one, a, b), (other, b, a)] {
                ip(&format!("-n {name} address add {}/24 dev to{to}", address(from, to)))?;
                ip(&format!("-n {name} link set to{to} up"))?;
            }
        }
        if let Err(error) = hosts.add_delay_and_loss() {
            // Not `eprintln!`, whose text the test harness hides.
            let _ = writeln!(std::io::stderr(), "skipped delay and loss between hosts: {error}");
        }
        Ok(hosts)
    }

    /// Makes all links slow and lossy. Fails if the kernel lacks netem.
    fn add_delay_and_loss(&self) -> Result<(), String> {
        for (host, name) in self.names.iter().enumerate() {
            for other in (0..3).filter(|other| *other != host) {
                let add = format!("netns exec {name} tc qdisc add dev to{other} root");
                ip(&format!("{add} netem delay 2ms 1ms loss 2%"))?;
            }
        }
        Ok(())
    }

    /// Returns a command that runs the program on this host.
    fn command(&self, host: usize) -> Command {
        let mut command = Command::new("ip");
        command.args(["netns", "exec", &self.names[host], &shell::program!("cluster"), "raft"]);
        command
    }

    /// Starts a node on each host. Its files, and those of its clients, are in a folder named after
    /// the host's number.
    fn start(&mut self, folder: &Folder) {
        for host in 0..3 {
            let own = folder.join(host.to_string());
            std::fs::create_dir_all(&own).unwrap();
            let peers = (0..3).map(|it| {
                if it == host {
                    "127.0.0.1:7000".to_string()
                } else {
                    format!("{}:7000", address(it, host))
                }
            });
            let peers = peers.collect::<Vec<_>>();
            std::fs::write(own.join("addresses"), peers.join("\n")).unwrap();
            let name = ["A", "B", "C"][host];
            let log = std::fs::File::create(own.join("log")).unwrap();
            let node = self
                .command(host)
                .args([
                    "--new",
                    "--node",
                    name,
                    "--listen",
                    "0.0.0.0:7000",
                    "--peers",
                    &peers.join(","),
                ])
                .arg("--dir")
                .arg(own.join("node"))
                .stdin(Stdio::null())
                .stderr(log)
                .spawn();
            self.processes.push(node.unwrap());
        }
    }

    /// Returns the output of a client on this host.
    fn ask(&self, host: usize, folder: &Folder, line: &str) -> String {
        let client = self
            .command(host)
            .arg("--client")
            .arg("--dir")
            .arg(folder.join(host.to_string()))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn();
        let mut client = client.unwrap();
        client.stdin.take().unwrap().write_all(line.as_bytes()).unwrap();
        String::from_utf8(client.wait_with_output().unwrap().stdout).unwrap()
    }
}

impl Drop for Hosts {
    fn drop(&mut self) {
        for process in &mut self.processes {
            let _ = process.kill();
            let _ = process.wait();
        }
        for name in &self.names {
            let _ = ip(&format!("netns delete {name}"));
        }
    }
}

#[needs::tools(namespaces)]
#[test]
#[ignore = "slow"]
fn three_hosts_go_on_without_one_link() {
    let mut hosts = Hosts::new().unwrap();
    let folder = Folder::new("hosts");
    hosts.start(&folder);
    let asked_until = |host, line: &str, answer: &str| {
        let begin = Instant::now();
        while !hosts.ask(host, &folder, line).contains(answer) {
            assert!(begin.elapsed() < Duration::from_secs(60), "{line} has no answer {answer:?}");
        }
    };
    asked_until(0, "put x 1\n", "ok");
    ip(&format!("-n {} link set to1 down", hosts.names[0])).unwrap();
    asked_until(2, "cas x 1 2\n", "ok");
    asked_until(1, "get x\n", "2");
    let log = std::fs::read_to_string(folder.join("0/log")).unwrap();
    assert!(log.contains("warning: 0.0.0.0:7000 can be reached from other machines"), "{log}");
}
