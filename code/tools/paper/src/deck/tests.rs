//! Tests that import the deck into Anki, if its library is installed: `pip install anki`.

use std::process::Command;

use notes::fixture::Fixture;

use super::*;

/// Imports the deck, answers a card, edits another and the styles, imports a newer deck, and prints the collection.
const IMPORT: &str = r#"
import os, sys, tempfile
from anki.collection import Collection, ImportAnkiPackageOptions, ImportAnkiPackageRequest
folder = tempfile.mkdtemp()
collection = Collection(os.path.join(folder, "collection.anki2"))
for deck in sys.argv[1:]:
    options = ImportAnkiPackageOptions(merge_notetypes=True)
    collection.import_anki_package(ImportAnkiPackageRequest(package_path=deck, options=options))
    if deck == sys.argv[1]:
        card = collection.get_card(collection.find_cards("")[0])
        card.start_timer()
        states = collection._backend.get_scheduling_states(card.id)
        collection.sched.answer_card(collection.sched.build_answer(card=card, states=states, rating=3))
        own = collection.get_note(collection.find_notes("bird")[0])
        own["Answer"] += "Mine."
        own.add_tag("mine")
        collection.update_note(own)
        style = own.note_type()
        style["css"] += "/* mine */"
        collection.models.update_dict(style)
        # The learner did this long before the second deck was built.
        collection.db.execute("update notes set mod = 1500000000 where id = ?", own.id)
        collection.db.execute("update notetypes set mtime_secs = 1500000000")
        collection.close()
        collection = Collection(os.path.join(folder, "collection.anki2"))
notes = [collection.get_note(id) for id in collection.find_notes("")]
media = set(os.listdir(collection.media.dir()))
named = {name for note in notes for name in collection.media.files_in_str(note.mid, note["Picture"])}
assert named == media, named ^ media
assert collection.fix_integrity()[1], "the collection is damaged"
assert "Kleppmann" in collection.decks.by_name("Distributed Systems, runnable")["desc"]
learnt = len(collection.find_cards("-is:new"))
changed, own = sorted(notes, key=lambda note: "bird" in note["Answer"])
print(len(notes), len(media), learnt, changed["Answer"], own["Answer"], own.has_tag("mine"), "mine" in own.note_type()["css"])
# As `cargo book help cards` says, a card that was marked after its change is replaced only with "Always".
changed["Answer"] = "Outdated."
changed.add_tag("marked")
collection.update_note(changed)
collection.db.execute("update notes set mod = 4000000000 where id = ?", changed.id)
for always in [0, 1]:
    options = ImportAnkiPackageOptions(merge_notetypes=True, update_notes=always)
    collection.import_anki_package(ImportAnkiPackageRequest(package_path=deck, options=options))
    assert (collection.get_note(changed.id)["Answer"] == "Outdated.") == (not always)
"#;

#[test]
fn the_deck_names_its_source_and_its_licence() {
    let database = collection::collection(NAME, &[], &[], 0).unwrap();
    let text = String::from_utf8_lossy(&database);
    for words in
        ["Martin Kleppmann", "CC BY-SA 4.0", "https://creativecommons.org/licenses/by-sa/4.0/"]
    {
        assert!(text.contains(words), "{words}");
    }
}

#[test]
fn links_lead_into_the_published_notebook_or_nowhere() {
    let html = "<p>A <a href=\"a.html#x\">tree</a> <a href=\"https://b.org\">b</a></p>";
    let with = |address| write(&linked(parse(html), address));
    assert_eq!(with(None), "<p>A tree <a href=\"https://b.org\">b</a></p>");
    assert!(with(Some("https://me.org/notes")).contains("\"https://me.org/notes/a.html#x\""));
}

