//! Each edit that a solution or a *Try it* suggests succeeds, and prints what its page promises.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use front::course::LESSONS;
use front::project::Project;
use notes::page::Page;
use serde::Deserialize;

use super::{Notebook, typed};
use checks::side_by_side;

/// An entry of `examples/experiments.json`.
#[derive(Deserialize)]
struct Experiment {
    page: String,
    /// `Try it`, or an exercise as in `Exercise 7:`.
    program: String,
    edits: Vec<(String, String)>,
    /// Parts of the output, in which all white space is one blank, and `$` marks the end.
    says: Vec<String>,
    #[serde(default)]
    lacks: Vec<String>,
}

fn experiments(project: &Project) -> Vec<Experiment> {
    serde_json::from_slice(&fs::read(project.code().join("examples/experiments.json")).unwrap())
        .unwrap()
}

/// Returns the code of the programs that invite an experiment, by their pages and names.
fn programs(project: &Project) -> BTreeMap<(String, String), String> {
    let mut programs = BTreeMap::new();
    for path in LESSONS.iter().map(|lesson| project.src().join(lesson)) {
        let page = Page::read(project, &path).unwrap().with_includes(project);
        for fence in page.fences().into_iter().filter(|it| it.says("editable")) {
            let below = page.text()[fence.bytes.end..].trim_start();
            let name =
                match fence.code.strip_prefix("// Exercise ").and_then(|it| it.split_once(' ')) {
                    Some((number, _)) => format!("Exercise {number}"),
                    None if below.starts_with("<details class=\"hint answer\">") => "Try it".into(),
                    None => continue,
                };
            let key = (path.file_stem().unwrap().display().to_string(), name);
            assert!(programs.insert(key, fence.code).is_none(), "{} has two", page.name());
        }
    }
    programs
}

#[test]
fn each_answer_and_each_try_it_has_an_experiment() {
    let project = Project::find().unwrap();
    let tried: BTreeSet<_> =
        experiments(&project).into_iter().map(|it| (it.page, it.program)).collect();
    assert_eq!(tried, programs(&project).into_keys().collect());
}

#[test]
#[ignore = "slow"]
fn each_suggested_edit_prints_what_its_page_promises() {
    let notebook = Notebook::read();
    let programs = programs(&notebook.project);
    let faults = side_by_side(experiments(&notebook.project), |it| {
        let code = programs[&(it.page.clone(), it.program.clone())].clone();
        let code = it.edits.iter().fold(code, |code, (old, new)| typed(&code, old, new));
        let (succeeds, said) = notebook.run(&code);
        let said = said.split_whitespace().collect::<Vec<_>>().join(" ") + "$";
        let has = |part: &String| said.contains(part);
        let is_kept = succeeds && it.says.iter().all(has) && !it.lacks.iter().any(has);
        (!is_kept).then(|| format!("{}, {} {said}", it.page, it.program))
    });
    let faults: Vec<_> = faults.into_iter().flatten().collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
