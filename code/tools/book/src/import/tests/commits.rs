//! What a commit gets after an import. Git itself is asked, and every private thing has the word SECRET.
//!
//! A commit has neither the text nor the name of anything that an import has held back.

use std::process::Command;

use super::*;

const PRIVATE: &str = "---\npublish: false\n---\n";

/// Runs a command line of git in the notebook, and returns what it has printed.
pub(super) fn git(fixture: &Fixture, line: &str) -> String {
    let mut git = Command::new("git");
    git.args(pages::index::exercises::split(line).unwrap())
        .env_remove("GIT_DIR")
        .env_remove("GIT_INDEX_FILE");
    let output = git.current_dir(fixture.project().root()).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

/// Returns a repository whose folder `v` is outside it.
pub(super) fn repository(files: &[(&str, &str)]) -> Fixture {
    let fixture = notebook(files);
    git(&fixture, "init --quiet");
    write(&fixture, ".gitignore", "/v/\n/code/target/\n");
    fixture
}

/// Returns the names and the texts of all that `git add --all` stages.
pub(super) fn staged(fixture: &Fixture) -> String {
    git(fixture, "add --all");
    git(fixture, "-c core.quotePath=false diff --cached --text")
}

fn vault(at: &str) -> Vec<(String, String)> {
    let files = [
        ("Open.md", "![[shared.png]] {{#include part.md}}"),
        ("part.md", "Included"),
        ("shared.png", "picture"),
        ("Marks SECRET [1].pdf", "SECRET"),
        ("Marks SECRET [1].md", &format!("{PRIVATE}SECRET ![[shared.png]] ![[SECRET é.png]]")),
        ("img/SECRET é.png", "SECRET"),
        ("Private/SECRET.md", "![](scan.svg)"),
        ("Private/scan.svg", "SECRET"),
        ("Private/letter.txt", "SECRET"),
        ("SUMMARY.md", "- [SECRET](Private/SECRET.md)\n"),
        (".gitignore", "SECRET.log\n"),
        (".obsidian/workspace.json", "SECRET"),
        ("venv/pyvenv.cfg", "SECRET"),
        ("venv/lib/README.md", "SECRET"),
    ];
    files.iter().map(|(name, text)| (format!("{at}/{name}"), (*text).to_owned())).collect()
}

#[needs::tools(git)]
#[test]
fn a_commit_has_neither_the_text_nor_the_name_of_what_is_held_back() {
    for (at, own_rules) in [("v", false), ("src/v", false), ("src/v", true)] {
        let fixture = repository(&[]);
        vault(at).iter().for_each(|(name, text)| write(&fixture, name, text));
        if own_rules {
            write(&fixture, "src/.gitignore", "*.aux\n");
        }
        for _ in 0..2 {
            let (report, commit) = (import(&fixture, at).0, staged(&fixture));
            assert!(
                !commit.contains("SECRET") && !commit.contains("Private"),
                "{report}\n{commit}"
            );
            assert!(["+picture", "+Included"].iter().all(|text| commit.contains(text)), "{commit}");
            assert_eq!(
                (commit.contains("*.aux"), report.contains("warning")),
                (own_rules, false),
                "{report}"
            );
        }
        let pages = HeldBack::read(fixture.project().root()).unwrap().pages;
        assert!(pages.contains("v/Private/SECRET.md") && pages.contains("v/Marks SECRET [1].md"));
        let place = if at == "v" { "own/private/attachments" } else { "src" };
        assert_eq!(read(&fixture, &format!("{place}/v/Private/scan.svg")), "SECRET");
    }
}

#[needs::tools(git)]
#[test]
fn a_page_that_is_released_reaches_the_commit_with_its_picture() {
    for at in ["v", "src/v"] {
        let fixture = repository(&[]);
        write(&fixture, &format!("{at}/Open.md"), "");
        write(&fixture, &format!("{at}/Drafts/Zab.md"), "Epochs ![](zab.png)");
        write(&fixture, &format!("{at}/Drafts/zab.png"), "picture");
        for _ in 0..2 {
            assert!(!import(&fixture, at).1.contains("Zab"));
        }
        write(
            &fixture,
            "src/SUMMARY.md",
            read(&fixture, "src/SUMMARY.md") + "[Zab](v/Drafts/Zab.md)\n",
        );
        import(&fixture, at);
        let commit = staged(&fixture);
        assert!(commit.contains("+Epochs") && commit.contains("+picture"), "{commit}");
    }
}

#[needs::tools(git)]
#[test]
fn a_tracked_page_that_becomes_private_is_named_with_a_command_that_works() {
    let fixture = repository(&[
        ("src/v/Open.md", ""),
        ("src/v/job/It's [aSECRET].md", "![](a.png)"),
        ("src/v/job/a.png", "SECRET"),
    ]);
    import(&fixture, "src/v");
    assert!(staged(&fixture).contains("SECRET"));
    write(&fixture, "src/v/job/It's [aSECRET].md", format!("{PRIVATE}![](a.png)"));
    let (report, summary) = import(&fixture, "src/v");
    assert!(
        !summary.contains("job") && read(&fixture, "own/private/unlisted.txt").contains("SECRET")
    );
    let advised = report.lines().find_map(|line| line.strip_prefix("    cargo book private "));
    let paths = pages::index::exercises::split(advised.expect(&report)).unwrap();
    let paths: Vec<_> =
        paths.iter().map(|path| fixture.project().root().join(path).into()).collect();
    pages::index::public::moving::run(fixture.project(), &paths).unwrap();
    let commit = staged(&fixture);
    assert!(!commit.contains("SECRET"), "{commit}");
    assert!(
        read(&fixture, "src/private/v/job/a.png") == "SECRET"
            && !import(&fixture, "src/v").0.contains("warning")
    );
}

#[needs::tools(git)]
#[test]
fn what_a_commit_gets_all_the_same_is_named() {
    let fixture = repository(&[
        ("src/v/Open.md", "%%a remark%% [[visa|this]]"),
        ("src/v/Other.md", "<!-- another -->"),
        ("src/v/Private/Visa.md", ""),
        ("src/v/Marks.md", PRIVATE),
        ("src/v/.gitignore", "!Marks.md\n"),
    ]);
    let report = import(&fixture, "src/v").0;
    for said in [
        "a commit has them: src/v/Open.md, src/v/Other.md.",
        "src/v/Open.md names v/Private/Visa.md",
        "asks for them: src/v/Marks.md.",
    ] {
        assert!(report.contains(said), "{said}: {report}");
    }
}

#[needs::tools(git)]
#[test]
fn nothing_is_copied_if_git_cannot_read_the_repository() {
    let fixture = repository(&[("v/Marks.md", PRIVATE)]);
    write(&fixture, ".git/config", "[broken");
    let error = agreeing(fixture.project(), &fixture.project().root().join("v")).unwrap_err();
    assert!(error.to_string().contains(".git/config"), "{error}");
    assert!(!fixture.project().src().join("v").exists());
}

#[test]
fn a_refused_folder_stays_private_until_the_owner_changes_their_mind() {
    let fixture =
        notebook(&["v/a.md", "v/Home/b.md", "v/Home/x/c.md", "v/Work/d.md"].map(|file| (file, "")));
    let (project, from) = (fixture.project(), fixture.project().root().join("v"));
    let asked = |yes: &str| {
        let mut asked = Vec::new();
        let mut ask = |folder: &str, pages: &[&str]| {
            asked.push(format!("{folder}: {}", pages.join(" ")));
            Ok(folder == yes)
        };
        run(project, &from, Consent::Asked(&mut ask)).unwrap();
        asked
    };
    assert_eq!(asked("v/Work"), ["v: a.md", "v/Home: b.md", "v/Work: d.md"]);
    write(&fixture, "v/Work/e.md", "");
    assert_eq!(asked("v/Work"), ["v/Work: e.md"]);
    write(&fixture, "v/Work/f.md", "");
    assert_eq!([asked(""), asked("")], [vec!["v/Work: f.md"], vec![]]);
    import(&fixture, "v");
    assert_eq!(Vec::from_iter(listed_in(project, "v").unwrap()), ["v/Work/d.md", "v/Work/e.md"]);
    write(&fixture, "own/private/declined.txt", "v/*.md\r\nv/Work/f.md\r\n");
    assert_eq!(asked("v/Home"), ["v/Home: b.md", "v/Home/x: c.md"]);
    run(project, &from, Consent::All).unwrap();
    let listed = Vec::from_iter(listed_in(project, "v").unwrap());
    assert_eq!(listed, ["v/Home/b.md", "v/Work/d.md", "v/Work/e.md"], "a no outlasts --all");
}

#[test]
fn only_a_new_folder_gets_the_new_rule_for_plain_blocks() {
    let fixture = notebook(&[("src/old/a.md", ""), ("src/new/Raft___Votes.md", "")]);
    write(&fixture, "src/SUMMARY.md", "- [a](old/a.md)\n");
    for folder in ["src/old", "src/new", "src/new"] {
        import(&fixture, folder);
    }
    let imported = Imported::read(fixture.project()).unwrap();
    assert_eq!(
        ["old/a.md", "new/b.md"].map(|page| imported.says(PLAIN_BLOCKS_ARE_TEXT, page)),
        [false, true]
    );
    assert!(read(&fixture, "src/SUMMARY.md").contains("[Raft/Votes](new/Raft___Votes.md)"));
}

#[needs::tools(git)]
#[test]
fn a_file_is_named_once_even_if_git_tracks_it_already() {
    let fixture = repository(&[("src/v/a.md", ""), ("src/v/slides.pdf", "")]);
    for (new, expected) in [("a.md", "slides.pdf"), ("marks.xlsx", "marks.xlsx")] {
        write(&fixture, &format!("src/v/{new}"), "");
        staged(&fixture);
        let report = import(&fixture, "src/v").0 + "\n";
        assert!(
            report.contains(&format!("{}\n  src/v: {expected}\n", overview::FILES)),
            "{report}"
        );
    }
}

#[needs::tools(git)]
#[test]
fn the_record_does_not_name_a_copy_that_git_ignores() {
    let fixture =
        repository(&[("v/a.md", ""), ("v/ex/main.py", "glob('*.key')"), ("v/ex/marks.key", "")]);
    write(&fixture, "src/.gitignore", "*.key\n");
    import(&fixture, "v");
    assert!(fixture.project().src().join("v/ex/marks.key").exists());
    let commit = staged(&fixture);
    assert!(commit.contains("\"ex/main.py\"") && !commit.contains("marks"), "{commit}");
}
