//! Confinement on Linux: Landlock for files and signals, and seccomp for what Landlock leaves open.

use super::Access;
use anyhow::Result;
use landlock::{
    ABI, Access as _, AccessFs, CompatLevel, Compatible as _, Ruleset, RulesetAttr as _,
    RulesetCreatedAttr as _, Scope, path_beneath_rules,
};
use seccompiler::{BpfProgram, SeccompAction, SeccompFilter};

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

/// The calls that open a socket. Most versions of Landlock cover only TCP, or no network at all.
const NETWORK: [i64; 2] = [libc::SYS_socket, libc::SYS_io_uring_setup];

/// The number of `fchmodat2`, which is the same on all processors.
const FCHMODAT2: i64 = 452;

/// The calls that change the permissions, owner or dates of a file.
const ATTRIBUTES: &[i64] = &[
    #[cfg(target_arch = "x86_64")]
    libc::SYS_chmod,
    #[cfg(target_arch = "x86_64")]
    libc::SYS_chown,
    #[cfg(target_arch = "x86_64")]
    libc::SYS_lchown,
    libc::SYS_fchmod,
    libc::SYS_fchmodat,
    FCHMODAT2,
    libc::SYS_fchown,
    libc::SYS_fchownat,
    libc::SYS_setxattr,
    libc::SYS_lsetxattr,
    libc::SYS_fsetxattr,
    libc::SYS_utimensat,
];

/// Confines the calling thread.
pub(super) fn restrict(access: &Access) -> Result<()> {
    restrict_files(access)?;
    let attributes = if access.sets_attributes { &[] } else { ATTRIBUTES };
    let calls = NETWORK.iter().chain(attributes).map(|call| (*call, Vec::new())).collect();
    let refuse = SeccompAction::Errno(libc::EPERM.cast_unsigned());
    let processor = std::env::consts::ARCH.try_into()?;
    let filter = SeccompFilter::new(calls, SeccompAction::Allow, refuse, processor)?;
    Ok(seccompiler::apply_filter(&BpfProgram::try_from(filter)?)?)
}

fn restrict_files(access: &Access) -> Result<()> {
    use AccessFs::*;
    let read = AccessFs::from_read(OLDEST);
    // A symbolic link in a report would lead the teacher's own, unconfined process to another file.
    let write = read | WriteFile | Truncate | MakeReg | MakeDir | RemoveFile | RemoveDir | Refer;
    Ruleset::default()
        .set_compatibility(CompatLevel::HardRequirement)
        .handle_access(AccessFs::from_all(OLDEST))?
        .set_compatibility(CompatLevel::BestEffort)
        .scope(Scope::Signal)?
        .create()?
        .add_rules(path_beneath_rules(SYSTEM, read))?
        .add_rules(path_beneath_rules(&access.reads, read))?
        .add_rules(path_beneath_rules(&access.lists, ReadDir))?
        .add_rules(path_beneath_rules(["/dev/null"], write))?
        .add_rules(path_beneath_rules(&access.writes, write))?
        .restrict_self()?;
    Ok(())
}
