//! A copy follows its original: it is listed only after a yes, and withdrawn when that is gone or private.

use super::commits::{git, repository, staged};
use super::*;

const OPTS_IN: &str = "---\npublish: true\n---\n";

fn listed(fixture: &Fixture) -> Vec<String> {
    listed_in(fixture.project(), "v").unwrap().into_iter().collect()
}

fn import_with(fixture: &Fixture, consent: Consent<'_>) -> String {
    let result = run(fixture.project(), &fixture.project().root().join("v"), consent);
    result.map_or_else(|error| error.to_string(), |report| report.join("\n"))
}

fn has(fixture: &Fixture, name: &str) -> bool {
    fixture.project().root().join(name).exists()
}

#[test]
fn without_a_yes_only_an_opt_in_lists_a_page() {
    let fixture = notebook(&[("v/a.md", "![](p.png)"), ("v/p.png", ""), ("v/Private/b.md", "")]);
    let report = import_with(&fixture, Consent::Nobody);
    assert!(report.contains("stay private: a.md") && report.contains("--all"), "{report}");
    assert!(listed(&fixture).is_empty() && !has(&fixture, "src/v/p.png"));
    import_with(&fixture, Consent::All);
    write(&fixture, "v/c.md", "");
    rename(&fixture, "v/Private/b.md", "v/b.md");
    write(&fixture, "src/v/mine.md", NOTE);
    import_with(&fixture, Consent::Nobody);
    assert_eq!(listed(&fixture), ["v/a.md"]);
    write(&fixture, "v/d.md", OPTS_IN);
    import_with(&fixture, Consent::Nobody);
    assert_eq!(listed(&fixture), ["v/a.md", "v/d.md"]);
}

#[test]
fn not_even_a_yes_to_all_lists_a_journal_or_a_page_that_is_not_shared() {
    let fixture = notebook(&[
        ("v/logseq/config.edn", "{}"),
        ("v/journals/2026_01_05.md", "- Tired"),
        ("v/pages/Paxos.md", "- Two phases"),
        ("v/pages/Marks.md", "---\nshare: false\n---\n"),
    ]);
    import_with(&fixture, Consent::All);
    assert_eq!(listed(&fixture), ["v/pages/Paxos.md"]);
}

#[needs::tools(git)]
#[test]
fn a_commit_gets_no_comment_of_an_original() {
    let fixture = repository(&[
        ("v/a.md", "Terms rise. %%SECRET%%\n\n<!-- SECRET -->\n"),
        ("v/open.md", "A %% SECRET %% b %% SECRET"),
    ]);
    let report = import(&fixture, "v").0;
    assert!(report.contains("open.md is not listed, because it has a comment"), "{report}");
    write(&fixture, "v/a.md", "Terms rise. %%SECRET");
    assert!(import(&fixture, "v").0.contains("a.md is not replaced"));
    let commit = staged(&fixture);
    assert!(commit.contains("+Terms rise.") && !commit.contains("SECRET"), "{commit}");
}

