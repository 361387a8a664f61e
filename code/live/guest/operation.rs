//! What the judge can ask of the reader's module. An operation gets two numbers, and returns one. Any other values go
//! through the judge's buffers.

/// Chooses the placement with the index `a`. It comes first.
pub const BEGIN: u32 = 0;
/// Reads the arguments of the constructor, and writes the nodes that it makes.
pub const NEW: u32 = 1;
/// Starts the node `a`. Like the other handlers, it reads its environment, and writes its effects.
pub const START: u32 = 2;
/// Gives the node `a` a request.
pub const REQUEST: u32 = 3;
/// Gives the node `a` an indication from below.
pub const RECEIVE: u32 = 4;
/// Ends the timer `b` of the node `a`.
pub const TIMEOUT: u32 = 5;
/// Lets the fresh node `a` recover with the storage `b`.
pub const RECOVER: u32 = 6;
/// Writes the facts of the node `a`; only their outline unless `b` is 0.
pub const FACTS: u32 = 7;
/// Returns whether the node `a` fits among `b` nodes.
pub const FITS: u32 = 8;
/// Returns empty stable storage.
pub const NEW_STORAGE: u32 = 9;
/// Applies the change `b` to the storage `a`.
pub const APPLY: u32 = 10;
/// Reads a list of changes, and writes where a crash can tear them.
pub const TEARS: u32 = 11;
/// Writes what a guarantee reads from the values `a` and `b`, if it reads any.
pub const READ: u32 = 12;
/// Returns a copy of the value `a`.
pub const CLONE: u32 = 13;
/// Frees the value `a`.
pub const DROP: u32 = 14;
/// Returns whether the values `a` and `b` are equal.
pub const EQUAL: u32 = 15;
/// Writes the calls that the value `a` makes to a hasher.
pub const HASH: u32 = 16;
/// Writes the value `a` in the [`format`](mod@format) `b`.
pub const TEXT: u32 = 17;
/// Writes the title and the model of an `Algorithm`, and the calls that describe it.
pub const DESCRIBE: u32 = 18;
/// Writes its workload for `a` nodes.
pub const WORKLOAD: u32 = 19;
/// Writes the requests of its `any_of` for `a` nodes.
pub const ANY_OF: u32 = 20;
/// Reads the events of a run with `b` nodes, and writes why they break its guarantee with the index `a`, if they do.
pub const CHECK: u32 = 21;

/// The ways to print a value.
pub mod format {
    /// As `{:?}` does.
    pub const PLAIN: u32 = 0;
    /// As `{:#?}` does.
    pub const PRETTY: u32 = 1;
    /// As `{:_<2?}` does, by which an `Algorithm` tells nodes from other letters.
    pub const PADDED: u32 = 2;
}

/// What the reader's module can tell the judge during an operation.
pub mod news {
    /// What it has written so far is void.
    pub const DISCARD: u32 = 0;
    /// It has written the message and the line of a panic.
    pub const PANIC: u32 = 1;
    /// It has written what a handler prints.
    pub const PRINT: u32 = 2;
    /// It has written the type of a layer, an effect that it asks for, and the line.
    pub const NOTE: u32 = 3;
    /// It has written a message, plain and padded, and reads its label next.
    pub const LABEL: u32 = 4;
}
