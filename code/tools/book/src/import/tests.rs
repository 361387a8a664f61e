mod code;
mod commits;
mod existing;
mod interruptions;
mod mirror;
mod released;

use notes::fixture::Fixture;
use notes::stock::shuffled;

use super::*;

const SUMMARY: &str =
    "# Summary\n\n- [Raft](python/raft.md)\n\n# Study and reference\n\n[Review](review.md)\n";

fn notebook(files: &[(&str, &str)]) -> Fixture {
    let course = [("src/SUMMARY.md", SUMMARY), ("src/python/raft.md", ""), ("src/review.md", "")];
    Fixture::new(&[&course, files].concat())
}

fn write(fixture: &Fixture, name: &str, content: impl AsRef<[u8]>) {
    let path = fixture.project().root().join(name);
    fs::create_dir_all(path.with_file_name("")).unwrap();
    fs::write(path, content).unwrap();
}

/// Imports a folder, and says yes to every question.
fn agreeing(project: &Project, folder: &Path) -> Result<Vec<String>> {
    run(project, folder, Consent::Asked(&mut |_, _| Ok(true)))
}

/// Imports a folder, and returns the report and SUMMARY.md.
fn import(fixture: &Fixture, folder: &str) -> (String, String) {
    let project = fixture.project();
    let report = agreeing(project, &project.root().join(folder)).unwrap().join("\n");
    (report, fs::read_to_string(project.src().join("SUMMARY.md")).unwrap())
}

#[test]
fn pages_are_listed_by_number_or_as_their_index_links_them() {
    let fixture = notebook(&[
        ("src/n/Week 10.md", "# Activity\n"),
        ("src/n/week-2.md", "---\ntitle: \"Clocks [1]\"\n---\n# Intro\n"),
        ("src/n/Papers/README.md", "# Papers I read\n[[Zab]], [R](raft%20(2014).md)\n"),
        ("src/n/Papers/raft (2014).md", "# Notes\n"),
        ("src/n/Papers/Zab.md", "Text.\n\n# A part\n"),
        ("src/n/Papers/abd.md", "# The `ABD` register\n"),
        ("src/n/img/a.png", ""),
        ("src/n/.trash/old.md", ""),
    ]);
    let lines = "- [n]()\n  - [Papers I read](n/Papers/README.md)\n    - [Zab](n/Papers/Zab.md)\n    \
        - [raft (2014)](<n/Papers/raft (2014).md>)\n    - [The ABD register](n/Papers/abd.md)\n  \
        - [Clocks \\[1\\]](n/week-2.md)\n  - [Week 10](<n/Week 10.md>)\n\n# Study";
    let summary = SUMMARY.replace("# Study", lines);
    let report = [
        "Git ignores what stays private in src/n, so keep a backup of it. `cargo book serve` still shows you its pages.",
        "  src/n: .trash",
        out_of_git::WITHOUT_REPOSITORY,
        "The site leaves out front matter, but a commit has it. Its keys are: title.",
        overview::FILES,
        "  src/n/img: a.png",
        "New public pages:\n  src/n: Week 10.md, week-2.md",
        "  src/n/Papers: README.md, Zab.md, abd.md, raft (2014).md",
        overview::CAUTION,
    ];
    let report = format!("src/SUMMARY.md lists 6 more pages of src/n.\n{}", report.join("\n"));
    assert_eq!(import(&fixture, "src/n"), (report, summary.clone()));
    let report = format!("src/n has no new page.\n{}", out_of_git::WITHOUT_REPOSITORY);
    assert_eq!(import(&fixture, "src/n/"), (report, summary));
}

#[test]
fn a_second_import_keeps_what_the_owner_has_arranged() {
    let mine = "* [Mine]()\r\n\t* [Three](n/3.md)\r\n\t\t* [Below](n/5.md)\r\n\t* [First](./n/1.md)\r\n<!--\r\n\t* [No](n/6.md)\r\n-->";
    let pages =
        ["0", "1", "3", "4", "5", "6", "README", "sub/7"].map(|it| format!("src/n/{it}.md"));
    let fixture = notebook(&pages.iter().map(|it| (&**it, "")).collect::<Vec<_>>());
    write(&fixture, "src/SUMMARY.md", mine);
    let wanted = "* [Mine](n/README.md)\n\t* [Three](n/3.md)\n\t\t* [Below](n/5.md)\n\t\t- [sub]()\n\t\t  - [7](n/sub/7.md)\n\
        \t- [4](n/4.md)\n\t- [0](n/0.md)\n\t* [First](./n/1.md)\n<!--\n\t* [No](n/6.md)\n-->\n";
    assert_eq!(import(&fixture, "src/n").1, wanted.replace('\n', "\r\n"));
}

