//! Gets the pinned version of Pyodide, which is too large for git, when it is first needed.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, PoisonError};
use std::{env, fs};

use anyhow::{Context as _, Result, anyhow, ensure};
use front::project::Project;
use pages::python::{PYODIDE, PYODIDE_FILES, pyodide_path};
use sha2::{Digest as _, Sha256};

/// The environment variable that names a folder with the files, for machines without a network.
const VARIABLE: &str = "DISTSYS_PYODIDE";

/// Returns a folder whose files have the right hashes. The error says what to do.
pub(crate) fn folder(project: &Project) -> Result<PathBuf> {
    static ONE_AT_A_TIME: Mutex<()> = Mutex::new(());
    let _turn = ONE_AT_A_TIME.lock().unwrap_or_else(PoisonError::into_inner);
    let cache = project.target().join(format!("tools/pyodide-{PYODIDE}"));
    let found = match env::var_os(VARIABLE).filter(|it| !it.is_empty()) {
        Some(given) => checked(given.into()),
        None => checked(cache.join("package")).or_else(|_| download(&cache)),
    };
    found.map_err(|why| {
        anyhow!(
            "Python cannot be graded in the page without Pyodide ({why:#}). Try again with a network and with npm or \
             curl, or set {VARIABLE} to a folder with the files of npm's package pyodide@{PYODIDE}."
        )
    })
}

/// Copies Pyodide into a site. Only warns if there is none, because the rest of the site works without it.
pub fn add_to(project: &Project, site: &Path) -> Result<()> {
    let Ok(from) = folder(project).inspect_err(|why| eprintln!("warning: {why}")) else {
        return Ok(());
    };
    let to = site.join(pyodide_path());
    let copy = |(name, ..): (&str, _, _)| fs::copy(from.join(name), to.join(name)).map(drop);
    fs::create_dir_all(&to)
        .and_then(|()| PYODIDE_FILES.into_iter().try_for_each(copy))
        .with_context(|| to.display().to_string())
}

fn download(cache: &Path) -> Result<PathBuf> {
    eprintln!("Downloading Pyodide {PYODIDE}, which runs Python in the page …");
    fs::create_dir_all(cache.join("package")).with_context(|| cache.display().to_string())?;
    let run = |program: &str, arguments: &[&str]| {
        let output = Command::new(program).args(arguments).current_dir(cache).output();
        let output = output.with_context(|| format!("cannot start {program}"))?;
        let said = String::from_utf8_lossy(&output.stderr);
        ensure!(
            output.status.success(),
            "{program} failed: {}",
            said.lines().next().unwrap_or_default()
        );
        Ok(())
    };
    let by_npm = || {
        let npm = if cfg!(windows) { "npm.cmd" } else { "npm" };
        run(npm, &["pack", "--fetch-retries=0", &format!("pyodide@{PYODIDE}")])?;
        run("tar", &["-xzf", &format!("pyodide-{PYODIDE}.tgz")])?;
        checked(cache.join("package"))
    };
    let by_curl = || {
        for (name, ..) in PYODIDE_FILES {
            let address = format!("https://cdn.jsdelivr.net/npm/pyodide@{PYODIDE}/{name}");
            run(
                "curl",
                &["-fsSL", "--connect-timeout", "15", "-o", &format!("package/{name}"), &address],
            )?;
        }
        checked(cache.join("package"))
    };
    by_npm().or_else(|first| by_curl().map_err(|second| anyhow!("{first:#}; {second:#}")))
}

fn checked(folder: PathBuf) -> Result<PathBuf> {
    for (name, _, hash) in PYODIDE_FILES {
        let path = folder.join(name);
        let bytes = fs::read(&path).with_context(|| path.display().to_string())?;
        ensure!(
            format!("{:x}", Sha256::digest(bytes)) == hash,
            "{} has the wrong hash",
            path.display()
        );
    }
    Ok(folder)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_with_the_right_names_and_sizes_are_refused_if_their_content_differs() {
        let folder = tempfile::tempdir().unwrap();
        for (name, size, _) in PYODIDE_FILES {
            fs::write(folder.path().join(name), vec![0; size]).unwrap();
        }
        assert!(checked(folder.path().into()).unwrap_err().to_string().ends_with("wrong hash"));
    }
}
