//! What git does to private files. Git itself commits, checks out and merges, and every private line has the word SECRET.

use std::fs;
use std::process::Command;

use notes::fixture::Fixture;

use super::*;
use crate::index::exercises::{Suites, split};
use crate::output::exercise_index;

const PRIVATE: &str = "---\npublish: false\n---\n";

/// A notebook in a repository with the course's rules for git.
struct Notebook(Fixture);

impl Notebook {
    /// Commits these files.
    fn with(files: &[(&str, &str)]) -> Self {
        let notebook = Self(Fixture::new(files));
        notebook.write(".gitignore", include_str!("../../../../../../.gitignore"));
        notebook.write(".gitattributes", include_str!("../../../../../../.gitattributes"));
        notebook.git("init --quiet --initial-branch=main");
        notebook.commit();
        notebook
    }

    fn git(&self, line: &str) -> String {
        let mut git = Command::new("git");
        git.env_remove("GIT_DIR").env_remove("GIT_INDEX_FILE").current_dir(self.project().root());
        git.args([
            "-c",
            "user.name=A",
            "-c",
            "user.email=a@example.org",
            "-c",
            "commit.gpgsign=false",
        ]);
        let output = git.args(split(line).unwrap()).output().unwrap();
        assert!(output.status.success(), "git {line}: {output:?}");
        String::from_utf8(output.stdout).unwrap()
    }

    fn commit(&self) {
        self.git("add --all");
        self.git("commit --allow-empty --message=Work");
    }

    fn project(&self) -> &Project {
        self.0.project()
    }

    fn write(&self, name: &str, text: &str) {
        shell::replace(&self.project().root().join(name), text).unwrap();
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.project().root().join(name)).expect(name)
    }

    /// Does what a build does for git, and returns its messages.
    fn build(&self) -> Result<String> {
        missing::create_pages(self.project())?;
        let mut said = marked::keep_from_git(self.project())?;
        said.extend(exposed::warnings(self.project())?);
        said.extend(exposed::strays(&Publication::of(self.project())?, &|_| false)?);
        Ok(said.join("\n"))
    }

    /// Types the command that a message advises.
    fn follow(&self, advice: &str) {
        let command = advice.lines().find_map(|line| line.strip_prefix("    cargo book private "));
        let paths = split(command.expect(advice)).unwrap();
        let paths: Vec<_> =
            paths.iter().map(|path| self.project().root().join(path).into()).collect();
        moving::run(self.project(), &paths).unwrap();
    }

    fn ignored(&self) -> String {
        self.git("ls-files --cached --others --ignored --exclude-standard src")
    }

    fn assert_no_commit_has_a_secret(&self) {
        let commits = self.git("log --all --patch");
        assert!(!commits.contains("SECRET"), "{commits}");
    }
}

#[needs::tools(git)]
#[test]
fn the_private_folder_needs_no_build_and_a_clone_does_without_it() {
    let notebook = Notebook::with(&[
        ("src/SUMMARY.md", "- [A](a.md)\n- [Plans](private/plans.md)\n"),
        ("src/a.md", "[My plans](private/plans.md) [More](private/more.md)"),
        ("src/private/plans.md", "SECRET"),
        ("src/private/more.md", "SECRET"),
    ]);
    notebook.assert_no_commit_has_a_secret();
    for is_a_clone in [false, true] {
        if is_a_clone {
            notebook.git("clean -dxf");
        }
        assert_eq!(notebook.build().unwrap(), "");
        assert_eq!(notebook.git("status --porcelain"), "");
        assert_eq!(notebook.project().src().join("private").exists(), !is_a_clone);
        let publication = Publication::of(notebook.project()).unwrap();
        let outline = publication.outline(true).unwrap();
        assert_eq!(Vec::from_iter(outline.pages.keys()), ["a.md"]);
        for target in ["private/plans.md", "private/more.md"] {
            assert!(outline.reader.vault.is_dropped("a.md", target), "{target}");
        }
    }
}

