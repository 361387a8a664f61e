//! Runs the scripts of `.ci` in a small repository, in which the checks themselves only print their names.
#![cfg(unix)]
#![allow(clippy::unwrap_used, reason = "a helper of tests may panic")]

use std::fs;
use std::process::Command;

use front::project::Project;
use notes::fixture::Fixture;

/// Returns a repository with the real scripts, and this further text at the end of `.ci/checks`.
fn repository(more: &str) -> Fixture {
    let read = |name| fs::read_to_string(Project::find().unwrap().root().join(name)).unwrap();
    let stubs = "install_for() { :; }\nin_code() { echo '\"target_directory\":\"target\"'; }\n\
        for name in $(compgen -A function check_); do eval \"$name() { echo ran ${name#check_}; }\"; done\n";
    let fixture = Fixture::new(&[
        (".ci/run", &read(".ci/run")),
        (".ci/checks", &(read(".ci/checks") + stubs + more)),
        (".ci/install-mdbook", &read(".ci/install-mdbook")),
        (".gitignore", "/target"),
        (".ci/pull-request", &read(".ci/pull-request")),
        (".git/bin/cargo", "#!/bin/sh\necho ran cargo \"$@\"\n"),
        ("code/lib.rs", "fn a() {}"),
    ]);
    assert!(
        shell(
            &fixture,
            "chmod +x .ci/* .git/bin/* && git init -q && git add . && git commit -qm a"
        )
        .0
    );
    fixture
}

/// Returns whether a command succeeds, and its output.
fn shell(repository: &Fixture, command: &str) -> (bool, String) {
    let prelude = "unset CI DISTSYS_FRESH $(git rev-parse --local-env-vars); PATH=$PWD/.git/bin:$PATH\n\
        export GIT_CONFIG_GLOBAL=/dev/null GIT_{AUTHOR,COMMITTER}_{NAME,EMAIL}=test\n";
    let mut bash = Command::new("bash");
    bash.arg("-c").arg(format!("{prelude}{command}")).current_dir(repository.project().root());
    let output = bash.output().unwrap();
    (output.status.success(), String::from_utf8_lossy(&output.stdout).into_owned())
}

fn checks_in(output: &str) -> Vec<&str> {
    output.lines().filter_map(|line| line.strip_prefix("ran ")).collect()
}

#[needs::tools(git)]
#[test]
fn the_tiers_run_every_check_once_and_the_stamps_come_first() {
    let repository = repository("");
    let defined = shell(&repository, "source .ci/checks; compgen -A function check_").1;
    let defined = defined.lines().map(|name| &name["check_".len()..]);
    let [usual, all, builds] =
        ["", "all", "builds"].map(|tier| shell(&repository, &format!("CI=true .ci/run {tier}")).1);
    let (usual, mut all) = (checks_in(&usual), checks_in(&all));
    assert_eq!((usual[0], all[0]), ("stamps", "modules"));
    assert!(usual.iter().all(|name| all.contains(name)) && !usual.contains(&"modules"));
    all.extend(["rest", "browser", "sweeps", "release", "budget", "record_verdicts", "playground"]);
    all.extend(["grader_seeds", "python_mistakes"]);
    all.extend(checks_in(&builds).into_iter().filter(|name| *name != "leftovers"));
    all.sort_unstable();
    assert_eq!(all, Vec::from_iter(defined.collect::<std::collections::BTreeSet<_>>()));
    assert_eq!(checks_in(&shell(&repository, ".ci/run python-lints").1), ["python_lints"]);
    assert!(!shell(&repository, ".ci/run python-lint").0);
}

