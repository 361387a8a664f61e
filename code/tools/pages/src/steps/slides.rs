//! The line below a lesson's title: its video, and its slides in each edition of the course.

use front::course::is_lesson;
use notes::document::{Document, Edits, Element};

use crate::read::dialects::literal;

/// The lessons that the lectures cover, with their places in the notes of 2021/22 and of 2025/26.
///
/// The notes number their slides by counting `\inlineslide` in `dist-sys.tex`, here at the commits `6e154b3` and `43d2816` of
/// <https://github.com/ept/dist-sys>. The opening slides of a chapter go with its first lesson.
const PLACES: &[(&str, Option<&str>, Option<&str>)] = &[
    ("1.1-about-distributed-systems", Some("slides 1–6"), Some("slides 1–8")),
    ("1.2-computer-networking", Some("slides 7–13"), Some("slides 9–16")),
    ("1.3-remote-procedure-calls", Some("slides 14–21"), Some("slides 19–26")),
    ("2.1-two-generals", Some("slides 22–25"), Some("slides 27–32")),
    ("2.2-byzantine-generals", Some("slides 26–30"), Some("slides 33–37")),
    ("2.3-nodes-and-networks", Some("slides 31–37"), Some("slides 38–44")),
    ("2.4-fault-tolerance", Some("slides 38–41"), Some("slides 17–18 and 45–46")),
    ("2.4-fifo-links", Some("exercises 4 and 5"), Some("exercises 4 and 5")),
    ("3.1-physical-clocks", Some("slides 42–51"), Some("slides 47–56")),
    ("3.2-clock-synchronisation", Some("slides 52–59"), Some("slides 57–64")),
    ("3.3-causality", Some("slides 60–64"), Some("slides 65–69")),
    ("4.1-logical-time", Some("slides 65–72"), Some("slides 70–77")),
    ("4.2-delivery-order", Some("slides 73–80"), Some("slides 78–85 and 128")),
    ("4.3-broadcast-algorithms", Some("slides 81–83"), Some("slides 86–88")),
    ("4.3-ordering", Some("slides 84–86"), Some("slides 89–91")),
    ("5.1-manipulating-remote-state", Some("slides 87–95"), Some("slides 92–100")),
    ("5.2-quorums", Some("slides 96–100"), Some("slides 101–105")),
    ("5.3-replication-using-broadcast", Some("slides 101–104"), Some("slides 106–109")),
    ("6.1-introduction-to-consensus", Some("slides 105–110"), Some("slides 125–132")),
    ("6.2-beyond-the-course", None, Some("slide 143")),
    ("6.2-raft", Some("slides 111–120"), Some("slides 133–143")),
    ("6.2-raft-in-nine-parts", Some("slides 112–120"), Some("slides 134–142")),
    ("7.1-two-phase-commit", Some("slides 121–127"), Some("slides 110–115 and 127")),
    ("7.2-linearizability", Some("slides 128–136"), Some("slides 116–124")),
    ("7.3-eventual-consistency", Some("slides 137–141"), Some("slides 144–149")),
    ("8.1-collaboration", Some("slides 142–147"), Some("slides 150–155")),
    ("8.1-text", Some("slides 148–153"), Some("slides 156–161")),
    ("8.2-spanner", Some("slides 154–158"), None),
];

/// Returns the places of a lesson below `src/` in both editions.
pub(crate) fn places(page: &str) -> [Option<&'static str>; 2] {
    let row = PLACES.iter().find(|(name, ..)| page.ends_with(&format!("/{name}.md")));
    row.map_or([None; 2], |(_, older, newer)| [*older, *newer])
}

/// Returns whether a page below `src/` is a lesson that the course of 2021/22 does not have.
pub(crate) fn is_beyond(page: &str) -> bool {
    is_lesson(page) && places(page)[0].is_none()
}

/// Returns whether a page below `src/` is a lesson that neither edition of the course has.
pub(crate) fn is_in_no_edition(page: &str) -> bool {
    is_lesson(page) && places(page) == [None; 2]
}

pub(super) fn edits(page: &Document) -> Edits {
    let mut edits = Edits::default();
    if is_lesson(page.below_src()) {
        let title = page.headings().into_iter().find(|it| it.level == 1);
        edits.insert(
            title.map_or(0, |it| it.bytes.end),
            format!("\n<div class=\"slides\">{}</div>\n\n", line(page)),
        );
    }
    edits
}

fn line(page: &Document) -> String {
    let [older, newer] = places(page.below_src());
    if older.or(newer).is_none() {
        return "Beyond the course: in neither 2021/22 nor 2025/26".into();
    }
    let edition = |years: &str, folder: &str, place: Option<&str>| match place {
        Some(place) => format!(
            "<span>{years}: <a href=\"https://www.cl.cam.ac.uk/teaching/{folder}\">{place}</a></span>"
        ),
        None => format!("<span>{years}: not taught</span>"),
    };
    let lecture = page.divs("lecture").first().and_then(Element::inner).unwrap_or_default();
    let video = page
        .links()
        .into_iter()
        .find(|it| lecture.contains(&it.bytes.start) && it.target.contains("youtu"));
    format!(
        "{}{} · {}",
        video.map_or_default(|it| format!("<a href=\"{}\">Video</a> · ", literal(&it.target))),
        edition("2021/22", "2122/ConcDisSys/dist-sys-notes.pdf", older),
        edition("2025/26", "2526/ConcDisSys/", newer),
    )
}

#[cfg(test)]
mod tests {
    use front::course::LESSONS;
    use front::project::Project;
    use notes::page::Page;

    use super::*;

    #[test]
    fn each_lesson_has_its_video_and_slides_below_its_title_or_is_beyond_the_course() {
        let project = Project::find().unwrap();
        for lesson in LESSONS {
            let page = Page::read(&project, &project.src().join(lesson)).unwrap().document();
            let shown = page.edited(&edits(&page));
            let line = shown.text().lines().nth(2).unwrap();
            assert!(line.contains("2021/22") && line.contains("2025/26"), "{lesson}");
            assert_eq!(
                page.text().lines().next().unwrap().contains(".beyond"),
                is_in_no_edition(lesson),
                "{lesson}"
            );
            assert_eq!(line.contains(">Video<"), !is_beyond(lesson), "{lesson}");
            assert_eq!(line.contains("2025/26: not taught"), lesson.ends_with("8.2-spanner.md"));
        }
        assert_eq!(LESSONS.iter().filter(|it| places(it) != [None; 2]).count(), PLACES.len());
        assert_eq!(edits(&Document::new("src/mine/6.2-raft.md", "# Raft\n")).starts().count(), 0);
    }
}
