//! The shapes of which boards consist.

use crate::drawing::escape;
use crate::layout::measure::text_width;

/// The colours of the page, by their meaning.
pub(crate) const PACKET: &str = "var(--run-packet)";
pub(crate) const GOOD: &str = "var(--run-good)";
pub(crate) const BAD: &str = "var(--run-bad)";
pub(crate) const WAIT: &str = "var(--run-wait)";
pub(crate) const LINE: &str = "var(--run-line)";
pub(crate) const INK: &str = "var(--run-ink)";
/// Two colours without a meaning, to tell things apart.
pub(crate) const ONE: &str = "var(--run-one)";
pub(crate) const TWO: &str = "var(--run-two)";

/// The height of a chip.
pub(crate) const CHIP: i32 = 24;

/// The content of an SVG element.
#[derive(Default)]
pub(crate) struct Canvas(String);

impl Canvas {
    /// Writes a text. Without `run-start` or `run-end` among its classes, it is centred.
    pub(crate) fn text(&mut self, (x, y): (i32, i32), classes: &str, text: &str) {
        self.0 += &format!(
            "<text class=\"{classes}\" x=\"{x}\" y=\"{y}\" style=\"stroke:none\">{}</text>\n",
            escape(text)
        );
    }

    /// Adds an element as it is.
    pub(crate) fn raw(&mut self, element: &str) {
        self.0 += element;
        self.0.push('\n');
    }

    /// Draws a rounded box, with a light fill of its colour.
    pub(crate) fn tinted(&mut self, (x, y): (i32, i32), (width, height): (i32, i32), colour: &str) {
        self.raw(&format!(
            "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"5\" \
             style=\"fill:{colour};fill-opacity:.16;stroke:{colour};stroke-width:1.5\"/>"
        ));
    }

    /// Draws a text in a box that fits it, and returns the width of the box.
    pub(crate) fn chip(&mut self, (x, y): (i32, i32), colour: &str, text: &str) -> i32 {
        let width = chip_width(text);
        self.tinted((x, y), (width, CHIP), colour);
        self.text((x + width / 2, y + 17), "", text);
        width
    }

    /// Draws a red frame around a box that shows a violation.
    pub(crate) fn violation(&mut self, (x, y): (i32, i32), (width, height): (i32, i32)) {
        self.raw(&format!(
            "<rect class=\"run-violation\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"5\" \
             style=\"fill:none;stroke-width:3\"/>"
        ));
    }

    /// Draws a line.
    pub(crate) fn path(&mut self, way: &str, colour: &str, width: i32) {
        self.raw(&format!("<path d=\"{way}\" style=\"stroke:{colour};stroke-width:{width}\"/>"));
    }

    /// Returns the content without an element around it.
    pub(crate) fn content(self) -> String {
        self.0
    }

    /// Returns the SVG element. The description is for readers who cannot see it.
    pub(crate) fn finish(self, (width, height): (i32, i32), description: &str) -> String {
        format!(
            "<svg class=\"run-svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" role=\"img\" \
             aria-label=\"{}\">\n{}</svg>\n",
            escape(description),
            self.0
        )
    }
}

/// Returns the width of the chip with this text.
pub(crate) fn chip_width(text: &str) -> i32 {
    text_width(text) + 12
}

/// Joins words for a description.
pub(crate) fn listed(words: &[String]) -> String {
    if words.is_empty() { "nothing".to_string() } else { words.join(", ") }
}
