//! Draws space-time diagrams as SVG, for files or pages.
//!
//! Colours are CSS variables such as `--run-ink`. A page sets them from its theme, with `runs.css`. A file contains its
//! own colours for light and dark themes.

use super::layout::Layout;
use super::pen::{self, Descriptions};
use super::story::Story;
use super::transcript::{Narrator, Sentence, summary};
use super::{Style, Text, Trace};
pub use crate::drawing::{CSS, escape};
use contract::node::Time;

/// Returns the run as an SVG file.
pub fn svg(trace: &Trace<Text>, style: &Style) -> String {
    let story = Story::drawn(trace, style);
    let teller = Narrator::of(&story, style);
    draw("run", &teller, &Layout::of_story(&story, style), "", Medium::File)
}

/// Returns the run as an SVG element for a page. Its ids all start with `prefix`, which must be unique on the page. It
/// contains no blank lines, styles or scripts.
pub fn inline(prefix: &str, trace: &Trace<Text>, style: &Style) -> String {
    let story = Story::drawn(trace, style);
    let teller = Narrator::of(&story, style);
    draw(prefix, &teller, &Layout::of_story(&story, style), "", Medium::Page)
}

/// A picture for a page on which readers can change the run, and which shows its own explanations.
#[derive(Clone, Debug)]
pub struct Live {
    /// The SVG element, like that of [`inline`] but without tooltips.
    pub svg: String,
    /// Heights in pixels, from top to bottom, with their times.
    pub heights: Vec<(i32, Time)>,
    /// The transcript, which contains the text of the tooltips.
    pub words: Vec<Sentence>,
}

/// Returns the run as an SVG element, with the data for changing and explaining it.
pub fn live(prefix: &str, trace: &Trace<Text>, style: &Style) -> Live {
    let story = Story::drawn(trace, style);
    let teller = Narrator::of(&story, style);
    let layout = Layout::of_story(&story, style);
    let svg = draw(prefix, &teller, &layout, "", Medium::Lab);
    Live { svg, heights: layout.heights(trace), words: teller.sentences() }
}

/// The place in which a picture is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Medium {
    File,
    Page,
    Lab,
}

/// Draws a layout. The tooltip of a record is its sentence in the transcript.
pub(crate) fn draw(
    prefix: &str,
    teller: &Narrator,
    layout: &Layout,
    backdrop: &str,
    medium: Medium,
) -> String {
    let Narrator { story, style, .. } = teller;
    let title = match style.title.as_str() {
        "" => format!("A run of {} nodes", story.trace.nodes),
        title => title.to_string(),
    };
    let tooltip = |index| (medium != Medium::Lab).then(|| teller.sentence(index))?;
    let words =
        Descriptions { title: &title, description: &summary(story, style), tooltip: &tooltip };
    pen::draw(prefix, layout, backdrop, &words, medium == Medium::File)
}
