//! The programs of the exercises, run as a reader runs them.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod answers;

use std::path::Path;
use std::process::Output;
use tests::programs::{run, text};
use tests::{effort, golden, mutants};

/// Asserts that the program prints at most 80 lines and ends with its conclusion, and returns its output.
#[track_caller]
fn brief(program: &str, options: &[&str]) -> Output {
    let output = run(program, options);
    let (told, error) = (text(&output), String::from_utf8_lossy(&output.stderr));
    assert!(matches!(output.status.code(), Some(0 | 1)), "{program} {options:?}: {error}");
    assert!(told.lines().count() <= 80, "{program} {options:?}:\n{told}");
    let last = told.rsplit("\n\n").next().unwrap();
    let is_conclusion = last.starts_with("Conclusion: ") && last.lines().count() <= 4;
    assert!(is_conclusion && last.ends_with(".\n"), "{program} {options:?}:\n{told}");
    output
}

#[test]
fn every_exercise_prints_at_most_80_lines_and_its_conclusion_last() {
    let exercises = tests::programs::exercises();
    assert_eq!(exercises.len(), 22);
    for exercise in exercises {
        let output = brief(&exercise, &[]);
        assert!(output.status.success(), "{exercise}:\n{}", text(&output));
        let help = text(&run(&exercise, &["--help"]));
        assert!(help.contains("--full"), "{exercise}");
        if help.contains("--seed") {
            for seed in 2..2 + effort::seeds(8, 100) {
                let output = brief(&exercise, &["--seed", &seed.to_string()]);
                assert!(output.status.success(), "{exercise}, seed {seed}:\n{}", text(&output));
            }
        }
    }
}

#[test]
fn the_options_that_the_pages_suggest_keep_the_output_short() {
    for (program, options) in [
        ("ex01", &["--loss", "30"][..]),
        ("ex04", &["--loss", "60"]),
        ("ex04", &["--nodes", "3", "--scene", "2"]),
        ("ex04", &["--faults", "loss=30% partitions=1 pauses=1", "--seed", "7"]),
        ("ex06", &["--at", "-6h", "--latency", "80"]),
        ("ex07", &["--delay", "7", "--splits", "14"]),
        ("ex08", &["--events", "5"]),
        ("ex16", &["--loss", "60"]),
        ("ex16", &["--nodes", "5"]),
        ("ex16", &["--scene", "3", "--messages", "1"]),
        ("ex19", &["--loss", "60"]),
        ("ex22", &["--scene", "3"]),
    ] {
        assert!(brief(program, options).status.success(), "{program} {options:?}");
    }
}

#[test]
fn a_long_run_is_cropped_to_its_violation() {
    let output = brief("ex03", &["--zoo", "dedup-silent", "--seed", "1"]);
    let told = text(&output);
    assert_eq!(output.status.code(), Some(1));
    for part in ["◀ see BROKEN below", "Some events are left out", "BROKEN  rpc::termination"] {
        assert!(told.contains(part), "{part}:\n{told}");
    }
}

#[test]
fn the_conclusion_follows_the_run() {
    let concludes = |program, options: &[&str], says: &str| {
        let told = text(&brief(program, options));
        let conclusion = told.rsplit("Conclusion:").next().unwrap().replace('\n', " ");
        assert!(conclusion.contains(says), "{program} {options:?}: {conclusion}");
    };
    concludes("ex04", &[], "bravo and charlie arrived too early");
    concludes("ex04", &["--messages", "1"], "each as soon as it arrived");
    concludes("ex04", &["--zoo", "fifo-if-for-while"], "The broken variant violates");
    concludes(
        "ex04",
        &["--zoo", "fifo-if-for-while", "--seed", "1", "--messages", "1"],
        "satisfies every",
    );
    concludes("ex08", &["--events", "1"], "too small to refute");
    concludes("ex15", &["--messages", "1"], "do not confirm");
    concludes("ex17", &["--writes", "1"], "lose no write");
}

#[test]
fn full_prints_every_scene_and_does_not_change_the_json() {
    let told = text(&run("ex04_fifo_link", &["--full"]));
    assert!(told.contains("3. Three rounds") && told.contains("Ack 1"), "{told}");
    assert!(!told.contains("Conclusion"), "{told}");
    for program in ["ex04", "ex05"] {
        assert_eq!(run(program, &["--json"]), run(program, &["--full", "--json"]), "{program}");
    }
}