#[needs::tools(git)]
#[test]
fn a_folder_from_outside_is_copied_and_no_edit_is_replaced() {
    let fixture = notebook(&[("vault/a.md", "![](.assets/p.png)"), ("vault/.assets/p.png", "")]);
    commits::git(&fixture, "init --quiet vault");
    import(&fixture, "vault");
    assert!(fixture.project().src().join("vault/.assets/p.png").exists());
    write(&fixture, "src/vault/a.md", "edited here");
    write(&fixture, "vault/a.md", "two");
    write(&fixture, "vault/b.md", "");
    write(&fixture, "vault/old.md", b"caf\xe9");
    write(&fixture, "vault/e.md", "---\nexcalidraw-plugin: parsed\n---\n");
    write(&fixture, "vault/d.md", "---\ndraft: true\n---\n");
    let ((report, summary), src) = (import(&fixture, "vault"), fixture.project().src());
    for said in [
        "a.md is not replaced",
        "vault: 4.",
        "Excalidraw",
        "old.md is not listed, because it is not text",
        "draft",
        "one more page",
    ] {
        assert!(report.contains(said), "{report}");
    }
    assert!(summary.contains("  - [a](vault/a.md)\n  - [b](vault/b.md)\n\n"), "{summary}");
    assert_eq!(fs::read_to_string(src.join("vault/a.md")).unwrap(), "edited here");
    assert!(!src.join("vault/.assets").exists() && !src.join("vault/.git").exists());
    fs::remove_file(src.join("vault/b.md")).unwrap();
    assert!(import(&fixture, "src/vault").0.contains("src/vault/b.md is gone"));
}

#[test]
fn a_byte_order_mark_hides_no_front_matter_title_or_comment() {
    let encodings: [fn(String) -> Vec<u8>; 2] =
        [String::into_bytes, |text| text.encode_utf16().flat_map(u16::to_le_bytes).collect()];
    for encode in encodings {
        let fixture = notebook(&[]);
        write(&fixture, "v/a.md", encode("\u{feff}# Café\n\nText %%secret%%\n".into()));
        write(&fixture, "v/b.md", encode("\u{feff}---\ndraft: true\n---\n".into()));
        let (_, summary) = import(&fixture, "v");
        assert!(summary.contains("[Café](v/a.md)") && !summary.contains("b.md"), "{summary}");
        let copy = fs::read_to_string(fixture.project().src().join("v/a.md")).unwrap();
        assert!(copy.starts_with("# Café") && !copy.contains("secret"), "{copy}");
    }
}

#[test]
fn a_folder_that_cannot_be_imported_is_refused_with_the_cause() {
    let fixture = notebook(&[("python/a.md", ""), ("pictures/a.png", "")]);
    let project = fixture.project();
    for (folder, cause) in [
        ("python", "the course has"),
        ("pictures", "no page"),
        ("src", "not a folder of notes"),
        ("gone", "gone"),
    ] {
        let error = agreeing(project, &project.root().join(folder)).unwrap_err().to_string();
        assert!(error.contains(cause), "{error}");
    }
    assert_eq!(fs::read_to_string(project.src().join("SUMMARY.md")).unwrap(), SUMMARY);
    assert!(!project.src().join("pictures").exists());
}

#[test]
fn random_folders_are_listed_once_however_they_grow() {
    let pieces =
        ["a", "B", "1", "10", " (x)", "é", "[", "]", "&", "#", "'", "_", "x/", "y z/", "README"];
    for seed in 0..support::effort::share_of(40) {
        let (fixture, mut pages) =
            (notebook(&[]), vec!["python/raft.md".to_owned(), "review.md".to_owned()]);
        let mut old = SUMMARY.to_owned();
        for number in 0..12 {
            let name = shuffled(&pieces, 1 + number as usize % 3, seed * 100 + number);
            let page = format!("n/{name}{}.md", if name.ends_with('/') { "README" } else { "" });
            write(&fixture, &format!("src/{page}"), "");
            pages.push(page);
            let new = import(&fixture, "src/n").1;
            let mut lines = new.lines();
            let is_kept = |line: &str| lines.any(|it| it.starts_with(line.trim_end_matches(')')));
            assert!(old.lines().all(is_kept), "{old}\nbecomes\n{new}");
            old = new;
        }
        let mut listed = listed_pages(fixture.project()).unwrap();
        listed.sort();
        pages.sort();
        pages.dedup();
        assert_eq!(listed, pages, "{old}");
    }
}

