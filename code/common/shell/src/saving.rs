//! Writes files so that an interruption or a full disk leaves the old contents whole.

use std::path::Path;
use std::{fs, io, process, thread};

/// The start of the name of a file that is still being written. Git ignores dot-files below `src/`.
const UNFINISHED: &str = ".unfinished-";

/// Gives a file new contents at once, and creates its folder if necessary.
///
/// The file keeps its permissions, and a symbolic link stays a link.
pub fn replace(file: &Path, contents: impl AsRef<[u8]>) -> io::Result<()> {
    let file = file.canonicalize().unwrap_or_else(|_| file.to_owned());
    fs::create_dir_all(file.with_file_name(""))?;
    // mdBook copies no file that ends in `.md`, so a leftover never reaches a site.
    let name = format!("{UNFINISHED}{}-{:?}.md", process::id(), thread::current().id());
    let unfinished = file.with_file_name(name);
    let write = || {
        fs::write(&unfinished, contents)?;
        if let Ok(old) = fs::metadata(&file) {
            fs::set_permissions(&unfinished, old.permissions())?;
        }
        fs::rename(&unfinished, &file)
    };
    write().inspect_err(|_| drop(fs::remove_file(&unfinished)))
}

/// Like [`replace`], but leaves a file alone that has these contents, so that no watcher wakes up.
pub fn update(file: &Path, contents: impl AsRef<[u8]>) -> io::Result<()> {
    if fs::read(file).is_ok_and(|old| old == contents.as_ref()) {
        return Ok(());
    }
    replace(file, contents)
}

/// Returns whether [`replace`] is writing this file, or was killed while it did.
pub fn is_unfinished(file: &Path) -> bool {
    file.file_name().is_some_and(|name| name.to_string_lossy().starts_with(UNFINISHED))
}

#[cfg(all(test, unix))]
mod tests {
    use std::os::unix::fs::{PermissionsExt as _, symlink};

    use super::*;

    #[test]
    fn a_file_is_replaced_behind_its_link_and_keeps_its_permissions() {
        let folder = std::env::temp_dir().join(format!("front-replace-{}", process::id()));
        let [file, link, earlier] = ["file", "link", "earlier"].map(|name| folder.join(name));
        replace(&file, "old").unwrap();
        fs::set_permissions(&file, fs::Permissions::from_mode(0o700)).unwrap();
        symlink(&file, &link).unwrap();
        fs::hard_link(&file, &earlier).unwrap();

        replace(&link, "new").unwrap();
        assert!(link.is_symlink());
        assert_eq!(fs::read(&file).unwrap(), b"new");
        assert_eq!(fs::metadata(&file).unwrap().permissions().mode() & 0o777, 0o700);
        assert_eq!(fs::read(&earlier).unwrap(), b"old", "the old bytes are never overwritten");

        fs::create_dir(folder.join("folder")).unwrap();
        assert!(replace(&folder.join("folder"), "new").is_err());
        assert!(!fs::read_dir(&folder).unwrap().any(|entry| is_unfinished(&entry.unwrap().path())));
        fs::remove_dir_all(folder).unwrap();
    }
}
