//! Follows the example on each of the owner's pages in a small notebook, and checks the rule that
//! the page teaches.

use crate::copy::Copy;
use crate::reader::{self, Reader};
use crate::small;

/// Follows the section with this heading, on a page of `src/manual`.
fn follow(copy: &Copy, page: &str, heading: &str) {
    let steps = reader::steps(&format!("src/manual/{page}"), |found| found.starts_with(heading));
    let [example] = &steps[..] else { panic!("{page} needs one example under {heading:?}") };
    assert!(example.ends_with_a_result(), "{example:?}");
    Reader::new(copy).follow(example);
}

/// Returns the files that `git add --all` would put into the next commit.
fn offered_to_git(copy: &Copy) -> String {
    copy.enter("git ls-files --cached --others --exclude-standard")
}

#[needs::tools(git, mdbook, python)]
#[test]
fn an_exercise_shows_the_output_of_its_program() {
    let copy = small::notebook(&[]);
    follow(&copy, "questions.md", "Add an exercise");
    assert!(copy.enter("cargo book exercise answers/ex10").contains("The clock is at 8."));
}

#[needs::tools(git, mdbook)]
#[test]
fn an_import_publishes_only_the_page_to_which_its_owner_agrees() {
    let copy = small::notebook(&[]);
    follow(&copy, "importing.md", "Import a folder");
    copy.enter("cargo book build");
    let offered = offered_to_git(&copy);
    assert!(offered.contains("quorums.md") && !offered.contains("diary"), "{offered}");
    let site = copy.site().join("my-notes");
    assert!(site.join("quorums.html").exists() && !site.join("diary.html").exists());
}

#[needs::tools(git, mdbook)]
#[test]
fn a_site_has_only_the_files_that_its_pages_use() {
    let copy = small::notebook(&[]);
    follow(&copy, "publishing.md", "Build the site");
    let site = copy.site().join("latency");
    assert!(site.join("times.csv").exists() && !site.join("todo.txt").exists());
}

#[needs::tools(git, mdbook)]
#[test]
fn neither_git_nor_the_site_gets_a_private_page() {
    let copy = small::notebook(&[]);
    follow(&copy, "privacy.md", "Make a page private");
    copy.enter("cargo book build");
    let offered = offered_to_git(&copy);
    assert!(!offered.contains("marks"), "{offered}");
    assert!(copy.site().join("index.html").exists() && !copy.site().join("private").exists());
}

#[needs::tools(git)]
#[test]
fn an_update_keeps_the_pages_of_both_sides() {
    let copy = small::notebook(&[]);
    let summary = "src/SUMMARY.md";
    copy.enter("git clone . ../course");
    copy.enter("git config url.../course.insteadOf URL");
    // The course's new line is as close to the owner's as the blank line between them allows.
    let last = "(reading.md)\n";
    copy.edit("../course/src/SUMMARY.md", |text| {
        text.replace(last, &format!("{last}- [Paxos](paxos.md)\n"))
    });
    copy.enter("git -C ../course commit --all -m Paxos");
    copy.edit("src/majorities.md", |_| "# Majorities\n".into());
    copy.edit(summary, |text| text.replace("# Study", "- [Majorities](majorities.md)\n\n# Study"));

    follow(&copy, "updating.md", "Merge a newer notebook");
    let merged = copy.enter(&format!("git show HEAD:{summary}"));
    assert!(merged.contains("paxos.md") && merged.contains("majorities.md"), "{merged}");
    assert_eq!(copy.enter("git status --porcelain"), "");
}

/// Every grading compiles the grader, and only Linux confines a submission.
#[cfg(target_os = "linux")]
#[needs::tools(git, wasmtime)]
#[test]
#[ignore = "slow"]
fn a_mark_is_the_number_of_steps_passed() {
    let copy = small::notebook(&["code/python/projects/fifo-link"]);
    follow(&copy, "grading.md", "Hand out, collect and grade");
    let table = shell::read_text(copy.path("../my-class-grades/grades.csv")).unwrap();
    assert!(table.contains("ada.py,Python,passed,5,5,"), "{table}");
    assert!(table.contains("bo.py,Python,failed,0,5,"), "{table}");
}
