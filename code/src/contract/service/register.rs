//! The services of chapters 5 and 7: registers, each with a key, on which clients operate.

use crate::layer::{Service, Value};
use crate::service::{AtLeast, Invoke, Return};
use serde::{Deserialize, Serialize};
use std::marker::PhantomData;

/// Name of a register.
pub type Key = char;

/// Operations on registers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum RegisterOp<V> {
    /// Read the register.
    Get(Key),
    /// Write the value without reading the old one: a blind write.
    Set(Key, V),
}

/// Results of these operations.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum RegisterResult<V> {
    /// The value read; `None` if the register has never been written.
    Got(Option<V>),
    /// The value has been written.
    Done,
}

/// Registers with reads and writes.
#[derive(Clone, Copy, Debug)]
pub struct Registers<V>(PhantomData<V>);
impl<V: Value> Service for Registers<V> {
    type Request = Invoke<RegisterOp<V>>;
    type Indication = Return<RegisterResult<V>>;
}
impl<V: Value> AtLeast<Registers<V>> for Registers<V> {
    fn request(request: Invoke<RegisterOp<V>>) -> Invoke<RegisterOp<V>> {
        request
    }
    fn indication(indication: Return<RegisterResult<V>>) -> Return<RegisterResult<V>> {
        indication
    }
}

/// Operations on registers with compare-and-swap.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum SwapOp<V> {
    /// Read the register.
    Get(Key),
    /// Write the value without reading the old one.
    Set(Key, V),
    /// Write `new` if the register contains `old`.
    Cas {
        /// The register.
        key: Key,
        /// The expected value; `None` if the register has never been written.
        old: Option<V>,
        /// The new value.
        new: V,
    },
}

/// Results of these operations.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum SwapResult<V> {
    /// The value read; `None` if the register has never been written.
    Got(Option<V>),
    /// The value has been written.
    Done,
    /// Whether the register contained the expected value and was overwritten.
    Swapped(bool),
}

/// Registers with compare-and-swap.
#[derive(Clone, Copy, Debug)]
pub struct SwapRegisters<V>(PhantomData<V>);
impl<V: Value> Service for SwapRegisters<V> {
    type Request = Invoke<SwapOp<V>>;
    type Indication = Return<SwapResult<V>>;
}
impl<V: Value> AtLeast<SwapRegisters<V>> for SwapRegisters<V> {
    fn request(request: Self::Request) -> Self::Request {
        request
    }
    fn indication(indication: Self::Indication) -> Self::Indication {
        indication
    }
}