#[needs::tools(git)]
#[test]
fn the_private_folder_stays_ignored_under_an_older_gitignore() {
    let notebook = Notebook::with(&[("src/a.md", ""), ("src/private/plans.md", "SECRET")]);
    notebook.build().unwrap();
    notebook.write(".gitignore", "");
    notebook.commit();
    notebook.assert_no_commit_has_a_secret();
}

#[needs::tools(git)]
#[test]
fn a_committed_page_that_becomes_private_moves_and_survives_every_checkout() {
    let diary = "![](scan.png) ![](../both.png) [A](../a.md#top)\r\n\r\n```text\r\n{{#include ../../code/x.txt:1}}\r\n```\r\n";
    let notebook = Notebook::with(&[
        ("src/SUMMARY.md", "- [A](a.md)\n- [Diary](<n/my diary.md>)\n"),
        ("src/a.md", "![](both.png) [d](n/my%20diary.md)"),
        ("src/both.png", ""),
        ("src/n/my diary.md", diary),
        ("src/n/scan.png", ""),
        ("code/x.txt", "x"),
    ]);
    notebook.write("src/n/my diary.md", &format!("{PRIVATE}{diary}SECRET ![](new.png)"));
    notebook.write("src/n/new.png", "SECRET");
    let said = notebook.build().unwrap();
    assert_eq!(notebook.ignored(), "src/n/new.png\n");

    notebook.follow(&said);
    notebook.commit();
    notebook.git("switch --detach HEAD~1");
    notebook.git("switch main");
    let moved = diary.replace("](../", "](../../").replace("../code", "../../code");
    assert_eq!(
        notebook.read("src/private/n/my diary.md"),
        format!("{PRIVATE}{moved}SECRET ![](new.png)")
    );
    assert_eq!(notebook.read("src/private/n/new.png"), "SECRET");
    assert_eq!(notebook.read("src/a.md"), "![](both.png) [d](private/n/my%20diary.md)");
    assert_eq!(listed_pages(notebook.project()).unwrap(), ["a.md", "private/n/my diary.md"]);
    assert_eq!(notebook.git("ls-files src"), "src/SUMMARY.md\nsrc/a.md\nsrc/both.png\n");
    assert_eq!(notebook.build().unwrap(), "");
    notebook.assert_no_commit_has_a_secret();
}

#[needs::tools(git)]
#[test]
fn a_path_that_only_another_branch_has_is_not_ignored() {
    let notebook = Notebook::with(&[("src/a.md", "")]);
    notebook.git("switch --create other");
    notebook.write("src/b.md", "Old");
    notebook.commit();
    notebook.git("switch main");
    notebook.write("src/b.md", PRIVATE);
    assert!(notebook.build().unwrap().ends_with("    cargo book private src/b.md"));
    assert_eq!(notebook.ignored(), "");
}

#[needs::tools(git)]
#[test]
fn a_page_that_is_ignored_although_a_commit_has_it_stops_the_build_until_it_has_moved() {
    for (page, place) in
        [("src/d.md", "src/private/d.md"), ("src/private/d.md", "src/private/moved-2/d.md")]
    {
        let notebook = Notebook::with(&[("src/a.md", "")]);
        notebook.write(page, PRIVATE);
        notebook.build().unwrap();
        notebook.git(&format!("add --force {page}"));
        notebook.commit();
        notebook.git(&format!("rm --cached {page}"));
        notebook.commit();
        notebook.write(page, &format!("{PRIVATE}SECRET"));
        for _ in 0..2 {
            assert!(notebook.build().is_err());
            notebook.commit();
        }
        notebook.follow(&notebook.build().unwrap_err().to_string());
        assert_eq!(notebook.build().unwrap(), "");
        notebook.commit();
        notebook.git("switch --detach HEAD~4");
        notebook.git("switch main");
        assert!(notebook.read(place).ends_with("SECRET"));
        notebook.assert_no_commit_has_a_secret();
    }
}

#[needs::tools(git)]
#[test]
fn a_page_that_the_owner_s_rule_ignores_is_private_even_if_it_is_committed() {
    let notebook = Notebook::with(&[("src/a.md", ""), ("src/marks.md", "")]);
    notebook.write("src/.gitignore", "marks.md\n");
    assert!(notebook.build().unwrap().contains("cargo book private src/marks.md"));
    let private = Publication::of(notebook.project()).unwrap().private;
    assert_eq!(private, [("marks.md".into(), Reason::Ignored)].into());
}

