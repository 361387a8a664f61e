//! Finds out whether another node speaks this version of the protocol, and says once if it does not.
//!
//! A node answers a greeting that it accepts, and logs one of another version. So after a greeting without an answer, we do
//! not greet again, but ask for the version with a silent connection, which no version logs.

use crate::listener::TIME_TO_GREET;
use crate::log::say;
use crate::wire::{NODE_VERSION, VERSION, read_version};
use std::io;
use std::net::{Shutdown, SocketAddr, TcpStream};

/// What is known of one other node's version.
#[derive(Default)]
pub(crate) struct OtherVersion {
    /// Whether its last greeting has not been answered.
    pub(crate) is_in_doubt: bool,
    /// The version that the log has named.
    named: Option<u8>,
}

impl OtherVersion {
    /// Fails unless the node at this address may be greeted. `connect` opens a connection to it.
    pub(crate) fn check(
        &mut self,
        address: SocketAddr,
        connect: impl FnOnce() -> io::Result<TcpStream>,
    ) -> io::Result<()> {
        if !self.is_in_doubt {
            return Ok(());
        }
        let version = ask(connect()?)?;
        let is_new = self.named.replace(version) != Some(version);
        if version == NODE_VERSION {
            self.is_in_doubt = false;
            return Ok(());
        }
        if is_new {
            // A tunnel without a node behind it would close the connection just as version 1 does.
            let speaks = if version == VERSION { "seems to speak" } else { "speaks" };
            say(format_args!(
                "warning: the node at {address} {speaks} version {version} of the protocol between nodes, and this node \
                 version {NODE_VERSION}. They ignore each other until you have upgraded the older one."
            ));
        }
        Err(io::ErrorKind::Unsupported.into())
    }
}

fn ask(mut stream: TcpStream) -> io::Result<u8> {
    // If a tunnel does not pass on that we have finished, the node answers when it has waited long enough.
    stream.set_read_timeout(Some(2 * TIME_TO_GREET))?;
    stream.shutdown(Shutdown::Write)?;
    match read_version(&mut stream) {
        Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => Ok(VERSION),
        answer => answer,
    }
}
