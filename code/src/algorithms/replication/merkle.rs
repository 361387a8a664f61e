//! A tree of hashes over records, so that two replicas find out cheaply where they differ.

use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::Deref;

// ANCHOR: part
/// A part of all records: those with a key whose hash begins with these digits. A digit has
/// four bits.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Part(pub Vec<u8>);
// ANCHOR_END: part

/// The number of smaller parts in a part: one for each value of the next digit.
pub const PARTS: u8 = 16;
/// A part with no more records than this is not split.
pub const FEW: usize = 2;
/// The number of digits in the hash of a key.
const DIGITS: usize = 16;

impl Part {
    /// The smaller parts of this one.
    pub fn parts(&self) -> impl Iterator<Item = Part> + '_ {
        (0..PARTS).map(|digit| Part(self.0.iter().copied().chain([digit]).collect()))
    }
    /// Whether the part cannot be split.
    pub fn is_smallest(&self) -> bool {
        self.0.len() == DIGITS
    }
    fn contains(&self, hash: u64) -> bool {
        self.0.iter().enumerate().all(|(place, wanted)| digit(hash, place) == *wanted)
    }
}

/// Returns a hexadecimal digit of a hash, counted from the left.
fn digit(hash: u64, place: usize) -> u8 {
    (hash >> (60 - 4 * place)) as u8 & 15
}

/// Returns the records of a part, by a scan. [`MerkleTree::part`] looks them up.
pub fn records_in<'a, K: Hash, R>(
    records: &'a BTreeMap<K, R>,
    part: &'a Part,
) -> impl Iterator<Item = (&'a K, &'a R)> {
    records.iter().filter(|(key, _)| part.contains(hash(key)))
}

/// Returns the hash of a part: of its records if they are few, and otherwise of the hashes of its
/// smaller parts. [`MerkleTree::hashes_in`] gives the same hashes without reading all records.
pub fn hash_of<K: Hash, R: Hash>(records: &BTreeMap<K, R>, part: &Part) -> u64 {
    let inside: Vec<_> = records_in(records, part).collect();
    if inside.len() <= FEW || part.is_smallest() {
        return hash(&inside);
    }
    let inside: Vec<_> = inside.iter().map(|record| (hash(record.0), record)).collect();
    tree(&inside, part)
}

/// Returns the hash of the hashes of the smaller parts.
fn tree<T: Hash>(records: &[(u64, &T)], part: &Part) -> u64 {
    let inside = |part: &Part| -> Vec<_> {
        records.iter().filter(|(key, _)| part.contains(*key)).copied().collect()
    };
    let hashes = part.parts().map(|part| match &inside(&part)[..] {
        few if few.len() <= FEW || part.is_smallest() => {
            hash(&few.iter().map(|(_, record)| record).collect::<Vec<_>>())
        }
        many => tree(many, &part),
    });
    hash(&hashes.collect::<Vec<_>>())
}

// ANCHOR: tree
/// Records with their tree of hashes. It is read, compared, printed and hashed like the map of
/// its records.
#[derive(Clone, Eq)]
pub struct MerkleTree<K, R> {
    records: BTreeMap<K, R>,
    /// The keys by their hashes, so that those of a part are neighbours. `None` only bounds ranges.
    keys: BTreeSet<(u64, Option<K>)>,
    /// The known results of `hashes_in`, by the digits of the part.
    hashes: BTreeMap<Vec<u8>, Vec<u64>>,
}
// ANCHOR_END: tree