#[test]
fn a_question_about_a_picture_comes_with_it() {
    let asks = |question: &str| {
        shown(&Card {
            id: "x".into(),
            page: "x.md".into(),
            section: "2.2".into(),
            exercise: None,
            question: question.into(),
            answer: "Yes.".into(),
            link: "x.html".into(),
            lab: None,
            picture: Some("tree.html".into()),
        })
    };
    let files = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
    assert_eq!(asks("This is Raft. Who votes for A?"), (files(&[]), files(&["tree.html"])));
    assert_eq!(asks("In figure 7, who votes for A?"), (files(&["tree.html"]), files(&[])));
    let runs = files(&["code/tests/golden/R2.2a.html", "code/tests/golden/R2.2b.html"]);
    assert_eq!(asks("In runs R2.2a and R2.2b, who lies?"), (runs, files(&[])));
}

#[test]
fn picture_files_in_a_card_are_packed_if_the_site_has_them() {
    let page = "# A\n\n<details class=\"check\">\n<summary>Who sends? ![](q.png)</summary>\n\n<img src=\"block.png\">\n\n\
                ![](<Ann's ä & b.png>) ![[far.png|30]] ![](../../private.png) ![](https://example.org/a.png)\n\n</details>\n";
    let fixture = Fixture::new(&[
        ("book.toml", ""),
        ("src/mine/a.md", page),
        ("src/mine/Ann's ä & b.png", "near"),
        ("src/pictures/far.png", "far"),
        ("src/mine/q.png", "question"),
        ("src/mine/block.png", "block"),
        ("private.png", "private"),
    ]);
    let project = fixture.project();
    let (course, settings) =
        (Course::read(project).unwrap(), book_toml::settings(project).unwrap());
    let (notes, media) = notes(project, &course, &settings, &mut Times::read(project)).unwrap();
    let answer = notes[0].fields.concat();
    let mut packed: Vec<&[u8]> = media.values().map(AsRef::as_ref).collect();
    packed.sort_unstable();
    assert_eq!(packed, [&b"block"[..], b"far", b"near", b"question"], "{answer}");
    for source in media.keys().map(String::as_str).chain(["https://example.org/a.png"]) {
        assert!(answer.contains(&format!("src=\"{source}\"")), "{answer}");
    }
}

#[test]
fn a_diagram_in_an_answer_becomes_an_image_with_its_styles() {
    let page = "# 1.1 A\n\n<details class=\"check\">\n<summary>Who sends?</summary>\n\n\
                ```spacetime\nA -> B: m1\n```\n\nA does.\n\n</details>\n";
    let path = "src/ch01-introduction/1.1-about-distributed-systems.md";
    let fixture = Fixture::new(&[("book.toml", ""), (path, page)]);
    let card = &cards::all(fixture.project(), true).unwrap()[0];
    let mut pictures = Pictures::new();
    let answer = with_images(&card.answer, &card.id, &mut pictures);
    let (file, picture) = pictures.first_key_value().unwrap();
    assert!(
        answer.contains(&format!("<img src=\"{file}\">")) && !answer.contains("<svg"),
        "{answer}"
    );
    assert!(answer.contains("A sends m1 to B") && answer.ends_with("<p>A does.</p>"), "{answer}");
    assert!(picture.contains(">m1</text>") && picture.contains(".run-svg .run-line"));
    let deck = fixture.project().root().join(site::offers::DECK);
    assert_eq!(write_to(fixture.project(), &deck).unwrap(), (1, 1));
}

/// Returns a new copy of a notebook with two cards: this answer to the first, and this record of times.
fn notebook(answer: &str, record: &str) -> Fixture {
    let page = format!(
        "# 1.1 A\n\n## Trees\n\nTrees have roots.\n\n{{{{#include ../../code/tests/golden/R1.html}}}}\n\n\
         ## Check yourself\n\n<details class=\"check\" data-see=\"trees\">\n<summary>What has roots?</summary>\n\n{answer}\n\n</details>\n\n\
         <details class=\"check\">\n<summary>What flies?</summary>\n\nA bird.\n\n</details>\n"
    );
    Fixture::new(&[
        ("book.toml", ""),
        ("src/ch01-introduction/1.1-about-distributed-systems.md", &page),
        (
            "code/tests/golden/R1.html",
            "<figure><svg class=\"run-svg\" width=\"9\"><path/></svg></figure>",
        ),
        ("code/tools/paper/card-times.txt", record),
    ])
}

