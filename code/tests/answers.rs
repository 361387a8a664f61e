//! Cargo in the exercises' folders, each of which has its own tests.

use std::process::{Command, Output};
use tests::effort;
use tests::programs::{exercises, text};

/// Types a command of Cargo in an exercise's folder.
fn cargo_in(exercise: &str, arguments: &[&str]) -> Output {
    let folder = shell::code_folder().join("examples").join(exercise);
    Command::new(env!("CARGO")).args(arguments).current_dir(folder).output().unwrap()
}

/// Unlike the shared build, this notices a folder whose Cargo.toml lacks a topic. It needs a build of its own.
#[test]
fn cargo_runs_and_tests_a_folder_without_a_warning_and_an_argument_is_refused() {
    let mut exercises = exercises();
    if effort::quick() {
        exercises.retain(|name| ["ex04_fifo_link", "ex20_linearizable"].contains(&name.as_str()));
    }
    assert!(exercises.len() >= 2);
    for name in exercises {
        let [run, test] = ["run", "test"].map(|command| {
            let output = cargo_in(&name, &[command, "--locked"]);
            let said = String::from_utf8_lossy(&output.stderr);
            assert!(output.status.success() && !said.contains("warning"), "{name}: {said}");
            text(&output)
        });
        assert!(!run.is_empty(), "{name} prints nothing");
        assert!(test.contains("answer::tests::"), "{name} has no test");

        let refused = cargo_in(&name, &["run", "--quiet", "--", "--seed", "7"]);
        let number: u32 = name[2..4].parse().unwrap();
        let advice = format!("`cargo book exercise {number} --help`");
        assert_eq!((refused.status.code(), text(&refused).as_str()), (Some(2), ""), "{name}");
        assert!(String::from_utf8_lossy(&refused.stderr).contains(&advice), "{name}");
    }
}

#[test]
fn a_folder_compiles_no_judge_and_a_simulator_only_if_it_runs_one() {
    let packages = |name| text(&cargo_in(name, &["tree", "--edges", "normal", "--prefix", "none"]));
    let has =
        |packages: &str, name| packages.lines().any(|line| line.split(' ').next() == Some(name));
    let (link, clock) = (packages("ex04_fifo_link"), packages("ex11_lamport_order"));
    assert!(has(&link, "simulator") && has(&clock, "algorithms") && !has(&clock, "simulator"));
    for judge in ["figures", "properties", "scenarios", "search"] {
        assert!(!has(&link, judge), "{judge}");
    }
}
