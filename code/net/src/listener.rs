//! Incoming connections from other nodes and clients. All others are rejected.

use crate::clock::Clock;
use crate::log::say;
use crate::wire::{
    Caller, Hello, MOST_BETWEEN_NODES, MOST_OF_CLIENT, NODE_GREETING, other_version, put_frame,
    read_caller, read_frame,
};
use contract::layer::Time;
use std::io::{self, BufRead as _, BufReader, Read, Write as _};
use std::net::{TcpListener, TcpStream};
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::Duration;

/// Maximum number of open connections.
const MOST_OPEN: usize = 256;
/// Time that a new connection has to send its greeting.
pub(crate) const TIME_TO_GREET: Duration = Duration::from_secs(2);
/// Time that a client waits for an answer, before it is told that the outcome is unknown.
const TIME_TO_ANSWER: Duration = Duration::from_secs(5);

/// An event from outside the node.
#[derive(Debug)]
pub enum In {
    /// A frame from another node.
    Frame(u32, Vec<u8>),
    /// A question from a client, and the channel for its one answer.
    Ask(Vec<u8>, SyncSender<String>),
}

/// Maximum number of events that wait for the node. Beyond it, connections have to wait.
const MOST_INSIDE: usize = 256;
/// Maximum number of bytes of packets that wait for the node. Beyond it, packets are lost.
const MOST_BYTES: usize = 64 << 20;

/// Queue to the thread of the node. Each event carries the time of its arrival, so that a node that
/// was busy does not suspect a neighbour of having crashed.
#[derive(Clone, Debug)]
pub struct Inside {
    clock: Clock,
    queue: SyncSender<(Time, In)>,
    bytes: Arc<AtomicUsize>,
}

/// Receiving end of the queue.
#[derive(Debug)]
pub struct Arrivals {
    /// Events with the times of their arrival.
    pub queue: Receiver<(Time, In)>,
    bytes: Arc<AtomicUsize>,
}

impl Inside {
    /// Creates both ends of the queue.
    pub fn new(clock: Clock) -> (Self, Arrivals) {
        let (sender, receiver) = sync_channel(MOST_INSIDE);
        let bytes = Arc::new(AtomicUsize::new(0));
        let inside = Inside { clock, queue: sender, bytes: Arc::clone(&bytes) };
        (inside, Arrivals { queue: receiver, bytes })
    }

    /// Hands an event to the node. Fails if the node has ended.
    pub fn put(&self, come: In) -> io::Result<()> {
        if let In::Frame(_, frame) = &come
            && self.bytes.fetch_add(frame.len(), Relaxed) > MOST_BYTES
        {
            self.bytes.fetch_sub(frame.len(), Relaxed);
            return Ok(());
        }
        self.queue.send((self.clock.now(), come)).map_err(io::Error::other)
    }
}

impl Arrivals {
    /// Releases the bytes of a packet. To be called for each packet that is taken out of the queue.
    pub fn taken(&self, frame: &[u8]) {
        self.bytes.fetch_sub(frame.len(), Relaxed);
    }
}

/// Accepts connections to a node.
#[derive(Debug)]
pub(crate) struct Listener {
    /// Algorithm and number of nodes; the other end must have the same.
    pub cluster: String,
    /// For each node, its latest known incarnation and the connection of that incarnation.
    callers: Vec<Mutex<(u64, Option<TcpStream>)>>,
    open: AtomicUsize,
    inside: Inside,
}

impl Listener {
    /// Creates a listener for a node of this cluster. Everything that arrives goes to `inside`.
    pub(crate) fn new(cluster: String, nodes: u32, inside: Inside) -> Self {
        let callers = (0..nodes).map(|_| Mutex::new((0, None))).collect();
        Listener { cluster, callers, open: AtomicUsize::new(0), inside }
    }

    /// Accepts connections in a thread that never ends.
    pub(crate) fn open(self, listener: TcpListener) {
        let shared = Arc::new(self);
        thread::spawn(move || {
            for stream in listener.incoming() {
                match stream {
                    Ok(stream) => shared.let_in(stream),
                    // Errors such as too many open files may pass.
                    Err(_) => thread::sleep(Duration::from_millis(50)),
                }
            }
        });
    }

