//! Runs that do not fit on a sheet at a readable size. In a wide picture, the nodes move together. A tall one is cut into parts
//! where nothing happens for a while, and the names of the nodes are repeated on the next sheet.

use std::fs;
use std::path::Path;

use super::light::{element, is};
use crate::tree::{Element, Node, parse, text_of};

/// The width of the text, and of a picture that is wider than it, in pixels of 1/96 inch.
const TEXT: f64 = 657.0;
const WIDE: f64 = 725.0;
/// The usable height of a sheet, leaving room for the caption.
const SHEET: f64 = 880.0;
/// The height above which an unsplit picture would often leave the rest of a sheet empty.
const TALL: f64 = 600.0;
/// The style sheet's scale for a picture that has enough room.
const USUAL: f64 = 0.87;
/// The smallest scale at which a picture's text is easy to read.
const READABLE: f64 = 0.75;
/// The smallest factor for the distance between nodes that leaves room for their texts.
const NEAR: f64 = 0.7;
/// The minimum height of a part.
const PART: f64 = 180.0;
/// The y coordinate at which the nodes' lines begin, below their names.
const NAMES: f64 = 34.0;

/// Fits the picture of each run on paper. `book` is the folder with the pictures' files.
pub(super) fn fit(nodes: Vec<Node>, book: &Path) -> Vec<Node> {
    let fitted = nodes.into_iter().map(|node| match node {
        Node::Element(mut element) => {
            element.children = fit(element.children, book);
            if element.has_class("run-box") {
                fit_box(element, book)
            } else {
                Node::Element(element)
            }
        }
        text @ Node::Text(_) => text,
    });
    fitted.collect()
}

/// Fits the picture in a box, if it is a single one.
fn fit_box(mut run_box: Element, book: &Path) -> Node {
    let fitted = run_box.children.iter().find_map(|child| {
        let picture = picture(child, book)?;
        let (width, height) = size(&picture)?;
        arranged(&picture, width, height)
    });
    if let Some(fitted) = fitted {
        run_box.children = vec![fitted];
    }
    Node::Element(run_box)
}

/// Returns the picture as an element, reading its file if necessary.
fn picture(node: &Node, book: &Path) -> Option<Element> {
    let Node::Element(element) = node else { return None };
    match element.name.as_str() {
        "svg" => Some(element.clone()),
        "a" => element.children.iter().find_map(|child| picture(child, book)),
        "img" => {
            let file = fs::read_to_string(book.join(element.attribute("src"))).ok()?;
            let svg = parse(&file).into_iter().find(|node| is(node, "svg"))?;
            picture(&svg, book)
        }
        _ => None,
    }
}

fn size(picture: &Element) -> Option<(f64, f64)> {
    let number = |name| picture.attribute(name).parse().ok();
    Some((number("width")?, number("height")?))
}

/// Lays a picture out for paper. Returns `None` if the style sheet is enough.
fn arranged(picture: &Element, width: f64, height: f64) -> Option<Node> {
    let nodes = nodes(picture).filter(|_| width > TEXT / READABLE);
    let nearer = nodes.map_or(1.0, |(first, last)| {
        (1.0 - (width - TEXT / READABLE) / (last - first)).clamp(NEAR, 1.0)
    });
    let width = nodes.map_or(width, |(first, last)| width - (last - first) * (1.0 - nearer));
    let scale = (TEXT / width).min(USUAL).max((WIDE / width).min(READABLE));
    if nodes.is_none() && height * scale <= TALL {
        return None;
    }
    let cuts = if height * scale > TALL { cuts(picture, height) } else { Vec::new() };
    let picture = squeezed(picture, nodes.unwrap_or_default(), nearer);
    let longest = cuts.windows(2).map(|ends| ends[1] - ends[0]).fold(0.0, f64::max) * scale;
    let whole = scale.min(SHEET / height);
    // Splitting helps if the parts are much smaller than a sheet, or if the unsplit picture would be too small.
    let is_cut = longest > 0.0 && (longest < SHEET / 2.0 || whole < 0.85 * scale);
    let (width_on_paper, drawn) = if is_cut && longest + NAMES <= SHEET {
        (width * scale, in_parts(&picture, width, scale, &cuts))
    } else {
        (width * whole, part(&picture, width, (0.0, height), whole))
    };
    Some(if width_on_paper > TEXT { element("div", "wide", vec![drawn]) } else { drawn })
}

