//! The quick runs accept correct edits, and have the guarantees of the thorough judge.

use std::collections::BTreeSet;
use std::fs;
use std::process::Command;

use book::serve::Judge;
use notes::fixture::Fixture;
use serde::Deserialize;

use super::{Notebook, is_without_scenario, typed};
use crate::side_by_side;

/// Takes the place of the thorough judge. It lists that judge's guarantees, except those about any code, and the
/// guarantees of the course's scenarios of the same names. Then it plays the quick runs.
const LISTING: &str = r#"
fn list(all: &[fn() -> distsys::scenarios::Scenario], chosen: &[&str]) -> std::process::ExitCode {
    for name in chosen {
        let scenario = all.iter().map(|make| make()).find(|it| it.name == *name).expect(name);
        for it in grader::watched(scenario).promises.iter().filter(|it| !it.name.starts_with("node::")) {
            std::println!("thorough {}", it.says);
        }
        for it in distsys::scenarios::scenarios().into_iter().find(|it| it.name == *name).expect(name).promises {
            std::println!("course {}", it.says);
        }
    }
    quick_runs();
    std::process::ExitCode::SUCCESS
}"#;

/// The guarantees that only a harness has. A local pass includes them, because the quick runs follow the thorough ones.
const OF_A_HARNESS: [&str; 3] = [
    // It holds only in runs without an outage.
    "the node learns the time to within a second",
    // It needs a workload of its own.
    "once all sets have ended, all gets return the same value",
    // It stands in for Raft's progress in runs with hand-set times.
    "a node does not keep standing for election in terms that it has already heard of",
];

#[test]
#[ignore = "needs --thorough"]
fn both_judges_have_the_same_guarantees() {
    let notebook = Notebook::read();
    let judge = Judge(notebook.project.clone());
    let crates = judge.crates().unwrap();
    let mains = BTreeSet::from_iter(notebook.editors.iter().map(|it| it.main.as_str()));
    let differences = side_by_side(Vec::from_iter(mains), |main| {
        let code = format!("#![allow(warnings)]\n{}", notebook.program(main, None).joined());
        if !code.contains(".scenario(") {
            assert!(is_without_scenario(main), "{main} names no scenario");
            return None;
        }
        let code = judge.program(main, &code).expect(main);
        let (code, folder) =
            (typed(&code, "::grader::page::judge(", "list(") + LISTING, Fixture::new(&[]));
        let program = crates.compile_program(folder.project().root(), &code);
        match program.and_then(|it| Ok(shell::output_of(&mut Command::new(it))?)) {
            Ok(said) => Some(format!("{main}: {}", difference(&said)?)),
            Err(error) => Some(format!("{main}: {error:#}")),
        }
    });
    let differences = Vec::from_iter(differences.into_iter().flatten());
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

/// Compares the guarantees in the output of [`LISTING`].
fn difference(said: &str) -> Option<String> {
    let [thorough, course, mut quick] = ["thorough ", "course ", "holds   "]
        .map(|start| BTreeSet::from_iter(said.lines().filter_map(|it| it.strip_prefix(start))));
    quick.retain(|says| !OF_A_HARNESS.contains(says));
    let expected = &thorough | &course;
    (quick != expected)
        .then(|| format!("lacks {:?}, and adds {:?}", &expected - &quick, &quick - &expected))
}

#[derive(Deserialize)]
struct CorrectEdit {
    harness: String,
    about: String,
    /// Each text is replaced wherever it occurs in the program.
    edits: Vec<(String, String)>,
}

#[test]
#[ignore = "needs --thorough"]
fn the_quick_runs_accept_correct_edits() {
    let notebook = Notebook::read();
    let file = fs::read(notebook.project.code().join("harnesses/correct-edits.json")).unwrap();
    let all: Vec<CorrectEdit> = serde_json::from_slice(&file).unwrap();
    let rejected = side_by_side(all, |CorrectEdit { harness, about, edits }| {
        let main = format!("code/harnesses/examples/{harness}.rs");
        let mut code = notebook.program(&main, None).joined();
        for (old, new) in edits {
            assert!(code.contains(&old), "{harness} lacks {old}");
            code = code.replace(&old, &new);
        }
        Some(format!("{harness} with {about}: {}", notebook.failure(&code)?))
    });
    let rejected = Vec::from_iter(rejected.into_iter().flatten());
    assert!(rejected.is_empty(), "{}", rejected.join("\n"));
}
