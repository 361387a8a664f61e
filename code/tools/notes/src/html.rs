//! The HTML in a page of Markdown, read as mdBook reads it: pulldown-cmark decides what is HTML, and a tokenizer reads
//! each block of it. So a tag in code, in a script or in the value of an attribute is no tag.

use std::collections::BTreeMap;
use std::ops::Range;

use html5gum::{DefaultEmitter, Tokenizer};
use pulldown_cmark::{Event, Tag, TagEnd};

use crate::page::parser;

/// A piece of HTML markup. Names are in lower case.
#[derive(Debug)]
pub enum Token {
    /// An opening tag.
    Start {
        /// The name of the element.
        name: String,
        /// The values by name, with their character references decoded.
        attributes: BTreeMap<String, String>,
    },
    /// A closing tag.
    End {
        /// The name of the element.
        name: String,
    },
    /// The text of a comment.
    Comment(String),
}

impl Token {
    /// Returns the values of those of the named attributes that this tag has.
    pub(crate) fn values(&self, names: &[&str]) -> Vec<String> {
        let Self::Start { attributes, .. } = self else { return Vec::new() };
        names.iter().filter_map(|name| attributes.get(*name).cloned()).collect()
    }
}

/// Returns the tags and comments of a page, each with its bytes.
pub fn in_markdown(text: &str) -> Vec<(Token, Range<usize>)> {
    read_with(text, in_html)
}

/// Like [`in_markdown`], but without the tags of drawings, which are most of a lesson's HTML.
pub fn around_drawings(text: &str) -> Vec<(Token, Range<usize>)> {
    read_with(text, |html| {
        let (mut tokens, mut start) = (Vec::new(), 0);
        for part in html.split_inclusive("</svg>") {
            let drawing = part.find("<svg ").filter(|_| part.ends_with("</svg>"));
            let outside = in_html(&part[..drawing.unwrap_or(part.len())]).into_iter();
            tokens.extend(outside.map(|(token, at)| (token, start + at.start..start + at.end)));
            start += part.len();
        }
        tokens
    })
}

/// The tags and comments of a text, each with its bytes.
type Tokens = Vec<(Token, Range<usize>)>;

fn read_with(text: &str, in_block: fn(&str) -> Tokens) -> Tokens {
    let mut tokens = Vec::new();
    // The marks of quotations and lists become blanks in `block`, so that its offsets are those of the page.
    let (mut block, mut start) = (String::new(), 0);
    for (event, range) in parser(text).into_offset_iter() {
        match event {
            Event::Start(Tag::HtmlBlock) => (block, start) = (String::new(), range.start),
            Event::Html(_) => {
                block += &" ".repeat(range.start.saturating_sub(start + block.len()));
                block += &text[range];
            }
            Event::End(TagEnd::HtmlBlock) => {
                let moved = |at: Range<usize>| start + at.start..start + at.end;
                tokens.extend(in_block(&block).into_iter().map(|(token, at)| (token, moved(at))));
            }
            // This event is one tag or one comment.
            Event::InlineHtml(html) => {
                tokens.extend(in_html(&html).into_iter().map(|(token, _)| (token, range.clone())));
            }
            _ => {}
        }
    }
    tokens
}

/// Returns the tags and comments of HTML, each with its bytes.
pub fn in_html(html: &str) -> Vec<(Token, Range<usize>)> {
    let mut emitter = DefaultEmitter::<usize>::new_with_span();
    emitter.naively_switch_states(true);
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    let token = |token| match token {
        html5gum::Token::StartTag(tag) => {
            let attributes = tag.attributes.iter().map(|(name, value)| (text(name), text(value)));
            let start = Token::Start { name: text(&tag.name), attributes: attributes.collect() };
            Some((start, tag.span.start..tag.span.end))
        }
        html5gum::Token::EndTag(tag) => {
            Some((Token::End { name: text(&tag.name) }, tag.span.start..tag.span.end))
        }
        html5gum::Token::Comment(comment) => {
            Some((Token::Comment(text(&comment)), comment.span.start..comment.span.end))
        }
        _ => None,
    };
    Tokenizer::new_with_emitter(html, emitter).flatten().filter_map(token).collect()
}

/// Returns the values of the named attributes: tag by tag, and within a tag in the order of `names`.
pub fn attributes(html: &str, names: &[&str]) -> Vec<String> {
    in_html(html).iter().flat_map(|(token, _)| token.values(names)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn attributes_are_found_by_name_however_they_are_quoted() {
        let html = "<a class=\"x\" HREF='y.md?a&amp;b'><img\nsrc=z.png data-src=\"no\">";
        assert_eq!(attributes(html, &["href", "src"]), ["y.md?a&b", "z.png"]);
        assert_eq!(attributes("<svg height=\"1\" width=\"2\">", &["width", "height"]), ["2", "1"]);
    }

    #[test]
    fn only_the_tags_of_drawings_are_left_out() {
        let text = "> <p>\n> <svg a=1>\n> <g></g></svg><b>\n\n<div><svg b=2></svg></div>\n";
        let tags = Vec::from_iter(around_drawings(text).into_iter().map(|(_, at)| &text[at]));
        assert_eq!(tags, ["<p>", "<b>", "<div>", "</div>"]);
    }

    #[test]
    fn text_comments_and_scripts_have_no_attributes() {
        let html = "a id=\"a\" <!-- <p id=\"b\"> --><script>'<p id=\"c\">'</script><p id=\"d\">";
        assert_eq!(attributes(html, &["id"]), ["d"]);
    }
}
