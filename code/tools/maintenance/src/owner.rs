//! Tests on a copy of the real notebook to which an owner has added pages, exercises and questions.

use std::fs;

use front::course::{Course, Exercises, LESSONS, PROBLEMS, is_for_study, is_of_the_course};
use front::project::{Project, list_files};
use notes::fixture::Fixture;
use pages::index::outline::Outline;
use pages::output::cards::{self, Card};
use paper::deck;

use crate::tables;
use crate::{coverage, registry};
use checks::CheckResult;

/// The ids under which readers and Anki have stored the course's cards.
const IDS: &str = include_str!("../tests/card-ids.txt");
/// The ids of cards that no longer ask the same. No other card may get one of them.
const RETIRED: &str = include_str!("../tests/retired-card-ids.txt");

const LESSON: &str = "src/ch04-broadcast/4.1-logical-time.md";
const MINE: &str = "src/ch04-broadcast/4.4-mine.md";

/// A page that breaks every house rule. The exercises' numbers leave room for those of the real notebook's owner.
const PAGE: &str = "\u{feff}# My clocks\n\nA <dfn id=\"tick\" title=\"one | step\">tick</dfn> moves a clock.\n\n\
    [A riddle](../zoo/clocks.md#lamport-no-maximum), [a lab](4.1-logical-time.md#lab=x:y), \
    [the deck](../distributed-systems.apkg), [below](#exercise-923).\n\n\
    ```rust,ignore\nnot compiled\n```\n\n````markdown\n### Exercise 4\n<details class=\"check\">\n````\n\n\
    ### Exercise 923: Ticks | tocks\n\nCount them.\n\n## Check yourself\n\n\
    <details>\n<summary>What moves a *clock* like R2D2?</summary>\n\nA tick.\n\n\
    <details><summary>More</summary>Or a tock.</details>\n\nThat is all.\n\n</details>\n";

fn question(text: &str) -> String {
    format!("\n<details class='check'>\n<summary>{text}</summary>\n\nYes.\n\n</details>\n")
}

/// Copies the notebook's own pages and the code, and adds the owner's pages.
fn notebook() -> Fixture {
    let (real, copy) = (Project::find().unwrap(), Fixture::new(&[]));
    let mut files = Vec::new();
    for part in ["README.md", "book.toml", "src", "code"] {
        list_files(&real.root().join(part), &mut files);
    }
    let mut summary = String::from("[Loose](<loose ends.md>)\n\n");
    let mut others = String::new();
    for (path, ..) in files {
        let name = real.name_of(&path);
        let page = name.strip_prefix("src/").filter(|page| page.ends_with(".md"));
        if page.is_none() || is_of_the_course(&name) {
            let to = copy.project().root().join(&name);
            fs::create_dir_all(to.parent().unwrap()).unwrap();
            fs::copy(&path, to).unwrap();
            others
                .extend(page.filter(|it| !is_for_study(it)).map(|it| format!("[A page]({it})\n")));
        }
    }
    // The owner's chapter comes first, so that every lecture has another number in the sidebar.
    summary += "- [Rings](rings/README.md)\n";
    for chapter in LESSONS.chunk_by(|a, b| a[..4] == b[..4]) {
        summary += "- [Renamed]()\n";
        summary.extend(chapter.iter().map(|lesson| format!("  - [A lesson]({lesson})\n")));
        if chapter[0].starts_with("ch04") {
            summary += "  - [My clocks](ch04-broadcast/4.4-mine.md)\n";
        }
        let (folder, _) = chapter[0].split_once('/').unwrap();
        summary += &format!("  - [In one screen]({folder}/summary.md)\n");
    }
    summary += "- [Practice](practice/craft.md)\n";
    summary.extend(PROBLEMS.iter().map(|problem| format!("  - [A problem]({problem})\n")));
    write(&copy, "src/SUMMARY.md", &format!("{summary}\n{others}"));
    write(&copy, MINE, &PAGE.replace('\n', "\r\n"));
    write(&copy, "src/rings/README.md", &format!("# Rings\n{}", question("Is a ring round?")));
    write(&copy, "src/loose ends.md", &format!("## Exercise 924\n{}", question("Is it loose?")));
    write(&copy, "src/draft.md", &format!("### Exercise 4\n[x](gone.md)\n{}", question("Draft?")));
    write(&copy, "code/examples/ex923_ticks.rs", "fn main() {}\n");
    let more = ["One more?", "And another?", "And a third?"].map(question).concat();
    write(&copy, LESSON, &format!("{}\n### Exercise 925\n{more}", read(&copy, LESSON)));
    copy
}

