//! The files of one node: it opens them only if they are its own and complete, and only one process has them at a time.

use crate::disk::{ADVICE, Disk, Found, entries};
use crate::identity::{Lineage, Start};
use crate::log::say;
use crate::server::Options;
use crate::watermark::{self, Watermark};
use contract::layer::NodeId;
use std::fs::{File, TryLockError};
use std::io;
use std::path::Path;
use std::time::Duration;

/// The attempts to lock a folder, and the pause between them. A process that has just been killed may still hold the lock.
const LOCKING: (u32, Duration) = (20, Duration::from_millis(50));

/// The stable storage of a node that runs.
pub(crate) struct Store {
    me: NodeId,
    disk: Disk,
    pub(crate) lineage: Lineage,
    pub(crate) watermark: Watermark,
    _lock: File,
}

impl Store {
    /// Opens or creates the store for this start, and returns it with its entries.
    pub(crate) fn open(options: &Options, start: &Start) -> Result<(Self, Vec<Vec<u8>>), String> {
        let (me, path) = (options.me, options.folder.join("stable"));
        let lock = lock(&options.folder)?;
        let watermark = Watermark::open(me, options.addresses.len() as u32, &options.folder)?;
        let check = |found: &Found| {
            let lineage = Lineage::of(found)?;
            check_owner(&lineage, start, options).map_err(|whose| {
                format!(
                    "{whose}. First check the command, with its --node, --dir and --peers. {}",
                    advice(me)
                )
            })?;
            check_length(&lineage, &watermark, me)
                .map_err(|lost| format!("{lost}. {}", advice(me)))?;
            Ok(lineage)
        };
        let opened = Disk::open_if(&path, options.disk, check);
        let (disk, found, lineage) =
            opened.map_err(|error| format!("cannot use {}: {error}", path.display()))?;
        if found.torn > 0 {
            say(format_args!("{} bytes of an unfinished entry were cut off", found.torn));
        }
        Ok((Store { me, disk, lineage, watermark, _lock: lock }, found.entries))
    }

    /// Records a start.
    pub(crate) fn begin(&mut self, mut start: Start) -> Result<(), String> {
        start.began = start.began.or(self.lineage.last.as_ref().and_then(|it| it.began));
        let entry = start.entry()?;
        self.lineage.add(start);
        self.append(&entry)
            .and_then(|()| self.watermark.save())
            .map_err(|error| format!("cannot store on its disk: {error}"))
    }

    /// Writes an entry. The watermark has to be saved before the entry has any effect.
    pub(crate) fn append(&mut self, entry: &[u8]) -> io::Result<()> {
        self.disk.append(entry)?;
        self.lineage.mark.length = self.disk.end();
        self.watermark.set(self.me, self.lineage.mark);
        Ok(())
    }
}

/// Says what is safe to do about a node with the wrong store.
pub(crate) fn advice(me: NodeId) -> String {
    format!("If you still have the folder of {me} as that node left it, put it back. {ADVICE}")
}

/// Returns whether a node runs in this folder, unless it is of a release that took no lock.
pub(crate) fn is_in_use(folder: &Path) -> Option<bool> {
    let file = File::open(folder.join("lock")).ok()?;
    match file.try_lock() {
        Ok(()) => Some(false),
        Err(TryLockError::WouldBlock) => Some(true),
        Err(TryLockError::Error(_)) => None,
    }
}

/// Returns the last start that the store in this folder records.
pub(crate) fn last_start(folder: &Path) -> Option<Start> {
    let (found, _) = entries(&std::fs::read(folder.join("stable")).ok()?).ok()?;
    Lineage::of(&found).ok()?.last
}

fn lock(folder: &Path) -> Result<File, String> {
    let cannot = |error| format!("cannot lock {}: {error}", folder.display());
    let file = File::create(folder.join("lock")).map_err(cannot)?;
    for _ in 0..LOCKING.0 {
        match file.try_lock() {
            Ok(()) => return Ok(file),
            Err(TryLockError::WouldBlock) => std::thread::sleep(LOCKING.1),
            Err(TryLockError::Error(error)) => return Err(cannot(error)),
        }
    }
    Err(format!(
        "a node runs in {} already: stop it first, or give each node a --dir of its own",
        folder.display()
    ))
}

fn check_owner(lineage: &Lineage, start: &Start, options: &Options) -> Result<(), String> {
    if let Some(last) = &lineage.last {
        return start.follows(last);
    }
    // A store without names is known by the watermark beside it.
    let mut others = NodeId::all(options.addresses.len() as u32).filter(|&node| node != start.node);
    match others.find(|&node| {
        options.folder.join(watermark::name(node)).metadata().is_ok_and(|it| it.len() > 0)
    }) {
        Some(node) => Err(format!("it is in the folder of node {node}, and not of {}", start.node)),
        None => Ok(()),
    }
}

fn check_length(lineage: &Lineage, watermark: &Watermark, me: NodeId) -> Result<(), String> {
    let (whole, path) = (lineage.mark.length, watermark.path.display());
    match watermark.of(me) {
        Some(mark) if lineage.has_reached(mark) => Ok(()),
        Some(mark) if lineage.last.is_some() && mark.store != lineage.mark.store => Err(format!(
            "it is not the store that {me} has used, according to {path}. If you have replaced that file, put it back too"
        )),
        Some(mark) => Err(format!(
            "the file has lost entries: it had at least {} bytes according to {path}, and not all of these are there",
            mark.length
        )),
        None if watermark.old_length > 0 && whole == 0 => Err(format!(
            "the file has lost entries: it had at least {} bytes according to {path}, and has none",
            watermark.old_length
        )),
        None if watermark.old_length > whole => Err(format!(
            "either the file has lost entries, or the watermark {path} is damaged: {whole} bytes are intact, and the \
             watermark says {}. If the file was never that long, delete the watermark",
            watermark.old_length
        )),
        None => Ok(()),
    }
}
