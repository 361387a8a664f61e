//! Where each lesson and exercise is in the two editions of the course.
//!
//! The notebook has the numbers of 2021/22. Those of 2025/26 are from commit `43d2816` of <https://github.com/ept/dist-sys>.

use front::course::section_of_lesson;
use notes::document::{Document, Edits};

/// The sections that have another place in 2025/26, or none.
pub(super) const SECTIONS: &[(&str, Option<&str>)] = &[
    ("1.3", Some("section 1.4")),
    ("2.4", Some("section 2.4 (with availability in 1.3)")),
    ("4.1", Some("section 3.4")),
    ("4.2", Some("section 4.1 (with the five properties in 7.1)")),
    ("4.3", Some("section 4.2")),
    ("6.1", Some("section 7.1")),
    ("6.2", Some("section 7.2")),
    ("7.1", Some("section 6.1")),
    ("7.2", Some("section 6.2")),
    ("7.3", Some("the opening of chapter 8 and section 8.1")),
    ("8.1", Some("sections 8.1 and 8.2")),
    ("8.2", None),
];

/// The exercises that have another number in 2025/26.
pub(super) const EXERCISES: &[(u32, u32)] = &[(18, 21), (19, 18), (20, 19), (21, 22), (22, 23)];

/// The page with the exercise that is new in 2025/26.
pub(super) const NEW_EXERCISE: &str = "ch04-broadcast/4.2-delivery-order.md";

/// The element with a lesson's links to the lecture.
const LECTURE: &str = "<div class=\"lecture\">";

/// Ends a lesson with its links to the lecture and its section in 2025/26. An exercise gets its number in 2025/26 if
/// that differs.
pub(super) fn edits(page: &Document) -> Edits {
    let (mut edits, mut links) = (Edits::default(), "");
    let Some(section) = section_of_lesson(page.below_src()) else { return edits };
    for heading in page.headings() {
        if let Some((_, theirs)) =
            EXERCISES.iter().find(|(ours, _)| Some(*ours) == heading.exercise)
        {
            let place = format!("\n\n<div class=\"edition\">Exercise {theirs} in 2025/26</div>\n");
            edits.insert(page.text()[..heading.bytes.end].trim_end().len(), place);
        }
    }
    if let Some((outer, inner)) =
        page.divs("lecture").first().and_then(|it| it.outer().zip(it.inner()))
    {
        links = &page.text()[inner];
        edits.replace(outer, "");
    }
    edits.append(&format!("\n\n{LECTURE}\n\n{links}\n{}\n\n</div>\n", place_of_section(section)));
    edits
}

fn place_of_section(section: &str) -> String {
    let theirs = SECTIONS.iter().find(|(ours, _)| *ours == section).and_then(|it| it.1);
    let theirs = theirs.map_or_default(|it| format!(": {it}"));
    format!("[The course of 2025/26](../introduction.md#editions){theirs}")
}

#[cfg(test)]
mod tests {
    use super::*;

    const RAFT: &str = "ch06-consensus/6.2-raft.md";

    fn with_places(name: &str, text: &str) -> String {
        let page = Document::new(name, text);
        page.edited(&edits(&page)).text().to_owned()
    }

    #[test]
    fn a_lesson_and_its_exercises_give_their_places_in_both_editions() {
        let page =
            format!("# Raft\n\n{LECTURE}\n\nVideo\n\n</div>\n\n### Exercise 18: Logs\nTask\n");
        let shown = with_places(RAFT, &page);
        assert!(shown.contains("#editions): section 7.2"), "{shown}");
        assert!(shown.contains("Exercise 21 in 2025/26</div>\n\nTask"), "{shown}");
        assert_eq!(shown.matches(LECTURE).count(), 1);
        assert!(shown.find("Task") < shown.find("Video"), "{shown}");
    }

    #[test]
    fn an_exercise_with_one_number_says_nothing_of_editions() {
        assert!(!with_places(RAFT, "### Exercise 17: Same\n").contains("class=\"edition\""));
    }

    #[test]
    fn a_lesson_without_links_to_a_lecture_gives_its_place_at_its_foot() {
        let shown = with_places("ch08-case-studies/8.2-spanner.md", "# Spanner\n\nText\n");
        assert!(shown.starts_with(&format!("# Spanner\n\nText\n\n\n{LECTURE}\n\n")), "{shown}");
        assert!(shown.contains("#editions)\n") && shown.ends_with("</div>\n"));
    }

    #[test]
    fn an_owners_pages_and_exercises_have_no_place_in_the_course() {
        let page = "# Mine\n\n### Exercise 18: Mine\n";
        assert_eq!(with_places("ch06-consensus/6.2-mine.md", page), page);
        assert!(
            !with_places(RAFT, "# Raft\n\n### Exercise 23: Mine\n").contains("class=\"edition\"")
        );
    }
}