#[needs::tools(git)]
#[test]
fn a_page_that_is_gone_or_private_leaves_the_summary_and_the_next_commit() {
    let page = format!("{NOTE}![](scan.png)\n");
    type Change<'a> = &'a dyn Fn(&Fixture);
    let changes: [(&str, Change<'_>); 7] = [
        ("deleted", &|fixture| fs::remove_file(fixture.project().root().join("v/x/a.md")).unwrap()),
        ("tagged", &|fixture| write(fixture, "v/x/a.md", format!("#private SECRET\n{page}"))),
        ("marked", &|fixture| write(fixture, "v/x/a.md", format!("{DRAFT}SECRET {page}"))),
        ("moved", &|fixture| rename(fixture, "v/x/a.md", "v/Private/SECRET.md")),
        ("trashed", &|fixture| rename(fixture, "v/x/a.md", "v/.trash/a.md")),
        ("ignored", &|fixture| write(fixture, "v/.gitignore", "x/\n")),
        ("excluded", &|fixture| write(fixture, "v/_config.yml", "exclude: [x]\n")),
    ];
    for (name, change) in changes {
        let fixture = repository(&[("v/b.md", ""), ("v/x/a.md", &page), ("v/x/scan.png", "")]);
        import(&fixture, "v");
        assert!(staged(&fixture).contains("scan.png"));
        git(&fixture, "-c user.name=a -c user.email=a@example.org commit --quiet --message notes");
        change(&fixture);
        import(&fixture, "v");
        let is_dropped = pages::read::Vault::new(fixture.project()).is_dropped("v/b.md", "x/a.md");
        for _ in 0..2 {
            let report = import(&fixture, "v").0;
            assert_eq!(listed(&fixture), ["v/b.md"], "{name}: {report}");
            assert!(!staged(&fixture).contains("SECRET"), "{name}: {report}");
            assert_eq!(git(&fixture, "ls-files src/v"), "src/v/b.md\n", "{name}: {report}");
        }
        let is_known_as_private = ["tagged", "marked", "excluded"].contains(&name);
        assert!(!is_known_as_private || is_dropped, "{name}");
        if name == "deleted" {
            assert_eq!(read(&fixture, "own/private/withdrawn/v/x/a.md"), page);
        }
    }
}

#[test]
fn a_page_that_no_longer_opts_in_is_withdrawn() {
    let fixture = notebook(&[("v/a.md", OPTS_IN), ("v/b.md", OPTS_IN)]);
    import(&fixture, "v");
    write(&fixture, "v/a.md", NOTE);
    import(&fixture, "v");
    assert_eq!(listed(&fixture), ["v/b.md"]);
}

#[test]
fn an_edited_copy_stays_and_is_unlisted_only_if_its_original_is_private() {
    let (mine, draft) = (format!("{NOTE}Mine."), format!("{DRAFT}{NOTE}"));
    for (place, text, stays_listed) in [
        ("v/a.md", &*draft, false),
        ("v/b.md", &draft, false),
        ("v/Private/a.md", NOTE, false),
        ("v/.trash/a.md", NOTE, true),
        ("elsewhere.md", NOTE, true),
    ] {
        let fixture = imported();
        write(&fixture, "src/v/a.md", &mine);
        fs::remove_file(fixture.project().root().join("v/a.md")).unwrap();
        write(&fixture, place, text);
        write(&fixture, "v/other.md", DRAFT);
        for _ in 0..2 {
            let report = import(&fixture, "v").0;
            assert_eq!(!listed(&fixture).is_empty(), stays_listed, "{place}: {report}");
            assert_eq!(read(&fixture, "src/v/a.md"), mine);
        }
    }
}

#[test]
fn a_renamed_exercise_leaves_no_old_code() {
    let page = "# Votes\n\n{{#run main.py}}\n";
    let fixture = notebook(&[("v/ex2/README.md", page), ("v/ex2/main.py", "print('old')")]);
    import(&fixture, "v");
    fs::remove_dir_all(fixture.project().root().join("v/ex2")).unwrap();
    write(&fixture, "v/votes/README.md", page);
    write(&fixture, "v/votes/main.py", "print('new')");
    import_with(&fixture, Consent::Nobody);
    assert_eq!(listed(&fixture), ["v/votes/README.md"]);
    assert!(has(&fixture, "src/v/votes/main.py") && !has(&fixture, "src/v/ex2"));
}

#[test]
fn a_similar_note_does_not_inherit_the_yes_for_a_deleted_one() {
    let fixture = imported();
    fs::remove_file(fixture.project().root().join("v/a.md")).unwrap();
    write(&fixture, "v/b.md", format!("{NOTE}Marks.\n"));
    import_with(&fixture, Consent::Nobody);
    assert_eq!(listed(&fixture), [""; 0]);
}

#[test]
fn a_picture_stays_for_an_edited_page_unless_it_has_a_successor() {
    let page = "![[p.png]] ![[q.png]]";
    let fixture = notebook(&[("v/a.md", page), ("v/p.png", ""), ("v/q.png", "")]);
    import(&fixture, "v");
    write(&fixture, "src/v/a.md", format!("{page} Mine."));
    write(&fixture, "v/p.png", "redacted");
    rename(&fixture, "v/p.png", "v/img/p.png");
    fs::remove_file(fixture.project().root().join("v/q.png")).unwrap();
    import(&fixture, "v");
    let pictures =
        ["p.png", "img/p.png", "q.png"].map(|file| has(&fixture, &format!("src/v/{file}")));
    assert_eq!(pictures, [false, true, true]);
}

#[test]
fn another_folder_of_the_same_name_and_an_emptied_one_are_refused() {
    let fixture = imported();
    let refusal = |folder: &str| {
        agreeing(fixture.project(), &fixture.project().root().join(folder)).unwrap_err().to_string()
    };
    write(&fixture, "other/v/a.md", "another note");
    assert!(refusal("other/v").starts_with("src/v is the copy of v:"));
    fs::remove_file(fixture.project().root().join("v/a.md")).unwrap();
    assert!(refusal("v").contains("has no page"));
    assert_eq!(
        (listed(&fixture), read(&fixture, "src/v/a.md")),
        (vec!["v/a.md".into()], NOTE.into())
    );
}

#[test]
fn a_folder_that_has_moved_is_still_mirrored() {
    let fixture = notebook(&[("v/a.md", NOTE), ("v/b.md", "old")]);
    import(&fixture, "v");
    fs::remove_dir_all(fixture.project().root().join("v")).unwrap();
    write(&fixture, "moved/v/b.md", "new");
    import(&fixture, "moved/v");
    assert_eq!(
        (listed(&fixture), read(&fixture, "src/v/b.md")),
        (vec!["v/b.md".into()], "new".into())
    );
    assert!(!read(&fixture, "own/imports.json").contains("\"v\""));
}

#[test]
fn a_withdrawn_copy_replaces_no_earlier_one() {
    let fixture = imported();
    for text in ["first", "second"] {
        write(&fixture, "v/v1.2.md", text);
        import(&fixture, "v");
        fs::remove_file(fixture.project().root().join("v/v1.2.md")).unwrap();
        import(&fixture, "v");
    }
    let kept = |name| read(&fixture, &format!("own/private/withdrawn/v/{name}"));
    assert_eq!(["v1.2.md", "v1.2 (2).md"].map(kept), ["first", "second"]);
}

#[test]
fn a_renamed_page_keeps_the_title_of_its_heading() {
    let fixture = notebook(&[("v/Raft.md", "# Raft\n")]);
    import(&fixture, "v");
    rename(&fixture, "v/Raft.md", "v/week-6.md");
    assert!(import(&fixture, "v").1.contains("[Raft](v/week-6.md)"));
}

#[test]
fn a_no_follows_its_page_into_another_folder() {
    let fixture = notebook(&[("v/a.md", ""), ("v/Admin/pay.md", NOTE)]);
    import_with(&fixture, Consent::Asked(&mut |folder, _| Ok(folder == "v")));
    rename(&fixture, "v/Admin/pay.md", "v/Office/pay.md");
    import_with(&fixture, Consent::All);
    assert_eq!(listed(&fixture), ["v/a.md"]);
}

#[test]
fn an_include_publishes_no_page_that_looks_private_or_was_refused() {
    let page = "{{#include tagged.md}}\n\n{{#include Admin/pay.md}}\n";
    let fixture =
        notebook(&[("v/a.md", page), ("v/tagged.md", "Marks #private"), ("v/Admin/pay.md", NOTE)]);
    import_with(&fixture, Consent::Asked(&mut |folder, _| Ok(folder == "v")));
    let held_back =
        pages::index::public::held_back::HeldBack::read(fixture.project().root()).unwrap();
    assert!(["v/tagged.md", "v/Admin/pay.md"].iter().all(|it| held_back.entry_for(it).is_some()));
    let publication = pages::index::public::Publication::of(fixture.project()).unwrap();
    let error = publication.outline(true).err().unwrap().to_string();
    assert!(error.contains("includes src/v/tagged.md, which is private"), "{error}");
}
