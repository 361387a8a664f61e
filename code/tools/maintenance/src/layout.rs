//! Tests of the workspace's layout, as `cargo metadata` reports it.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use front::project::Project;
use serde_json::Value;
use snippets::externs::{LIBRARY, artifacts, package_of};

/// Packages, each with those that it imports.
type Graph = BTreeMap<String, BTreeSet<String>>;

fn metadata() -> Value {
    let mut cargo = Project::find().unwrap().cargo("metadata");
    let said = shell::output_of(cargo.args(["--no-deps", "--format-version=1"])).unwrap();
    serde_json::from_str(&said).unwrap()
}

/// Returns the packages that each package needs in order to compile, with any features.
fn imports() -> Graph {
    let metadata = metadata();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let mut imports = Graph::new();
    for package in metadata["packages"].as_array().unwrap() {
        let all = package["dependencies"].as_array().unwrap().iter();
        let own = all.filter(|it| it["path"].is_string() && it["kind"] != "dev");
        imports.insert(text(&package["name"]), own.map(|it| text(&it["name"])).collect());
    }
    imports
}

/// Returns all that `start` imports, directly or not.
fn reachable<'a>(graph: &'a Graph, start: &str) -> BTreeSet<&'a str> {
    let (mut found, mut next) = (BTreeSet::new(), Vec::from_iter(&graph[start]));
    while let Some(name) = next.pop() {
        if found.insert(name.as_str()) {
            next.extend(&graph[name]);
        }
    }
    found
}

#[test]
fn the_first_page_compiles_no_downloads_checks_or_algorithms() {
    let imports = imports();
    // The programs of `cargo book serve` and of `mdbook serve`.
    for program in ["front", "book", "renderer", "pages"] {
        let compiled = reachable(&imports, program);
        for package in ["paper", "checks", "maintenance", "algorithms"] {
            assert!(imports.contains_key(package), "there is no package {package}");
            assert!(!compiled.contains(package), "{program} imports {package}");
        }
    }
}

/// Returns the third-party crates that a package needs, with the features that the tools have together.
fn third_party_crates(package: &str) -> BTreeSet<String> {
    let mut cargo = Project::find().unwrap().cargo("build");
    cargo.args(front::programs::tool_arguments(package)).arg("--message-format=json");
    let artifacts = artifacts(&shell::output_of(&mut cargo).unwrap());
    let foreign =
        artifacts.iter().filter(|it| !it["package_id"].as_str().unwrap().starts_with("path+"));
    foreign.map(|it| package_of(it).unwrap().split('@').next().unwrap().to_owned()).collect()
}

#[test]
fn each_crate_of_the_first_page_has_been_decided_on() {
    let decided = "anyhow arraydeque bitflags bumpalo foldhash hashbrown hashlink hmac-sha256 html5gum itoa libc \
        memchr percent-encoding pulldown-cmark pulldown-cmark-escape pulldown-latex same-file serde_core serde_json shlex similar \
        serde_spanned strsim sysinfo tinyvec toml toml_datetime toml_parser toml_writer unicase unicode-normalization walkdir winnow \
        yaml-rust2 zmij";
    let mut compiled = third_party_crates("pages");
    compiled.retain(|name| !name.starts_with("windows") && !name.starts_with("winapi"));
    assert_eq!(
        compiled,
        decided.split_whitespace().map(String::from).collect(),
        "every reader waits for these crates: measure a new one with `waiting --first-minute` before you list it"
    );
}

#[test]
fn book_toml_starts_the_tools_preprocessor() {
    let project = Project::find().unwrap();
    let book: toml::Table =
        shell::read_text(project.root().join("book.toml")).unwrap().parse().unwrap();
    let crates_of = |arguments: &[&str]| -> BTreeSet<_> {
        let said =
            shell::output_of(project.cargo("build").args(arguments).arg("--message-format=json"));
        let described =
            |artifact: &Value| format!("{} {}", artifact["package_id"], artifact["features"]);
        artifacts(&said.unwrap()).iter().map(described).collect()
    };
    for (name, table) in book["preprocessor"].as_table().unwrap() {
        let command = table["command"].as_str().unwrap();
        assert!(
            command.starts_with("cargo run --manifest-path code/Cargo.toml -p pages"),
            "{name}"
        );
    }
    let alone = crates_of(&["-p", "pages"]);
    let different = &crates_of(&front::programs::tool_arguments("pages")) - &alone;
    assert!(different.is_empty(), "add these features to tools/pages/Cargo.toml: {different:#?}");
}

#[test]
fn a_new_project_needs_nothing_for_grading_a_class() {
    let mut cargo = Project::find().unwrap().cargo("build");
    cargo.args(front::programs::arguments_for("new", &[])).arg("--message-format=json");
    let compiled = artifacts(&shell::output_of(&mut cargo).unwrap());
    assert!(compiled.iter().all(|artifact| artifact["target"]["name"] != "zip"));
}

#[test]
fn a_newcomer_s_commands_compile_nothing_of_the_server_or_of_the_maintainers() {
    let imports = imports();
    for program in ["paper", "checks"] {
        let compiled = reachable(&imports, program);
        for package in ["book", "maintenance", "benches"] {
            assert!(!compiled.contains(package), "{program} imports {package}");
        }
    }
    let mut cargo = Project::find().unwrap().cargo("test");
    cargo.args(["--no-run", "--message-format=json"]);
    cargo.args(["--test=guarantees", "--test=designs", "--test=solved"]);
    let compiled = artifacts(&shell::output_of(&mut cargo).unwrap());
    assert!(compiled.iter().all(|artifact| artifact["target"]["name"] != "stateright"));
}

