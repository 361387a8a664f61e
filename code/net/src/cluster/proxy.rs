//! A link between two nodes that can be cut. The nodes only notice that nothing arrives.

use crate::datagrams::receive;
use std::io;
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream, UdpSocket};
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::{Arc, Mutex, PoisonError, Weak};

/// Link in one direction. Forwards everything that arrives at its address to the node behind it.
#[derive(Debug)]
pub struct Link {
    /// Address that accepts connections and datagrams.
    pub address: SocketAddr,
    shared: Arc<Shared>,
}

#[derive(Debug)]
struct Shared {
    to: SocketAddr,
    cut: AtomicBool,
    /// Both ends of every forwarded connection. The references are weak, so that a connection
    /// that has ended is closed: only then does every system tell its sender.
    open: Mutex<Vec<Weak<TcpStream>>>,
}

impl Link {
    /// Creates a link on loopback to the node that listens on `to`.
    pub fn new(to: SocketAddr) -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let address = listener.local_addr()?;
        let datagrams = UdpSocket::bind(address)?;
        let shared = Shared { to, cut: AtomicBool::new(false), open: Mutex::new(Vec::new()) };
        let shared = Arc::new(shared);
        let (streams, packets) = (Arc::clone(&shared), Arc::clone(&shared));
        std::thread::spawn(move || listener.incoming().flatten().for_each(|it| streams.pass(it)));
        std::thread::spawn(move || packets.forward(&datagrams));
        Ok(Link { address, shared })
    }

    /// Cuts the link and breaks its open connections, or restores it.
    pub fn cut(&self, cut: bool) {
        self.shared.cut.store(cut, Relaxed);
        if cut {
            for stream in self.shared.open().drain(..).filter_map(|it| it.upgrade()) {
                let _ = stream.shutdown(Shutdown::Both);
            }
        }
    }

    /// Returns whether the link is cut.
    pub fn is_cut(&self) -> bool {
        self.shared.cut.load(Relaxed)
    }
}

impl Shared {
    fn open(&self) -> std::sync::MutexGuard<'_, Vec<Weak<TcpStream>>> {
        self.open.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Forwards a connection, in one direction only, because nodes answer on connections of their
    /// own.
    fn pass(self: &Arc<Self>, from: TcpStream) {
        if self.cut.load(Relaxed) {
            return;
        }
        let shared = Arc::clone(self);
        std::thread::spawn(move || {
            let Ok(to) = TcpStream::connect(shared.to) else { return };
            let _ = to.set_nodelay(true);
            let (from, to) = (Arc::new(from), Arc::new(to));
            {
                let mut open = shared.open();
                // A cut since the connection began found nothing to break, so the connection ends here.
                if shared.cut.load(Relaxed) {
                    return;
                }
                // Forget connections that have ended.
                open.retain(|stream| stream.strong_count() > 0);
                open.extend([&from, &to].map(Arc::downgrade));
            }
            let _ = io::copy(&mut &*from, &mut &*to);
            let _ = (from.shutdown(Shutdown::Both), to.shutdown(Shutdown::Both));
        });
    }

    fn forward(&self, datagrams: &UdpSocket) {
        let mut bytes = [0; 1 << 16];
        while let Ok((length, _)) = receive(datagrams, &mut bytes) {
            if !self.cut.load(Relaxed) {
                let _ = datagrams.send_to(&bytes[..length], self.to);
            }
        }
    }
}
