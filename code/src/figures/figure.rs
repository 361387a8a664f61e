//! Figures for the notebook: a picture that fits the page, a caption, and a folded transcript.

use super::annotations::Annotations;
use super::annotations::shapes::annotate;
use super::drawing::{COLOURS, CSS, escape, identifier};
use super::layout::fit::{BESIDE_CAPTION, fitted};
use super::layout::measure::Point;
use super::layout::{Label, Layout, Look, Place, SpanKind, Standing};
use super::plot::CSS as LINES;
use super::story::Story;
use super::svg::{Medium, draw};
use super::transcript::{Narrator, transcript};
use super::{Style, Text, Trace};
use simulator::trace::What;
use std::collections::BTreeSet;

#[cfg(feature = "histories")]
use super::history::CSS as BARS;
#[cfg(not(feature = "histories"))]
const BARS: &str = "";

/// Number of characters of a label that a figure shows if there is room.
const LABEL: usize = 48;

/// Returns the HTML of a figure. `id` must be unique on the page and on the page that contains all pages.
///
/// The HTML contains no blank lines, because Markdown would end it there.
pub fn figure(id: &str, caption: &str, trace: &Trace<Text>, style: &Style) -> String {
    Annotations::default().figure(id, caption, trace, style)
}

impl Annotations {
    /// Returns the HTML of a [`figure`] with these annotations.
    pub fn figure(&self, id: &str, caption: &str, trace: &Trace<Text>, style: &Style) -> String {
        let id = identifier(id);
        let title = if style.title.is_empty() { caption } else { &style.title };
        let style = Style { title: title.to_string(), ..style.clone() };
        let (title, caption) = (escape(title), escape(caption));
        let mut html = format!("<figure class=\"run\" id=\"{id}\">\n");
        html += &format!(
            "<div class=\"run-box\" tabindex=\"0\" role=\"region\" aria-label=\"Picture: {title}\">\n"
        );
        html += &picture(&id, trace, &style, self, Medium::Page);
        html += &format!("</div>\n<figcaption>{caption}</figcaption>\n");
        html += "<details>\n<summary>The same run in words</summary>\n<ol>\n";
        for sentence in transcript(trace, &style) {
            html +=
                &format!("<li data-index=\"{}\">{}</li>\n", sentence.index, escape(&sentence.text));
        }
        html + "</ol>\n</details>\n</figure>\n"
    }

    /// Describes the annotations that the picture lacks, because they found no event or no room.
    ///
    /// That is no panic, because a reader who edits an algorithm changes its runs. The course's tests require that there are none.
    pub fn missing(&self, trace: &Trace<Text>, style: &Style) -> Vec<String> {
        let layout = laid_out(&Story::drawn(trace, style).annotated(self), style);
        let words = |text: &str| text.split_whitespace().collect::<String>();
        let drawn: Vec<String> = layout.labels.iter().map(|label| words(&label.text)).collect();
        let periods = self.periods.iter().map(|period| &period.text);
        let texts = self.labels.values().chain(self.asides.values()).chain(periods);
        let undrawn = texts.filter(|text| !text.is_empty() && !drawn.contains(&words(text)));
        let undrawn = undrawn.map(|text| format!("{text:?} is not drawn"));
        self.misplaced.iter().cloned().chain(undrawn).collect()
    }
}

/// Returns the style with the last indication of each of these labels marked as a violation. A repeated label marks
/// the one before, and traitors are passed over.
pub fn marking(trace: &Trace<Text>, style: &Style, labels: &[&str]) -> Style {
    let is_traitor =
        |node| trace.records.iter().any(|it| it.node == node && it.what == What::Betray);
    let last = |(at, label): (usize, &&str)| {
        let has_label = |what: &What<Text>| matches!(what, What::Deliver { indication } if (style.label)(indication) == *label);
        let records = trace.records.iter().enumerate().rev();
        let mut found = records.filter(|(_, it)| has_label(&it.what) && !is_traitor(it.node));
        Some(found.nth(labels[..at].iter().filter(|it| *it == label).count())?.0)
    };
    Style { marked: labels.iter().enumerate().filter_map(last).collect(), ..style.clone() }
}