const DRAFT: &str = "---\ndraft: true\n---\n";
const NOTE: &str = "A quorum overlaps with every other quorum.\n";

fn read(fixture: &Fixture, name: &str) -> String {
    fs::read_to_string(fixture.project().root().join(name)).unwrap()
}

fn rename(fixture: &Fixture, old: &str, new: &str) {
    write(fixture, new, read(fixture, old));
    fs::remove_file(fixture.project().root().join(old)).unwrap();
}

/// Returns a notebook that has imported the folder `v`, with one note.
fn imported() -> Fixture {
    let fixture = notebook(&[("v/a.md", NOTE)]);
    import(&fixture, "v");
    fixture
}

#[test]
fn a_note_is_updated_only_if_its_copy_is_as_it_was_imported() {
    for (original, copy, wanted, warns) in [
        ("new", NOTE, "new", false),
        (NOTE, "mine", "mine", false),
        ("new", "mine", "mine", true),
        (DRAFT, NOTE, DRAFT, false),
    ] {
        let fixture = imported();
        write(&fixture, "v/a.md", original);
        write(&fixture, "src/v/a.md", copy);
        for _ in 0..2 {
            assert_eq!(import(&fixture, "v").0.contains("not replaced"), warns, "{original}");
            assert_eq!(read(&fixture, "src/v/a.md"), wanted);
        }
    }
}

#[test]
fn a_renamed_note_keeps_its_line_and_its_edits() {
    let longer = format!("{NOTE}More.\n");
    for (original, copy, line, wanted) in [
        (NOTE, NOTE, "- [a](v/a.md)\n", "- [b c](<v/b c.md>)\n"),
        (NOTE, "mine", "- [Mine](./v/a.md)\r\n", "- [Mine](<v/b c.md>)\r\n"),
        (&longer, NOTE, "<!-- - [No](<v/a.md>) -->\n", "<!-- - [No](<v/b c.md>) -->\n"),
    ] {
        let fixture = imported();
        write(&fixture, "src/SUMMARY.md", line);
        write(&fixture, "src/v/a.md", copy);
        write(&fixture, "v/a.md", original);
        rename(&fixture, "v/a.md", "v/b c.md");
        for _ in 0..2 {
            let (report, summary) = import(&fixture, "v");
            assert_eq!((&*summary, report.contains("warning")), (wanted, original != NOTE));
            assert_eq!(read(&fixture, "src/v/b c.md"), copy);
        }
    }
}

#[test]
fn a_renamed_copy_is_not_imported_again() {
    let fixture = imported();
    rename(&fixture, "src/v/a.md", "src/v/b.md");
    write(&fixture, "src/SUMMARY.md", "- [b](v/b.md)\n");
    assert_eq!(import(&fixture, "v").1, "- [b](v/b.md)\n");
}

#[test]
fn an_import_of_an_earlier_release_is_followed_without_a_record() {
    let fixture = imported();
    fs::remove_dir_all(fixture.project().root().join("own")).ok();
    rename(&fixture, "v/a.md", "v/b.md");
    assert!(!import(&fixture, "v").1.contains("v/a.md"));
    write(&fixture, "v/b.md", "new");
    assert!(import(&fixture, "v").0.contains("Updated src/v/b.md"));
}

#[test]
fn no_sequence_of_changes_loses_an_edit_of_a_copy() {
    for seed in 0..support::effort::share_of(20) {
        let (fixture, mut edits) = (imported(), Vec::new());
        let root = fixture.project().root();
        for step in 0..30_u64 {
            let pick =
                |all: &[&str], draw: u64| shuffled(all, 1, (seed * 1000 + step * 3 + draw).pow(2));
            let [a, b] = [0, 1].map(|draw| pick(&["v/a.md", "v/b.md", "v/x/c.md"], draw));
            let (copy, line) = (format!("src/{a}"), format!("<{step}>\n"));
            match &*pick(&["write", "edit", "rename", "import"], 2) {
                "write" => write(&fixture, &a, format!("{NOTE}{line}")),
                "edit" if root.join(&copy).exists() => {
                    write(&fixture, &copy, read(&fixture, &copy) + &line);
                    edits.push(line);
                }
                "rename" if a != b && root.join(&a).exists() => rename(&fixture, &a, &b),
                _ => drop(import(&fixture, "v")),
            }
        }
        let listed = listed_pages(fixture.project()).unwrap();
        let all: String = listed.iter().map(|it| read(&fixture, &format!("src/{it}"))).collect();
        assert!(edits.iter().all(|edit| all.matches(edit).count() == 1), "seed {seed}: {all}");
    }
}

