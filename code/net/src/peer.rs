//! Connection to another node. Frames that it cannot take are lost, as on any fair-loss link.

use crate::log::say;
use crate::versions::OtherVersion;
use crate::wire::{Hello, NODE_VERSION, greet, read_version};
use std::io::{self, Read as _, Write as _};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

/// Maximum number of bytes that wait for another node. More are lost.
const MOST_WAITING: usize = 32 << 20;
/// Timeout for connecting, and for writing.
const PATIENCE: Duration = Duration::from_secs(1);
/// Pause before the next attempt to connect, at first and at most.
const PAUSES: [Duration; 2] = [Duration::from_millis(20), Duration::from_millis(500)];

/// Frames that wait to be sent to one node.
#[derive(Clone, Debug, Default)]
pub struct Peer {
    waiting: Arc<(Mutex<Vec<u8>>, Condvar)>,
    /// Whether the node has answered the greeting of the open connection.
    has_answered: Arc<AtomicBool>,
}

impl Peer {
    /// Starts a thread that sends frames to this address, and connects again when the connection
    /// breaks. The thread ends with the process.
    pub fn connect(address: SocketAddr, hello: Hello) -> Self {
        let peer = Peer::default();
        let frames = peer.clone();
        std::thread::spawn(move || frames.carry(address, &hello));
        peer
    }

    /// Sends these frames, or loses them if too many bytes wait.
    pub fn send(&self, frames: &[u8]) {
        let (waiting, news) = &*self.waiting;
        let mut waiting = waiting.lock().unwrap_or_else(PoisonError::into_inner);
        if waiting.len() + frames.len() <= MOST_WAITING {
            waiting.extend(frames);
            news.notify_one();
        }
    }

    /// Returns whether the node is known to speak our version.
    pub(crate) fn has_answered(&self) -> bool {
        self.has_answered.load(Relaxed)
    }

    /// Waits until there are frames, and takes all of them.
    fn take(&self) -> Vec<u8> {
        let (waiting, news) = &*self.waiting;
        let waiting = waiting.lock().unwrap_or_else(PoisonError::into_inner);
        let waiting = news.wait_while(waiting, |waiting| waiting.is_empty());
        std::mem::take(&mut waiting.unwrap_or_else(PoisonError::into_inner))
    }

    fn carry(&self, address: SocketAddr, hello: &Hello) {
        let mut connection: Option<Connection> = None;
        let mut version = OtherVersion::default();
        let mut pause = PAUSES[0];
        let mut not_before = Instant::now();
        loop {
            let frames = self.take();
            if let Some(ended) = connection.take_if(|open| open.watcher.is_finished()) {
                version.is_in_doubt = !ended.close() && *hello != Hello::Client;
            }
            if connection.is_none() {
                // The other node may have started since the last attempt, so these frames wait for the next.
                std::thread::sleep(not_before.saturating_duration_since(Instant::now()));
                let connect = || TcpStream::connect_timeout(&address, PATIENCE);
                match version.check(address, connect).and_then(|()| self.open(connect()?, hello)) {
                    Ok(new) => (connection, pause) = (Some(new), PAUSES[0]),
                    Err(_) => {
                        not_before = Instant::now() + pause;
                        pause = (2 * pause).min(PAUSES[1]);
                    }
                }
            }
            // Without a connection, the frames are lost.
            let written = connection.as_ref().map(|open| (&*open.stream).write_all(&frames));
            if let Some(Err(error)) = written {
                say(format_args!("the connection to {address} broke: {error}"));
                let was_answered = connection.take().is_some_and(Connection::close);
                version.is_in_doubt = !was_answered && *hello != Hello::Client;
            }
        }
    }

    /// Greets the other node. Frames follow at once, because a node of another version reads none of them.
    fn open(&self, mut stream: TcpStream, hello: &Hello) -> io::Result<Connection> {
        stream.set_nodelay(true)?;
        stream.set_write_timeout(Some(PATIENCE))?;
        greet(&mut stream, hello)?;
        let stream = Arc::new(stream);
        let (watched, has_answered) = (Arc::clone(&stream), Arc::clone(&self.has_answered));
        // After its answer, the other end sends nothing, so the read returns when it shuts down. Writes alone
        // may not notice that: under Wine, they succeed as long as a process that inherited its socket runs.
        let watcher = std::thread::Builder::new().spawn(move || {
            let is_ours = read_version(&mut &*watched).is_ok_and(|version| version == NODE_VERSION);
            if is_ours {
                has_answered.store(true, Relaxed);
                let _ = (&*watched).read_exact(&mut [0]);
                has_answered.store(false, Relaxed);
            }
            let _ = watched.shutdown(Shutdown::Both);
            is_ours
        })?;
        Ok(Connection { stream, watcher })
    }
}

struct Connection {
    stream: Arc<TcpStream>,
    /// Ends when the other node closes the connection, and returns whether that node has answered the greeting.
    watcher: JoinHandle<bool>,
}

impl Connection {
    /// Closes it, and returns whether the greeting was answered.
    fn close(self) -> bool {
        let _ = self.stream.shutdown(Shutdown::Both);
        // Windows may not wake a thread that reads, and a greeting in doubt only costs one question.
        self.watcher.is_finished() && self.watcher.join().unwrap_or(false)
    }
}