#[test]
fn a_site_without_pdfs_needs_no_pdf_library() {
    assert!(!third_party_crates("paper").contains("lopdf"));
}

#[test]
fn snippets_runs_examples_and_tests_share_one_build_of_the_library() {
    let project = Project::find().unwrap();
    let files = |command: &str, targets: &[&str]| {
        let said =
            shell::output_of(project.cargo(command).args(targets).arg("--message-format=json"));
        let artifacts = artifacts(&said.unwrap());
        let is_it = |it: &Value| it["target"]["name"] == "distsys" && it["executable"].is_null();
        artifacts.into_iter().find(is_it).expect("the library is compiled")["filenames"].take()
    };
    let of_snippets = files("build", &LIBRARY);
    for (command, targets) in [
        ("build", &[&LIBRARY[..], &["--bin", "scenario"]].concat()[..]),
        ("build", &["--example", "chandy_lamport"]),
        ("test", &["--no-run", "--example", "chandy_lamport"]),
        ("test", &["--no-run", "--test", "guarantees"]),
        ("test", &["--no-run", "--tests"]),
        ("build", &[&LIBRARY[..], &["-p", "library", "-p", "my_code", "--lib"]].concat()),
    ] {
        assert_eq!(files(command, targets), of_snippets, "cargo {command} {targets:?}");
    }
}

#[test]
fn the_owner_s_crate_alone_needs_no_second_build() {
    let compiled = |selection: &[&str]| {
        let mut cargo = Project::find().unwrap().cargo("test");
        cargo.args(["--no-run", "--tests", "--message-format=json"]).args(selection);
        artifacts(&shell::output_of(&mut cargo).unwrap())
    };
    let shared = compiled(&[]);
    for own in compiled(&["-p", "my_code"]) {
        let same: Vec<_> = shared.iter().filter(|it| it["target"] == own["target"]).collect();
        assert!(
            same.iter().any(|it| it["filenames"] == own["filenames"]),
            "give {} the features {} in tools/shared_build/Cargo.toml; it has {}",
            own["package_id"],
            same[0]["features"],
            own["features"]
        );
    }
}

#[test]
fn no_package_depends_on_the_owner_s_crate() {
    let metadata = metadata();
    for package in metadata["packages"].as_array().unwrap() {
        let dependencies = package["dependencies"].as_array().unwrap();
        assert!(dependencies.iter().all(|it| it["name"] != "my_code"), "{}", package["name"]);
    }
}

#[test]
fn a_topic_is_a_feature_and_a_test_target_of_the_same_name() {
    let metadata = metadata();
    let packages = metadata["packages"].as_array().unwrap();
    let package = |name: &str| packages.iter().find(|it| it["name"] == name).unwrap();
    for topic in front::names::topics(&Project::find().unwrap()).known {
        for name in ["algorithms", "scenarios", "distsys", "zoo"] {
            let features = &package(name)["features"];
            assert!(features[&topic].is_array(), "{name} lacks the feature {topic}");
            let all = features["all"].as_array().unwrap();
            assert!(all.iter().any(|it| *it == topic), "the feature all of {name} lacks {topic}");
        }
        let targets = package("tests")["targets"].as_array().unwrap();
        assert!(targets.iter().any(|it| it["name"] == topic), "tests lacks the target {topic}");
    }
}

#[test]
fn every_test_is_in_a_package_whose_tests_are_run() {
    let (project, metadata) = (Project::find().unwrap(), metadata());
    let run = metadata["workspace_default_members"].as_array().unwrap();
    let packages = metadata["packages"].as_array().unwrap().iter();
    let folders: BTreeMap<_, _> = packages
        .map(|package| {
            let manifest = Path::new(package["manifest_path"].as_str().unwrap());
            (manifest.parent().unwrap(), run.contains(&package["id"]))
        })
        .collect();
    let mut files = Vec::new();
    shell::list_files(&project.code(), &mut files);
    let is_never_run = |file: &&PathBuf| {
        let package = file.ancestors().find(|folder| folder.join("Cargo.toml").is_file()).unwrap();
        let has_test = |code: String| code.lines().any(|line| line.trim() == "#[test]");
        file.extension().is_some_and(|ending| ending == "rs")
            && folders.get(package) != Some(&true)
            && has_test(shell::read_text(file).unwrap())
    };
    let never_run: Vec<_> = files.iter().map(|(file, ..)| file).filter(is_never_run).collect();
    assert!(never_run.is_empty(), "no default member of the workspace has {never_run:?}");
}

#[test]
fn the_course_ships_no_stray_page() {
    let project = Project::find().unwrap();
    let mut strays = Vec::new();
    shell::list_files(&project.src(), &mut strays);
    let listed = front::course::listed_pages(&project).unwrap();
    let names = strays.iter().map(|(file, ..)| project.name_of(file));
    let is_stray = |name: &String| {
        let page = name.strip_prefix("src/").unwrap_or(name);
        page.ends_with(".md") && page != "SUMMARY.md" && !listed.iter().any(|it| it == page)
    };
    assert_eq!(
        names.filter(is_stray).collect::<Vec<_>>(),
        [""; 0],
        "SUMMARY.md does not list these"
    );
}