#[needs::tools(git)]
#[test]
fn the_closing_lines_name_what_is_stale_skipped_or_has_failed() {
    let repository = repository(
        "check_stamps() { echo 'stale module: why'; }\ncheck_book() { echo '2 passed, 0 failed'; }\n\
         check_mdbook() { return $SKIPPED; }\ncheck_python() { false; echo too late; }\n",
    );
    let (passes, said) = shell(&repository, ".ci/run");
    assert!(!passes && !said.contains("too late"), "{said}");
    assert!(
        said.ends_with("\n2 passed, 0 failed; FAILED: python; not checked: mdbook\n"),
        "{said}"
    );
    let (passes, said) = shell(&repository, ".ci/run stamps book");
    assert!(passes && said.contains("\n\nstale module: why\n"), "{said}");
}

#[needs::tools(git)]
#[test]
fn a_program_that_does_nothing_fails_its_check() {
    assert!(!shell(&repository("in_code() { :; }\n"), ".ci/run format").0);
    let repository = repository("node() { echo $SAYS; }\ncheck_browser() { in_browser a.mjs; }\n");
    for (says, passes) in
        [("", false), ("0 passed", false), ("1 passed", true), ("skipped: why", true)]
    {
        let command = format!("mkdir -p code/tests/browser; SAYS='{says}' .ci/run browser");
        assert_eq!(shell(&repository, &command).0, passes, "{says}");
    }
}

#[needs::tools(git)]
#[test]
fn a_pull_request_gets_the_checks_of_the_code_unless_it_changes_only_notes() {
    let repository = repository("");
    for (change, first_check) in [
        (
            "mkdir own src/python; touch README.md own/a src/'ä b.md' src/a.png src/python/a.md",
            "cargo book test",
        ),
        ("mkdir code/web; touch code/web/a.js", "stamps"),
        ("touch src/c.md book.toml", "stamps"),
        ("mv code/lib.rs src/lib.md", "stamps"),
    ] {
        let command = format!("{change}; git add .; git commit -qm a; .ci/pull-request HEAD^");
        assert_eq!(checks_in(&shell(&repository, &command).1)[0], first_check, "{change}");
    }
    assert_eq!(shell(&repository, ".ci/pull-request no-such-commit"), (false, String::new()));
}

#[needs::tools(git)]
#[test]
fn mdbook_is_installed_in_the_version_of_the_lock_file() {
    let repository = repository("");
    let lock = repository.project().code().join("Cargo.lock");
    let package = |name, version| format!("name = \"{name}\"\nversion = \"{version}\"\n\n");
    fs::write(&lock, package("mdbook-core", "1.0.0") + &package("mdbook-driver", "7.8.9")).unwrap();
    for (arguments, expected) in [
        ("", "ran cargo install mdbook --version 7.8.9 --locked\n"),
        ("tools", "ran cargo install mdbook --version 7.8.9 --locked --root tools\n"),
        ("--version", "7.8.9\n"),
    ] {
        let command = format!("cd code; ../.ci/install-mdbook {arguments}");
        assert_eq!(shell(&repository, &command), (true, expected.into()));
    }
    assert_eq!(shell(&repository, ".ci/install-mdbook --root"), (false, String::new()));
    fs::write(&lock, package("mdbook-core", "1.0.0")).unwrap();
    assert_eq!(shell(&repository, ".ci/install-mdbook"), (false, String::new()));
}

#[test]
fn no_workflow_or_check_installs_mdbook_in_another_way() {
    let project = Project::find().unwrap();
    // An owner may have deleted the workflows.
    let folders = [".ci", ".github/workflows"].map(|name| fs::read_dir(project.root().join(name)));
    for file in folders.into_iter().flatten().flatten().map(|entry| entry.unwrap().path()) {
        if file.ends_with("install-mdbook") {
            continue;
        }
        let text = fs::read_to_string(&file).unwrap().to_lowercase();
        for line in text.replace("\\\n", "").replace(".ci/install-mdbook", "").lines() {
            let ways = ["install", "uses:", "curl", "wget", "micromamba", "npx", "pipx", "uvx"];
            let installs = line.contains("mdbook") && ways.iter().any(|way| line.contains(way));
            assert!(
                !installs || line.trim_start().starts_with('#'),
                "{} must get mdBook with .ci/install-mdbook: {line}",
                file.display()
            );
        }
    }
}
