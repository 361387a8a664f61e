//! Compares the map of the sources with the code that really runs.
//!
//! A mutant can change a recording only if the recording runs its file. So in place of a build for each mutant, there is
//! one in which every function of the algorithms notes its file in a log. The tests then make their recordings anew.
//!
//! Each cached output must list every algorithm that it depends on.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;

use notes::page::{Page, sources_below};
use pages::index::originals;
use pages::index::sources::{Files, Key, SourceMap};
use pages::index::zoo::Zoo;
use serde_json::Value;
use snippets::externs::artifacts;
use syntax::Kind;

use crate::copy::{Copy, TURN};

/// Puts a probe at the start of each function, and one where a recording is compared.
fn add_probes(copy: &Copy) {
    let project = copy.project();
    let zoo = Zoo::read(project).unwrap();
    let patches: Vec<_> = zoo.variants().filter_map(|(name, _)| zoo.patch(name)).collect();
    for file in sources_below(&project.code().join("src/algorithms")).unwrap() {
        let name = project.name_of(&file);
        let noted = "static NOTED: std::sync::atomic::AtomicUsize = std::sync::atomic::AtomicUsize::new(0);";
        copy.edit(&name, |mut text| {
            // The patches of the mutants must still fit.
            let patched = patches.iter().filter(|(module, ..)| name.ends_with(module));
            let patched: Vec<_> = patched
                .filter_map(|(_, old, _)| text.find(old).map(|at| at..at + old.len()))
                .collect();
            let items = syntax::parse(&text).unwrap();
            let functions = syntax::functions(&items)
                .filter(|it| matches!(it.kind, Kind::Function { is_const: false, .. }));
            let starts: BTreeSet<_> = functions.map(|it| it.body.clone().unwrap().start).collect();
            for at in
                starts.into_iter().rev().filter(|at| !patched.iter().any(|it| it.contains(at)))
            {
                text.insert_str(at, &format!("{noted} crate::layer::ran({name:?}, &NOTED);"));
            }
            assert!(
                patched.is_empty() || text.contains("NOTED"),
                "{name} has mutants, but no probe"
            );
            text
        });
    }
    copy.edit("code/src/contract/layer.rs", |text| text + include_str!("probe.txt"));
    copy.edit("code/tests/support/Cargo.toml", |text| {
        text.replace("[dependencies]", "[dependencies]\ncontract.workspace = true")
    });
    let check = "check_file(&path(name), actual);";
    copy.edit("code/tests/support/golden.rs", |text| {
        text.replace(check, &format!("contract::layer::recorded(name); {check}"))
    });
    originals::bless(project).unwrap();
}

/// Runs a command, and returns its log.
fn log_of(command: &mut Command) -> String {
    let log = tempfile::NamedTempFile::new().unwrap();
    command
        .env("PROBE_LOG", log.path())
        .env("RAYON_NUM_THREADS", "1")
        .env_remove("DISTSYS_FULL")
        .env_remove("DISTSYS_THOROUGH")
        .output()
        .unwrap();
    fs::read_to_string(log).unwrap()
}

/// Returns whether a function of this source compares a golden file, or calls another of its functions that does.
fn may_record(source: &str, function: &str) -> bool {
    let items = syntax::parse(source).unwrap();
    let body = |item: &syntax::Item| &source[item.range.clone()];
    let recording: Vec<_> =
        syntax::functions(&items).filter(|it| body(it).contains("golden::check")).collect();
    let mut named = syntax::functions(&items).filter(|it| it.name == function);
    named.any(|it| recording.iter().any(|other| body(it).contains(&other.name)))
}

/// Returns a command for each test of a program that may make a recording.
fn recording_tests(program: &Value) -> Vec<Command> {
    let [file, root, manifest] =
        [&program["executable"], &program["target"]["src_path"], &program["manifest_path"]]
            .map(|it| Path::new(it.as_str().unwrap()));
    let records = |test: &&str| {
        let module = test
            .rsplit_once("::")
            .map(|(module, _)| root.with_file_name(module.replace("::", "/")));
        let sources =
            module.map_or(vec![root.into()], |it| vec![it.with_extension("rs"), it.join("mod.rs")]);
        let name = test.rsplit("::").next().unwrap();
        sources.iter().any(|it| fs::read_to_string(it).is_ok_and(|text| may_record(&text, name)))
    };
    let command = |test: &str| {
        let mut command = Command::new(file);
        command.args(["--exact", test]).current_dir(manifest.with_file_name(""));
        command
    };
    let list = shell::output_of(Command::new(file).arg("--list")).unwrap();
    list.lines()
        .filter_map(|line| line.strip_suffix(": test"))
        .filter(records)
        .map(command)
        .collect()
}

