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
        for name in $(compgen -A function check_); do eval \"$name() { echo ran ${name#check_}\\${1:+:\\$1}; }\"; done\n\
        parts_of_browser() { echo labs; echo pages; }\n";
    let fixture = Fixture::new(&[
        (".ci/run", &read(".ci/run")),
        (".ci/tools", &read(".ci/tools")),
        (".ci/checks", &(read(".ci/checks") + stubs + more)),
        (".ci/builds", &read(".ci/builds")),
        (".ci/counting/compiler", &read(".ci/counting/compiler")),
        (".ci/counting/mdbook", &read(".ci/counting/mdbook")),
        (".git/bin/mdbook", "#!/bin/sh\n"),
        ("src/SUMMARY.md", "- [Real](real.md)"),
        ("src/introduction.md", "# Real"),
        ("tiny/src/SUMMARY.md", "- [Real](real.md)"),
        (".ci/install-mdbook", &read(".ci/install-mdbook")),
        (".gitignore", "/target"),
        (".ci/pull-request", &read(".ci/pull-request")),
        (".git/bin/cargo", "#!/bin/sh\necho ran cargo \"$@\"\n"),
        ("code/lib.rs", "fn a() {}"),
    ]);
    assert!(
        shell(&fixture, "chmod -R +x .ci .git/bin && git init -q && git add . && git commit -qm a")
            .0
    );
    fixture
}

/// Returns whether a command succeeds, and its output.
fn shell(repository: &Fixture, command: &str) -> (bool, String) {
    let prelude = "unset CI DISTSYS_FRESH DISTSYS_FULL $(git rev-parse --local-env-vars); PATH=$PWD/.git/bin:$PATH\n\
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
fn the_release_tier_has_every_check_in_full_even_a_new_one() {
    let repository = repository("check_new() { echo ran new${DISTSYS_FULL:+_in_full}; }\n");
    let defined = shell(&repository, "source .ci/checks; compgen -A function check_").1;
    assert!(defined.lines().count() <= 35, "merge some checks:\n{defined}");
    let [gate, release] =
        ["", "release"].map(|tier| shell(&repository, &format!(".ci/run {tier}")));
    assert!(gate.0 && release.0, "{gate:?}\n{release:?}");
    let (gate, release) = (checks_in(&gate.1), checks_in(&release.1));
    assert!(gate[0] == "stamps" && gate.contains(&"tests") && !gate.contains(&"modules"));
    assert!(["new_in_full", "browser:pages"].iter().all(|part| release.contains(part)));
    let is_run = |name: &&str| release.iter().any(|part| part.split(':').next() == Some(*name));
    let names = defined.lines().map(|name| &name["check_".len()..]);
    assert_eq!(Vec::from_iter(names.filter(|name| !is_run(name))), ["new", "playground"]);
    assert_eq!(checks_in(&shell(&repository, ".ci/run python-lints").1), ["python_lints"]);
    assert!(!shell(&repository, ".ci/run python-lint").0);
    assert!(!shell(&repository, ".ci/run release tests:0-of-1").0);
}

#[needs::tools(git)]
#[test]
fn a_release_run_goes_on_where_it_stopped_until_a_file_changes() {
    let repository = repository("check_docs() { echo ran docs; [ -e .git/mended ]; }\n");
    for (before, checks, passes) in [
        ("", "format docs", false),
        ("touch .git/mended", "docs", true),
        ("", "", true),
        ("echo // >>code/lib.rs", "format docs", true),
        ("echo a >new", "format docs", true),
        ("echo b >new", "format docs", true),
    ] {
        let (passed, said) = shell(&repository, &format!("{before}\n.ci/run release format docs"));
        assert_eq!((checks_in(&said).join(" "), passed), (checks.into(), passes), "{before}");
    }
}

#[needs::tools(git)]
#[test]
fn the_gate_fails_if_it_gains_a_build_or_leaves_a_file_behind() {
    let repository = repository(
        r#"compile() { CARGO_PKG_NAME=$1 CARGO_MANIFEST_DIR=$PWD/$1 "$RUSTC_WRAPPER" true --crate-type lib; }
        check_tests() {
            for _ in $(seq 0 $MOST_RECOMPILED); do compile code/ours && compile tiny; done
            for _ in $(seq 2 $MOST_BOOKS); do mdbook build --dest-dir site && mdbook build tiny; done
            for side in a b; do MDBOOK_PREPROCESSOR__NOTEBOOK__PREVIEW=true mdbook build . -d $side; done
            eval "$MORE"
        }
        "#,
    );
    for (more, failed) in [
        ("compile code/another", None),
        ("compile code/ours", Some("builds")),
        ("mdbook build $PWD", Some("builds")),
        ("touch stray", Some("leftovers")),
    ] {
        let (passes, said) = shell(&repository, &format!("MORE='{more}' .ci/run"));
        let named = said.trim_end().rsplit_once("; FAILED: ").map(|(_, names)| names);
        assert_eq!((passes, named), (failed.is_none(), failed), "{more}: {said}");
    }
}

#[needs::tools(git)]
#[test]
fn the_closing_lines_name_what_is_stale_slow_or_has_failed() {
    let repository = repository(
        "check_stamps() { echo 'stale module: why'; }\ncheck_book() { echo '2 passed, 0 failed'; }\n\
         check_docs() { echo 'slow  9.0 s  a'; echo 'slow  10.0 s  b'; }\n\
         check_python() { false; echo too late; }\n",
    );
    let (passes, said) = shell(&repository, ".ci/run");
    assert!(!passes && !said.contains("too late"), "{said}");
    assert!(said.ends_with("\n2 passed, 0 failed; FAILED: python\n"), "{said}");
    let (passes, said) = shell(&repository, ".ci/run stamps book docs");
    let lines = "\n\nstale module: why\nslow  10.0 s  b\nslow  9.0 s  a\n";
    assert!(passes && said.contains(lines), "{said}");
}

#[needs::tools(git)]
#[test]
fn a_missing_tool_is_named_and_no_check_runs() {
    let repository =
        repository("install() { :; }\ninstall_for() { need no-such-tool its-package; }\n");
    let (passes, said) = shell(&repository, ".ci/run 2>&1");
    assert!(!passes && said.contains("need no-such-tool") && checks_in(&said).is_empty(), "{said}");
}

#[needs::tools(git)]
#[test]
fn a_program_that_does_nothing_fails_its_check() {
    assert!(!shell(&repository("in_code() { :; }\n"), ".ci/run format").0);
    let repository =
        repository("npm_ci() { :; }\nnode() { echo $SAYS; }\ncheck_browser() { on_site a.mjs; }\n");
    for (says, passes) in
        [("", false), ("0 passed", false), ("1 passed", true), ("skipped: why", false)]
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
    let mut files = Vec::new();
    for folder in [".ci", ".github/workflows"] {
        shell::list_files(&project.root().join(folder), &mut files);
    }
    for (file, ..) in files {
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
