//! The decisions by themselves. `tools/paper/tests/privacy.rs` searches built sites.

use std::process::Command;

use notes::fixture::Fixture;

use super::*;

const PRIVATE: &str = "---\npublish: false\n---\n";

fn files(notebook: &[(&str, &str)], solutions: bool) -> Files {
    let fixture = Fixture::new(notebook);
    let publication = Publication::of(fixture.project()).unwrap();
    let outline = Outline::read(&publication.project, solutions).unwrap();
    Files::of(&outline, &crate::index::withheld::Withheld::default(), &|_| false).unwrap()
}

fn git(fixture: &Fixture, arguments: &[&str]) {
    let mut git = Command::new("git");
    git.env_remove("GIT_DIR").args(arguments).current_dir(fixture.project().root());
    assert!(git.status().unwrap().success());
}

#[test]
fn the_course_has_no_unused_file() {
    let project = Project::find().unwrap();
    let publication = Publication::of(&project).unwrap();
    let outline = publication.outline(true).unwrap();
    let files =
        crate::output::left_out::files(&outline, &outline.zoo_and_withheld().unwrap().1).unwrap();
    assert_eq!(files.unused, [""; 0], "`is_shipped` must know these");
}

#[test]
fn a_copy_of_a_page_is_withheld_if_it_has_a_hidden_solution() {
    let page = "# A\n\n<details class=\"solution\">\n\nsecret\n\n</details>\n";
    let notebook = [
        ("src/a.md", page),
        ("src/a - Copy.txt", page),
        ("src/notes.txt", "no solution here"),
        ("src/z.txt", "> [!tip]- Answer\n> 42\n"),
    ];
    assert_eq!(
        files(&notebook, false).private.keys().collect::<Vec<_>>(),
        ["a - Copy.txt", "z.txt"]
    );
    assert_eq!(files(&notebook, true).unused.len(), 3);
}

#[test]
fn of_two_files_with_one_name_only_the_one_that_a_private_page_links_to_is_withheld() {
    let page = format!("{PRIVATE}![](b/scan.png), and see my own.pdf");
    let mut notebook = vec![("src/a.md", &*page)];
    notebook.extend(
        ["src/b/scan.png", "src/c/scan.png", "src/my own.pdf", "src/own.pdf"].map(|it| (it, "")),
    );
    assert_eq!(files(&notebook, true).unused, ["c/scan.png", "own.pdf"]);
}

#[test]
fn a_doubt_stops_the_build_with_its_file_and_line() {
    for (file, text, expected) in [
        (
            "src/a.md",
            "\nA %% b\n\nc\n\n%%d%%\n",
            "src/a.md:6: this `%%` has no partner, so a comment might be published; perhaps the comment in line 2",
        ),
        ("src/a.md", "\n%% ```text\nb\n``` %%\n", "src/a.md:2: this `%%` has no partner"),
        ("src/a.md", "---\na: b: c\ndraft: true\n---\n", "src/a.md:1: the front matter may say"),
        (
            "src/a.md",
            "\n{{#include b.md:4}}\n",
            "src/a.md:2: this page is public, but includes src/b.md",
        ),
        ("src/a.md", "A\n\n\t- b %%c%%\n", "src/a.md:3: this `%%` is in indented text"),
        ("src/a.md", "[a](b \"%%c%%\")", "src/a.md:1: this `%%` is in the title"),
        ("src/a.md", "%% a `b %% c` d %%", "src/a.md:1: it is unclear whether"),
        ("src/a.md", "don`t %%a%% won`t", "src/a.md:1: this `%%` is in code"),
        ("src/a.md", "# a%%.md%%", "src/SUMMARY.md:1: this title"),
        ("src/SUMMARY.md", "\n%%\n- [B](b.md)\n%%\n", "src/SUMMARY.md:2: "),
    ] {
        let fixture = Fixture::new(&[(file, text), ("src/b.md", &format!("{PRIVATE}Text\n\n%%"))]);
        let error =
            Publication::of(fixture.project()).unwrap().outline(true).err().unwrap().to_string();
        assert!(error.starts_with(expected) && error.lines().count() == 1, "{error}");
    }
}

