//! `<!-- HTML comments -->`, which mdBook would publish in a page's source.
//!
//! A comment is emptied rather than removed, because it may end a list or begin a block of HTML.

use pulldown_cmark::{Event, Tag, TagEnd};

use crate::document::{Document, Edits};

const OPEN: &str = "<!--";
const CLOSE: &str = "-->";

/// The comments that tools read. `toc` is for the preprocessor mdbook-toc.
const MARKERS: [&str; 2] = ["end", "toc"];
/// The starts of such comments that go on with one word.
const WITH_A_NAME: [&str; 5] =
    ["generated:", "measured:", "written by cargo book bless, checksum", "ANCHOR:", "ANCHOR_END:"];
/// The start of the comment whose words the table of chapters shows.
const TOPICS: &str = "topics of the chapter:";

/// Returns a page whose HTML comments have no words. Every line keeps its number.
pub fn without_html_comments(page: &Document) -> Document {
    if !page.text().contains(OPEN) {
        return page.clone();
    }
    let mut edits = Edits::default();
    for (words, bytes) in page.comments() {
        // To a browser, `<?xml …?>` is a comment too.
        let Some(rest) = page.text()[bytes.clone()].strip_prefix(OPEN) else { continue };
        if !is_marker(words.trim()) {
            let inner = rest.strip_suffix(CLOSE).unwrap_or(rest);
            let start = bytes.start + OPEN.len();
            edits.replace(start..start + inner.len(), emptied(inner));
        }
    }
    page.edited(&edits)
}

fn is_marker(words: &str) -> bool {
    let mut names = WITH_A_NAME.iter().filter_map(|start| words.strip_prefix(start));
    MARKERS.contains(&words)
        || names.any(|name| name.split_whitespace().count() == 1)
        || words.starts_with(TOPICS) && !words.contains('\n')
}

/// Keeps what Markdown looks at in the later lines: their margins, and whether they are blank.
fn emptied(comment: &str) -> String {
    let mut emptied = String::from(" ");
    for line in comment.split('\n').skip(1) {
        let words = line.trim_start_matches([' ', '\t', '>']);
        let filler = if words.trim().is_empty() { "" } else { ". " };
        emptied.extend(["\n", &line[..line.len() - words.len()], filler]);
    }
    emptied
}

/// Returns the offset of the first comment that has no end, or that an empty line cuts in two. Markdown
/// would show its words, or hide the rest of the page.
pub fn broken_html_comment(page: &Document) -> Option<usize> {
    let text = page.text();
    if !text.contains(OPEN) {
        return None;
    }
    let unclosed = page.comments().filter(|(_, bytes)| !text[..bytes.end].ends_with('>'));
    let mut starts: Vec<_> = unclosed.map(|(_, bytes)| bytes.start).collect();
    let mut is_code = false;
    for (event, bytes) in page.events() {
        match event {
            Event::Start(Tag::CodeBlock(_)) | Event::End(TagEnd::CodeBlock) => is_code = !is_code,
            Event::Text(_) if !is_code => {
                let signs = text[bytes.clone()].match_indices('<').map(|(at, _)| bytes.start + at);
                starts.extend(signs.filter(|at| !text[..*at].ends_with('\\')));
            }
            _ => {}
        }
    }
    starts.into_iter().filter(|at| text[*at..].starts_with(OPEN)).min()
}

#[cfg(test)]
mod tests {
    use pulldown_cmark::html::push_html;

    use super::*;
    use crate::document::parser;
    use crate::stock::shuffled;

    /// Returns the HTML of a page without its comments.
    fn rendered(text: &str) -> String {
        let mut html = String::new();
        push_html(&mut html, parser(text));
        let after_comment = |part: &str| part.split_once(CLOSE).map_or(part, |it| it.1).to_owned();
        html.split(OPEN).map(after_comment).collect()
    }

    #[test]
    fn comments_lose_their_words_and_the_page_keeps_its_lines_and_its_shape() {
        let pieces = [
            "<!-- secret -->\n",
            "a <!-- secret\nsecret --> b\n",
            "\n<!--\nsecret\n\n# secret\n-->\n",
            "\n> a <!-- secret\n> secret -->\n",
            "\n- a\n  <!-- secret\n\n  secret --> b\n",
            "\n<div><!--secret--></div>\n\n",
            "<!-- generated: by a secret tool -->\n",
            "\n`<!-- code -->`\n",
            "\n```\n<!-- code -->\n```\n",
            "\n| a <!-- secret --> | b |\n| - | - |\n\n",
            "\n",
        ];
        for seed in 0..500 {
            let text = shuffled(&pieces, 5, seed);
            for text in [text.replace('\n', "\r\n"), text] {
                let page = Document::of(&text);
                let emptied = without_html_comments(&page).text().to_owned();
                assert!(
                    !emptied.contains("secret") && broken_html_comment(&page).is_none(),
                    "{text}"
                );
                assert_eq!(emptied.lines().count(), text.lines().count(), "{text}");
                assert_eq!(rendered(&emptied), rendered(&text), "{text}");
            }
        }
    }

    #[test]
    fn the_markers_of_tools_stay() {
        let text = "<!-- generated: glossary -->\n<!-- end -->\n<!-- ANCHOR: a -->\n<!--toc-->\n";
        assert_eq!(without_html_comments(&Document::of(text)).text(), text);
    }

    #[test]
    fn a_comment_that_markdown_would_show_is_found() {
        let broken = |text| broken_html_comment(&Document::of(text));
        assert_eq!(broken("a <!-- b\n\nc -->"), Some(2));
        assert_eq!(broken("<div>\n<!-- b\n\nc -->\n</div>"), Some(6));
        assert_eq!(["a <!-- b", "a\n<!-- b\n\nc"].map(broken), [Some(2); 2]);
        assert_eq!(["\\<!-- a\n\nb -->", "`<!--` and -->"].map(broken), [None; 2]);
    }
}
