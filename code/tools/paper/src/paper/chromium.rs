//! Chromium, which turns pages into PDFs.

use std::env;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, Result, bail};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use tempfile::TempDir;

/// The environment variable that names the browser, which the browser tests also use.
const VARIABLE: &str = "CHROMIUM";

/// Program names of Chromium and related browsers, and full paths for systems that do not have them on the PATH.
const NAMES: [&str; 9] = [
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "chromium-headless-shell",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    r"C:\Program Files\Google\Chrome\Application\chrome.exe",
    r"C:\Program Files (x86)\Microsoft\Edge\Application\msedge.exe",
];

/// Options for printing without a window, background networking or dialogues.
const OPTIONS: [&str; 10] = [
    "--headless",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--no-pdf-header-footer",
    // PDF viewers show this outline of the headings beside the pages.
    "--generate-pdf-document-outline",
    "--export-tagged-pdf",
];

/// The browser of this machine.
pub(crate) struct Chromium {
    program: PathBuf,
}

impl Chromium {
    /// Finds the browser that the variable names, or else one of the usual names.
    pub(crate) fn find() -> Result<Self> {
        let path = env::var_os("PATH").unwrap_or_default();
        Self::among(env::var_os(VARIABLE).filter(|name| !name.is_empty()), &path, &NAMES)
    }

    fn among(named: Option<OsString>, path: &OsString, names: &[&str]) -> Result<Self> {
        let folders: Vec<_> = env::split_paths(path).collect();
        // `join` ignores the folder if the name is absolute.
        let files = |name: &Path| [name.to_owned(), name.with_extension("exe")];
        let find = |name: &Path| {
            folders.iter().flat_map(|dir| files(&dir.join(name))).find(|it| it.is_file())
        };
        if let Some(named) = named.map(PathBuf::from) {
            let program = if named.is_file() { Some(named.clone()) } else { find(&named) };
            return program.map(|program| Self { program }).with_context(|| {
                format!("{VARIABLE} names {}, but there is no such program", named.display())
            });
        }
        let program = names.iter().find_map(|name| find(Path::new(name)));
        program.map(|program| Self { program }).with_context(|| {
            format!(
                "PDFs are made by Chromium or Chrome, and neither is on the PATH. Install one of them (on Debian: \
                 apt install chromium), or set {VARIABLE} to its path"
            )
        })
    }

    /// Prints a page, using a temporary browser profile in `scratch`.
    pub(super) fn print(&self, page: &Path, pdf: &Path, scratch: &Path) -> Result<()> {
        let profile = TempDir::with_prefix_in("chromium-", scratch)
            .with_context(|| scratch.display().to_string())?;
        let _ = fs::remove_file(pdf);
        let mut browser = Command::new(&self.program);
        browser.args(OPTIONS);
        if is_root() {
            // Chromium refuses to start its sandbox for root.
            browser.arg("--no-sandbox");
        }
        browser.arg(option("--user-data-dir=", profile.path())).arg(option("--print-to-pdf=", pdf));
        let output = browser.arg(address_of(page)).output();
        let output = output.with_context(|| format!("cannot start {}", self.program.display()))?;
        if output.status.success() && pdf.is_file() {
            return Ok(());
        }
        let said = String::from_utf8_lossy(&output.stderr);
        bail!("{} has not made {}:\n{said}", self.program.display(), pdf.display())
    }
}

fn option(name: &str, value: &Path) -> OsString {
    let mut option = OsString::from(name);
    option.push(value);
    option
}

/// The characters that are escaped in the address of a file.
const ESCAPED: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'/').remove(b':').remove(b'-').remove(b'_').remove(b'.').remove(b'~');

/// Returns the address of a file.
fn address_of(path: &Path) -> String {
    let path = path.display().to_string().replace('\\', "/");
    // Without the third slash, a drive letter would stand in the place of the host.
    let scheme = if path.starts_with('/') { "file://" } else { "file:///" };
    format!("{scheme}{}", utf8_percent_encode(&path, ESCAPED))
}

#[cfg(unix)]
fn is_root() -> bool {
    rustix::process::geteuid().is_root()
}

#[cfg(not(unix))]
fn is_root() -> bool {
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn without_a_browser_the_error_says_what_to_do() {
        let nowhere = OsString::from("/nowhere");
        let error = |named: Option<&str>| {
            Chromium::among(named.map(OsString::from), &nowhere, &["chromium"])
                .err()
                .unwrap()
                .to_string()
        };
        assert!(error(None).contains("Install one of them"));
        assert_eq!(error(Some("brave")), "CHROMIUM names brave, but there is no such program");
    }

    #[test]
    fn a_path_becomes_an_address() {
        assert_eq!(address_of(Path::new("/my book/100%.html")), "file:///my%20book/100%25.html");
        assert_eq!(address_of(Path::new(r"C:\my book\a.html")), "file:///C:/my%20book/a.html");
    }

    #[test]
    fn a_browser_is_found_without_its_extension() {
        let fixture = notes::fixture::Fixture::new(&[("chrome.exe", "")]);
        let folder = fixture.project().root();
        let found = Chromium::among(Some("chrome".into()), &folder.into(), &[]).unwrap();
        assert_eq!(found.program, folder.join("chrome.exe"));
    }
}