#[test]
fn only_the_attachments_of_public_text_are_copied() {
    let page = "![[a b.png]] [p](paper.pdf) [d](demo/) %%![[comment.png]]%%\n\n{{#include part.txt}}\n\n{{#edit main.rs}}\n";
    let draft = format!("{DRAFT}![[draft.png]]");
    let mut files = vec![
        ("v/a.md", page),
        ("v/draft.md", &draft),
        ("v/demo/index.html", "<img src=\"../inner.png\">"),
        ("v/part.txt", "![](nested.png)"),
        ("v/main.rs", "mod more;"),
    ];
    files.extend(
        ["v/img/a b.png", "v/img/paper.pdf", "v/inner.png", "v/nested.png", "v/more.rs"]
            .map(|it| (it, "")),
    );
    let copied = files.len();
    files.extend(
        [
            "v/comment.png",
            "v/draft.png",
            "v/diary/b.md",
            "v/diary/old/a b.png",
            "v/unused.pdf",
            "v/a.md~",
        ]
        .map(|it| (it, "")),
    );
    files.push(("v/.gitignore", "diary/"));
    let fixture = notebook(&files);
    import(&fixture, "v");
    for (index, (file, _)) in files.iter().enumerate() {
        assert_eq!(fixture.project().src().join(file).exists(), index < copied, "{file}");
    }
}

#[test]
fn a_title_follows_its_page_unless_the_owner_has_chosen_it() {
    for (listed, expected) in [("Plan B", "Plan"), ("Mine", "Mine")] {
        let fixture = notebook(&[("v/a.md", "# Plan B\n")]);
        write(&fixture, "src/SUMMARY.md", import(&fixture, "v").1.replace("Plan B", listed));
        write(&fixture, "v/a.md", "# Plan %%B%%\n");
        assert!(import(&fixture, "v").1.contains(&format!("[{expected}](v/a.md)")));
    }
}

#[test]
fn an_import_fails_if_an_edited_copy_shows_what_has_become_a_comment() {
    for comment in [format!("%%{NOTE}%%"), format!("<!--\n{NOTE}-->")] {
        let fixture = imported();
        write(&fixture, "v/a.md", comment);
        write(&fixture, "src/v/a.md", format!("{NOTE}Mine."));
        let error = agreeing(fixture.project(), &fixture.project().root().join("v")).unwrap_err();
        assert!(error.to_string().contains("now a comment"), "{error}");
        let is_listed = || read_summary(fixture.project()).unwrap().contains("v/a.md");
        assert!(!is_listed());
        run(fixture.project(), &fixture.project().root().join("v"), Consent::All).unwrap_err();
        assert!(!is_listed());
        write(&fixture, "src/v/a.md", "Mine.");
        import(&fixture, "v");
        assert!(is_listed());
    }
}

#[test]
fn the_advice_to_delete_a_copy_keeps_its_mark_of_privacy() {
    let fixture = imported();
    write(&fixture, "v/a.md", "Changed.");
    write(&fixture, "src/v/a.md", "---\npublish: false\n---\nMine.");
    let (report, _) = import(&fixture, "v");
    assert!(report.contains("and `publish: false` to the original"), "{report}");
}

#[test]
fn an_outdated_title_of_cloned_notes_is_named() {
    let fixture = notebook(&[("src/v/a.md", "# Old\n")]);
    import(&fixture, "src/v");
    write(&fixture, "src/v/a.md", "# New\n");
    assert!(import(&fixture, "src/v").0.contains("differ from their own: src/v/a.md."));
}

#[test]
fn a_folder_whose_page_has_become_private_does_not_take_in_its_new_neighbours() {
    let fixture = notebook(&[("v/a.md", NOTE), ("v/job/README.md", ""), ("v/job/k.md", "")]);
    import(&fixture, "v");
    write(&fixture, "v/job/README.md", DRAFT);
    write(&fixture, "v/z.md", "");
    assert!(import(&fixture, "v").1.contains("\n  - [z](v/z.md)"));
}

