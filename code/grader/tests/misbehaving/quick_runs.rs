//! Tests that a program with only the quick runs refuses arguments. That needs a `main`, which other test programs lack.

use crate::{Test, again, says};
use distsys::layer::names::A;
use distsys::prelude::*;

pub(crate) const TESTS: &[(&str, Test)] = &[
    ("the_quick_runs_refuse_arguments", |test| {
        let is_refused = |argument: &str| {
            let output = again("quick runs", test).arg(argument).output().expect("it starts");
            let is_named = String::from_utf8_lossy(&output.stderr).contains(argument);
            is_named && output.stdout.is_empty() && output.status.code() == Some(2)
        };
        ["--search", "--help", "run.json"].into_iter().all(is_refused)
            && says(&mut again("quick runs", test), &[GUARANTEE], 0)
    }),
    ("the_quick_runs_leave_a_test_its_arguments", |test| {
        says(again("quick runs in a test", test).arg("--nocapture"), &[GUARANTEE], 0)
    }),
];

const MESSAGE: u8 = 7;
const GUARANTEE: &str = "no message is made up";

/// Runs the program of a kind that belongs to these tests.
pub(crate) fn program(kind: &str) -> Option<ExitCode> {
    match kind {
        "quick runs" => Some(main()),
        // Rust's test runner gives each test a thread of its own.
        "quick runs in a test" => std::thread::spawn(main).join().ok(),
        _ => None,
    }
}

fn main() -> ExitCode {
    let workload = |_| vec![(MILLIS, A, SendTo { to: A, msg: MESSAGE })];
    Algorithm::new("A reliable link", reliable_links, workload)
        .safety(GUARANTEE, |events| {
            match events.indications_at(A).iter().find(|delivery| delivery.msg != MESSAGE) {
                Some(delivery) => Err(format!("A delivers {}", delivery.msg)),
                None => Ok(()),
            }
        })
        .main()
}
