//! Shared data: each node has a copy, changes it at once, and receives the changes of the other nodes.

use crate::layer::{Service, Value};
use crate::service::AtLeast;
use serde::{Deserialize, Serialize};
use std::marker::PhantomData;

/// Requests to a shared map.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum MapRequest<K, V> {
    /// Set the key to the value.
    Set {
        /// The key.
        key: K,
        /// Its new value.
        value: V,
    },
    /// Indicate the values of the key.
    Read {
        /// The key.
        key: K,
    },
}

/// Values of a key of a shared map at this node. Indicated after a read, and when they may have changed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Holds<K, V> {
    /// The key.
    pub key: K,
    /// No value, one value, or several values that were set concurrently.
    pub values: Vec<V>,
}

/// A map with a copy at each node.
#[derive(Clone, Debug)]
pub struct SharedMap<K, V>(PhantomData<(K, V)>);
impl<K: Value, V: Value> Service for SharedMap<K, V> {
    type Request = MapRequest<K, V>;
    type Indication = Holds<K, V>;
}
impl<K: Value, V: Value> AtLeast<SharedMap<K, V>> for SharedMap<K, V> {
    fn request(request: Self::Request) -> Self::Request {
        request
    }
    fn indication(indication: Self::Indication) -> Self::Indication {
        indication
    }
}

/// Request to change a shared text. Positions count characters from 0 in the text that the node shows. An edit at a
/// position outside the text changes nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Edit {
    /// Insert a character at position `index`.
    Insert {
        /// Position of the new character.
        index: u64,
        /// The character.
        value: char,
    },
    /// Delete the character at position `index`.
    Delete {
        /// Position of the character.
        index: u64,
    },
}

/// Text that a node shows. Indicated when it may have changed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Shows {
    /// The whole text.
    pub text: String,
}

/// A text with a copy at each node.
#[derive(Clone, Debug)]
pub struct SharedText;
impl Service for SharedText {
    type Request = Edit;
    type Indication = Shows;
}
impl AtLeast<SharedText> for SharedText {
    fn request(request: Self::Request) -> Self::Request {
        request
    }
    fn indication(indication: Self::Indication) -> Self::Indication {
        indication
    }
}
