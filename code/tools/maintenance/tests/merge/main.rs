//! An owner commits their work in a copy of the notebook, merges a newer notebook, and builds.
#![cfg(test)]

mod releases;

use std::fs;
use std::process::Command;

use front::project::{Project, list_files};
use maintenance::tables;
use notes::fixture::Fixture;
use paper::deck;
use site::mdbook;

const SUMMARY: &str = "src/SUMMARY.md";
const LESSON: &str = "src/ch04-broadcast/4.1-logical-time.md";
/// The last of the chapters in the small SUMMARY.md of these tests.
const LAST: &str = "  - [Times](engine/performance.md)\n";

/// A page with a term, an exercise, a card and a snippet that does not compile.
const PAGE: &str = "A <dfn id=\"tick\" title=\"One step.\">tick</dfn> moves a clock.\n\n\
    ### Exercise 923: Ticks\n\n```rust\nfn main( { \"\n```\n\n\
    <details class=\"check\">\n<summary>What moves a clock?</summary>\n\nA tick.\n\n</details>\n";

/// A git repository with the notebook.
struct Repository(Fixture);

impl Repository {
    /// Copies the notebook. Its SUMMARY.md lists only a few of the course's pages, to save time.
    fn new() -> Self {
        let copy = Self(Fixture::new(&[]));
        copy.copy_notebook();
        let summary = format!(
            "[Front](introduction.md)\n\n- [Clocks]()\n  - [Logical time]({})\n- [Manuals]()\n{LAST}\n\
             # Study and reference\n\n---\n\n[Glossary](glossary.md)\n",
            &LESSON["src/".len()..]
        );
        copy.write(SUMMARY, &summary);
        copy.git(&["init"]);
        copy
    }

