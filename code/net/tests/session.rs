//! `cargo book cluster` as its users see it: commands on standard input, and one line of answer for
//! each.

use super::{Folder, copy, judged};
use net::cluster::algorithms::algorithms;
use std::io::{BufRead as _, BufReader, Write as _};
use std::path::Path;
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};

/// A running program that reads commands.
struct Session {
    process: Child,
    commands: ChildStdin,
    answers: BufReader<ChildStdout>,
}

impl Session {
    fn start(arguments: &[&str], folder: &Path) -> Self {
        let mut process = Command::new(shell::program!("cluster"))
            .args(arguments)
            .arg("--dir")
            .arg(folder)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let commands = process.stdin.take().unwrap();
        let answers = BufReader::new(process.stdout.take().unwrap());
        Session { process, commands, answers }
    }

    /// Returns the next line, without messages about new leaders.
    fn line(&mut self) -> String {
        loop {
            let mut line = String::new();
            assert_ne!(self.answers.read_line(&mut line).unwrap(), 0, "it has ended");
            if !line.contains(" leads in term ") {
                return line;
            }
        }
    }

    /// Runs these commands, and returns them with their answers.
    fn say(&mut self, commands: &[&str]) -> String {
        let mut said = String::new();
        for command in commands {
            writeln!(self.commands, "{command}").unwrap();
            said += &format!("> {command}\n{}", self.line());
        }
        said
    }

    fn end(mut self) {
        writeln!(self.commands, "quit").unwrap();
        assert!(self.process.wait().unwrap().success());
    }
}

#[test]
fn a_map_goes_on_while_a_minority_is_killed_or_cut_off() {
    let folder = Folder::new("session");
    let mut session = Session::start(&["raft", "--nodes", "3"], &folder);
    let hints = [session.line(), session.line()].concat();
    assert!(hints.contains("keeps its files in") && hints.contains("kill A"), "{hints}");
    let said = session.say(&[
        "put x 1",
        "kill A",
        "cas x 1 2",
        "restart A",
        "cut B C",
        "cas x 1 3",
        "heal",
        "get x",
        "at A get x",
    ]);
    super::golden::check("session.txt", &said);
    // A client in another process sees the same map.
    let mut client = Session::start(&["raft", "--client"], &folder);
    assert_eq!(client.say(&["put y 7", "get y", "kill A"]).matches("error").count(), 1);
    client.end();
    session.end();
    let report = judged(&folder);
    assert_eq!((report.linearizable, report.operations[0]), (Some(true), 6), "{report}");

    // A new process goes on with the same data.
    let mut session = Session::start(&["raft"], &folder);
    session.line();
    session.line();
    assert_eq!(session.say(&["get x"]), "> get x\n2\n");
    let twice = Command::new(shell::program!("cluster"))
        .args(["raft", "--dir", folder.to_str().unwrap()])
        .output()
        .unwrap();
    let error = String::from_utf8(twice.stderr).unwrap();
    assert!(error.contains("runs in") && error.contains("already"), "{error}");
    session.end();
}

#[test]
fn transactions_and_copies_are_asked_in_the_same_way() {
    for (name, commands) in [
        ("two-phase-commit", &["txn x 1 y 2", "at A get x", "at B get x", "at C get x"][..]),
        ("store", &["put x 1", "put x null", "get x", "cas x 1 2"]),
        ("crdt-values", &["put x 1", "get x", "restart B"]),
    ] {
        let folder = Folder::new(&format!("session-{name}"));
        let mut session = Session::start(&[name], &folder);
        session.line();
        session.line();
        super::golden::check(&format!("session-{name}.txt"), &session.say(commands));
        session.end();
    }
}

/// The first release wrote the folders in `format-1`, with `--record`, while a client set x to 1. Never write them anew.
#[test]
fn folders_and_recordings_of_the_first_release_open() {
    for name in ["raft", "two-phase-commit", "store"] {
        let folder = Folder::new(name);
        copy(&shell::package_folder().join("tests/format-1").join(name), &folder);
        let algorithm = algorithms().into_iter().find(|it| it.name == name).unwrap();
        let replay = (algorithm.replay)(&folder).unwrap();
        assert!(
            replay.events > 5 && replay.difference.is_none(),
            "{name}: {:?}",
            replay.difference
        );
        // Another test may use the old ports now, and would be taken for this cluster.
        std::fs::remove_file(folder.join("addresses")).unwrap();
        let mut session = Session::start(&[name], &folder);
        session.line();
        session.line();
        assert_eq!(session.say(&["get x"]), "> get x\n1\n", "{name}");
        session.end();
    }
}

/// Release `bb76ad97` added the watermarks. Only A has the write of x, so its stable storage is the longest.
#[test]
fn the_first_watermarks_are_read() {
    let output_after = |change: fn(&Path)| {
        let folder = Folder::new("watermarks");
        copy(&shell::package_folder().join("tests/format-1/watermarks"), &folder);
        change(&folder);
        let mut cluster = Command::new(shell::program!("cluster"));
        let output = cluster.args(["store", "--dir"]).arg(&*folder).stdin(Stdio::null()).output();
        String::from_utf8(output.unwrap().stderr).unwrap()
    };
    assert!(!output_after(|_| {}).contains("lost entries"));
    let said = output_after(|folder| std::fs::remove_file(folder.join("A/stable")).unwrap());
    assert!(said.contains("it had at least 43"), "{said}");
}

