//! A builder's own state machine as three processes.

#![allow(clippy::disallowed_methods, clippy::unwrap_used, reason = "a test of processes")]

mod box_office;

use distsys::formats::{Datum, Kind};
use distsys::layer::NodeId;
use net::cluster::client::Client;
use net::cluster::processes::{Cluster, Plan};
use std::env;
use std::io::Write as _;
use std::path::Path;
use std::process::{Command, ExitCode, Output, Stdio};
use std::sync::mpsc;
use tempfile::TempDir;

const NAME: &str = "box-office";

const TESTS: [(&str, fn()); 3] = [
    ("service_session", the_session_of_the_page),
    ("service_kills", no_seat_is_lost_or_sold_twice_if_nodes_are_killed_during_sales),
    ("service_options", only_the_options_that_work_are_offered),
];

fn main() -> ExitCode {
    if env::args().nth(1).as_deref() == Some(NAME) {
        return box_office::MAIN();
    }
    let selected = shell::selected_tests(&TESTS.map(|(name, _)| name), env::args_os().skip(1));
    for (name, test) in TESTS.iter().filter(|(name, _)| selected.contains(name)) {
        test();
        println!("test {name} ... ok");
    }
    ExitCode::SUCCESS
}

fn output(folder: &Path, options: &[&str], input: &str) -> Output {
    let mut program = Command::new(env::current_exe().unwrap());
    program.args([NAME, "--dir"]).arg(folder).args(options);
    program.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut process = program.spawn().unwrap();
    process.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    process.wait_with_output().unwrap()
}

/// Starts a cluster, and returns its answer to each command.
fn answers(folder: &Path, commands: &[&str]) -> Vec<String> {
    let output = output(folder, &[], &commands.join("\n"));
    let said = String::from_utf8_lossy(&output.stdout);
    let lines = said.lines().filter(|line| !line.contains(" leads in term ")).skip(2);
    let answers: Vec<_> = lines.map(String::from).collect();
    assert_eq!(answers.len(), commands.len(), "{output:?}");
    answers
}

fn the_session_of_the_page() {
    let folder = TempDir::new().unwrap();
    let commands = [
        "take 3",
        "kill A",
        "take 2",
        "kill B",
        "kill C",
        "restart A",
        "restart B",
        "take 1",
        "at A left",
        "take 200",
        "buy 1",
    ];
    let pairs = commands.iter().zip(answers(folder.path(), &commands));
    let session: Vec<_> =
        pairs.map(|(command, answer)| format!("> {command}\n{answer}\n")).collect();
    let golden = shell::package_folder().join("golden/session-box-office.txt");
    support::golden::check_file(&golden, &session.concat());

    // A new process continues with the same data.
    let json = r#"{"process": 0, "type": "invoke", "f": "take", "value": 1}"#;
    assert_eq!(
        answers(folder.path(), &[json, "at C left", "kill C", "restart C", "at C left"]),
        ["Seats([7])", "Left(93)", "C is killed", "C starts again", "Left(93)"]
    );
}

/// Takes one seat after the other, and reports each sale. A seat may be skipped only for a command whose result is unknown.
fn sell(mut client: Client, sales: &mpsc::Sender<u32>) {
    let (mut last, mut unknown) = (0, 0);
    while last < 40 {
        client.turn_to(NodeId((client.node.0 + 1) % 3));
        let outcome = client.ask("take", Datum::Int(1)).unwrap();
        unknown += u32::from(outcome.kind == Kind::Info);
        assert!(unknown < 40, "the cluster does not recover: {outcome:?}");
        let text = outcome.value.name().unwrap();
        assert!(outcome.kind != Kind::Fail || text.contains("does not answer"), "{text}");
        if outcome.kind == Kind::Ok {
            let seat: u32 = text.trim_matches(|it: char| !it.is_numeric()).parse().unwrap();
            assert!(seat > last, "seat {seat} follows {last}, so a command was lost");
            unknown = unknown.checked_sub(seat - last - 1).expect("no command is repeated");
            last = seat;
            sales.send(seat).unwrap();
        }
    }
}

fn no_seat_is_lost_or_sold_twice_if_nodes_are_killed_during_sales() {
    let folder = TempDir::new().unwrap();
    let plan =
        Plan { algorithm: NAME.into(), nodes: 3, folder: folder.path().into(), options: vec![] };
    let mut cluster = Cluster::start(env::current_exe().unwrap(), plan).unwrap();
    let client = Client::new(cluster.addresses.clone(), folder.path()).unwrap();
    let (sales, sold) = mpsc::channel();
    let seller = std::thread::spawn(move || sell(client, &sales));
    for _ in sold.iter().step_by(14) {
        cluster.nodes().for_each(|node| cluster.kill(node));
        cluster.nodes().for_each(|node| cluster.restart(node, &[]).unwrap());
    }
    seller.join().unwrap();
}

fn only_the_options_that_work_are_offered() {
    let folder = TempDir::new().unwrap();
    let help = String::from_utf8(output(folder.path(), &["--help"], "").stdout).unwrap();
    assert!(help.contains("Commands: take, left;") && !help.contains("--speed"), "{help}");
    let error = String::from_utf8(output(folder.path(), &["--speed"], "").stderr).unwrap();
    assert!(error.contains("--speed need a map"), "{error}");
}