    /// Copies the notebook's files as they are now.
    fn copy_notebook(&self) {
        let (real, mut files) = (Project::find().unwrap(), Vec::new());
        let parts =
            ".gitattributes .gitignore .staged/mdbook/SUMMARY.md LICENSE-MIT README.md book.toml";
        for part in parts.split(' ').chain(["src", "code"]) {
            list_files(&real.root().join(part), &mut files);
        }
        for (path, ..) in files {
            let to = self.0.project().root().join(real.name_of(&path));
            fs::create_dir_all(to.parent().unwrap()).unwrap();
            fs::copy(&path, to).unwrap();
        }
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.project().root().join(name)).expect(name)
    }

    fn write(&self, name: &str, text: &str) {
        let path = self.0.project().root().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    fn replace(&self, name: &str, old: &str, new: &str) {
        assert!(self.read(name).contains(old), "{name} lacks {old}");
        self.write(name, &self.read(name).replace(old, new));
    }

    fn git(&self, arguments: &[&str]) -> String {
        output_of(&mut self.command(arguments))
    }

    /// Returns git without the repository and the configuration of the person who runs the test.
    fn command(&self, arguments: &[&str]) -> Command {
        let (mut git, root) = (Command::new("git"), self.0.project().root());
        for (name, _) in std::env::vars_os() {
            if name.to_string_lossy().starts_with("GIT_") {
                git.env_remove(name);
            }
        }
        git.env("GIT_CONFIG_NOSYSTEM", "1").env("GIT_CONFIG_GLOBAL", root.join("none"));
        for setting in
            ["user.name=A", "user.email=a@example.org", "core.compression=0", "gc.auto=0"]
        {
            git.args(["-c", setting]);
        }
        git.current_dir(root).args(arguments);
        git
    }

    /// Does what `cargo book bless --tables` does, commits, and returns the files that have changed.
    fn bless_and_commit(&self) -> Vec<String> {
        tables::bless(self.0.project()).unwrap();
        deck::bless(self.0.project()).unwrap();
        self.git(&["add", "--all"]);
        let changed = self.git(&["diff", "--cached", "--name-only"]);
        self.git(&["commit", "--message=Work"]);
        changed.lines().map(str::to_owned).collect()
    }

    /// Builds the pages and the deck in the folder `book`.
    fn build(&self) {
        let project = self.0.project();
        let site = project.root().join("book");
        let tool = shlex::try_join([&*shell::program!("maintenance"), "preprocess"]).unwrap();
        let mut mdbook = mdbook::command(project, "mdbook".as_ref(), &site).unwrap();
        mdbook.env(mdbook::TITLES_COMMAND, format!("{tool} titles"));
        mdbook.env("MDBOOK_PREPROCESSOR__NOTEBOOK__COMMAND", tool);
        mdbook.env("MDBOOK_OUTPUT__HTML__SEARCH", r#"{"enable": false}"#);
        output_of(mdbook.env("CARGO_MANIFEST_DIR", project.code().join("tools/maintenance")));
        deck::write_to(project, &site.join(site::offers::DECK)).unwrap();
    }
}

fn output_of(command: &mut Command) -> String {
    let output = command.output().unwrap();
    let [out, error] = [&output.stdout, &output.stderr].map(|it| String::from_utf8_lossy(it));
    assert!(output.status.success(), "{out}{error}");
    out.into_owned()
}

#[needs::tools(git, mdbook)]
#[test]
fn an_owner_s_commit_merges_with_a_newer_notebook_and_builds() {
    let notebook = Repository::new();
    notebook.bless_and_commit();
    notebook.git(&["branch", "owner"]);

    notebook.git(&["checkout", "-b", "newer"]);
    notebook.replace(SUMMARY, "[Clocks]", "[All clocks]");
    notebook.replace(SUMMARY, LAST, &format!("  - [Teachers](manual/teachers.md)\n{LAST}"));
    notebook.replace(LESSON, "?</summary>", " today?</summary>");
    let term = "\n<dfn id=\"term-tock\" title=\"Another step.\">tock</dfn>\n";
    notebook.write(LESSON, &(notebook.read(LESSON) + term));
    let ours = notebook.bless_and_commit().join(" ");
    for file in ["README", "introduction", "glossary", "pages/cards.json", "paper/card-times"] {
        assert!(ours.contains(file), "{file} is not among {ours}");
    }

    notebook.git(&["checkout", "owner"]);
    notebook.write("src/ticks/README.md", PAGE);
    notebook.replace(SUMMARY, LAST, &format!("{LAST}- [Ticks](ticks/README.md)\n"));
    let own = [
        "own/card-times.txt",
        "own/cards.json",
        "own/exercises.md",
        SUMMARY,
        "src/ticks/README.md",
    ];
    assert_eq!(notebook.bless_and_commit(), own);

    notebook.git(&["merge", "--no-edit", "newer"]);
    notebook.build();
    for (file, text) in [
        ("introduction.html", "All clocks"),
        ("introduction.html", "ticks/index.html#exercise-923"),
        ("glossary.html", "One step."),
        ("glossary.html", "Another step."),
        ("ticks/index.html", "fn main("),
        ("bundles/cards.js", "What moves a clock?"),
    ] {
        assert!(notebook.read(&format!("book/{file}")).contains(text), "{file} lacks {text}");
    }
    assert_eq!(tables::check(notebook.0.project()).unwrap().1, []);
    assert_eq!(deck::bless(notebook.0.project()).unwrap(), None, "a card has lost its time");
    assert_eq!(notebook.git(&["status", "--porcelain"]), "");
}

#[needs::tools(git, mdbook)]
#[test]
fn both_sides_may_add_a_dependency() {
    let notebook = Repository::new();
    let cargo = |command: &str, arguments: &[&str]| {
        output_of(notebook.0.project().cargo(command).args(arguments))
    };
    let commit = || [&["add", "--all"], &["commit", "--message=Work"]].map(|it| notebook.git(it));
    // A package beside the notebook gets its entry in the lock file as one from a registry does.
    let add = |name: &str, package: &str| {
        notebook.write(
            &format!("{name}/Cargo.toml"),
            &format!("[package]\nname = '{name}'\nedition = '2024'\n"),
        );
        notebook.write(&format!("{name}/src/lib.rs"), "");
        cargo(
            "add",
            &["-p", package, "--path", notebook.0.project().root().join(name).to_str().unwrap()],
        );
        commit();
    };
    commit();
    notebook.git(&["branch", "newer"]);
    notebook.git(&["branch", "owner"]);
    // The entries of the second pair are neighbours, so they conflict.
    for (ours, theirs, conflicts) in [("aaa", "zzz", ""), ("qqa", "qqb", "code/Cargo.lock\n")] {
        notebook.git(&["checkout", "newer"]);
        add(ours, "distsys");
        notebook.git(&["checkout", "owner"]);
        add(theirs, "my_code");
        notebook.command(&["pull", "--no-rebase", "--no-commit", ".", "newer"]).output().unwrap();
        assert_eq!(notebook.git(&["diff", "--name-only", "--diff-filter=U"]), conflicts);
        if !conflicts.is_empty() {
            notebook.git(&["checkout", "FETCH_HEAD", "--", "code/Cargo.lock"]);
        }
        let tree = cargo("tree", &["-p", "my_code", "--depth=2"]);
        assert!([ours, theirs].iter().all(|name| tree.contains(&format!(" {name} v"))), "{tree}");
        commit();
    }
}
