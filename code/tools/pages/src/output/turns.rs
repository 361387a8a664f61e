//! Keeps builds with different settings apart. mdBook reads the theme and copies its stage only after this program
//! has ended. A build with solutions or private pages that wrote there meanwhile would put them into the other's site.
//!
//! A build therefore leaves a claim, which is named after its mdBook process and lasts until that ends. A server never
//! ends, so each claim also expires.

use std::path::Path;
use std::time::Duration;
use std::{fs, io, process, thread};

use anyhow::{Context as _, Result};
use front::project::Project;

use crate::cache;
use crate::output::pyodide::Source;
use crate::output::settings::Settings;

/// The seconds for which the claim of a server lasts, or that of a process whose end cannot be seen.
const SHORT: u64 = 10;
/// The seconds for which the claim of `mdbook build` lasts at most.
const LONG: u64 = 120;

/// Claims the files for these `settings`, as soon as no other build has a claim for others.
pub(crate) fn wait_for_turn(
    project: &Project,
    settings: &Settings,
    pyodide: Option<&Source>,
    is_served: bool,
) -> Result<()> {
    let folder = project.target().join(cache::FOLDER).join("claims");
    let settings = format!(
        "{} {:?} {:?} {:?} {pyodide:?}",
        settings.hides_solutions,
        settings.address,
        project.left_out(),
        project.added()
    );
    claim(&folder, &settings, is_served).with_context(|| folder.display().to_string())
}

fn claim(folder: &Path, settings: &str, is_served: bool) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    let (own, seconds) =
        (folder.join(mdbook().to_string()), if is_served || !cfg!(unix) { SHORT } else { LONG });
    for attempt in 0.. {
        // Of two builds that arrive together, at least one sees the other's claim.
        fs::write(&own, format!("{seconds} {settings}"))?;
        let others = fs::read_dir(folder)?.flatten().map(|entry| entry.path());
        if !others.filter(|claim| *claim != own).any(|claim| is_in_the_way(&claim, settings)) {
            break;
        }
        fs::remove_file(&own)?;
        if attempt == 0 {
            eprintln!("Waiting for a build with other settings …");
        }
        // Different pauses keep two builds from giving way to each other for ever.
        thread::sleep(Duration::from_millis(100 + u64::from(process::id() % 97)));
    }
    Ok(())
}

/// Returns whether a claim is in force, and for other settings. Removes it if its process has ended.
fn is_in_the_way(claim: &Path, settings: &str) -> bool {
    let process = claim.file_name().and_then(|name| name.to_str()?.parse().ok());
    let age = fs::metadata(claim).and_then(|it| it.modified()).map(|time| time.elapsed());
    let (Ok(age), Ok(text)) = (age, fs::read_to_string(claim)) else { return false };
    let age = age.unwrap_or_default().as_secs();
    if age > 10 * LONG || process.is_some_and(has_ended) {
        let _ = fs::remove_file(claim);
        return false;
    }
    let (seconds, theirs) = text.split_once(' ').unwrap_or_default();
    theirs != settings && age < seconds.parse().unwrap_or(SHORT)
}

/// Returns whether a process is known to have ended. Only Unix tells.
fn has_ended(process: u32) -> bool {
    let probe = || process::Command::new("sh").args(["-c", &format!("kill -0 {process}")]).output();
    cfg!(unix) && probe().is_ok_and(|probe| !probe.status.success())
}

/// Returns the process of mdBook. `cargo run` and `cargo book` have replaced themselves by this program.
#[cfg(unix)]
fn mdbook() -> u32 {
    std::os::unix::process::parent_id()
}

#[cfg(not(unix))]
fn mdbook() -> u32 {
    process::id()
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn a_claim_for_other_settings_lasts_until_its_process_ends_or_it_expires() {
        let fixture = Fixture::new(&[]);
        let mut other =
            process::Command::new("cat").stdin(process::Stdio::piped()).spawn().unwrap();
        let claim = fixture.project().root().join(other.id().to_string());
        fs::write(&claim, "0 shown").unwrap();
        assert!(!is_in_the_way(&claim, "hidden"));
        fs::write(&claim, "999 shown").unwrap();
        assert!(is_in_the_way(&claim, "hidden") && !is_in_the_way(&claim, "shown"));
        other.wait().unwrap();
        assert!(!is_in_the_way(&claim, "hidden") && !claim.exists());
    }
}
