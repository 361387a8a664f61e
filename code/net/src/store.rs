//! The files of one node: it opens them only if they are its own and complete, and only one process has them at a time.

use crate::disk::{ADVICE, Disk, DiskOptions, Found, entries};
use crate::identity::{Lineage, Start};
use crate::log::say;
use crate::watermark::{self, Watermark};
use crate::wire::encode;
use contract::layer::NodeId;
use serde::Serialize;
use std::fs::{File, TryLockError};
use std::io;
use std::path::Path;
use std::time::Duration;

/// The attempts to lock a folder, and the pause between them. A process that has just been killed may still hold the lock.
const LOCKING: (u32, Duration) = (20, Duration::from_millis(50));

/// What the operator expects of a node's folder.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Intent {
    /// It has no store, because the node has never run.
    Create,
    /// It has a store that this very program has written.
    #[default]
    Continue,
    /// It has a store of another program, whose entries mean the same to this one.
    Upgrade,
}

/// The place of a store, and the way to open it.
pub(crate) struct Place<'a> {
    pub(crate) folder: &'a Path,
    /// The number of nodes in its cluster.
    pub(crate) nodes: u32,
    pub(crate) disk: DiskOptions,
    pub(crate) intent: Intent,
}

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
    pub(crate) fn open(place: &Place, start: &Start) -> Result<(Self, Vec<Vec<u8>>), String> {
        let (me, path) = (start.node, place.folder.join("stable"));
        let lock = lock(place.folder)?;
        let watermark = Watermark::open(me, place.nodes, place.folder)?;
        let check = |found: &Found| {
            let lineage = Lineage::of(found)?;
            check_owner(&lineage, start, place).map_err(|whose| {
                format!(
                    "{whose}. First check the command, with its --node, --dir and --peers. {}",
                    advice(me)
                )
            })?;
            check_length(&lineage, &watermark, me)
                .map_err(|lost| format!("{lost}. {}", advice(me)))?;
            check_intent(place.intent, found, &lineage, start)?;
            Ok(lineage)
        };
        let opened = Disk::open_if(&path, place.disk, check);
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

    /// Writes the changes of some events as one entry. Their effects may leave the node afterwards.
    pub(crate) fn write<C: Serialize>(&mut self, changes: &[Vec<C>]) -> Result<(), String> {
        let stored = if changes.is_empty() { Ok(()) } else { self.append(&encode(&changes)?) };
        stored.and_then(|()| self.watermark.save()).map_err(|error| {
            format!("cannot store on its disk: {error}; the node stops, because it can no longer keep its guarantees")
        })
    }

    /// Writes an entry. The watermark has to be saved before the entry has any effect.
    fn append(&mut self, entry: &[u8]) -> io::Result<()> {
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

/// Returns whether a node has ever started in this folder. A damaged store counts as well.
pub(crate) fn exists(folder: &Path) -> bool {
    let has_entries = |bytes: Vec<u8>| !entries(&bytes).is_ok_and(|(it, _)| it.entries.is_empty());
    std::fs::read(folder.join("stable")).is_ok_and(has_entries)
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

fn check_owner(lineage: &Lineage, start: &Start, place: &Place) -> Result<(), String> {
    if let Some(last) = &lineage.last {
        return start.follows(last);
    }
    // A store without names is known by the watermark beside it.
    let mut others = NodeId::all(place.nodes).filter(|&node| node != start.node);
    match others.find(|&node| {
        place.folder.join(watermark::name(node)).metadata().is_ok_and(|it| it.len() > 0)
    }) {
        Some(node) => Err(format!("it is in the folder of node {node}, and not of {}", start.node)),
        None => Ok(()),
    }
}

fn check_intent(
    intent: Intent,
    found: &Found,
    lineage: &Lineage,
    start: &Start,
) -> Result<(), String> {
    let (me, written_by) = (start.node, lineage.last.as_ref().and_then(|last| last.program));
    match (intent, found.entries.is_empty()) {
        (Intent::Create, true) | (Intent::Upgrade, false) => Ok(()),
        // A command that always has --new would protect nothing.
        (Intent::Create, false) => Err(format!("{me} has run here before: start it without --new")),
        (_, true) => Err(format!(
            "there is no store. If {me} has never run in this cluster, start it once with --new. Otherwise its store is lost. {}",
            advice(me)
        )),
        _ if written_by.is_none() || written_by == start.program => Ok(()),
        _ => Err("another build of this program has written it, and this one may give the stored commands other results. \
             If you have changed the commands, their effects or the stored types, choose a new --dir. If not, as after a \
             change of other code or of the notebook's version, start once with --upgrade"
            .into()),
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
