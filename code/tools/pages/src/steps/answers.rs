//! Links each of the course's exercises to the owner's answers.

use front::course::is_of_the_course;
use notes::document::{Document, Edits};

use super::tables::link_to;
use crate::index::outline::Outline;

/// Returns the links for a page below `src/`, each with the number of its exercise.
pub(super) fn of_page(outline: &Outline<'_>, page: &str) -> Vec<(u32, String)> {
    let all = outline.course.exercises.all.iter();
    let stated: Vec<_> = all.filter(|it| it.page == page && it.is_of_the_course()).collect();
    let has_own_pages = || outline.pages.keys().any(|it| !is_of_the_course(&format!("src/{it}")));
    if stated.is_empty() || !has_own_pages() {
        return Vec::new();
    }
    let base = "../".repeat(page.matches('/').count());
    let mut links = Vec::new();
    for number in stated.iter().map(|exercise| exercise.number) {
        let answers =
            outline.own_exercises().iter().filter(|own| own.numbers().any(|it| it == number));
        let answers: Vec<_> = answers.map(|own| link_to(own, &base)).collect();
        links.extend((!answers.is_empty()).then(|| (number, answers.join(", "))));
    }
    links
}

/// Puts the `links` below the headings of their exercises.
pub(super) fn edits(page: &Document, links: &[(u32, String)]) -> Edits {
    let mut edits = Edits::default();
    for (number, links) in links {
        for heading in page.headings().iter().filter(|it| it.exercise == Some(*number)) {
            let end = page.text()[..heading.bytes.end].trim_end().len();
            edits.insert(end, format!("\n\nOwn answer: {links}\n"));
        }
    }
    edits
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;

    use super::*;
    use crate::index::public::Publication;

    #[test]
    fn an_exercise_links_to_its_public_answers() {
        let lesson = "ch04-broadcast/4.1-logical-time.md";
        let fixture = Fixture::new(&[
            (
                &format!("src/{lesson}"),
                "### Exercise 10\nA\n\n### Exercise 11\nB\n\n### Exercise 12\nC\n",
            ),
            ("src/log/a.md", "# Exercise 10: Mine"),
            ("src/log/b/README.md", "# Exercises 10 and 12"),
            ("src/log/c.md", "---\npublish: false\n---\n# Exercise 11"),
        ]);
        let public = Publication::of(fixture.project()).unwrap().project;
        let outline = Outline::read(&public, true).unwrap();
        let page = outline.prose(lesson).unwrap();
        let both = "[log/b/README.md](../log/b/index.md)";
        assert_eq!(
            page.edited(&edits(&page, &of_page(&outline, lesson))).text(),
            format!(
                "### Exercise 10\n\nOwn answer: [Mine](../log/a.md#exercise-10), {both}\n\nA\n\n\
                 ### Exercise 11\nB\n\n### Exercise 12\n\nOwn answer: {both}\n\nC\n"
            )
        );
    }
}
