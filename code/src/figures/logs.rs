//! Draws logs like the lectures: a row for each node and a box for each entry, with its term.
//!
//! The logs come from the observable facts about the nodes at one moment of a run.

use super::drawing::{escape, identifier};
use super::figure::framed;
use super::label;
use super::layout::measure::text_width;
use contract::facts::{COMMIT_LENGTH, Fact, FactValue, LOG, ROLE, TERM};
use simulator::printed::Entry;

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

    /// Returns the texts to the left of the log, each with its class and position: the name with the role, and the
    /// other facts below. This is narrow enough for a phone.
    fn state(&self) -> Vec<(&'static str, i32, i32, String)> {
        let beside = 2 * MARGIN + text_width(&self.name);
        let role = self.role.clone().map(|role| ("run-time", beside, 12, role));
        let term = self.term.map(|term| format!("term {term}"));
        let committed = self.commit_length.map(|length| format!("{length} committed"));
        let below = term.into_iter().chain(committed).zip([28, 44]);
        let below = below.map(|(text, y)| ("run-time", MARGIN, y, text));
        let name = ("run-name", MARGIN, 12, self.name.clone());
        std::iter::once(name).chain(role).chain(below).collect()
    }

    /// Describes the log in words, for readers who cannot see the picture.
    fn describe(&self) -> String {
        let entries = self.entries.iter().map(|(msg, term)| format!("{msg} of term {term}"));
        let entries = entries.collect::<Vec<_>>().join(", ");
        let committed = self.commit_length.map_or(String::new(), |n| format!("; {n} committed"));
        let entries = if entries.is_empty() { "nothing".to_string() } else { entries };
        format!("{}: {entries}{committed}", self.name)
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
const LEAST: i32 = 52;
const HEIGHT: i32 = 44;
const ROW: i32 = 66;
const HEAD: i32 = 22;

/// Returns the logs as a figure for a page. `id` must be unique on the page.
pub fn figure(id: &str, caption: &str, logs: &[Log]) -> String {
    framed(id, &picture(&identifier(id), caption, logs), caption)
}

fn picture(id: &str, title: &str, logs: &[Log]) -> String {
    let ends = logs.iter().flat_map(Log::state).map(|(_, x, _, text)| x + text_width(&text));
    let left = ends.max().unwrap_or(0) + MARGIN;
    let messages = logs.iter().flat_map(|log| &log.entries).map(|(msg, _)| text_width(msg));
    let width = LEAST.max(messages.max().unwrap_or(0) + 2 * MARGIN);
    let longest = logs.iter().map(|log| log.entries.len()).max().unwrap_or(0) as i32;
    let (right, bottom) =
        (left + width * longest.max(1) + 2 * MARGIN, HEAD + ROW * logs.len() as i32 + MARGIN);
    let told = logs.iter().map(Log::describe).collect::<Vec<_>>().join(". ");
    let mut svg = format!(
        "<svg class=\"run-svg\" width=\"{right}\" height=\"{bottom}\" viewBox=\"0 0 {right} {bottom}\" role=\"img\" \
         aria-labelledby=\"{id}-title {id}-desc\">\n<title id=\"{id}-title\">{}</title>\n\
         <desc id=\"{id}-desc\">{}.</desc>\n",
        escape(title),
        escape(&told)
    );
    for index in 0..longest {
        let x = left + width * index + width / 2;
        svg += &format!("<text class=\"run-time\" x=\"{x}\" y=\"{}\">{index}</text>\n", HEAD - 8);
    }
    for (row, log) in (0..).zip(logs) {
        svg += &drawn(log, left, HEAD + ROW * row, width);
    }
    svg + "</svg>\n"
}

/// Draws one row: the name, the entries, and a line under the committed ones.
fn drawn(log: &Log, left: i32, top: i32, width: i32) -> String {
    let mut svg = String::new();
    for (class, x, y, text) in log.state() {
        let (y, text) = (top + y, escape(&text));
        svg += &format!("<text class=\"run-start {class}\" x=\"{x}\" y=\"{y}\">{text}</text>\n");
    }
    for (index, (msg, term)) in log.entries.iter().enumerate() {
        let x = left + width * index as i32;
        svg += &format!(
            "<rect class=\"run-note\" x=\"{x}\" y=\"{top}\" width=\"{width}\" height=\"{HEIGHT}\"/>\n\
             <text x=\"{}\" y=\"{}\">{}</text>\n\
             <text class=\"run-time\" x=\"{}\" y=\"{}\">{term}</text>\n",
            x + width / 2,
            top + 18,
            escape(msg),
            x + width / 2,
            top + 36
        );
    }
    if log.entries.is_empty() {
        let y = top + HEIGHT / 2 + 5;
        svg += &format!("<text class=\"run-start run-time\" x=\"{left}\" y=\"{y}\">empty</text>\n");
    }
    if let Some(length) = log.commit_length.filter(|&length| length > 0) {
        let (end, y) = (left + width * length as i32, top + HEIGHT + 5);
        svg += &format!("<path class=\"run-deliver\" d=\"M{left} {y}H{end}\"/>\n");
    }
    svg
}
