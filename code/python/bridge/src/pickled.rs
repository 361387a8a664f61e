//! Python's values, which Rust only stores, compares and hands back.

use crate::host;
use distsys::layer::Stable;
use std::cell::OnceCell;
use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

/// A pickled packet, timer, stored value or node.
#[derive(Clone)]
pub(crate) struct Pickled(Rc<Content>);

struct Content {
    bytes: Box<[u8]>,
    hash: u64,
    shape: u32,
    text: OnceCell<String>,
}

impl Pickled {
    /// Wraps a pickle. Values of one kind, such as all granted votes, have the same `shape`.
    pub(crate) fn new(bytes: &[u8], shape: u32) -> Self {
        let mut hasher = DefaultHasher::new();
        hasher.write(bytes);
        let (hash, text) = (hasher.finish(), OnceCell::new());
        Pickled(Rc::new(Content { bytes: bytes.into(), hash, shape, text }))
    }

    pub(crate) fn bytes(&self) -> &[u8] {
        &self.0.bytes
    }

    /// Returns the value as Python writes it.
    pub(crate) fn text(&self) -> &str {
        self.0.text.get_or_init(|| host::ask(&["text"], &[self.bytes()]))
    }
}

impl PartialEq for Pickled {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
            || self.0.hash == other.0.hash && self.bytes() == other.bytes()
    }
}

impl Eq for Pickled {}

impl Hash for Pickled {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        // The guided search takes an `isize` for the variant of an enum.
        hasher.write_isize(self.0.shape as isize);
        hasher.write_u64(self.0.hash);
    }
}

/// Prints the value as one string, because pictures show a string as it is.
impl fmt::Debug for Pickled {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.text().fmt(f)
    }
}

/// The name of a timer.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct Timer(pub(crate) Pickled);

/// Prints a word as Rust prints a variant. Random durations depend on this text, so timers with the same name expire at
/// the same times in both languages.
impl fmt::Debug for Timer {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self.0.text().strip_prefix('\'').and_then(|it| it.strip_suffix('\'')) {
            Some(word) if !word.is_empty() && word.chars().all(char::is_alphabetic) => {
                f.write_str(word)
            }
            _ => self.0.fmt(f),
        }
    }
}

/// A key of stable storage, and its value.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct Item(pub(crate) Pickled, pub(crate) Pickled);

impl fmt::Debug for Item {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        format!("{}: {}", self.0.text(), self.1.text()).fmt(f)
    }
}

/// Stable storage. As in a Python dictionary, the keys are in the order of their first use.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Disk(pub(crate) Vec<Item>);

impl Stable for Disk {
    type Change = Item;

    fn apply(&mut self, new: Item) {
        match self.0.iter_mut().find(|old| old.0 == new.0) {
            Some(old) => *old = new,
            None => self.0.push(new),
        }
    }
}