/// Returns the picture of a [`figure`] as an SVG file.
pub fn file(trace: &Trace<Text>, style: &Style) -> String {
    picture("run", trace, style, &Annotations::default(), Medium::File)
}

/// Lays out a run as narrow as a page needs it.
fn laid_out(story: &Story, style: &Style) -> Layout {
    // Labels can be broken into lines, so they are cut short only if the picture would get too wide.
    let longer = Style { width: style.width.max(LABEL), ..style.clone() };
    let layout = Some(fitted(story, &longer)).filter(|layout| layout.width <= BESIDE_CAPTION);
    layout.unwrap_or_else(|| fitted(story, style))
}

/// Draws the picture of a figure. Marked records get a ring and a red label.
fn picture(
    id: &str,
    trace: &Trace<Text>,
    style: &Style,
    annotations: &Annotations,
    medium: Medium,
) -> String {
    let story = Story::drawn(trace, style).annotated(annotations);
    let mut layout = laid_out(&story, style);
    super::layout::crosses::clear_crosses(&mut layout, &story);
    let backdrop = annotate(&mut layout, &story);
    explain_bars(&mut layout);
    let rings = mark(&mut layout, &(&style.marked | &annotations.wrong));
    let svg = draw(id, &Narrator::of(&story, style), &layout, &backdrop, medium);
    svg.replacen("</svg>", &(rings + "</svg>"), 1)
}

/// Turns the labels of these records red, and returns rings around their events.
pub(crate) fn mark(layout: &mut Layout, marked: &BTreeSet<usize>) -> String {
    let is_marked = |index: Option<usize>| index.is_some_and(|it| marked.contains(&it));
    for label in layout.labels.iter_mut().filter(|label| is_marked(label.index)) {
        label.look = Look::Fault;
    }
    let ends = layout.arrows.iter().flat_map(|it| [(Some(it.index), it.from), (it.end, it.to)]);
    let events = layout.marks.iter().map(|mark| (Some(mark.index), mark.at)).chain(ends);
    let ring = |(_, Point { x, y })| {
        format!("<circle class=\"run-violation\" cx=\"{x}\" cy=\"{y}\" r=\"12\"/>\n")
    };
    events.filter(|(index, _)| is_marked(*index)).map(ring).collect()
}

/// Adds a line below the picture for each kind of bar that has no label.
pub(crate) fn explain_bars(layout: &mut Layout) {
    for (kind, text) in [
        (SpanKind::Interval, "amber: clock uncertainty"),
        (SpanKind::Standing(Standing::InDoubt), "amber: in doubt"),
    ] {
        if layout.spans.iter().any(|span| span.kind == kind) {
            let place = Place::beside(Point::at(6, layout.height + 6), text, 1);
            layout.labels.push(Label { index: None, text: text.into(), look: Look::Note, place });
            layout.height += 20;
        }
    }
}

/// Puts another picture into the same kind of figure. `svg` must not contain blank lines.
pub fn framed(id: &str, svg: &str, caption: &str) -> String {
    let (id, caption) = (identifier(id), escape(caption));
    format!(
        "<figure class=\"run\" id=\"{id}\">\n<div class=\"run-box\" tabindex=\"0\" role=\"region\" aria-label=\"Picture: {caption}\">\n{svg}\n</div>\n\
         <figcaption>{caption}</figcaption>\n</figure>\n",
        svg = svg.trim_end()
    )
}

/// Makes a picture for a page independent of the page, by adding its styles and a background.
pub fn alone(svg: &str) -> String {
    let (start, rest) = svg.split_once('>').unwrap_or((svg, ""));
    let mut start = start.replacen("class=\"run-svg\"", "class=\"run-svg run-alone\"", 1);
    if !start.contains("xmlns=") {
        start = start.replacen("<svg", "<svg xmlns=\"http://www.w3.org/2000/svg\"", 1);
    }
    let bars = if svg.contains("\"hist-") { BARS } else { "" };
    let paper = "<rect class=\"run-paper\" width=\"100%\" height=\"100%\"/>";
    format!("{start}>\n<style>\n{COLOURS}{CSS}{LINES}{bars}</style>\n{paper}{rest}")
}
