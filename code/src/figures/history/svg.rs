//! A picture of a history as SVG.

use super::layout::{Layout, Metrics, Placed};
use super::text::text;
use super::{Bar, Place, Window};
use crate::drawing::{COLOURS, escape, identifier, text_width};
use crate::wording::reworded;

/// Styles of pictures of histories, in addition to those of runs. `runs.css` has the same rules for
/// pages.
pub const CSS: &str = include_str!("looks.css");

const METRICS: Metrics = Metrics { width: text_width, step: 16, point: 20, gap: 14 };
/// Height of a client's row, and position of the bar in it.
const ROW: i32 = 58;
const BAR: i32 = 30;
/// Height of a line of text.
const LINE: i32 = 18;
/// Smallest width, which leaves room for the explanation below.
const NARROWEST: i32 = 360;
/// Length up to which the lines of a sketch are stretched.
const SHORTEST: i32 = 280;
/// The same in a box that has the room.
const SHORTEST_IN_A_BOX: i32 = 480;

/// Returns the window as an SVG file: a line for each client with the operations as bars, and the
/// verdict in words below.
///
/// A dot marks the point at which an operation takes effect, numbered in order. A dot without a
/// number marks an operation that took effect before those shown. A bar that extends to the right
/// edge belongs to an operation without a response. A dashed bar with a cross is an operation that
/// cannot be placed.
pub fn svg(window: &Window) -> String {
    marked(window, None)
}

/// Like [`svg()`], with a frame around the bar of the operation that was invoked at this position.
pub fn marked(window: &Window, invoked: Option<u64>) -> String {
    picture("history", window, Medium::File(invoked))
}

/// Returns the window as a figure for a page: a picture, a caption, and a folded text
/// version. `id` must be unique on the page.
///
/// The HTML contains no blank lines, because Markdown would end it there.
pub fn figure(id: &str, caption: &str, window: &Window) -> String {
    let id = identifier(id);
    let lines = text(window);
    let lines: Vec<String> =
        lines.lines().filter(|line| !line.trim().is_empty()).map(escape).collect();
    let (caption, title) = (plain(caption), plain(&window.title));
    format!(
        "<figure class=\"run\" id=\"{id}\">\n\
         <div class=\"run-box\" tabindex=\"0\" role=\"region\" aria-label=\"Picture: {title}\">\n\
         {}</div>\n<figcaption>{caption}</figcaption>\n\
         <details>\n<summary>The same history as text</summary>\n<pre>{}</pre>\n</details>\n</figure>\n",
        picture(&id, window, Medium::Page),
        lines.join("\n")
    )
}

/// Returns only the picture for a page, without styles and blank lines.
pub fn inline(id: &str, window: &Window) -> String {
    picture(&identifier(id), window, Medium::Page)
}

/// Like [`inline`], for a history that is described by hand: the clients have exactly the names
/// of the window, no verdict is written into the picture, and a bar without a point is not greyed.
pub fn sketch(id: &str, window: &Window) -> String {
    picture(&identifier(id), window, Medium::Sketch)
}

/// Like [`sketch`], but for a box of this width. The events move as close together as it needs, or as their labels allow.
#[doc(hidden)]
pub fn sketch_within(id: &str, window: &Window, width: i32) -> String {
    picture_within(&identifier(id), window, Medium::Sketch, Some(width))
}

/// The place in which a picture is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Medium {
    /// A file of its own, and the invocation of the bar to mark.
    File(Option<u64>),
    Page,
    /// A page that has the verdict as text.
    Sketch,
}

/// Returns the verdict and the meaning of the dots, in lines of this width.
fn explanation(window: &Window, width: i32) -> Vec<String> {
    let numbers = if window.bars.iter().any(|bar| matches!(bar.place, Place::Before(..))) {
        "The numbered dots show a valid order in which these operations could take effect."
    } else {
        ""
    };
    let earlier = if window.bars.iter().any(|bar| bar.place == Place::Earlier) {
        "An operation whose dot has no number took effect earlier."
    } else {
        ""
    };
    (reworded(&window.summary).lines().chain(numbers.lines()).chain(earlier.lines()))
        .flat_map(|line| wrap(line, width))
        .collect()
}