#[test]
fn marks_that_may_be_meant_as_text_get_a_warning() {
    let lines = |text| {
        doubts::surprises(&notes::document::Document::of(text))
            .iter()
            .filter_map(|it| it.line)
            .collect::<Vec<_>>()
    };
    assert_eq!(lines("hash %% n\n\nText\n\nhash %% m\n\n5%% or 6%%"), [1, 7]);
    assert_eq!(lines("a %%b%%\n\n%%\nc\n\nd\n%%\n\n- %% e\n\n  f %%"), [0; 0]);
}

#[test]
#[ignore = "needs git"]
fn git_decides_what_is_ignored() {
    let files =
        ["Logs/a.md", "logs/a.md", "added.md", "marks.csv", "{{date}}.txt", "a.pdf", "Handout.pdf"];
    let fixture = Fixture::new(&files.map(|file| (file, "")));
    let root = fixture.project().root();
    let git = |arguments: &[&str]| git(&fixture, arguments);
    let ignored = || {
        let mut names = Names::new(root);
        files.into_iter().filter(|it| names.reason(it).unwrap().is_some()).collect::<Vec<_>>()
    };
    fs::write(root.join(".gitignore"), "logs\nadded.md\n{{date}}.txt\n*.pdf\n!Handout.pdf\n")
        .unwrap();
    assert_eq!(ignored(), ["logs/a.md", "added.md", "{{date}}.txt", "a.pdf"]);
    git(&["init", "--quiet"]);
    git(&["add", "--force", "added.md"]);
    fs::write(root.join(".git/info/exclude"), "marks.csv\n").unwrap();
    assert_eq!(ignored(), ["logs/a.md", "marks.csv", "{{date}}.txt", "a.pdf"]);
}

#[test]
fn what_only_an_unselected_page_uses_is_withheld() {
    let notebook = [
        ("src/v/a.md", "---\npublish: true\n---\n"),
        ("src/v/b.md", "![](scan.png)"),
        ("src/v/scan.png", ""),
        ("src/SUMMARY.md", "- [A](v/a.md)\n"),
    ];
    assert_eq!(files(&notebook, true).private, [("v/scan.png".into(), Reason::PrivateUse)].into());
}

#[test]
#[ignore = "needs git"]
fn cloned_notes_have_only_their_own_rules() {
    let fixture = Fixture::new(&[
        (".gitignore", "/src/n"),
        ("src/n/.gitignore", "\u{feff}Übung.md"),
        ("src/n/a.md", ""),
        ("src/n/Übung.md", ""),
    ]);
    git(&fixture, &["init", "--quiet", "src/n"]);
    let mut names = Names::new(fixture.project().root());
    let reasons = ["src/n/a.md", "src/n/Übung.md"].map(|it| names.reason(it).unwrap());
    assert_eq!(reasons, [None, Some(Reason::Ignored)]);
}

#[test]
fn an_imported_attachment_goes_when_no_page_uses_it() {
    let record = r#"{"../v": {"old.png": "", "used.png": ""}}"#;
    let mut notebook = vec![("own/imports.json", record), ("src/v/a.md", "![](used.png)")];
    notebook.extend(["src/v/old.png", "src/v/used.png", "src/v/added.png"].map(|it| (it, "")));
    assert_eq!(files(&notebook, true).private, [("v/old.png".into(), Reason::Unneeded)].into());
}

#[test]
fn files_follow_their_pages_and_folders() {
    let mut notebook = vec![
        ("src/SUMMARY.md", "- [A](v/a.md)\n"),
        ("src/v/a.md", "![](both.png) ![](node_modules/used/logo.png)"),
        ("src/v/unlisted.md", "![](both.png) ![](draft.png)"),
        ("src/v/home/visa.md", PRIVATE),
    ];
    let others = [
        "src/v/both.png",
        "src/v/draft.png",
        "src/v/home/scans/letter.txt",
        "src/v/node_modules/used/index.js",
        "src/v/node_modules/used/logo.png",
        "src/v/slides.pdf",
        "src/v/venv/lib/site.py",
        "src/v/venv/pyvenv.cfg",
    ];
    notebook.extend(others.map(|file| (file, "")));
    let files = files(&notebook, true);
    let private = [
        ("v/draft.png", Reason::UnlistedUse),
        ("v/home/scans/letter.txt", Reason::PrivateFolder),
        ("v/node_modules/used/index.js", Reason::Tool),
        ("v/venv", Reason::Tool),
    ];
    assert_eq!(files.private, private.map(|(file, why)| (file.into(), why)).into());
    assert_eq!(files.unused, ["v/slides.pdf"]);
}

