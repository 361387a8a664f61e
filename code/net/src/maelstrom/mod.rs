//! `cargo book maelstrom`: the same nodes under Maelstrom, Jepsen's workbench for toy
//! implementations.
//!
//! Maelstrom starts the program once for each node and acts as the network: messages are lines of
//! JSON on standard input and output. Packets between our nodes travel in messages of the type
//! `packet`; all others are requests of clients.
//!
//! With `--nemesis kill`, Maelstrom starts a new process in place of a killed one. It recovers from the node's store,
//! unless its algorithm is made for nodes that never come back.

pub mod checks;
mod counters;
pub mod driver;
mod kafka;
mod lin_kv;
mod sets;
mod simple;
mod storage;
mod transactions;

use crate::clock::Clock;
use crate::cluster::project::reliable;
use crate::host::{Host, Out, Start};
use crate::recovered::{Recovered, STOPPED};
use crate::server::ClientProtocol;
use crate::store::Store;
use crate::wire::Real;
use algorithms::broadcast::Gossip;
use algorithms::crdt::OperationMap;
use algorithms::link::Direct;
use algorithms::raft::{self, Raft};
use algorithms::replication::ReplicatedObject;
use algorithms::spanner::SmallSpanner;
use algorithms::spanner::commands::Command;
use contract::beside::Beside;
use contract::layer::*;
use histories::formats::Datum;
use serde::Deserialize;
use serde_json::{Value, json};
use simulator::PacketId;
use std::collections::BTreeMap;
use std::io::{BufReader, Read, Write};
use std::sync::mpsc::{Receiver, RecvTimeoutError, sync_channel};
use std::time::Duration;

use sets::Set;

/// Standard input of the program.
type Input = Box<dyn Read + Send>;

/// Names of the workloads, and their implementations.
pub const WORKLOADS: [(&str, &str); 9] = [
    ("echo", "sends each request back"),
    ("unique-ids", "the name of the node, and a number"),
    ("broadcast", "eager reliable broadcast, over links that send again"),
    ("gossip", "for -w broadcast: needs fewer messages, but a node may miss one"),
    ("g-set", "eager reliable broadcast of the elements"),
    ("pn-counter", "a map CRDT: each node's own sum; also for g-counter"),
    ("kafka", "logs on Raft"),
    ("lin-kv", "a map on Raft"),
    (
        "txn-rw-register",
        "two-phase commit and locks over two shards, each on Raft: the small Spanner",
    ),
];

/// Serves the workload until `input` ends.
pub fn serve(workload: &str, input: Input, output: &mut dyn Write) -> Result<(), String> {
    match workload {
        "echo" | "unique-ids" => run(|_| Direct::<u8>::new(), simple::Simple::new, input, output),
        "broadcast" => run(reliable::<Datum>, |_, _| Set::of("messages"), input, output),
        "gossip" => run(|n| Gossip::<Datum>::new(n, 4), |_, _| Set::of("messages"), input, output),
        "g-set" => run(reliable::<Datum>, |_, _| Set::of("value"), input, output),
        "pn-counter" | "g-counter" => {
            let map = |n| OperationMap::<NodeId, i64>::new().over(reliable(n));
            run(map, counters::Sum::new, input, output)
        }
        "kafka" => {
            let logs = |n| ReplicatedObject::<kafka::Logs>::new().over(on_raft(n, None));
            run(logs, |_, _| kafka::Reader, input, output)
        }
        "lin-kv" => run(
            crate::cluster::algorithms::raft,
            |_, _| lin_kv::MapProtocol::default(),
            input,
            output,
        ),
        "txn-rw-register" => {
            let shard = |n| on_raft(n, Command::Pass(0));
            let spanner = |n| SmallSpanner::new().over(Beside::new(shard(n), shard(n)));
            run(spanner, |_, _| transactions::TransactionProtocol::default(), input, output)
        }
        unknown => {
            let names: Vec<_> = WORKLOADS.iter().map(|(name, _)| *name).collect();
            Err(format!("there is no workload {unknown:?}, but {}", names.join(", ")))
        }
    }
}

/// Builds Raft, whose new leaders first broadcast this message.
fn on_raft<M: contract::layer::Value>(nodes: u32, first: M) -> Raft<M> {
    Raft::new(nodes).with(raft::Options { no_op: Some(first), ..raft::Options::all() })
}

