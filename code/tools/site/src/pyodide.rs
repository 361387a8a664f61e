//! Gets the pinned version of Pyodide, which is too large for git, when it is first needed.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;
use std::{fs, thread};

use anyhow::{Context as _, Result, anyhow, bail, ensure};
use front::project::Project;
use pages::output::pyodide::{
    PYODIDE, PYODIDE_FILES, Source, VARIABLE, check_file, check_folder, download_folder,
    public_mirror, pyodide_path, setting,
};

/// The pauses before the second and the third attempt at a download.
const PAUSES: [Duration; 2] = [Duration::from_secs(1), Duration::from_secs(4)];

/// Returns a folder whose files have the right hashes. The error says what to do.
pub fn folder(project: &Project) -> Result<PathBuf> {
    get(project, Source::of(&setting()))
}

/// Copies Pyodide into a site. Fails if there is none, unless the owner has chosen to do without.
pub fn add_to(project: &Project, site: &Path) -> Result<()> {
    add(project, &setting(), site)
}

fn add(project: &Project, setting: &OsStr, site: &Path) -> Result<()> {
    let from = match Source::of(setting) {
        Source::Nowhere => return Ok(()),
        source => get(project, source)?,
    };
    let to = site.join(pyodide_path());
    let copy = |(name, ..): (&str, _, _)| fs::copy(from.join(name), to.join(name)).map(drop);
    fs::create_dir_all(&to)
        .and_then(|()| PYODIDE_FILES.into_iter().try_for_each(copy))
        .with_context(|| to.display().to_string())
}

fn get(project: &Project, source: Source) -> Result<PathBuf> {
    static ONE_AT_A_TIME: Mutex<()> = Mutex::new(());
    let _turn = ONE_AT_A_TIME.lock().unwrap_or_else(PoisonError::into_inner);
    let cache = download_folder(project);
    let found = match source {
        Source::Nowhere => bail!("Python is not graded in the page, because {VARIABLE} is `none`."),
        Source::Folder(folder) => checked(folder),
        _ if checked(cache.clone()).is_ok() => Ok(cache),
        Source::Mirror(address) => download(&cache, &PAUSES, || by_curl(&address, &cache)),
        Source::Npm => download(&cache, &PAUSES, || {
            by_npm(&cache).or_else(|first| {
                by_curl(&public_mirror(), &cache).map_err(|second| anyhow!("{first:#}; {second:#}"))
            })
        }),
    };
    found.map_err(|why| {
        anyhow!(
            "Python cannot be graded in the page without Pyodide ({why:#}). Try again with a network and with npm or \
             curl, or set {VARIABLE} to a folder with the files of npm's package pyodide@{PYODIDE}, or to `none` to do \
             without."
        )
    })
}

/// Makes an attempt to fill `folder`, and another after each of the pauses if it has failed.
fn download<T>(folder: &Path, pauses: &[Duration], attempt: impl Fn() -> Result<T>) -> Result<T> {
    eprintln!("Downloading Pyodide {PYODIDE}, which runs Python in the page …");
    fs::create_dir_all(folder).with_context(|| folder.display().to_string())?;
    for pause in pauses {
        match attempt() {
            Ok(done) => return Ok(done),
            Err(why) => eprintln!("The download has failed, and is tried again: {why:#}"),
        }
        thread::sleep(*pause);
    }
    attempt()
}

fn by_npm(folder: &Path) -> Result<PathBuf> {
    let npm = if cfg!(windows) { "npm.cmd" } else { "npm" };
    let above = folder.with_file_name("");
    run(&above, npm, &["pack", "--fetch-retries=0", &format!("pyodide@{PYODIDE}")])?;
    run(&above, "tar", &["-xzf", &format!("pyodide-{PYODIDE}.tgz")])?;
    checked(folder.into())
}

fn by_curl(address: &str, folder: &Path) -> Result<PathBuf> {
    PYODIDE_FILES.iter().try_for_each(|(name, _, hash)| fetch(address, folder, name, hash))?;
    Ok(folder.into())
}

