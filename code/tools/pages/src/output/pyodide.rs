//! Tells the pages where to find Pyodide, which runs Python in a browser and is too large for git.
//!
//! `cargo book` downloads it, and serves or publishes it itself. Stock mdBook must not wait for a download, so its site gets
//! the files only if they are here already. Otherwise, a page loads them from another site when a reader first needs them.

use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::{env, fs};

use anyhow::{Context as _, Result, ensure};
use front::project::Project;
use serde_json::json;
use snippets::run_buttons::FOLDER;
use stamp::sha256;

use crate::cache::Cache;
use crate::steps::{Files, python};

/// The version of Pyodide.
pub const PYODIDE: &str = "314.0.8";
/// The files of its npm package that a page needs, each with its size and its SHA-256.
pub const PYODIDE_FILES: [(&str, usize, &str); 5] = [
    ("pyodide.mjs", 17_758, "1bb8cc14f9405aaa7cd4e00c12edd0a8539de9cc026618d6ee5a9663f367dc70"),
    (
        "pyodide.asm.mjs",
        1_250_259,
        "22514b8be6980e28a02c8b1d6387ce8dfe666fc4edf8d547cff5dce29ff4d972",
    ),
    (
        "pyodide.asm.wasm",
        9_597_892,
        "e14d49ceca9b4a0e274ea918f3a898de2d3880b6e5573a6cfe1a2267ecc70329",
    ),
    (
        "python_stdlib.zip",
        2_545_550,
        "2bd3394a145bfbbe5bbc9d9d6ab9136abbb986c6fef6c142b3a2962227aa5c28",
    ),
    (
        "pyodide-lock.json",
        119_077,
        "5dc2fc119108bc148c7457dc86e7675b5c87e1cafd420b9c34c1eaef7b36c010",
    ),
];

/// The environment variable that chooses a [`Source`].
pub const VARIABLE: &str = "DISTSYS_PYODIDE";

/// The file in the site's folder `bundles` that `code/web/python/files.js` reads.
const MANIFEST: &str = "python/pyodide.json";

/// Where Pyodide comes from.
#[derive(Debug)]
pub enum Source {
    /// npm, or its [public mirror](public_mirror).
    Npm,
    /// The address of a folder on a web server.
    Mirror(String),
    /// A folder on this machine.
    Folder(PathBuf),
    /// The owner publishes without Pyodide.
    Nowhere,
}

impl Source {
    /// Interprets a value of [`VARIABLE`].
    pub fn of(setting: &OsStr) -> Self {
        match setting.to_str() {
            Some("") => Self::Npm,
            Some("none") => Self::Nowhere,
            Some(address) if address.starts_with("http://") || address.starts_with("https://") => {
                Self::Mirror(address.trim_end_matches('/').to_owned())
            }
            _ => Self::Folder(setting.into()),
        }
    }
}

/// Returns the value of [`VARIABLE`], which is empty if it is not set.
pub fn setting() -> OsString {
    env::var_os(VARIABLE).unwrap_or_default()
}

/// Returns the address of npm's package on a public CDN.
pub fn public_mirror() -> String {
    format!("https://cdn.jsdelivr.net/npm/pyodide@{PYODIDE}")
}

/// Returns the path of Pyodide's files in a site of `cargo book`.
pub fn pyodide_path() -> String {
    format!("python/pyodide-{PYODIDE}")
}

/// Returns the folder in which a download is kept.
pub fn download_folder(project: &Project) -> PathBuf {
    // npm's archive has its files in a folder of this name.
    project.target().join(format!("tools/pyodide-{PYODIDE}/package"))
}

/// Fails unless a folder has all of Pyodide's files, with the right hashes.
pub fn check_folder(folder: &Path) -> Result<()> {
    PYODIDE_FILES.iter().try_for_each(|(name, _, hash)| check_file(&folder.join(name), hash))
}

