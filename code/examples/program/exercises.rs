// The programs of the exercises, in one: `exercise 4 --seed 7`.

#[cfg(feature = "ex01")]
#[path = "../ex01_shared_connection.rs"]
mod ex01_shared_connection;
#[cfg(feature = "ex02")]
#[path = "../ex02_remote_or_local.rs"]
mod ex02_remote_or_local;
#[cfg(feature = "ex03")]
#[path = "../ex03_deduplication.rs"]
mod ex03_deduplication;
#[cfg(feature = "ex04")]
#[path = "../ex04_fifo_link.rs"]
mod ex04_fifo_link;
#[cfg(feature = "ex05")]
#[path = "../ex05_fifo_recovery.rs"]
mod ex05_fifo_recovery;
#[cfg(feature = "ex06")]
#[path = "../ex06_smearing.rs"]
mod ex06_smearing;
#[cfg(feature = "ex07")]
#[path = "../ex07_ntp_error.rs"]
mod ex07_ntp_error;
#[cfg(feature = "ex08")]
#[path = "../ex08_strict_partial_order.rs"]
mod ex08_strict_partial_order;
#[cfg(feature = "ex09")]
#[path = "../ex09_before_after_concurrent.rs"]
mod ex09_before_after_concurrent;
#[cfg(feature = "ex10")]
#[path = "../ex10_lamport_timestamps.rs"]
mod ex10_lamport_timestamps;
#[cfg(feature = "ex11")]
#[path = "../ex11_lamport_order.rs"]
mod ex11_lamport_order;
#[cfg(feature = "ex12")]
#[path = "../ex12_vector_timestamps.rs"]
mod ex12_vector_timestamps;
#[cfg(feature = "ex13")]
#[path = "../ex13_what_timestamps_tell.rs"]
mod ex13_what_timestamps_tell;
#[cfg(feature = "ex14")]
#[path = "../ex14_which_clock.rs"]
mod ex14_which_clock;
#[cfg(feature = "ex15")]
#[path = "../ex15_which_implies_which.rs"]
mod ex15_which_implies_which;
#[cfg(feature = "ex16")]
#[path = "../ex16_lamport_total_order.rs"]
mod ex16_lamport_total_order;
#[cfg(feature = "ex17")]
#[path = "../ex17_physical_timestamps.rs"]
mod ex17_physical_timestamps;
#[cfg(feature = "ex18")]
#[path = "../ex18_raft_logs.rs"]
mod ex18_raft_logs;
#[cfg(feature = "ex19")]
#[path = "../ex19_abd.rs"]
mod ex19_abd;
#[cfg(feature = "ex20")]
#[path = "../ex20_linearizable.rs"]
mod ex20_linearizable;
#[cfg(feature = "ex21")]
#[path = "../ex21_map_converges.rs"]
mod ex21_map_converges;
#[cfg(feature = "ex22")]
#[path = "../ex22_multi_value_map.rs"]
mod ex22_multi_value_map;

use std::process::ExitCode;

#[allow(clippy::too_many_lines, reason = "two lines an exercise")]
fn main() -> ExitCode {
    match notebook::selection().as_str() {
        #[cfg(feature = "ex01")]
        "1" => ex01_shared_connection::main(),
        #[cfg(feature = "ex02")]
        "2" => ex02_remote_or_local::main(),
        #[cfg(feature = "ex03")]
        "3" => ex03_deduplication::main(),
        #[cfg(feature = "ex04")]
        "4" => ex04_fifo_link::main(),
        #[cfg(feature = "ex05")]
        "5" => ex05_fifo_recovery::main(),
        #[cfg(feature = "ex06")]
        "6" => ex06_smearing::main(),
        #[cfg(feature = "ex07")]
        "7" => ex07_ntp_error::main(),
        #[cfg(feature = "ex08")]
        "8" => ex08_strict_partial_order::main(),
        #[cfg(feature = "ex09")]
        "9" => ex09_before_after_concurrent::main(),
        #[cfg(feature = "ex10")]
        "10" => ex10_lamport_timestamps::main(),
        #[cfg(feature = "ex11")]
        "11" => ex11_lamport_order::main(),
        #[cfg(feature = "ex12")]
        "12" => ex12_vector_timestamps::main(),
        #[cfg(feature = "ex13")]
        "13" => ex13_what_timestamps_tell::main(),
        #[cfg(feature = "ex14")]
        "14" => ex14_which_clock::main(),
        #[cfg(feature = "ex15")]
        "15" => ex15_which_implies_which::main(),
        #[cfg(feature = "ex16")]
        "16" => ex16_lamport_total_order::main(),
        #[cfg(feature = "ex17")]
        "17" => ex17_physical_timestamps::main(),
        #[cfg(feature = "ex18")]
        "18" => ex18_raft_logs::main(),
        #[cfg(feature = "ex19")]
        "19" => ex19_abd::main(),
        #[cfg(feature = "ex20")]
        "20" => ex20_linearizable::main(),
        #[cfg(feature = "ex21")]
        "21" => ex21_map_converges::main(),
        #[cfg(feature = "ex22")]
        "22" => ex22_multi_value_map::main(),
        _ => ExitCode::from(notebook::NEEDS_MORE),
    }
}
