//! The test of a page, which `mdbook test` runs and readers see as one line.

use notes::html::{self, Token};

/// The tag with which a test begins.
pub const OPENING: &str = "<div class=\"page-test\">";

const LINE: &str = "`mdbook test` checks the code on this page in simulated runs.";

/// Replaces the contents of each test with one line. A test that is never closed stays on the page.
pub(crate) fn as_one_line(content: &str) -> String {
    if !content.contains(OPENING) {
        return content.to_owned();
    }
    let (mut shown, mut copied, mut opened) = (String::new(), 0, None);
    for (token, range) in html::around_drawings(content) {
        if content[range.clone()] == *OPENING {
            opened = Some(range.end);
        } else if matches!(&token, Token::End { name } if name == "div")
            && let Some(start) = opened.take()
        {
            shown.extend([&content[copied..start], "\n\n", LINE, "\n\n"]);
            copied = range.start;
        }
    }
    shown + &content[copied..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn readers_see_one_line_and_no_code() {
        let page = format!("Before\n\n{OPENING}\n\n```rust\n// </div>\n```\n\n</div>\n\nAfter\n");
        assert_eq!(
            as_one_line(&page),
            format!("Before\n\n{OPENING}\n\n{LINE}\n\n</div>\n\nAfter\n")
        );
    }

    #[test]
    fn a_test_that_is_quoted_or_never_closed_stays() {
        let quoted = format!("````markdown\n{OPENING}\n\n```rust\n```\n\n</div>\n````\n");
        for page in [quoted, format!("{OPENING}\n\nMy notes\n")] {
            assert_eq!(as_one_line(&page), page);
        }
    }
}
