//! A private copy of the tool for each command.
//!
//! Cargo replaces the tool whenever it compiles it differently, as it does for the tests. A server starts itself again
//! for every build and every Run button, so its file must stay. On Windows, cargo cannot replace a running program at
//! all.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process;

/// Copies a program into a subfolder of `folder` that belongs to this process, and returns the copy's path. Removes
/// the copies of processes that have ended.
pub(crate) fn private(program: &Path, folder: &Path) -> Result<PathBuf, String> {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let owner = entry.file_name().to_str().and_then(|name| name.parse().ok());
        if owner.is_some_and(|owner| owner == process::id() || may_remove(owner)) {
            // A leftover copy does no harm.
            let _ = fs::remove_dir_all(entry.path());
        }
    }
    let own = folder.join(process::id().to_string());
    let copy = own.join(program.file_name().unwrap_or_default());
    let copied = fs::create_dir_all(&own).and_then(|()| duplicate(program, &copy));
    copied.map_err(|error| format!("{}: {error}", copy.display()))?;
    // On Windows this program stays until the tool ends. It cannot be replaced meanwhile, but it can be moved, and cargo
    // then puts it back for the next command.
    if cfg!(windows)
        && let Ok(this) = std::env::current_exe()
        && this.parent() == program.parent()
    {
        let _ = fs::rename(this, own.join("waiting.exe"));
    }
    Ok(copy)
}

/// Cargo removes a program before it writes the new one, so a second link keeps the old one. Windows would lock the
/// file under both names.
fn duplicate(program: &Path, copy: &Path) -> io::Result<()> {
    if cfg!(unix) && fs::hard_link(program, copy).is_ok() {
        return Ok(());
    }
    fs::copy(program, copy).map(drop)
}

/// Returns whether the process has ended. Windows itself refuses to remove a running program.
fn may_remove(owner: u32) -> bool {
    let mut probe = process::Command::new("sh");
    probe.args(["-c", &format!("kill -0 {owner}")]);
    !cfg!(unix) || probe.output().is_ok_and(|probe| !probe.status.success())
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn a_copy_outlives_its_program_until_its_process_ends() {
        let root = std::env::temp_dir().join(format!("copies-{}", process::id()));
        let (program, folder) = (root.join("book"), root.join("running"));
        let mut server =
            process::Command::new("cat").stdin(process::Stdio::piped()).spawn().unwrap();
        let of_server = folder.join(server.id().to_string());
        fs::create_dir_all(&of_server).unwrap();
        fs::write(&program, "old").unwrap();

        let copy = private(&program, &folder).unwrap();
        fs::remove_file(&program).unwrap();
        fs::write(&program, "new").unwrap();
        assert_eq!(fs::read_to_string(copy).unwrap(), "old");
        assert!(of_server.exists(), "the server still runs");

        server.wait().unwrap();
        let copy = private(&program, &folder).unwrap();
        assert_eq!(fs::read_to_string(copy).unwrap(), "new");
        assert!(!of_server.exists());
        fs::remove_dir_all(root).unwrap();
    }
}