    fn let_in(self: &Arc<Self>, stream: TcpStream) {
        if self.open.fetch_add(1, Relaxed) >= MOST_OPEN {
            self.open.fetch_sub(1, Relaxed);
            say(format_args!("sent away: {MOST_OPEN} connections are open"));
            return;
        }
        let shared = Arc::clone(self);
        let listen = move || {
            let who = stream.peer_addr().map_or("somebody".to_string(), |it| it.to_string());
            if let Err(error) = shared.listen(&stream)
                && error.kind() == io::ErrorKind::InvalidData
            {
                say(format_args!("sent away: {who} {error}"));
            }
            let _ = stream.shutdown(std::net::Shutdown::Both);
            shared.open.fetch_sub(1, Relaxed);
        };
        if let Err(error) = thread::Builder::new().spawn(listen) {
            self.open.fetch_sub(1, Relaxed);
            say(format_args!("sent away: there is no thread for another connection: {error}"));
        }
    }

    /// Reads from a connection until the other end closes it or sends invalid data.
    fn listen(&self, mut stream: &TcpStream) -> io::Result<()> {
        stream.set_nodelay(true)?;
        stream.set_read_timeout(Some(TIME_TO_GREET))?;
        let mut reader = BufReader::with_capacity(64 << 10, stream);
        // By saying nothing, another node asks for our version.
        if !reader.fill_buf().is_ok_and(|bytes| !bytes.is_empty()) {
            return stream.write_all(&NODE_GREETING);
        }
        let caller = read_caller(&mut reader)?;
        stream.set_read_timeout(None)?;
        match caller {
            // If it were sent away, it would come back and log each attempt. Our own connection to it gives the warning.
            Caller::EarlierNode => io::copy(&mut reader, &mut io::sink()).map(drop),
            Caller::OtherVersion(version) => Err(other_version(version)),
            Caller::Known(Hello::Client) => self.serve(reader, stream),
            Caller::Known(Hello::Node { node, incarnation, cluster }) => {
                self.check(node, incarnation, &cluster, stream)?;
                // If this fails, so does the next read.
                let _ = stream.write_all(&NODE_GREETING);
                let ending = self.pass_on(node, reader);
                self.forget(node, incarnation);
                ending
            }
        }
    }

    fn pass_on(&self, node: u32, mut reader: impl Read) -> io::Result<()> {
        loop {
            let frame = read_frame(&mut reader, MOST_BETWEEN_NODES)?;
            self.inside.put(In::Frame(node, frame))?;
        }
    }

    /// Forgets an incarnation whose connection has ended. It may have run on a wrong store, with more starts than the right one.
    fn forget(&self, node: u32, incarnation: u64) {
        let mut caller = self.callers[node as usize].lock().unwrap_or_else(PoisonError::into_inner);
        if caller.0 == incarnation {
            caller.0 = 0;
        }
    }

    /// Checks that a connection comes from a node of this cluster, and closes the previous
    /// connection of that node. An earlier incarnation is rejected while a later one is connected.
    fn check(
        &self,
        node: u32,
        incarnation: u64,
        cluster: &str,
        stream: &TcpStream,
    ) -> io::Result<()> {
        let wrong = |what: String| Err(io::Error::new(io::ErrorKind::InvalidData, what));
        if cluster != self.cluster {
            return wrong(format!("belongs to {cluster:?}, and this node to {:?}", self.cluster));
        }
        let Some(caller) = self.callers.get(node as usize) else {
            return wrong(format!("says that it is node number {node}, which does not exist"));
        };
        let mut caller = caller.lock().unwrap_or_else(PoisonError::into_inner);
        if incarnation < caller.0 {
            let node = contract::layer::NodeId(node);
            return wrong(format!(
                "is an earlier start of {node}. If {node} has been started twice, stop the copy"
            ));
        }
        if let Some(old) = caller.1.replace(stream.try_clone()?) {
            let _ = old.shutdown(std::net::Shutdown::Both);
        }
        caller.0 = incarnation;
        Ok(())
    }

    /// Answers the questions of a client, one at a time.
    fn serve(&self, mut reader: impl Read, mut stream: &TcpStream) -> io::Result<()> {
        loop {
            let question = read_frame(&mut reader, MOST_OF_CLIENT)?;
            let (sender, answer) = sync_channel(1);
            self.inside.put(In::Ask(question, sender))?;
            // An empty answer says that the outcome is unknown.
            let answer = answer.recv_timeout(TIME_TO_ANSWER).unwrap_or_default();
            let mut frame = Vec::new();
            put_frame(&mut frame, answer.as_bytes());
            stream.write_all(&frame)?;
        }
    }
}