fn read(copy: &Fixture, name: &str) -> String {
    fs::read_to_string(copy.project().root().join(name)).unwrap()
}

fn write(copy: &Fixture, name: &str, text: &str) {
    let path = copy.project().root().join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
}

/// Returns the problems that the checks of the pages find.
fn problems(copy: &Fixture) -> Vec<String> {
    let (project, pages) = (copy.project(), copy.pages());
    let links = |project: &_, pages: &_| {
        site::links::check(project, pages).map(|(_, problems)| CheckResult::Checked(problems))
    };
    let checks = [coverage::check, links];
    let results = checks.map(|check| check(project, &pages).unwrap());
    let mut all = tables::check(project).unwrap().1;
    for result in [registry::check(project).unwrap()].into_iter().chain(results) {
        all.extend(result.problems());
    }
    all.iter().map(ToString::to_string).collect()
}

fn ids(project: &Project) -> Vec<String> {
    cards::all(project, true).unwrap().into_iter().map(|card| card.id).collect()
}

#[test]
fn additions_pass_without_bless_and_bless_changes_no_id_and_no_line_of_the_owner() {
    let copy = notebook();
    assert_eq!(problems(&copy), [""; 0]);
    let before = (ids(copy.project()), read(&copy, "src/SUMMARY.md"), read(&copy, MINE));
    let has = |id| before.0.iter().any(|found| found == id);
    IDS.lines().for_each(|id| assert!(has(id), "the card {id} has lost its id"));
    RETIRED.lines().for_each(|id| assert!(!has(id), "the id {id} belonged to another question"));
    assert_eq!(tables::bless(copy.project()).unwrap(), ["own/cards.json", "own/exercises.md"]);
    assert_eq!((ids(copy.project()), read(&copy, "src/SUMMARY.md"), read(&copy, MINE)), before);
    assert_eq!(problems(&copy), [""; 0]);
    assert_eq!(tables::bless(copy.project()).unwrap(), [""; 0], "a second time");
}

/// Returns a page with its forms and its tables.
fn shown(outline: &Outline<'_>, path: &str) -> String {
    use pages::steps::{forms, tables};
    let page = outline.prose(path).unwrap();
    let mut edits = forms::edits(&page, &forms::Forms::of(outline, path));
    edits.add(tables::edits(&page, &tables::of_page(outline, path)));
    page.edited(&edits).text().to_owned()
}

#[test]
fn additions_are_in_the_tables_the_cards_and_the_chapters() {
    let copy = notebook();
    let outline = Outline::read(copy.project(), true).unwrap();
    let shown = |page: &str| shown(&outline, page);
    let pages =
        ["introduction.md", "glossary.md", "ch04-broadcast/4.4-mine.md"].map(shown).concat();
    for part in [
        "| 11 | [Rings](rings/index.md) | [11](rings/index.md) |",
        "| 12 | [Other pages](loose%20ends.md) | [Loose](loose%20ends.md) |",
        "| 4.5 | [My clocks](ch04-broadcast/4.4-mine.md) |",
        "| 923 | [Ticks \\| tocks](ch04-broadcast/4.4-mine.md#exercise-923) |  | 4.5 |",
        "| 924 | [Exercise 924](loose%20ends.md#exercise-924) |  | Loose |",
        "| 925 | [Exercise 925](ch04-broadcast/4.1-logical-time.md#exercise-925) |  | 4.1 |",
        "| **Tick** | one \\| step | [4.5](ch04-broadcast/4.4-mine.md#tick) |",
        "### <span id=\"exercise-923\"></span>Exercise 923",
        "<details class=\"check\">\n<summary>What moves a <em>clock</em> like R2D2?</summary>",
    ] {
        assert!(pages.contains(part), "{part} is missing");
    }
    let cards = cards::all(copy.project(), true).unwrap();
    let card = |start: &str| cards.iter().find(|card| card.question.starts_with(start));
    let Card { section, answer, link, .. } = card("What moves a <em>clock").unwrap();
    assert!(section == "4.5" && answer.ends_with("That is all.</p>"), "{answer}");
    assert_eq!(link, "ch04-broadcast/4.4-mine.html", "the question names no section");
    assert!(card("Is a ring round").unwrap().link.starts_with("rings/index.html"));
    assert!(
        card("Is it loose?").is_some()
            && card("And a third?").is_some()
            && card("Draft?").is_none()
    );
    let course = Course::read(copy.project()).unwrap();
    let name = |page: &str| &*course.chapter_of(page).unwrap().name;
    let names = [&MINE[4..], "rings/README.md", "loose ends.md"].map(name);
    assert_eq!(names, ["ch04-broadcast", "ch11-rings", "ch12-other-pages"]);
}

