//! Packets as datagrams, if they fit: without a connection, an order or retransmission.

use crate::listener::{In, Inside};
use crate::log::say;
use crate::wire::{Caller, Hello, greet, read_caller};
use std::io;
use std::net::{SocketAddr, UdpSocket};

/// Maximum length in bytes of a datagram that any network carries in one piece.
const MOST: usize = 1_200;

/// Socket for datagrams, on the port on which the node listens.
#[derive(Debug)]
pub(crate) struct Datagrams {
    socket: UdpSocket,
    /// Beginning of each datagram: the greeting and the sender.
    hello: Vec<u8>,
}

impl Datagrams {
    /// Opens the socket. Packets that arrive go to `inside`.
    pub(crate) fn open(listen: SocketAddr, hello: &Hello, inside: Inside) -> Result<Self, String> {
        let cannot = |error| format!("cannot listen for datagrams on {listen}: {error}");
        let socket = UdpSocket::bind(listen).map_err(cannot)?;
        let incoming = socket.try_clone().map_err(cannot)?;
        let Hello::Node { cluster: ours, .. } = hello.clone() else {
            return Err("only nodes send datagrams".to_string());
        };
        std::thread::spawn(move || {
            let mut bytes = [0; 1 << 16];
            while let Ok((length, who)) = receive(&incoming, &mut bytes) {
                match read(&bytes[..length], &ours) {
                    Ok(None) => {}
                    Ok(Some(frame)) => {
                        if inside.put(frame).is_err() {
                            return;
                        }
                    }
                    Err(error) => say(format_args!("lost: a datagram of {who}, which {error}")),
                }
            }
        });
        let mut begin = Vec::new();
        greet(&mut begin, hello).map_err(|error| error.to_string())?;
        Ok(Datagrams { socket, hello: begin })
    }

    /// Sends the payload if it fits in a datagram, and returns whether it does.
    pub(crate) fn send(&self, to: SocketAddr, payload: &[u8]) -> bool {
        if self.hello.len() + payload.len() > MOST {
            return false;
        }
        // If sending fails, the packet is lost, which the link may do.
        let _ = self.socket.send_to(&[&self.hello, payload].concat(), to);
        true
    }
}

/// Waits for the next datagram.
///
/// Windows reports here that an earlier packet was sent to a closed port. That says nothing about
/// later packets, so such errors are skipped.
pub fn receive(socket: &UdpSocket, bytes: &mut [u8]) -> io::Result<(usize, SocketAddr)> {
    use io::ErrorKind::{ConnectionRefused, ConnectionReset, Interrupted};
    loop {
        match socket.recv_from(bytes) {
            Err(error)
                if matches!(error.kind(), ConnectionRefused | ConnectionReset | Interrupted) => {}
            received => return received,
        }
    }
}

/// Parses a datagram, which must come from a node of the cluster `ours`. One of another version is dropped without a word,
/// because the connection to that node gives the warning once.
fn read(mut bytes: &[u8], ours: &str) -> Result<Option<In>, String> {
    match read_caller(&mut bytes).map_err(|error| error.to_string())? {
        Caller::Known(Hello::Node { node, cluster, .. }) if cluster == ours => {
            Ok(Some(In::Frame(node, bytes.to_vec())))
        }
        Caller::Known(_) => Err("is of no node of this cluster".to_string()),
        Caller::EarlierNode | Caller::OtherVersion(_) => Ok(None),
    }
}
