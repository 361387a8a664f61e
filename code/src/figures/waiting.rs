//! Draws operations to scale beside a partition, to show which of them have to wait.

use super::board::canvas::{BAD, Canvas, LINE, PACKET, WAIT};
use super::figure::framed;
use std::ops::Range;

/// An operation from its call to its return.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Number of its node.
    pub row: usize,
    /// Times of call and return, in milliseconds.
    pub lasts: Range<i32>,
    /// The call with its result.
    pub label: String,
    /// Whether it shows a violation.
    pub is_marked: bool,
}

/// The operations of a run in which the last node is cut off for a while.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timeline {
    /// Short names of the nodes.
    pub names: Vec<String>,
    /// The operations. The label of one that another follows in its row stands below its bar.
    pub operations: Vec<Operation>,
    /// Times at which the partition begins and ends, in milliseconds.
    pub partition: Range<i32>,
    /// End of the time axis, which has four sections.
    pub until: i32,
}

const LEFT: i32 = 34;
const AXIS: i32 = 300;
const ROW: i32 = 56;

impl Timeline {
    /// Returns the timeline as a figure for a page. `id` must be unique on the page.
    pub fn figure(&self, id: &str, caption: &str) -> String {
        let mut canvas = Canvas::default();
        let rows = self.names.len() as i32;
        let (from, to) = (self.x(self.partition.start), self.x(self.partition.end));
        let (top, bottom) = (ROW * (rows - 1) - 2, ROW * rows + 10);
        canvas.tinted((from, top), (to - from, bottom - top), WAIT);
        let cut_off = format!("{} is cut off", self.names.last().map_or("", String::as_str));
        canvas.text((i32::midpoint(from, to), bottom - 9), "", &cut_off);
        for (name, y) in self.names.iter().zip((32..).step_by(ROW as usize)) {
            canvas.text((LEFT - 10, y + 5), "run-name run-end", name);
            canvas.raw(&format!("<path class=\"hist-line\" d=\"M{LEFT} {y}h{AXIS}\"/>"));
        }
        self.operations.iter().for_each(|operation| self.draw(&mut canvas, operation));
        canvas.path(&format!("M{LEFT} {}h{AXIS}", bottom + 8), LINE, 1);
        for at in (0..=4).map(|quarter| self.until * quarter / 4) {
            canvas.path(&format!("M{} {}v5", self.x(at), bottom + 8), LINE, 1);
            let unit = if at == self.until { " ms" } else { "" };
            canvas.text((self.x(at), bottom + 27), "run-time", &format!("{at}{unit}"));
        }
        let told = |it: &Operation| format!("{}: {}. ", self.names[it.row], it.label);
        let told: String = self.operations.iter().map(told).collect();
        let Range { start, end } = self.partition;
        let description = format!("{told}{cut_off} from {start} to {end} ms.");
        framed(id, &canvas.finish((LEFT + AXIS + 28, bottom + 32), &description), caption)
    }

    fn x(&self, at: i32) -> i32 {
        LEFT + AXIS * at / self.until.max(1)
    }

    fn draw(&self, canvas: &mut Canvas, operation: &Operation) {
        let Operation { row, lasts, label, is_marked } = operation;
        let (from, to, y) = (self.x(lasts.start), self.x(lasts.end), 32 + ROW * *row as i32);
        let (colour, class) = if *is_marked { (BAD, "run-fault") } else { (PACKET, "run-packet") };
        canvas.path(&format!("M{from} {y}H{to}"), colour, 5);
        canvas.path(&format!("M{from} {}v12M{to} {0}v12", y - 6), colour, 2);
        let is_followed =
            self.operations.iter().any(|it| it.row == *row && it.lasts.start > lasts.start);
        canvas.text(
            (from, if is_followed { y + 21 } else { y - 12 }),
            &format!("run-start {class}"),
            label,
        );
    }
}
