//! What a page gets above its text: a title if it has none, and notices for its owner.

use front::course::is_of_the_course;
use notes::document::{Document, Edits};
use notes::problem::Problem;

use crate::index::public::Reason;
use crate::read::dialects::literal;

/// The facts that decide this.
#[derive(Debug, Default)]
pub(crate) struct Top<'a> {
    /// The title from its front matter, or else from SUMMARY.md.
    pub(crate) title: String,
    /// Why it is private, if it is.
    pub(crate) privacy: Option<Reason>,
    /// The mistakes that would stop a build.
    pub(crate) doubts: &'a [Problem],
}

pub(super) fn edits(page: &Document, top: &Top<'_>) -> Edits {
    let mut edits = errors(top.doubts);
    if let Some(reason) = top.privacy {
        let text = if reason == Reason::HeldBack {
            "An import has held this page back. To publish it, remove any mark of privacy, list it in SUMMARY.md, and import again.".into()
        } else {
            format!("A build leaves this page out, {}.", reason.in_words())
        };
        edits.insert(0, notice("Private.", &text));
    }
    if !is_of_the_course(page.name()) && !top.title.is_empty() && !has_title(page, &top.title) {
        // With an id of its own, the title does not take that of a heading with the same words.
        edits.insert(
            0,
            format!("# {} {{#page-title}}\n\n", literal(&top.title).replace(" #", " &#35;")),
        );
    }
    edits
}

/// Shows mistakes that stop a build. Only a server gets as far as rendering them.
pub(super) fn errors(problems: &[Problem]) -> Edits {
    let mut edits = Edits::default();
    for problem in problems {
        edits.insert(0, notice("Error.", &problem.to_string()));
    }
    edits
}

fn notice(word: &str, text: &str) -> String {
    format!(
        "<p class=\"owner-notice\" role=\"note\"><strong>{word}</strong> {}</p>\n\n",
        literal(text)
    )
}

fn has_title(page: &Document, title: &str) -> bool {
    let headings = page.headings();
    headings.iter().any(|heading| heading.level == 1)
        || headings.first().is_some_and(|heading| heading.plain == title)
        || !page.elements("h1").is_empty()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_page_without_a_title_gets_one() {
        let top = Top { title: "A*".into(), ..Top::default() };
        let added = |text: &str| {
            let page = Document::new("src/a.md", text);
            page.edited(&edits(&page, &top)).text().replace(text, "")
        };
        assert_eq!(added("Text\n\n## Part"), "# A&#42; {#page-title}\n\n");
        assert_eq!(["Text\n\n# B", "## A*", "<h1>B</h1>"].map(added), [""; 3]);
    }
}