#[test]
fn exercise_4_plays_three_scenes_and_keeps_its_guarantees() {
    let output = run("ex04_fifo_link", &[]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    golden::check("ex04.txt", &text(&output));
    for options in [
        ["--seed", "2", "--loss", "0"],
        ["--seed", "77", "--loss", "60"],
        ["--nodes", "4", "--messages", "3"],
    ] {
        let output = run("ex04_fifo_link", &options);
        assert!(output.status.success(), "{options:?}\n{}", text(&output));
        assert!(!text(&output).contains("BROKEN"));
    }
}

#[test]
fn exercise_5_crashes_at_every_point() {
    let output = run("ex05_fifo_recovery", &[]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    golden::check("ex05.txt", &text(&output));
}

#[test]
fn a_mutant_is_shown_with_its_broken_guarantee_and_status_1() {
    for mutant in mutants::topic("links").mutants {
        let program = if mutant.name.starts_with("durable") {
            "ex05_fifo_recovery"
        } else {
            "ex04_fifo_link"
        };
        let output = brief(program, &["--zoo", mutant.name]);
        assert_eq!(output.status.code(), Some(1), "{}", mutant.name);
        let broken = format!("BROKEN  {}", mutant.breaks);
        assert!(text(&output).contains(&broken), "{}:\n{}", mutant.name, text(&output));
    }
}

#[test]
fn json_can_be_read_and_svg_is_written() {
    let output = run("ex04_fifo_link", &["--json", "--scene", "1"]);
    let scenes: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    assert!(scenes[0]["trace"]["records"].as_array().unwrap().len() > 10);
    let run_again: distsys::scenarios::Run =
        serde_json::from_value(scenes[0]["run"].clone()).unwrap();
    assert_eq!(run_again.subject, "fifo-link");

    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("run.svg");
    let path = file.to_str().unwrap();
    assert!(run("ex04_fifo_link", &["--scene", "1", "--svg", path]).status.success());
    let svg = std::fs::read_to_string(&file).unwrap();
    assert!(svg.starts_with("<svg") && svg.contains("deliver alfa"));
}

#[test]
fn a_run_can_be_replayed_from_a_file() {
    let zoo = include_str!("golden/zoo-links.txt");
    let run = zoo.lines().find(|line| line.contains("fifo-if-for-while") && line.contains('{'));
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("run.json");
    std::fs::write(&file, run.unwrap()).unwrap();
    let output = run_file(&file);
    std::fs::write(&file, "{}").unwrap();
    let refused = run_file(&file);
    assert_eq!(output.status.code(), Some(1));
    assert!(text(&output).contains("BROKEN  reliable_link::delivery"), "{}", text(&output));
    assert_eq!(refused.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("is not a run"));
}

#[test]
fn what_json_prints_can_be_replayed() {
    let printed = text(&run("ex04_fifo_link", &["--seed", "7", "--json"]));
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("run.json");
    std::fs::write(&file, &printed).unwrap();
    let replayed = run("ex04_fifo_link", &["--replay", file.to_str().unwrap(), "--json"]);
    std::fs::write(&file, "[]").unwrap();
    let refused = run_file(&file);
    let runs = |text: &str| -> Vec<String> {
        text.split("\"run\": ")
            .skip(1)
            .map(|run| run.split("\"title\"").next().unwrap().into())
            .collect()
    };
    assert!(runs(&printed).len() > 1);
    assert_eq!(runs(&text(&replayed)), runs(&printed));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("holds no run"));
}

#[test]
fn a_run_is_replayed_as_powershell_saves_it() {
    let printed = format!("\u{feff}{}", text(&run("ex04_fifo_link", &["--json"])));
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("run.json");
    for bytes in [printed.encode_utf16().flat_map(u16::to_le_bytes).collect(), printed.into_bytes()]
    {
        std::fs::write(&file, bytes).unwrap();
        let replayed = run_file(&file);
        assert!(replayed.status.success(), "{}", String::from_utf8_lossy(&replayed.stderr));
    }
}

fn run_file(file: &Path) -> Output {
    run("ex04_fifo_link", &["--replay", file.to_str().unwrap()])
}

#[test]
fn a_menu_of_faults_can_be_given_in_one_line_and_what_came_of_it_is_told() {
    let menu = "loss=30% partitions=1 pauses=1";
    let told = text(&run("ex04_fifo_link", &["--scene", "1", "--faults", menu]));
    assert!(told.contains("packet lost") && told.contains("both directions cut 1 ×"), "{told}");
    let json = text(&run("ex04_fifo_link", &["--scene", "1", "--faults", menu, "--json"]));
    assert!(json.contains("\"pauses\": 1"), "{json}");
    assert!(text(&run("ex04_fifo_link", &["--faults", "list"])).contains("stale-duplicate"));
}

#[test]
fn options_that_make_no_sense_are_refused_with_status_2() {
    for (options, says) in [
        (vec!["--loss", "100"], "--loss takes 0 to 90"),
        (vec!["--nodes", "1"], "nodes must be from 2 to 26"),
        (vec!["--seed", "many"], "many"),
        (vec!["--faults", "lost=3%"], "there is no fault \"lost\""),
        (vec!["--faults", "torn-writes=1"], "without recovery"),
        (vec!["--zoo", "dodo"], "there is no mutant"),
        (vec!["--scene", "9"], "--scene takes 1 to 3"),
        (vec!["--frobnicate"], "--frobnicate"),
        (vec!["--svg", "/nowhere/at/all.svg"], "cannot write"),
    ] {
        let output = run("ex04_fifo_link", &options);
        let error = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!(output.status.code(), Some(2), "{options:?}: {error}");
        assert!(error.contains(says), "{options:?}: {error}");
    }
}

#[test]
fn help_is_what_the_programs_say() {
    let help = |name: &str, output: Output| {
        golden::check(&format!("../../tools/front/help/{name}.txt"), &text(&output));
    };
    for exercise in tests::programs::exercises() {
        help(&format!("exercise-{}", &exercise[2..4]), run(&exercise, &["--help"]));
    }
    for program in ["run", "sweep"] {
        help(program, run(program, &["--help"]));
    }
}

#[test]
fn the_list_by_which_a_mistyped_scenario_is_recognised_is_complete() {
    let names: Vec<_> = distsys::scenarios::scenarios().iter().map(|it| it.name).collect();
    golden::check("../../tools/front/help/scenarios.txt", &(names.join("\n") + "\n"));
}
