//! Detects that the end of stable storage was damaged, or that the file was deleted or replaced.
//!
//! A second file holds the [`Mark`] that the node's store has reached, and those of the other nodes as far as it has heard.
//! It is written before a turn's effects, but without waiting for the disk: after a power failure it may be behind.
//!
//! The file has three numbers for each node, and then a checksum. In its first version, it had only the node's own length.

use crate::identity::Mark;
use contract::layer::{NodeId, PerNode};
use std::fs::{File, OpenOptions};
use std::io::{self, Read as _, Seek as _, Write as _};
use std::path::{Path, PathBuf};

const BYTES_OF_A_MARK: usize = 24;

/// Lower bounds on the stores of a cluster.
pub(crate) struct Watermark {
    pub(crate) path: PathBuf,
    file: File,
    marks: PerNode<Option<Mark>>,
    /// The length in a file of the first version.
    pub(crate) old_length: u64,
    has_changed: bool,
}

impl Watermark {
    /// Opens or creates the watermark of the node in `folder`.
    pub(crate) fn open(me: NodeId, nodes: u32, folder: &Path) -> Result<Self, String> {
        // In the folder of a cluster, it also survives the replacement of the node's whole folder.
        let is_in_cluster =
            folder.ends_with(me.to_string()) && folder.with_file_name("addresses").exists();
        let path =
            if is_in_cluster { folder.with_file_name(name(me)) } else { folder.join(name(me)) };
        let cannot = |error| format!("cannot use {}: {error}", path.display());
        let mut file = OpenOptions::new()
            .read(true)
            .write(true)
            .create(true)
            .truncate(false)
            .open(&path)
            .map_err(cannot)?;
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes).map_err(cannot)?;
        let old_length = <[u8; 8]>::try_from(&bytes[..]).map(u64::from_le_bytes).ok();
        // A power failure can leave a new file without its contents.
        let has_marks = old_length.is_none() && bytes.iter().any(|&byte| byte != 0);
        let marks = if has_marks { read(&bytes) } else { Some(Vec::new()) };
        let mut marks = marks.ok_or_else(|| {
            format!(
                "{} is damaged, so the node cannot tell whether its store is complete. If nobody has replaced or restored \
                 the store, delete this watermark and start the node again. Otherwise: {}",
                path.display(),
                crate::disk::ADVICE
            )
        })?;
        marks.resize(marks.len().max(nodes as usize), None);
        Ok(Watermark {
            path,
            file,
            marks: PerNode(marks),
            old_length: old_length.unwrap_or(0),
            has_changed: false,
        })
    }

    pub(crate) fn of(&self, node: NodeId) -> Option<Mark> {
        self.marks[node]
    }

    pub(crate) fn set(&mut self, node: NodeId, mark: Mark) {
        self.has_changed |= self.marks[node].replace(mark) != Some(mark);
    }

    /// Writes the marks, if one has changed.
    pub(crate) fn save(&mut self) -> io::Result<()> {
        if std::mem::take(&mut self.has_changed) {
            self.file.rewind()?;
            self.file.write_all(&written(&self.marks.0))?;
        }
        Ok(())
    }
}

/// Returns the name of a node's watermark.
pub(crate) fn name(node: NodeId) -> String {
    format!("{node}.watermark")
}

fn written(marks: &[Option<Mark>]) -> Vec<u8> {
    let numbers = marks
        .iter()
        .map(|it| it.unwrap_or_default())
        .flat_map(|it| [it.store, it.start, it.length]);
    let mut bytes: Vec<_> = numbers.flat_map(u64::to_le_bytes).collect();
    bytes.extend(crc32fast::hash(&bytes).to_le_bytes());
    bytes
}

fn read(bytes: &[u8]) -> Option<Vec<Option<Mark>>> {
    let (marks, checksum) = bytes.split_last_chunk()?;
    let mark = |bytes: &[u8; BYTES_OF_A_MARK]| {
        let number = |at: usize| bytes[at..].first_chunk().copied().map_or(0, u64::from_le_bytes);
        Some(Mark { store: number(0), start: number(8), length: number(16) })
            .filter(|it| it.length > 0)
    };
    let is_whole = crc32fast::hash(marks) == u32::from_le_bytes(*checksum);
    is_whole.then(|| marks.as_chunks().0.iter().map(mark).collect())
}

#[test]
fn marks_are_read_back_and_any_flipped_bit_is_noticed() {
    let marks = [Some(Mark { store: 5, start: 7, length: 900 }), None];
    let bytes = written(&marks);
    assert_eq!(read(&bytes), Some(marks.to_vec()));
    for bit in 0..8 * bytes.len() {
        let mut damaged = bytes.clone();
        damaged[bit / 8] ^= 1 << (bit % 8);
        assert_eq!(read(&damaged), None, "{bit}");
    }
}
