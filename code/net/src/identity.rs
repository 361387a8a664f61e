//! Whose a store is, and how far it has come.
//!
//! Each start of a node is an entry in its store, which names the node, its cluster and its program. A store may also have empty
//! entries for starts, and then gets its name at the next one.

use crate::clock::Clock;
use crate::disk::Found;
use crate::wire::encode;
use contract::layer::NodeId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::{env, fs};

/// The first byte of a start's entry. No entry with changes has it, because those begin with their number.
const START: u8 = 0;

/// The version of the store's entries, which follows each start. It must rise whenever an entry changes its form or its
/// meaning. The starts of version 1 have no such byte.
const FORMAT: u8 = 3;

/// One start of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Start {
    pub(crate) node: NodeId,
    /// The algorithm and the number of nodes.
    pub(crate) kind: String,
    /// When the cluster began, if one command has started all its nodes.
    pub(crate) began: Option<u64>,
    /// The time of day in nanoseconds, by which this start differs from any other.
    pub(crate) at: u64,
    /// The checksum of the program. It follows the version, because the starts of versions 1 and 2 have none.
    #[serde(skip)]
    pub(crate) program: Option<[u8; 4]>,
}

impl Start {
    /// Describes a start of this program.
    pub(crate) fn now(
        node: NodeId,
        kind: String,
        began: Option<u64>,
        clock: Clock,
    ) -> Result<Self, String> {
        let program = env::current_exe().and_then(fs::read);
        let program = program.map_err(|error| format!("cannot read this program: {error}"))?;
        let program = Some(crc32fast::hash(&program).to_le_bytes());
        Ok(Start { node, kind, began, at: clock.began + clock.now(), program })
    }

    pub(crate) fn entry(&self) -> Result<Vec<u8>, String> {
        encode(&(START, self, FORMAT, self.program.unwrap_or_default()))
    }

    /// Reads an entry, without its first byte.
    fn read(bytes: &[u8]) -> Result<Self, String> {
        match postcard::take_from_bytes(bytes) {
            Ok((start, [] | [2])) => Ok(start),
            Ok((start, &[FORMAT, a, b, c, d])) => Ok(Start { program: Some([a, b, c, d]), ..start }),
            _ => Err("a newer version of this program has written to it. There is no way back, so start the node with that version".into()),
        }
    }

    /// Fails unless the node that starts now is the one that made an `earlier` start.
    pub(crate) fn follows(&self, earlier: &Start) -> Result<(), String> {
        let is_of_another = self.began.zip(earlier.began).is_some_and(|(now, then)| now != then);
        if self.kind != earlier.kind {
            Err(format!("it belongs to a cluster of {}, and not of {}", earlier.kind, self.kind))
        } else if is_of_another {
            Err("it belongs to another cluster".into())
        } else if self.node != earlier.node {
            Err(format!("it is the store of node {}, and not of {}", earlier.node, self.node))
        } else {
            Ok(())
        }
    }
}

/// Returns whether an entry records a start.
pub(crate) fn is_start(entry: &[u8]) -> bool {
    entry.first().is_none_or(|&first| first == START)
}

/// A point that a store has reached. A node that has not reached it has forgotten what it may have told others.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Mark {
    /// The store, by its first start.
    pub(crate) store: u64,
    /// The start after which it was reached. A length alone would not do, because a restored store grows again.
    pub(crate) start: u64,
    /// The length of the store in bytes.
    pub(crate) length: u64,
}

/// The starts in a store.
#[derive(Clone, Debug, Default)]
pub(crate) struct Lineage {
    pub(crate) last: Option<Start>,
    /// The point that the store has reached.
    pub(crate) mark: Mark,
    /// The length at the end of each earlier start.
    ends: BTreeMap<u64, u64>,
}

impl Lineage {
    pub(crate) fn of(found: &Found) -> Result<Self, String> {
        let mut lineage = Lineage::default();
        for (entry, end) in found.with_ends() {
            if entry.first() == Some(&START) {
                lineage.add(Start::read(&entry[1..])?);
            }
            lineage.mark.length = end;
        }
        Ok(lineage)
    }

    /// Notes a start whose entry comes next.
    pub(crate) fn add(&mut self, start: Start) {
        match &self.last {
            Some(last) => drop(self.ends.insert(last.at, self.mark.length)),
            None => self.mark.store = start.at,
        }
        self.mark.start = start.at;
        self.last = Some(start);
    }

    /// Returns whether the store has all that it had at a mark.
    pub(crate) fn has_reached(&self, mark: Mark) -> bool {
        let end = if mark.start == self.mark.start {
            Some(&self.mark.length)
        } else {
            self.ends.get(&mark.start)
        };
        mark.store == self.mark.store && end.is_some_and(|&end| end >= mark.length)
    }
}