/// Fails unless a file has this SHA-256.
pub fn check_file(file: &Path, hash: &str) -> Result<()> {
    let bytes = fs::read(file).with_context(|| file.display().to_string())?;
    ensure!(sha256(bytes, hash.len()) == hash, "{} has the wrong hash", file.display());
    Ok(())
}

/// Adds the manifest to the files of the pages, and Pyodide itself if it is here. Only stock mdBook has a `source`.
pub(super) fn add(cache: &Cache<'_>, source: Option<&Source>, files: &mut Files) -> Result<()> {
    if !python::has_editor(files) {
        return Ok(());
    }
    let downloaded = download_folder(cache.project());
    let folder = match source {
        None => Some(pyodide_path()),
        Some(Source::Nowhere) => None,
        Some(Source::Folder(folder)) => Some(copy(cache, folder, files).with_context(|| {
            format!("{VARIABLE} names no folder with the files of npm's package pyodide@{PYODIDE}")
        })?),
        // A download may be missing, or may have been cut off.
        Some(Source::Npm) => {
            Some(copy(cache, &downloaded, files).unwrap_or_else(|_| public_mirror()))
        }
        Some(Source::Mirror(address)) => {
            Some(copy(cache, &downloaded, files).unwrap_or_else(|_| address.clone()))
        }
    };
    let manifest = json!({ "folder": folder, "files": PYODIDE_FILES });
    files.insert(MANIFEST.into(), manifest.to_string().into_bytes());
    Ok(())
}

/// Adds the files in a folder to those of the pages, and returns their path in the site.
fn copy(cache: &Cache<'_>, folder: &Path, files: &mut Files) -> Result<String> {
    let folder = std::path::absolute(folder)?;
    let paths = PYODIDE_FILES.map(|(name, ..)| folder.join(name).display().to_string());
    // SHA-256 would slow down every save, and the cache's own hash is ten times as fast.
    cache.get("Pyodide's hashes", &[&paths[0]], || {
        cache.depend_on(&paths);
        check_folder(&folder).map(|()| String::new())
    })?;
    for ((name, ..), path) in PYODIDE_FILES.iter().zip(&paths) {
        let bytes = fs::read(path).with_context(|| path.clone())?;
        files.insert(format!("{}/{name}", pyodide_path()), bytes);
    }
    Ok(format!("{FOLDER}/{}", pyodide_path()))
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;
    use serde_json::Value;

    use super::*;

    /// Returns the folder that the pages are told.
    fn told(project: &Project, setting: Option<&str>) -> Result<Value> {
        let mut files = Files::from([("python/raft.json".into(), Vec::new())]);
        let source = setting.map(|setting| Source::of(setting.as_ref()));
        add(&Cache::none(project), source.as_ref(), &mut files)?;
        assert_eq!(files.len(), 2, "only the manifest is added");
        Ok(serde_json::from_slice::<Value>(&files[MANIFEST])?["folder"].take())
    }

    #[test]
    fn without_a_sound_download_the_pages_of_stock_mdbook_get_an_address() {
        let fixture = Fixture::new(&[]);
        let project = fixture.project();
        assert_eq!(told(project, Some("")).unwrap(), public_mirror());
        let downloaded = download_folder(project);
        fs::create_dir_all(&downloaded).unwrap();
        for (name, size, _) in PYODIDE_FILES {
            fs::write(downloaded.join(name), vec![0; size]).unwrap();
        }
        assert_eq!(told(project, Some("")).unwrap(), public_mirror());
        assert_eq!(told(project, Some("https://example.org/p/")).unwrap(), "https://example.org/p");
        assert_eq!(told(project, Some("none")).unwrap(), Value::Null);
        assert_eq!(told(project, None).unwrap(), pyodide_path());
        let refusal = told(project, downloaded.to_str()).unwrap_err();
        assert!(format!("{refusal:#}").ends_with("has the wrong hash"), "{refusal:#}");
    }
}
