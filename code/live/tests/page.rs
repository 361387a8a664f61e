//! The HTTP interface between the page and the program that shows a project's nodes.

#![allow(clippy::unwrap_used, reason = "a helper of a test may fail as the test does")]

use serde_json::{Value, json};
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};

/// Running program that shows a FIFO link with a bug.
struct Program {
    child: Child,
    host: String,
    token: String,
}

impl Program {
    fn start(configure: impl FnOnce(&mut Command)) -> Self {
        let mut command = Command::new(shell::program!("unbuffered-link"));
        command.arg("--no-open").stdout(Stdio::piped()).env_remove("CARGO_MANIFEST_DIR");
        configure(&mut command);
        let mut child = command.spawn().unwrap();
        let mut lines = BufReader::new(child.stdout.take().unwrap()).lines();
        let line = lines.next().unwrap().unwrap();
        // Output of the nodes must not fill the pipe.
        std::thread::spawn(move || lines.for_each(drop));
        let host = line.split("http://").nth(1).unwrap().split('/').next().unwrap().to_string();
        let mut program = Program { child, host, token: String::new() };
        let (_, page) = program.get("/");
        program.token = between(&page, "data-token=\"", "\"").to_string();
        program
    }

    /// Sends a request, and returns the status and the body of the response.
    fn send(&self, request: &str) -> (u16, String) {
        let mut stream = TcpStream::connect(&self.host).unwrap();
        stream.write_all(request.as_bytes()).unwrap();
        let mut answer = Vec::new();
        stream.read_to_end(&mut answer).unwrap();
        let answer = String::from_utf8_lossy(&answer).into_owned();
        let status = answer.split(' ').nth(1).unwrap().parse().unwrap();
        (status, answer.split_once("\r\n\r\n").unwrap().1.to_string())
    }

    fn get(&self, path: &str) -> (u16, String) {
        self.send(&format!(
            "GET {path} HTTP/1.1\r\nHost: {}\r\nConnection: close\r\n\r\n",
            self.host
        ))
    }

    fn post(&self, host: &str, origin: &str, token: &str, body: &str) -> (u16, String) {
        self.send(&request(host, origin, token, body))
    }

    /// Asks a question as the page does.
    fn ask(&self, question: &Value) -> Value {
        let (status, body) = self.post(&self.host, &self.host, &self.token, &question.to_string());
        assert_eq!(status, 200, "{body}");
        serde_json::from_str(&body).unwrap()
    }

    /// Returns the state after an action of the reader.
    fn act(&self, state: &Value, action: &Value) -> Value {
        self.ask(&json!({ "Do": { "state": state, "action": action } }))["ok"].take()
    }

    fn open(&self) -> Value {
        self.ask(&json!({ "Open": { "lab": "fifo-link", "address": null } }))["ok"].take()
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
    }
}

/// Returns the request with a question.
fn request(host: &str, origin: &str, token: &str, body: &str) -> String {
    format!(
        "POST /ask HTTP/1.1\r\nHost: {host}\r\nOrigin: http://{origin}\r\nX-Notebook-Token: {token}\r\n\
         Content-Type: application/json\r\nContent-Length: {}\r\nConnection: close\r\n\r\n{body}",
        body.len()
    )
}

fn between<'a>(text: &'a str, before: &str, after: &str) -> &'a str {
    text.split_once(before).unwrap().1.split_once(after).unwrap().0
}

/// Returns the broken guarantees of the project's code (side 0), or of the scenario beside it (side
/// 1).
fn broken(view: &Value, side: u64) -> Vec<&str> {
    let verdicts = view["verdicts"].as_array().unwrap().iter();
    let broken = verdicts.filter(|it| it["side"] == side && it["verdict"] == "broken");
    broken.map(|it| it["name"].as_str().unwrap()).collect()
}

/// Returns the ids of the packets in flight.
fn in_flight(view: &Value) -> Vec<&Value> {
    let pending = view["pending"].as_array().unwrap().iter();
    pending.filter(|event| !event["record"].is_null()).map(|event| &event["id"]).collect()
}