/// Downloads a file, unless an earlier attempt has.
fn fetch(address: &str, folder: &Path, name: &str, hash: &str) -> Result<()> {
    if check_file(&folder.join(name), hash).is_ok() {
        return Ok(());
    }
    // `--speed-time` ends a download that has stalled.
    let options = ["-fsSL", "--connect-timeout", "15", "--speed-time", "30", "-o", name];
    let address = format!("{address}/{name}");
    run(folder, "curl", &[&options[..], &[&address]].concat()).with_context(|| address.clone())?;
    check_file(&folder.join(name), hash).map_err(|_| anyhow!("{address} has the wrong hash"))
}

fn run(folder: &Path, program: &str, arguments: &[&str]) -> Result<()> {
    let output = Command::new(program).args(arguments).current_dir(folder).output();
    let output = output.with_context(|| format!("cannot start {program}"))?;
    let said = String::from_utf8_lossy(&output.stderr);
    ensure!(
        output.status.success(),
        "{program} failed: {}",
        said.lines().next().unwrap_or_default()
    );
    Ok(())
}

fn checked(folder: PathBuf) -> Result<PathBuf> {
    check_folder(&folder).map(|()| folder)
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead as _, BufReader, Write as _};
    use std::net::TcpListener;

    use notes::fixture::Fixture;

    use super::*;

    #[test]
    fn files_with_the_right_names_and_sizes_are_refused_if_their_content_differs() {
        let folder = tempfile::tempdir().unwrap();
        for (name, size, _) in PYODIDE_FILES {
            fs::write(folder.path().join(name), vec![0; size]).unwrap();
        }
        assert!(checked(folder.path().into()).unwrap_err().to_string().ends_with("wrong hash"));
    }

    #[test]
    fn a_site_lacks_pyodide_only_if_its_owner_says_so() {
        let fixture = Fixture::new(&[]);
        let (project, site) = (fixture.project(), fixture.project().root().join("site"));
        let missing = add(project, project.src().as_os_str(), &site).unwrap_err();
        assert!(missing.to_string().contains("or to `none`"), "{missing}");
        add(project, "none".as_ref(), &site).unwrap();
        assert!(!site.exists());
    }

    /// Downloads a file from a server on this machine that gives these answers, one for each request.
    fn fetched(answers: [&'static str; 3]) -> Result<String> {
        let server = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = format!("http://{}", server.local_addr().unwrap());
        thread::spawn(move || {
            for (answer, client) in answers.iter().zip(server.incoming()) {
                let mut client = client.unwrap();
                BufReader::new(&client).lines().map(Result::unwrap).find(String::is_empty);
                write!(client, "HTTP/1.1 {answer}").unwrap();
            }
        });
        let folder = tempfile::tempdir().unwrap();
        let (folder, hash) = (folder.path(), stamp::sha256("whole", 64));
        download(folder, &PAUSES.map(|_| Duration::ZERO), || fetch(&address, folder, "a", &hash))?;
        Ok(fs::read_to_string(folder.join("a")).unwrap())
    }

    #[needs::tools(curl)]
    #[test]
    fn a_download_that_is_refused_cut_off_or_wrong_is_tried_three_times() {
        let busy = "503 Busy\r\nContent-Length: 0\r\n\r\n";
        let cut_off = "200 OK\r\nContent-Length: 5\r\n\r\nwh";
        let wrong = "200 OK\r\nContent-Length: 5\r\n\r\nlogin";
        let whole = "200 OK\r\nContent-Length: 5\r\n\r\nwhole";
        assert_eq!(fetched([busy, cut_off, whole]).unwrap(), "whole");
        assert_eq!(fetched([wrong, wrong, whole]).unwrap(), "whole");
        assert!(fetched([busy, busy, wrong]).unwrap_err().to_string().ends_with("wrong hash"));
    }
}
