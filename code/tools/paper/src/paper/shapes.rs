//! The same picture in fewer elements. On a screen, each event is an element with a tooltip, which paper does not need.

use crate::tree::Node;

/// The classes of paths that have no filling, and look the same when they are parts of one path.
const STROKES: [&str; 6] =
    ["run-line", "run-gap", "run-dots", "run-request", "run-deliver", "run-tick"];

/// Dissolves the groups that have no style, and joins the strokes of each class.
pub(super) fn joined(shapes: Vec<Node>) -> Vec<Node> {
    let ungrouped = shapes.into_iter().flat_map(|shape| match shape {
        Node::Element(group) if group.attribute("class") == "run-mark" => group.children,
        other => vec![other],
    });
    let mut joined: Vec<Node> = Vec::new();
    for shape in ungrouped {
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
    use crate::tree::{parse, write};

    #[test]
    fn strokes_are_joined_unless_their_group_has_a_colour() {
        let tick = |way| format!("<path class=\"run-tick\" d=\"{way}\"></path>");
        let mark = |colour, way| format!("<g class=\"run-mark{colour}\">{}</g>", tick(way));
        let red = mark(" run-harm", "M0 2H9");
        let shapes = parse(&(mark("", "M0 1H9") + &red + &mark("", "M0 3H9")));
        assert_eq!(write(&joined(shapes)), tick("M0 1H9M0 3H9") + &red);
    }
}
