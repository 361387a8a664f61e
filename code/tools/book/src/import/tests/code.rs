//! The code of a log with one folder for each exercise. Every private thing has the word SECRET.

use pages::index::public::uncommitted;
use pages::output::exercise_index;

use super::commits::{git, repository, staged};
use super::*;

const LOG: [(&str, &str); 16] = [
    ("README.md", "# Log\n\n[Sketch](sketch/)\n"),
    (
        "SECRET.md",
        "---\npublish: false\n---\nTidy up main.py, net.py and SECRET.py.\n\n{{#run main.py}}\n",
    ),
    ("SECRET.py", "print('SECRET')"),
    ("net.py", "NODES = 5"),
    ("sketch/idea.py", "print('idea')"),
    (
        "ex01/README.md",
        "# Exercise 1: Clocks\n\n```rust\nclock.tick();\n```\n\n%%\n```rust\nold(\n```\n%%\n",
    ),
    ("ex01/main.py", "print('...waiting')"),
    (
        "ex02/README.md",
        "# Votes\n\n{{#run votes.py}}\n\n{{#run ask.py}}\n\n%%\n{{#run gone.py}}\n%%\n",
    ),
    ("ex02/votes.py", "import sys\nsys.path.append('..')\nimport net"),
    ("ex02/ask.py", "import not_installed\ninput()"),
    ("ex03/README.md", "# Tokens\n"),
    ("ex03/Cargo.toml", "[package]"),
    ("ex03/src/main.rs", "mod clock;\nfn main() {}"),
    ("ex03/src/clock.rs", "fn tick() {}"),
    ("ex04/README.md", "---\npublish: false\n---\n"),
    ("ex04/main.py", "print('SECRET')"),
];

fn log_at(at: &str) -> Fixture {
    let fixture = repository(&[]);
    LOG.iter().for_each(|(name, text)| write(&fixture, &format!("{at}/{name}"), text));
    fixture
}

#[needs::tools(git)]
#[test]
fn code_is_as_public_as_its_page() {
    for at in ["v", "src/v"] {
        let fixture = log_at(at);
        for _ in 0..2 {
            let (report, commit) = (import(&fixture, at).0, staged(&fixture));
            for (name, _) in LOG {
                let is_private = name.starts_with("SECRET") || name.starts_with("ex04");
                assert_eq!(
                    commit.contains(&format!("+++ b/src/v/{name}")),
                    !is_private,
                    "{name}: {report}"
                );
            }
            assert!(
                !commit.contains("SECRET") && !fixture.project().src().join(".gitignore").exists()
            );
        }
    }
}

#[test]
fn unrelated_code_and_attachments_stay_behind_and_are_named() {
    let left = [("v/work/deploy.py", ""), ("v/ex1/marks.xlsx", "")];
    let pages =
        [("v/README.md", ""), ("v/ex1/README.md", ""), ("v/ex1/plot.py", "print('...waiting')")];
    let fixture = notebook(&[&left[..], &pages].concat());
    let report = import(&fixture, "v").0;
    for (name, _) in left {
        assert!(
            !fixture.project().src().join(name).exists() && report.contains(&name[2..]),
            "{report}"
        );
    }
}

#[needs::tools(git, python)]
#[test]
fn the_report_says_what_runs_what_does_not_and_what_fails() {
    let report = import(&log_at("v"), "v").0;
    let list = |heading: &str| -> Vec<&str> {
        let lines = report.lines().skip_while(|line| !line.starts_with(heading)).skip(1);
        lines.map_while(|line| line.strip_prefix("  src/v/")).collect()
    };
    let will_run = [
        "ex02/README.md:3: votes.py",
        "ex02/README.md:5: ask.py",
        "ex03/README.md: the tests of src/v/ex03",
    ];
    assert_eq!(list(next::WILL_RUN), will_run);
    let unrun = [
        "ex01/README.md: {{#run main.py}}",
        "ex03/README.md: {{#run .}}",
        "README.md: {{#run sketch/idea.py}}",
    ];
    assert_eq!(list("No page runs"), unrun);
    let failures = list(next::WILL_FAIL);
    let expected = [
        ("ex01/README.md:3", "`rust,ignore`"),
        ("ex02/README.md:5", "`< FILE`"),
        ("ex02/README.md:5", "`not_installed`"),
    ];
    assert_eq!(failures.len(), expected.len(), "{report}");
    for (failure, (place, advice)) in failures.iter().zip(expected) {
        assert!(failure.starts_with(place) && failure.contains(advice), "{failure}");
    }
}

#[needs::tools(git)]
#[test]
fn each_file_is_named_when_git_begins_and_ceases_to_ignore_it() {
    let fixture = log_at("src/v");
    let report = import(&fixture, "src/v").0;
    assert!(
        report.contains("\n  src/v: SECRET.md, SECRET.py\n  src/v/ex04: README.md, main.py\n"),
        "{report}"
    );
    write(&fixture, "src/v/ex03/README.md", "{{#run ../SECRET.py}}");
    let failures = || {
        let page =
            fixture.pages().into_iter().find(|page| page.name == "src/v/ex03/README.md").unwrap();
        uncommitted::of_page(fixture.project(), &page.document(), &page.shown(fixture.project()))
    };
    assert!(failures()[0].what.contains("src/v/SECRET.py, which git ignores"));
    let report = import(&fixture, "src/v").0;
    assert!(report.contains("a commit gets them:\n  src/v: SECRET.py\n"), "{report}");
    assert_eq!(failures(), []);
}

#[needs::tools(git)]
#[test]
fn the_table_for_github_has_the_public_exercises_and_keeps_the_owner_s_text() {
    let fixture = log_at("v");
    import(&fixture, "v");
    write(&fixture, exercise_index::FILE, read(&fixture, exercise_index::FILE) + "\nMy remark.\n");
    write(&fixture, "v/ex01/README.md", "# Exercise 1: Time\n");
    import(&fixture, "v");
    let table = read(&fixture, exercise_index::FILE);
    let row = "| 1 | [Time](../src/v/ex01/README.md) | [main.py](../src/v/ex01/main.py) | cargo book exercise v/ex01 |";
    assert!(
        table.contains(row) && table.ends_with("My remark.\n") && !table.contains("ex04"),
        "{table}"
    );
}

#[needs::tools(git)]
#[test]
fn the_rules_leave_the_pages_once_there_is_a_repository_and_each_work_tree_keeps_its_own() {
    let private = "---\npublish: false\n---\n";
    let fixture = notebook(&[("src/v/a.md", ""), ("src/v/SECRET.md", private)]);
    import(&fixture, "src/v");
    git(&fixture, "init --quiet");
    assert!(!staged(&fixture).contains("SECRET"));
    import(&fixture, "src/v");
    assert!(!fixture.project().src().join(".gitignore").exists());
    git(&fixture, "-c user.name=a -c user.email=a@example.org commit --quiet --message notes");
    git(&fixture, "worktree add --quiet .git/other");
    let other = Project::at(&fixture.project().root().join(".git/other"));
    agreeing(&other, &other.src().join("v")).unwrap();
    assert!(!staged(&fixture).contains("SECRET"));
}
