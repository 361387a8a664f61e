//! The decisions by themselves. `tools/paper/tests/privacy` searches built sites.

use std::fs;
use std::process::Command;

use notes::fixture::Fixture;

use super::*;
use crate::index::withheld::Withheld;

const PRIVATE: &str = "---\npublish: false\n---\n";

/// Returns the files that git must not get.
fn private(notebook: &[(&str, &str)]) -> Vec<String> {
    let fixture = Fixture::new(notebook);
    let files = Files::of_owner(fixture.project(), &mut Names::new(fixture.project().root()));
    files.unwrap().private.into_iter().collect()
}

/// Returns the files that a site gets for the page `a.md`, and for the paths that book.toml has `named`.
fn published(notebook: &[(&str, &str)], named: &[&str], solutions: bool) -> Result<Vec<String>> {
    let fixture = Fixture::new(notebook);
    let outline = Outline::read(fixture.project(), solutions)?;
    let withheld = Withheld::of_all(outline.pages.values().map(|facts| &facts.withheld));
    let page = outline.reader.shown("a.md", None)?.0;
    let used = uses::of_finished(&outline.reader, &page, &page)?.0;
    let named: Vec<_> = named.iter().map(|&name| name.into()).collect();
    Ok(site::copies(fixture.project(), &used, &named, &withheld)?.into_keys().collect())
}

/// Returns a notebook with this page, and with an empty file for each of the `others`.
fn with_page<'a>(page: &'a str, others: &'a str) -> Vec<(&'a str, &'a str)> {
    others.split(' ').map(|file| (file, "")).chain([("src/a.md", page)]).collect()
}

fn git(fixture: &Fixture, arguments: &[&str]) {
    let mut git = Command::new("git");
    git.env_remove("GIT_DIR").args(arguments).current_dir(fixture.project().root());
    assert!(git.status().unwrap().success());
}

#[test]
fn a_site_gets_what_the_visible_text_links_to_or_shows_but_not_what_it_runs() {
    let page = "![](p.png) [d](demo) <video poster='v.jpg'></video> [e](https://example.org/no.png) [b](b.html)\n\n\
        %%![](no.png)%% <!-- ![](no.png) --> `![](no.png)` no.png\n\n\
        {{#include all.txt}}\n\n{{#include part.txt:1}}\n\n{{#run main.py < no.txt}}\n";
    let others = "src/p.png src/v.jpg src/no.png src/no.txt src/no.csv src/net.py src/demo/no.png \
        src/demo/font.woff src/demo/more.css src/b.md src/b.html src/lab/no.js code/web/lab/lab.js";
    let mut notebook = with_page(page, others);
    notebook.extend([
        ("src/all.txt", "one\n"),
        ("src/part.txt", "one\ntwo\n"),
        ("src/main.py", "import net\nopen('no.csv')"),
        ("src/demo/index.html", "<link href='a.css'>"),
        ("src/demo/a.css", "@import 'more.css'; a { src: url(\"font.woff\") }"),
    ]);
    assert_eq!(
        published(&notebook, &[], true).unwrap().join(" "),
        "all.txt demo/a.css demo/font.woff demo/index.html demo/more.css lab/lab.js p.png v.jpg"
    );
}

#[test]
fn no_site_gets_a_file_of_the_private_folder() {
    let files = "src/private/scan.png src/private/a.txt";
    let notebook = with_page("![](private/scan.png) ![[scan.png]] [a](private/a.txt)", files);
    assert_eq!(published(&notebook, &[], true).unwrap(), [""; 0]);
    for named in ["private", "./private/a.txt"] {
        assert!(published(&notebook, &[named], true).is_err(), "{named}");
    }
    for page in ["```rust\n{{#include private/a.rs:1}}\n```", "{{#edit private/a.rs}}"] {
        let fixture = Fixture::new(&[("src/a.md", page), ("src/private/a.rs", "fn main() {}")]);
        let error = Publication::of(fixture.project()).unwrap().outline(true).err().unwrap();
        assert!(error.to_string().contains("src/private/a.rs, which is private"), "{error}");
    }
}

#[test]
fn book_toml_can_name_files_and_folders_but_nothing_outside() {
    let notebook =
        with_page("", "src/CNAME src/.well-known/a src/fonts/a.woff src/fonts/.env src/b.csv");
    let named = published(&notebook, &["CNAME", ".well-known", "./fonts/"], true).unwrap();
    assert_eq!(named, [".well-known/a", "CNAME", "fonts/a.woff"]);
    for wrong in ["gone", ".", "../code", "a.md", "src/CNAME"] {
        let error = published(&notebook, &[wrong], true).unwrap_err().to_string();
        assert!(error.contains(&format!("names \"{wrong}\"")), "{error}");
    }
}

