//! Downloads that the built notebook offers: the Anki deck, and the PDFs that were made. The package `paper` makes
//! them.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result};
use front::course::Chapter;

use crate::editor;

/// The deck's file in the built notebook.
pub const DECK: &str = "distributed-systems.apkg";
/// The folder of the PDFs in the built notebook.
pub const PDFS: &str = "pdf";
/// The hidden command of the program `paper` that adds the deck and the page for printing to the pages in a folder.
pub const MAKE_DOWNLOADS: &str = "make-downloads";
/// Its hidden command that notes which cards have changed.
pub const DATE_CARDS: &str = "date-cards";
/// Its hidden command that prints the name of the record which [`DATE_CARDS`] would rewrite.
pub const UNDATED_CARDS: &str = "undated-cards";
/// Its hidden command that prints what a copy with hidden solutions gives away. With `pdfs`, it searches these too.
pub const FIND_SOLUTIONS: &str = "find-solutions";
/// Its hidden command that prints why the PDFs cannot be searched on this machine, if they cannot.
pub const WITHOUT_PDFS: &str = "without-pdfs";
/// A line with links that is on each page of a section.
const LINE: &str = "<div class=\"lecture\">";
/// The marker of the list of chapters in the introduction.
const COURSE: &str = "id=\"the-course\"";

/// Returns the path of a chapter's PDF in the built notebook: `pdf/ch04-broadcast.pdf`.
pub fn pdf_of(chapter: &Chapter) -> String {
    format!("{PDFS}/{}.pdf", chapter.name)
}

/// Links the pages to the deck, and to the PDFs of these chapters, and removes the scripts that they do not need.
pub fn link(book: &Path, chapters: &[&Chapter]) -> Result<()> {
    editor::defer(book)?;
    for chapter in chapters {
        let file = pdf_of(chapter);
        for page in chapter.pages() {
            let (root, number) = ("../".repeat(page.matches('/').count()), chapter.number);
            let link = format!(" ·\n<a href=\"{root}{file}\">chapter {number} as PDF</a>");
            let page = book.join(pages::paths::address(page)).with_extension("html");
            change(&page, |html| inserted(html, LINE, "</p>", &link))?;
        }
    }
    let deck = format!("<a href=\"{DECK}\">the questions as a deck for Anki</a>");
    let whole = "<a href=\"print.html#course\">the course</a> or <a href=\"print.html\">the whole notebook for printing</a>, ";
    let whole = if book.join("print.html").is_file() { whole } else { "" };
    let all = format!("<p>To take with you: {whole}{deck}{}.</p>\n", pdfs(chapters));
    for page in ["index.html", "introduction.html"] {
        change(&book.join(page), |html| {
            inserted(html, COURSE, "<div class=\"table-wrapper\">", &all)
        })?;
    }
    let deck = format!("<p>You can also take {deck} with you.</p>\n");
    change(&book.join("review.html"), |html| inserted(html, "<main>", "<h2", &deck))
}

/// Returns links to the PDFs, as the end of a list.
fn pdfs(chapters: &[&Chapter]) -> String {
    let links = chapters
        .iter()
        .map(|chapter| format!("<a href=\"{}\">{}</a>", pdf_of(chapter), chapter.number));
    let links = links.collect::<Vec<_>>().join(", ");
    if links.is_empty() { links } else { format!(", and PDFs of chapters {links}") }
}

/// Changes a page if it exists. Only pages listed in SUMMARY.md are built.
fn change(page: &Path, change: impl Fn(&str) -> Option<String>) -> Result<()> {
    if !page.is_file() {
        return Ok(());
    }
    let named = || page.display().to_string();
    let html = fs::read_to_string(page).with_context(named)?;
    change(&html).map_or(Ok(()), |html| fs::write(page, html).with_context(named))
}

/// Returns the page with `addition` before the first `end` that follows `start`, if it has both.
fn inserted(html: &str, start: &str, end: &str, addition: &str) -> Option<String> {
    let start = html.find(start)?;
    let at = start + html[start..].find(end)?;
    Some([&html[..at], addition, &html[at..]].concat())
}

#[cfg(test)]
mod tests {
    use super::*;
    use front::course::Course;
    use front::project::Project;

    #[test]
    fn pages_get_links_only_in_their_places() {
        let page = "<p>a</p><div class=\"lecture\"><p>video</p></div><p>b</p>";
        let linked = "<p>a</p><div class=\"lecture\"><p>video, PDF</p></div><p>b</p>";
        assert_eq!(inserted(page, LINE, "</p>", ", PDF").as_deref(), Some(linked));
        assert_eq!(inserted("<p>a</p>", LINE, "</p>", ", PDF"), None);
    }

    #[test]
    fn only_the_pdfs_that_were_made_are_offered() {
        let course = Course::read(&Project::find().unwrap()).unwrap();
        let chapter = |number| course.chapters.iter().find(|it| it.number == number).unwrap();
        let chapters = [7, 8].map(chapter);
        assert_eq!(pdfs(&[]), "");
        let links = "<a href=\"pdf/ch07-replica-consistency.pdf\">7</a>, \
                     <a href=\"pdf/ch08-case-studies.pdf\">8</a>";
        assert_eq!(pdfs(&chapters), format!(", and PDFs of chapters {links}"));
    }
}
