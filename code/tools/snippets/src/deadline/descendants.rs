//! Ends all processes that a program has started. A process group would be simpler, but Ctrl-C would not reach it.

use std::fs;
use std::process::Command;

struct Process {
    id: u32,
    parent: u32,
}

/// Kills a process and its descendants. Failures are ignored, because some may just have ended.
pub(super) fn kill(id: u32) {
    if cfg!(windows) {
        let _ = Command::new("taskkill").args(["/T", "/F", "/PID", &id.to_string()]).output();
        return;
    }
    let all = if cfg!(target_os = "linux") { from_proc() } else { from_ps() };
    let (mut family, mut next) = (vec![id], 0);
    while let Some(&parent) = family.get(next) {
        family.extend(all.iter().filter(|it| it.parent == parent).map(|it| it.id));
        next += 1;
    }
    let ids = family.iter().map(u32::to_string);
    let _ = Command::new("sh").args(["-c", "kill -9 \"$@\"", "kill"]).args(ids).output();
}

/// Lists the processes of Linux, whose small containers have no `ps`.
fn from_proc() -> Vec<Process> {
    let read = |entry: fs::DirEntry| {
        let id = entry.file_name().to_str()?.parse().ok()?;
        let status = fs::read_to_string(entry.path().join("status")).ok()?;
        let parent = status.lines().find_map(|line| line.strip_prefix("PPid:"))?;
        Some(Process { id, parent: parent.trim().parse().ok()? })
    };
    fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(read).collect()
}

fn from_ps() -> Vec<Process> {
    let table = shell::output_of(Command::new("ps").args(["-A", "-o", "pid=", "-o", "ppid="]));
    let read = |line: &str| {
        let (id, parent) = line.trim().split_once(' ')?;
        Some(Process { id: id.parse().ok()?, parent: parent.trim().parse().ok()? })
    };
    table.unwrap_or_default().lines().filter_map(read).collect()
}
