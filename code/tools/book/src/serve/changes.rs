//! Sleeps until the operating system reports a change of the notebook's files.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, channel};
use std::thread::sleep;
use std::time::Duration;

use loopback::Snapshot;
use notify::{Config, Event, EventKindMask, PathOp, RecommendedWatcher, Watcher as _};
use walkdir::WalkDir;

/// The time after which the files are scanned without any report.
const PATIENCE: Duration = Duration::from_secs(10);
/// The time for an editor to write a file that it has emptied.
const SAVING: Duration = Duration::from_millis(25);

/// A watch on the folders of a snapshot. A report only causes a scan, so a needless one does no
/// harm.
pub(super) struct Changes {
    /// There is none if the reports cannot be relied on, as for a network drive, or for a drive of
    /// Windows under WSL. The files are then polled.
    watcher: Option<RecommendedWatcher>,
    reports: Receiver<notify::Result<Event>>,
    patience: Duration,
}

impl Changes {
    pub(super) fn new() -> Self {
        let (sender, reports) = channel();
        // The scans must not be reported themselves.
        let config = Config::default().with_event_kinds(EventKindMask::CORE);
        let watcher = RecommendedWatcher::new(sender, config).ok();
        Self { watcher, reports, patience: PATIENCE }
    }

    /// Waits until the files differ from those that were `built`, and returns their new state.
    pub(super) fn after(&mut self, built: &Snapshot) -> Snapshot {
        let mut is_reported = true;
        while let Some(watcher) = &mut self.watcher {
            // The scan covers all that these reports are about.
            let has_late_report = self.reports.try_iter().count() > 0;
            watch_folders(watcher, built.roots());
            let now = built.again();
            if now != *built {
                if !is_reported && !has_late_report && self.reports.recv_timeout(SAVING).is_err() {
                    self.watcher = None;
                }
                return now;
            }
            is_reported = self.reports.recv_timeout(self.patience).is_ok();
            sleep(SAVING);
        }
        built.after_change()
    }
}

/// Watches each folder by itself, because a recursive watch would include the build results.
fn watch_folders(watcher: &mut RecommendedWatcher, roots: &[PathBuf]) {
    let watched = watched_by(watcher);
    let folders = roots.iter().flat_map(|root| folders_of(root));
    let new = folders.filter(|folder| !watched.contains(folder));
    // A change in a folder that cannot be watched turns the server to polling.
    let _ = watcher.update_paths(new.map(PathOp::watch_non_recursive).collect());
}

fn watched_by(watcher: &RecommendedWatcher) -> BTreeSet<PathBuf> {
    watcher.watched_paths().unwrap_or_default().into_iter().map(|watched| watched.path).collect()
}

/// Returns the folders in which a change can concern this file or folder.
fn folders_of(root: &Path) -> impl Iterator<Item = PathBuf> {
    let all = WalkDir::new(root).follow_links(true).into_iter();
    let listed =
        all.filter_entry(|entry| entry.file_type().is_dir() && shell::is_listed(entry.file_name()));
    let above = root.parent().filter(|folder| folder.is_dir()).map(Path::to_owned);
    listed.flatten().map(walkdir::DirEntry::into_path).chain(above)
}

#[cfg(test)]
mod tests {
    use std::{fs, thread};

    use super::*;

    #[test]
    fn a_save_in_a_new_folder_is_reported_and_build_results_are_not_watched() {
        let root = tempfile::tempdir().unwrap();
        let src = root.path().join("src");
        fs::create_dir_all(src.join("target")).unwrap();
        let mut seen = Snapshot::of(vec![src.clone()]);
        // Only a report can end this wait.
        let mut changes = Changes { patience: Duration::MAX, ..Changes::new() };
        for page in ["a.md", "new/b.md", "new/deeper/c.md"].map(|name| src.join(name)) {
            let saved = page.clone();
            thread::spawn(move || {
                sleep(4 * SAVING);
                fs::create_dir_all(saved.with_file_name("")).unwrap();
                sleep(4 * SAVING);
                fs::write(saved, "").unwrap();
            });
            seen = changes.after(&seen);
            assert!(seen.paths().any(|path| path == page));
        }
        assert!(!watched_by(&changes.watcher.unwrap()).contains(&src.join("target")));
    }

    #[test]
    fn a_change_without_a_report_turns_to_polling() {
        let root = tempfile::tempdir().unwrap();
        let src = root.path().join("src");
        fs::create_dir(&src).unwrap();
        let seen = Snapshot::of(vec![src.clone()]);
        let (_silent, reports) = channel();
        let mut changes = Changes { reports, patience: SAVING, ..Changes::new() };
        // A change before the first scan needs no report, so the files go on changing.
        let mut now = seen;
        for number in 0..1_000 {
            let page = src.join(format!("{number}.md"));
            thread::spawn(move || {
                sleep(SAVING);
                fs::write(page, "").unwrap();
            });
            now = changes.after(&now);
            if changes.watcher.is_none() {
                return;
            }
        }
        panic!("the files are not polled");
    }
}
