//! Writes the layout of a space-time diagram as SVG.

mod shapes;

use self::shapes::decimal;
use crate::drawing::{COLOURS, CSS, escape, identifier};
use crate::layout::measure::{Direction, LINE, Point, overhang};
use crate::layout::{Anchor, Label, Layout, Look};
use std::collections::BTreeMap;

/// The texts of a picture that are not drawn.
pub(crate) struct Descriptions<'a> {
    /// Title and description, for screen readers.
    pub(crate) title: &'a str,
    pub(crate) description: &'a str,
    /// Returns the tooltip of the shapes with this index.
    pub(crate) tooltip: &'a dyn Fn(usize) -> Option<String>,
}

/// Returns a layout as an SVG element whose ids start with `prefix`. If it stands `alone`, it contains its styles.
/// `backdrop` has further shapes, which lie behind the arrows and labels.
pub(crate) fn draw(
    prefix: &str,
    layout: &Layout,
    backdrop: &str,
    words: &Descriptions,
    alone: bool,
) -> String {
    Writer { prefix: identifier(prefix), words, out: String::new() }.write(layout, backdrop, alone)
}

/// Returns the class that recolours an indication which is no success: a violation, a doubt or an abort.
fn tone(label: &Label) -> Option<&'static str> {
    let words: Vec<&str> = label.text.split_whitespace().take(2).collect();
    match (label.look, words.as_slice()) {
        (Look::Fault, _) => Some(" run-harm"),
        (Look::Deliver, ["suspect", _] | ["result", "unknown"]) => Some(" run-unsure"),
        (Look::Deliver, ["abort" | "aborted", ..]) => Some(" run-neutral"),
        _ => None,
    }
}

struct Writer<'a> {
    prefix: String,
    words: &'a Descriptions<'a>,
    out: String,
}

impl Writer<'_> {
    fn write(mut self, layout: &Layout, backdrop: &str, alone: bool) -> String {
        self.open(layout.width, layout.height, alone);
        for span in &layout.spans {
            self.span(span);
        }
        for &y in &layout.breaks {
            self.cut_short(&layout.columns, y);
        }
        self.out += backdrop;
        let mut ends = BTreeMap::new();
        for arrow in &layout.arrows {
            ends.insert(arrow.index, Some(arrow.to));
        }
        for arrow in &layout.arrows {
            // A packet's second arrow is its aim.
            if let Some(end) = ends.insert(arrow.index, None).flatten() {
                self.arrow(arrow, (end != arrow.to).then_some(end));
            }
        }
        let tones: BTreeMap<usize, &str> =
            layout.labels.iter().filter_map(|it| it.index.zip(tone(it))).collect();
        for mark in &layout.marks {
            self.mark(mark, tones.get(&mark.index).unwrap_or(&""));
        }
        for label in &layout.labels {
            self.label(label);
        }
        self.out + "</svg>\n"
    }

    fn line(&mut self, text: &str) {
        self.out += text;
        self.out.push('\n');
    }

    fn open(&mut self, width: i32, height: i32, alone: bool) {
        let id = self.prefix.clone();
        let namespace = if alone { r#" xmlns="http://www.w3.org/2000/svg""# } else { "" };
        let class = if alone { "run-svg run-alone" } else { "run-svg" };
        self.line(&format!(
            r#"<svg{namespace} class="{class}" width="{width}" height="{height}" viewBox="0 0 {width} {height}" role="img" aria-labelledby="{id}-title {id}-desc">"#
        ));
        let (title, desc) = (escape(self.words.title), escape(self.words.description));
        self.line(&format!(r#"<title id="{id}-title">{title}</title>"#));
        self.line(&format!(r#"<desc id="{id}-desc">{desc}</desc>"#));
        if alone {
            self.line(&format!("<style>\n{COLOURS}{CSS}</style>"));
            self.line(&format!(r#"<rect class="run-paper" width="{width}" height="{height}"/>"#));
        }
        self.line(&format!(
            r#"<defs><pattern id="{id}-hatch" width="6" height="6" patternUnits="userSpaceOnUse"><path class="run-hatch" d="M-1 7L7 -1M-1 1L1 -1M5 7L7 5"/></pattern></defs>"#
        ));
    }

    fn label(&mut self, label: &Label) {
        let class = class(label.look);
        let (Point { x, y }, along) = (label.place.centre, label.place.along);
        let (left, right, ..) = label.place.room.bounds();
        let (x, anchor) = match label.place.anchor {
            Anchor::Start => (left + 1, " run-start"),
            Anchor::Middle => (x, ""),
            Anchor::End => (right - 1, " run-end"),
        };
        let index = label.index.map_or(String::new(), |index| format!(r#" data-index="{index}""#));
        let title = label.index.and_then(|index| self.tooltip(index)).unwrap_or_default();
        let tone = tone(label).filter(|_| label.look == Look::Deliver).unwrap_or_default();
        let mut base = 4 - overhang(&label.text) / 2;
        for text in label.text.split('\n').map(escape) {
            let place = if along == Direction::LEVEL {
                format!(r#"x="{x}" y="{}""#, y + base)
            } else {
                let [cos, sin, back] = [along.x, along.y, -along.y].map(|part| decimal(part, 1000));
                format!(r#"y="{base}" transform="matrix({cos} {sin} {back} {cos} {x} {y})""#)
            };
            self.line(&format!(
                r#"<text class="{class}{tone}{anchor}"{index} {place}>{title}{text}</text>"#
            ));
            base += LINE;
        }
    }

    fn tooltip(&self, index: usize) -> Option<String> {
        let sentence = (self.words.tooltip)(index)?;
        Some(format!("<title>{}</title>", escape(&sentence)))
    }

    fn explain(&mut self, index: usize) {
        if let Some(tooltip) = self.tooltip(index) {
            self.line(&tooltip);
        }
    }
}

/// Returns the classes of a label.
fn class(look: Look) -> &'static str {
    match look {
        Look::Name => "run-name",
        Look::Time => "run-time",
        Look::Break => "run-time run-break",
        Look::Packet => "run-packet",
        Look::Quiet => "run-packet run-faint",
        Look::Request => "run-asked",
        Look::Deliver => "run-told",
        Look::Note => "run-faint",
        Look::Fault => "run-fault",
    }
}
