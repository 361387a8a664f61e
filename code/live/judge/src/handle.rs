//! Values that stay in the reader's module.

use crate::guest::{self, ask, call};
use crate::operation::{self, format};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::cell::{Cell, OnceCell};
use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A value of one of the reader's types. Its clones share it until one of them changes.
#[derive(Clone)]
pub(crate) struct Handle(Rc<Held>);

struct Held {
    /// `None` if the code that should have made the value has panicked.
    address: Option<u32>,
    /// Whether a panic has interrupted a change. No destructor has tidied up, so dropping the value might damage the heap.
    is_abandoned: Cell<bool>,
    text: OnceCell<String>,
    /// The calls that it makes to a hasher, as the reader's module writes them.
    calls: OnceCell<Vec<u8>>,
}

#[derive(Deserialize)]
enum HasherCall<'a> {
    Bytes(&'a [u8]),
    U8(u64),
    U16(u64),
    U32(u64),
    U64(u64),
    Usize(u64),
    Isize(u64),
}

impl Handle {
    pub(crate) fn new(address: Option<u32>) -> Self {
        let (is_abandoned, text, calls) = Default::default();
        Handle(Rc::new(Held { address, is_abandoned, text, calls }))
    }

    pub(crate) fn address(&self) -> Option<u32> {
        self.0.address
    }

    /// Prepares the value for a change: copies it if it is shared, and forgets what is known of it.
    pub(crate) fn unshare(&mut self) {
        match Rc::get_mut(&mut self.0) {
            Some(own) => (own.text, own.calls) = Default::default(),
            None => {
                *self = Handle::new(self.address().and_then(|it| call(operation::CLONE, it, 0)))
            }
        }
    }

    /// Lets `change` work on the address of the unshared value. It returns `None` after a panic.
    pub(crate) fn changed<T>(&self, change: impl FnOnce(u32) -> Option<T>) -> Option<T> {
        let result = change(self.address()?);
        if result.is_none() {
            self.0.is_abandoned.set(true);
        }
        result
    }

    fn text(&self, format: u32) -> String {
        let text = self.address().and_then(|it| ask(operation::TEXT, it, format));
        text.unwrap_or_default()
    }
}

impl Drop for Held {
    fn drop(&mut self) {
        if let Some(address) = self.address.filter(|_| !self.is_abandoned.get()) {
            call(operation::DROP, address, 0);
        }
    }
}

impl PartialEq for Handle {
    fn eq(&self, other: &Self) -> bool {
        match (self.address(), other.address()) {
            (Some(a), Some(b)) if a != b => call(operation::EQUAL, a, b) == Some(1),
            (a, b) => a == b,
        }
    }
}

impl Eq for Handle {}

/// Only the boundary of the vector clock has an order.
impl PartialOrd for Handle {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        let order: Option<u32> = ask(operation::READ, self.address()?, other.address()?)?;
        Some(order?.cmp(&1))
    }
}

impl Hash for Handle {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let recorded = || {
            let done = self.address().and_then(|it| call(operation::HASH, it, 0));
            done.map(|_| guest::written_bytes()).unwrap_or_default()
        };
        replay(self.0.calls.get_or_init(recorded), hasher);
    }
}

fn replay(mut calls: &[u8], hasher: &mut dyn Hasher) {
    while !calls.is_empty() {
        let Ok((call, rest)) = postcard::take_from_bytes(calls) else { guest::misunderstood() };
        calls = rest;
        match call {
            HasherCall::Bytes(bytes) => hasher.write(bytes),
            HasherCall::U8(number) => hasher.write_u8(number as u8),
            HasherCall::U16(number) => hasher.write_u16(number as u16),
            HasherCall::U32(number) => hasher.write_u32(number as u32),
            HasherCall::U64(number) => hasher.write_u64(number),
            HasherCall::Usize(number) => hasher.write_usize(number as usize),
            HasherCall::Isize(number) => hasher.write_isize(number as isize),
        }
    }
}

impl fmt::Debug for Handle {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match (f.alternate(), f.width()) {
            (true, _) => f.write_str(&self.text(format::PRETTY)),
            (_, Some(_)) => f.write_str(&self.text(format::PADDED)),
            _ => f.write_str(self.0.text.get_or_init(|| self.text(format::PLAIN))),
        }
    }
}

/// The reader's module gets a copy of the value.
impl Serialize for Handle {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_u32(self.address().unwrap_or(0))
    }
}

/// The judge takes over the value.
impl<'de> Deserialize<'de> for Handle {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        u32::deserialize(deserializer).map(|address| Handle::new(Some(address)))
    }
}