fn picture(id: &str, window: &Window, medium: Medium) -> String {
    picture_within(id, window, medium, None)
}

fn picture_within(id: &str, window: &Window, medium: Medium, widest: Option<i32>) -> String {
    let mut layout = match medium {
        Medium::Sketch => stretched(window, widest.map_or(SHORTEST, |_| SHORTEST_IN_A_BOX)),
        _ => Layout::of(window, &METRICS),
    };
    let name = |client: u32| match window.names.get(&client) {
        Some(name) if medium == Medium::Sketch => name.clone(),
        _ => window.name(client),
    };
    let names = layout.clients.iter().map(|client| text_width(&name(*client)) * 6 / 5);
    let left = names.max().unwrap_or(0) + MARGIN + 8;
    if let Some(widest) = widest.filter(|it| left + layout.width + 16 > *it) {
        layout = closer(window, widest - left - 16);
    }
    let width = left + layout.width + 16;
    let (width, words) = match medium {
        Medium::Sketch => (width, Vec::new()),
        _ => (width.max(NARROWEST), explanation(window, width.max(NARROWEST) - 2 * MARGIN)),
    };
    let bottom = MARGIN + ROW * layout.clients.len() as i32;
    let height = bottom + LINE * words.len() as i32 + MARGIN;
    let mut out = open(id, window, (width, height), matches!(medium, Medium::File(_)));
    for (row, client) in (0..).zip(&layout.clients) {
        let (x, y, right) = (left - 10, MARGIN + ROW * row + BAR, left + layout.width);
        let name = escape(&name(*client));
        out += &format!("<path class=\"hist-line\" d=\"M{left} {y}H{right}\"/>\n");
        out +=
            &format!("<text class=\"run-name run-end\" x=\"{x}\" y=\"{}\">{name}</text>\n", y + 5);
    }
    for (bar, placed) in window.bars.iter().zip(&layout.bars) {
        if medium == Medium::File(Some(bar.invoked)) {
            out += &frame(placed, left);
        }
        out += &draw(&escape(&name(bar.client)), bar, placed, left, medium);
    }
    for (line, y) in words.iter().zip((bottom + LINE..).step_by(LINE as usize)) {
        let line = plain(line);
        out += &format!("<text class=\"run-start\" x=\"{MARGIN}\" y=\"{y}\">{line}</text>\n");
    }
    out + "</svg>\n"
}

/// Returns a layout that has about this width, or more.
fn stretched(window: &Window, width: i32) -> Layout {
    let missing = (width - Layout::of(window, &METRICS).width).max(0);
    let more = missing / (2 * window.bars.len() as i32 + 1);
    Layout::of(window, &Metrics { step: METRICS.step + more, ..METRICS })
}

/// Returns the widest layout that keeps to this width, or else the narrowest.
fn closer(window: &Window, width: i32) -> Layout {
    let with = |step| Layout::of(window, &Metrics { step, point: 12, gap: 4, ..METRICS });
    (5..=3 * METRICS.step).rev().map(with).find(|it| it.width <= width).unwrap_or_else(|| with(4))
}

/// Escapes a text for a picture and removes the backquotes.
fn plain(text: &str) -> String {
    escape(&text.replace('`', ""))
}

const MARGIN: i32 = 10;

fn open(id: &str, window: &Window, (width, height): (i32, i32), alone: bool) -> String {
    let (title, why) = (plain(&window.title), plain(&window.why));
    let (start, looks) = if alone {
        (
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"run-svg run-alone\"",
            format!(
                "<style>\n{COLOURS}{}{CSS}</style>\n\
             <rect class=\"run-paper\" width=\"{width}\" height=\"{height}\"/>\n",
                crate::drawing::CSS
            ),
        )
    } else {
        ("<svg class=\"run-svg\"", String::new())
    };
    format!(
        "{start} width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         role=\"img\" aria-labelledby=\"{id}-title {id}-desc\">\n\
         <title id=\"{id}-title\">{title}</title>\n<desc id=\"{id}-desc\">{why}</desc>\n{looks}"
    )
}

