//! Measures the disk space that a submission takes.

use super::limit::DISK;
use std::collections::BTreeSet;
use std::path::Path;
use std::{fs, io};

/// The least that a file or a folder counts, so that empty ones are limited too.
const BLOCK: u64 = 4096;
/// The ending that Linux adds to the path of a file that has no name any more.
const DELETED: &str = " (deleted)";

/// Returns the bytes in a folder, and in those of its deleted files that these processes still hold. A folder that cannot
/// be read may hide any amount.
pub(super) fn used(folder: &Path, processes: &[u32]) -> u64 {
    // Linux names the files of a process without symbolic links.
    let folder = &folder.canonicalize().unwrap_or_else(|_| folder.to_owned());
    let held = processes.iter().map(|id| held_by(Path::new(&format!("/proc/{id}")), folder));
    held.fold(size_of(folder), u64::saturating_add)
}

fn size_of(path: &Path) -> u64 {
    let measure = || -> io::Result<u64> {
        let metadata = path.symlink_metadata()?;
        if !metadata.is_dir() {
            return Ok(metadata.len().max(BLOCK));
        }
        let add = |sum: u64, entry: io::Result<fs::DirEntry>| {
            Ok(sum.saturating_add(size_of(&entry?.path())))
        };
        fs::read_dir(path)?.try_fold(BLOCK, add)
    };
    measure()
        .unwrap_or_else(|error| if error.kind() == io::ErrorKind::NotFound { 0 } else { u64::MAX })
}

/// Returns the bytes of the folder's deleted files that the process with this folder in `/proc` has opened or mapped.
fn held_by(process: &Path, folder: &Path) -> u64 {
    let folder = folder.to_string_lossy();
    let is_deleted = |text: &str| text.contains(&*folder) && text.ends_with(DELETED);
    let descriptors = fs::read_dir(process.join("fd")).into_iter().flatten().flatten();
    let open = descriptors.map(|entry| entry.path()).filter(|descriptor| {
        fs::read_link(descriptor).is_ok_and(|file| is_deleted(&file.to_string_lossy()))
    });
    let opened: u64 = open.flat_map(fs::metadata).map(|file| file.len()).sum();

    // The size of a file that is only mapped cannot be read, so it counts as the greatest possible.
    const INODE_COLUMN: usize = 4;
    let maps = fs::read(process.join("maps")).unwrap_or_default();
    let maps = String::from_utf8_lossy(&maps);
    let mapped = maps.lines().filter(|line| is_deleted(line));
    let files: BTreeSet<_> = mapped.map(|line| line.split_whitespace().nth(INODE_COLUMN)).collect();
    opened + DISK * files.len() as u64
}
