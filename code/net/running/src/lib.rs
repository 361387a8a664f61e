//! Keeps running programs apart from the files that cargo rebuilds.
//!
//! Windows locks the file of a running program, so a build that replaces the file fails. Other systems allow the build,
//! but a program that starts itself again would then start a different program, or none. Every program that may outlast
//! a build therefore runs from a [`private`] copy, or calls [`step_aside`] if cargo has started it.

use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::time::{Duration, UNIX_EPOCH};
use std::{env, fs, io, process};

/// Returns a copy of a compiled program that no build touches. The copy lasts until this process ends, or asks for a
/// copy of a newer build.
pub fn private(program: &Path) -> Result<PathBuf, String> {
    static COPYING: Mutex<()> = Mutex::new(());
    let _alone = COPYING.lock();
    copy(program).map_err(|error| format!("cannot copy {}: {error}", program.display()))
}

fn copy(program: &Path) -> io::Result<PathBuf> {
    let name = program.file_name().unwrap_or_default();
    let built = fs::metadata(program)?.modified()?.duration_since(UNIX_EPOCH).unwrap_or_default();
    let builds = own_folder(program).join(name);
    let folder = builds.join(format!("{:x}", built.as_nanos()));
    let copy = folder.join(name);
    if copy.is_file() {
        return Ok(copy);
    }
    // Windows keeps the copies that still run.
    for older in entries(&builds) {
        let _ = fs::remove_dir_all(older);
    }
    fs::create_dir_all(&folder)?;
    // Cargo removes a program before it writes the new one, so a second link keeps the old one. Windows would lock the
    // file under both names.
    if !cfg!(unix) || fs::hard_link(program, &copy).is_err() {
        let unfinished = folder.join(".unfinished");
        fs::copy(program, &unfinished)?;
        fs::rename(unfinished, &copy)?;
    }
    Ok(copy)
}

/// Moves the file of this program out of cargo's way, and leaves a copy in its place. Windows allows a running program
/// to be moved. Afterwards, [`env::current_exe`] may return either path.
pub fn step_aside() {
    // If this fails, so does the next build on Windows, and cargo names the file.
    let _ = env::current_exe().and_then(|program| vacate(&program));
}

fn vacate(program: &Path) -> io::Result<()> {
    let (built, folder) = (fs::metadata(program)?, own_folder(program).join(".aside"));
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder)?;
    // The linker writes the program to `deps`, and cargo makes a hard link to it.
    let stem = program.file_stem().unwrap_or_default().to_string_lossy().replace('-', "_");
    let linked = entries(&program.with_file_name("deps")).filter(|file| {
        let is_same = |it: fs::Metadata| {
            (it.len(), it.modified().ok()) == (built.len(), built.modified().ok())
        };
        file.file_name().is_some_and(|name| name.to_string_lossy().starts_with(&stem))
            && fs::metadata(file).is_ok_and(is_same)
    });
    let names: Vec<_> = linked.chain([program.to_owned()]).collect();
    for (number, name) in names.iter().enumerate() {
        let copy = folder.join("copy");
        fs::copy(name, &copy)?;
        // Cargo compares times to decide whether the program is up to date.
        fs::File::options().write(true).open(&copy)?.set_modified(built.modified()?)?;
        fs::rename(name, folder.join(number.to_string()))?;
        fs::rename(copy, name)?;
    }
    Ok(())
}

/// Returns the folder for this process's copies, beside the program. Removes the folders of processes that have ended.
fn own_folder(program: &Path) -> PathBuf {
    let all = program.with_file_name(".running");
    for folder in entries(&all) {
        let owner = folder.file_name().and_then(|name| name.to_str()?.parse().ok());
        if owner.is_some_and(|owner| owner != process::id() && may_remove(&folder, owner)) {
            // A leftover copy does no harm.
            let _ = fs::remove_dir_all(folder);
        }
    }
    all.join(process::id().to_string())
}

fn may_remove(folder: &Path, owner: u32) -> bool {
    if cfg!(unix) {
        let probe = process::Command::new("sh").args(["-c", &format!("kill -0 {owner}")]).output();
        return probe.is_ok_and(|probe| !probe.status.success());
    }
    // Windows itself refuses to remove a running program, but a new copy may be about to start.
    let age = fs::metadata(folder).and_then(|it| it.modified()).map(|time| time.elapsed());
    matches!(age, Ok(Ok(age)) if age > Duration::from_secs(60))
}

fn entries(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn folder(name: &str) -> PathBuf {
        let folder = env::temp_dir().join(format!("running-{name}-{}", process::id()));
        fs::create_dir_all(folder.join("deps")).unwrap();
        folder
    }

    /// Replaces a program as cargo does.
    fn build(program: &Path, text: &str, second: u64) {
        let _ = fs::remove_file(program);
        fs::write(program, text).unwrap();
        let file = fs::File::options().write(true).open(program).unwrap();
        file.set_modified(UNIX_EPOCH + Duration::from_secs(second)).unwrap();
    }

    #[test]
    fn a_copy_outlives_its_program_until_a_newer_build_is_copied() {
        let root = folder("copy");
        let (tool, lab) = (root.join("tool"), root.join("lab"));
        build(&tool, "tool", 1);
        build(&lab, "old", 1);
        let (of_tool, old) = (private(&tool).unwrap(), private(&lab).unwrap());
        assert_eq!(private(&lab).unwrap(), old);
        build(&lab, "new", 2);
        assert_eq!(fs::read_to_string(&old).unwrap(), "old");
        let new = private(&lab).unwrap();
        assert_ne!(new, old, "the old copy may still run");
        assert_eq!(fs::read_to_string(new).unwrap(), "new");
        assert!(of_tool.exists() && !old.exists());
        fs::remove_dir_all(root).unwrap();
    }

    #[test]
    #[cfg(unix)]
    fn the_copies_of_another_process_stay_until_it_ends() {
        let root = folder("other");
        let program = root.join("tool");
        build(&program, "tool", 1);
        let mut server =
            process::Command::new("cat").stdin(process::Stdio::piped()).spawn().unwrap();
        let of_server = root.join(".running").join(server.id().to_string());
        fs::create_dir_all(&of_server).unwrap();
        private(&program).unwrap();
        assert!(of_server.exists(), "the server still runs");
        server.wait().unwrap();
        private(&program).unwrap();
        assert!(!of_server.exists());
        fs::remove_dir_all(root).unwrap();
    }

    #[test]
    fn a_program_that_steps_aside_leaves_both_of_its_names_to_cargo() {
        let root = folder("aside");
        let names = [root.join("deps/my_raft.exe"), root.join("my-raft.exe")];
        build(&names[0], "running", 1);
        fs::hard_link(&names[0], &names[1]).unwrap();
        let running = fs::File::open(&names[1]).unwrap();
        vacate(&names[1]).unwrap();
        for name in &names {
            assert_eq!(fs::read_to_string(name).unwrap(), "running");
            let built = fs::metadata(name).unwrap().modified().unwrap();
            assert_eq!(built, UNIX_EPOCH + Duration::from_secs(1));
            fs::write(name, "rebuilt").unwrap();
        }
        assert_eq!(io::read_to_string(running).unwrap(), "running");
        fs::remove_dir_all(root).unwrap();
    }
}
