//! # Messages over a stream of bytes
//!
//! **Implements** [`FifoLink`]. **Uses** [`FifoLink`], of pieces of a stream.
//!
//! **Model**: that of the layer below; crash-stop.
//!
//! **Guarantees**: those of the layer below: no creation (`reliable_link::no_creation`), no
//! duplication (`reliable_link::no_duplication`), order (`fifo_link::order`), delivery
//! (`reliable_link::delivery`).
//!
//! **How it works**: a connection, such as one of TCP, carries bytes, not messages. Bytes
//! that were written together may arrive in several pieces, and the other way round. So
//! the sender puts each message into a frame: four bytes with its length, then the message.
//! The receiver gathers bytes until a frame is complete. It refuses a length beyond a
//! bound, because a broken sender could otherwise fill its memory.
//!
//! **Source**: notes, section 1.2, exercise 1.
//!
//! **Departures**: the pieces are cut by the sender, at random, as the network
//! below a real connection might. The exercise asks for a description.

/*
ANCHOR: pseudocode
initially
    bytes ← empty             -- received so far on this connection

on request to send msg
    write the length of msg in four bytes, followed by msg

on receiving a piece of the stream
    append the piece to bytes
    while bytes holds at least four bytes
        length ← the number in the first four bytes
        if length > LONGEST
            close the connection and return
        if bytes holds fewer than 4 + length bytes
            return            -- the frame is not complete yet
        remove the frame from bytes, and deliver its message
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::rpc::Format;
use crate::service::{Deliver, FifoLink, SendTo};
use std::marker::PhantomData;

/// The longest message that fits a frame, in bytes.
pub const LONGEST: usize = 1 << 20;

// ANCHOR: frame
/// The number of bytes in which a frame gives the length of its message.
const HEADER: usize = 4;

// ANCHOR: beside on request to send
/// Puts a message into a frame. `None` if it is longer than [`LONGEST`].
pub fn frame(message: &[u8]) -> Option<Vec<u8>> {
    let length = u32::try_from(message.len()).ok().filter(|_| message.len() <= LONGEST)?;
    Some([&length.to_be_bytes(), message].concat())
}
// ANCHOR_END: frame

// ANCHOR: decoder
/// Gathers the bytes of a stream, and finds the messages in them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Decoder {
    bytes: Vec<u8>,
}

impl Decoder {
    // ANCHOR: beside on receiving a piece
    /// Takes the next piece of the stream, however it was cut.
    pub fn push(&mut self, piece: &[u8]) {
        self.bytes.extend_from_slice(piece);
    }

    /// Takes the next message out, if all of it has arrived. After an error, the rest of
    /// the stream cannot be read either, and the connection must be closed.
    pub fn next_message(&mut self) -> Result<Option<Vec<u8>>, TooLong> {
        let Some((header, rest)) = self.bytes.split_first_chunk::<HEADER>() else {
            return Ok(None);
        };
        let length = u32::from_be_bytes(*header) as usize;
        if length > LONGEST {
            return Err(TooLong(length));
        }
        let Some(message) = rest.get(..length).map(<[u8]>::to_vec) else { return Ok(None) };
        self.bytes.drain(..HEADER + length);
        Ok(Some(message))
    }
}
// ANCHOR_END: decoder

/// A frame claims this length, which is more than [`LONGEST`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooLong(pub usize);

impl std::fmt::Display for TooLong {
    fn fmt(&self, f: &mut std::fmt::Formatter) -> std::fmt::Result {
        write!(f, "a frame of {} bytes is announced, and {LONGEST} is the most", self.0)
    }
}

impl std::error::Error for TooLong {}

/// A piece of a stream, as the network carries it.
pub type Piece = Vec<u8>;

/// The timer for that node: it is time to send the bytes that were written.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize,
)]
pub struct Flush(pub NodeId);

/// Messages over streams of bytes, one stream from each node to each other node. `F` is
/// the format of the messages.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Framed<M, F> {
    longest_piece: u32,
    /// The bytes for each node that were written but not yet sent.
    written: PerNode<Vec<u8>>,
    /// The stream from each node. `None`: it could not be read, and is closed.
    incoming: PerNode<Option<Decoder>>,
    messages: PhantomData<(M, F)>,
}

impl<M, F> Framed<M, F> {
    /// For a system of `n` nodes, whose network cuts streams into pieces of at most `longest_piece`
    /// bytes, and at least one.
    pub fn new(n: u32, longest_piece: u32) -> Self {
        Framed {
            longest_piece: longest_piece.max(1),
            written: PerNode::new(n, Vec::new()),
            incoming: PerNode::new(n, Some(Decoder::default())),
            messages: PhantomData,
        }
    }
}

impl<M: Value, F: Format<M, Wire = String>> Layer for Framed<M, F> {
    type Implements = FifoLink<M>;
    type Uses = FifoLink<Piece>;
    type Timer = Flush;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    /// The layer above sends a message, whose frame is appended to the stream.
    ///
    /// Panics if the message is longer than [`LONGEST`], because a FIFO link must not skip it.
    fn on_request(&mut self, SendTo { to, msg }: SendTo<M>, ctx: &mut Context<Self>) {
        let text = F::marshal(&msg);
        let Some(frame) = frame(text.as_bytes()) else {
            panic!("a message has {} bytes, but a frame holds only {LONGEST}", text.len());
        };
        if self.written[to].is_empty() {
            ctx.set_timer(Flush(to), 0..5 * MILLIS);
        }
        self.written[to].extend(frame);
    }

    /// After a while, the network takes the bytes, and cuts them into pieces anywhere.
    fn on_timeout(&mut self, Flush(to): Flush, ctx: &mut Context<Self>) {
        let written = std::mem::take(&mut self.written[to]);
        let mut rest = written.as_slice();
        while !rest.is_empty() {
            let length = 1 + ctx.choose(self.longest_piece) as usize;
            let (piece, tail) = rest.split_at(length.min(rest.len()));
            ctx.send(to, piece.to_vec());
            rest = tail;
        }
    }

    /// A piece arrives. It may complete no message, one, or several.
    fn on_receive(
        &mut self,
        Deliver { from, msg: piece }: Deliver<Piece>,
        ctx: &mut Context<Self>,
    ) {
        let Some(decoder) = &mut self.incoming[from] else { return };
        decoder.push(&piece);
        while let Ok(message) = decoder.next_message() {
            let Some(message) = message else { return };
            let Ok(text) = String::from_utf8(message) else { break };
            let Ok(msg) = F::unmarshal(&text) else { break };
            ctx.deliver(from, msg);
        }
        self.incoming[from] = None;
    }

    /// Crash-stop: a node that comes back is a new one.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }

    /// The nodes whose streams were closed, so that a trace shows why their messages are missing.
    fn facts(&self) -> Vec<Fact> {
        let closed = self.incoming.iter().filter(|(_, decoder)| decoder.is_none());
        closed.map(|(node, _)| Fact::text("unreadable stream from", node.to_string())).collect()
    }
}
