//! `cargo book detach`, with a tiny stand-in for the notebook. `.ci/packages` tries the real one.

#![allow(clippy::unwrap_used, reason = "a test")]

use std::fs;
use std::path::PathBuf;
use std::process::Command;
use tempfile::TempDir;

const WORKFLOW: &str = "mine/.github/workflows/grade.yml";

/// A folder with a `published` notebook, its clone `notebook`, and the project `mine`.
struct Machine(TempDir);

impl Machine {
    fn new() -> Self {
        let machine = Machine(TempDir::new().unwrap());
        machine.write(
            "gitconfig",
            "[user]\nname = A\nemail = a@example.org\n[init]\ndefaultBranch = main\n",
        );
        machine.write("published/book.toml", "");
        machine.write("published/code/tools/front/src/course.rs", "");
        machine.package("published/code", "distsys", "");
        machine.package("published/code/grader", "grader", "");
        machine.git("published", "init");
        machine.commit("published");
        machine.git("", "clone published notebook");
        let code = machine.path("notebook/code").display().to_string();
        let distsys = format!("distsys = {{ path = '{code}' }}\n");
        let more = format!("grader.path = '{code}/grader'\nown.path = 'own'\n[workspace]\n");
        machine.package("mine", "mine", &format!("{distsys}{more}"));
        machine.package("mine/own", "own", &distsys);
        machine.write("mine/tests/grade.rs", "use {distsys as _, grader as _, own as _};");
        machine
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap()
    }

    fn write(&self, name: &str, text: &str) {
        fs::create_dir_all(self.path(name).parent().unwrap()).unwrap();
        fs::write(self.path(name), text).unwrap();
    }

    fn package(&self, folder: &str, name: &str, dependencies: &str) {
        let text =
            format!("[package]\nname = '{name}'\nedition = '2024'\n[dependencies]\n{dependencies}");
        self.write(&format!("{folder}/Cargo.toml"), &text);
        self.write(&format!("{folder}/src/lib.rs"), "");
    }

    /// Returns all that a program prints, as an error if it fails.
    fn run(&self, program: &str, folder: &str, arguments: &str) -> Result<String, String> {
        let mut command = Command::new(program);
        for (name, _) in std::env::vars_os() {
            if ["GIT_", "CARGO_"].iter().any(|it| name.to_string_lossy().starts_with(it)) {
                command.env_remove(name);
            }
        }
        command.env("GIT_CONFIG_GLOBAL", self.path("gitconfig")).env("GIT_CONFIG_NOSYSTEM", "1");
        command.env("CARGO_HOME", self.path("cargo"));
        command.env("CARGO_MANIFEST_DIR", self.path("notebook/code/tools/front"));
        let output =
            command.current_dir(self.path(folder)).args(arguments.split(' ')).output().unwrap();
        let said = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        if output.status.success() { Ok(said.trim().to_string()) } else { Err(said) }
    }

    fn git(&self, folder: &str, arguments: &str) -> String {
        self.run("git", folder, arguments).unwrap()
    }

    fn commit(&self, folder: &str) -> String {
        self.git(folder, "add --all");
        self.git(folder, &format!("commit --allow-empty -m {folder}"));
        self.git(folder, "rev-parse HEAD")
    }

    fn detach(&self, arguments: &str) -> Result<String, String> {
        self.run(&shell::program!("builder"), "", &format!("detach {arguments}"))
    }

    fn is_pinned_to(&self, commit: &str) -> bool {
        self.read("mine/Cargo.toml").matches(&format!("rev = \"{commit}\"")).count() == 2
    }
}

#[needs::tools(git)]
#[test]
fn a_clone_passes_its_tests_without_the_notebook_s_folder() {
    let machine = Machine::new();
    machine.write("mine/target/large", "");
    let said = machine.detach("mine").unwrap();
    assert!(said.contains("runners cannot read file:") && !said.contains("other code"), "{said}");
    machine.git("", "clone mine elsewhere");
    fs::rename(machine.path("notebook"), machine.path("gone")).unwrap();
    assert!(!machine.path("elsewhere/target").exists());
    assert!(machine.read("elsewhere/.github/workflows/grade.yml").contains("run: cargo test"));
    machine.run(env!("CARGO"), "elsewhere", "test --locked --test grade").unwrap();
}

