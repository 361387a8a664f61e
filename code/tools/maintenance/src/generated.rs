//! `cargo book test --generated`: reports the generated files that are [stale](crate::stale).

use anyhow::Result;
use front::project::Project;

use crate::stale::{Generated, Kind};
use checks::{CheckResult, Summary};

/// Makes the checks.
pub fn run(project: &Project) -> Result<()> {
    let mut summary = Summary::default();
    check(project, &Kind::ALL, &mut summary)?;
    summary.end()
}

/// Checks the files of these kinds.
pub(crate) fn check(project: &Project, kinds: &[Kind], summary: &mut Summary) -> Result<()> {
    let generated = Generated::of(project)?;
    for &kind in kinds {
        summary.add(kind.name(), || {
            let stale = generated.stale(kind)?;
            let Some(why) = kind.why_it_may_lag().filter(|_| !stale.is_empty()) else {
                return anyhow::Ok(CheckResult::Checked(stale));
            };
            stale.iter().for_each(|problem| println!("stale {problem}"));
            Ok(CheckResult::Skipped(why.into()))
        });
    }
    Ok(())
}