/// Returns each recording in a log, with the files that have run since the one before it.
fn recordings_in(log: &str) -> Vec<(&str, Files)> {
    let (mut all, mut files) = (Vec::new(), Files::new());
    for (what, name) in log.lines().map(|line| line.split_once(' ').unwrap()) {
        if what == "recorded" {
            all.push((name.rsplit_once('.').unwrap().0, std::mem::take(&mut files)));
        } else {
            files.insert(name.to_owned());
        }
    }
    all
}

/// Returns the words of each `{{#run}}` of the notebook.
fn runs(copy: &Copy) -> Vec<Vec<String>> {
    let directives = Page::all(copy.project())
        .unwrap()
        .into_iter()
        .flat_map(|it| it.document().directives("run"));
    directives.map(|it| shlex::split(&it.words.unwrap()).unwrap()).collect()
}

#[test]
#[ignore = "slow"]
fn no_recording_runs_a_file_that_the_map_does_not_give_it() {
    let (_turn, copy) = (TURN.lock(), Copy::new());
    let (project, runs) = (copy.project(), runs(&copy));
    add_probes(&copy);
    let targets = front::names::topics(project)
        .known
        .into_iter()
        .chain(["crates", "machinery", "programs"].map(String::from));
    let mut cargo =
        copy.cargo("code", "build --message-format=json-render-diagnostics --bin scenario");
    cargo
        .args(targets.map(|it| format!("--test={it}")))
        .args(runs.iter().map(|it| format!("--example={}", it[0])));
    let mut programs = artifacts(&shell::output_of(&mut cargo).unwrap());
    programs.retain(|it| it["executable"].is_string());
    let (tests, others): (Vec<_>, Vec<_>) =
        programs.iter().partition(|it| it["profile"]["test"] == true);
    let files: BTreeMap<_, _> = others
        .iter()
        .map(|it| (it["target"]["name"].as_str().unwrap(), it["executable"].as_str().unwrap()))
        .collect();

    let (map, started) = (SourceMap::read(project), serde_json::to_string(&files).unwrap());
    let tests = tests.into_iter().flat_map(recording_tests).collect();
    let logs =
        checks::side_by_side(tests, |mut test| log_of(test.env("DISTSYS_PROGRAMS", &started)));
    let mut truth = Vec::new();
    for (name, ran) in logs.iter().flat_map(|log| recordings_in(log)) {
        truth.push((Key::Recording(name), ran.clone()));
        truth.extend(name.starts_with("lab-").then_some((Key::Module("labs"), ran)));
    }
    let ran = |program: &str, options: &[String]| {
        let log = log_of(
            Command::new(files[program]).args(options).env("NOTEBOOK_FIGURE", copy.path("figure")),
        );
        log.lines().map(|line| line["ran ".len()..].to_owned()).collect::<Files>()
    };
    truth.extend(runs.iter().map(|words| (Key::Example(&words[0]), ran(&words[0], &words[1..]))));
    truth.extend(
        map.scenarios().map(|name| (Key::Scenario(name), ran("scenario", &[name.to_owned()]))),
    );

    truth.retain(|(key, _)| !map.unused_by(*key).is_empty());
    let missed = truth.iter().map(|(key, ran)| (key.to_string(), ran & &map.unused_by(*key)));
    assert_eq!(missed.filter(|(_, files)| !files.is_empty()).collect::<Vec<_>>(), []);
    let tested: BTreeSet<_> =
        truth.iter().filter(|(_, ran)| !ran.is_empty()).map(|(key, _)| key.to_string()).collect();
    println!("{} entries of the map have run algorithms, and none that it lacks", tested.len());
    assert!(tested.len() >= 200, "the probes have noticed too little");
}