#[test]
#[ignore = "needs git"]
fn a_repository_that_git_cannot_read_stops_the_decision_with_its_message() {
    let fixture = Fixture::new(&[("notebook/src/a.md", "")]);
    let reason = || Names::new(&fixture.project().root().join("notebook")).reason("src/a.md");
    assert_eq!(reason().unwrap(), None, "a source archive has no repository");
    git(&fixture, &["init", "--quiet"]);
    git(&fixture, &["config", "core.repositoryFormatVersion", "99"]);
    let error = reason().unwrap_err().to_string();
    assert!(error.starts_with("git cannot say") && error.contains("99"), "{error}");
}

#[test]
#[ignore = "needs git"]
fn an_ignored_file_is_found_however_its_accents_are_saved() {
    let fixture = Fixture::new(&[(".gitignore", "*.pdf"), ("\u{dc}bung.pdf", ""), ("a", "")]);
    let reason = Names::new(fixture.project().root()).reason("U\u{308}bung.pdf").unwrap();
    assert_eq!(reason, Some(Reason::Ignored));
}

#[test]
#[cfg(unix)]
#[ignore = "needs git"]
fn a_build_names_an_ignored_link_and_a_private_page_that_git_tracks() {
    let notebook = [(".gitignore", "/src/link"), ("home/a.pdf", ""), ("src/marks.md", PRIVATE)];
    let fixture = Fixture::new(&notebook);
    let project = fixture.project();
    std::os::unix::fs::symlink("../home", project.src().join("link")).unwrap();
    git(&fixture, &["init", "--quiet"]);
    git(&fixture, &["add", "src/marks.md"]);
    let publication = Publication::of(project).unwrap();
    let outline = Outline::read(&publication.project, true).unwrap();
    let files = Files::of(&outline, &crate::index::withheld::Withheld::default(), &|_| false);
    fs::create_dir_all(project.target()).unwrap();
    let report = crate::output::left_out::report(&publication, &files.unwrap()).unwrap();
    for said in ["leads to them: src/link\n", "git rm -r --cached --force -- src/marks.md\n"] {
        assert!(report.contains(said), "{report}");
    }
}

#[test]
fn a_comment_gets_a_warning_unless_its_page_was_imported() {
    let text = "%%time runs a cell, and %%timeit repeats it";
    let fixture = Fixture::new(&[
        ("own/folders.json", r#"{"new": {}}"#),
        ("own/imports.json", r#"{"../old": {"a.md": ""}}"#),
        ("src/SUMMARY.md", "- [A](a.md)\n- [A](new/a.md)\n- [A](old/a.md)\n"),
        ("src/a.md", text),
        ("src/new/a.md", text),
        ("src/old/a.md", text),
    ]);
    let outline = Outline::read(fixture.project(), true).unwrap();
    let warnings = outline.pages.values().flat_map(|facts| &facts.warnings);
    assert_eq!(warnings.map(|warning| &*warning.file).collect::<Vec<_>>(), ["src/a.md"]);
}

#[test]
fn only_a_clone_takes_a_missing_page_for_a_private_one() {
    let fixture = Fixture::new(&[("own/folders.json", r#"{"v": {"has-private-pages": true}}"#)]);
    let is_dropped = |page| crate::read::Vault::new(fixture.project()).is_dropped(page, "visa.md");
    assert!(is_dropped("v/a.md") && !is_dropped("w/a.md"));
    held_back::HeldBack::default().write(fixture.project()).unwrap();
    assert!(!is_dropped("v/a.md"));
}
