//! Builds a site beside its folder and then renames it, so that the folder always has a whole site or
//! none.

use std::fs::{self, File, TryLockError};
use std::io;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};

/// The right to change a site. It ends when this is dropped, or when the process ends in any way.
pub(crate) struct Turn {
    site: PathBuf,
    _lock: File,
}

impl Turn {
    /// Waits until no other command changes this site.
    pub(crate) fn wait_for(site: &Path) -> Result<Self> {
        let path = site.with_extension("lock");
        let lock = || {
            fs::create_dir_all(path.with_file_name(""))?;
            let file = File::create(&path)?;
            match file.try_lock() {
                Err(TryLockError::WouldBlock) => {
                    eprintln!("Waiting for another command that builds {} …", site.display());
                    file.lock()?;
                }
                other => other?,
            }
            io::Result::Ok(file)
        };
        let lock = lock().with_context(|| format!("cannot lock {}", path.display()))?;
        Ok(Self { site: site.into(), _lock: lock })
    }

    /// Lets `build` fill another folder, which then takes the place of the site.
    pub(crate) fn replace<T>(&self, build: impl FnOnce(&Path) -> Result<T>) -> Result<T> {
        let [new, old] = ["unfinished", "replaced"].map(|ending| self.site.with_extension(ending));
        let failed = || format!("cannot replace {}", self.site.display());
        // An interrupted build may have left them.
        remove(&new).and_then(|()| remove(&old)).with_context(failed)?;
        let built = build(&new).inspect_err(|_| {
            if self.site.exists() {
                eprintln!("note: {} still has the earlier site", self.site.display());
            }
        })?;
        if self.site.exists() {
            fs::rename(&self.site, &old).with_context(failed)?;
        }
        fs::rename(&new, &self.site).and_then(|()| remove(&old)).with_context(failed)?;
        Ok(built)
    }
}

fn remove(folder: &Path) -> io::Result<()> {
    if folder.exists() { fs::remove_dir_all(folder) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use std::thread;

    use anyhow::anyhow;
    use shell::replace;

    use super::*;

    #[test]
    fn a_site_changes_only_when_its_build_is_complete() {
        let folder = tempfile::tempdir().unwrap();
        let site = folder.path().join("book");
        let turn = Turn::wait_for(&site).unwrap();
        let build = |page: &str, result: Result<()>| {
            let _ = turn.replace(|new| {
                replace(&new.join(page), "")?;
                assert!(!site.join(page).exists());
                result
            });
            ["a", "b", "c"].map(|page| site.join(page).exists())
        };
        assert_eq!(build("a", Ok(())), [true, false, false]);
        assert_eq!(build("b", Err(anyhow!("broken"))), [true, false, false]);
        assert_eq!(build("c", Ok(())), [false, false, true]);
    }

    #[test]
    fn builds_that_start_together_take_turns() {
        let folder = tempfile::tempdir().unwrap();
        let site = &folder.path().join("book");
        let build = |name: usize| {
            let turn = Turn::wait_for(site).unwrap();
            let write = |new: &Path, page| replace(&new.join(format!("{name}-{page}")), "");
            turn.replace(|new| Ok((0..200).try_for_each(|page| write(new, page))?)).unwrap();
            assert_eq!(fs::read_dir(site).unwrap().count(), 200);
        };
        thread::scope(|scope| (0..8).for_each(|name| drop(scope.spawn(move || build(name)))));
    }
}
