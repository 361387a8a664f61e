//! Tests that code that misbehaves does not bring down the grader, and that the grader describes
//! the problem.
//!
//! The grader starts its program again to run nodes, so this test has a `main` of its own.
#![allow(clippy::disallowed_methods, reason = "which node it is stands in the environment")]

#[path = "misbehaving/quick_runs.rs"]
mod quick_runs;
#[path = "misbehaving/reports.rs"]
mod reports;
#[path = "misbehaving/wasteful.rs"]
mod wasteful;

use distsys::facts::{LEADER, ROLE};
use distsys::layer::*;
use distsys::link::Fifo;
use distsys::scenarios::{Run, links, raft};
use distsys::service::*;
use distsys::spec::Violation;
use grader::OwnTests;
use std::fs;
use std::path::PathBuf;
use std::process::{Command, ExitCode};

/// The kinds of misbehaviour, each with texts that the grader must print, and its exit code.
const KINDS: [(&str, &[&str], i32); 11] = [
    (
        "panic",
        &[
            "A node panics: out of paper (grader/tests/misbehaving.rs:",
            "B receives (\"alfa\", 0) from A",
        ],
        1,
    ),
    // The hints are about the failure above, and each run gives the next one.
    (
        "panic, hint 1",
        &["hint 1 of 3", "The state of B before this event:\n  ", "B receives alfa from A"],
        0,
    ),
    ("panic, hint 2", &["hint 2 of 3", "`on_receive`: Buffer the message."], 0),
    ("panic, hint 3", &["hint 3 of 3", "the worked solution does this", "B delivers alfa"], 0),
    // A mutant that panics is one that a builder's own tests can catch.
    ("panic in tests", &["–         ✓      it panics\n"], 0),
    (
        "strict",
        &[
            "Your property rejects a correct solution: it is fine\n\n  It says: Nothing is good enough.",
        ],
        1,
    ),
    // The program of a project runs a correct link, which has no leader.
    ("nothing", &["\nAll guarantees hold.\n"], 0),
    ("memory", &["took more than 1 GB of memory"], 1),
    ("chance", &["same run went differently the second time", "A `HashMap` and a `HashSet` do"], 1),
    ("loop", &["computed without end"], 1),
    // Each run ends soon, but all of them together take longer than the limit for one run.
    ("slowness", &["Your solution kept every guarantee"], 0),
];

/// The tests that are ignored because they are slow.
const SLOW: [&str; 4] =
    ["misbehaving_loop", "misbehaving_slowness", "wasteful_raft_passes", "wasteful_commit_passes"];

const TOO_STRICT: &str = "nothing is good enough";

/// The environment variable that names the kind of misbehaviour.
const WHICH: &str = "CARELESS";

/// A link that passes messages on, but misbehaves when it receives one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Misbehaving;

impl Layer for Misbehaving {
    type Implements = FifoLink<String>;
    type Uses = ReliableLink<(String, u64)>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, SendTo { to, msg }: SendTo<String>, ctx: &mut Context<Self>) {
        ctx.send(to, (msg, 0));
    }
    fn on_receive(
        &mut self,
        Deliver { from, msg: (msg, _) }: Deliver<(String, u64)>,
        ctx: &mut Context<Self>,
    ) {
        match std::env::var(WHICH).unwrap_or_default().as_str() {
            which if which.starts_with("panic") => panic!("out of paper"),
            "memory" => drop(std::hint::black_box(vec![1_u8; 8 << 30])),
            "loop" => while std::hint::black_box(true) {},
            _ => {}
        }
        // The address is different in each run.
        let place = std::ptr::from_ref(&*Box::leak(Box::new(0_u64))) as usize;
        ctx.deliver(from, format!("{msg} {place}"));
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// A node of Raft that does nothing, and reports this role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Idle(&'static str);

impl Layer for Idle {
    type Implements = FifoTotalOrderBroadcast<String>;
    type Uses = FairLossLink<()>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, _: Broadcast<String>, _: &mut Context<Self>) {}
    fn on_receive(&mut self, _: Deliver<()>, _: &mut Context<Self>) {}
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
    fn facts(&self) -> Vec<Fact> {
        vec![Fact::text(ROLE, self.0)]
    }
}

/// Returns the FIFO link of the notebook after some milliseconds of computing.
fn slow(nodes: u32) -> Fifo<String> {
    for number in 0..15_000_000_u64 {
        std::hint::black_box(number);
    }
    Fifo::new(nodes)
}