/// Message of Maelstrom's protocol.
#[derive(Clone, Debug, Deserialize)]
pub struct Message {
    /// Sender.
    pub src: String,
    /// Receiver.
    pub dest: String,
    /// Content.
    pub body: Value,
}

/// Returns the body of an error message. The codes are those of Maelstrom's protocol; a *definite*
/// error says that the operation did not happen.
pub fn error(code: u32, text: &str) -> String {
    json!({ "type": "error", "code": code, "text": text }).to_string()
}

/// Code of a definite error: the request is not supported.
pub(crate) const NOT_SUPPORTED: u32 = 10;
/// Code of a definite error: the node cannot serve the request now.
const UNAVAILABLE: u32 = 11;
/// Code of a definite error: the request is malformed.
pub const MALFORMED: u32 = 12;
/// Code of a definite error: the key does not exist.
pub(crate) const NO_KEY: u32 = 20;
/// Code of a definite error: the key has another value than a compare-and-set expects.
pub(crate) const DIFFERS: u32 = 22;
/// Code of a definite error: the transaction was aborted because of a conflict.
pub(crate) const CONFLICT: u32 = 30;

/// A node under Maelstrom.
struct Node<'a, N: Real, D> {
    host: Host<N>,
    store: Store,
    desk: D,
    clock: Clock,
    me: NodeId,
    names: Vec<String>,
    /// Open requests: the client, and the number that it gave the request.
    asked: BTreeMap<u64, (String, Value)>,
    number: u64,
    output: &'a mut dyn Write,
}

fn run<N: Real, D: ClientProtocol<N>>(
    build: impl Fn(u32) -> N,
    desk: impl Fn(NodeId, u32) -> D,
    input: Input,
    output: &mut dyn Write,
) -> Result<(), String> {
    let (sender, messages) = sync_channel(256);
    let clock = Clock::new(None);
    std::thread::spawn(move || {
        for line in shell::lines(BufReader::new(input)).into_iter().flatten().map_while(Result::ok)
        {
            if sender.send((clock.now(), line)).is_err() {
                return;
            }
        }
    });
    // The first `init` names the nodes. After a restart, packets may arrive before it, and are lost.
    let (first, names, me) = loop {
        let Ok((_, line)) = messages.recv() else { return Ok(()) };
        match init(&line) {
            Ok(init) => break init,
            Err(error) => crate::log::say(format_args!("ignored: {error}")),
        }
    };
    let nodes = names.len() as u32;
    let Some(Recovered { store, stable, starts }) = storage::open::<N>(&first, me, nodes, clock)?
    else {
        return stay_down(first, &messages, output);
    };
    let seed = clock.began ^ u64::from(me.0) << 48;
    let fresh = build(nodes);
    let start = Start { me, nodes, fresh, clock: clock.local(), incarnation: starts, seed };
    let (host, desk, asked) = (Host::new(start, None), desk(me, nodes), BTreeMap::new());
    // No request gets the number of one before a kill.
    let number = starts << 32;
    let mut node = Node { host, store, desk, clock, me, names, asked, number, output };
    node.answer(&first.src, &first.body["msg_id"], json!({ "type": "init_ok" }))?;
    node.host.begin(clock.now(), starts, stable).map_err(|error| error.to_string())?;
    node.live(&messages)
}

/// Refuses every request. The process must not end, because Maelstrom would then abandon its test.
fn stay_down(
    first: Message,
    messages: &Receiver<(Time, String)>,
    output: &mut dyn Write,
) -> Result<(), String> {
    let later = messages.iter().filter_map(|(_, line)| serde_json::from_str(&line).ok());
    for Message { src, dest, body } in [first].into_iter().chain(later) {
        let mut answer = match body["type"].as_str() {
            Some("packet") => continue,
            Some("init") => json!({ "type": "init_ok" }),
            _ => parsed(&error(UNAVAILABLE, STOPPED)),
        };
        answer["in_reply_to"] = body["msg_id"].clone();
        writeln!(output, "{}", json!({ "src": dest, "dest": src, "body": answer }))
            .and_then(|()| output.flush())
            .map_err(|error| format!("cannot answer: {error}"))?;
    }
    Ok(())
}

/// Parses the message that begins a run. Returns it with the names of all nodes, and with this
/// node's position among them.
fn init(line: &str) -> Result<(Message, Vec<String>, NodeId), String> {
    let message: Message = serde_json::from_str(line).map_err(|error| error.to_string())?;
    let names = Vec::<String>::deserialize(&message.body["node_ids"]);
    let names = names.map_err(|_| "the first message must be an init".to_string())?;
    let me = names.iter().position(|name| message.body["node_id"] == name.as_str());
    let me = me.ok_or("node_id is not among node_ids")?;
    Ok((message, names, NodeId(me as u32)))
}