#[test]
fn a_linked_copy_of_a_page_stops_a_build_that_hides_its_solution() {
    for solution in
        ["<details class=\"solution\">\n\nsecret\n\n</details>\n", "> [!tip]- Answer\n> 42\n"]
    {
        let notebook = [("src/a.md", "[Copy](copy.txt)"), ("src/copy.txt", solution)];
        assert_eq!(published(&notebook, &[], true).unwrap(), ["copy.txt"]);
        let error = published(&notebook, &[], false).unwrap_err().to_string();
        assert!(error.contains("links to src/copy.txt"), "{error}");
    }
}

#[test]
fn of_two_files_with_one_name_only_the_one_that_a_private_page_links_to_is_private() {
    let page = format!("{PRIVATE}![](b/scan.png), and see my own.pdf");
    let mut notebook = with_page(&page, "src/b/scan.png src/c/scan.png src/own.pdf");
    notebook.push(("src/my own.pdf", ""));
    assert_eq!(private(&notebook), ["b/scan.png", "my own.pdf"]);
}

#[test]
fn a_file_that_the_visible_text_includes_is_never_private() {
    let page =
        "{{#include a.txt}} {{#include empty.txt}}\n\n%%\n{{#include b.txt}}\nempty.txt\n%%\n";
    let notebook = [
        ("src/a.md", page),
        ("src/a.txt", "a <!-- x -->"),
        ("src/empty.txt", ""),
        ("src/b.txt", "b"),
    ];
    assert_eq!(private(&notebook), ["b.txt"]);
}

#[test]
fn a_large_library_is_not_read_but_is_as_private_as_its_page() {
    let files: Vec<_> = (0..501).map(|number| format!("src/n/vendor/{number}/main.py")).collect();
    let with_library = |page| {
        let library = files.iter().map(|file| (file.as_str(), "print()"));
        Vec::from_iter(library.chain([("src/n/README.md", page), ("src/n/other.md", "")]))
    };
    let fixture = Fixture::new(&with_library("# Exercise 30"));
    let outline = Outline::read(fixture.project(), true).unwrap();
    assert_eq!(crate::index::exercises::Exercises::of(&outline).unrun().len(), 0);
    assert_eq!(private(&with_library(PRIVATE)).len(), files.len());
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
        ("src/a.md", "{{#include b.md:1:4}}", "src/a.md:1: this page is public, but includes"),
        ("src/a.md", "A\n\n\t- b %%c%%\n", "src/a.md:3: this `%%` is in indented text"),
        ("src/a.md", "[a](b \"%%c%%\")", "src/a.md:1: this `%%` is in the title"),
        ("src/a.md", "%% a `b %% c` d %%", "src/a.md:1: it is unclear whether"),
        ("src/a.md", "don`t %%a%% won`t", "src/a.md:1: this `%%` is in code"),
        ("src/a.md", "\na <!-- b\n\nc -->", "src/a.md:2: this `<!--` has no `-->`"),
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

#[needs::tools(git)]
#[test]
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
    git(&["add", "--force", "a.pdf"]);
    assert_eq!(ignored(), ["logs/a.md", "added.md", "marks.csv", "{{date}}.txt"]);
}

#[needs::tools(git)]
#[test]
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

/// Returns the names of the files that `git add --all` would stage in `src/`.
fn offered(fixture: &Fixture) -> String {
    let commit = Commit::of(&fixture.project().src()).unwrap().unwrap();
    commit.files().cloned().collect::<Vec<_>>().join(" ")
}

#[needs::tools(git)]
#[test]
fn git_gets_no_private_page_nor_its_files_and_a_clone_does_without_them() {
    let diary = format!(
        "{PRIVATE}![](both.png) ![](scan.png) {{{{#include part.md}}}}\n\n{{{{#run sum.py}}}}\n"
    );
    let others = "src/both.png src/scan.png src/diary.pdf src/home/letter.txt src/slides.pdf \
        src/env/pyvenv.cfg src/tool/target/a.d src/.env src/.obsidian/a.json src/a.md~";
    let mut notebook = with_page("![](both.png) [[diary]] [d](diary.md)", others);
    notebook.extend([
        (".gitignore", include_str!("../../../../../../.gitignore")),
        ("src/SUMMARY.md", "- [A](a.md)\n- [Diary](diary.md)\n"),
        ("src/diary.md", &diary),
        ("src/home/visa.md", PRIVATE),
        ("src/part.md", "Marks"),
        ("src/sum.py", "open('marks.csv')"),
        ("src/marks.csv", ""),
    ]);
    let fixture = Fixture::new(&notebook);
    let (project, page) = (fixture.project(), fixture.project().src().join("diary.md"));
    marked::keep_from_git(project).unwrap();
    git(&fixture, &["init", "--quiet"]);
    assert_eq!(offered(&fixture), "SUMMARY.md a.md both.png slides.pdf");

    let open = fs::read(project.src().join("a.md")).unwrap();
    fs::write(project.src().join("a.md"), "{{#include diary.md}}").unwrap();
    marked::keep_from_git(project).unwrap();
    assert_eq!(offered(&fixture), "SUMMARY.md a.md slides.pdf", "a mistake releases nothing");
    fs::write(project.src().join("a.md"), open).unwrap();

    fs::remove_file(&page).unwrap();
    marked::keep_from_git(project).unwrap();
    let outline = Outline::read(project, true).unwrap();
    let (shown, warnings) = outline.reader.shown("a.md", None).unwrap();
    assert!(outline.pages.len() == 1 && warnings.is_empty(), "{}: {warnings:?}", shown.text());

    fs::write(&page, &diary).unwrap();
    marked::keep_from_git(project).unwrap();
    fs::write(&page, "![](scan.png)").unwrap();
    assert_eq!(Publication::of(project).unwrap().private, [].into(), "our own rule hides no page");
    marked::keep_from_git(project).unwrap();
    let released = "SUMMARY.md a.md both.png diary.md scan.png slides.pdf";
    assert_eq!(offered(&fixture), released, "only a public use releases a file");
    assert!(!project.root().join(front::course::KEPT_FROM_GIT).exists());
}

