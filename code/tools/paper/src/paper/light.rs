//! A page as it is on paper: without scripts, buttons, folded remarks and the runs in words. Folded code may be printed
//! in its place. Hints, solutions and answers are collected for an appendix.

use super::optional::{mark, mark_of};
use super::{find, shapes};
use crate::tree::{Element, Node, text_of};

/// The kind of a folded part that is printed in the chapter's appendix.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Hint,
    Solution,
    Answer,
}

/// The treatment of folds with code. A chapter's PDF prints them, but the page for the whole notebook must stay light.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum FoldedCode {
    #[default]
    Printed,
    Named,
}

/// An entry of the appendix.
#[derive(Debug)]
pub(super) struct Note {
    pub(super) kind: Kind,
    /// The title of its section: `4.1 Logical time`.
    pub(super) section: String,
    /// The exercise, or the question with its number.
    pub(super) title: Vec<Node>,
    pub(super) id: String,
    pub(super) body: Vec<Node>,
    /// The [mark](mark_of) of its fold.
    pub(super) mark: String,
}

/// A converter that simplifies pages for paper, in order, and collects their notes.
#[derive(Default)]
pub(super) struct PrintFilter {
    pub(super) notes: Vec<Note>,
    code: FoldedCode,
    /// The number of notes in all chapters so far, which keeps their ids unique.
    count: usize,
    section: String,
    heading: Vec<Node>,
    questions: usize,
}

impl PrintFilter {
    pub(super) fn new(code: FoldedCode) -> Self {
        Self { code, ..Self::default() }
    }

    pub(super) fn apply(&mut self, nodes: Vec<Node>) -> Vec<Node> {
        let nodes = without_toys(without_headings_of_toys(nodes)).into_iter();
        without_empty_headings(nodes.flat_map(|node| self.apply_to_node(node)).collect())
    }

    fn apply_to_node(&mut self, node: Node) -> Vec<Node> {
        let mut element = match node {
            Node::Element(element) => element,
            text @ Node::Text(_) => return vec![text],
        };
        if is_for_the_screen(&element) {
            return Vec::new();
        }
        match element.name.as_str() {
            "details" => return self.unfold_with_mark(element),
            // A heading links to itself.
            "a" if element.has_class("header") => return self.apply(element.children),
            "figure" => element.children.retain(|child| !is(child, "details")),
            // Paper has no tooltips.
            "g" | "text" => element.children.retain(|child| !is(child, "title")),
            // A short program is hard to read if it is split across two sheets.
            "pre" if text_of(&element.children).lines().count() <= 16 => {
                let attributes = format!("{} data-short=\"\"", element.attributes);
                element.attributes = attributes.trim_start().to_owned();
            }
            "img" => element.attributes = element.attributes.replace("loading=\"lazy\"", ""),
            _ => {}
        }
        element.children = self.apply(element.children);
        match element.name.as_str() {
            "svg" => element.children = shapes::joined(element.children),
            "h1" => {
                self.section = text_of(&element.children);
                self.questions = 0;
            }
            "h2" | "h3" => {
                // The appendix repeats the heading, but must not repeat the anchor of an owner's exercise.
                let is_anchor = |node: &Node| matches!(node, Node::Element(it) if !it.attribute("id").is_empty());
                self.heading =
                    element.children.iter().filter(|it| !is_anchor(it)).cloned().collect();
            }
            _ => {}
        }
        vec![Node::Element(element)]
    }

    /// Unfolds a part, and passes its mark on to its replacement and its notes.
    fn unfold_with_mark(&mut self, details: Element) -> Vec<Node> {
        let (value, known) = (mark_of(&details).to_owned(), self.notes.len());
        let mut nodes = self.unfold(details);
        mark(&mut nodes, &value);
        for note in self.notes[known..].iter_mut().filter(|it| it.mark.is_empty()) {
            note.mark.clone_from(&value);
        }
        nodes
    }