/// Returns the x coordinates of the first and the last node, if there are several.
fn nodes(picture: &Element) -> Option<(f64, f64)> {
    let names = picture.children.iter().filter_map(|child| match child {
        Node::Element(text) if text.has_class("run-name") => text.attribute("x").parse().ok(),
        _ => None,
    });
    let places: Vec<f64> = names.collect();
    let (first, last) = (*places.first()?, *places.last()?);
    (last > first).then_some((first, last))
}

/// Returns the boundaries of a tall picture's parts. A run without idle periods is not split.
fn cuts(picture: &Element, height: f64) -> Vec<f64> {
    let mut cuts = vec![NAMES];
    for gap in gaps(picture) {
        if gap - cuts[cuts.len() - 1] >= PART && height - gap >= PART {
            cuts.push(gap);
        }
    }
    cuts.push(height);
    if cuts.len() > 2 { cuts } else { Vec::new() }
}

/// Moves the nodes closer together without shrinking the texts.
fn squeezed(picture: &Element, (first, last): (f64, f64), factor: f64) -> Element {
    if factor > 0.999 {
        return picture.clone();
    }
    let (texts, shapes): (Vec<_>, Vec<_>) =
        picture.children.iter().cloned().partition(|child| !is_shape(child));
    let left = first * (1.0 - factor);
    let transform = format!("transform=\"translate({left:.1} 0) scale({factor:.3} 1)\"");
    let shapes = Element::new("g", &transform, shapes);
    // Texts outside the first and the last node keep their distance from that node.
    let place =
        |x: f64| x.min(first) + (x.clamp(first, last) - first) * factor + (x - last).max(0.0);
    let texts = texts.into_iter().map(|text| match text {
        Node::Element(text) => Node::Element(moved(text, factor, place)),
        other @ Node::Text(_) => other,
    });
    let children = [Node::Element(shapes)].into_iter().chain(texts).collect();
    Element::new(&picture.name, &picture.attributes, children)
}

/// Returns whether a part of a picture is a shape rather than text.
fn is_shape(node: &Node) -> bool {
    !["text", "defs", "title"].into_iter().any(|name| is(node, name))
}

/// Moves a text to its new position, keeping it aligned with its arrow.
fn moved(mut text: Element, factor: f64, place: impl Fn(f64) -> f64) -> Element {
    let old = text.attribute("transform").to_owned();
    let numbers = old.trim_start_matches("matrix(").trim_end_matches(')').split([' ', ',']);
    let numbers: Vec<f64> = numbers.filter_map(|number| number.parse().ok()).collect();
    if let [cos, sin, _, _, x, y] = numbers[..] {
        let length = (cos * factor).hypot(sin);
        let (cos, sin) = (cos * factor / length, sin / length);
        let new = format!("matrix({cos:.3} {sin:.3} {:.3} {cos:.3} {:.1} {y})", -sin, place(x));
        text.attributes = text.attributes.replace(&old, &new);
    } else if let Ok(x) = text.attribute("x").parse::<f64>() {
        let named = |x: f64| format!(" x=\"{x}\"");
        let attributes = format!(" {}", text.attributes).replace(&named(x), &named(place(x)));
        attributes.trim_start().clone_into(&mut text.attributes);
    }
    text
}

/// Returns the heights below which the picture can be cut: all lines are interrupted there, because nothing happens.
fn gaps(picture: &Element) -> Vec<f64> {
    let mut gaps: Vec<f64> = Vec::new();
    for child in &picture.children {
        let Node::Element(path) = child else { continue };
        if !path.has_class("run-gap") {
            continue;
        }
        // `M360 319V337`
        let ends = path.attribute("d").split_once(' ').and_then(|(_, ends)| ends.split_once('V'));
        let end: Option<f64> = ends.and_then(|(_, end)| end.parse().ok());
        gaps.extend(end.filter(|end| !gaps.contains(end)));
    }
    gaps.sort_by(f64::total_cmp);
    gaps
}

