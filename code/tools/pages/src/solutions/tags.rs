//! The HTML in a page of Markdown, read as mdBook reads it: pulldown-cmark decides what is HTML, and a tokenizer reads
//! each block of it. So a tag in code, in a script or in the value of an attribute is no tag.

use std::collections::BTreeMap;
use std::ops::Range;

use html5gum::{DefaultEmitter, Tokenizer};
use notes::page::parser;
use pulldown_cmark::{Event, Tag, TagEnd};

/// A piece of HTML markup. Names are in lower case.
#[derive(Debug)]
pub(crate) enum Token {
    Start { name: String, attributes: BTreeMap<String, String> },
    End { name: String },
    Comment(String),
}

/// Returns the tags and comments of a page, each with its bytes.
pub(crate) fn in_markdown(text: &str) -> Vec<(Token, Range<usize>)> {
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
                tokens.extend(in_html(&block).into_iter().map(|(token, at)| (token, moved(at))));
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
pub(super) fn in_html(html: &str) -> Vec<(Token, Range<usize>)> {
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
