//! Draws logs like the lectures: a row for each node and a box for each entry, in the colour of its term.
//!
//! The logs come from the observable facts about the nodes at one moment of a run.

mod culprits;

#[doc(hidden)]
pub use culprits::{Culprits, within};

use super::board::canvas::{Canvas, GOOD, INK};
use super::drawing::{escape, identifier};
use super::figure::framed;
use super::label;
use super::layout::measure::text_width;
use contract::facts::{COMMIT_LENGTH, Fact, FactValue, LEADER, LOG, ROLE, TERM};
use simulator::printed::Entry;
use std::ops::Range;

/// The log of a node, and other facts about the node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Log {
    /// Name of the node.
    pub name: String,
    /// Role of the node; `None` to hide it.
    pub role: Option<String>,
    /// Current term of the node; `None` to hide it.
    pub term: Option<u64>,
    /// Text and term of each entry.
    pub entries: Vec<(String, u64)>,
    /// Number of committed entries, if it is known.
    pub commit_length: Option<u64>,
}

impl Log {
    /// Reads the log from the facts about a node. Entries are texts such as `"m1"/2`, which end with the term.
    /// One that does not is marked as malformed, and has term 0, which no real entry has.
    pub fn of(name: &str, facts: &[Fact]) -> Log {
        let mut log = Log { name: name.to_string(), ..Log::default() };
        for fact in facts {
            match (&*fact.name, &fact.value) {
                (ROLE, FactValue::Text(role)) => log.role = Some(role.clone()),
                (TERM, FactValue::Number(term)) => log.term = Some(*term),
                (COMMIT_LENGTH, FactValue::Number(length)) => log.commit_length = Some(*length),
                (LOG, FactValue::List(entries)) => {
                    log.entries = entries.iter().map(|entry| split(entry)).collect();
                }
                _ => {}
            }
        }
        log
    }

    /// Returns the texts to the left of the log, each with its classes and position: the name with the role, and the
    /// term below. This is narrow enough for a phone.
    fn state(&self) -> Vec<(&'static str, i32, i32, String)> {
        let beside = 2 * MARGIN + text_width(&self.name);
        let role = self.role.clone().map(|role| ("run-start run-time", beside, 15, role));
        let term = self.term.map(|term| ("run-start run-time", MARGIN, 31, format!("term {term}")));
        let name = ("run-start run-name", MARGIN, 15, self.name.clone());
        std::iter::once(name).chain(role).chain(term).collect()
    }

    /// Describes the log in words, for readers who cannot see the picture.
    fn describe(&self) -> String {
        let entries = self.entries.iter().map(|(msg, term)| format!("{msg} from term {term}"));
        let entries = entries.collect::<Vec<_>>().join(", ");
        let committed = self.commit_length.map_or(String::new(), |n| format!("; {n} committed"));
        let entries = if entries.is_empty() { "nothing".to_string() } else { entries };
        let term = self.term.map(|term| format!("term {term}"));
        let who = [Some(self.name.clone()), self.role.clone(), term].into_iter().flatten();
        format!("{}: {entries}{committed}", who.collect::<Vec<_>>().join(", "))
    }
}

/// Splits `"m1"/2` into the message m1 and the term 2.
fn split(entry: &str) -> (String, u64) {
    match Entry::parse(entry) {
        Ok(Entry { message, term }) => (label(message), term),
        Err(_) => (format!("malformed: {}", label(entry)), 0),
    }
}

const MARGIN: i32 = 8;
/// The least width of an entry, and its height.
const LEAST: i32 = 40;
const HEIGHT: i32 = 36;
const ROW: i32 = 47;
const HEAD: i32 = 20;
/// The number of entries of each log that a lab shows, and the room for names and roles there.
const LIVE: (usize, i32) = (7, 92);

/// Returns the colour of a term. White text is legible on each, and none resembles red, amber or green, which have
/// meanings of their own.
pub fn term_colour(term: u64) -> &'static str {
    const COLOURS: [&str; 5] = ["#667085", "#7356d6", "#0b7a99", "#ad3bb0", "#2a6bd0"];
    COLOURS[(term % 5) as usize]
}