#[needs::tools(git)]
#[test]
#[cfg(unix)]
fn a_notebook_in_a_home_folder_is_fetched_with_the_builder_s_ssh_settings() {
    let machine = Machine::new();
    // This stand-in for ssh runs the server's command here. Only the git program knows of it.
    machine.write("ssh", r#"cd "$(dirname "$0")" && HOME=$PWD sh -c "$2""#);
    let ssh = machine.path("ssh").display().to_string();
    let settings = format!("[core]\nsshCommand = sh '{ssh}'\n[ssh]\nvariant = simple\n");
    machine.write("gitconfig", &(machine.read("gitconfig") + &settings));
    machine.git("notebook", "remote set-url origin server.invalid:published");
    machine.detach("mine").unwrap();
    assert!(machine.read("mine/Cargo.toml").contains("ssh://server.invalid/~/published"));

    machine.git("", "clone mine elsewhere");
    assert!(machine.read("elsewhere/.cargo/config.toml").contains("git-fetch-with-cli = true"));
    fs::remove_dir_all(machine.path("cargo/git")).unwrap();
    machine.run(env!("CARGO"), "elsewhere", "fetch --locked").unwrap();
}

#[needs::tools(git)]
#[test]
fn the_workflow_saves_its_cache_before_the_grading_can_fail() {
    let machine = Machine::new();
    machine.detach("mine").unwrap();
    let workflow = yaml_rust2::YamlLoader::load_from_str(&machine.read(WORKFLOW)).unwrap();
    let steps = workflow[0]["jobs"]["grade"]["steps"].as_vec().unwrap();
    let [.., restore, fetch, save, grade] = &steps[..] else { panic!("too few steps") };
    assert!(restore["uses"].as_str().unwrap().starts_with("actions/cache/restore@"));
    assert_eq!(fetch["run"].as_str(), Some("cargo fetch"));
    assert!(save["uses"].as_str().unwrap().starts_with("actions/cache/save@"));
    assert_eq!(grade["run"].as_str(), Some("cargo test"));
    // GitHub restores a cache only for the paths with which it was saved.
    assert_eq!(restore["with"]["path"], save["with"]["path"]);
}

#[needs::tools(git)]
#[test]
fn the_pin_is_the_newest_shared_commit_and_moves_only_on_request() {
    let machine = Machine::new();
    let shared = machine.git("notebook", "rev-parse HEAD");
    machine.git("published", "tag -m first v1");
    let newer = machine.commit("published");
    machine.write("notebook/code/src/lib.rs", "// Not published.");
    machine.commit("notebook");
    assert!(machine.detach("mine").unwrap().contains("other code"));
    for (options, commit) in
        [("", &shared), (" --rev main", &newer), ("", &newer), (" --rev v1", &shared)]
    {
        machine.detach(&format!("mine{options}")).unwrap();
        assert!(machine.is_pinned_to(commit), "{options}");
    }
}

#[needs::tools(git)]
#[test]
fn a_copy_from_an_archive_needs_the_url() {
    let machine = Machine::new();
    fs::rename(machine.path("notebook/.git"), machine.path("gone")).unwrap();
    let refusal = machine.detach("mine").unwrap_err();
    assert!(refusal.contains("add --git URL") && refusal.contains("ZIP"), "{refusal}");
    let tip = machine.commit("published");
    machine.detach("mine --git published").unwrap();
    assert!(machine.is_pinned_to(&tip));
}

#[needs::tools(git)]
#[test]
fn an_existing_repository_keeps_its_history_and_its_files() {
    let machine = Machine::new();
    machine.write(WORKFLOW, "# Mine.");
    machine.write("mine/.gitignore", "target/");
    machine.git("mine", "init");
    let head = machine.commit("mine");
    assert!(machine.detach("mine").unwrap().contains("git commit"));
    assert_eq!(machine.git("mine", "rev-parse HEAD"), head);
    assert_eq!(machine.git("mine", "diff --name-only"), "Cargo.toml\nown/Cargo.toml");
}

#[needs::tools(git)]
#[test]
fn the_builder_is_told_what_remains_to_be_done() {
    let machine = Machine::new();
    machine.write("gitconfig", "[user]\nuseConfigOnly = true\n");
    machine.package("outside", "outside", "");
    machine.package("mine/own", "own", "outside.path = '../../outside'");
    let said = machine.detach("mine").unwrap();
    for part in ["nothing is committed yet", "git commit -m", "dependency in ../../outside"] {
        assert!(said.contains(part), "{said}");
    }
}

#[needs::tools(git)]
#[test]
fn a_failure_names_its_cause_and_changes_nothing() {
    let machine = Machine::new();
    let before = machine.read("mine/Cargo.toml");
    machine.write("python/main.py", "");
    machine.write("notebook/inner/tests/grade.rs", "");
    machine.commit("notebook");
    for (arguments, cause) in [
        ("nowhere", "there is no folder"),
        ("published", "no tests/grade.rs"),
        ("python", "has its own copy of the grader"),
        ("notebook/inner", "part of a larger repository"),
        ("mine --git python", "cannot read the repository"),
        ("mine --rev v9", "no branch or tag `v9`"),
        ("mine --rev 0123456789", "the project is unchanged"),
    ] {
        let said = machine.detach(arguments).unwrap_err();
        assert!(said.contains(cause), "{arguments}: {said}");
        assert_eq!(machine.read("mine/Cargo.toml"), before);
        assert!(!machine.path("mine/.git").exists() && !machine.path(WORKFLOW).exists());
    }
}
