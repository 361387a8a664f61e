//! The puzzle of linearizability: the operations that a reader moves about, and the verdict on them.

use serde::{Deserialize, Serialize};

/// A box that a reader moves: an operation of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Block {
    /// Whose it is.
    pub client: u32,
    /// The value that it sets, or else gets.
    pub value: u64,
    /// Whether it is a set.
    pub writes: bool,
    /// When it begins.
    pub from: u64,
    /// When it ends, later than that.
    pub to: u64,
}

/// The verdict about the operations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Judgement {
    /// Whether there is an order that explains all results.
    pub linearizable: bool,
    /// Such an order, as far as there is one: which operation, and before which moment it takes effect.
    pub order: Vec<(usize, u64)>,
    /// The operation that cannot be placed, if one cannot.
    pub misfit: Option<usize>,
}

/// Judges the operations.
pub type Judge = fn(&[Block]) -> Result<Judgement, String>;
