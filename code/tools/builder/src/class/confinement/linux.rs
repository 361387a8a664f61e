//! Confinement on Linux: Landlock for files and processes, and seccomp for what Landlock leaves open.

use super::{Access, calls};
use anyhow::Result;
use landlock::{
    ABI, Access as _, AccessFs, BitFlags, CompatLevel, Compatible as _, Ruleset, RulesetAttr as _,
    RulesetCreatedAttr as _, Scope, path_beneath_rules,
};

/// The oldest version that keeps a program from truncating other files.
const OLDEST: ABI = ABI::V3;

/// What any program needs to read. Landlock also keeps it from the memory and the environment of
/// other processes.
const SYSTEM: [&str; 11] = [
    "/bin",
    "/dev/random",
    "/dev/urandom",
    "/etc",
    "/lib",
    "/lib64",
    "/nix/store",
    "/proc",
    "/sbin",
    "/sys",
    "/usr",
];

/// Confines the calling thread, which goes on to start a compiler or a grader.
pub(super) fn restrict(access: &Access) -> Result<()> {
    let read = AccessFs::from_read(OLDEST);
    Ruleset::default()
        .set_compatibility(CompatLevel::HardRequirement)
        .handle_access(AccessFs::from_all(OLDEST))?
        .set_compatibility(CompatLevel::BestEffort)
        .scope(Scope::Signal)?
        .create()?
        .add_rules(path_beneath_rules(SYSTEM, read))?
        .add_rules(path_beneath_rules(&access.reads, read))?
        .add_rules(path_beneath_rules(&access.lists, AccessFs::ReadDir))?
        .add_rules(path_beneath_rules(["/dev/null"], read | change()))?
        .add_rules(path_beneath_rules(&access.writes, read | change()))?
        .add_rules(path_beneath_rules(&access.reports_to, AccessFs::MakeReg | AccessFs::WriteFile))?
        .restrict_self()?;
    calls::refuse_network()
}

/// Confines a grader's child further. Landlock lets no process reach the memory or the open files of one that is less
/// confined, even through `/proc`.
pub(super) fn restrict_submission() -> Result<()> {
    Ruleset::default()
        .set_compatibility(CompatLevel::HardRequirement)
        .handle_access(AccessFs::from_write(OLDEST))?
        .create()?
        .add_rules(path_beneath_rules([".", "/dev/null"], change()))?
        .restrict_self()?;
    calls::allow_only_harmless()
}

/// Returns the rights to change ordinary files and folders. A symbolic link in a report would lead the teacher's own,
/// unconfined process to another file.
fn change() -> BitFlags<AccessFs> {
    use AccessFs::*;
    WriteFile | Truncate | MakeReg | MakeDir | RemoveFile | RemoveDir | Refer
}