/// Returns the logs as a figure for a page. `id` must be unique on the page.
pub fn figure(id: &str, caption: &str, logs: &[Log]) -> String {
    let (canvas, (width, height)) = grid(logs, room_for_states(logs), 0..longest(logs).max(1));
    let (canvas, (width, height)) = with_legend(logs, canvas, (width, height));
    let name = identifier(id);
    let svg = format!(
        "<svg class=\"run-svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" role=\"img\" \
         aria-labelledby=\"{name}-title {name}-desc\">\n<title id=\"{name}-title\">{}</title>\n\
         <desc id=\"{name}-desc\">{}</desc>\n{}</svg>\n",
        escape(caption),
        escape(&describe(logs)),
        canvas.content()
    );
    framed(id, &svg, caption)
}

/// The logs at one moment of a run, for [`steps`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    /// What has happened since the step before.
    pub says: String,
    /// The logs after it.
    pub logs: Vec<Log>,
    /// The places to frame: the number of a log, and the index of an entry or `None` for role and term.
    pub marked: Vec<(usize, Option<usize>)>,
}

/// Returns a figure that shows a run as a numbered sequence of states, with red frames around the
/// places that show a violation. `id` must be unique on the page.
pub fn steps(id: &str, caption: &str, steps: &[Step]) -> String {
    framed_steps(id, caption, steps, "class=\"run-violation\"")
}

/// Like [`steps`], for a run in which nothing is wrong: the frames only say where to look.
pub fn correct_steps(id: &str, caption: &str, steps: &[Step]) -> String {
    framed_steps(id, caption, steps, &format!("style=\"fill:none;stroke:{INK};stroke-width:2.5\""))
}

/// Draws the steps. `look` is the attribute that styles a frame.
fn framed_steps(id: &str, caption: &str, steps: &[Step], look: &str) -> String {
    let all: Vec<Log> = steps.iter().flat_map(|step| step.logs.clone()).collect();
    let columns = longest(&all);
    let left = if columns == 0 { 36 } else { room_for_states(&all) };
    let mut html =
        format!("<figure class=\"run\" id=\"{}\">\n<ol class=\"run-steps\">\n", identifier(id));
    for Step { says, logs, marked } in steps {
        let (mut canvas, (width, height)) =
            if columns == 0 { roles(logs, left) } else { grid(logs, left, 0..columns) };
        let cell = (width - MARGIN - left) / columns.max(1) as i32;
        for &(row, index) in marked {
            let (x, wide) = index
                .map_or((2, if columns == 0 { width - MARGIN } else { left } - 4), |it| {
                    (left + cell * it as i32 - 2, cell + 4)
                });
            let (y, high) = (HEAD + ROW * row as i32 - 3, HEIGHT + 6);
            canvas.raw(&format!(
                "<rect {look} x=\"{x}\" y=\"{y}\" width=\"{wide}\" height=\"{high}\" rx=\"6\"/>"
            ));
        }
        let svg = canvas.finish((width, height), &describe(logs));
        html +=
            &format!("<li><p>{}</p>\n<div class=\"run-box\">\n{svg}</div></li>\n", escape(says));
    }
    html + &format!("</ol>\n<figcaption>{}</figcaption>\n</figure>\n", escape(caption))
}

/// Draws the roles and terms of nodes whose logs are empty, in the colour of the term. A leader's box is filled.
fn roles(logs: &[Log], width: i32) -> (Canvas, (i32, i32)) {
    let mut canvas = Canvas::default();
    for (log, top) in logs.iter().zip((HEAD..).step_by(ROW as usize)) {
        let role = log.role.clone().unwrap_or_default();
        let (term, leads) = (log.term.unwrap_or(0), role == LEADER);
        canvas.text((width / 2, top + 23), "run-name", &log.name);
        draw_cell(&mut canvas, (width, top), 90, Some(&(role, term)), leads);
    }
    canvas.text((width + 45, HEAD - 6), "run-time", "role and term");
    (canvas, (width + 90 + 2 * MARGIN, HEAD + ROW * logs.len() as i32))
}

fn room_for_states(logs: &[Log]) -> i32 {
    let ends = logs.iter().flat_map(Log::state).map(|(_, x, _, text)| x + text_width(&text));
    ends.max().unwrap_or(0) + MARGIN
}

/// Returns the ends of the logs as an SVG element whose size does not depend on their length, for a lab.
pub fn latest(logs: &[Log]) -> String {
    let (columns, left) = LIVE;
    let first = longest(logs).saturating_sub(columns);
    let (canvas, size) = grid(logs, left, first..first + columns);
    let (canvas, size) = with_legend(logs, canvas, size);
    canvas.finish(size, &format!("The logs. {}", describe(logs)))
}

