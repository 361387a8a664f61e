//! The system calls that seccomp lets through.

use anyhow::Result;
use libc::*;
use seccompiler::{
    BpfProgram, SeccompAction, SeccompCmpArgLen, SeccompCmpOp, SeccompCondition, SeccompFilter,
    SeccompRule,
};
use std::collections::BTreeMap;

/// The calls that open a socket to another program. Most versions of Landlock cover only TCP, or no network at all.
const NETWORK: [c_long; 2] = [SYS_socket, SYS_io_uring_setup];

/// The calls that concern only the caller, or files that Landlock guards. None makes a socket, changes the attributes of a
/// file, or takes memory or disk space that is not measured.
#[rustfmt::skip]
const HARMLESS: &[c_long] = &[
    // Files
    SYS_openat, SYS_close, SYS_close_range, SYS_dup, SYS_dup3, SYS_pipe2, SYS_lseek, SYS_read, SYS_readv, SYS_pread64,
    SYS_write, SYS_writev, SYS_pwrite64, SYS_ftruncate, SYS_truncate, SYS_fsync, SYS_fdatasync,
    SYS_fstat, SYS_newfstatat, SYS_statx, SYS_statfs, SYS_fstatfs, SYS_faccessat, SYS_faccessat2, SYS_readlinkat,
    // Folders
    SYS_getcwd, SYS_chdir, SYS_fchdir, SYS_getdents64, SYS_mkdirat, SYS_unlinkat, SYS_renameat2, SYS_umask,
    // Memory and threads
    SYS_brk, SYS_munmap, SYS_mremap, SYS_mprotect, SYS_madvise, SYS_futex, SYS_set_robust_list, SYS_set_tid_address, SYS_rseq,
    // Processes
    SYS_execve, SYS_wait4, SYS_waitid, SYS_exit, SYS_exit_group, SYS_sched_yield, SYS_sched_getaffinity,
    // Its own signals
    SYS_rt_sigaction, SYS_rt_sigprocmask, SYS_rt_sigreturn, SYS_sigaltstack, SYS_restart_syscall, SYS_setitimer,
    // Time
    SYS_clock_gettime, SYS_clock_getres, SYS_gettimeofday, SYS_times, SYS_getrusage,
    SYS_clock_nanosleep, SYS_nanosleep, SYS_ppoll, SYS_pselect6,
    // Information
    SYS_getpid, SYS_getppid, SYS_gettid, SYS_getuid, SYS_geteuid, SYS_getgid, SYS_getegid, SYS_getgroups,
    SYS_uname, SYS_sysinfo, SYS_getrandom,
];

/// The older forms of these calls, which not every processor has.
#[rustfmt::skip]
const OLDER: &[c_long] = cfg_select! {
    target_arch = "x86_64" => &[
        SYS_open, SYS_dup2, SYS_pipe, SYS_stat, SYS_lstat, SYS_access, SYS_readlink, SYS_mkdir, SYS_rmdir, SYS_unlink,
        SYS_rename, SYS_renameat, SYS_arch_prctl, SYS_fork, SYS_vfork, SYS_alarm, SYS_pause, SYS_time, SYS_poll, SYS_select,
    ],
    // This is `renameat`, for which the crate `libc` has no constant there.
    target_arch = "aarch64" => &[38],
    _ => &[],
};

/// A condition: the argument with this index has these bits under this mask.
type Bits = (u8, c_int, c_int);
const ALL: c_int = -1;

/// Refuses the network to a compiler or a grader.
pub(super) fn refuse_network() -> Result<()> {
    let calls = NETWORK.map(|call| (call, Vec::new())).into();
    apply(calls, SeccompAction::Errno(EPERM.cast_unsigned()), SeccompAction::Allow)
}

/// Lets this process and its children make only the calls that an ordinary program needs.
pub(super) fn allow_only_harmless() -> Result<()> {
    let mut calls: BTreeMap<_, _> =
        HARMLESS.iter().chain(OLDER).map(|call| (*call, Vec::new())).collect();
    for (call, alternatives) in harmless_with_some_arguments() {
        calls.insert(call, alternatives.iter().map(|all| rule(all)).collect::<Result<_>>()?);
    }
    // After this error, the C library tries an older call: `clone` for `clone3`, whose arguments cannot be checked.
    apply(calls, SeccompAction::Allow, SeccompAction::Errno(ENOSYS.cast_unsigned()))
}

/// Returns calls, each with the alternative lists of conditions under which it is allowed.
fn harmless_with_some_arguments() -> Vec<(c_long, Vec<Vec<Bits>>)> {
    let one_of =
        |index, values: &[c_int]| values.iter().map(|value| vec![(index, ALL, *value)]).collect();
    let itself = std::process::id().cast_signed();

    let namespaces = CLONE_NEWUSER
        | CLONE_NEWNS
        | CLONE_NEWPID
        | CLONE_NEWNET
        | CLONE_NEWIPC
        | CLONE_NEWUTS
        | CLONE_NEWCGROUP;
    // A child of the grader, or a thread with files of its own, would not be measured.
    let process = vec![(0, namespaces | CLONE_PARENT | CLONE_THREAD, 0)];
    let thread = vec![(0, CLONE_THREAD | CLONE_FILES, CLONE_THREAD | CLONE_FILES)];

    // Shared memory without a file counts towards no limit.
    let mappings = vec![vec![(3, MAP_SHARED, 0)], vec![(3, MAP_ANONYMOUS, 0)]];

    // Root could raise the other limits again.
    let resources = [RLIMIT_CPU, RLIMIT_STACK, RLIMIT_AS, RLIMIT_NOFILE];
    let own_limits = resources.map(|resource| vec![(0, ALL, 0), (1, ALL, resource as c_int)]);
    vec![
        // Landlock covers signals only since Linux 6.12.
        (SYS_kill, one_of(0, &[itself])),
        (SYS_tgkill, one_of(0, &[itself])),
        // Other commands can send signals, or change the attributes of a file.
        (SYS_fcntl, one_of(1, &[F_DUPFD, F_DUPFD_CLOEXEC, F_GETFD, F_SETFD, F_GETFL, F_SETFL])),
        (
            SYS_ioctl,
            one_of(1, &[FIOCLEX, FIONCLEX, FIONBIO, TCGETS].map(|command| command as c_int)),
        ),
        (SYS_prctl, one_of(0, &[PR_SET_NAME, PR_GET_NAME])),
        (SYS_clone, vec![process, thread]),
        (SYS_mmap, mappings),
        (SYS_prlimit64, own_limits.into()),
    ]
}

fn rule(conditions: &[Bits]) -> Result<SeccompRule> {
    let conditions = conditions.iter().map(|&(index, mask, bits)| {
        let masked = SeccompCmpOp::MaskedEq(mask.cast_unsigned().into());
        SeccompCondition::new(index, SeccompCmpArgLen::Dword, masked, bits.cast_unsigned().into())
    });
    Ok(SeccompRule::new(conditions.collect::<Result<_, _>>()?)?)
}

fn apply(
    calls: BTreeMap<c_long, Vec<SeccompRule>>,
    listed: SeccompAction,
    others: SeccompAction,
) -> Result<()> {
    let filter = SeccompFilter::new(calls, others, listed, std::env::consts::ARCH.try_into()?)?;
    Ok(seccompiler::apply_filter(&BpfProgram::try_from(filter)?)?)
}
