//! A node as a process: receives events, stores changes and sends packets.
//!
//! One thread runs the node, and others wait for sockets. The node handles all events that have
//! arrived in one turn and stores their changes with a single write. That is why the throughput
//! grows with the number of clients.

use crate::clock::Clock;
use crate::datagrams::Datagrams;
use crate::disk::DiskOptions;
use crate::host::{Endless, Host, Out, Start};
use crate::identity;
use crate::journal::Journal;
use crate::listener::{Arrivals, In, Inside, Listener};
use crate::log::say;
use crate::peer::Peer;
use crate::recovered::{Recovered, STOPPED};
use crate::roll_call::RollCall;
pub use crate::store::Intent;
use crate::store::{Place, Store};
use crate::wire::{Hello, MOST_BETWEEN_NODES, Real, decode, encode, put_frame};
use contract::facts::FactValue;
use contract::layer::*;
use simulator::PacketId;
use std::collections::{BTreeMap, VecDeque};
use std::net::{SocketAddr, TcpListener};
use std::path::PathBuf;
use std::sync::mpsc::{RecvTimeoutError, SyncSender};
use std::time::Duration;

/// Translates between clients, which write lines of text, and a node, which only knows its own
/// requests.
pub trait ClientProtocol<N: Real> {
    /// Handles a question of a client. `number` is unique among all questions to this node, even
    /// after a crash.
    ///
    /// Returns the requests for the node, or the answer if it is known at once.
    fn ask(
        &mut self,
        node: &N,
        number: u64,
        now: Time,
        question: &str,
    ) -> Result<Vec<RequestOf<N>>, String>;
    /// Handles an indication of the node. Returns the number of the question that it answers, and
    /// the answer, if there is one.
    fn tell(&mut self, indication: IndicationOf<N>) -> Option<(u64, String)>;
    /// Returns the open questions that the node will never answer, each with its number and the reason as its answer.
    fn refused(&mut self, _node: &N) -> Vec<(u64, String)> {
        Vec::new()
    }
}

/// Options of a node.
#[derive(Clone, Debug)]
pub struct Options {
    /// Name of the node.
    pub me: NodeId,
    /// Address on which it listens.
    pub listen: SocketAddr,
    /// Addresses of all nodes, including this one.
    pub addresses: Vec<SocketAddr>,
    /// Folder for its files.
    pub folder: PathBuf,
    /// What it expects of that folder.
    pub intent: Intent,
    /// How it writes to its disk.
    pub disk: DiskOptions,
    /// Whether it records its events.
    pub record: bool,
    /// Whether packets that fit in a datagram are sent as one.
    pub datagrams: bool,
    /// Beginning of the run, in nanoseconds since 1970.
    pub began: Option<u64>,
}

/// Maximum number of events in one turn.
const MOST_AT_ONCE: usize = 1_024;
/// Time after which an open question is forgotten. Its client has long been told that the outcome
/// is unknown.
const MEMORY: Time = 10 * SECONDS;

/// Runs a node until it cannot go on, and returns the reason. `name` is the name of the algorithm.
pub fn run<N: Real>(
    name: &str,
    fresh: N,
    desk: impl ClientProtocol<N>,
    options: &Options,
) -> Result<Never, String> {
    let (_, mut turn) = start(name, fresh, desk, options)?;
    loop {
        turn()?;
    }
}

