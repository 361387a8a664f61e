//! The updates of the [machines](super::machines).

use serde::{Deserialize, Serialize};

/// An update of an account.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Banking {
    /// This amount is paid in.
    Deposit(u64),
    /// The balance grows by this percentage.
    Interest(u64),
}

/// An update of a board with notes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Pinning {
    /// This note is put up.
    Pin(u32),
    /// It is taken down.
    Unpin(u32),
}