/// Returns the output of a program that gets these bytes as its input.
fn output_for(program: &mut Command, input: &[u8]) -> String {
    let mut process = program.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    process.stdin.take().unwrap().write_all(input).unwrap();
    String::from_utf8(process.wait_with_output().unwrap().stdout).unwrap()
}

#[test]
fn commands_are_read_as_powershell_saves_them() {
    let script = "\u{feff}put x 41\r\nget x\r\n";
    let utf16: Vec<u8> = script.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for input in [script.as_bytes(), &utf16] {
        let (folder, mut cluster) =
            (Folder::new("saved"), Command::new(shell::program!("cluster")));
        let said = output_for(cluster.args(["raft", "--nodes", "1", "--dir"]).arg(&*folder), input);
        assert!(said.lines().any(|line| line == "41"), "{said}");
    }
}

#[test]
fn a_node_whose_disk_is_full_is_named_with_its_disk() {
    let folder = Folder::new("full");
    let mut cluster = super::cluster("raft", 1, &folder, &[]);
    let node = distsys::layer::NodeId(0);
    cluster.kill(node);
    cluster.restart(node, &["--room".to_string(), "1000".to_string()]).unwrap();
    let mut client = Session::start(&["raft", "--client"], &folder);
    let said = client.say(&[&format!("put x {}", "a".repeat(2000))]);
    assert!(said.contains("the result is unknown") && !said.contains("buffer"), "{said}");
    while cluster.is_up(node) {
        std::thread::yield_now();
    }
    let said = client.say(&["get x"]);
    assert!(said.contains("no node answers; A has stopped: cannot store on its disk"), "{said}");
}

/// A limit on the size of files stands in for the full disk, which the result of the put does not fit on.
#[test]
#[cfg(unix)]
fn a_result_that_does_not_fit_on_the_disk_leaves_its_operation_open() {
    let folder = Folder::new("no-room");
    let _cluster = super::cluster("raft", 1, &folder, &[]);
    let mut client = Command::new("sh");
    client.args(["-c", "trap '' XFSZ; ulimit -f 1; exec \"$0\" raft --client --dir \"$1\""]);
    client.arg(shell::program!("cluster")).arg(&*folder);
    // The limit is 512 or 1024 bytes, depending on the shell.
    let script = format!("put x {}\nput y {}\n", "a".repeat(300), "b".repeat(200));
    let said = output_for(&mut client, script.as_bytes());
    assert!(said.contains("history.json: the disk is full; the operation may have"), "{said}");
    let script = b"get x\nget y\n";
    let mut reader = Command::new(shell::program!("cluster"));
    output_for(reader.args(["raft", "--client", "--dir"]).arg(&*folder), script);
    assert_eq!(judged(&folder).linearizable, Some(true));
}

/// The limit is the usual one on macOS. Each node of the map CRDT connects to every other.
#[test]
#[cfg(unix)]
fn nine_nodes_run_with_256_open_files_and_twenty_ask_for_more() {
    let limited = |arguments: &str, input: &str| {
        let (folder, mut cluster) = (Folder::new("files"), Command::new("sh"));
        let script = format!("ulimit -n 256; exec \"$0\" {arguments} --dir \"$1\" 2>&1");
        cluster.args(["-c", &script, &shell::program!("cluster")]).arg(&*folder);
        output_for(&mut cluster, input.as_bytes())
    };
    let puts = ('A'..='I').map(|node| format!("at {node} put x 1\n")).collect::<Vec<_>>().concat();
    for algorithm in ["raft", "raft --udp", "crdt-map"] {
        let said = limited(&format!("{algorithm} --nodes 9"), &format!("put x 0\n{puts}{puts}"));
        assert_eq!(said.lines().filter(|line| *line == "ok").count(), 19, "{algorithm}: {said}");
    }
    let said = limited("raft --nodes 20", "");
    assert!(said.contains("`ulimit -n 1024`"), "{said}");
}

/// The workflow runs this script on macOS and Windows.
#[test]
#[cfg(unix)]
fn the_check_of_the_answers_fails_if_the_nodes_are_killed() {
    let check = |filter: &str| {
        let (folder, mut bash) = (Folder::new("answers"), Command::new("bash"));
        bash.arg(shell::package_folder().join("tests/answers.sh"));
        bash.args(["sh", "-c", &format!("{filter} | \"$0\" raft --dir \"$1\"")]);
        let output = bash.arg(shell::program!("cluster")).arg(&*folder).output().unwrap();
        (output.status.success(), String::from_utf8(output.stdout).unwrap())
    };
    assert_eq!(check("cat"), (true, String::new()));
    let (passes, said) = check("(printf 'kill %s\\n' A B C; grep -v restart)");
    assert!(!passes && said.contains("no node answers"), "{said}");
}