    /// Returns the printed replacement for a folded part.
    fn unfold(&mut self, mut details: Element) -> Vec<Node> {
        let summary = details.children.iter().position(|child| is(child, "summary"));
        let summary = match summary.map(|at| details.children.remove(at)) {
            Some(Node::Element(summary)) => self.apply(summary.children),
            _ => Vec::new(),
        };
        let kinds = [
            ("check", Kind::Answer),
            ("solution", Kind::Solution),
            ("answer", Kind::Answer),
            ("hint", Kind::Hint),
        ];
        let kind = match kinds.into_iter().find(|(class, _)| details.has_class(class)) {
            Some((_, kind)) => kind,
            // The legend is printed in full, because the reader of a single chapter needs all signs.
            None if explains_signs(&details.children) => return self.apply(details.children),
            None if self.code == FoldedCode::Printed
                && find(&details.children, &is_listing).is_some() =>
            {
                let title = element("p", "unfolded", summary);
                return [title].into_iter().chain(self.apply(details.children)).collect();
            }
            None => return vec![in_the_notebook(summary)],
        };
        if details.has_class("check") {
            return self.question(summary, details.children);
        }
        let name = text_of(&summary);
        let mut title = self.heading.clone();
        // An exercise may have a second part to unfold, such as an extended solution.
        if !["Hint", "Solution", "Answer"].contains(&name.as_str()) {
            title.push(text(&format!(": {name}")));
        }
        let id = self.note(kind, title, details.children);
        let link = Element::new("a", &page_of(&id), vec![text("in the appendix")]);
        vec![element("span", "turn", vec![text(&format!("{name}: ")), Node::Element(link)])]
    }

    /// Numbers a question and moves its answer to the appendix. A section's first question says where the answers are.
    fn question(&mut self, question: Vec<Node>, answer: Vec<Node>) -> Vec<Node> {
        self.questions += 1;
        let mut numbered = vec![text(&format!("{}. ", self.questions))];
        numbered.extend(question);
        let id = self.note(Kind::Answer, numbered.clone(), answer);
        let mut nodes = Vec::new();
        if self.questions == 1 {
            let link = Element::new("a", &page_of(&id), vec![text("in the appendix")]);
            nodes.push(element("p", "turn", vec![text("Answers: "), Node::Element(link)]));
        }
        nodes.push(element("p", "question", numbered));
        nodes
    }

    fn note(&mut self, kind: Kind, title: Vec<Node>, body: Vec<Node>) -> String {
        self.count += 1;
        let id = format!("note-{}", self.count);
        let section = self.section.clone();
        let body = self.apply(body);
        self.notes.push(Note { kind, section, title, id: id.clone(), body, mark: String::new() });
        id
    }
}

/// Returns the attributes of a link that gets the page's number as its text, once that is known.
pub(super) fn page_of(id: &str) -> String {
    format!("class=\"page\" href=\"#{id}\"")
}

pub(super) fn text(text: &str) -> Node {
    Node::Text(text.to_owned())
}

pub(super) fn element(name: &str, class: &str, children: Vec<Node>) -> Node {
    Node::Element(Element::new(name, &format!("class=\"{class}\""), children))
}

/// Returns whether a node is an element of this name.
pub(super) fn is(node: &Node, name: &str) -> bool {
    matches!(node, Node::Element(element) if element.name == name)
}

/// Returns whether these nodes have a table of the signs in the pictures, as only the legend in `reading.md` does.
pub(super) fn explains_signs(nodes: &[Node]) -> bool {
    let is_sign = |node: &Node| matches!(node, Node::Element(it) if it.has_class("run-svg"));
    let has_sign =
        |cell: &Node| matches!(cell, Node::Element(it) if it.children.iter().any(is_sign));
    // A long picture is printed as a table, too, but with only one column.
    let explains = |row: &Element| {
        let mut cells = row.children.iter().filter(|node| is(node, "td"));
        cells.next().is_some_and(has_sign) && cells.next().is_some()
    };
    find(nodes, &explains).is_some()
}