fn longest(logs: &[Log]) -> usize {
    logs.iter().map(|log| log.entries.len()).max().unwrap_or(0)
}

fn describe(logs: &[Log]) -> String {
    logs.iter().map(Log::describe).collect::<Vec<_>>().join(". ") + "."
}

/// Draws the entries with these indexes, and returns the size of the picture.
fn grid(logs: &[Log], left: i32, indexes: Range<usize>) -> (Canvas, (i32, i32)) {
    grid_of_cells(logs, left, indexes, least_cell(logs))
}

/// Returns the width of a box that has room for every entry.
fn least_cell(logs: &[Log]) -> i32 {
    let messages = logs.iter().flat_map(|log| &log.entries).map(|(msg, _)| text_width(msg));
    LEAST.max(messages.max().unwrap_or(0) + 12)
}

/// Like [`grid`], with boxes of this width.
fn grid_of_cells(
    logs: &[Log],
    left: i32,
    indexes: Range<usize>,
    width: i32,
) -> (Canvas, (i32, i32)) {
    let mut canvas = Canvas::default();
    let edge = |index: usize| left + width * (index - indexes.start) as i32;
    for index in indexes.clone() {
        canvas.text((edge(index) + width / 2, HEAD - 6), "run-time", &index.to_string());
    }
    for (log, top) in logs.iter().zip((HEAD..).step_by(ROW as usize)) {
        for (classes, x, y, text) in log.state() {
            canvas.text((x, top + y), classes, &text);
        }
        let committed = log.commit_length.unwrap_or(0) as usize;
        for index in indexes.clone() {
            draw_cell(
                &mut canvas,
                (edge(index), top),
                width,
                log.entries.get(index),
                index < committed,
            );
        }
        if committed > indexes.start {
            draw_mark(&mut canvas, left, edge(committed.min(indexes.end)), top + HEIGHT + 3);
        }
    }
    (canvas, (edge(indexes.end) + MARGIN, HEAD + ROW * logs.len() as i32))
}

/// Explains the commit mark below a grid of this size, and returns the new size.
fn with_legend(
    logs: &[Log],
    mut canvas: Canvas,
    (mut right, mut bottom): (i32, i32),
) -> (Canvas, (i32, i32)) {
    if logs.iter().any(|log| log.commit_length.is_some()) {
        draw_mark(&mut canvas, MARGIN, MARGIN + 20, bottom + 12);
        let legend = "committed (each term has a colour)";
        canvas.text((MARGIN + 28, bottom + 13), "run-start run-time", legend);
        (right, bottom) = (right.max(MARGIN + 28 + text_width(legend)), bottom + 20);
    }
    (canvas, (right, bottom))
}

/// Draws the place of an entry, and the entry if there is one: filled if it is committed, and pale otherwise.
fn draw_cell(
    canvas: &mut Canvas,
    (x, y): (i32, i32),
    width: i32,
    entry: Option<&(String, u64)>,
    is_committed: bool,
) {
    let rect = |style: &str| {
        format!(
            "<rect x=\"{}\" y=\"{y}\" width=\"{}\" height=\"{HEIGHT}\" rx=\"3\" style=\"{style}\"/>",
            x + 1,
            width - 2
        )
    };
    let Some((message, term)) = entry else {
        return canvas.raw(&rect("fill:var(--run-line);fill-opacity:.12"));
    };
    let colour = term_colour(*term);
    let (opacity, ink) = if is_committed { ("1", "#fff") } else { (".22", "var(--run-ink)") };
    canvas.raw(&rect(&format!(
        "fill:{colour};fill-opacity:{opacity};stroke:{colour};stroke-width:1.5"
    )));
    for (text, below, class) in
        [(escape(message), 16, "run-entry"), (term.to_string(), 31, "run-time")]
    {
        canvas.raw(&format!(
            "<text class=\"{class}\" x=\"{}\" y=\"{}\" style=\"fill:{ink};stroke:none\">{text}</text>",
            x + width / 2,
            y + below
        ));
    }
}

/// Draws the commit mark: a line under the committed entries that turns up at their end.
fn draw_mark(canvas: &mut Canvas, left: i32, right: i32, y: i32) {
    canvas.path(&format!("M{} {y}H{right}v-9", left + 1), GOOD, 3);
}
