//! HTML as a tree: just enough to read the pages that mdBook writes, in which every element is closed.

/// Elements without content, which are never closed.
const VOID: [&str; 8] = ["br", "hr", "img", "input", "link", "meta", "source", "wbr"];
/// Elements whose content is not HTML.
const RAW: [&str; 2] = ["script", "style"];

#[derive(Clone, Debug, PartialEq, Eq)]
/// A part of a document.
pub enum Node {
    /// An element with its content.
    Element(Element),
    /// Source text, with its entities undecoded.
    Text(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
/// An HTML element.
pub struct Element {
    /// The name of its tag.
    pub name: String,
    /// The attributes as source text: `id="x" class="y"`.
    pub attributes: String,
    /// Its content.
    pub children: Vec<Node>,
}

impl Element {
    /// Creates an element; `attributes` are as they are written in its tag.
    pub fn new(name: &str, attributes: &str, children: Vec<Node>) -> Self {
        Self { name: name.to_owned(), attributes: attributes.to_owned(), children }
    }

    /// Returns the value of an attribute, or an empty string if it is missing.
    pub fn attribute(&self, name: &str) -> &str {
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
    pub fn has_class(&self, class: &str) -> bool {
        self.attribute("class").split_whitespace().any(|it| it == class)
    }
}

/// Reads HTML. Comments are left out.
pub fn parse(html: &str) -> Vec<Node> {
    let mut open = vec![Element::new("", "", Vec::new())];
    let mut rest = html;
    while let Some(start) = rest.find('<') {
        add(&mut open, text(&rest[..start]));
        rest = &rest[start..];
        if let Some(comment) = rest.strip_prefix("<!--") {
            rest = comment.split_once("-->").map_or("", |(_, after)| after);
            continue;
        }
        let end = end_of_tag(rest);
        let (tag, after) = (&rest[1..end], &rest[(end + 1).min(rest.len())..]);
        rest = after;
        if let Some(name) = tag.strip_prefix('/') {
            close(&mut open, name.trim());
            continue;
        }
        let (tag, is_closed) = tag.strip_suffix('/').map_or((tag, false), |tag| (tag, true));
        let (name, attributes) = tag.split_once(char::is_whitespace).unwrap_or((tag, ""));
        let mut element = Element::new(name, attributes.trim(), Vec::new());
        if is_closed || VOID.contains(&name) {
            add(&mut open, Some(Node::Element(element)));
        } else if RAW.contains(&name) {
            let (content, after) = rest.split_once(&format!("</{name}>")).unwrap_or((rest, ""));
            element.children.extend(text(content));
            add(&mut open, Some(Node::Element(element)));
            rest = after;
        } else {
            open.push(element);
        }
    }
    add(&mut open, text(rest));
    while open.len() > 1 {
        close_last(&mut open);
    }
    open.remove(0).children
}

fn text(text: &str) -> Option<Node> {
    (!text.is_empty()).then(|| Node::Text(text.to_owned()))
}

/// Returns the end of the tag at the start of `html`. A `>` within quotes does not end it.
fn end_of_tag(html: &str) -> usize {
    let mut is_quoted = false;
    let end = html.find(|c| {
        is_quoted ^= c == '"';
        c == '>' && !is_quoted
    });
    end.unwrap_or(html.len())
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
pub fn write(nodes: &[Node]) -> String {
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
pub fn text_of(nodes: &[Node]) -> String {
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
