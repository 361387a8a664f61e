//! Accidents that end a program, as the Playground runs it: with the narrowest bundle, and on Linux.

use std::process::Command;

use notes::fixture::Fixture;
use serde_json::Value;
use snippets::bundle::{Library, Sources};

use super::{Notebook, typed};

/// Each accident, and a part of its headline.
const ACCIDENTS: [(&str, &str); 8] = [
    ("loop {}", "did not return"),
    ("loop { std::thread::park() }", "did not return"),
    ("loop { distsys::harness::print_text(\"again\") }", "did not return"),
    ("loop { ctx.send(self.next, name) }", "endless loop"),
    ("loop { Box::leak(Box::new([1u8; 4096])); }", "filled the memory"),
    ("self.on_receive(Deliver { from: name, msg: name }, ctx)", "endless loop"),
    ("for _ in 0..2 { ctx.send(self.next, NodeId(9)) }", "still busy"),
    ("todo!(\"later\")", "not yet implemented: later"),
];

#[test]
#[ignore = "slow"]
fn each_accident_names_its_event_and_keeps_what_was_printed() {
    let notebook = Notebook::read();
    let code = notebook.program("code/harnesses/examples/ring_election.rs", None).joined();
    let sources = Sources::read(&notebook.project.code()).unwrap();
    let bundle = Library::new(&sources.tree().unwrap()).bundle(&code).unwrap().for_editor().text();
    let arms = String::from_iter(ACCIDENTS.map(|(code, _)| format!("{code:?} => {code},")));
    let (before, print) = ("if name == ctx.me", "distsys::harness::print_text(\"before\");");
    let chosen = format!("{print} match &*std::env::args().nth(1).unwrap() {{ {arms} _ => {{}} }}");
    let line = code.lines().position(|it| it.contains(before)).unwrap() + 1;
    let code = typed(&code, before, &format!("{chosen} {before}"));
    let switch = "distsys::harness::run_for_page(|| std::process::Termination::report(main()));";
    let code = typed(&code, "fn main() {", &format!("fn main() {{ {switch}")) + "\n" + &bundle;
    let folder = Fixture::new(&[]);
    let program = notebook.externs.compile_program(folder.project().root(), &code).unwrap();

    for (accident, says) in ACCIDENTS {
        let output = Command::new(&program).arg(accident).output().unwrap();
        let said = String::from_utf8(output.stdout).unwrap();
        let verdict: Value =
            serde_json::from_str(said.split_once("@verdict ").expect(accident).1).unwrap();
        let (headline, run) = (verdict["headline"].as_str().unwrap(), &verdict["run"]);
        assert_eq!(verdict["outcome"], "accident", "{accident}");
        assert!(
            headline.contains(says) && headline.contains(" receives `"),
            "{accident}: {headline}"
        );
        let printed =
            run["printed"].as_array().unwrap().iter().find(|it| it[0] == run["marked"][0]);
        assert!(printed.unwrap()[1].as_str().unwrap().starts_with("before"), "{accident}");
        assert_eq!(verdict["places"][0]["line"] == line, accident.starts_with("todo"));
    }
}
