//! Measures how long a program takes, without the time for which it waits for a processor. A limit on that is the same on
//! a busy machine as on an idle one.
//!
//! No verdict may depend on how busy the machine is, so every limit counts events or uses this time. The one limit in wall
//! time ends a grader's worker that does not answer (`grader/src/workers/pool.rs`).

use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

/// Linux counts processor time in hundredths of a second on every architecture that Rust supports well.
const TICK: Duration = Duration::from_millis(10);
/// Reading all of `/proc` is too slow to be done at every poll.
const LOOK_EVERY: Duration = Duration::from_millis(100);

/// The time that a process and its descendants have spent: their processor time, plus the time in which all of them slept.
/// Where there is no `/proc` to tell, it is wall time.
pub struct Stopwatch {
    process: u32,
    looked: Instant,
    asleep: Duration,
    computed: Duration,
}

/// What `/proc/ID/stat` says about a process or a thread.
struct Stat {
    id: u32,
    parent: u32,
    /// Whether it runs, or waits for a processor or a disk.
    is_awake: bool,
    /// Its processor time, with that of the children that it has waited for.
    ticks: u32,
}

impl Stopwatch {
    /// Begins to watch the process with this id.
    pub fn start(process: u32) -> Self {
        Stopwatch {
            process,
            looked: Instant::now(),
            asleep: Duration::ZERO,
            computed: Duration::ZERO,
        }
    }

    /// Returns the time so far. Sleep is sampled, so call this several times a second.
    pub fn spent(&mut self) -> Duration {
        let interval = self.looked.elapsed();
        if interval >= LOOK_EVERY {
            let family = family_of(self.process);
            let threads =
                |it: &Stat| stats_in(&Path::new("/proc").join(it.id.to_string()).join("task"));
            if !family.iter().flat_map(threads).any(|thread| thread.is_awake) {
                self.asleep += interval;
            }
            self.computed = self.computed.max(family.iter().map(|it| TICK * it.ticks).sum());
            self.looked = Instant::now();
        }
        self.computed + self.asleep
    }
}

fn family_of(process: u32) -> Vec<Stat> {
    let mut others = stats_in(Path::new("/proc"));
    let mut family: Vec<_> = others.extract_if(.., |it| it.id == process).collect();
    let mut next = 0;
    while let Some(parent) = family.get(next).map(|it| it.id) {
        family.extend(others.extract_if(.., |it| it.parent == parent));
        next += 1;
    }
    family
}

fn stats_in(folder: &Path) -> Vec<Stat> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let numbered = entries
        .filter(|it| it.file_name().to_str().is_some_and(|name| name.parse::<u32>().is_ok()));
    numbered.filter_map(|it| parse(&fs::read_to_string(it.path().join("stat")).ok()?)).collect()
}

/// Reads the fields 1, 3, 4 and 14 to 17 of `proc_pid_stat(5)`.
fn parse(stat: &str) -> Option<Stat> {
    // The name, in brackets, may contain spaces and brackets.
    let (head, tail) = stat.rsplit_once(')')?;
    let fields: Vec<_> = tail.split_whitespace().collect();
    let times = fields.get(11..15)?.iter().map(|it| it.parse::<u32>().ok());
    Some(Stat {
        id: head.split(' ').next()?.parse().ok()?,
        parent: fields[1].parse().ok()?,
        is_awake: matches!(fields[0], "R" | "D"),
        ticks: times.sum::<Option<u32>>()?,
    })
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;
    use std::process::Command;
    use std::thread::sleep;

    /// Watches a shell command until it has spent half a second.
    fn watched(script: &str) -> Stopwatch {
        let mut child = Command::new("sh").args(["-c", script]).spawn().expect("there is a shell");
        let mut stopwatch = Stopwatch::start(child.id());
        while stopwatch.spent() < 5 * LOOK_EVERY {
            sleep(TICK);
        }
        child.kill().and_then(|()| child.wait()).expect("it can be ended");
        stopwatch
    }

    #[test]
    fn a_loop_is_charged_its_processor_time_and_a_sleeper_its_sleep() {
        assert_eq!(watched("while :; do :; done").asleep, Duration::ZERO);
        assert!(watched("exec sleep 1000").computed < LOOK_EVERY);
    }

    #[test]
    fn a_name_may_look_like_fields() {
        let stat = parse("7 (a) R 1 (b) S 3 0 0 0 0 0 0 0 0 0 10 20 30 40 0").expect("it is valid");
        assert_eq!((stat.id, stat.parent, stat.is_awake, stat.ticks), (7, 3, false, 100));
    }
}
