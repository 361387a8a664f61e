//! The messages between a judge and its guest, in the format of `postcard`. `V` stands for a value that the guest keeps.

use crate::hashing::HasherCalls;
use contract::layer::{Choice, Fact, NodeId, Reading, Time};
use grader::foreign::Origin;
use serde::{Deserialize, Serialize};
use std::io::{self, BufRead, Read as _, Write};

/// The first byte of a message. No UTF-8 has it, so whatever a handler prints between two messages is passed over.
const START: u8 = 0xff;
const HEADER: usize = 1 + size_of::<u32>();

/// A question, and what its [`Reply`] contains. `A` are the constructor's arguments, `R` is a request from above, and `I`
/// an indication from below. An [`Upkeep`] follows in the same message.
#[derive(Serialize, Deserialize)]
pub(crate) enum Question<V, A = (), R = (), I = ()> {
    /// The name of the type of the service that the layer uses.
    Uses,
    /// A new node.
    New(A),
    /// The [`Reaction`] of a node.
    Handle(V, Event<V, R, I>, Circumstances),
    /// The facts of a node.
    Facts(V),
    /// Their outline.
    Outline(V),
    /// Whether a node fits among this many.
    Fits(V, u32),
    /// The committed data of a participant in two-phase commit.
    Data(V),
    /// Empty stable storage.
    NewStorage,
    /// The storage after a change.
    Apply(V, V),
    /// The places at which a crash can tear these changes.
    Tears(Vec<V>),
    /// Whether two values are equal.
    Equal(V, V),
    /// The [`HasherCalls`] of a value.
    Hash(V),
    /// The text of a value, which may be pretty.
    Text(V, bool),
}

/// The values that the judge no longer needs, and the seconds of processor time that it has newly been allowed.
pub(crate) type Upkeep = (Vec<u32>, Option<u64>);

/// The answer to a question, or the message of a panic.
pub(crate) type Reply<T> = Result<T, String>;

#[derive(Clone, Serialize, Deserialize)]
pub(crate) enum Event<V, R, I> {
    Start,
    Request(R),
    Receive(I),
    Timeout(V),
    Recover(V),
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Circumstances {
    pub(crate) me: NodeId,
    pub(crate) clock: Reading,
    /// The answers to the handler's free choices, as far as the judge knows their bounds.
    pub(crate) choices: Vec<Choice>,
    pub(crate) wants_notes: bool,
    pub(crate) wanted: Wanted,
}

/// What the judge has asked about a node since its last event. It is likely to ask the same after the next one, so the
/// answers come with the reaction: a question takes longer than most handlers.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub(crate) struct Wanted {
    pub(crate) facts: bool,
    pub(crate) hash: bool,
    pub(crate) comparison: bool,
}

/// What a handler has done. `R` is a request to the service below, and `I` an indication for the one above.
#[derive(Serialize, Deserialize)]
pub(crate) struct Reaction<V, R, I> {
    pub(crate) node: V,
    /// The bounds of its free choices.
    pub(crate) bounds: Vec<u32>,
    /// `None` if a choice had no answer. The node is then as before, and must get the event again.
    pub(crate) effects: Option<Reply<Effects<V, R, I>>>,
    pub(crate) notes: Vec<Note>,
    pub(crate) facts: Option<Vec<Fact>>,
    /// Whether the node differs from what it was before, if that was compared.
    pub(crate) has_changed: Option<bool>,
}

#[derive(Serialize, Deserialize)]
pub(crate) struct Effects<V, R, I> {
    pub(crate) all: Vec<Effect<V, R, I>>,
    /// The indexes of the stores that begin a new step.
    pub(crate) late: Vec<usize>,
    /// Whether layers inside the student's have exchanged effects without end.
    pub(crate) is_endless: bool,
}

#[derive(Serialize, Deserialize)]
pub(crate) enum Effect<V, R, I> {
    Request(R),
    Indicate(I),
    Store(V),
    SetTimer(V, Time, Time),
    CancelTimer(V),
}

/// An effect with its line, for a report.
#[derive(Serialize, Deserialize)]
pub(crate) struct Note {
    pub(crate) layer: String,
    pub(crate) effect: String,
    pub(crate) file: String,
    pub(crate) line: u32,
    pub(crate) origin: Option<Origin>,
}

/// A value that the guest has begun to keep, with what the judge would otherwise have to ask next.
#[derive(Serialize, Deserialize)]
pub(crate) struct Introduction {
    pub(crate) number: u32,
    pub(crate) calls: Option<HasherCalls>,
    pub(crate) text: Option<String>,
}

/// A message that is being written.
pub(crate) struct Message(Vec<u8>);

impl Message {
    pub(crate) fn of(value: &impl Serialize) -> Self {
        /// Enough for most messages.
        const CAPACITY: usize = 256;
        let mut bytes = Vec::with_capacity(CAPACITY);
        bytes.resize(HEADER, START);
        Message(bytes).and(value)
    }

    pub(crate) fn and(mut self, value: &impl Serialize) -> Self {
        postcard::to_extend(value, &mut self.0).expect("the messages are plain data");
        self
    }

    pub(crate) fn send(mut self, output: &mut impl Write) -> io::Result<()> {
        let length = u32::try_from(self.0.len() - HEADER).map_err(io::Error::other)?;
        self.0[1..HEADER].copy_from_slice(&length.to_le_bytes());
        output.write_all(&self.0)
    }
}

/// Replaces `message` by the next one. If the input ends early, so does the message.
pub(crate) fn receive(input: &mut impl BufRead, message: &mut Vec<u8>) -> io::Result<()> {
    let mut length = [0; size_of::<u32>()];
    input.skip_until(START)?;
    input.read_exact(&mut length)?;
    message.clear();
    input.take(u32::from_le_bytes(length).into()).read_to_end(message).map(drop)
}
