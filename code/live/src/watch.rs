//! Compiles the project again whenever its code changes, so that the page always shows the saved
//! code.

use loopback::Engine;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, SystemTime};
use std::{env, fs, thread};

/// Interval between two checks for changes.
const LOOK: Duration = Duration::from_millis(400);

/// Results of the builds so far.
#[derive(Default)]
pub(crate) struct Builds {
    done: AtomicU64,
    failed: AtomicBool,
}

impl Builds {
    /// Returns the number of successful builds, and whether the last build failed. The page asks
    /// for this regularly.
    pub(crate) fn as_json(&self) -> String {
        let (done, failed) = (self.done.load(Ordering::SeqCst), self.failed.load(Ordering::SeqCst));
        format!("{{\"builds\":{done},\"failed\":{failed}}}")
    }

    /// Watches the project in which cargo started this program. Returns at once if cargo did not
    /// start it.
    pub(crate) fn watch(&self, engine: &Engine) {
        let Some((cargo, project)) = project() else { return };
        let source = project.join("src");
        let program = format!("{}-live", env::var("CARGO_PKG_NAME").unwrap_or_default());
        let mut seen = stamps(&source);
        loop {
            thread::sleep(LOOK);
            let now = stamps(&source);
            if now == seen {
                continue;
            }
            seen = now;
            let mut build = Command::new(&cargo);
            build.args(["build", "--quiet", "--features", "live", "--bin", &program]);
            let built = build.current_dir(&project).status().is_ok_and(|status| status.success());
            self.failed.store(!built, Ordering::SeqCst);
            if built {
                println!("Your change is on the page.");
                engine.restart();
                self.done.fetch_add(1, Ordering::SeqCst);
            }
        }
    }
}

/// Returns the cargo that started this program, and the folder of its project.
pub(crate) fn project() -> Option<(PathBuf, PathBuf)> {
    Some((env::var_os("CARGO")?.into(), env::var_os("CARGO_MANIFEST_DIR")?.into()))
}

/// Returns the files below a folder, each with the time of its last change.
fn stamps(folder: &Path) -> Vec<(PathBuf, Option<SystemTime>)> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut stamps: Vec<_> = entries
        .flat_map(|entry| match entry.path() {
            path if path.is_dir() => stamps(&path),
            path => vec![(path, entry.metadata().and_then(|it| it.modified()).ok())],
        })
        .collect();
    stamps.sort();
    stamps
}
