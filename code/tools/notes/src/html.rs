//! The tags, comments and text of HTML.

use std::collections::BTreeMap;
use std::ops::Range;

use html5gum::{DefaultEmitter, Tokenizer};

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
    /// Returns whether this is the opening tag of an element with this name.
    pub fn opens(&self, element: &str) -> bool {
        matches!(self, Self::Start { name, .. } if name == element)
    }

    /// Returns whether this is the closing tag of an element with this name.
    pub fn closes(&self, element: &str) -> bool {
        matches!(self, Self::End { name } if name == element)
    }

    /// Returns the value of an attribute.
    pub fn attribute(&self, name: &str) -> Option<&str> {
        let Self::Start { attributes, .. } = self else { return None };
        attributes.get(name).map(String::as_str)
    }

    /// Returns the values of those of the named attributes that this tag has.
    pub fn values(&self, names: &[&str]) -> Vec<String> {
        names.iter().filter_map(|name| self.attribute(name)).map(str::to_owned).collect()
    }

    /// Returns whether this tag has a class, in any case.
    pub fn has_class(&self, class: &str) -> bool {
        let mut classes = self.attribute("class").unwrap_or_default().split_whitespace();
        classes.any(|own| own.eq_ignore_ascii_case(class))
    }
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

/// Returns a text as HTML, for the content of an element or the value of an attribute.
pub fn escaped(text: &str) -> String {
    let mut html = String::new();
    // Writing to a string cannot fail.
    let _ = pulldown_cmark_escape::escape_html(&mut html, text);
    html
}

/// Returns the text that a reader sees of some HTML, with a space for each tag and comment.
pub fn text(html: &str) -> String {
    let mut emitter = DefaultEmitter::<usize>::new_with_span();
    emitter.naively_switch_states(true);
    let (mut text, mut is_shown) = (String::new(), true);
    for token in Tokenizer::new_with_emitter(html, emitter).flatten() {
        match token {
            html5gum::Token::String(piece) if is_shown => text += &String::from_utf8_lossy(&piece),
            html5gum::Token::String(_) | html5gum::Token::Error(_) => {}
            // The next tag after these is always their end.
            html5gum::Token::StartTag(tag) if matches!(&tag.name[..], b"script" | b"style") => {
                is_shown = false;
            }
            _ => {
                is_shown = true;
                text.push(' ');
            }
        }
    }
    text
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
    fn text_has_its_entities_decoded_and_lacks_scripts() {
        let html = "<p>a&nbsp;&rarr;&#x27;</p><script>'<b>no'</script>&amp;lt;<!-- no -->";
        assert_eq!(text(html), " a\u{a0}→'  &lt; ");
        assert_eq!(text(&escaped("<a href=\"b\"> & 'c'")), "<a href=\"b\"> & 'c'");
    }

    #[test]
    fn text_comments_and_scripts_have_no_attributes() {
        let html = "a id=\"a\" <!-- <p id=\"b\"> --><script>'<p id=\"c\">'</script><p id=\"d\">";
        assert_eq!(attributes(html, &["id"]), ["d"]);
    }
}
