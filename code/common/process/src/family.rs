//! A process with its descendants. A process group would be simpler, but Ctrl-C would not reach it.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::thread::sleep;
use std::time::Duration;

use sysinfo::{Pid, Process, ProcessRefreshKind, ProcessStatus, ProcessesToUpdate, Signal, System};

/// The number of attempts to kill all members, a millisecond apart.
const ROUNDS: usize = 2000;

/// The state of a family at one moment.
#[derive(Clone, Default)]
pub(crate) struct Measurement {
    /// The processor time since the start.
    pub(crate) computed: Duration,
    /// Whether a thread is known to be waiting for a processor or a disk, or using one.
    pub(crate) is_runnable: bool,
    pub(crate) memory: u64,
    pub(crate) processes: usize,
    pub(crate) computed_beyond_workers: Duration,
    pub(crate) beyond_workers: BTreeMap<u32, u64>,
}

pub(crate) struct Family {
    system: System,
    root: Pid,
    /// The process whose children are members too.
    guardian: Option<Pid>,
    /// The living members at the last look. They stay members if their parent ends.
    members: BTreeSet<Pid>,
    /// The processor time of each member, including those that have ended.
    milliseconds: BTreeMap<Pid, u64>,
    /// The same without the first process and its children.
    milliseconds_beyond_workers: BTreeMap<Pid, u64>,
}

impl Family {
    pub(crate) fn of(root: u32, system: System) -> Self {
        let root = Pid::from_u32(root);
        Self {
            system,
            root,
            guardian: None,
            members: [root].into(),
            milliseconds: BTreeMap::new(),
            milliseconds_beyond_workers: BTreeMap::new(),
        }
    }

    pub(crate) fn adopt_children_of(&mut self, guardian: u32) {
        self.guardian = Some(Pid::from_u32(guardian));
    }

    pub(crate) fn measure(&mut self) -> Measurement {
        let earlier = self.members.clone();
        self.find_members();
        let members = Vec::from_iter(self.members.iter().copied());
        let usage = ProcessRefreshKind::nothing().with_cpu().with_memory().with_tasks();
        self.system.refresh_processes_specifics(ProcessesToUpdate::Some(&members), true, usage);
        let mut memory = 0;
        let mut beyond_workers = BTreeMap::new();
        let mut threads = Vec::new();
        for process in members.iter().filter_map(|id| self.system.process(*id)) {
            self.milliseconds.insert(process.pid(), process.accumulated_cpu_time());
            memory += process.memory();
            if process.pid() != self.root && process.parent() != Some(self.root) {
                self.milliseconds_beyond_workers
                    .insert(process.pid(), process.accumulated_cpu_time());
                beyond_workers.insert(process.pid().as_u32(), process.memory());
            }
            // The processor time of short-lived children is never seen. So they do not keep a
            // family awake, or an endless row of them would cost nothing.
            if earlier.contains(&process.pid()) {
                threads.push(process.pid());
                threads.extend(process.tasks().into_iter().flatten());
            }
        }
        Measurement {
            computed: Duration::from_millis(self.milliseconds.values().sum()),
            // Other systems also report sleeping processes as running.
            is_runnable: cfg!(target_os = "linux") && self.has_runnable(&threads),
            memory,
            processes: members.len(),
            computed_beyond_workers: Duration::from_millis(
                self.milliseconds_beyond_workers.values().sum(),
            ),
            beyond_workers,
        }
    }

    fn has_runnable(&mut self, threads: &[Pid]) -> bool {
        let status = ProcessRefreshKind::nothing().without_tasks();
        self.system.refresh_processes_specifics(ProcessesToUpdate::Some(threads), true, status);
        let mut threads = threads.iter().filter_map(|id| self.system.process(*id));
        threads.any(|thread| {
            matches!(thread.status(), ProcessStatus::Run | ProcessStatus::UninterruptibleDiskSleep)
        })
    }

    pub(crate) fn kill(&mut self) {
        for _ in 0..ROUNDS {
            self.find_members();
            if self.members.is_empty() {
                return;
            }
            // All are stopped first, so that none forks meanwhile, or reports the end of another.
            for signal in [Signal::Stop, Signal::Kill] {
                for process in self.members.iter().filter_map(|id| self.system.process(*id)) {
                    process.kill_with(signal);
                }
            }
            sleep(Duration::from_millis(1));
        }
    }

    fn find_members(&mut self) {
        let parents = ProcessRefreshKind::nothing().without_tasks();
        self.system.refresh_processes_specifics(ProcessesToUpdate::All, true, parents);
        let mut children = BTreeMap::<_, Vec<_>>::new();
        for process in self.system.processes().values() {
            children.entry(process.parent()).or_default().push(process);
        }
        let known = self.members.iter().chain(&self.guardian);
        let mut pending: Vec<_> = known.filter_map(|id| self.system.process(*id)).collect();
        let mut members = BTreeSet::new();
        while let Some(process) = pending.pop() {
            if is_alive(process) && Some(process.pid()) != self.guardian {
                members.insert(process.pid());
            }
            let own = children.remove(&Some(process.pid())).into_iter().flatten();
            // On Windows, an orphan keeps its parent's ID, which a later process may get.
            pending.extend(own.filter(|child| child.start_time() >= process.start_time()));
        }
        self.members = members;
    }
}

fn is_alive(process: &Process) -> bool {
    // Linux also calls a process a zombie if only its first thread has ended.
    let threads =
        || fs::read_dir(format!("/proc/{}/task", process.pid())).map_or(0, Iterator::count);
    !matches!(process.status(), ProcessStatus::Zombie | ProcessStatus::Dead) || threads() > 1
}
