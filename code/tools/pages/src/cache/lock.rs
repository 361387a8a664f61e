//! Lets one build at a time do a piece of work. `File::lock` is newer than the oldest Rust that the notebook supports.

use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, process, thread};

/// The pause between two attempts.
const PAUSE: Duration = Duration::from_millis(50);

/// A file with the number of the process that holds the lock.
pub(crate) struct Lock(PathBuf);

impl Lock {
    /// Waits until the lock is free. A holder that was killed loses it, at the latest after the `longest` time.
    pub(crate) fn take(file: &Path, longest: Duration) -> io::Result<Self> {
        loop {
            match fs::File::create_new(file) {
                Ok(mut new) => return write!(new, "{}", process::id()).map(|()| Self(file.into())),
                Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
                Err(error) => return Err(error),
            }
            let holder = fs::read_to_string(file).ok().and_then(|text| text.parse().ok());
            let taken = fs::metadata(file).and_then(|file| file.modified());
            let is_old = taken.is_ok_and(|time| time.elapsed().is_ok_and(|age| age > longest));
            if is_old || holder.is_some_and(has_ended) {
                // Another build may have been quicker.
                let _ = fs::remove_file(file);
            }
            thread::sleep(PAUSE);
        }
    }
}

impl Drop for Lock {
    fn drop(&mut self) {
        // If the file stays, the next build finds that its process has ended.
        let _ = fs::remove_file(&self.0);
    }
}

/// Returns whether a process is known to have ended. Only Unix tells.
pub(crate) fn has_ended(process: u32) -> bool {
    let probe = || process::Command::new("sh").args(["-c", &format!("kill -0 {process}")]).output();
    cfg!(unix) && probe().is_ok_and(|probe| !probe.status.success())
}