impl<K: Clone + Ord + Hash, R: Hash> MerkleTree<K, R> {
    /// Builds the tree of these records.
    pub fn new(records: BTreeMap<K, R>) -> Self {
        let mut tree =
            MerkleTree { records: BTreeMap::new(), keys: BTreeSet::new(), hashes: BTreeMap::new() };
        tree.extend(records);
        tree
    }
    /// Adds or replaces these records.
    pub fn extend(&mut self, records: BTreeMap<K, R>) {
        for (key, record) in records {
            self.insert(key, record);
        }
    }
    // ANCHOR: insert
    /// Adds or replaces a record, and forgets the hashes on its path to the root.
    pub fn insert(&mut self, key: K, record: R) {
        let key_hash = hash(&key);
        let path: [u8; DIGITS] = std::array::from_fn(|place| digit(key_hash, place));
        for digits in 0..DIGITS {
            self.hashes.remove(&path[..digits]);
        }
        if self.records.insert(key.clone(), record).is_none() {
            self.keys.insert((key_hash, Some(key)));
        }
    }
    // ANCHOR_END: insert
    /// Returns the records of a part.
    pub fn part(&self, part: &Part) -> BTreeMap<&K, &R> {
        self.keys_in(part).map(|key| (key, &self.records[key])).collect()
    }
    /// Whether the part is not split, because it has few records or is one of the smallest.
    pub fn is_leaf(&self, part: &Part) -> bool {
        part.is_smallest() || self.keys_in(part).nth(FEW).is_none()
    }
    // ANCHOR: hash
    /// Returns the hashes of the smaller parts of a part, and remembers them until it changes.
    pub fn hashes_in(&mut self, part: &Part) -> Vec<u64> {
        if let Some(known) = self.hashes.get(&part.0) {
            return known.clone();
        }
        let mut hashes = Vec::new();
        for subpart in part.parts() {
            hashes.push(if self.is_leaf(&subpart) {
                hash(&Vec::from_iter(self.part(&subpart)))
            } else {
                hash(&self.hashes_in(&subpart))
            });
        }
        self.hashes.insert(part.0.clone(), hashes.clone());
        hashes
    }
    // ANCHOR_END: hash
    fn keys_in<'a>(&'a self, part: &Part) -> impl Iterator<Item = &'a K> {
        let inside = self
            .keys
            .range((least_hash(part), None)..)
            .take_while(|(path, _)| part.contains(*path));
        inside.filter_map(|(_, key)| key.as_ref())
    }
}

/// Returns the least hash that a key of this part can have.
fn least_hash(part: &Part) -> u64 {
    let digits = part.0.iter().chain(&[0; DIGITS]).take(DIGITS);
    digits.fold(0, |hash, digit| hash << 4 | u64::from(*digit))
}

impl<K: PartialEq, R: PartialEq> PartialEq for MerkleTree<K, R> {
    fn eq(&self, other: &Self) -> bool {
        self.records == other.records
    }
}

impl<K, R> Deref for MerkleTree<K, R> {
    type Target = BTreeMap<K, R>;
    fn deref(&self) -> &BTreeMap<K, R> {
        &self.records
    }
}

impl<K: Hash, R: Hash> Hash for MerkleTree<K, R> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.records.hash(state);
    }
}

impl<K: fmt::Debug, R: fmt::Debug> fmt::Debug for MerkleTree<K, R> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.records.fmt(f)
    }
}

/// The hash of a value: the same on every machine.
fn hash<T: Hash>(value: &T) -> u64 {
    let mut hasher = Mixer(0xcbf2_9ce4_8422_2325);
    value.hash(&mut hasher);
    hasher.finish()
}

/// FNV-1a, with its bits mixed at the end. It does not protect against deliberate collisions.
struct Mixer(u64);

impl Hasher for Mixer {
    fn write(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.0 = (self.0 ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
        }
    }
    fn write_u32(&mut self, number: u32) {
        self.write(&number.to_le_bytes());
    }
    fn write_u64(&mut self, number: u64) {
        self.write(&number.to_le_bytes());
    }
    fn write_usize(&mut self, number: usize) {
        self.write_u64(number as u64);
    }
    fn write_isize(&mut self, number: isize) {
        self.write_u64(number as u64);
    }
    fn finish(&self) -> u64 {
        let mixed = (self.0 ^ (self.0 >> 32)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        mixed ^ (mixed >> 29)
    }
}
