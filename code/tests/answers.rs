//! The answers in the exercises' folders. Each one asserts a law, so it passes if it runs. Its recorded output pins the
//! numbers that a page shows.

use std::process::Command;
use tests::effort;
use tests::programs::{exercises, text};

/// Includes each answer in a module with its test, so that `main` can stay private.
macro_rules! answers {
    ($($name:ident,)*) => {$(
        mod $name {
            include!(concat!("../examples/", stringify!($name), "/main.rs"));

            #[test]
            fn holds() {
                main();
            }
        }
    )*};
}

answers! {
    ex01_shared_connection,
    ex02_remote_or_local,
    ex03_deduplication,
    ex04_fifo_link,
    ex05_fifo_recovery,
    ex06_smearing,
    ex07_ntp_error,
    ex08_strict_partial_order,
    ex09_before_after_concurrent,
    ex10_lamport_timestamps,
    ex11_lamport_order,
    ex12_vector_timestamps,
    ex13_what_timestamps_tell,
    ex14_which_clock,
    ex15_which_implies_which,
    ex16_lamport_total_order,
    ex17_physical_timestamps,
    ex18_raft_logs,
    ex19_abd,
    ex20_linearizable,
    ex21_map_converges,
    ex22_multi_value_map,
}

/// Unlike the tests above, this notices a folder whose Cargo.toml lacks a topic. It needs a build of its own.
#[test]
fn cargo_run_in_a_folder_prints_the_answer_without_a_warning() {
    let mut exercises = exercises();
    if effort::quick() {
        exercises.retain(|name| ["ex04_fifo_link", "ex20_linearizable"].contains(&name.as_str()));
    }
    assert!(exercises.len() >= 2);
    for name in exercises {
        let folder = shell::code_folder().join("examples").join(&name);
        let mut cargo = Command::new(env!("CARGO"));
        let output = cargo.args(["run", "--locked"]).current_dir(folder).output().unwrap();
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success() && !said.contains("warning"), "{name}: {said}");
        assert!(!text(&output).is_empty(), "{name} prints nothing");
    }
}