#[needs::tools(git)]
#[test]
fn a_public_page_s_test_is_committed_and_each_file_that_is_not_is_named_once() {
    let notebook = Notebook::with(&[]);
    for (name, text) in [
        ("src/SUMMARY.md", "- [G](n/gossip.md)\n- [W](n/worries.md)\n"),
        ("src/n/gossip.md", "{{#run rumour.py}}"),
        ("src/n/rumour.py", "print()"),
        ("src/n/test_rumour.py", "import rumour\ndef test_it(): pass"),
        ("src/n/worries.md", PRIVATE),
        ("src/n/marks.py", "SECRET = 1"),
        ("src/n/test_marks.py", "import marks, rumour\ndef test_it(): SECRET"),
        ("src/n/later.rs", "SECRET"),
    ] {
        notebook.write(name, text);
    }
    // An earlier release has kept this test from git.
    notebook.write("own/private/marked.txt", "n/test_rumour.py\n");
    let said = notebook.build().unwrap();
    assert!(
        said.contains("src/n/later.rs, src/n/marks.py, src/n/test_marks.py, src/n/worries.md."),
        "{said}"
    );
    assert_eq!(notebook.build().unwrap(), "");
    notebook.commit();
    notebook.assert_no_commit_has_a_secret();
    assert!(notebook.git("ls-files").contains("test_rumour.py"));
    let suites = Suites::of(notebook.project()).unwrap();
    let tests = suites
        .programs()
        .map(|(page, tests)| format!("{page} {}", notebook.project().name_of(tests.file())));
    assert_eq!(
        Vec::from_iter(tests),
        ["n/gossip.md src/n/test_rumour.py", "n/worries.md src/n/test_marks.py"]
    );
}

#[needs::tools(git)]
#[test]
fn what_a_commit_gets_without_a_public_use_is_named() {
    let notebook = Notebook::with(&[("src/n/a.md", "{{#run main.py}}")]);
    for file in ["src/n/main.py", "src/draft.md", "src/marks.csv", "code/my_code/src/plans.rs"] {
        notebook.write(file, "x");
    }
    notebook
        .write("src/private/a.md", "```rust\n{{#include ../../code/my_code/src/plans.rs}}\n```\n");
    let said = notebook.build().unwrap();
    assert!(said.contains("uses them: src/draft.md, src/marks.csv."), "{said}");
    assert!(said.contains("only private text uses code/my_code/src/plans.rs,"), "{said}");
    notebook.commit();
    assert_eq!(notebook.build().unwrap(), "");
}

#[needs::tools(git)]
#[test]
fn listing_a_page_creates_it_unless_it_is_private() {
    let summary =
        "- [A *new* one](mine/new.md)\n- [B](private/b.md)\n- [C](marked.md)\n- [D](ignored.md)\n";
    let notebook = Notebook::with(&[
        ("src/.gitignore", "ignored.md\n"),
        ("own/kept-from-git.txt", "marked.md\n"),
    ]);
    notebook.write("src/SUMMARY.md", summary);
    notebook.write("book.toml", "[build]\ncreate-missing = false\n");
    let error = notebook.build().unwrap_err().to_string();
    assert!(error.starts_with("src/SUMMARY.md:1: there is no page src/mine/new.md"), "{error}");
    notebook.write("book.toml", "");
    notebook.build().unwrap();
    assert_eq!(notebook.read("src/mine/new.md"), "# A new one\n");
    assert_eq!(Inventory::of(&notebook.project().src(), "").pages, ["mine/new.md"]);
    assert_eq!(listed_pages(notebook.project()).unwrap(), ["mine/new.md"]);

    notebook.write("src/marked.md", "Another text");
    assert!(notebook.build().unwrap_err().to_string().contains("rename this page"));
    fs::remove_file(notebook.project().src().join("marked.md")).unwrap();

    // Another clone may have this page, and keep it from git.
    fs::remove_file(notebook.project().src().join("mine/new.md")).unwrap();
    notebook.commit();
    assert!(notebook.build().unwrap_err().to_string().contains("the last commit lists it"));
}

