//! Makes Cargo fetch the notebook with the git program, in the project and in its clones.
//!
//! Cargo's built-in git ignores `~/.ssh/config` and takes keys only from ssh-agent, so it fails on repositories that the
//! builder's git can read.

use crate::moved::saved_like;
use anyhow::{Context, Result};
use std::fs;
use std::path::Path;
use toml_edit::{DocumentMut, table, value};

const FILE: &str = ".cargo/config.toml";

/// The setting as an option of Cargo, for the time before it is saved.
pub(super) const FETCH_WITH_GIT: &str = "--config=net.git-fetch-with-cli=true";

/// Saves the setting in a project, unless the builder has chosen a value there.
pub(super) fn fetch_with_git(folder: &Path) -> Result<()> {
    add_setting(&folder.join(FILE)).with_context(|| format!("cannot update {FILE}"))
}

fn add_setting(file: &Path) -> Result<()> {
    let original = if file.exists() { fs::read_to_string(file)? } else { String::new() };
    let mut config: DocumentMut = original.parse()?;
    let net = config.entry("net").or_insert_with(table);
    let net = net.as_table_like_mut().context("`net` is not a table")?;
    net.entry("git-fetch-with-cli").or_insert(value(true));
    fs::create_dir_all(file.with_file_name(""))?;
    Ok(shell::replace(file, saved_like(&original, &config))?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_builder_s_settings_are_kept() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("config.toml");
        for (before, added) in [
            ("# Mine.\n[build]\njobs = 1\n", "\n[net]\ngit-fetch-with-cli = true\n"),
            ("[net]\r\nretry = 1\r\n", "git-fetch-with-cli = true\r\n"),
            ("net.git-fetch-with-cli = false\n", ""),
        ] {
            fs::write(&file, before).unwrap();
            add_setting(&file).unwrap();
            assert_eq!(fs::read_to_string(&file).unwrap(), format!("{before}{added}"));
        }
    }
}