impl<N: Real, D: ClientProtocol<N>> Node<'_, N, D> {
    fn live(&mut self, messages: &Receiver<(Time, String)>) -> Result<(), String> {
        loop {
            self.carry_out()?;
            let wait = self.host.next_due().map(|due| due.saturating_sub(self.clock.now()));
            let line = match wait {
                Some(wait) => messages.recv_timeout(Duration::from_nanos(wait)),
                None => messages.recv().map_err(|_| RecvTimeoutError::Disconnected),
            };
            let happened = match line {
                Ok((at, line)) => match serde_json::from_str(&line) {
                    Ok(message) => self.take(at, message)?,
                    Err(error) => {
                        crate::log::say(format_args!(
                            "ignored, because it is not a message: {error}"
                        ));
                        Ok(())
                    }
                },
                Err(RecvTimeoutError::Timeout) => self.host.run_timers(self.clock.now()),
                Err(RecvTimeoutError::Disconnected) => return Ok(()),
            };
            happened.map_err(|error| error.to_string())?;
        }
    }

    /// Handles a message: a packet from another node, a repeated `init`, or a request.
    fn take(
        &mut self,
        now: Time,
        message: Message,
    ) -> Result<Result<(), crate::host::Endless>, String> {
        let Message { src, body, .. } = message;
        if body["type"] == "packet" {
            let from = self.names.iter().position(|name| *name == src);
            let packet = N::Packet::deserialize(&body["packet"]);
            let (Some(from), Ok(packet)) = (from, packet) else {
                crate::log::say(format_args!("lost: a packet of {src} that cannot be read"));
                return Ok(Ok(()));
            };
            let ordinal = body["number"].as_u64().unwrap_or(0);
            let id = PacketId { from: NodeId(from as u32), to: self.me, ordinal, copy: 0 };
            return Ok(self.host.receive(now, id, packet));
        }
        if body["type"] == "init" {
            // A running node keeps its name and its state.
            return self.answer(&src, &body["msg_id"], json!({ "type": "init_ok" })).map(Ok);
        }
        self.number += 1;
        let requests = self.desk.ask(self.host.state(), self.number, now, &body.to_string());
        match requests {
            Ok(requests) => {
                self.asked.insert(self.number, (src, body["msg_id"].clone()));
                Ok(requests.into_iter().try_for_each(|request| self.host.request(now, request)))
            }
            Err(answer) => {
                self.answer(&src, &body["msg_id"], parsed(&answer))?;
                Ok(Ok(()))
            }
        }
    }

    fn carry_out(&mut self) -> Result<(), String> {
        self.store.write(&std::mem::take(&mut self.host.stores))?;
        while let Some(out) = self.host.out.pop_front() {
            match out {
                Out::Send(id, packet) if id.to == self.me => {
                    // A packet to the node itself arrives at once.
                    let received = self.host.receive(0, id, packet);
                    received.map_err(|error| error.to_string())?;
                    self.store.write(&std::mem::take(&mut self.host.stores))?;
                }
                Out::Send(id, packet) => {
                    let packet = serde_json::to_value(packet).map_err(|error| error.to_string())?;
                    let body = json!({ "type": "packet", "number": id.ordinal, "packet": packet });
                    let dest = self.names[id.to.0 as usize].clone();
                    self.send(&dest, &body)?;
                }
                Out::Tell(indication) => {
                    if let Some((number, answer)) = self.desk.tell(indication)
                        && let Some((client, id)) = self.asked.remove(&number)
                    {
                        self.answer(&client, &id, parsed(&answer))?;
                    }
                }
            }
        }
        self.output.flush().map_err(|error| error.to_string())
    }

    fn answer(&mut self, client: &str, to: &Value, mut body: Value) -> Result<(), String> {
        body["in_reply_to"] = to.clone();
        self.send(client, &body)
    }

    fn send(&mut self, dest: &str, body: &Value) -> Result<(), String> {
        let message = json!({ "src": self.names[self.me.0 as usize], "dest": dest, "body": body });
        writeln!(self.output, "{message}").map_err(|error| format!("cannot answer: {error}"))
    }
}

/// Parses a body that one of our own protocols wrote.
fn parsed(body: &str) -> Value {
    serde_json::from_str(body).unwrap_or_default()
}
