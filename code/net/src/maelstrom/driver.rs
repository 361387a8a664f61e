//! Small replacement for Maelstrom: starts the nodes, acts as their network and their clients, and
//! counts messages. It follows the same protocol but checks less.

use super::Message;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::io::{BufRead as _, BufReader, Write as _};
use std::path::{Path, PathBuf};
use std::process::{self, Child, ChildStdin, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::time::{Duration, Instant};
use std::{env, fs};

/// Nodes as processes, and the network between them.
#[derive(Debug)]
pub struct Driver {
    /// Starts the process of one node.
    command: Command,
    /// The nodes' temporary folder, which has their stores.
    folder: PathBuf,
    processes: Vec<(Child, ChildStdin)>,
    says: Sender<String>,
    said: Receiver<String>,
    last_id: u64,
    /// Number of messages between nodes.
    pub between: u64,
    /// Pairs of sender and receiver whose messages are dropped.
    pub cut: BTreeSet<(String, String)>,
    /// Messages between clients and nodes, one per line.
    pub exchange: String,
}

/// Time that a client waits for an answer.
const PATIENCE: Duration = Duration::from_secs(5);

impl Driver {
    /// Starts this number of nodes: `program` with the name of the workload.
    pub fn start(program: &Path, workload: &str, nodes: u32) -> Result<Self, String> {
        static STARTED: AtomicU32 = AtomicU32::new(0);
        let own = format!("distsys-driver-{}-{}", process::id(), STARTED.fetch_add(1, Relaxed));
        let folder = env::temp_dir().join(own);
        let mut command = Command::new(program);
        command.arg(workload).stdin(Stdio::piped()).stdout(Stdio::piped());
        command.envs([("TMPDIR", &folder), ("TMP", &folder)]);
        let ((says, said), (processes, cut, exchange)) = (channel(), Default::default());
        let mut driver = Driver {
            command,
            folder,
            processes,
            says,
            said,
            last_id: 0,
            between: 0,
            cut,
            exchange,
        };
        for _ in 0..nodes {
            let process = driver.spawn()?;
            driver.processes.push(process);
        }
        driver.ask_all((0..nodes).map(|node| (node, driver.init(node))).collect())?;
        Ok(driver)
    }

    /// Kills a node, and starts it again, as Maelstrom's `--nemesis kill` does.
    pub fn restart(&mut self, node: u32) -> Result<(), String> {
        let (process, _) = self.processes.get_mut(node as usize).ok_or("there is no such node")?;
        process.kill().and_then(|()| process.wait()).map_err(|error| error.to_string())?;
        self.processes[node as usize] = self.spawn()?;
        self.ask_from(self.nodes() + 1, vec![(node, self.init(node))]).map(drop)
    }

    fn spawn(&mut self) -> Result<(Child, ChildStdin), String> {
        let process = self.command.spawn();
        let mut process = process.map_err(|error| format!("cannot start a node: {error}"))?;
        let (input, output) = (process.stdin.take(), process.stdout.take());
        let (input, output) = input.zip(output).ok_or("a node has no input or output")?;
        let says = self.says.clone();
        std::thread::spawn(move || {
            let lines = BufReader::new(output).lines().map_while(Result::ok);
            lines.map_while(|line| says.send(line).ok()).for_each(drop);
        });
        Ok((process, input))
    }

    fn init(&self, node: u32) -> Value {
        let names: Vec<_> = (0..self.nodes()).map(name).collect();
        json!({ "type": "init", "node_id": name(node), "node_ids": names })
    }

    /// Returns the number of nodes.
    pub fn nodes(&self) -> u32 {
        self.processes.len() as u32
    }

    /// Sends a request to a node, and returns the answer.
    pub fn ask(&mut self, node: u32, body: Value) -> Result<Value, String> {
        self.ask_all(vec![(node, body)])?.pop().ok_or_else(|| "there is no answer".to_string())
    }

    /// Sends these requests at the same time, each from a client of its own. An answer that does
    /// not arrive in time is the indefinite error 0, as in Maelstrom.
    pub fn ask_all(&mut self, requests: Vec<(u32, Value)>) -> Result<Vec<Value>, String> {
        self.ask_from(1, requests)
    }

    /// Like [`Driver::ask_all`], with the number of the first client.
    fn ask_from(&mut self, client: u32, requests: Vec<(u32, Value)>) -> Result<Vec<Value>, String> {
        let first = self.last_id + 1;
        let mut answers = vec![None; requests.len()];
        for (client, (node, mut body)) in (client..).zip(requests) {
            self.last_id += 1;
            body["msg_id"] = self.last_id.into();
            let message = json!({ "src": format!("c{client}"), "dest": name(node), "body": body });
            self.exchange += &format!("{message}\n");
            self.deliver(node, &message.to_string())?;
        }
        let begin = Instant::now();
        while answers.iter().any(Option::is_none) && begin.elapsed() < PATIENCE {
            for body in self.pass(Duration::from_millis(100))? {
                let answered = body["in_reply_to"].as_u64().and_then(|id| id.checked_sub(first));
                if let Some(answer) = answered.and_then(|index| answers.get_mut(index as usize)) {
                    *answer = Some(body);
                }
            }
        }
        let timeout = || json!({ "type": "error", "code": 0, "text": "timeout" });
        Ok(answers.into_iter().map(|answer| answer.unwrap_or_else(timeout)).collect())
    }

    /// Forwards messages until a node answers a client, or until `time` is over.
    pub fn pass(&mut self, time: Duration) -> Result<Vec<Value>, String> {
        let begin = Instant::now();
        while let Some(rest) = time.checked_sub(begin.elapsed()) {
            let Ok(line) = self.said.recv_timeout(rest) else { break };
            let message: Message = serde_json::from_str(&line).map_err(|error| {
                format!("a node wrote a line that is not a message ({error}): {line}")
            })?;
            if let Some(node) = number(&message.dest) {
                self.between += 1;
                if !self.cut.contains(&(message.src, message.dest)) {
                    self.deliver(node, &line)?;
                }
            } else {
                self.exchange += &format!("{line}\n");
                return Ok(vec![message.body]);
            }
        }
        Ok(Vec::new())
    }

    fn deliver(&mut self, node: u32, line: &str) -> Result<(), String> {
        let (_, input) = self.processes.get_mut(node as usize).ok_or("there is no such node")?;
        writeln!(input, "{line}").map_err(|error| format!("{} is gone: {error}", name(node)))
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        for (process, _) in &mut self.processes {
            // An error means that the process has ended already.
            let _ = process.kill();
            let _ = process.wait();
        }
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// Returns Maelstrom's name for a node, which it counts from 1.
pub fn name(node: u32) -> String {
    format!("n{}", node + 1)
}

fn number(name: &str) -> Option<u32> {
    name.strip_prefix('n')?.parse::<u32>().ok()?.checked_sub(1)
}
