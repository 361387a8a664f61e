//! Journal of a node's events, from which a run can be drawn, checked and repeated.

use crate::wire::{Real, decode, encode, put_frame};
use contract::layer::Time;
use serde::{Deserialize, Serialize};
use simulator::What;
use siphasher::sip::SipHasher13;
use std::fs::{self, File, OpenOptions};
use std::hash::{Hash, Hasher};
use std::io::{self, Seek as _, SeekFrom, Write};
use std::path::Path;

/// One event at a node, as records of the simulator's trace.
#[derive(Debug, Serialize, Deserialize)]
#[serde(bound(serialize = "What<N>: Serialize", deserialize = "What<N>: Deserialize<'de>"))]
pub struct Entry<N: Real> {
    /// Number of earlier starts of the node.
    pub incarnation: u64,
    /// Time of the event.
    pub at: Time,
    /// The event, then the node's choices and effects. The names of packets and timers are unique
    /// within this start of this node only.
    pub records: Vec<What<N>>,
    /// The [`fingerprint`] of the state after the event.
    pub state: u64,
}

/// File in which a node records its events.
#[derive(Debug)]
pub struct Journal<N> {
    file: File,
    incarnation: u64,
    unwritten: Vec<u8>,
    of: std::marker::PhantomData<fn(N)>,
}

impl<N: Real> Journal<N> {
    /// Opens or creates the journal when the node starts.
    pub fn open(path: &Path, incarnation: u64) -> io::Result<Self> {
        // Not with `append`: Windows does not shorten a file that is open for appending.
        let mut file = OpenOptions::new().write(true).create(true).truncate(false).open(path)?;
        // Cut off an unfinished entry of the last start, which would make later entries unreadable.
        file.set_len(frames(&fs::read(path)?).1 as u64)?;
        file.seek(SeekFrom::End(0))?;
        Ok(Journal { file, incarnation, unwritten: Vec::new(), of: std::marker::PhantomData })
    }

    /// Adds an event, which [`Journal::flush`] writes.
    pub fn note(&mut self, at: Time, records: Vec<What<N>>, state: &N) {
        let entry = Entry { incarnation: self.incarnation, at, records, state: fingerprint(state) };
        // Encoding cannot fail: all parts derive `Serialize`.
        if let Ok(bytes) = encode(&entry) {
            put_frame(&mut self.unwritten, &bytes);
        }
    }

    /// Hands all added events to the operating system, so that they survive the end of this
    /// process.
    pub fn flush(&mut self) -> io::Result<()> {
        let written = self.file.write_all(&self.unwritten);
        self.unwritten.clear();
        written
    }
}

/// Reads the journal of a node.
pub fn read<N: Real>(path: &Path) -> Result<Vec<Entry<N>>, String> {
    let wrong = |what: String| format!("{}: {what}", path.display());
    let bytes =
        fs::read(path).map_err(|error| wrong(format!("{error}; was it run with --record?")))?;
    frames(&bytes).0.into_iter().map(|frame| decode(frame).map_err(wrong)).collect()
}

/// Returns the complete frames in these bytes, and the position after them.
fn frames(bytes: &[u8]) -> (Vec<&[u8]>, usize) {
    let (mut frames, mut rest) = (Vec::new(), bytes);
    while let Some((length, after)) = rest.split_first_chunk() {
        let Some((frame, after)) = after.split_at_checked(u32::from_le_bytes(*length) as usize)
        else {
            break;
        };
        frames.push(frame);
        rest = after;
    }
    (frames, bytes.len() - rest.len())
}

/// Returns a hash of the state, by which states are compared.
///
/// Recordings store it, so it is fixed as SipHash-1-3 with a key of zeros. The standard library may change the algorithm
/// of its `DefaultHasher`.
pub fn fingerprint(state: &impl Hash) -> u64 {
    let mut hasher = SipHasher13::new_with_keys(0, 0);
    state.hash(&mut hasher);
    hasher.finish()
}
