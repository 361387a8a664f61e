//! The same picture in fewer elements. On a screen, each event is an element with a tooltip, which paper does not need.

use super::light::is;
use crate::tree::{Element, Node, write};

/// The classes of paths that have no filling, and look the same when they are parts of one path.
const STROKES: [&str; 7] =
    ["run-line", "run-gap", "run-dots", "run-request", "run-deliver", "run-tick", "run-way"];

/// Dissolves the groups that have no style, joins the strokes of each class, and puts consecutive arrows into one group.
pub(super) fn joined(mut shapes: Vec<Node>) -> Vec<Node> {
    // Every picture defines the hatching of a pause, but few have one.
    if shapes.iter().any(|shape| is(shape, "defs")) && !write(&shapes).contains("url(") {
        shapes.retain(|shape| !is(shape, "defs"));
    }
    let ungrouped = shapes.into_iter().flat_map(|shape| match shape {
        Node::Element(group) if group.attribute("class") == "run-mark" => group.children,
        other => vec![other],
    });
    with_arrows_grouped(with_strokes_joined(ungrouped))
}

fn with_strokes_joined(shapes: impl Iterator<Item = Node>) -> Vec<Node> {
    let mut joined: Vec<Node> = Vec::new();
    for shape in shapes {
        if let Some((class, way)) = stroke(&shape)
            && let Some(Node::Element(first)) =
                joined.iter_mut().find(|it| stroke(it).is_some_and(|(other, _)| other == class))
        {
            first.attributes = attributes(class, &[first.attribute("d"), way].concat());
        } else {
            joined.push(shape);
        }
    }
    joined
}

/// Merges only neighbours, so that the shapes are still painted in the same order.
fn with_arrows_grouped(shapes: Vec<Node>) -> Vec<Node> {
    let is_arrow = |group: &Element| group.has_class("run-arrow");
    let mut grouped: Vec<Node> = Vec::new();
    for shape in shapes {
        let previous = grouped.iter_mut().rfind(|it| matches!(it, Node::Element(_)));
        match (previous, shape) {
            (Some(Node::Element(group)), Node::Element(next))
                if is_arrow(group) && group.attribute("class") == next.attribute("class") =>
            {
                group.children = with_strokes_joined(group.children.drain(..).chain(next.children));
            }
            (_, shape) => grouped.push(shape),
        }
    }
    grouped
}

/// Returns the class and the commands of a path that can be joined with others.
fn stroke(shape: &Node) -> Option<(&str, &str)> {
    let Node::Element(path) = shape else { return None };
    let (class, way) = (path.attribute("class"), path.attribute("d"));
    (STROKES.contains(&class) && way.starts_with('M') && path.attributes == attributes(class, way))
        .then_some((class, way))
}

fn attributes(class: &str, way: &str) -> String {
    format!("class=\"{class}\" d=\"{way}\"")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tree::parse;

    #[test]
    fn only_consecutive_arrows_of_one_style_share_a_group() {
        let arrow = |style, shapes| format!("<g class=\"run-arrow{style}\">{shapes}</g>");
        let rest = arrow(" run-quiet", "c") + &arrow("", "d");
        let shapes = parse(&(arrow("", "a") + "\n" + &arrow("", "b") + &rest));
        assert_eq!(write(&joined(shapes)), arrow("", "ab") + "\n" + &rest);
    }

    #[test]
    fn a_pattern_stays_only_if_it_is_used() {
        let used = "<defs></defs><rect fill=\"url(#a)\"></rect>";
        assert_eq!(write(&joined(parse(used))), used);
        assert_eq!(write(&joined(parse("<defs></defs><rect></rect>"))), "<rect></rect>");
    }

    #[test]
    fn strokes_are_joined_unless_their_group_has_a_colour() {
        let tick = |way| format!("<path class=\"run-tick\" d=\"{way}\"></path>");
        let mark = |colour, way| format!("<g class=\"run-mark{colour}\">{}</g>", tick(way));
        let red = mark(" run-harm", "M0 2H9");
        let shapes = parse(&(mark("", "M0 1H9") + &red + &mark("", "M0 3H9")));
        assert_eq!(write(&joined(shapes)), tick("M0 1H9M0 3H9") + &red);
    }
}
