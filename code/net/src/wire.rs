//! Encoding of values, and frames.

use contract::layer::{Layer, Service, Stable};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use simulator::Node;
use std::io::{self, Read, Write};

/// Value that can be encoded and decoded.
pub trait Wire: Serialize + DeserializeOwned + Send {}
impl<T: Serialize + DeserializeOwned + Send> Wire for T {}

/// Node that can run as a process, because everything that leaves it can be encoded. Its types only
/// need to derive `Serialize` and `Deserialize`.
pub trait Real:
    Node<
        Packet: Wire,
        Timer: Wire,
        Stable: Stable<Change: Wire>,
        Implements: Service<Request: Wire, Indication: Wire>,
    > + Layer
{
}
impl<N> Real for N where
    N: Node<
            Packet: Wire,
            Timer: Wire,
            Stable: Stable<Change: Wire>,
            Implements: Service<Request: Wire, Indication: Wire>,
        > + Layer
{
}

/// Beginning of a client's connection: a magic number, and the version of the protocol.
pub const GREETING: [u8; 6] = greeting(VERSION);
/// Version of the protocol between a client and a node. Other versions are rejected.
pub const VERSION: u8 = 1;

/// Beginning of a node's connections and datagrams, and its answer to another node's greeting.
#[doc(hidden)]
pub const NODE_GREETING: [u8; 6] = greeting(NODE_VERSION);
/// Version of the protocol between nodes, which must rise whenever a packet changes its form or its meaning. Nodes of
/// version 1 do not answer a greeting.
#[doc(hidden)]
pub const NODE_VERSION: u8 = 3;

const fn greeting(version: u8) -> [u8; 6] {
    [b'D', b'S', b'Y', b'S', b'\n', version]
}

/// Maximum length in bytes of a frame between nodes, and of an answer to a client.
pub(crate) const MOST_BETWEEN_NODES: u32 = 16 << 20;
/// Maximum length in bytes of a client's request, and of a [`Hello`].
pub(crate) const MOST_OF_CLIENT: u32 = 8 << 10;

/// First frame of a connection, which names the caller.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Hello {
    /// Another node.
    Node {
        /// Its position among the nodes.
        node: u32,
        /// Number of its earlier starts. It keeps packets from before a crash apart from later
        /// ones.
        incarnation: u64,
        /// Algorithm and number of nodes.
        cluster: String,
    },
    /// A client.
    Client,
}

/// The sender of a greeting.
pub(crate) enum Caller {
    /// A client, or a node of this version.
    Known(Hello),
    /// A node of version 1.
    EarlierNode,
    /// A program of this later version, whose first frame may have any form.
    OtherVersion(u8),
}

/// Encodes a value.
pub fn encode<T: Serialize>(value: &T) -> Result<Vec<u8>, String> {
    postcard::to_vec(value).map_err(|error| format!("cannot be written down: {error}"))
}

/// Decodes a value, which must take all of the bytes.
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, String> {
    match postcard::take_from_bytes(bytes) {
        Ok((value, [])) => Ok(value),
        Ok((_, rest)) => Err(format!("{} bytes too many", rest.len())),
        Err(_) => Err("makes no sense".to_string()),
    }
}

/// Appends a frame to `to`: the length, and the payload.
pub fn put_frame(to: &mut Vec<u8>, payload: &[u8]) {
    to.extend((payload.len() as u32).to_le_bytes());
    to.extend(payload);
}

/// Writes the greeting and the first frame.
pub fn greet(to: &mut impl Write, hello: &Hello) -> io::Result<()> {
    let mut bytes = if *hello == Hello::Client { GREETING } else { NODE_GREETING }.to_vec();
    put_frame(&mut bytes, &encode(hello).map_err(io::Error::other)?);
    to.write_all(&bytes)
}

/// Reads the greeting and the first frame.
pub(crate) fn read_greeting(from: &mut impl Read) -> io::Result<Hello> {
    match read_caller(from)? {
        Caller::Known(hello) => Ok(hello),
        Caller::EarlierNode => Err(other_version(VERSION)),
        Caller::OtherVersion(version) => Err(other_version(version)),
    }
}

/// Reads the greeting, and the first frame if its version is known.
pub(crate) fn read_caller(from: &mut impl Read) -> io::Result<Caller> {
    let version = read_version(from)?;
    if ![VERSION, NODE_VERSION].contains(&version) {
        return Ok(Caller::OtherVersion(version));
    }
    Ok(match decode(&read_frame(from, MOST_OF_CLIENT)?).map_err(invalid)? {
        Hello::Node { .. } if version != NODE_VERSION => Caller::EarlierNode,
        hello => Caller::Known(hello),
    })
}

/// Reads a greeting, and returns its version.
pub(crate) fn read_version(from: &mut impl Read) -> io::Result<u8> {
    let mut bytes = [0; GREETING.len()];
    from.read_exact(&mut bytes)?;
    version_in(bytes)
}

fn version_in(bytes: [u8; GREETING.len()]) -> io::Result<u8> {
    let [.., version] = bytes;
    if bytes == greeting(version) {
        return Ok(version);
    }
    Err(invalid("does not begin like a node or a client of this cluster".to_string()))
}

/// Returns the error for a greeting of another version.
pub(crate) fn other_version(version: u8) -> io::Error {
    invalid(format!("speaks version {version}, and this node version {NODE_VERSION}"))
}

/// Reads a frame of at most `most` bytes. Memory grows with the bytes that arrive, not with the
/// announced length.
pub fn read_frame(from: &mut impl Read, most: u32) -> io::Result<Vec<u8>> {
    let mut length = [0; 4];
    from.read_exact(&mut length)?;
    let length = u32::from_le_bytes(length);
    if length > most {
        return Err(invalid(format!("announces a frame of {length} bytes; {most} are allowed")));
    }
    let mut payload = Vec::new();
    from.take(length.into()).read_to_end(&mut payload)?;
    if payload.len() < length as usize {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }
    Ok(payload)
}

fn invalid(what: String) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, what)
}