#[test]
fn a_reader_steps_drops_doubles_and_crashes_the_builders_own_nodes() {
    let program = Program::start(|_| {});
    let mut view = program.open()["view"].take();
    view = program.act(&view["state"], &json!({ "TakeOver": 0 }));
    while in_flight(&view).len() < 2 {
        view = program.act(&view["state"], &json!({ "Move": "Next" }));
    }
    let carrying = |word: &str| {
        let pending = view["pending"].as_array().unwrap().iter();
        let mut named = pending.filter(|event| event["says"].as_str().unwrap().contains(word));
        named.next().unwrap()["id"].clone()
    };
    let (first, second) = (carrying("alfa"), carrying("bravo"));
    let doubled = program.act(&view["state"], &json!({ "Move": { "Duplicate": first } }));
    assert_eq!(in_flight(&doubled).len(), in_flight(&view).len() + 1);
    let dropped = program.act(&view["state"], &json!({ "Move": { "Drop": first } }));
    assert!(!in_flight(&dropped).contains(&&first));
    // The second message overtakes the first, and this link does not buffer it.
    let mut unbuffered = program.act(&view["state"], &json!({ "Move": { "Take": second } }));
    unbuffered = program.act(&unbuffered["state"], &json!({ "Move": { "Take": first } }));
    assert_eq!(broken(&unbuffered, 0), ["fifo_link::order"]);
    let crashed = program.act(&view["state"], &json!({ "Move": { "Fault": { "Crash": 1 } } }));
    assert_eq!(crashed["nodes"][1]["is"], "down");
}

#[test]
fn the_worked_solution_stands_beside_it_under_the_same_faults() {
    let program = Program::start(|_| {});
    let opened = program.open();
    assert_eq!(opened["lab"]["rivals"][0], json!(["worked", "the worked solution"]));
    let question =
        json!({ "Hunt": { "lab": "fifo-link", "subject": "fifo-link", "from": 0, "seeds": 50 } });
    let found = program.ask(&question)["ok"].take();
    assert!(!found.is_null(), "some run shows that this link does not wait");
    let both = program.act(&found, &json!({ "Beside": "worked" }));
    assert_eq!(broken(&both, 0), ["fifo_link::order"]);
    assert!(broken(&both, 1).is_empty(), "{both}");
}

#[test]
fn the_page_leads_to_the_run_that_failed_last() {
    let folder = tempfile::tempdir().unwrap();
    let project = folder.path().to_owned();
    let kept = project.join("target/grade");
    fs::create_dir_all(&kept).unwrap();
    let run = json!({ "version": 2, "subject": "fifo-link", "seed": 7 });
    let failure = json!({ "step": 0, "promise": "fifo_link::order", "run": run });
    fs::write(kept.join("failure.json"), failure.to_string()).unwrap();
    let program = Program::start(|command| {
        command.env("CARGO_MANIFEST_DIR", &project).env_remove("CARGO");
    });
    let (_, page) = program.get("/");
    assert!(page.contains("failed at step 1, \u{201c}keeps the order\u{201d}"), "{page}");
    let address = between(&page, "href=\"#lab=", "\"");
    let question = json!({ "Open": { "lab": "fifo-link", "address": address } });
    let opened = program.ask(&question)["ok"].take();
    assert_eq!(opened["trouble"], Value::Null);
    assert_eq!(opened["view"]["state"]["run"]["seed"], 7);
}

#[test]
fn only_its_own_page_may_ask_and_no_path_leads_out_of_its_folders() {
    let program = Program::start(|_| {});
    let question = json!({ "Open": { "lab": "fifo-link", "address": null } });
    let (host, token, question) = (&program.host, &program.token, question.to_string());
    assert_eq!(program.post(host, host, token, &question).0, 200);
    assert_eq!(program.post("example.org", "example.org", token, &question).0, 421);
    assert_eq!(program.post(host, "example.org", token, &question).0, 403);
    assert_eq!(program.post(host, host, "guessed", &question).0, 403);
    assert_eq!(program.get("/lab/lab.js").0, 200);
    for path in [
        "/lab/../lab/lab.js",
        "/lab/..%2flab.js",
        "/lab//etc/passwd",
        "/Cargo.toml",
        "/page/page.html",
    ] {
        assert_eq!(program.get(path).0, 404, "{path}");
    }
}