#[test]
fn if_some_pages_opt_in_the_others_wait_for_the_owner() {
    let fixture = notebook(&[
        ("v/Gossip.md", "---\npublish: true\n---\n"),
        ("v/Journal.md", "![](scan.png)"),
        ("v/scan.png", ""),
    ]);
    let project = fixture.project();
    let (report, summary) = import(&fixture, "v");
    assert!(report.contains("stay private: Journal.md") && report.contains("--all"), "{report}");
    assert!(summary.contains("Gossip") && !summary.contains("Journal"));
    assert!(!project.src().join("v/scan.png").exists());

    run(project, &project.root().join("v"), Consent::All).unwrap();
    let (report, summary) = import(&fixture, "v");
    assert!(summary.contains("Journal") && project.src().join("v/scan.png").exists());
    assert!(report.contains("public pages: Journal.md. They stay public"), "{report}");
}

#[test]
fn old_versions_and_conflict_copies_are_not_imported() {
    let fixture = notebook(&[
        ("v/pages/Clocks.md", "- Drift"),
        ("v/pages/Marks.md", "public:: false\n\n- Secret"),
        ("v/pages/Marks (conflicted copy 2024-01-01).md", "- Secret"),
        ("v/logseq/bak/pages/Clocks/2024.md", "- Secret"),
    ]);
    let (report, summary) = import(&fixture, "v");
    assert!(
        report.contains("other versions: logseq/bak/pages/Clocks/2024.md, pages/Marks (con"),
        "{report}"
    );
    assert_eq!(summary.matches("v/").count(), 1, "{summary}");
    assert!(!fixture.project().src().join("v/logseq").exists());
}

#[test]
fn withdrawing_the_last_selected_page_publishes_no_other() {
    let fixture = notebook(&[("v/Home.md", "---\npublish: true\n---\n"), ("v/Health.md", "")]);
    import(&fixture, "v");
    write(&fixture, "v/Home.md", "---\npublish: false\n---\n");
    let (report, summary) = import(&fixture, "v");
    assert!(report.contains("stay private: Health.md") && !summary.contains("Health"), "{report}");
}