fn main() -> ExitCode {
    if let Ok(which) = std::env::var(WHICH) {
        if let Some(status) = quick_runs::program(&which) {
            return status;
        }
        if let Some(scenario) = reports::scenario(&which).or_else(|| wasteful::scenario(&which)) {
            return grader::run(scenario);
        }
        match which.as_str() {
            "nothing" => {
                return grader::run(links::fifo("fifo-link", Fifo::new, links::retransmit));
            }
            "raft" => {
                return grader::run(raft::replicated("raft", distsys::raft::course::Raft::new));
            }
            "leaderless" => return grader::run(raft::replicated("raft", |_| Idle("follower"))),
            "two leaders" => return grader::run(raft::replicated("raft", |_| Idle(LEADER))),
            _ => {}
        }
        if which == "slowness" {
            return grader::run(links::fifo("fifo-link", slow, links::retransmit));
        }
        let scenario = links::fifo("fifo-link", |_| Misbehaving, links::retransmit);
        if which == "panic in tests" {
            let tests = OwnTests::<FifoLink<String>> {
                property: |_| Ok(()),
                scenario: |scenario| Run::new(scenario, 1),
            };
            return tests.main(vec![("it panics", scenario)], Vec::new());
        }
        if which == "strict" {
            let tests = OwnTests::<FifoLink<String>> {
                property: |_| Err(Violation { explanation: TOO_STRICT.into(), records: vec![0] }),
                scenario: |scenario| Run::new(scenario, 1),
            };
            return tests.main(Vec::new(), vec![("it is fine", scenario)]);
        }
        return grader::run(scenario);
    }
    let mut names: Vec<_> = KINDS.iter().map(|(kind, ..)| name_of(kind)).collect();
    names.dedup();
    let others =
        || OTHERS.iter().chain(reports::TESTS).chain(wasteful::TESTS).chain(quick_runs::TESTS);
    let names: Vec<_> = names.iter().map(String::as_str).chain(others().map(|it| it.0)).collect();
    let selected = selected(names);
    let mut passes = true;
    for (kind, expected, code) in KINDS.iter().filter(|it| selected.contains(&&*name_of(it.0))) {
        if *kind == "memory" && !cfg!(target_os = "linux") {
            // Only Linux keeps a process to the memory that it may have.
            println!("test misbehaving_memory ... ignored, needs Linux");
            continue;
        }
        let mut program = again(kind, &name_of(kind));
        program.args(kind.contains("hint").then_some("--hint"));
        passes &= reported(&format!("misbehaving_{kind}"), says(&mut program, expected, *code));
    }
    for (name, test) in others().filter(|(name, _)| selected.contains(name)) {
        passes &= reported(name, test(name));
    }
    if passes { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Returns the tests that the arguments ask for, and treats the slow ones as Rust's harness does.
fn selected(mut names: Vec<&str>) -> Vec<&str> {
    let arguments = || std::env::args_os().skip(1);
    let has = |option: &str| arguments().any(|argument| argument == option);
    names.retain(|name| SLOW.contains(name) || !has("--ignored"));
    let filters = arguments().filter(|argument| argument != "--ignored");
    let mut selected = shell::selected_tests(&names, filters);
    if !has("--ignored") && !has("--include-ignored") {
        for name in selected.extract_if(.., |name| SLOW.contains(name)) {
            println!("test {name} ... ignored, slow");
        }
    }
    selected
}

/// Returns the name by which a kind is selected. The hints belong to the test whose failure they explain.
fn name_of(kind: &str) -> String {
    format!("misbehaving_{}", kind.split(',').next().unwrap_or(kind).replace(' ', "_"))
}

/// Returns the project folder of a test, below which the grader stores failures.
fn project(test: &str) -> PathBuf {
    shell::scratch_folder().join(test)
}

/// Returns the command that starts this program as a project with this kind of misbehaviour.
fn again(kind: &str, test: &str) -> Command {
    let mut program = Command::new(std::env::current_exe().expect("it is running"));
    program.env("CARGO_MANIFEST_DIR", project(test)).env(WHICH, kind);
    let is_graded = KINDS.iter().any(|it| it.0 == kind)
        && !kind.contains("hint")
        && !["nothing", "panic in tests", "strict"].contains(&kind);
    program.args(is_graded.then_some("--grade"));
    program
}

/// Returns whether the program prints these texts and ends with this code. If not, prints its output.
fn says(program: &mut Command, expected: &[&str], code: i32) -> bool {
    let output = program.output().expect("it can be started");
    // On Windows, a panic names its file with backslashes.
    let said = String::from_utf8_lossy(&output.stdout).replace('\\', "/");
    let is_said = expected.iter().all(|expected| said.contains(expected));
    let passes = is_said && output.status.code() == Some(code);
    if !passes {
        println!("{said}\n{}", String::from_utf8_lossy(&output.stderr));
    }
    passes
}

fn reported(name: &str, passes: bool) -> bool {
    println!("test {name} ... {}", if passes { "ok" } else { "FAILED" });
    passes
}

/// A test that gets its name, and returns whether it passes.
type Test = fn(&str) -> bool;

/// The tests of a project's programs among other programs.
const OTHERS: [(&str, Test); 7] = [
    ("the_last_failure_changes_no_verdict", forgiven),
    ("a_single_run_of_raft_gets_a_verdict", judged),
    ("the_program_of_another_project_gives_no_grade", another_project),
    ("tests_are_listed_and_filtered", listed),
    ("closed_output_changes_no_result", closed),
    ("a_run_is_replayed_from_utf_16", replayed),
    ("an_option_that_would_be_ignored_is_refused", refused),
];

fn refused(test: &str) -> bool {
    let is_refused = |(options, reason): (&str, &str)| {
        let output = again("raft", test).args(options.split(' ')).output().expect("it starts");
        !output.status.success() && String::from_utf8_lossy(&output.stderr).contains(reason)
    };
    let cases = [
        ("--seed 7 --replay run.json", "--replay replaces"),
        ("--hint --seed 7", "--hint takes no other"),
        ("--live --all", "for a printed run"),
    ];
    cases.into_iter().all(is_refused)
}

/// No link can deliver anything in the stored run.
fn forgiven(test: &str) -> bool {
    let folder = project(test).join("target/grade");
    let run = r#"{"version":2,"subject":"fifo-link","script":{"calm":true,"faults":[[0,{"Cut":[[0],[1]]}]]}}"#;
    let failure = format!(r#"{{"step":2,"promise":"reliable_link::delivery","run":{run}}}"#);
    let stored =
        fs::create_dir_all(&folder).and_then(|()| fs::write(folder.join("failure.json"), failure));
    stored.is_ok()
        && says(again("nothing", test).arg("--hint"), &["hint 1 of 3"], 0)
        && says(again("nothing", test).arg("--grade"), &["Your solution kept every guarantee"], 0)
}

fn judged(test: &str) -> bool {
    let lossy = ["--faults", "loss=80%"];
    says(again("raft", test).arg("--text"), &["\nAll guarantees hold.\n"], 0)
        && says(
            again("raft", test).args(lossy),
            &["All safety guarantees hold. Progress is not"],
            0,
        )
        && says(again("leaderless", test).arg("--text"), &["no node leads", "(raft::progress)"], 1)
        && says(again("two leaders", test).args(lossy), &["(raft::election_safety)"], 1)
}

/// This program stands for the one that cargo finds in a shared target folder. The project's own says something else.
fn another_project(test: &str) -> bool {
    let program = std::env::current_exe().expect("it is running");
    let name = program.file_stem().expect("it has a name");
    let manifest = format!(
        "bin = [{{ name = {name:?}, path = 'tests/grade.rs' }}]\n\
         test = [{{ name = 'grade', harness = false }}, {{ name = 'own', path = 'tests/grade.rs', harness = false }}]\n\
         [package]\nname = 'same'\nedition = '2024'\n[workspace]\n[features]\nzoo = []\n"
    );
    let own = "fn main() { println!(\"its own code\"); std::process::exit(7) }";
    fs::create_dir_all(project(test).join("tests")).expect("it can be written");
    for (name, text) in [("Cargo.toml", &*manifest), ("tests/grade.rs", own)] {
        fs::write(project(test).join(name), text).expect("it can be written");
    }
    let kinds = ["nothing", "panic", "strict"];
    kinds
        .iter()
        .all(|kind| says(again(kind, test).env("CARGO", env!("CARGO")), &["its own code"], 7))
}

fn listed(test: &str) -> bool {
    [("panic", "grade"), ("strict", "own_tests")].iter().all(|(kind, name)| {
        let list = ["--list", "--format", "terse"];
        says(again(kind, test).args(list), &[&format!("{name}: test\n")], 0)
            && says(again(kind, test).arg("another"), &["running 0 tests"], 0)
            && says(again(kind, test).args(["--exact", name, "--nocapture"]), &["✗"], 1)
    })
}

fn closed(test: &str) -> bool {
    [("nothing", 0), ("panic", 1)].iter().all(|(kind, code)| {
        let (_, closed) = std::io::pipe().expect("there is a pipe");
        says(again(kind, test).stdout(closed), &[], *code)
    })
}

fn replayed(test: &str) -> bool {
    let run = "\u{feff}{\"version\": 2, \"subject\": \"fifo-link\", \"seed\": 7}\r\n";
    let file = project(test).with_extension("json");
    let bytes: Vec<u8> = run.encode_utf16().flat_map(u16::to_le_bytes).collect();
    fs::write(&file, bytes).expect("it can be written");
    says(again("nothing", test).arg("--replay").arg(file), &["All guarantees hold."], 0)
}