#[test]
fn a_run_without_end_is_ended_and_told() {
    let program = Program::start(|command| {
        command.env("LINK_LOOPS", "1").env("LIVE_PATIENCE", "1");
    });
    let question = json!({ "Open": { "lab": "fifo-link", "address": null } });
    let answer = program.ask(&question);
    assert!(answer["error"].as_str().unwrap().contains("loop for ever"), "{answer}");
}

/// Windows locks the file of a running program. Here, a script stands in for cargo, and another one for its build.
#[test]
#[cfg(unix)]
fn nothing_runs_from_the_file_that_a_reload_rebuilds() {
    use std::os::unix::fs::PermissionsExt as _;

    let folder = tempfile::tempdir().unwrap();
    let project = folder.path();
    let (cargo, built) = (project.join("cargo"), project.join("mine-live"));
    let says = |json: String| format!("echo \"{}\"", json.replace('"', "\\\""));
    let answer = says(format!(r#"{}{{"file":"$0"}}"#, loopback::MARK));
    for (file, script) in [
        (&cargo, says(json!({ "executable": built }).to_string())),
        (&built, format!("read question; {answer}")),
    ] {
        fs::write(file, format!("#!/bin/sh\n{script}\n")).unwrap();
        fs::set_permissions(file, fs::Permissions::from_mode(0o755)).unwrap();
    }
    fs::create_dir(project.join("src")).unwrap();
    let program = Program::start(|command| {
        command.env("CARGO_MANIFEST_DIR", project).env("CARGO", &cargo);
    });
    let edit_and_ask = |edit: u32| {
        fs::write(project.join("src/lib.rs"), edit.to_string()).unwrap();
        std::thread::sleep(std::time::Duration::from_millis(500));
        program.ask(&json!({}))["file"].as_str().map(std::path::PathBuf::from)
    };
    let running = (0..600).find_map(edit_and_ask).expect("the new build answers");
    assert!(running.starts_with(project) && running != built, "{running:?}");
}

#[test]
fn a_run_without_end_ends_when_the_server_is_killed() {
    let mut program = Program::start(|command| {
        command.env("LINK_LOOPS", "1").env("LIVE_PATIENCE", "600").stderr(Stdio::piped());
    });
    let question = json!({ "Open": { "lab": "fifo-link", "address": null } });
    let request = request(&program.host, &program.host, &program.token, &question.to_string());
    let mut page = TcpStream::connect(&program.host).unwrap();
    page.write_all(request.as_bytes()).unwrap();
    let mut errors = BufReader::new(program.child.stderr.take().unwrap()).lines();
    let looping = errors.next().unwrap().unwrap();
    assert!(looping.ends_with("loops"), "{looping}");
    drop(program);
    // The pipe ends when the last process that can write to it has ended.
    let (ended, end) = std::sync::mpsc::channel();
    std::thread::spawn(move || ended.send(errors.count()));
    assert!(end.recv_timeout(std::time::Duration::from_secs(60)).is_ok(), "{looping} on");
}

#[test]
fn a_page_at_a_forwarded_port_may_ask() {
    let program = Program::start(|_| {});
    let question = json!({ "Open": { "lab": "fifo-link", "address": null } });
    let ask = |host, origin| program.post(host, origin, &program.token, &question.to_string()).0;
    assert_eq!(ask("localhost:4000", "localhost:4000"), 200);
    assert_eq!(ask("localhost:4000", "localhost:4001"), 403);
    assert_eq!(ask("example.org:4000", "example.org:4000"), 421);
}
