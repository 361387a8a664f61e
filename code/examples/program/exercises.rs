// The programs of the exercises, in one: `exercise 4 --seed 7`.

/// The exercises are Cargo examples too, so their files lie in the folder above.
#[path = ".."]
mod examples {
    #[cfg(feature = "ex01")]
    pub(crate) mod ex01_shared_connection;
    #[cfg(feature = "ex02")]
    pub(crate) mod ex02_remote_or_local;
    #[cfg(feature = "ex03")]
    pub(crate) mod ex03_deduplication;
    #[cfg(feature = "ex04")]
    pub(crate) mod ex04_fifo_link;
    #[cfg(feature = "ex05")]
    pub(crate) mod ex05_fifo_recovery;
    #[cfg(feature = "ex06")]
    pub(crate) mod ex06_smearing;
    #[cfg(feature = "ex07")]
    pub(crate) mod ex07_ntp_error;
    #[cfg(feature = "ex08")]
    pub(crate) mod ex08_strict_partial_order;
    #[cfg(feature = "ex09")]
    pub(crate) mod ex09_before_after_concurrent;
    #[cfg(feature = "ex10")]
    pub(crate) mod ex10_lamport_timestamps;
    #[cfg(feature = "ex11")]
    pub(crate) mod ex11_lamport_order;
    #[cfg(feature = "ex12")]
    pub(crate) mod ex12_vector_timestamps;
    #[cfg(feature = "ex13")]
    pub(crate) mod ex13_what_timestamps_tell;
    #[cfg(feature = "ex14")]
    pub(crate) mod ex14_which_clock;
    #[cfg(feature = "ex15")]
    pub(crate) mod ex15_which_implies_which;
    #[cfg(feature = "ex16")]
    pub(crate) mod ex16_lamport_total_order;
    #[cfg(feature = "ex17")]
    pub(crate) mod ex17_physical_timestamps;
    #[cfg(feature = "ex18")]
    pub(crate) mod ex18_raft_logs;
    #[cfg(feature = "ex19")]
    pub(crate) mod ex19_abd;
    #[cfg(feature = "ex20")]
    pub(crate) mod ex20_linearizable;
    #[cfg(feature = "ex21")]
    pub(crate) mod ex21_map_converges;
    #[cfg(feature = "ex22")]
    pub(crate) mod ex22_multi_value_map;
}

use std::process::ExitCode;

#[allow(clippy::too_many_lines, reason = "two lines an exercise")]
fn main() -> ExitCode {
    match notebook::selection().as_str() {
        #[cfg(feature = "ex01")]
        "1" => examples::ex01_shared_connection::main(),
        #[cfg(feature = "ex02")]
        "2" => examples::ex02_remote_or_local::main(),
        #[cfg(feature = "ex03")]
        "3" => examples::ex03_deduplication::main(),
        #[cfg(feature = "ex04")]
        "4" => examples::ex04_fifo_link::main(),
        #[cfg(feature = "ex05")]
        "5" => examples::ex05_fifo_recovery::main(),
        #[cfg(feature = "ex06")]
        "6" => examples::ex06_smearing::main(),
        #[cfg(feature = "ex07")]
        "7" => examples::ex07_ntp_error::main(),
        #[cfg(feature = "ex08")]
        "8" => examples::ex08_strict_partial_order::main(),
        #[cfg(feature = "ex09")]
        "9" => examples::ex09_before_after_concurrent::main(),
        #[cfg(feature = "ex10")]
        "10" => examples::ex10_lamport_timestamps::main(),
        #[cfg(feature = "ex11")]
        "11" => examples::ex11_lamport_order::main(),
        #[cfg(feature = "ex12")]
        "12" => examples::ex12_vector_timestamps::main(),
        #[cfg(feature = "ex13")]
        "13" => examples::ex13_what_timestamps_tell::main(),
        #[cfg(feature = "ex14")]
        "14" => examples::ex14_which_clock::main(),
        #[cfg(feature = "ex15")]
        "15" => examples::ex15_which_implies_which::main(),
        #[cfg(feature = "ex16")]
        "16" => examples::ex16_lamport_total_order::main(),
        #[cfg(feature = "ex17")]
        "17" => examples::ex17_physical_timestamps::main(),
        #[cfg(feature = "ex18")]
        "18" => examples::ex18_raft_logs::main(),
        #[cfg(feature = "ex19")]
        "19" => examples::ex19_abd::main(),
        #[cfg(feature = "ex20")]
        "20" => examples::ex20_linearizable::main(),
        #[cfg(feature = "ex21")]
        "21" => examples::ex21_map_converges::main(),
        #[cfg(feature = "ex22")]
        "22" => examples::ex22_multi_value_map::main(),
        _ => ExitCode::from(notebook::NEEDS_MORE),
    }
}
