//! The messages that each node has delivered, and those that wait in its buffer.

use super::canvas::{BAD, CHIP, Canvas, GOOD, LINE, WAIT, chip_width, listed};

/// The messages at one node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Buffer {
    /// Name of the node.
    pub name: String,
    /// The node's clock or counters, or nothing.
    pub clock: String,
    /// The delivered messages, with the latest last.
    pub delivered: Vec<String>,
    /// The messages that have arrived and must wait.
    pub buffered: Vec<String>,
}

/// A message that shows a violation.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct WrongMessage {
    /// The number of its node.
    pub row: usize,
    /// Its text.
    pub message: String,
    /// Whether it is among the delivered messages, and not in the buffer.
    pub is_delivered: bool,
}

/// The usual and the greatest width.
const WIDTH: (i32, i32) = (380, 560);
const HEAD: i32 = 24;
const LINE_HEIGHT: i32 = 28;

/// Draws a row for each node. A list that is longer than two lines loses its oldest messages.
pub fn buffers(nodes: &[Buffer]) -> String {
    buffers_within(nodes, WIDTH.0, &[])
}

/// Like [`buffers`], for a box of this width, and with some messages in red.
#[doc(hidden)]
pub fn buffers_within(nodes: &[Buffer], width: i32, wrong: &[WrongMessage]) -> String {
    let width = width.min(WIDTH.1);
    // The left edges of the two lists, and their room.
    let buffered = 134 + (width - WIDTH.0).max(0) / 2;
    let (buffered, delivered) = ((width - buffered - 6, buffered), (74, width - buffered - 96));
    let mut canvas = Canvas::default();
    canvas.text((delivered.0, 15), "run-start run-time", "delivered");
    canvas.text((buffered.0, 15), "run-start run-time", "waiting in the buffer");
    let mut top = HEAD;
    for (row, node) in nodes.iter().enumerate() {
        let colour = |word: &str, is_delivered, usual| {
            let is_it = |it: &WrongMessage| {
                (it.row, &*it.message, it.is_delivered) == (row, word, is_delivered)
            };
            if wrong.iter().any(is_it) { BAD } else { usual }
        };
        canvas.path(&format!("M4 {top}H{}", width - 4), LINE, 1);
        canvas.text((6, top + 23), "run-start run-name", &node.name);
        canvas.text((6, top + 42), "run-start run-time", &node.clock);
        list(&mut canvas, delivered, top + 6, &|word| colour(word, true, GOOD), &node.delivered);
        list(&mut canvas, buffered, top + 6, &|word| colour(word, false, WAIT), &node.buffered);
        top += 2 * LINE_HEIGHT + 8;
    }
    let describe = |Buffer { name, delivered, buffered, .. }: &Buffer| {
        format!("{name} has delivered {} and buffers {}.", listed(delivered), listed(buffered))
    };
    canvas.finish((width, top), &nodes.iter().map(describe).collect::<Vec<_>>().join(" "))
}

fn list(
    canvas: &mut Canvas,
    (left, room): (i32, i32),
    top: i32,
    colour: &dyn Fn(&str) -> &'static str,
    words: &[String],
) {
    let fitting = (0..words.len()).find_map(|first| {
        let ellipsis = (first > 0).then_some("…");
        let shown: Vec<_> =
            ellipsis.into_iter().chain(words[first..].iter().map(String::as_str)).collect();
        let places = places(&shown, room);
        places.last().is_some_and(|(_, line)| *line < 2).then_some((shown, places))
    });
    let Some((shown, places)) = fitting else { return };
    for (word, (x, line)) in shown.into_iter().zip(places) {
        let (x, y) = (left + x, top + line * LINE_HEIGHT);
        let width = canvas.chip((x, y), colour(word), word);
        if colour(word) == BAD {
            canvas.violation((x, y), (width, CHIP));
        }
    }
}

/// Returns the position and the line of each chip.
fn places(words: &[&str], room: i32) -> Vec<(i32, i32)> {
    let (mut x, mut line) = (0, 0);
    let place = |word: &&str| {
        let width = chip_width(word);
        if x > 0 && x + width > room {
            (x, line) = (0, line + 1);
        }
        x += width + 4;
        (x - width - 4, line)
    };
    words.iter().map(place).collect()
}
