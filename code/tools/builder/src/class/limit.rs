//! The limits of a submission and of its compiler. The note on a stopped submission names its
//! limit.

use super::{disk, marks};
use process::Usage;
use std::fs::File;
use std::io::{self, Seek as _, SeekFrom};
use std::path::Path;
use std::thread::available_parallelism;
use std::time::{Duration, Instant};

const MB: u64 = 1 << 20;
const GB: u64 = 1 << 30;

/// The memory of one process with a submission's code, as in a student's own project in Rust.
pub(super) const MEMORY_OF_A_PROCESS: u64 = GB;
/// The files that a submission may add to its folder.
pub(super) const DISK: u64 = 100 * MB;
/// The processes that a submission may have besides the one that the grader starts for each core.
const MORE_PROCESSES: usize = 32;
const MEMORY_OF_THE_COMPILER: u64 = 4 * GB;
const DISK_OF_THE_COMPILER: u64 = GB;
const REPORT: u64 = MB;

/// A submission and its grader together get this multiple of the submission's time. Every event crosses between their
/// processes, and that must cost no mark.
const TIME_WITH_THE_GRADER: u32 = 5;
/// A program may always sleep this long, for instance while it waits for a slow disk.
const PATIENCE: Duration = Duration::from_secs(30);
/// The time between two measurements of a folder.
const INTERVAL: Duration = Duration::from_millis(100);

#[derive(Clone, Copy)]
pub(super) enum Limit {
    Time,
    Memory,
    Disk,
    Processes,
    Report,
}

impl Limit {
    /// Returns the line of the marks for a grading that has met this limit.
    pub(super) fn line(self) -> String {
        let what = match self {
            Limit::Time => {
                return format!("{} stopped at the time limit: see --timeout", marks::STOPPED);
            }
            Limit::Memory => format!(
                "memory, which is {} GB for a process, {} GB for all, and {} GB for the compiler",
                MEMORY_OF_A_PROCESS / GB,
                memory_of_all_processes() / GB,
                MEMORY_OF_THE_COMPILER / GB
            ),
            Limit::Disk => format!(
                "disk space, which is {} MB, and {} GB for the compiler",
                DISK / MB,
                DISK_OF_THE_COMPILER / GB
            ),
            Limit::Processes => format!("processes, which is {}", most_processes()),
            Limit::Report => format!("the report's size, which is {} MB", REPORT / MB),
        };
        format!("{} stopped at the limit on {what}: grade it by hand", marks::LIMIT)
    }
}

fn cores() -> usize {
    available_parallelism().map_or(1, usize::from)
}

fn most_processes() -> usize {
    cores() + MORE_PROCESSES
}

fn memory_of_all_processes() -> u64 {
    MEMORY_OF_A_PROCESS * (cores() as u64 + 1)
}

/// Compares what a program uses with its limits.
pub(super) struct Watch<'a> {
    /// Whether the program is a grader, whose own memory and processes do not count.
    is_grader: bool,
    folder: &'a Path,
    pub(super) report: &'a File,
    time: &'a dyn Fn() -> Duration,
    /// The greatest size of the folder.
    room: u64,
    measured: Instant,
}

impl<'a> Watch<'a> {
    pub(super) fn of_submission(
        folder: &'a Path,
        report: &'a File,
        time: &'a dyn Fn() -> Duration,
    ) -> Self {
        let room = disk::used(folder, &[]).saturating_add(DISK);
        Watch { is_grader: true, folder, report, time, room, measured: Instant::now() }
    }

    pub(super) fn of_compiler(
        folder: &'a Path,
        report: &'a File,
        time: &'a dyn Fn() -> Duration,
    ) -> Self {
        let room = disk::used(folder, &[]).saturating_add(DISK_OF_THE_COMPILER);
        Watch { is_grader: false, folder, report, time, room, measured: Instant::now() }
    }

    pub(super) fn exceeded(&mut self, usage: &Usage) -> io::Result<Option<Limit>> {
        let (time, own) = ((self.time)(), &usage.beyond_workers);
        let computed = if self.is_grader {
            usage.computed_beyond_workers.max(usage.computed / TIME_WITH_THE_GRADER)
        } else {
            usage.computed
        };
        if computed > time || usage.asleep > time.max(PATIENCE) {
            return Ok(Some(Limit::Time));
        } else if self.report.metadata()?.len() > REPORT {
            return Ok(Some(Limit::Report));
        } else if self.measured.elapsed() < INTERVAL {
            return Ok(None);
        }
        let has_too_much_memory = if self.is_grader {
            own.values().sum::<u64>() > memory_of_all_processes()
        } else {
            usage.memory > MEMORY_OF_THE_COMPILER
        };
        let limit = if own.len() > most_processes() {
            Some(Limit::Processes)
        } else if has_too_much_memory {
            Some(Limit::Memory)
        } else {
            self.exceeded_on_disk(&Vec::from_iter(own.keys().copied()))
        };
        self.measured = Instant::now();
        Ok(limit)
    }

    /// Measures the folder, with the deleted files that these processes still hold.
    pub(super) fn exceeded_on_disk(&self, processes: &[u32]) -> Option<Limit> {
        (disk::used(self.folder, processes) > self.room).then_some(Limit::Disk)
    }
}

/// Cuts off the part of a report that exceeds its limit.
pub(super) fn shorten(mut report: &File) -> io::Result<()> {
    if report.metadata()?.len() > REPORT {
        report.set_len(REPORT)?;
        report.seek(SeekFrom::End(0))?;
    }
    Ok(())
}