/// Returns the record of a notebook with this answer that was blessed in 2001.
fn old_record(answer: &str) -> String {
    let notebook = notebook(answer, "");
    let file = notebook.project().root().join(bless(notebook.project()).unwrap().unwrap());
    let record = fs::read_to_string(file).unwrap();
    record.lines().map(|line| format!("1000000000 {}\n", line.split_once(' ').unwrap().1)).collect()
}

#[test]
fn only_a_changed_card_gets_a_new_time_at_any_address() {
    let record = old_record("A tree.");
    for (answer, address, kept) in [
        ("A tree.", None, [true, true]),
        ("A tree.", Some("https://me.org/notes"), [true, true]),
        ("Every tree.", None, [false, true]),
    ] {
        let notebook = notebook(answer, &record);
        let project = notebook.project();
        let (course, mut settings) =
            (Course::read(project).unwrap(), book_toml::settings(project).unwrap());
        settings.address = address.map(str::to_owned);
        let mut times = Times::read(project);
        let (notes, _) = notes(project, &course, &settings, &mut times).unwrap();
        assert_eq!(
            notes.iter().map(|note| note.changed == 1_000_000_000).collect::<Vec<_>>(),
            kept
        );
        assert_eq!(time_of_type(&mut times), 1_000_000_000);
    }
}

#[needs::tools(git)]
#[test]
fn an_unrecorded_card_has_the_time_of_the_commit_that_changed_it() {
    let notebook = notebook("A tree.", "");
    let project = notebook.project();
    let git = |words: &str| {
        let mut git = std::process::Command::new("git");
        git.current_dir(project.root()).env_remove("GIT_DIR");
        git.args(["-c", "user.name=A", "-c", "user.email=a@example.org"]).args(words.split(' '));
        shell::output_of(&mut git).unwrap();
    };
    let times = || {
        let (course, settings) =
            (Course::read(project).unwrap(), book_toml::settings(project).unwrap());
        let (notes, _) = notes(project, &course, &settings, &mut Times::read(project)).unwrap();
        notes.iter().map(|note| note.changed).collect::<Vec<_>>()
    };
    git("init");
    git("add src");
    git("commit -m first --date=@1000000000");
    assert_eq!(times(), [1_000_000_000; 2]);
    let page = project.src().join("ch01-introduction/1.1-about-distributed-systems.md");
    fs::write(&page, fs::read_to_string(&page).unwrap().replace("A tree.", "Every\ntree."))
        .unwrap();
    assert_eq!(times(), [1, 1_000_000_000]);
    git("commit -am second --date=@1100000000");
    assert_eq!(times(), [1_100_000_000, 1_000_000_000]);
}

#[needs::tools(anki)]
#[test]
fn anki_imports_the_deck_and_updates_it_without_forgetting() {
    let record = old_record("A tree.");
    let fixtures = ["A tree.", "Every tree."].map(|answer| notebook(answer, &record));
    let decks = fixtures.each_ref().map(|fixture| {
        let deck = fixture.project().root().join(site::offers::DECK);
        assert_eq!(write_to(fixture.project(), &deck).unwrap(), (2, 1));
        deck
    });
    let python = std::env::var("PYTHON").unwrap_or_else(|_| "python3".into());
    let output = Command::new(python).args(["-c", IMPORT]).args(decks).output().unwrap();
    let said = String::from_utf8_lossy(&output.stdout);
    let error = String::from_utf8_lossy(&output.stderr);
    assert_eq!(said.trim(), "2 1 1 <p>Every tree.</p> <p>A bird.</p>Mine. True True", "{error}");
}
