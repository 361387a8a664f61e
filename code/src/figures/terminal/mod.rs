//! Draws space-time diagrams for a terminal: one line for each event, arrows between the columns, and descriptions
//! beside them.
//!
//! Each packet in flight has its own track between two columns, so that arrows can be distinguished and packets that
//! overtake others show as crossings.

mod grid;

use self::grid::Grid;
use super::Style;
use super::story::Story;
use super::transcript::Narrator;
use simulator::trace::{Text, Trace, What};

/// Draws the run with box characters. The caller decides about colours, because only the caller knows where the text is
/// printed.
pub fn terminal(trace: &Trace<Text>, colour: bool, style: &Style) -> String {
    let Lines { header, events } = lines(&Story::of(trace), colour, style);
    events.into_iter().fold(header + "\n", |text, (_, line)| text + &line + "\n")
}

/// A run for a terminal, line by line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lines {
    /// Names of the nodes.
    pub header: String,
    /// The events with the indexes of their records.
    pub events: Vec<(usize, String)>,
}

/// Draws the visible part of the run in this style, with box characters.
pub fn terminal_lines(trace: &Trace<Text>, colour: bool, style: &Style) -> Lines {
    lines(&Story::drawn(trace, style), colour, style)
}

fn lines(story: &Story, colour: bool, style: &Style) -> Lines {
    let teller = Narrator::terse(story, style);
    let records = &story.trace.records;
    let wide = records.iter().map(|record| teller.times.ms(record.at).len()).max().unwrap_or(0);
    let mut grid = Grid::new(story, style);
    let header = format!("{:wide$}  {}", "", grid.header()).trim_end().to_string();
    let mut events = Vec::new();
    for (index, record) in records.iter().enumerate() {
        if story.hidden.contains(&index) {
            continue;
        }
        if let Some(fold) = story.folds.get(&index) {
            events.push((fold.first, format!("{:wide$}  this repeats {}", "", fold.text())));
        }
        let line = grid.step(story, index);
        let Some(words) = teller.tell(index) else { continue };
        let ink = if colour { ink(&teller, index) } else { "" };
        let time = teller.times.ms(record.at);
        let words = paint(&plain(&words), ink);
        events.push((index, format!("{time:>wide$}  {}  {words}", line.paint(ink))));
    }
    Lines { header, events }
}

/// Like [`terminal()`], with ASCII characters and without colours.
pub fn ascii(trace: &Trace<Text>, style: &Style) -> String {
    terminal(trace, false, style).chars().map(plainest).collect()
}

fn plainest(c: char) -> char {
    match c {
        '│' => '|',
        '┊' => ':',
        '─' | '–' => '-',
        '├' | '┤' | '╭' | '╮' | '╰' | '╯' | '┼' => '+',
        '▶' => '>',
        '◀' => '<',
        '╳' | '✖' => 'x',
        '●' => '*',
        '○' => 'o',
        '■' => '#',
        '△' => '^',
        '∞' => '8',
        '…' => '~',
        c if c.is_ascii() => c,
        _ => '?',
    }
}

/// Replaces control characters, which could send commands to a terminal.
fn plain(text: &str) -> String {
    text.chars().map(|c| if c.is_control() { ' ' } else { c }).collect()
}

/// Returns the text in the colour `ink`, or unchanged if `ink` is empty.
fn paint(text: &str, ink: &str) -> String {
    if ink.is_empty() { text.to_string() } else { format!("{ink}{text}\x1b[0m") }
}

/// Returns the ANSI colour of an event.
fn ink(teller: &Narrator, index: usize) -> &'static str {
    const FAINT: &str = "\x1b[2m";
    let faint = |packet: &str| (teller.style.quiet)(packet);
    match &teller.story.trace.records[index].what {
        What::Send { packet, .. } | What::Receive { packet, .. } if faint(packet) => FAINT,
        What::Receive { .. } if teller.story.held_until(index).is_some() => "\x1b[33m",
        What::Send { .. } | What::Receive { .. } | What::Duplicate { .. } => "\x1b[36m",
        What::Deliver { .. } => "\x1b[1;32m",
        What::Lose { .. } | What::Crash { .. } | What::Endless | What::Cut { .. } => "\x1b[31m",
        What::Store { .. } => "\x1b[34m",
        What::Recover | What::Heal { .. } => "\x1b[32m",
        What::Timeout { .. } | What::Choose { .. } | What::Pause | What::Resume => "\x1b[35m",
        _ => "",
    }
}