/// Starts a node. Returns the queue of its events, and a function that waits for an event or a timer
/// and handles everything that is due.
pub fn start<N: Real>(
    name: &str,
    fresh: N,
    desk: impl ClientProtocol<N>,
    options: &Options,
) -> Result<(Inside, impl FnMut() -> Result<(), String>), String> {
    let nodes = options.addresses.len() as u32;
    let clock = Clock::new(options.began);
    let cluster = format!("{name} of {nodes}");
    let me = options.me;
    let place =
        Place { folder: &options.folder, nodes, disk: options.disk, intent: options.intent };
    let start = identity::Start::now(me, cluster.clone(), options.began, clock)?;
    let kept = Recovered::<N>::open(&place, start)?.ok_or(STOPPED)?;
    let incarnation = kept.starts;
    let journal =
        options.record.then(|| Journal::open(&options.folder.join("events"), incarnation));
    let journal = journal.transpose().map_err(|error| format!("cannot record: {error}"))?;
    let seed = clock.began ^ clock.now() << 8 ^ u64::from(me.0);
    let start = Start { me, nodes, fresh, clock: clock.local(), incarnation, seed };
    let host = Host::new(start, journal);

    let (inside, arrivals) = Inside::new(clock);
    let listener = TcpListener::bind(options.listen);
    let listener =
        listener.map_err(|error| format!("cannot listen on {}: {error}", options.listen))?;
    let hello = Hello::Node { node: me.0, incarnation, cluster: cluster.clone() };
    let datagrams =
        options.datagrams.then(|| Datagrams::open(options.listen, &hello, inside.clone()));
    let datagrams = datagrams.transpose()?;
    Listener::new(cluster, nodes, inside.clone()).open(listener);
    let connect = |&address: &SocketAddr| Peer::connect(address, hello.clone());
    let links = options.addresses.iter().map(connect).collect();
    let addresses = options.addresses.clone();
    let links =
        Links { peers: links, buffers: vec![Vec::new(); nodes as usize], datagrams, addresses };

    let asked = BTreeMap::new();
    let own = VecDeque::new();
    let (store, roll_call, known) = (kept.store, RollCall::new(me, nodes), Vec::new());
    let mut server =
        Server { me, clock, host, store, roll_call, desk, links, own, asked, known, number: 0 };
    say(format_args!("{name}: node {me} listens on {}, start {}", options.listen, incarnation + 1));
    server.host.begin(clock.now(), incarnation, kept.stable).map_err(|error| error.to_string())?;
    server.carry_out()?;
    Ok((inside, move || server.turn(&arrivals)))
}

/// Decodes an entry on disk: the changes of each event that stored some, or nothing if the entry
/// records a start.
pub fn stores<N: Real>(entry: &[u8]) -> Result<Option<Vec<Vec<Change<N>>>>, String> {
    if identity::is_start(entry) {
        return Ok(None);
    }
    decode(entry).map(Some).map_err(|_| {
        "the data on disk cannot be read, because it is from another algorithm or from a newer version of this one".to_owned()
    })
}

/// Links to the other nodes.
struct Links {
    peers: Vec<Peer>,
    /// Frames to each node, which are sent at the end of the turn.
    buffers: Vec<Vec<u8>>,
    datagrams: Option<Datagrams>,
    addresses: Vec<SocketAddr>,
}

impl Links {
    /// Sends a packet as a datagram, or buffers it until the end of the turn.
    fn send(&mut self, to: NodeId, payload: &[u8]) {
        let to = to.0 as usize;
        // Only a connection can settle the version, and a node of another would log each datagram.
        if let Some(datagrams) = &self.datagrams
            && self.peers[to].has_answered()
            && datagrams.send(self.addresses[to], payload)
        {
            return;
        }
        if payload.len() > MOST_BETWEEN_NODES as usize {
            say(format_args!("lost: a packet of {} bytes is too large", payload.len()));
            return;
        }
        put_frame(&mut self.buffers[to], payload);
    }

    fn flush(&mut self) {
        for (peer, buffer) in self.peers.iter().zip(&mut self.buffers) {
            if !buffer.is_empty() {
                peer.send(buffer);
                buffer.clear();
            }
        }
    }
}

struct Server<N: Real, D> {
    me: NodeId,
    clock: Clock,
    host: Host<N>,
    store: Store,
    roll_call: RollCall,
    desk: D,
    links: Links,
    /// Packets that the node sent to itself.
    own: VecDeque<(PacketId, N::Packet)>,
    /// Clients that wait for an answer, and since when.
    asked: BTreeMap<u64, (Time, SyncSender<String>)>,
    /// Answers that are known without a request to the node. They wait, because the state that they
    /// show may not be on disk yet.
    known: Vec<(SyncSender<String>, String)>,
    /// Number of the last question.
    number: u64,
}

impl<N: Real, D: ClientProtocol<N>> Server<N, D> {
    /// Waits for an event or a timer, and handles everything that is due.
    fn turn(&mut self, arrivals: &Arrivals) -> Result<(), String> {
        let mut first = self.wait(arrivals)?;
        let failed = |error: Endless| error.to_string();
        for (id, packet) in std::mem::take(&mut self.own) {
            // A packet to the node itself arrives at once.
            self.host.receive(0, id, packet).map_err(failed)?;
        }
        for _ in 0..MOST_AT_ONCE {
            let now = self.clock.now();
            match first.take().or_else(|| arrivals.queue.try_recv().ok()) {
                Some((at, come)) => self.happen(at, come, arrivals)?,
                // No other event has arrived by `now`.
                None => {
                    self.host.run_timers(now).map_err(failed)?;
                    break;
                }
            }
        }
        self.carry_out()
    }

