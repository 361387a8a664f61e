//! The folders that users name, and that messages name to them.

use anyhow::{Context, Result};
use front::project::clean;
use std::path::{Path, PathBuf};

/// Returns a folder as one word for a shell or PowerShell, in quotes if necessary.
pub fn quoted(folder: &Path) -> String {
    let text = folder.display().to_string();
    let is_plain = |c: char| c.is_alphanumeric() || "/\\:._-+@%,".contains(c);
    if text.chars().all(is_plain) {
        text
    } else if cfg!(windows) {
        format!("\"{text}\"")
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

/// Returns the absolute path of a folder, without `.` and `..`.
pub fn absolute(folder: &Path) -> Result<PathBuf> {
    let here = std::env::current_dir().context("cannot find the current folder")?;
    Ok(clean(&here.join(folder)))
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use std::process::Command;

    #[test]
    fn a_folder_is_one_word_to_a_shell() {
        for folder in ["../my-raft", "../my raft", "it's mine; $HOME"] {
            let command = format!("printf %s {}", quoted(Path::new(folder)));
            let output = Command::new("sh").args(["-c", &command]).output().unwrap();
            assert_eq!(String::from_utf8_lossy(&output.stdout), folder);
        }
    }
}
