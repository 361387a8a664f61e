//! HTML as a tree, for the pages that mdBook writes, in which every element is closed.
//!
//! Texts and attributes stay as they are in the source, so that writing a tree changes only what was edited. A card whose
//! HTML changed would count as new, and Anki would replace its learner's edits.

use html5gum::emitters::callback::{CallbackEmitter, CallbackEvent};
use html5gum::{Span, Tokenizer};

/// Elements without content, which are never closed.
const VOID: [&str; 8] = ["br", "hr", "img", "input", "link", "meta", "source", "wbr"];

#[derive(Clone, Debug, PartialEq, Eq)]
/// A part of a document.
pub(crate) enum Node {
    /// An element with its content.
    Element(Element),
    /// Source text, with its entities undecoded.
    Text(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
/// An HTML element.
pub(crate) struct Element {
    /// The name of its tag.
    pub name: String,
    /// The attributes as source text: `id="x" class="y"`.
    pub attributes: String,
    /// Its content.
    pub children: Vec<Node>,
}

impl Element {
    /// Creates an element; `attributes` are as they are written in its tag.
    pub(crate) fn new(name: &str, attributes: &str, children: Vec<Node>) -> Self {
        Self { name: name.to_owned(), attributes: attributes.to_owned(), children }
    }

    /// Returns the value of an attribute, or an empty string if it is missing.
    pub(crate) fn attribute(&self, name: &str) -> &str {
        let mut rest = self.attributes.as_str();
        while let Some((before, after)) = rest.split_once("=\"") {
            let (value, next) = after.split_once('"').unwrap_or((after, ""));
            if before.split_whitespace().last() == Some(name) {
                return value;
            }
            rest = next;
        }
        ""
    }

    /// Returns whether the element has this class.
    pub(crate) fn has_class(&self, class: &str) -> bool {
        self.attribute("class").split_whitespace().any(|it| it == class)
    }
}

/// Reads HTML. Comments and the document type are left out.
pub(crate) fn parse(html: &str) -> Vec<Node> {
    let mut open = vec![Element::new("", "", Vec::new())];
    let mut read = 0;
    for (markup, span) in markup(html) {
        add(&mut open, text(&html[read..span.start]));
        read = span.end;
        let inside = html[span.start..span.end].trim_start_matches(['<', '/']);
        let inside = inside.strip_suffix('>').unwrap_or(inside);
        match markup {
            Markup::Start { is_closed } => {
                let inside = if is_closed { &inside[..inside.len() - 1] } else { inside };
                let (name, attributes) =
                    inside.split_once(char::is_whitespace).unwrap_or((inside, ""));
                open.push(Element::new(name, attributes.trim(), Vec::new()));
                if is_closed || VOID.contains(&name) {
                    close_last(&mut open);
                }
            }
            Markup::End => close(&mut open, inside.trim()),
            Markup::Other => {}
        }
    }
    add(&mut open, text(&html[read..]));
    while open.len() > 1 {
        close_last(&mut open);
    }
    open.remove(0).children
}

/// A part of HTML that is not text.
enum Markup {
    Start { is_closed: bool },
    End,
    Other,
}

/// Returns the tags and comments, each with its place in the source.
fn markup(html: &str) -> impl Iterator<Item = (Markup, Span)> {
    let mut start = 0;
    let mut emitter =
        CallbackEmitter::new(move |event: CallbackEvent<'_>, span: Span| match event {
            CallbackEvent::OpenStartTag { .. } => {
                start = span.start;
                None
            }
            CallbackEvent::CloseStartTag { self_closing } => {
                Some((Markup::Start { is_closed: self_closing }, Span { start, end: span.end }))
            }
            CallbackEvent::EndTag { .. } => Some((Markup::End, span)),
            CallbackEvent::Comment { .. } | CallbackEvent::Doctype { .. } => {
                Some((Markup::Other, span))
            }
            _ => None,
        });
    // The content of a script or a style sheet is text.
    emitter.naively_switch_states(true);
    Tokenizer::new_with_emitter(html, emitter).flatten()
}

fn text(text: &str) -> Option<Node> {
    (!text.is_empty()).then(|| Node::Text(text.to_owned()))
}

fn add(open: &mut [Element], node: Option<Node>) {
    if let Some(parent) = open.last_mut() {
        parent.children.extend(node);
    }
}

/// Closes the innermost element of this name, and all within it. A name that is not open closes nothing.
fn close(open: &mut Vec<Element>, name: &str) {
    if let Some(at) = open.iter().skip(1).rposition(|element| element.name == name) {
        while open.len() > at + 1 {
            close_last(open);
        }
    }
}

fn close_last(open: &mut Vec<Element>) {
    let last = open.pop().map(Node::Element);
    add(open, last);
}

/// Writes nodes as HTML.
pub(crate) fn write(nodes: &[Node]) -> String {
    let mut html = String::new();
    nodes.iter().for_each(|node| write_node(node, &mut html));
    html
}

fn write_node(node: &Node, html: &mut String) {
    let element = match node {
        Node::Text(text) => return html.push_str(text),
        Node::Element(element) => element,
    };
    let Element { name, attributes, children } = element;
    let space = if attributes.is_empty() { "" } else { " " };
    html.extend(["<", name, space, attributes, ">"]);
    if !VOID.contains(&name.as_str()) {
        children.iter().for_each(|child| write_node(child, html));
        html.extend(["</", name, ">"]);
    }
}

/// Returns the text of nodes, without any elements.
pub(crate) fn text_of(nodes: &[Node]) -> String {
    let texts = nodes.iter().map(|node| match node {
        Node::Text(text) => text.clone(),
        Node::Element(element) => text_of(&element.children),
    });
    texts.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_read_is_written_again() {
        let html = "<h1 id=\"a\">A &amp; B</h1><p title=\"x > y\">one<br>two <b>three</b></p>\
                    <script>if (a < b) {}</script>end";
        assert_eq!(write(&parse(html)), html);
        let svg = parse("<svg><path d=\"M0 0\" /><path d=\"M1 1\"/></svg><!-- <p> -->");
        assert_eq!(write(&svg), "<svg><path d=\"M0 0\"></path><path d=\"M1 1\"></path></svg>");
    }

    #[test]
    fn a_bracket_that_begins_or_ends_no_tag_is_kept() {
        for html in ["<p>1 < 2 <b>é</b></p>", "<p title='a > \"b'>c</p>", "<a href=x/>y</a>"] {
            assert_eq!(write(&parse(html)), html);
        }
    }

    #[test]
    fn any_mixture_of_markup_is_read() {
        let pieces: Vec<_> =
            "<|>|/|</|<p|<script|<!--|-->|<!|<?|\"|=| |\r\n|é|&|&amp;|\0".split('|').collect();
        for number in (0..pieces.len().pow(4)).step_by(23) {
            let piece = |place| pieces[number / pieces.len().pow(place) % pieces.len()];
            let html: String = (0..4).map(piece).collect();
            assert!(text_of(&parse(&html)).len() <= html.len(), "{html:?}");
        }
    }

    #[test]
    fn elements_that_are_not_closed_end_with_their_parent() {
        assert_eq!(write(&parse("<ul><li>a</ul></p>b<i>c")), "<ul><li>a</li></ul>b<i>c</i>");
    }

    #[test]
    fn attributes_are_found_by_their_whole_name() {
        let nodes = parse("<a hidden data-id=\"no\" id=\"yes\" class=\"run wide\">b<i>c</i></a>");
        let Node::Element(link) = &nodes[0] else { panic!("no element") };
        assert_eq!((link.attribute("id"), link.attribute("href")), ("yes", ""));
        assert!(link.has_class("wide") && !link.has_class("ru"));
        assert_eq!(text_of(&nodes), "bc");
    }
}