    /// Waits until there is something to do. Returns the event that arrived, if any.
    fn wait(&self, arrivals: &Arrivals) -> Result<Option<(Time, In)>, String> {
        let come = match self.host.next_due().into_iter().chain(self.roll_call.next_due()).min() {
            _ if !self.own.is_empty() => return Ok(None),
            None => arrivals.queue.recv().map_err(|_| RecvTimeoutError::Disconnected),
            Some(due) => {
                let wait = Duration::from_nanos(due.saturating_sub(self.clock.now()));
                arrivals.queue.recv_timeout(wait)
            }
        };
        match come {
            Ok(come) => Ok(Some(come)),
            Err(RecvTimeoutError::Timeout) => Ok(None),
            Err(RecvTimeoutError::Disconnected) => Err("the listener has stopped".to_string()),
        }
    }

    fn happen(&mut self, at: Time, come: In, arrivals: &Arrivals) -> Result<(), String> {
        let handled = match come {
            In::Frame(from, frame) => {
                arrivals.taken(&frame);
                let (from, Store { lineage, watermark, .. }) = (NodeId(from), &mut self.store);
                let packets = self.roll_call.receive(from, &frame, lineage, watermark)?;
                packets.iter().try_for_each(|packet| self.receive(at, from, packet))
            }
            In::Ask(question, client) => self.ask(at, &question, client),
        };
        handled.map_err(|error| error.to_string())
    }

    fn receive(&mut self, at: Time, from: NodeId, packet: &[u8]) -> Result<(), Endless> {
        match decode::<(u64, N::Packet)>(packet) {
            Ok((ordinal, packet)) => {
                self.host.receive(at, PacketId { from, to: self.me, ordinal, copy: 0 }, packet)
            }
            Err(error) => {
                say(format_args!("lost: a packet of {from} {error}"));
                Ok(())
            }
        }
    }

    fn ask(
        &mut self,
        now: Time,
        question: &[u8],
        client: SyncSender<String>,
    ) -> Result<(), Endless> {
        // The time of day in nanoseconds does not repeat, whereas a count on a restored disk would. It also rises from
        // one node to the next, however long ago each has started.
        self.number = (self.number + 1).max(self.clock.began + now);
        let question = String::from_utf8_lossy(question);
        let requests = match question.trim() {
            "?" => Err(self.facts()),
            question => self.desk.ask(self.host.state(), self.number, now, question),
        };
        match requests {
            Ok(requests) => {
                self.asked.retain(|_, (since, _)| *since + MEMORY > now);
                self.asked.insert(self.number, (now, client));
                requests.into_iter().try_for_each(|request| self.host.request(now, request))
            }
            Err(answer) => {
                self.known.push((client, answer));
                Ok(())
            }
        }
    }

    /// Returns the short observable facts of the node, as JSON.
    fn facts(&self) -> String {
        let facts = self.host.state().outline().into_iter().filter_map(|fact| match fact.value {
            FactValue::Text(text) => Some((fact.name, text.into())),
            FactValue::Number(number) => Some((fact.name, number.into())),
            FactValue::List(_) => None,
        });
        let facts: BTreeMap<_, serde_json::Value> = facts.collect();
        serde_json::json!(facts).to_string()
    }

    /// Writes the changes to stable storage. Once they are on disk, carries out all other effects.
    fn carry_out(&mut self) -> Result<(), String> {
        self.host.flush_journal().map_err(|error| format!("cannot record: {error}"))?;
        self.store.write(&std::mem::take(&mut self.host.stores))?;
        for node in self.roll_call.due(self.clock.now()) {
            self.send(node, &[])?;
        }
        for (client, answer) in self.known.drain(..) {
            // The client may be gone.
            let _ = client.try_send(answer);
        }
        while let Some(out) = self.host.out.pop_front() {
            match out {
                Out::Send(id, packet) if id.to == self.me => self.own.push_back((id, packet)),
                Out::Send(id, packet) => self.send(id.to, &encode(&(id.ordinal, &packet))?)?,
                Out::Tell(indication) => {
                    self.desk.tell(indication).into_iter().for_each(|it| self.answer(it));
                }
            }
        }
        self.desk.refused(self.host.state()).into_iter().for_each(|it| self.answer(it));
        self.links.flush();
        Ok(())
    }

    fn send(&mut self, to: NodeId, packet: &[u8]) -> Result<(), String> {
        let mut frame = self.roll_call.heading(to, &self.store.lineage, &self.store.watermark)?;
        frame.extend(packet);
        self.links.send(to, &frame);
        Ok(())
    }

    fn answer(&mut self, (number, answer): (u64, String)) {
        if let Some((_, client)) = self.asked.remove(&number) {
            // The client may be gone.
            let _ = client.try_send(answer);
        }
    }
}