#[needs::tools(git)]
#[test]
fn a_page_that_git_ignores_cannot_be_included_and_a_clone_does_without_it() {
    let fixture = Fixture::new(&[
        (".gitignore", "diary.md"),
        ("src/SUMMARY.md", "- [A](a.md)\n- [Diary](diary.md)\n"),
        ("src/a.md", "\n{{#include diary.md}}"),
        ("src/diary.md", "Monday"),
    ]);
    let project = fixture.project();
    let error = Publication::of(project).unwrap().outline(true).err().unwrap().to_string();
    assert!(error.starts_with("src/a.md:2: this page is public, but includes"), "{error}");
    marked::keep_from_git(project).unwrap();
    let lacking = fs::read_to_string(project.root().join(front::course::KEPT_FROM_GIT));
    assert_eq!(lacking.unwrap(), "diary.md\n");
}

#[needs::tools(git)]
#[test]
fn a_repository_that_git_cannot_read_stops_the_decision_with_its_message() {
    let fixture = Fixture::new(&[("notebook/src/a.md", "")]);
    let reason = || Names::new(&fixture.project().root().join("notebook")).reason("src/a.md");
    assert_eq!(reason().unwrap(), None, "a source archive has no repository");
    git(&fixture, &["init", "--quiet"]);
    git(&fixture, &["config", "core.repositoryFormatVersion", "99"]);
    let error = reason().unwrap_err().to_string();
    assert!(error.starts_with("git cannot say") && error.contains("99"), "{error}");
}

#[needs::tools(git)]
#[test]
fn an_ignored_file_is_found_however_its_accents_are_saved() {
    let fixture = Fixture::new(&[(".gitignore", "*.pdf"), ("\u{dc}bung.pdf", ""), ("a", "")]);
    let reason = Names::new(fixture.project().root()).reason("U\u{308}bung.pdf").unwrap();
    assert_eq!(reason, Some(Reason::Ignored));
}

#[needs::tools(git)]
#[test]
fn a_private_page_that_git_tracks_and_a_published_file_that_it_ignores_are_named() {
    let fixture =
        Fixture::new(&[(".gitignore", "*.pdf"), ("src/a.pdf", ""), ("src/marks.md", PRIVATE)]);
    let project = fixture.project();
    git(&fixture, &["init", "--quiet"]);
    git(&fixture, &["add", "src/marks.md"]);
    marked::keep_from_git(project).unwrap();
    let tracked = exposed::warnings(project).unwrap().concat();
    assert!(tracked.ends_with("cargo book private src/marks.md"), "{tracked}");
    let ignored = exposed::of_ignored(project, &["a.pdf".into(), "b.png".into()]).unwrap().unwrap();
    assert!(ignored.ends_with("git add --force -- src/a.pdf"), "{ignored}");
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

#[test]
fn an_include_reveals_nothing_that_its_file_hides() {
    let part = "---\nmark: 12\n---\nopen <!-- a -->\n\n<!--\nsecret\n-->\n\n%%\nsecret\n%%\n";
    let doubt = |page: &str| {
        let page = format!("# A\n\n{page}\n");
        let fixture = Fixture::new(&[("src/a.md", &page), ("part.md", part)]);
        Publication::of(fixture.project()).unwrap().outline(true).err().map(|it| it.to_string())
    };
    for (lines, revealed) in [("", 2), (":7", 7), (":7:8", 7), (":11", 11)] {
        let error = doubt(&format!("{{{{#include ../part.md{lines}}}}}")).unwrap();
        assert!(error.contains(&format!("would publish line {revealed} of part.md")), "{error}");
    }
    assert_eq!(doubt("{{#include ../part.md:4:}}"), None);
    assert_eq!(doubt("```text\n{{#include ../part.md}}\n```"), None);
}