/// Returns whether an element is Rust code for reading, as opposed to a snippet to run.
fn is_listing(element: &Element) -> bool {
    element.has_class("language-rust") && element.has_class("ignore")
}

/// Names a folded part, which readers find in the notebook on their screen.
fn in_the_notebook(summary: Vec<Node>) -> Node {
    let mut children = vec![text("Not printed: ")];
    children.extend(summary);
    element("p", "folded", children)
}

/// Leaves out each heading right above an invitation to play, unless a program follows below it.
fn without_headings_of_toys(nodes: Vec<Node>) -> Vec<Node> {
    let is_of_toy = |(at, node): (usize, &Node)| {
        let below = nodes[at + 1..].iter().take_while(|node| rank(node).is_none());
        let mut below = below.filter(|node| !is_blank(node));
        let invites = |node: &Node| matches!(node, Node::Element(it) if it.has_class("screen"));
        rank(node).is_some() && below.next().is_some_and(invites) && !below.any(|it| is(it, "pre"))
    };
    let of_toys: Vec<_> = nodes.iter().enumerate().map(is_of_toy).collect();
    let kept = nodes.into_iter().zip(of_toys).filter(|(_, is_of_toy)| !is_of_toy);
    kept.map(|(node, _)| node).collect()
}

/// Removes each invitation to play on screen, and the live picture right after it.
fn without_toys(nodes: Vec<Node>) -> Vec<Node> {
    let has = |node: &Node, class| matches!(node, Node::Element(it) if it.has_class(class));
    let mut is_invited = false;
    let is_left = |node: &Node| {
        let is_toy = has(node, "screen") || (is_invited && has(node, "lab"));
        is_invited = has(node, "screen") || (is_invited && is_blank(node));
        !is_toy
    };
    nodes.into_iter().filter(is_left).collect()
}

/// Leaves out headings below which nothing is left.
fn without_empty_headings(nodes: Vec<Node>) -> Vec<Node> {
    let mut left: Vec<Node> = Vec::new();
    // Iterates backwards, because the node after a heading decides whether the heading stays.
    for node in nodes.into_iter().rev() {
        let next = left.iter().rev().find(|node| !is_blank(node));
        let is_empty = match (rank(&node), next) {
            (Some(own), Some(next)) => rank(next).is_some_and(|next| next <= own),
            _ => false,
        };
        if !is_empty {
            left.push(node);
        }
    }
    left.reverse();
    left
}

/// Returns the rank of a heading, from 0 for the title of a page.
pub(super) fn rank(node: &Node) -> Option<usize> {
    ["h1", "h2", "h3", "h4"].into_iter().position(|name| is(node, name))
}

fn is_blank(node: &Node) -> bool {
    matches!(node, Node::Text(text) if text.trim().is_empty())
}

/// Returns whether an element is of no use on paper.
fn is_for_the_screen(element: &Element) -> bool {
    // Marks beside the code (`why`) are the only lists with that style.
    let is_mark = element.name == "ul" && element.children.iter().any(is_mark);
    let classes = ["moved", "riddles", "boring", "other-ways"];
    is_mark
        || ["script", "style", "template", "button", "desc"].contains(&element.name.as_str())
        || classes.iter().any(|class| element.has_class(class))
}

