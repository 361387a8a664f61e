//! Links between nodes that can be cut. The nodes only notice that nothing arrives.

use crate::datagrams::receive;
use crate::wire::{Hello, NODE_GREETING, greet, read_greeting};
use contract::layer::NodeId;
use std::collections::BTreeSet;
use std::io::{self, Write as _};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream, UdpSocket};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

/// The links to one node. Forwards everything that other nodes send to its address, and tells the
/// senders apart by their greetings.
#[derive(Debug)]
pub struct Proxy {
    /// Address that accepts connections and datagrams.
    pub address: SocketAddr,
    shared: Arc<Shared>,
}

#[derive(Debug)]
struct Shared {
    to: SocketAddr,
    links: Mutex<Links>,
}

#[derive(Debug, Default)]
struct Links {
    /// Senders whose links are cut.
    cut: BTreeSet<NodeId>,
    /// Both ends of every forwarded connection, with its sender. The references are weak, so that
    /// a connection that has ended is closed.
    open: Vec<(NodeId, Weak<TcpStream>)>,
}

impl Proxy {
    /// Creates a proxy on loopback for the node that listens on `to`.
    pub fn new(to: SocketAddr) -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let address = listener.local_addr()?;
        let datagrams = UdpSocket::bind(address)?;
        let shared = Arc::new(Shared { to, links: Mutex::default() });
        let (streams, packets) = (Arc::clone(&shared), Arc::clone(&shared));
        std::thread::spawn(move || listener.incoming().flatten().for_each(|it| streams.pass(it)));
        std::thread::spawn(move || packets.forward(&datagrams));
        Ok(Proxy { address, shared })
    }

    /// Cuts the link from a node and breaks its open connections, or restores it.
    pub fn cut(&self, from: NodeId, cut: bool) {
        let mut links = self.shared.links();
        if cut {
            links.cut.insert(from);
            let open = links.open.iter().filter(|(sender, _)| *sender == from);
            for stream in open.filter_map(|(_, stream)| stream.upgrade()) {
                let _ = stream.shutdown(Shutdown::Both);
            }
        } else {
            links.cut.remove(&from);
        }
    }

    /// Returns whether the link from a node is cut.
    pub fn is_cut(&self, from: NodeId) -> bool {
        self.shared.links().cut.contains(&from)
    }
}

impl Shared {
    fn links(&self) -> MutexGuard<'_, Links> {
        self.links.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Forwards a connection, in one direction only, because nodes answer on connections of their
    /// own.
    fn pass(self: &Arc<Self>, from: TcpStream) {
        let (shared, from) = (Arc::clone(self), Arc::new(from));
        std::thread::spawn(move || {
            let _ = shared.copy(&from);
            // Closing is not enough, because a node may have inherited the socket.
            let _ = from.shutdown(Shutdown::Both);
        });
    }

    fn copy(&self, from: &Arc<TcpStream>) -> io::Result<()> {
        // Only one direction is forwarded, so we answer for the node, which is this same program.
        (&**from).write_all(&NODE_GREETING)?;
        let hello = read_greeting(&mut &**from)?;
        let Hello::Node { node, .. } = hello else { return Ok(()) };
        let to = Arc::new(TcpStream::connect(self.to)?);
        to.set_nodelay(true)?;
        {
            let mut links = self.links();
            if links.cut.contains(&NodeId(node)) {
                return Ok(());
            }
            // Forget connections that have ended.
            links.open.retain(|(_, stream)| stream.strong_count() > 0);
            links.open.extend([from, &to].map(|stream| (NodeId(node), Arc::downgrade(stream))));
        }
        greet(&mut &*to, &hello)?;
        io::copy(&mut &**from, &mut &*to).map(drop)
    }

    fn forward(&self, datagrams: &UdpSocket) {
        let mut bytes = [0; 1 << 16];
        while let Ok((length, _)) = receive(datagrams, &mut bytes) {
            if let Ok(Hello::Node { node, .. }) = read_greeting(&mut &bytes[..length])
                && !self.links().cut.contains(&NodeId(node))
            {
                let _ = datagrams.send_to(&bytes[..length], self.to);
            }
        }
    }
}