#[needs::tools(git)]
#[test]
fn the_table_of_exercises_has_nothing_private_and_a_released_file_is_named() {
    let notebook =
        Notebook::with(&[("src/n/README.md", "{{#run a.py}}"), ("src/n/a.py", "print()")]);
    notebook.write("src/SUMMARY.md", "- [A](n/README.md)\n- [Try](n/try.md)\n");
    notebook.write(
        "src/n/try.md",
        &format!("{PRIVATE}# Exercise 9: SECRET\n\n{{{{#run SECRET.py}}}}\n"),
    );
    notebook.write("src/n/SECRET.py", "print()");
    notebook.build().unwrap();
    // A preview, or a build that hides the solutions, starts from a notebook without its private pages.
    exercise_index::renew(&Publication::of(notebook.project()).unwrap().project);
    assert!(notebook.read(exercise_index::FILE).contains("a.py"));
    notebook.commit();
    notebook.assert_no_commit_has_a_secret();

    fs::remove_file(notebook.project().src().join("n/try.md")).unwrap();
    assert_eq!(notebook.build().unwrap(), "", "no public page uses the program yet");
    notebook.write("src/n/README.md", "[It](SECRET.py)");
    assert!(notebook.build().unwrap().ends_with("one uses them: src/n/SECRET.py."));
}

#[needs::tools(git)]
#[test]
fn what_an_import_has_held_back_stays_private_when_its_folder_is_renamed() {
    let notebook = Notebook::with(&[("src/old/a.md", "")]);
    let paths = ["old/home/", "old/b.md"].map(String::from).into_iter().collect();
    held_back::HeldBack { paths, pages: [].into() }.write(notebook.project()).unwrap();
    for page in ["src/old/home/c.md", "src/old/b.md"] {
        notebook.write(page, "SECRET");
    }
    notebook.git("mv src/old src/new");
    notebook.write("src/SUMMARY.md", "- [A](new/a.md)\n");
    notebook.build().unwrap();
    notebook.commit();
    notebook.assert_no_commit_has_a_secret();
}

#[needs::tools(git)]
#[test]
fn the_table_of_exercises_survives_a_merge_and_a_rebase() {
    for (start, join) in
        [(0, "merge --no-edit"), (1, "merge --no-edit"), (0, "rebase"), (1, "rebase")]
    {
        // Far enough apart for git to merge SUMMARY.md by itself.
        let notebook =
            Notebook::with(&[("src/SUMMARY.md", "- [0]()\n- [X]()\n- [1]()\n- [Y]()\n- [2]()\n")]);
        let add_exercise = |number: u32| {
            let page = format!("ex{number}/README.md");
            notebook.write(&format!("src/{page}"), "{{#run main.py}}");
            notebook.write(&format!("src/ex{number}/main.py"), "print()");
            let summary = notebook.read("src/SUMMARY.md");
            notebook.write(
                "src/SUMMARY.md",
                &summary.replace(&format!("{number}]()"), &format!("{number}]({page})")),
            );
            exercise_index::write(notebook.project()).unwrap();
            notebook.commit();
        };
        (0..start).for_each(add_exercise);
        notebook.git("branch other");
        add_exercise(1);
        notebook.git("switch other");
        add_exercise(2);
        notebook.git(&format!("{join} main"));
        exercise_index::write(notebook.project()).unwrap();
        let merged = notebook.read(exercise_index::FILE);
        fs::remove_file(notebook.project().root().join(exercise_index::FILE)).unwrap();
        assert_eq!(Some(merged), exercise_index::wanted(notebook.project()).unwrap());
    }
}

#[needs::tools(git)]
#[test]
fn a_new_file_that_only_a_comment_uses_is_named() {
    let notebook = Notebook::with(&[("src/a.md", "# A\n\n<!-- [Grades](grades.csv) -->\n")]);
    notebook.write("src/grades.csv", "Ada,17");
    assert!(notebook.build().unwrap().contains("grades.csv"));
}