/// Draws a bar with its label, its ends, and the point at which the operation takes effect.
fn draw(client: &str, bar: &Bar, placed: &Placed, left: i32, medium: Medium) -> String {
    let y = MARGIN + ROW * placed.row as i32 + BAR;
    let (start, end) = (left + placed.start, left + placed.end);
    let (class, says) = match bar.place {
        Place::Nowhere => (" hist-nowhere", ": cannot be placed"),
        Place::Before(..) => ("", ": takes effect at the dot"),
        Place::Earlier => ("", ": took effect earlier"),
        Place::Open if medium == Medium::Sketch => ("", ""),
        Place::Open => (" hist-open", ": may or may not take effect"),
    };
    let label = escape(&bar.label);
    let never = if bar.returned.is_none() { ", never returned" } else { "" };
    let mut out = format!("<g class=\"hist-bar{class}\">\n");
    out += &format!("<title>{client}: {label}{says}{never}</title>\n");
    out += &format!("<path class=\"hist-span\" d=\"M{start} {y}H{end}\"/>\n");
    let (top, bottom) = (y - 6, y + 6);
    out += &format!("<path class=\"hist-end\" d=\"M{start} {top}V{bottom}\"/>\n");
    if bar.returned.is_some() {
        out += &format!("<path class=\"hist-end\" d=\"M{end} {top}V{bottom}\"/>\n");
    } else {
        out += &format!(
            "<path class=\"hist-end\" d=\"M{} {top}L{end} {y}L{0} {bottom}\"/>\n",
            end - 5
        );
    }
    if bar.place == Place::Nowhere {
        let (x, r) = (i32::midpoint(start, end), 6);
        let (l, t, right, b) = (x - r, y - r, x + r, y + r);
        out += &format!(
            "<path class=\"hist-cross\" d=\"M{l} {t}L{right} {b}M{l} {b}L{right} {t}\"/>\n"
        );
    }
    if let Some((x, number)) = placed.point {
        out += &point(left + x, y, number);
    }
    out += &format!(
        "<text class=\"hist-label run-start\" x=\"{start}\" y=\"{}\">{label}</text>\n",
        y - 12
    );
    out + "</g>\n"
}

/// Draws a frame around a bar.
fn frame(placed: &Placed, left: i32) -> String {
    let (x, y) = (left + placed.start - 5, MARGIN + ROW * placed.row as i32 + BAR - 8);
    let width = placed.end - placed.start + 10;
    format!(
        "<rect class=\"run-violation\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"16\" rx=\"5\"/>\n"
    )
}

/// Draws the point at which an operation takes effect, with its number below.
fn point(x: i32, y: i32, number: Option<u32>) -> String {
    let dot = format!("<circle class=\"hist-point\" cx=\"{x}\" cy=\"{y}\" r=\"5\"/>\n");
    let number = number.map(|number| {
        format!("<text class=\"run-time\" x=\"{x}\" y=\"{}\">{number}</text>\n", y + 20)
    });
    dot + &number.unwrap_or_default()
}

/// Breaks the text into lines of at most this width, except for longer words.
pub(crate) fn wrap(text: &str, width: i32) -> Vec<String> {
    let mut lines = Vec::new();
    let indent: String = text.chars().take_while(|c| *c == ' ').collect();
    let mut line = String::new();
    for word in text.split_whitespace() {
        let longer =
            if line.is_empty() { format!("{indent}{word}") } else { format!("{line} {word}") };
        if text_width(&longer) > width && !line.is_empty() {
            lines.push(std::mem::replace(&mut line, format!("{indent}{word}")));
        } else {
            line = longer;
        }
    }
    lines.push(line);
    lines
}