/// Returns a table with a row for each part. Browsers repeat its head on each sheet.
fn in_parts(picture: &Element, width: f64, scale: f64, cuts: &[f64]) -> Node {
    // The row of names contains only texts.
    let names = picture.children.iter().filter(|child| !is_shape(child)).cloned().collect();
    let names = Element::new(&picture.name, &picture.attributes, names);
    let row = |picture: &Element, cell: &str, from: f64, to: f64| {
        let cell = Element::new(cell, "", vec![part(picture, width, (from, to), scale)]);
        Node::Element(Element::new("tr", "", vec![Node::Element(cell)]))
    };
    let rows = cuts.windows(2).map(|ends| row(picture, "td", ends[0], ends[1])).collect();
    let head = Element::new("thead", "", vec![row(&names, "th", 0.0, NAMES)]);
    let body = Element::new("tbody", "", rows);
    element("table", "parts", vec![Node::Element(head), Node::Element(body)])
}

/// Crops a picture to the range between two y coordinates.
fn part(picture: &Element, width: f64, (from, to): (f64, f64), scale: f64) -> Node {
    let attributes = format!(
        "class=\"run-svg\" width=\"{:.1}\" height=\"{:.1}\" viewBox=\"0 {from} {width} {}\"",
        width * scale,
        (to - from) * scale,
        to - from,
    );
    let is_seen = |node: &&Node| {
        // Elements with ids appear only in the first part.
        let is_defined = (is(node, "defs") || is(node, "title")) && from > 0.0;
        !is_defined && height_of_text(node).is_none_or(|at| (from..to).contains(&at))
    };
    let children = picture.children.iter().filter(is_seen).cloned().collect();
    Node::Element(Element::new("svg", &attributes, children))
}

/// Returns the y coordinate of a text, so that only the part that shows the text contains it.
fn height_of_text(node: &Node) -> Option<f64> {
    let Node::Element(text) = node else { return None };
    if text.name != "text" || text_of(&text.children).is_empty() {
        return None;
    }
    let moved = text.attribute("transform").trim_end_matches(')').rsplit([' ', ',']).next()?;
    let at = if moved.is_empty() { text.attribute("y") } else { moved };
    at.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tree::write;

    fn fitted(width: u32, height: u32) -> String {
        let last = width - 100;
        let html = format!(
            "<div class=\"run-box\"><svg width=\"{width}\" height=\"{height}\">\
             <path class=\"run-gap\" d=\"M100 400V420\"></path><path class=\"run-gap\" d=\"M{last} 400V420\"></path>\
             <title id=\"x\">Run</title><text class=\"run-name\" x=\"100\" y=\"26\">A</text><text class=\"run-name\" x=\"{last}\" y=\"26\">B</text>\
             <text y=\"4\" transform=\"matrix(1 0 0 1 200 500)\">late</text></svg></div>"
        );
        write(&fit(parse(&html), Path::new("")))
    }

    #[test]
    fn a_tall_picture_is_cut_where_nothing_happens() {
        let html = fitted(600, 1200);
        assert_eq!(html.matches("<tr>").count(), 3, "{html}");
        for part in ["0 0 600 34", "0 34 600 386", "0 420 600 780"] {
            assert!(html.contains(&format!("viewBox=\"{part}\"")), "{part} is not in {html}");
        }
        let head = html.split("</thead>").next().unwrap();
        assert!(head.contains(">A<") && !head.contains("<path"), "{head}");
        assert_eq!(html.matches("id=\"x\"").count(), 1, "{html}");
        assert_eq!((html.matches(">A<").count(), html.matches(">late<").count()), (1, 1), "{html}");
        assert!(!fitted(600, 1800).contains("<tr>"), "a part would be higher than a sheet");
    }

    #[test]
    fn in_a_wide_picture_the_nodes_move_together() {
        assert!(!fitted(700, 600).contains("scale("), "it has enough room");
        let html = fitted(1200, 600);
        assert!(
            html.contains("scale(0.700 1)") && html.contains("viewBox=\"0 0 900 600\""),
            "{html}"
        );
        // The texts keep their size, and the names stay above their nodes.
        assert!(html.contains("x=\"100\"") && html.contains("x=\"800\""), "{html}");
        assert!(html.contains("matrix(1.000 0.000 -0.000 1.000 170.0 500)"), "{html}");
    }
}