#[test]
fn real_faults_are_named_with_page_and_line() {
    let copy = notebook();
    let page = "# Mine\n\n[gone](gone.md)\n\n### Exercise 4\n\n<details class=\"check\">\nNo summary.\n</details>\n";
    write(&copy, "src/loose ends.md", page);
    assert_eq!(problems(&copy), ["src/loose ends.md:3: the link to gone.md leads nowhere"]);
    let duplicates = || pages::index::outline::duplicates(&Course::read(copy.project()).unwrap());
    assert_eq!(duplicates(), [], "an owner's sheet may have any numbers");
    let outline = Outline::read(copy.project(), true).unwrap();
    assert!(shown(&outline, "loose ends.md").contains("### <span class=\"own-number\"></span>Ex"));
    write(&copy, LESSON, &format!("### Exercise 4\n{}", read(&copy, LESSON)));
    let duplicate = ":1: there is already an exercise 4, at src/ch02-models/2.4-fifo-links.md:";
    assert!(duplicates()[0].to_string().starts_with(&format!("{LESSON}{duplicate}")));
    assert!(Exercises::read(copy.project()).unwrap().find(4).unwrap().is_of_the_course());
    let warnings = cards::unreadable(copy.project()).unwrap();
    assert_eq!(
        warnings.iter().map(|it| (&*it.file, it.line)).collect::<Vec<_>>(),
        [("src/loose ends.md", Some(7))]
    );
}

#[test]
fn a_table_that_is_wrong_about_the_course_fails_only_the_check_of_the_course() {
    let copy = notebook();
    write(
        &copy,
        LESSON,
        &read(&copy, LESSON).replace("### Exercise 10: ", "### Exercise 10: New "),
    );
    assert_eq!(tables::check(copy.project()).unwrap().1, []);
    let stale = tables::check_course(copy.project()).unwrap().1;
    assert!(stale.iter().any(|problem| problem.file == "src/introduction.md"), "{stale:?}");
}

#[test]
fn no_command_overwrites_what_a_person_wrote() {
    let copy = notebook();
    // With an owner's pages, `bless` would not even try to write the tables.
    write(&copy, "src/SUMMARY.md", "[Front](introduction.md)\n[Glossary](glossary.md)\n");
    for name in ["src/introduction.md", "src/glossary.md", "src/engine/performance.md"] {
        let old = read(&copy, name);
        let typed = old.replacen("<!-- end -->", "My own note.\n<!-- end -->", 1);
        write(&copy, name, &typed);
        assert!(
            tables::bless(copy.project()).unwrap_err().to_string().starts_with(&format!("{name}:"))
        );
        assert_eq!(read(&copy, name), typed);
        let outline = Outline::read(copy.project(), true).unwrap();
        assert!(shown(&outline, &name[4..]).contains("My own note."));
        write(&copy, name, &old);
    }
    write(&copy, "mine.apkg", "PK\x03\x04 an export from Anki");
    let [mine, ours] = ["mine.apkg", "ours.apkg"].map(|name| copy.project().root().join(name));
    deck::write_to(copy.project(), &ours).unwrap();
    assert!(deck::refuse_other(&mine).is_err() && deck::refuse_other(&ours).is_ok());
}
