//! The agenda of a run: future events, ordered by time.

use contract::node::Time;
use std::hint::select_unpredictable;

/// Items, each with the time at which it is due. Items that are due at the same time keep the order
/// in which they were entered.
///
/// The implementation is a heap with four children per node. It is flatter than a binary heap, and
/// the smallest of four siblings is found within one cache line. The heap orders small keys, and
/// the items themselves do not move.
#[derive(Clone, Debug)]
pub struct Agenda<T> {
    /// Keys in heap order: the parent of a key is at `(index - 1) / CHILDREN` and is smaller.
    heap: Vec<Key>,
    slots: Vec<Option<T>>,
    free: Vec<u32>,
    entered: u64,
}

/// Sort key and location of an item. The high half contains the time at which it is due. Below it
/// are the number of the entry and then, in the lowest bits, the slot of the item. Single numbers
/// are compared without a branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Key(u128);

const CHILDREN: usize = 4;
const SLOT_BITS: u32 = 28;

impl Key {
    fn new(due: Time, entered: u64, slot: u32) -> Self {
        Key(u128::from(due) << 64 | u128::from(entered << SLOT_BITS | u64::from(slot)))
    }
    fn due(self) -> Time {
        (self.0 >> 64) as Time
    }
    fn slot(self) -> usize {
        self.0 as usize & ((1 << SLOT_BITS) - 1)
    }
}

impl<T> Agenda<T> {
    #[expect(clippy::new_without_default, reason = "like everything here, it is made with `new`")]
    pub fn new() -> Self {
        Agenda { heap: Vec::new(), slots: Vec::new(), free: Vec::new(), entered: 0 }
    }

    pub fn enter(&mut self, due: Time, item: T) {
        let slot = self.free.pop().unwrap_or_else(|| {
            self.slots.push(None);
            self.slots.len() as u32 - 1
        });
        assert!(slot >> SLOT_BITS == 0, "too much is still to come");
        self.slots[slot as usize] = Some(item);
        self.entered += 1;
        self.heap.push(Key::new(due, self.entered, slot));
        self.rise(self.heap.len() - 1);
    }

    /// Removes the next item. Returns it with the time at which it was due.
    #[expect(clippy::should_implement_trait, reason = "what is next changes between two calls")]
    pub fn next(&mut self) -> Option<(Time, T)> {
        self.next_by(Time::MAX)
    }

    /// Removes the next item if it is due by the time `until`. Returns it with the time at which it
    /// was due.
    pub fn next_by(&mut self, until: Time) -> Option<(Time, T)> {
        let first = *self.heap.first().filter(|key| key.due() <= until)?;
        self.remove(0);
        Some((first.due(), self.empty(first)?))
    }

    /// Returns the next item, with the time at which it is due.
    pub fn peek(&self) -> Option<(Time, &T)> {
        let first = self.heap.first()?;
        Some((first.due(), self.slots[first.slot()].as_ref()?))
    }

    /// Iterates over all items with their times, in order.
    pub fn iter(&self) -> impl Iterator<Item = (Time, &T)> {
        let mut keys = self.heap.clone();
        keys.sort_unstable();
        keys.into_iter().filter_map(|key| Some((key.due(), self.slots[key.slot()].as_ref()?)))
    }

    /// Iterates over all items, in any order.
    pub(crate) fn items_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.slots.iter_mut().flatten()
    }

    /// Removes the first item for which `wanted` holds. Returns it with the time at which it was
    /// due.
    pub fn take(&mut self, wanted: impl Fn(&T) -> bool) -> Option<(Time, T)> {
        let found = |(_, key): &(usize, Key)| self.slots[key.slot()].as_ref().is_some_and(&wanted);
        let keys = self.heap.iter().copied().enumerate();
        let (index, key) = keys.filter(found).min_by_key(|(_, key)| *key)?;
        self.remove(index);
        Some((key.due(), self.empty(key)?))
    }

    fn empty(&mut self, key: Key) -> Option<T> {
        self.free.push(key.slot() as u32);
        self.slots[key.slot()].take()
    }

    /// Removes the key at `index` from the heap.
    fn remove(&mut self, index: usize) {
        self.heap.swap_remove(index);
        if index < self.heap.len() {
            self.sink(index);
            self.rise(index);
        }
    }

    /// Moves a key up until its parent is smaller.
    fn rise(&mut self, mut index: usize) {
        let key = self.heap[index];
        while index > 0 {
            let parent = (index - 1) / CHILDREN;
            if self.heap[parent] < key {
                break;
            }
            self.heap[index] = self.heap[parent];
            index = parent;
        }
        self.heap[index] = key;
    }

    /// Moves a key down until its children are greater.
    fn sink(&mut self, mut index: usize) {
        let key = self.heap[index];
        loop {
            let first = index * CHILDREN + 1;
            let (child, smallest) = match self.heap.get(first..) {
                Some(&[a, b, c, d, ..]) => {
                    smaller(smaller((0, a), (1, b)), smaller((2, c), (3, d)))
                }
                Some(&[a, b, c]) => smaller(smaller((0, a), (1, b)), (2, c)),
                Some(&[a, b]) => smaller((0, a), (1, b)),
                Some(&[a]) => (0, a),
                _ => break,
            };
            if key < smallest {
                break;
            }
            self.heap[index] = smallest;
            index = first + child;
        }
        self.heap[index] = key;
    }
}

/// Returns the sibling with the smaller key. Both are equally likely, so the processor would
/// mispredict an `if` half of the time.
#[inline]
fn smaller(a: (usize, Key), b: (usize, Key)) -> (usize, Key) {
    select_unpredictable(b.1 < a.1, b, a)
}