#[test]
fn the_settings_of_other_tools_choose_the_pages() {
    for (file, settings) in [
        ("v/.obsidian/publish.json", r#"{"included": ["Lectures"]}"#),
        ("v/logseq/config.edn", r#"{:hidden ["/Home"]}"#),
        ("v/_config.yml", "title: Notes\nexclude:\n  - Home/\n"),
        ("v/Home/_index.md", "---\ncascade:\n  draft: true\n---\n"),
        ("v/Home/b.md", "---\npublishDate: 2999-01-01\n---\n"),
        ("v/Home/b.md", "+++\nexpiryDate = 2020-01-01\n+++\n"),
        ("quartz.config.ts", r#"ignorePatterns: ["Home", ".obsidian"],"#),
    ] {
        let fixture = notebook(&[("v/Lectures/a.md", ""), ("v/Home/b.md", ""), (file, settings)]);
        let (_, summary) = import(&fixture, "v");
        assert!(summary.contains("Lectures/a.md") && !summary.contains("Home"), "{file}");
    }
}

#[test]
fn a_link_does_not_bring_in_a_page_that_is_private_by_its_name() {
    let copy = "Raft.sync-conflict-20240301-101500-ABCDEF1.md";
    let link = format!("[old]({copy})");
    let fixture = notebook(&[("v/Raft.md", &link), (&format!("v/{copy}"), "Secret")]);
    import(&fixture, "v");
    assert!(!fixture.project().src().join("v").join(copy).exists());
}

#[test]
fn pages_that_look_private_are_held_back_and_their_neighbours_are_not() {
    let raft = "# Raft\n\nA leader replicates its log.\n";
    let doubtful = [
        ("v/raft-DESKTOP-4F7K2QX.md", "Quite another text"),
        ("v/raft-thinkpad.md", &format!("{raft}More.\n")),
        ("v/a.md", "---\nvisibility: private\n---\n"),
        ("v/b.md", "---\ntags: [exam, Draft]\n---\n"),
        ("v/c.md", "# Marks\n\n#exam #private\n"),
        ("v/Drafts/d.md", ""),
        ("v/e.md", "---\ntitle: E\n---\n\n---\npublish: false\n---\n"),
        ("v/f.md", "---\nkeywords:\n  - private\n---\n"),
        ("v/PRIVATE worries.md", ""),
        ("v/Private 1a2b3c4d5e6f47a8b9c0d1e2f3a4b5c6/g.md", ""),
        ("v/Private 1a2b3c4d5e6f47a8b9c0d1e2f3a4b5c6.md", ""),
        ("v/99_Personal/h.md", ""),
        ("v/i.md", "# Job\r\n\r\nCreated: May 4, 2024 10:30\r\nTags: Work, Private\r\n"),
        ("v/j.md", "# Job\n\nPublish: No\n"),
        ("v/k.md", "**Status:** Draft\n\n# Job\n"),
        ("v/l.md", "# A\n\nB\n\n```\nC\n```\n\nAsk about my marks #private, and soon.\n"),
        ("v/m.md", "# A\n\nB\n\n#status/draft\n"),
        ("v/q.md", "# A\n\nB\n\nC\n\n###### tags: `distsys` `private`\n"),
        ("v/r.md", "# A\n#exam #do not publish#\n"),
        ("v/n.md", "# A\n\n> [!private]- Marks\n> 52\n"),
    ];
    let plain = [
        ("v/raft.md", raft),
        ("v/raft-paper.md", "# The paper\n"),
        ("v/draft.md", "# Private\n\nA private key, and a draft of Raft.\n"),
        ("v/Private keys/o.md", "# Keys\n\nTags: private key, #private-networks\n"),
        ("v/p.md", "# Code\n\nIn `#private`:\n\n```js\n#private = 1;\n\ndraft: true\n```\n"),
        ("v/two-pc.md", ""),
    ];
    // A report names only the first few pages of a list.
    for doubtful in doubtful.chunks(7) {
        let (report, summary) = import(&notebook(&[doubtful, &plain].concat()), "v");
        let is_listed = |page: &str| summary.replace("%20", " ").contains(page);
        for (page, _) in doubtful {
            assert!(!is_listed(page) && report.contains(&page[2..]), "{page}: {report}");
        }
        assert!(plain.iter().all(|(page, _)| is_listed(page)), "{summary}");
    }
}

#[test]
fn pages_that_were_chosen_in_the_dialog_of_obsidian_publish_are_not_guessed() {
    let settings = ("v/.obsidian/publish.json", r#"{"included": [], "excluded": []}"#);
    let fixture = notebook(&[("v/Diary.md", ""), settings]);
    let from = fixture.project().root().join("v");
    let error = agreeing(fixture.project(), &from).unwrap_err().to_string();
    assert!(error.contains("stay private: Diary.md") && error.contains("--all"), "{error}");
}

#[test]
fn exercises_in_python_come_along_unless_their_pages_are_private() {
    let brought = [
        ("log/README.md", "{{#run tools/plot.py in.csv}}\n"),
        ("log/tools/plot.py", ""),
        ("log/tools/in.csv", ""),
        ("log/ex24/README.md", "# Clocks\n"),
        ("log/ex24/main.py", "import vectors"),
        ("log/ex24/vectors.py", ""),
        ("log/ex25/main.py", "sys.path.append('../lib'); import net; open('../data/a.json')"),
        ("log/lib/net.py", ""),
        ("log/data/a.json", ""),
        ("log/ex26/README.md", "---\npublish: false\n---\n"),
    ];
    let left = [
        ("log/data/marks.txt", ""),
        ("log/ex24/feedback.txt", ""),
        ("log/ex24/venv/pyvenv.cfg", ""),
        ("log/ex24/venv/lib/pip/main.py", ""),
        ("log/ex26/main.py", ""),
        ("log/Private/ex27/main.py", ""),
    ];
    let fixture = notebook(&[&brought[..], &left].concat());
    import(&fixture, "log");
    let is_copied = |(name, _): &(&str, &str)| fixture.project().src().join(name).exists();
    assert_eq!(brought.iter().find(|file| !is_copied(file)), None);
    assert_eq!(left.iter().find(|file| is_copied(file)), None);
}

#[test]
fn a_folder_that_a_release_recorded_as_opting_in_still_does() {
    let record = include_str!("../../tests/format-1/opting-in.txt");
    let pages = [("src/notes/README.md", "# Open\n"), ("src/notes/Other.md", "# Other\n")];
    let fixture = notebook(&[&pages[..], &[("own/opting-in.txt", record)]].concat());
    write(&fixture, "src/SUMMARY.md", "- [Open](notes/README.md)\n");
    assert!(!import(&fixture, "src/notes").1.contains("Other"));
}
