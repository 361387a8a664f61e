//! The messages that each node has delivered, and those that wait in its buffer.

use super::canvas::{Canvas, GOOD, LINE, WAIT, chip_width, listed};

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

const WIDTH: i32 = 380;
/// The left edges of the two lists, and their room.
const DELIVERED: (i32, i32) = (74, 150);
const BUFFERED: (i32, i32) = (240, 134);
const HEAD: i32 = 24;
const LINE_HEIGHT: i32 = 28;

/// Draws a row for each node. A list that is longer than two lines loses its oldest messages.
pub fn buffers(nodes: &[Buffer]) -> String {
    let mut canvas = Canvas::default();
    canvas.text((DELIVERED.0, 15), "run-start run-time", "delivered");
    canvas.text((BUFFERED.0, 15), "run-start run-time", "waiting in the buffer");
    let mut top = HEAD;
    for node in nodes {
        canvas.path(&format!("M4 {top}H{}", WIDTH - 4), LINE, 1);
        canvas.text((6, top + 23), "run-start run-name", &node.name);
        canvas.text((6, top + 42), "run-start run-time", &node.clock);
        list(&mut canvas, DELIVERED, top + 6, GOOD, &node.delivered);
        list(&mut canvas, BUFFERED, top + 6, WAIT, &node.buffered);
        top += 2 * LINE_HEIGHT + 8;
    }
    let describe = |Buffer { name, delivered, buffered, .. }: &Buffer| {
        format!("{name} has delivered {} and buffers {}.", listed(delivered), listed(buffered))
    };
    canvas.finish((WIDTH, top), &nodes.iter().map(describe).collect::<Vec<_>>().join(" "))
}

fn list(canvas: &mut Canvas, (left, room): (i32, i32), top: i32, colour: &str, words: &[String]) {
    let fitting = (0..words.len()).find_map(|first| {
        let ellipsis = (first > 0).then_some("…");
        let shown: Vec<_> =
            ellipsis.into_iter().chain(words[first..].iter().map(String::as_str)).collect();
        let places = places(&shown, room);
        places.last().is_some_and(|(_, line)| *line < 2).then_some((shown, places))
    });
    let Some((shown, places)) = fitting else { return };
    for (word, (x, line)) in shown.into_iter().zip(places) {
        canvas.chip((left + x, top + line * LINE_HEIGHT), colour, word);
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
