//! Logs and mdBooks that were written without the notebook in mind.

use notes::marks;

use super::commits::{git, repository, staged};
use super::*;

const CONTENTS: &str = "# Summary\n\n[Preface](README.md)\n\n- [Time](time/overview.md)\n  - [Clocks](./clocks.md)\n\n\
    # Part *two*\n\n- [SECRET](hidden.md)\n  - [Votes](votes/overview.md)\n- [To do]()\n\n[Thanks](thanks.md)\n";

fn book_at(at: &str) -> Fixture {
    let fixture = repository(&[]);
    for (name, text) in [
        ("book.toml", "[book]\ntitle = 'Learnt'\nsrc = 'md'\n[rust]\nedition = '2021'\n"),
        ("md/SUMMARY.md", CONTENTS),
        ("md/README.md", ""),
        ("md/time/overview.md", "# Another title\n"),
        (
            "md/clocks.md",
            "```rust\nlet gen = 3;\n```\n\n```rust,edition2015\nlet async = 3;\n```\n",
        ),
        ("md/hidden.md", "---\npublish: false\n---\n"),
        ("md/votes/overview.md", ""),
        ("md/votes/unfinished.md", "SECRET"),
        ("md/thanks.md", ""),
    ] {
        write(&fixture, &format!("{at}/{name}"), text);
    }
    write(&fixture, "book.toml", "[rust]\nedition = '2024'\n");
    fixture
}

#[needs::tools(git)]
#[test]
fn an_mdbook_keeps_its_titles_its_nesting_its_edition_and_its_drafts() {
    let lines = "- [Learnt]()\n  - [Preface](v/md/README.md)\n  - [Time](v/md/time/overview.md)\n    \
        - [Clocks](v/md/clocks.md)\n  - [Part two]()\n    - [Notes]()\n      - [Votes](v/md/votes/overview.md)\n  \
        - [Thanks](v/md/thanks.md)\n\n# Study";
    for at in ["v", "src/v"] {
        let fixture = book_at(at);
        for _ in 0..2 {
            let (report, summary) = import(&fixture, at);
            assert_eq!(summary, SUMMARY.replace("# Study", lines));
            assert!(report.contains("md/votes/unfinished.md"), "{report}");
            assert!(!report.contains(next::WILL_FAIL), "{report}");
            assert!(!staged(&fixture).contains("SECRET"));
        }
    }
}

#[needs::tools(git)]
#[test]
fn the_next_import_follows_the_book_s_table_of_contents() {
    let fixture = book_at("v");
    import(&fixture, "v");
    let changed = CONTENTS.replace("[Clocks](./clocks.md)", "[Done](votes/unfinished.md)");
    write(&fixture, "v/md/SUMMARY.md", changed);
    let summary = import(&fixture, "v").1;
    assert!(summary.contains("overview.md)\n    - [Done](v/md/votes/unfinished.md)\n  - [Part"));
    assert!(!summary.contains("clocks"), "{summary}");
}

#[test]
fn marked_blocks_are_named_and_stay_marked_until_they_change() {
    let page = "```rust\nfn f() {}\n```\n\n- ```rust,continue,editable\n  f(g);\n  ```\n\n```rust,compile_fail\nh\n```\n";
    for at in ["v", "src/v"] {
        let file = format!("{at}/a.md");
        let fixture = notebook(&[(&file, page)]);
        let project = fixture.project();
        let report = run_and_mark(project, &project.root().join(at), Consent::All).unwrap();
        let marked: Vec<_> = report.iter().filter(|it| it.starts_with("  src/v/a.md:")).collect();
        assert!(marked.len() == 1 && marked[0].contains(":5: error[E0425]"), "{report:?}");
        assert_eq!([read(&fixture, &file), read(&fixture, "src/v/a.md")], [page, page]);
        assert_eq!(read(&fixture, marks::FILE).lines().count(), 1);

        write(&fixture, &file, format!("# New\n\n{page}"));
        assert!(!import(&fixture, at).0.contains(next::WILL_FAIL));
        write(&fixture, &file, page.replace("f(g)", "f(i)"));
        assert!(import(&fixture, at).0.contains(next::WILL_FAIL));
    }
}

#[needs::tools(git)]
#[test]
fn a_link_to_a_private_folder_fails_no_test_here_or_in_a_clone() {
    let fixture = repository(&[
        ("v/README.md", "[1](one/) [2](one)"),
        ("v/one/README.md", "---\npublish: false\n---\n"),
        ("v/one/main.py", "SECRET"),
    ]);
    let report = import(&fixture, "v").0;
    assert!(!report.contains(next::WILL_FAIL) && !staged(&fixture).contains("SECRET"), "{report}");
    git(&fixture, "clean --force -d -X");
    assert!(!fixture.project().src().join("v/one").exists());
    assert_eq!(site::links::check(fixture.project(), &fixture.pages()).unwrap().1, []);
}

#[test]
fn a_log_may_link_to_its_folders_in_any_language() {
    let fixture = notebook(&[
        ("v/README.md", "[1](ex/one) [2](ex/two/)"),
        ("v/ex/one/main.py", ""),
        ("v/diary.md", "---\npublish: false\n---\nRewrite two/main.go."),
        ("v/ex/two/main.go", ""),
        ("v/ex/two/node.go", ""),
        ("v/ex/two/marks.csv", ""),
        ("v/ex/three/main.go", ""),
    ]);
    let report = import(&fixture, "v").0;
    assert!(!report.contains(next::WILL_FAIL), "{report}");
    let copies = files_below(&fixture.project().src().join("v/ex"), &mut Vec::new());
    assert_eq!(copies.unwrap(), ["one/main.py", "two/node.go"]);
}
