//! Turns links to private pages, and the course's links to pages that an owner has dropped from SUMMARY.md, into plain text.

use notes::document::{Document, Edits};
use pulldown_cmark::{Event, Tag, TagEnd};

use crate::read::Vault;

/// Works on a finished page, because other steps make links, too.
pub(super) fn edits(page: &Document, vault: &Vault<'_>) -> Edits {
    let mut edits = Edits::default();
    let is_dropped = |target: &str| vault.is_dropped(page.below_src(), target);
    for (index, (event, bytes)) in page.events().iter().enumerate() {
        if let Event::Start(Tag::Link { dest_url, .. }) = event
            && is_dropped(dest_url)
        {
            edits.replace(bytes.clone(), &page.text()[page.contents(index, TagEnd::Link).0]);
        }
    }
    for link in
        page.elements("a").into_iter().filter(|it| it.tag.attribute("href").is_some_and(is_dropped))
    {
        // A card of the front page's gallery is of no use without its lab.
        if let Some(card) = link.outer().filter(|it| page.text()[it.clone()].contains("<svg")) {
            edits.replace(card, "<!-- dropped -->");
            continue;
        }
        edits.replace(link.open, "<span>");
        link.close.into_iter().for_each(|close| edits.replace(close, "</span>"));
    }
    edits
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;

    use super::*;

    #[test]
    fn only_the_course_s_links_to_its_dropped_pages_become_text() {
        let fixture = Fixture::new(&[("src/write.md", "")]);
        let text = "[*a*](../review.md#x), <a href=\"../python/raft.html\">b</a>, [c](../write.md), [d](typo.md)";
        let shown = |name| {
            let page = Document::new(name, text);
            page.edited(&edits(&page, &Vault::new(fixture.project()))).text().to_owned()
        };
        assert_eq!(shown("src/zoo/logs.md"), "*a*, <span>b</span>, [c](../write.md), [d](typo.md)");
        assert_eq!(shown("src/zoo/mine.md"), text);
    }
}
