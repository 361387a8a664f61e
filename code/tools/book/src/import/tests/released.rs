//! Notebooks into which releases have imported the folder `log`. Never write their files anew.
//!
//! Release `f5a288b9` wrote `folders`. `Quorums.md` opts in. `Marks.md` does not, and only that page uses `scan.svg`. `Home/Plans.md` opts in, but the owner said
//! no to its folder. Every private file has the word SECRET.

use super::commits::{git, repository, staged};
use super::*;

const PRIVATE_FILES: [&str; 3] =
    ["src/log/Marks.md", "src/log/Home/Plans.md", "own/private/attachments/log/scan.svg"];

/// Returns a repository with the log, and all that a release wrote into this folder.
fn imported_by_the_release(folder: &str) -> Fixture {
    let stored = shell::package_folder().join("tests/format-1").join(folder);
    let fixture = repository(&[]);
    write(&fixture, ".gitignore", "/log/\n/code/target/\n");
    for file in files_below(&stored, &mut Vec::new()).unwrap() {
        // Under their real names, the rules would keep the fixture itself from git.
        let name = file.replace("/gitignore", "/.gitignore");
        write(&fixture, &name, fs::read(stored.join(file)).unwrap());
    }
    fixture
}

/// Returns the text and the name of each file in `own`.
fn records(fixture: &Fixture) -> Vec<(String, String)> {
    let files = files_below(&fixture.project().root().join("own"), &mut Vec::new()).unwrap();
    let names = files.into_iter().map(|file| format!("own/{file}"));
    names.map(|name| (read(fixture, &name), name)).collect()
}

fn assert_nothing_private_is_staged(fixture: &Fixture) {
    let commit = staged(fixture);
    assert!(commit.contains("+Any two quorums overlap."), "{commit}");
    for private in ["SECRET", "Marks", "Home", "Plans", "scan"] {
        assert!(!commit.contains(private), "{private}: {commit}");
    }
}

#[needs::tools(git)]
#[test]
fn the_same_log_changes_no_record_and_only_moves_the_rules_for_git() {
    let fixture = imported_by_the_release("folders");
    let (project, summary) = (fixture.project(), read(&fixture, "src/SUMMARY.md"));
    let (imported, before) = (Imported::read(project).unwrap(), records(&fixture));
    for key in [HAS_PRIVATE_PAGES, PLAIN_BLOCKS_ARE_TEXT] {
        assert!(imported.says(key, "log/Quorums.md"), "{key}");
    }
    let held_back = HeldBack::read(project.root()).unwrap();
    assert_eq!(Vec::from_iter(held_back.paths.all()), ["log/Home/", "log/Marks.md"]);
    assert_eq!(Vec::from_iter(&held_back.pages), ["log/Home/Plans.md", "log/Marks.md"]);
    assert_nothing_private_is_staged(&fixture);

    let mut ask = |folder: &str, _: &[&str]| panic!("the import takes {folder} for a new folder");
    let report = run(project, &project.root().join("log"), Consent::Asked(&mut ask)).unwrap();
    assert!(!report.iter().any(|line| line.starts_with("warning")), "{report:?}");
    assert_eq!((read(&fixture, "src/SUMMARY.md"), records(&fixture)), (summary, before));
    assert!(!project.src().join(".gitignore").exists());
    let ignored = git(&fixture, &format!("check-ignore {}", PRIVATE_FILES.join(" ")));
    assert_eq!(ignored.lines().collect::<Vec<_>>(), PRIVATE_FILES);
    assert_nothing_private_is_staged(&fixture);
}

#[needs::tools(git)]
#[test]
fn an_edited_log_replaces_the_copies_and_publishes_nothing_private() {
    let fixture = imported_by_the_release("folders");
    let summary = read(&fixture, "src/SUMMARY.md");
    // Only the stored hashes show that the owner has not edited the copies.
    let pages = ["log/Quorums.md", "log/Marks.md", "log/Home/Plans.md"];
    for page in pages {
        write(&fixture, page, read(&fixture, page) + "\nMore.\n");
    }
    let (report, new_summary) = import(&fixture, "log");
    assert_eq!(new_summary, summary, "{report}");
    for page in pages {
        assert_eq!(read(&fixture, &format!("src/{page}")), read(&fixture, page), "{report}");
    }
    assert!(PRIVATE_FILES.iter().all(|file| read(&fixture, file).contains("SECRET")));
    assert_nothing_private_is_staged(&fixture);
}

/// Release `3e0de55a` wrote `marked`. Its listed `diary.md` is private and uses `scan.svg`, and the log has a fragment of Rust.
#[needs::tools(git)]
#[test]
fn the_records_of_a_marked_page_and_a_marked_fragment_still_apply() {
    let fixture = imported_by_the_release("marked");
    let (project, before) = (fixture.project(), records(&fixture));
    assert_nothing_private_is_staged(&fixture);
    let report = import(&fixture, "log").0;
    assert!(!report.contains("warning"), "{report}");
    assert_eq!(records(&fixture), before);
    assert_nothing_private_is_staged(&fixture);

    let page = notes::page::Page::read(project, &project.src().join("log/ex1/README.md")).unwrap();
    assert!(page.with_includes(project).fences()[0].is_listing());
    fs::remove_file(project.src().join("diary.md")).unwrap();
    assert_eq!(listed_pages(project).unwrap(), ["log/ex1/README.md"], "as in a clone");
}