fn is_mark(node: &Node) -> bool {
    matches!(node, Node::Element(item) if item.attribute("style").starts_with("--line"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tree::{parse, write};

    fn light(html: &str) -> (String, Vec<Note>) {
        let mut filter = PrintFilter::default();
        let nodes = filter.apply(parse(html));
        (write(&nodes), filter.notes)
    }

    #[test]
    fn solutions_and_answers_move_to_the_appendix() {
        let (page, notes) = light(
            "<h1>1.1 One</h1><h3>Exercise 7</h3>\
             <details class=\"solution\"><summary>Solution</summary>Because.</details>\
             <details class=\"solution\"><summary>The output</summary>7</details>\
             <details class=\"check\"><summary>Why?</summary>So.</details>\
             <details class=\"check\"><summary>How?</summary>Thus.</details>\
             <h2>Try it</h2><details class=\"hint answer\"><summary>Answer</summary>No.</details>",
        );
        assert!(!page.contains("Because") && !page.contains("Thus"), "{page}");
        assert!(page.contains("<p class=\"question\">2. How?</p>"), "{page}");
        assert_eq!(page.matches("Answers: ").count(), 1);
        let found: Vec<_> =
            notes.iter().map(|n| (n.kind, text_of(&n.title), text_of(&n.body))).collect();
        let expected = [
            (Kind::Solution, "Exercise 7", "Because."),
            (Kind::Solution, "Exercise 7: The output", "7"),
            (Kind::Answer, "1. Why?", "So."),
            (Kind::Answer, "2. How?", "Thus."),
            (Kind::Answer, "Try it", "No."),
        ];
        assert_eq!(found, expected.map(|(kind, title, body)| (kind, title.into(), body.into())));
        assert!(notes.iter().all(|note| note.section == "1.1 One"));
    }

    #[test]
    fn folded_code_is_printed_in_its_place_unless_it_is_a_solution() {
        let code = "<code class=\"language-rust ignore\">f()</code>";
        let (page, notes) = light(&format!(
            "<p>a</p><details><summary>The code</summary>{code}</details><p>b</p>\
             <details open=\"\" class=\"wide solution\"><summary>Solution</summary>{code}</details>"
        ));
        let expected = format!("<p>a</p><p class=\"unfolded\">The code</p>{code}<p>b</p><span");
        assert!(page.starts_with(&expected), "{page}");
        assert_eq!((page.matches("f()").count(), notes[0].kind), (1, Kind::Solution));
    }

    #[test]
    fn toys_and_the_headings_above_them_are_left_out() {
        let (page, _) = light(
            "<h2>Code</h2><p>f()</p><h2>Try it</h2>\n<div class=\"screen\"><p>Click.</p></div>\n<div class=\"lab run\">A</div>\
             <h2>Runs</h2><h3>One</h3><div class=\"lab run\">B</div>",
        );
        let expected =
            "<h2>Code</h2><p>f()</p>\n\n<h2>Runs</h2><h3>One</h3><div class=\"lab run\">B</div>";
        assert_eq!(page, expected);
    }

    #[test]
    fn a_remark_behind_a_toy_does_not_keep_its_heading() {
        let toy =
            "<h3>Try it</h3><div class=\"screen\"><p>Click.</p></div><div class=\"lab\">A</div>";
        let (page, _) = light(&format!("{toy}<p>The clock is simple.</p>"));
        assert_eq!(page, "<p>The clock is simple.</p>");
        let (page, _) = light(&format!("{toy}<p>Change it:</p><pre>f()</pre>"));
        assert!(page.starts_with("<h3>Try it</h3><p>Change it:</p>"), "{page}");
    }

    #[test]
    fn what_is_live_folded_or_said_twice_is_left_out() {
        let (page, _) = light(
            "<figure class=\"run\"><svg><title>All</title><g><title>5 ms</title><path></path></g></svg>\
             <details><summary>In words</summary>5 ms</details></figure>\
             <div class=\"why\"><pre>code</pre><ul><li style=\"--line: 3\">?</li></ul></div>\
             <pre><span class=\"boring\">use x;</span>f()</pre><script>run()</script><div class=\"screen\"><p>Click.</p></div>\
             <details><summary>More</summary>much</details>",
        );
        let expected = "<figure class=\"run\"><svg><title>All</title><g><path></path></g></svg></figure>\
             <div class=\"why\"><pre data-short=\"\">code</pre></div><pre data-short=\"\">f()</pre>\
             <p class=\"folded\">Not printed: More</p>";
        assert_eq!(page, expected);
    }
}
